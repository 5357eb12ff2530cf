/** What is going on among the Byzantine generals, the most urgent first. */

import {
  CALM,
  TROUBLE,
  TURN,
  WORK,
  absent,
  atRest,
  cutOffClients,
  result,
  stuckIn,
  tell,
} from '../situations/telling.js';

/** @typedef {{id: string, s: Record<string, any>}} General */

/** @param {import('../shared/scene.js').Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const node = scene.members.find(id => scene.state(id).role === 'commander');
  const told = latestBattle(scene, node);
  const isOld = told?.isResult && scene.waiting.length > 0; // it would be taken for the result of the next order
  return told && !isOld ? told : atRest(scene, tell('generals.idle', {node}, CALM));
}

/** @param {import('../shared/scene.js').Scene} scene @param {string} [node] the commander */
function latestBattle(scene, node = '') {
  const {view, lens} = scene;
  const generals = scene.up.map(id => ({id, s: scene.state(id), lies: view.nodes[id].byzantine}));
  const battle = Math.max(0, ...generals.map(({s}) => s.battle ?? 0));
  if (!battle) return null;
  const hasHeard = (/** @type {General} */ {id, s}) =>
    s.battle === battle ||
    scene.flying.some(({src, dst}) => dst === id && scene.members.includes(src) && scene.talk(src, dst));
  if (!generals.some(one => one.id !== node && hasHeard(one))) return null;
  const loyal = generals.filter(({lies}) => !lies);
  const traitors = generals.filter(({lies}) => lies).map(({id}) => id);
  const done = loyal.filter(({s}) => s.battle === battle && s.decision);
  const doing = (/** @type {string} */ order) => done.filter(({s}) => s.decision === order).map(({id}) => id);
  const [attack, retreat] = [doing('attack'), doing('retreat')];
  if (attack.length && retreat.length)
    return result(tellPast(done, node, battle) ?? split(scene, traitors, attack, retreat));
  const lieutenants = loyal.filter(({s}) => s.role !== 'commander');
  const have = lieutenants.filter(one => done.includes(one)).length,
    of = lieutenants.length;
  if (of && have === of) return result(agreement(scene, traitors, attack.length ? 'attack' : 'retreat', battle));
  if (of && !lieutenants.some(one => !done.includes(one) && hasHeard(one))) return null; // the rest have missed or forgotten it
  if (lens.described.options?.signed) return tell('generals.signed', {}, WORK, battle);
  return tell('generals.exchange', {node, have, of}, TURN, battle);
}

/** Oral messages guarantee it only if fewer than a third of the generals have lied or gone unheard.
 * @param {import('../shared/scene.js').Scene} scene @param {string[]} traitors @param {string} order @param {number} battle */
function agreement(scene, traitors, order, battle) {
  if (!traitors.length) return tell('generals.agreed', {order}, WORK, battle);
  const states = scene.members.map(id => scene.state(id)).filter(s => s.battle === battle);
  const senders = states.flatMap(s => Object.keys(s.heard ?? {})).map(path => path.split(' ').at(-1));
  const nodes = scene.members.filter(id => traitors.includes(id) || !senders.includes(id));
  return scene.members.length > 3 * nodes.length || scene.lens.described.options?.signed
    ? tell('generals.withstood', {traitors, order}, TURN, battle)
    : tell('generals.lucky', {nodes, order}, TROUBLE, battle);
}

/** Where those disagree with the others who have lied in this battle, and no longer do. @param {General[]} done @param {string} commander
 * @param {number} battle */
function tellPast(done, commander, battle) {
  const liars = done.filter(one => hasLied(one, done, commander)).map(({id}) => id);
  const orders = new Set(done.filter(({id}) => !liars.includes(id)).map(({s}) => s.decision));
  return liars.length && orders.size === 1 ? tell('generals.past', {liars, order: [...orders][0]}, TURN, battle) : null;
}

/** Whether another general has heard from this one what is not what it was told itself, or what it does as the commander.
 * @param {General} general @param {General[]} others @param {string} commander */
function hasLied({id, s}, others, commander) {
  const [path, truth] = id === commander ? [id, s.decision] : [`${commander} ${id}`, s.heard?.[commander]];
  return others.some(({s: {heard}}) => heard?.[path] && heard[path] !== truth);
}

/** Why they disagree: there are too few for so many traitors, or else who does what.
 * @param {import('../shared/scene.js').Scene} scene @param {string[]} traitors @param {string[]} attack @param {string[]} retreat */
function split(scene, traitors, attack, retreat) {
  const count = scene.members.length;
  const need = 3 * traitors.length + 1;
  const few = traitors.length > 0 && count < need && !scene.lens.described.options?.signed;
  return few
    ? tell('generals.too-few', {traitors, m: traitors.length, need, count}, TROUBLE)
    : tell(absent(scene).length ? 'generals.missing' : 'generals.split', {attack, retreat}, TROUBLE);
}

/** @param {import('../shared/scene.js').Scene} scene */
export function limits(scene) {
  const node = scene.lens.described.options?.commander || scene.members[0];
  if (!scene.up.includes(node)) return stuckIn(tell('generals.no-commander', {node}, CALM));
  const nodes = scene.members.filter(id => !scene.reach(node).includes(id));
  return (
    cutOffClients(scene, [node]) ?? (nodes.length ? tell('generals.without', {node, nodes}, CALM, nodes.join()) : null)
  );
}
