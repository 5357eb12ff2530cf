/** What a fault takes from a protocol in which one coordinator needs all participants: 2PC, 3PC, TCC and sagas. */

import {CALM, cutOffClients, stuckIn, tell, withSlots} from '../../situations/telling.js';

/** @typedef {import('../scene.js').Scene} Scene */

/** @param {Scene} scene */
export const coordinatorOf = ({lens, members}) => lens.described.options?.coordinator || members[0];

/** @param {Scene} scene */
export function limits(scene) {
  const coordinator = coordinatorOf(scene);
  if (!scene.up.includes(coordinator)) return stuckIn(tell('transfer.no-coordinator', {coordinator}, CALM));
  const reached = scene.reach(coordinator);
  const nodes = scene.members.filter(id => !reached.includes(id));
  if (!nodes.length) return cutOffClients(scene, [coordinator]);
  const told = stuckIn(tell('transfer.without', {coordinator, nodes}, CALM, nodes.join()));
  return withSlots(told, 'transfer', scene.members.length, reached, coordinator);
}

/** The running nodes that have committed a transaction of 2PC or 3PC, and those that have aborted it. If the nodes
 * disagree, those that are down count too.
 * @param {Scene} scene @param {string} txn */
export function outcomesOf(scene, txn) {
  const [committed, aborted] = ['commit', 'abort'].map(kind =>
    scene.members.filter(id =>
      scene.state(id).log?.some((/** @type {any} */ it) => it.txn === txn && it.kind === kind),
    ),
  );
  if (committed.length && aborted.length) return {txn, committed, aborted};
  const ended = (/** @type {string} */ state) => scene.up.filter(id => scene.state(id).states?.[txn] === state);
  return {txn, committed: ended('c'), aborted: ended('a')};
}

/** The participants that are not running and have yet to log an outcome. An abort matters only to one that has voted yes.
 * @param {Scene} scene @param {string} txn @param {'committed'|'aborted'} outcome */
export function downWithout(scene, txn, outcome) {
  const down = scene.members.filter(id => !scene.up.includes(id) && id !== coordinatorOf(scene));
  return down.filter(id => {
    /** @type {{kind: string, txn: string}[]} */ const log = scene.state(id).log ?? [];
    const kinds = log.flatMap(record => (record.txn === txn ? record.kind : []));
    return outcome === 'committed' ? !kinds.includes('commit') : kinds.includes('yes') && !kinds.includes('abort');
  });
}

/** The running nodes that have voted yes and know no decision. @param {Scene} scene @param {string} txn */
export const doubting = (scene, txn) => scene.up.filter(id => scene.state(id).inDoubt?.includes(txn));

/** Whether there is such a node for any transaction. @param {Scene} scene */
export const isAnyInDoubt = scene => scene.up.some(id => scene.state(id).inDoubt?.length);
