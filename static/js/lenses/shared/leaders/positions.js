/** Chooses which positions of the logs are shown: three on the shelves, and up to seven when the logs are lined up. Positions
 * that lie between two shown ones are folded. */

const ON_SHELF = 3;
/** The number of positions shown when the logs are lined up. A phone has no room for more. */
const LINED_UP = 7;

/** @param {number} last @param {number} count */
const endingAt = (last, count) => Array.from({length: Math.min(last, count)}, (_, i) => last - i).reverse();

/** Returns the first `count` different positions, in the logs' order. @param {number[]} positions @param {number} count */
const firstOf = (positions, count) =>
  [...new Set(positions.filter(it => it > 0))].slice(0, count).sort((a, b) => a - b);

/** Returns those of a sentence's positions that are close to its newest. A log that is far behind says where it ends instead.
 * @param {number[]} pointed */
export const nearNewest = pointed => pointed.filter(it => it > Math.max(...pointed) - ON_SHELF).sort((a, b) => b - a);

/** Returns three positions that include the needed ones. If those fit without a fold, the three end as near to `last` as they can.
 * @param {number[]} needed the most important first; 0 stands for none @param {number} last */
export function storyPositions(needed, last) {
  const kept = firstOf(needed, ON_SHELF);
  const [oldest = last, newest = last] = [kept[0], kept.at(-1)];
  if (newest - oldest >= ON_SHELF) return firstOf([...kept, oldest + 1], ON_SHELF);
  return endingAt(Math.max(ON_SHELF, newest, Math.min(last, oldest + ON_SHELF - 1)), ON_SHELF);
}

/**
 * Returns the three positions of one frame. They are the story's, except that the one after a fold follows the newest entry.
 * The other two change only if the frame needs more than the story could keep.
 * @param {number[]} chosen the story's positions
 * @param {number} reached the highest position that any log has had so far
 * @param {number[]} needed what this frame must show, the most important first; 0 stands for none
 */
export function shelfPositions(chosen, reached, needed) {
  const positions = chosen.with(-1, Math.min(chosen[2], Math.max(reached, chosen[1] + 1)));
  if (firstOf(needed, ON_SHELF).every(it => positions.includes(it))) return positions;
  return storyPositions([...needed, ...positions.filter(it => it <= reached)], reached);
}

/** Returns the positions shown when the logs are lined up: those of the shelves, filled up to seven with the newest others.
 * @param {number[]} shelf @param {number} highest the last position of any log */
export const linedPositions = (shelf, highest) =>
  firstOf([...shelf, ...endingAt(Math.max(highest, shelf[ON_SHELF - 1]), LINED_UP).reverse()], LINED_UP);
