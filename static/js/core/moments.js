/** The turns of the story: crashes, elections, partitions, decisions and broken laws, as the time line marks them. */

import {isOf} from './steps.js';

/** @import {Ctx, Mark} from '../types.js' */

const TURNS = new Set(['crash', 'partition', 'election', 'violation']);
const DECISIONS = new Set(['commit', 'abort']);
/** In virtual µs: what follows so closely is one turn, such as a value that everybody commits. */
const ONE = 15_000;

/** Those of the services on stage, in order. Where a protocol decides all the time, its decisions are no turns.
 * @param {Mark[]} marks @param {string[]} services @param {Ctx['lenses']} lenses @returns {Mark[]} */
export function momentsOf(marks, services, lenses) {
  /** @type {Mark[]} */
  const found = [];
  for (const mark of marks) {
    const decides = DECISIONS.has(mark.mark) && lenses.of(mark.service).decides;
    if (!(TURNS.has(mark.mark) || decides) || !isOf(mark, services)) continue;
    const before = found.findLast(m => m.mark === mark.mark && m.service === mark.service);
    if (!before || mark.time - before.time > ONE || mark.mark === 'crash') found.push(mark);
  }
  return found;
}

/** @type {WeakMap<Mark, boolean>} */
const repeats = new WeakMap();

/** Whether a mark only repeats a partition: every change of the network is marked for as long as one lasts.
 * @param {Mark} mark @param {Pick<Ctx['store'], 'history'>} store */
export function repeatsPartition(mark, {history}) {
  if (mark.mark !== 'partition' || repeats.has(mark)) return repeats.get(mark) ?? false;
  const [before, after] = [mark.seq - 1, mark.seq].map(at => history.view(at));
  const sides = (/** @type {import('../types.js').View} */ {network, nodes}) =>
    JSON.stringify(network.groups.map(group => group.filter(id => !nodes[id]?.client)));
  if (before && after) repeats.set(mark, sides(before) === sides(after));
  return repeats.get(mark) ?? false;
}

/** The last of them before an event, as far as the trace is kept.
 * @param {Mark[]} marks @param {number} seq @param {string[]} services @param {Ctx['lenses']} lenses @param {number} oldest */
export const momentBefore = (marks, seq, services, lenses, oldest) =>
  momentsOf(marks, services, lenses).findLast(m => m.seq < seq && m.seq >= oldest);
