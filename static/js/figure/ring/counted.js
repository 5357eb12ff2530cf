/** The servers that have answered so far in a story's quorum, and the majority that they form once they are enough. */

/** @import {Ctx, View} from '../../types.js' */
/** @import {Band, Narration} from '../story/types.js' */
/** A quorum with one slot for each answer that it needs. `names` are the servers that have answered by now.
 * @typedef {{label: string, node: string, need: number, names: string[]}} Filled */

/** The kinds of quorum that decide something. The other kinds only show which servers are left after a fault. */
const DECIDING = /\.(votes|promises|acceptances|copies|synced|yes)$/;

/** The servers among `ids` that really have the leader's latest entry from this client. A leader with a seeded bug can count a copy
 * that does not exist.
 * @param {string[]} ids @param {string} leader @param {string|undefined} client
 * @param {View} view @param {Ctx['lens']} lens */
function holders(ids, leader, client, {nodes}, lens) {
  const stateOf = (/** @type {string} */ id) => nodes[id]?.services[lens.service]?.state ?? {};
  const latestIn = (/** @type {string} */ id) =>
    lens.entries(stateOf(id))?.findLast((/** @type {any} */ it) => it.command?.client === client)?.command.serial;
  const serial = client && latestIn(leader);
  return ids.filter(id => !serial || latestIn(id) >= serial || lens.compacted?.(stateOf(id)));
}

/** The quorum that a sentence counts, with the servers that have answered by `time`.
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
