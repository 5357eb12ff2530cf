/** How a stage is divided between the ring and the board: pure geometry. Lengths are in em of the figure's type. */

/** @typedef {{left: number, right: number, top: number, bottom: number}} Area */
/** `ring` begins at the stage's left edge. With the board alone, messages fly in the `gutter`.
 * @typedef {{ring: {w: number, h: number}|null, board: Area|null, gutter?: {left: number, right: number}, canSwap: boolean}} Parts */

/** Above this number, identical rows are folded. */
export const MOST_ROWS = 9;
/** Of the width, with a board beside it. lesson.css puts a panel on the rest. */
const RING_SHARE = 0.42;
const BESIDE_EM = 51,
  RING_EM = 14,
  GUTTER_EM = 10;

/** The least height of a board: its phases, titles, rows of one line, and foot. @param {number} rows */
const leastEm = rows => 6.2 + 1.55 * Math.min(rows, MOST_ROWS);

/** @param {{w: number, h: number, top: number, type: number}} room @param {number} rows 0 without a board
 * @param {string} part 'board' or 'ring': what stays where both do not fit
 * @param {boolean} [hasButtons] whether its rows must be high enough for a finger @returns {Parts} */
export function divide({w, h, top, type}, rows, part, hasButtons = false) {
  const [wide, high] = [w / type, (h - top) / type];
  const margin = wide < 34 ? 0.5 * type : 1.25 * type;
  const board = (/** @type {number} */ left, from = top) => ({left, right: w - margin, top: from, bottom: h - 2});
  if (!rows || high < leastEm(rows) || wide < 22) return {ring: {w, h}, board: null, canSwap: false};
  if (wide >= BESIDE_EM) {
    const ring = Math.round(RING_SHARE * w);
    return {ring: {w: ring, h}, board: board(ring), canSwap: false};
  }
  if (high >= RING_EM + leastEm(rows) + (hasButtons ? rows : 0)) {
    const ring = h - Math.min(high - RING_EM, 6.2 + 2.9 * Math.min(rows, MOST_ROWS)) * type;
    return {ring: {w, h: ring}, board: board(margin, ring), canSwap: false};
  }
  if (rows > MOST_ROWS || part !== 'board') return {ring: {w, h}, board: null, canSwap: rows <= MOST_ROWS};
  const gutter = {left: 4, right: (wide < 36 ? 2.6 : GUTTER_EM) * type};
  return {ring: null, board: board(gutter.right), gutter, canSwap: true};
}

/** A lesson's panel covers the board's place from `top` down. The ring stays as it is beside a board.
 * @param {Parts} parts @param {number} w @param {number} h @param {number} top @returns {Parts} */
export const besidePanel = ({board}, w, h, top) => ({
  ring: {w: Math.round(RING_SHARE * w), h},
  board: board && top ? {...board, bottom: top - 6} : null,
  canSwap: false,
});
