/** What is going on in PBFT, the most urgent first. */

import {
  CALM,
  TROUBLE,
  TURN,
  WORK,
  absent,
  atRest,
  cutOffClients,
  stuckIn,
  tell,
  withTopic,
} from '../situations/telling.js';

/** @typedef {import('../../types.js').Told} Told */
/** @typedef {{id: string, s: Record<string, any>}} Server */

/** How many must agree: any two such groups share a correct replica. @param {number} n @param {number} faulty */
export const need = (n, faulty) => Math.floor((n + faulty) / 2) + 1;

/** @param {import('../shared/scene.js').Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const {members, view, lens} = scene;
  const of = members.length,
    f = Number(lens.described.options?.faulty ?? 1),
    enough = need(of, f);
  const replicas = scene.up.map(id => ({id, s: scene.state(id)}));
  const liars = scene.up.filter(id => view.nodes[id].byzantine);
  const left = limits(scene);
  if (left?.isStuck) return [left];
  const heard = replicas.filter(({id}) => view.nodes[id].byzantine !== 'silent');
  const latest = Math.max(...heard.map(({s}) => s.view ?? 0));
  const primary = members[latest % of];
  const changing = heard.filter(({s}) => s.role === 'changing' && s.view === latest).map(({id}) => id);
  if (changing.length && !replicas.some(({s}) => s.view === latest && s.role !== 'changing')) {
    const params = {nodes: changing, view: latest, primary, have: changing.length, need: enough};
    return [tooManyFaults(scene), tell('pbft.changing', params, TURN, latest)];
  }
  const honest = replicas.filter(({id}) => !liars.includes(id));
  const steady = atRest(scene, tell('pbft.steady', {primary, view: latest}, CALM, latest));
  const [open, done] = requests(honest, latest);
  const work = open ? (isUnheard(open, scene) ? [unheard(open, primary)] : progress(open, honest, primary)) : [];
  const isCatchingUp = open && honest.filter(({s}) => s.executed >= open.n).length > f;
  return [
    tooManyFaults(scene),
    ...(isCatchingUp ? [] : work),
    view.nodes[primary]?.byzantine === 'silent' || !scene.up.includes(primary)
      ? withTopic('primary', tell('pbft.silent', {primary}, TURN, primary))
      : null,
    liars.length && liars.length <= f ? tell('pbft.lying', {liars, need: enough, of}, TURN, liars.join()) : null,
    liars.length ? null : steady,
    ...(isCatchingUp ? work : []),
    ...(done ? progress(done, honest, primary) : []),
  ];
}

/** That more replicas are faulty than PBFT tolerates, or null. @param {import('../shared/scene.js').Scene} scene */
export function tooManyFaults(scene) {
  const liars = scene.up.filter(id => scene.view.nodes[id].byzantine);
  const f = Number(scene.lens.described.options?.faulty ?? 1);
  if (liars.length > f) return tell('pbft.too-many', {liars, of: scene.members.length, f}, TROUBLE, liars.join());
  const left = limits(scene);
  return left?.weight === TROUBLE ? left : null;
}

/** The first request of this view that some of them have not executed, though it has its number, and the last that all have.
 * @param {Server[]} replicas @param {number} view */
function requests(replicas, view) {
  const behind = Math.min(...replicas.map(({s}) => s.executed ?? 0));
  const known = replicas
    .flatMap(({s}) => Object.values(s.log ?? {}))
    .filter(p => p.view === view && p.request)
    .sort((a, b) => a.n - b.n);
  return [known.find(p => p.n > behind), known.findLast(p => p.n <= behind)];
}

/** Whether only the primary knows the request's number, and nothing is on its way that says it. @param {any} request
 * @param {import('../shared/scene.js').Scene} scene */
const isUnheard = ({n, view}, scene) =>
  scene.up.filter(id => scene.state(id).log?.[n]?.view === view).length < 2 &&
  !Object.values(scene.view.messages).some(
    m => !scene.cut.has(`${m.src} ${m.dst}`) && (m.fields.n === n || m.type === 'NewView'),
  );

/** @param {any} request @param {string} primary */
const unheard = ({n, request}, primary) => tell('pbft.unheard', {primary, n, op: request.command}, TURN, n);

/** How far a request has come, which is two thoughts: they agree on its number, and then they execute it.
 * @param {any} request @param {Server[]} honest @param {string} primary @returns {Told[]} */
function progress({n, view, request}, honest, primary) {
  const done = honest.filter(({s}) => s.executed >= n).length;
  const prepared = honest.filter(({s}) => s.executed >= n || s.prepared?.[n]?.prePrepare.view === view).length;
  const params = {primary, n, op: request.command, of: honest.length};
  const both = [
    tell('pbft.proposed', {...params, have: prepared}, WORK, n),
    tell('pbft.committing', {...params, have: done}, WORK, n),
  ];
  return prepared < honest.length && !done ? [both[0]] : both.reverse();
}

/** @param {import('../shared/scene.js').Scene} scene */
export function limits(scene) {
  const {members, view, lens} = scene;
  const of = members.length,
    have = scene.largest(members.filter(id => view.nodes[id].byzantine !== 'silent'));
  const count = {have, of, need: need(of, Number(lens.described.options?.faulty ?? 1))};
  if (have < count.need) return stuckIn(tell('pbft.few', count, TROUBLE));
  const working = scene.up.filter(id => scene.reach(id).length >= count.need);
  const unserved = cutOffClients(
    scene,
    working.flatMap(id => scene.reach(id)),
  );
  if (unserved) return unserved;
  const nodes = absent(scene);
  const faulty = members.filter(id => nodes.includes(id) || view.nodes[id].byzantine);
  if (nodes.length && of - faulty.length < count.need)
    return tell('pbft.faulty', {nodes: faulty, of}, TROUBLE, faulty.join());
  return nodes.length ? tell('pbft.without', {...count, have: of - nodes.length, nodes}, CALM, nodes.join()) : null;
}
