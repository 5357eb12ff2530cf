/** Places the clients: in one column beside their znodes, and the others side by side on the bench. */

import {natural} from '../../core/i18n.js';
import {phraseWidth, widthOf} from '../ring/text.js';

/** @import {Box} from '../ring/types.js' */
/** @import {Geometry} from './geometry.js' */
/** @import {Face, PlacedFace, PlacedRow, Shot} from './types.js' */

/** The rim around a face, in its radii. */
export const RIM = 1.2;
/** In sizes of the words: the space between the parts of a label, and the width of a key or a star. */
export const [SPACE_EM, TOKEN_EM] = [0.35, 1.7];
export const BENCH_EM = 2.7;
/** What the end of the bench keeps free for the number of those who have no place. */
const MORE_EM = 3;

/** The widths of a label's two parts. @param {Face} face @param {number} size */
export function labelWidths({name, standing, notice, says, token}, size) {
  const space = SPACE_EM * size;
  const head = widthOf(name, size) + (standing.length ? space + phraseWidth(standing, size) : 0);
  return [head + (notice ? space + widthOf(notice, size) : 0), phraseWidth(says, size) + (token ? TOKEN_EM * size : 0)];
}

/** @param {Face} face @param {{x: number, y: number, r: number, size: number, lines: 0|1|2}} place @param {number} right the limit
 * of its label @returns {PlacedFace} */
function withLabel(face, place, right) {
  const {x, y, r, size} = place;
  const [head, tail] = labelWidths(face, size);
  const left = x + RIM * r + 0.4 * size;
  const isTooLong = place.lines === 1 && left + head + 2 * SPACE_EM * size + tail > right;
  const lines = place.lines && (!tail ? 1 : isTooLong ? 2 : place.lines);
  const width = [widthOf(face.name, size), head + (tail && 2 * SPACE_EM * size + tail), Math.max(head, tail)][lines];
  const half = (lines === 2 ? 1.1 : 0.6) * size;
  return {
    ...face,
    ...place,
    lines,
    words: {left, right: Math.min(right, left + width), top: y - half, bottom: y + half},
  };
}

/** @param {Face[]} faces @param {PlacedRow[]} rows @param {Geometry} geometry @returns {PlacedFace[]} */
export const placeBeside = (faces, rows, {faceX, face: r, words: size, seatEm, em, right, hasTwoLines}) =>
  faces.flatMap(face => {
    const row = rows.find(({path}) => path === face.home);
    const lines = hasTwoLines ? 2 : 1;
    return row ? withLabel(face, {x: faceX, y: row.y + face.slot * seatEm * em, r, size, lines}, right) : [];
  });

/** The bench is under the servers. Where these are above the tree or missing, that is beside the root.
 * @param {Geometry} geometry @param {PlacedRow} first row in view @param {boolean} isRootWatched @returns {Box} */
export function benchOf({hasSide, side, height, em, right}, first, isRootWatched) {
  if (hasSide) return {...side, top: height - BENCH_EM * em, bottom: height};
  const y = first.depth ? -BENCH_EM * em : first.y;
  const left = first.x + first.width + (isRootWatched ? 5 : 1.5) * em;
  return {left, right, top: y - (BENCH_EM * em) / 2, bottom: y + (BENCH_EM * em) / 2};
}

/** The less important lose their labels first, and then their places. Those that stay stand in the order of their names.
 * @param {Shot} shot @param {Box} bench @param {Geometry} geometry @returns {PlacedFace[]} */
export function placeOnBench({faces}, bench, {em, hasSide}) {
  const [r, y] = [0.9 * em, (bench.top + bench.bottom) / 2];
  const placeAt = (/** @type {Face} */ face, /** @type {0|2} */ lines, /** @type {number} */ left) =>
    withLabel(face, {x: left + RIM * r, y, r, size: em, lines}, bench.right);
  const widthIn = (/** @type {Face} */ face, /** @type {0|2} */ lines) =>
    placeAt(face, lines, bench.left).words.right - bench.left + 0.8 * em;
  const all = faces.filter(({home}) => !home).map(face => ({face, lines: /** @type {0|2} */ (2)}));
  const count = all.length;
  const total = () => all.reduce((sum, {face, lines}) => sum + widthIn(face, lines), 0);
  const room = () => bench.right - bench.left + 0.8 * em - (all.length < count ? MORE_EM * em : 0);
  for (const it of all.slice(1).reverse()) if (total() > room()) it.lines = 0;
  while (all.length > 1 && total() > room()) all.pop();
  let left = bench.left + (hasSide ? Math.max(0, room() - total()) / 2 : 0);
  return all
    .sort((a, b) => natural(a.face.name, b.face.name))
    .map(({face, lines}) => {
      const placed = placeAt(face, lines, left);
      left += widthIn(face, lines);
      return placed;
    });
}
