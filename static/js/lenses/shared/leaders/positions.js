/** Chooses which positions of the logs are shown: three on the shelves, and up to seven when the logs are lined up. */

const ON_SHELF = 3;
/** The number of positions shown when the logs are lined up. A phone has no room for more. */
const LINED_UP = 7;

/** @param {number} last @param {number} count */
const endingAt = (last, count) => Array.from({length: Math.min(last, count)}, (_, i) => last - i).reverse();

/**
 * Returns the three positions that the shelves show. They end with the last position that the story is going to fill, so
 * that they do not move while it plays. They move only if the logs outgrow them, or to show what a sentence points at.
 * @param {{opening: number, present: number, highest: number, stake: number, pointed: number[]}} positions the logs' last
 *   position when the story began, and now; the highest that they reach in it; that of the entry at stake, or 0; those that the
 *   sentence points at
 */
export function shelfPositions({opening, present, highest, stake, pointed}) {
  const final = stake ? Math.min(Math.max(highest, stake), stake + ON_SHELF - 1) : Math.max(highest, opening + 1);
  let last = Math.min(final, Math.max(present, opening + ON_SHELF - 1));
  if (pointed.length) {
    const newest = Math.max(...pointed);
    const oldest = Math.min(...pointed.filter(position => position > newest - ON_SHELF));
    last = Math.max(newest, Math.min(last, oldest + ON_SHELF - 1));
  }
  return endingAt(Math.max(last, ON_SHELF), ON_SHELF);
}

/** Returns the positions shown when the logs are lined up: those of the shelves, filled up to seven with the newest others.
 * @param {number[]} shelf @param {number} highest the last position of any log */
export function linedPositions(shelf, highest) {
  const newest = endingAt(Math.max(highest, shelf[ON_SHELF - 1]), LINED_UP).reverse();
  return [...new Set([...shelf, ...newest])].slice(0, LINED_UP).sort((a, b) => a - b);
}
