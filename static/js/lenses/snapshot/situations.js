/** What can be going on in the bank that takes global snapshots. */

import {CALM, TROUBLE, TURN, absent, atRest, result, stuckIn, tell, withTopic} from '../situations/telling.js';

/** @param {import('../shared/scene.js').Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const records = scene.members.map(id => scene.state(id).records ?? {});
  const number = Math.max(0, ...records.flatMap(all => Object.keys(all).map(Number)));
  if (!number) return atRest(scene, tell('snapshot.idle', {}, CALM));
  return [limits(scene), ...[number, number - 1].flatMap(one => snapshot(scene, records, one))];
}

/** How far it has come, and what it has found. @param {import('../shared/scene.js').Scene} scene @param {any[]} records
 * @param {number} number */
function snapshot({members, lens}, records, number) {
  const parts = records.map(all => all[number]).filter(Boolean);
  if (!parts.length) return [];
  const have = parts.filter(part => !part.open.length).length,
    of = members.length;
  const running = withTopic('markers', tell('snapshot.running', {number, have, of}, TURN, number));
  if (have < of) return [running];
  const accounts = total(parts.map(part => part.balance));
  const way = total(parts.flatMap(part => Object.values(part.channels)));
  const sum = accounts + way,
    all = of * Number(lens.described.options?.balance ?? 1000);
  return sum === all
    ? [result(tell('snapshot.right', {number, accounts, way, sum}, CALM, number)), running]
    : [result(tell('snapshot.wrong', {number, sum, all}, TROUBLE, number)), running];
}

/** @param {number[]} amounts */
const total = amounts => amounts.reduce((sum, amount) => sum + amount, 0);

/** @param {import('../shared/scene.js').Scene} scene */
export function limits(scene) {
  const nodes = absent(scene);
  return nodes.length ? stuckIn(tell('snapshot.without', {nodes}, CALM, nodes.join())) : null;
}
