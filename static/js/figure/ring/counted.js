/** Works out which servers have answered a request for a quorum so far, and whether they form a majority yet. */

/** @import {Ctx, View} from '../../types.js' */
/** @import {Band, Narration} from '../story/types.js' */
/** The progress of a quorum. `need` is the number of answers required, and `names` are the servers that have answered.
 * @typedef {{label: string, node: string, need: number, names: string[]}} Filled */

/** Matches the labels of quorums that decide something, such as votes. Other labels only count the servers that are left after
 * a fault. */
const DECIDING = /\.(votes|promises|acceptances|copies|synced|yes)$/;

/** Returns the servers among `ids` that really store the leader's latest entry from this client. A leader with a deliberate bug
 * can count a copy that does not exist. @param {string[]} ids @param {string} leader @param {string|undefined} client
 * @param {View} view @param {Ctx['lens']} lens */
function holders(ids, leader, client, {nodes}, lens) {
  const stateOf = (/** @type {string} */ id) => nodes[id]?.services[lens.service]?.state ?? {};
  const latestIn = (/** @type {string} */ id) =>
    lens.entries(stateOf(id))?.findLast((/** @type {any} */ it) => it.command?.client === client)?.command.serial;
  const serial = client && latestIn(leader);
  return ids.filter(id => !serial || latestIn(id) >= serial || lens.compacted?.(stateOf(id)));
}

/** Returns the quorum that a story's sentence is about, with the servers that have answered by `time`, or null.
 * @param {Narration} narration @param {View|null|undefined} view @param {number} time @param {Ctx['lens']} lens @returns {Filled|null} */
export function filledSlots({slots, client}, view, time, lens) {
  if (!slots) return null;
  const answered = slots.names.flatMap(([name, at]) => (at <= time ? [name] : []));
  const isOfCopies = view && slots.label === 'beat.slots.copies';
  return {...slots, names: isOfCopies ? holders(answered, slots.node, client, view, lens) : answered};
}

/** @param {Filled|null} slots @returns {Band|null} */
export function bandOf(slots) {
  const isDecided = slots && DECIDING.test(slots.label) && slots.need > 1 && slots.names.length >= slots.need;
  return isDecided ? {label: slots.label, node: slots.node, members: slots.names} : null;
}
