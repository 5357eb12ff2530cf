/** Which messages of a wave have its words, and when those are the words of a tag. */

/** @import {Message} from '../../types.js' */
/** @import {Stake} from '../../lenses/stakes/types.js' */
/** @typedef {Pick<import('./messages.js').Figure, 'm'|'words'|'dead'|'doomed'>} Worded */

/** Whether a message brings a server the entry at stake, and nothing else. @param {Message} m @param {Stake|null} [stake] */
export function carriesStake({fields: {entries, txn, value}}, stake) {
  const command = entries?.length === 1 ? entries[0].command : (txn?.command ?? value);
  return Boolean(stake?.entry && command) && JSON.stringify(command) === JSON.stringify(stake?.entry?.op);
}

/** Where part of a wave gets through, that part has the words, and a cross is enough for the rest.
 * @template {Worded} T @param {T[]} figures */
export function withoutLostCopies(figures) {
  const isLost = (/** @type {T} */ {dead, doomed}) => dead || doomed;
  /** @type {(a: T, b: T) => boolean} */
  const isSameWave = (a, b) => a.words === b.words && (a.m.src === b.m.src || a.m.dst === b.m.dst);
  return figures.filter(one => !isLost(one) || !figures.some(it => !isLost(it) && isSameWave(it, one)));
}
