/** How the picture divides its space, and the two sizes of its rows. Lengths are in px, unless their names end in `Em`. */

import {LEGIBLE_TYPE_PX} from '../ring/geometries.js';
import {clamp} from '../ring/geometry.js';

/** `em` is the size of ordinary type. Beside a ring, the picture `isBare`: it has no servers.
 * @typedef {{width: number, height: number, em: number, isBare?: boolean, scrolls?: boolean}} Space */
/** How many `rows` have no client, and how many clients have `seats` beside the others. @typedef {{rows: number, seats: number, isShort?: boolean}} Needs */
/** @typedef {ReturnType<typeof geometryOf>} Geometry */

/** The heights of a large row, and of one with a client, in a picture that has `USUAL_ROOM_EM` for them. */
const [LARGE_ROW_EM, LARGE_SEAT_EM, USUAL_ROOM_EM] = [2.3, 3.6, 25];
const ROW_EM = 2.1;
/** A row of a tree that scrolls is lower, as far as it stays this easy to touch. */
const [LEAST_ROW_EM, LEAST_ROW_PX] = [1.8, 27];
/** A narrower picture has its servers above the tree. */
const SIDE_BY_SIDE_EM = 54;
/** The width of a lock's znode and of a short one, in sizes of their type. */
const [NAME_EM, SHORT_NAME_EM] = [9.6, 7];
const MOST_INDENTS = 6;

/** The size down to which words shrink before they are shortened. @param {number} size */
export const leastOf = size => Math.min(size, Math.max(LEGIBLE_TYPE_PX, 0.85 * size));

/** The sizes of a row of servers. A low picture has smaller discs, and a very low one no cells. @param {Space} space */
export function serverRowOf({height, em}) {
  const r = (height < 24 * em ? 1.05 : 1.4) * em;
  const cellHeight = height < 14 * em ? 0 : (height < 24 * em ? 1.45 : 1.8) * em;
  const y = 1.85 * r + 0.2 * em;
  return {r, cellHeight, y, bottom: y + r + (cellHeight ? cellHeight + 1.6 * em : 0.3 * em)};
}

/** Rows are large if all fit. `rowEm` is the height of a row, and `seatEm` that of each client beside it. `body` is the
 * height of a znode, and `pill` that of an ephemeral one.
 * @param {Space} space @param {number} room the height that rows have @param {Needs} needs @param {boolean} isNarrow */
function rowSizesOf({em, scrolls}, room, {rows, seats}, isNarrow) {
  const scale = clamp(room / em / USUAL_ROOM_EM, 0.9, 1.2);
  if ((rows * LARGE_ROW_EM + seats * LARGE_SEAT_EM) * scale * em <= room) {
    const [type, words, face] = isNarrow ? [1.15, 1.05, 1.25] : [1.32, 1.15, 1.35].map(it => it * scale);
    const heights = {rowEm: LARGE_ROW_EM * scale, seatEm: LARGE_SEAT_EM * scale, body: 1.95 * scale * em};
    return {isLarge: true, ...heights, pill: 2.45 * scale * em, type: type * em, words: words * em, face: face * em};
  }
  const rowEm = scrolls ? clamp(LEAST_ROW_PX / em, LEAST_ROW_EM, ROW_EM) : ROW_EM;
  const heights = {rowEm, seatEm: 2.6, body: Math.min(1.75, rowEm - 0.2) * em, pill: 1.9 * em};
  const type = (isNarrow ? 1 : 1.1) * em;
  return {isLarge: false, ...heights, type, words: type, face: 0.98 * em};
}

/** @param {Space} space @param {Needs} [needs] without them, rows have the ordinary size */
export function geometryOf(space, needs = {rows: Infinity, seats: 0}) {
  const {width, height, em, isBare = false, scrolls = false} = space;
  const isStacked = !isBare && width < SIDE_BY_SIDE_EM * em;
  const hasSide = !isBare && !isStacked;
  const left = hasSide ? Math.max(clamp(0.03 * width, em, 3 * em), (width - 84 * em) / 2) : 0.7 * em;
  const side = {left: width - left - clamp(0.33 * width, 19 * em, 27 * em), right: width - left};
  const right = hasSide ? side.left - 0.5 * em : width - 0.5 * em;
  const top = isStacked ? serverRowOf(space).bottom : 0.2 * em;
  const bottom = height - (scrolls ? 0.8 : 0.2) * em;
  const isNarrow = right - left < 36 * em;
  const sizes = rowSizesOf(space, bottom - top, needs, isNarrow);
  const hasTwoLines = sizes.isLarge || isNarrow;
  const indent = (isNarrow ? 1.1 : 1.6) * sizes.type;
  const labelWidth = (hasTwoLines ? 8.6 : 14) * sizes.words + 1.2 * sizes.face + 0.5 * em;
  const faceX = Math.min(
    left +
      (needs.isShort ? indent + SHORT_NAME_EM * sizes.type : 2 * indent + NAME_EM * sizes.type) +
      1.2 * sizes.face +
      8 * em,
    Math.max(right - labelWidth, 0.62 * right),
  );
  return {
    width,
    height,
    em,
    isBare,
    scrolls,
    isStacked,
    hasSide,
    isNarrow,
    hasTwoLines,
    side,
    left,
    right,
    top,
    bottom,
    indent,
    faceX,
    ...sizes,
  };
}

/** @param {Geometry} geometry @param {number} depth */
export const indentOf = ({left, indent}, depth) => left + Math.min(depth, MOST_INDENTS) * indent;
