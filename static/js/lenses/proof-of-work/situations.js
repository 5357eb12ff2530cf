/** What can be going on among miners, the most urgent first. */

import {CALM, TROUBLE, TURN, WORK, absent, atRest, tell, withTopic} from '../situations/telling.js';

/** @param {import('../shared/scene.js').Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const miners = scene.up
    .map(id => ({id, s: scene.state(id), tip: scene.state(id).chain?.at(-1)}))
    .filter(({tip}) => tip);
  const sly = miners.find(({s}) => s.hidden);
  if (sly) return [tell('pow.hidden', {node: sly.id, count: sly.s.hidden}, TROUBLE, sly.id)];
  const height = Math.max(0, ...miners.map(({tip}) => tip.height));
  const behind = miners.filter(({tip}) => tip.height < height);
  const isSpreading = scene.flying.some(({src, dst}) => scene.talk(src, dst) && behind.some(({id}) => id === dst));
  const first = miners.find(({tip}) => tip.height === height);
  const [same, other] = [true, false].map(is =>
    miners.filter(({tip}) => tip.height === height && (tip.id === first?.tip.id) === is).map(({id}) => id),
  );
  const paid = waiting(miners);
  return [
    other.length ? withTopic('fork', tell('pow.tie', {first: same, second: other}, TURN, height)) : null,
    behind.length && !isSpreading
      ? withTopic('fork', tell('pow.behind', {nodes: behind.map(({id}) => id)}, WORK, height))
      : null,
    paid ? tell('pow.pays', paid, WORK, paid.coin) : null,
    atRest(scene, first && height ? tellAgreement(first.tip, same.length, miners.length) : tell('pow.start', {}, CALM)),
    ...(first?.s.chain ?? []).slice(-1 - STILL, -1).map((/** @type {any} */ block) => {
      const have = miners.filter(({s}) => s.chain.some((/** @type {any} */ b) => b.id === block.id)).length;
      return block.height ? tellAgreement(block, have, miners.length) : null;
    }),
  ];
}

/** So many blocks before the latest are still told of, to whoever has not read it. */
const STILL = 2;

/** @param {any} block @param {number} have @param {number} of */
const tellAgreement = ({id, height, miner}, have, of) => tell('pow.agreed', {height, miner, have, of}, CALM, id);

/** The latest payment that is in no block yet. @param {{s: Record<string, any>}[]} miners */
function waiting(miners) {
  const blocks = miners.flatMap(({s}) => s.chain);
  const spent = new Set(blocks.flatMap(block => (block.payments ?? []).map((/** @type {any} */ p) => p.coin)));
  const [fullest] = miners.map(({s}) => s.pool ?? []).sort((a, b) => b.length - a.length);
  return fullest?.findLast((/** @type {any} */ p) => !spent.has(p.coin));
}

/** @param {import('../shared/scene.js').Scene} scene */
export function limits(scene) {
  const nodes = absent(scene);
  const apart = nodes.filter(id => scene.up.includes(id));
  if (apart.length) return tell('pow.split', {nodes: apart}, CALM, apart.join());
  return nodes.length ? tell('pow.without', {nodes}, CALM, nodes.join()) : null;
}
