/** How a stage is divided between the ring and the board: pure geometry. Lengths are in em of the figure's type. */

/** @typedef {{left: number, right: number, top: number, bottom: number}} Area */
/** @typedef {{w: number, h: number}} RingPart */
/** `ring` begins at the stage's left edge. With the board alone, messages fly in the `gutter`. `spare` is the
 * height that a ring leaves empty.
 * @typedef {{ring: RingPart|null, board: Area|null, gutter?: {left: number, right: number}, canSwap: boolean,
 *   spare?: number}} Parts */
/** The space that a stage has. Lengths are in px, except `ringEm`: the minimum height, in em, of the ring of servers when it is
 * drawn above a board. @typedef {{w: number, h: number, top: number, type: number, ringEm?: number}} Room */

/** Above this number, identical rows are folded. */
export const MOST_ROWS = 9;
/** Of the width, with a board beside it. lesson.css puts a panel on the rest. */
const RING_SHARE = 0.42;
/** The same beside a board without columns. */
const WIDE_RING_SHARE = 0.62;
/** A panel under the ring is as high as a board of this many rows. In a low window the ring keeps this share of the height. */
const PANEL_ROWS = 3,
  PANEL_RING_SHARE = 0.6;
const BESIDE_EM = 51,
  SLIM_EM = 29,
  RING_EM = 14,
  GUTTER_EM = 10;

/** The least gap between a board and the stage's upper edge. */
const TOP_PX = 6;

/** The strip of phases and the gap under it. */
export const ABOVE_CARD_EM = 2.55;

/** The least height of a board: its phases, titles, rows of one line, and foot. @param {number} rows */
const leastEm = rows => 6.2 + 1.55 * Math.min(rows, MOST_ROWS);

/** The height of a board under a ring, with rows of two lines. @param {number} rows */
const boardEm = rows => 6.2 + 2.9 * Math.min(rows, MOST_ROWS);

/** @param {Room} room */
const marginOf = ({w, type}) => (w / type < 34 ? 0.5 : 1.25) * type;

/** @param {Room} room @param {number} left @param {number} [top] @returns {Area} */
const boardFrom = (room, left, top = Math.max(room.top, TOP_PX)) => ({
  left,
  right: room.w - marginOf(room),
  top,
  bottom: room.h - 2,
});

/** @param {Room} room @param {number} rows */
const hasRoomForBoard = ({w, h, top, type}, rows) => rows > 0 && (h - top) / type >= leastEm(rows) && w / type >= 22;

/** @param {Room} room @param {number} rows 0 without a board
 * @param {string} part 'board' or 'ring': what stays where both do not fit
 * @param {boolean} [hasButtons] whether its rows must be high enough for a finger
 * @param {boolean} [isSlim] whether the board has no columns @returns {Parts} */
export function divide(room, rows, part, hasButtons = false, isSlim = false) {
  const {w, h, top, type, ringEm = RING_EM} = room;
  const high = (h - top) / type;
  if (!hasRoomForBoard(room, rows)) return onePart(room, rows, part);
  if (w / type >= BESIDE_EM) {
    const ring = Math.round(isSlim ? Math.min(WIDE_RING_SHARE * w, w - SLIM_EM * type) : RING_SHARE * w);
    return {ring: {w: ring, h}, board: boardFrom(room, ring), canSwap: false};
  }
  if (high < ringEm + leastEm(rows) + (hasButtons ? rows : 0)) return onePart(room, rows, part);
  const ring = h - Math.min(Math.max(high - RING_EM, leastEm(rows) + (hasButtons ? rows : 0)), boardEm(rows)) * type;
  return {ring: {w, h: ring}, board: boardFrom(room, marginOf(room), ring), canSwap: false};
}

/** The ring or the board, on the whole stage. @param {Room} room @param {number} rows @param {string} part @returns {Parts} */
function onePart(room, rows, part) {
  const {w, h, type} = room;
  const canSwap = hasRoomForBoard(room, rows) && rows <= MOST_ROWS;
  if (!canSwap || part !== 'board') return {ring: {w, h}, board: null, canSwap};
  const gutter = {left: 4, right: (w / type < 36 ? 2.6 : GUTTER_EM) * type};
  return {ring: null, board: boardFrom(room, gutter.right), gutter, canSwap};
}

/** A lesson's panel covers the board's place from `from` down; with 0, all of it.
 * The ring stays as it is beside a board. @param {Room} room @param {number} rows @param {number} from @returns {Parts} */
export function besidePanel(room, rows, from) {
  const ring = Math.round(RING_SHARE * room.w);
  const board = {...boardFrom(room, ring), bottom: from - 6};
  return {ring: {w: ring, h: room.h}, board: rows && from ? board : null, canSwap: false};
}

/** A narrow lesson has its panels under the ring. In its steps without one the ring keeps that size, and the board
 * gets the panel's place if it fits there. lesson.css has the same heights.
 * @param {Room} room @param {number} rows @param {string} part @param {number} whole the height with the margins @returns {Parts} */
export function abovePanel(room, rows, part, whole) {
  const {w, h, top, type} = room;
  const least = Math.min(top + RING_EM * type, PANEL_RING_SHARE * whole - (whole - h));
  const ring = Math.max(least, Math.round(h - boardEm(PANEL_ROWS) * type));
  if (rows && h - ring >= leastEm(rows) * type)
    return {ring: {w, h: ring}, board: boardFrom(room, marginOf(room), ring), canSwap: false};
  const one = onePart(room, rows, part);
  return one.ring ? {...one, ring: {w, h: ring}, spare: h - ring} : one;
}
