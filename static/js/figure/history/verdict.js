/** Whether some reads and writes keep a consistency model. A value that none of these writes has written counts as the initial
 * one, so the verdict speaks only of the operations that it is given. */

import {precedes} from './bars.js';

/** `source` is the number of the write whose value a read has returned.
 * @typedef {import('./bars.js').Operation & {number: number, source?: number, hasFailed: boolean}} Step */
/** @typedef {'linearizable'|'sequential'|'causal'|'read-your-writes'|'monotonic-reads'} Model */
/** Either the first read that the model forbids, or an order that explains all answers.
 * @typedef {{forbidden: Step, order?: undefined} | {order: Step[], forbidden?: undefined}} Verdict */

/** @param {Step} it */
export const isWrite = it => it.command.op === 'put';
/** A write that has not been confirmed may take effect later, or never. @param {Step} it */
const isSettled = it => it.returned !== null && !it.hasFailed;
/** @param {Step} a @param {Step} b */
const endsBefore = (a, b) => isSettled(a) && precedes(a, b);
/** @param {Step} a @param {Step} b */
const isOwnEarlier = (a, b) => a.process === b.process && endsBefore(a, b);

/** The models that ask for one order, and what that order must keep. */
const ORDERS = {linearizable: endsBefore, sequential: isOwnEarlier};

/** The other models, and the writes that a read must not miss. @type {Record<string, (read: Step, all: Step[]) => Step[]>} */
const OWED = {
  causal: (read, all) => causesOf(read, all).filter(isWrite),
  'read-your-writes': (read, all) => all.filter(it => isWrite(it) && isOwnEarlier(it, read)),
  'monotonic-reads': (read, all) =>
    all.filter(write => all.some(it => it.source === write.number && isOwnEarlier(it, read))),
};

/** All that can have influenced an operation: what its client did before, and the writes that were read.
 * @param {Step} step @param {Step[]} all */
function causesOf(step, all) {
  const found = new Set([step]);
  for (const effect of found)
    for (const it of all) if (it.number === effect.source || isOwnEarlier(it, effect)) found.add(it);
  return [...found].slice(1);
}

/** @param {Step} read @param {Step} write @param {Step[]} all */
function misses(read, write, all) {
  if (write.command.key !== read.command.key) return false;
  return read.source === undefined || causesOf(write, all).some(it => it.number === read.source);
}

/** An order in which each read returns the latest write, or null.
 * @param {Step[]} steps @param {(a: Step, b: Step) => boolean} isBefore @returns {Step[]|null} */
function explainingOrder(steps, isBefore) {
  /** The states that have been tried: what is left, and the latest write of each key. @type {Set<string>} */
  const tried = new Set();
  /** @param {Step[]} left @param {Record<string, number>} latest @returns {Step[]|null} */
  function extend(left, latest) {
    if (!left.some(isSettled)) return [];
    const state = JSON.stringify([left.map(it => it.number), latest]);
    if (tried.has(state)) return null;
    tried.add(state);
    for (const next of left) {
      const key = `key ${next.command.key}`;
      if (left.some(it => isBefore(it, next)) || (!isWrite(next) && next.source !== latest[key])) continue;
      const others = left.filter(it => it !== next);
      const rest = extend(others, isWrite(next) ? {...latest, [key]: next.number} : latest);
      if (rest) return [next, ...rest];
    }
    return null;
  }
  return extend(steps, {});
}

/** @param {Step[]} steps @param {Model} model @returns {Verdict|null} null while there is nothing to say */
export function verdictOf(steps, model) {
  const writes = steps.filter(isWrite);
  const reads = steps
    .filter(it => !isWrite(it) && isSettled(it))
    .sort((a, b) => Number(a.returned) - Number(b.returned));
  const all = [...writes, ...reads];
  if (model !== 'linearizable' && model !== 'sequential') {
    const forbidden = reads.find(read => OWED[model](read, all).some(write => misses(read, write, all)));
    return forbidden ? {forbidden} : null;
  }
  const forbidden = reads.find((_, i) => !explainingOrder([...writes, ...reads.slice(0, i + 1)], ORDERS[model]));
  if (forbidden) return {forbidden};
  const order = reads.length && steps.every(it => it.returned !== null) && explainingOrder(all, ORDERS[model]);
  return order ? {order} : null;
}
