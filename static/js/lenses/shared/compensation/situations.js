/** What is going on in TCC and in a saga, the most urgent first. */

import {CALM, TROUBLE, TURN, WORK, atRest, tell, tellOn} from '../../situations/telling.js';
import {coordinatorOf} from '../transactions/situations.js';

/** @typedef {import('../scene.js').Scene} Scene */

/** The coordinator, whether it is up, and its latest transaction. @param {Scene} scene @param {string} table */
function latestTransaction(scene, table) {
  const node = coordinatorOf(scene);
  const under = scene.state(node)[table] ?? {};
  const txn = Object.keys(under).at(-1) ?? '';
  return {
    node,
    txn,
    x: under[txn],
    down: !scene.up.includes(node),
    participants: scene.members.filter(id => id !== node),
  };
}

/** @param {Scene} scene @param {string[]} participants */
const balance = (scene, participants) => scene.state(participants[0] ?? '').accounts?.A;

/** How far a transaction has come at a participant, as its fence says: `tried`, or how it has ended there.
 * @param {Scene} scene @param {string} id @param {string} txn @returns {string} */
const row = (scene, id, txn) => scene.state(id).fence?.[txn] ?? '';

/** Whether a participant has a reservation whose end is not on its way. @param {Scene} scene @param {string} id */
const staysReserved = (scene, id) =>
  Object.values(scene.state(id).fence ?? {}).includes('tried') &&
  !scene.flying.some(({dst, type}) => dst === id && ['Confirm', 'Cancel'].includes(type));

/** @param {Scene} scene @returns {import('../../../types.js').Situations} */
export function tcc(scene) {
  const {node, txn, x, down, participants} = latestTransaction(scene, 'transactions');
  const idle = atRest(scene, tell('tcc.idle', {amount: balance(scene, participants)?.available ?? 0}, CALM));
  if (down) return [participants.some(id => staysReserved(scene, id)) ? tell('tcc.gone', {node}, TROUBLE) : idle];
  const last = txn || participants.flatMap(id => Object.keys(scene.state(id).fence ?? {})).at(-1);
  if (!last) return [idle];
  const rows = participants.map(id => row(scene, id, last)).filter(Boolean),
    ended = rows.filter(one => one !== 'tried').length;
  const params = {txn: last, of: participants.length};
  if (x?.phase === 'trying') return [tell('tcc.trying', {...params, have: rows.length}, WORK, last)];
  const confirms = x ? x.phase === 'confirming' : rows.includes('committed');
  const how = confirms ? 'confirming' : ended === participants.length ? 'cancelled' : 'cancelling';
  const told = tellOn(`tcc ${confirms} ${last}`, tell(`tcc.${how}`, {...params, have: ended}, confirms ? WORK : TURN));
  return x ? [told] : [idle, told];
}

/** @param {Scene} scene @returns {import('../../../types.js').Situations} */
export function saga(scene) {
  const {node, txn, x, down, participants} = latestTransaction(scene, 'sagas');
  if (down && txn) return tell('saga.gone', {node, txn}, TROUBLE);
  if (!txn) return atRest(scene, tell('saga.idle', {amount: balance(scene, participants) ?? 0}, CALM));
  if (x.phase === 'releasing') return tell('saga.releasing', {txn}, WORK, txn);
  return tell(
    `saga.${x.phase}`,
    {txn, number: x.at, of: participants.length, node: participants[x.at - 1]},
    x.phase === 'forward' ? WORK : TURN,
    txn,
  );
}
