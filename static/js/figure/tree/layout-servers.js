/** Places the servers: in a ring beside the tree, or in a row. They never move, so a wall finds its way between them. */

import {between, boxAround, clamp, distance, rounded} from '../ring/geometry.js';
import {leastOf, serverRowOf} from './geometry.js';
import {BENCH_EM} from './layout-clients.js';

/** @import {Point, Seat, Sizes} from '../ring/types.js' */
/** @import {Geometry} from './geometry.js' */
/** @import {Ensemble, Shot} from './types.js' */

const MOST_IN_RING = 7;
/** A lower picture has no room for a ring. More than five servers need the second height. */
const RING_HEIGHTS_EM = [19, 23];
/** The line under a cell. */
export const NOTE_EM = 1.3;

/** @param {number} r @param {number} width of a cell @param {number} cellHeight @param {number} em @returns {Sizes} */
function sizesOf(r, width, cellHeight, em) {
  const [valueType, gap] = [Math.max(em, 0.58 * cellHeight), 0.3 * em];
  const types = {valueType, roleType: em, labelType: leastOf(em), leastType: 1.14 * leastOf(em)};
  return {disc: r, shelfWidth: width, columnWidth: width, cellHeight, gap, ...types};
}

/** The cell is under the disc. The card also has the note under that.
 * @param {Shot['servers'][number]} server @param {Point} point @param {Sizes} sizes @returns {Seat} */
function seatOf({shelf: {cells}, note}, {x, y}, {disc: r, shelfWidth: width, cellHeight, gap, roleType}) {
  const middle = {x, y: y + r + 1.2 * gap + cellHeight / 2};
  const shelf = boxAround(middle, width, cellHeight);
  return {
    ...{x, y, r, shelf, isShelfBelow: true},
    card: {...shelf, bottom: shelf.bottom + (note && cellHeight ? NOTE_EM * roleType : 0)},
    role: {x, y: shelf.bottom + 0.58 * NOTE_EM * roleType, anchor: 'middle', room: width},
    cells: cellHeight ? {[cells[0].key]: {...middle, width}} : {},
  };
}

/** @param {number} count @param {Geometry} geometry */
function ringOf(count, {side, height: whole, em}) {
  const height = Math.min(whole - BENCH_EM * em, 30 * em);
  const r = clamp(height / (count > 5 ? 17 : 12.5), 1.15 * em, 2.1 * em);
  const sizes = sizesOf(
    r,
    Math.min(6.2 * em, (side.right - side.left) / (count > 5 ? 4.4 : 3.6)),
    clamp(1.05 * r, 1.5 * em, 2 * em),
    em,
  );
  const [top, bottom] = [1.75 * r, height - r - sizes.cellHeight - (NOTE_EM + 0.3) * em];
  const angles = Array.from({length: count}, (_, i) => (2 * Math.PI * i) / count);
  const [deepest, widest] = [Math.max(...angles.map(it => -Math.cos(it))), Math.max(0.5, ...angles.map(Math.sin))];
  const ry = (bottom - top) / (1 + Math.max(0, deepest));
  const rx = Math.min((side.right - side.left - sizes.shelfWidth - em) / 2 / widest, 1.35 * ry);
  const hub = {x: (side.left + side.right) / 2, y: top + ry};
  const points = angles.map(it => ({x: hub.x + rx * Math.sin(it), y: hub.y - ry * Math.cos(it)}));
  return {sizes, points, hub: {x: hub.x, y: hub.y + 0.9 * r}};
}

/** @param {number} count @param {Geometry} geometry */
function rowOf(count, geometry) {
  const {side, hasSide, width, em} = geometry;
  const {left, right} = hasSide ? side : {left: 0.3 * em, right: width - 0.3 * em};
  const {r, cellHeight, y} = serverRowOf(geometry);
  const step = Math.min(7 * em, (right - left) / count);
  const hub = {x: (left + right) / 2, y};
  const points = Array.from({length: count}, (_, i) => ({x: hub.x + (i - (count - 1) / 2) * step, y}));
  return {sizes: sizesOf(Math.min(r, 0.42 * step), step - 0.8 * em, cellHeight, em), points, hub};
}

/** @param {Shot} shot @param {Omit<Ensemble, 'walls'>} ensemble @returns {Point[][]} */
function wallsOf({parted}, {seats, hub, isRing, sizes}) {
  const ids = Object.keys(seats);
  const gaps = ids
    .map((id, i) => [id, ids[(i + 1) % ids.length]])
    .slice(0, isRing ? undefined : -1)
    .filter(pair => parted.some(it => `${it}` === `${pair}`))
    .map(pair => pair.map(id => seats[id]));
  if (!isRing)
    return gaps.map(([a, b]) => [a.y - 1.5 * a.r, a.shelf.bottom + sizes.gap].map(y => ({x: (a.x + b.x) / 2, y})));
  const ways = gaps.map(([a, b]) => {
    const [upper, lower] = a.y < b.y ? [a, b] : [b, a];
    const isLevel = lower.y - upper.y < 3 * a.r;
    const gate = {
      x: (a.x + b.x) / 2,
      y: isLevel ? (a.y + b.y) / 2 + a.r : (upper.shelf.bottom + lower.y - lower.r) / 2,
    };
    return [gate, between(hub, gate, 1 + (2 * a.r) / distance(hub, gate))];
  });
  if (ways.length !== 2) return ways.map(way => [hub, ...way]);
  const turn = between(between(ways[0][0], ways[1][0], 0.5), hub, 0.8);
  return [rounded([...ways[0].toReversed(), turn, ...ways[1]], 3)];
}

/** @param {Shot} shot @param {Geometry} geometry @returns {Ensemble} */
export function placeServers(shot, geometry) {
  const count = shot.servers.length;
  const hasHeight = geometry.height >= RING_HEIGHTS_EM[Number(count > 5)] * geometry.em;
  const isRing = geometry.hasSide && hasHeight && count > 2 && count <= MOST_IN_RING;
  const {sizes, points, hub} = (isRing ? ringOf : rowOf)(count, geometry);
  const seats = Object.fromEntries(shot.servers.map((it, i) => [it.id, seatOf(it, points[i], sizes)]));
  return {seats, sizes, hub, isRing, walls: wallsOf(shot, {seats, sizes, hub, isRing})};
}
