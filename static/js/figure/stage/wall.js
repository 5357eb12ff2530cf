/** A partition as a wall across the ring: where it stands, and where messages stop at it. */

import {isSeparated} from './facts.js';
import {distanceTo, usualPart} from './labels.js';
import {pointsOf} from './tracks.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {[Point, Point]} Segment */

/** Whether a node reaches several sides, as one that is in none does. No line divides those.
 * @param {string[]} ids @param {string[][]} groups */
export const isPartial = (ids, groups) => ids.some(id => groups.filter(group => group.includes(id)).length !== 1);

/** How often neighbours on the ring are apart. @param {string[]} ids @param {string[][]} groups */
export const breaks = (ids, groups) => ids.filter((id, i) => isSeparated(groups, id, ids[(i + 1) % ids.length])).length;

/** At every place on the ring where neighbours are apart: one line across when there are two such places, else one from the middle to each.
 * @param {Layout} box @param {string[][]} groups @returns {Segment[]} */
export function wallsOf(box, groups) {
  const last = known.get(box);
  if (last?.groups === groups) return last.walls;
  const walls = findWalls(box, groups).map(([a, b]) => /** @type {Segment} */ ([cutOff(box, a, b), cutOff(box, b, a)]));
  known.set(box, {groups, walls});
  return walls;
}

/** Each message asks where the walls are. @type {WeakMap<Layout, {groups: string[][], walls: Segment[]}>} */
const known = new WeakMap();

/** @param {Layout} box @param {string[][]} groups @returns {Segment[]} */
function findWalls(box, groups) {
  const ids = Object.keys(box.nodes);
  if (isPartial(ids, groups) || breaks(ids, groups) > Math.max(2, groups.length)) return [];
  const gaps = ids.flatMap((id, i) => {
    const next = ids[(i + 1) % ids.length];
    return isSeparated(groups, id, next) ? [{from: box.nodes[id].angle, to: box.nodes[next].angle, after: i}] : [];
  });
  if (gaps.length !== 2) return gaps.map(gap => [{x: box.cx, y: box.cy}, pointIn(box, gap, 0.5)]);
  const within = ids.slice(gaps[0].after + 1, gaps[1].after + 1);
  const across = ([a, b] = MIDDLE) => between(box, [pointIn(box, gaps[0], a), pointIn(box, gaps[1], b)], within);
  const words = Object.values(box.nodes).flatMap(({label}) => (label ? [usualPart(label, box.type)] : []));
  return [across(WAYS.find(way => isClear(box, across(way), words)))];
}

/** A wall ends where the ring's part of the stage does. @param {Layout} box @param {Point} end @param {Point} other the wall's other end */
function cutOff({w, h, unit}, end, other) {
  const edge = CLEAR * unit;
  const share = (/** @type {'x'|'y'} */ axis, /** @type {number} */ size) => {
    const within = Math.max(edge, Math.min(size - edge, end[axis]));
    return within === end[axis] ? 1 : (within - other[axis]) / (end[axis] - other[axis]);
  };
  const part = Math.min(1, share('x', w), share('y', h));
  return {x: other.x + (end.x - other.x) * part, y: other.y + (end.y - other.y) * part};
}

/** Between neighbours, outside the ring. @param {Layout} box @param {{from: number, to: number}} gap @param {number} share of the way between them */
function pointIn({cx, cy, ring, r, unit}, {from, to}, share) {
  const turn = (((to - from) % (2 * Math.PI)) + 2 * Math.PI) % (2 * Math.PI),
    angle = from + turn * share,
    radius = ring + r + 16 * unit;
  return {x: cx + Math.cos(angle) * radius, y: cy + Math.sin(angle) * radius};
}

/** A line from gap to gap may touch a node, and runs behind one that is cut off alone. Then it moves to halfway between the sides.
 * @param {Layout} box @param {Segment} wall @param {string[]} within the nodes from its first end on to its second @returns {Segment} */
function between({nodes, r, unit}, [a, b], within) {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const height = (/** @type {Point} */ {x, y}) => (x - a.x) * uy - (y - a.y) * ux;
  const lowest = Math.min(...within.map(id => height(nodes[id])));
  const highest = Math.max(...Object.keys(nodes).flatMap(id => (within.includes(id) ? [] : [height(nodes[id])])));
  if (Math.min(lowest, -highest) > r + CLEAR * unit) return [a, b];
  const by = (lowest + highest) / 2;
  const moved = (/** @type {Point} */ {x, y}) => ({x: x + uy * by, y: y - ux * by});
  return [moved(a), moved(b)];
}

/** So far a wall keeps from the caption, and from the rim of a node where there is room. */
const CLEAR = 8;
/** Where a wall may pass between two pairs of neighbours: best in the middle of both. */
const MIDDLE = [0.5, 0.5];
const SHARES = [0.5, 0.56, 0.44, 0.62, 0.38, 0.68, 0.32, 0.74, 0.26];
const WAYS = SHARES.flatMap(a => SHARES.map(b => [a, b])).sort(
  ([a, b], [c, d]) => Math.hypot(a - 0.5, b - 0.5) - Math.hypot(c - 0.5, d - 0.5),
);

/** Whether a wall meets no node and no label. @param {Layout} box @param {Segment} wall @param {import('./labels.js').Area[]} words */
function isClear({nodes, r, unit}, [a, b], words) {
  for (let part = 0; part <= 1; part += 0.02) {
    const point = {x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part};
    const meets = (/** @type {Point} */ {x, y}) => Math.hypot(x - point.x, y - point.y) < r + 5 * unit;
    if (Object.values(nodes).some(meets) || words.some(area => !distanceTo(point, area))) return false;
  }
  return true;
}

/** How much of its way a message has gone when it touches the wall; half of it where there is none to be seen.
 * @param {Segment[]} walls @param {{x1: number, y1: number, x2: number, y2: number}} line @param {number} r the message's radius */
export function stopAt(walls, {x1, y1, x2, y2}, r, otherwise = 0.5) {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const shares = walls.flatMap(([a, b]) => {
    const [ex, ey] = [b.x - a.x, b.y - a.y];
    const across = dx * ey - dy * ex;
    if (!across) return [];
    const along = ((a.x - x1) * ey - (a.y - y1) * ex) / across;
    const up = ((a.x - x1) * dy - (a.y - y1) * dx) / across;
    if (along < 0 || along > 1 || up < 0 || up > 1) return [];
    return [Math.max(0, along - (r * Math.hypot(ex, ey)) / Math.abs(across))]; // it touches the wall with its rim
  });
  return shares.length ? Math.min(...shares) : otherwise;
}

/** The same for a curve: the beginning of its first piece that meets a wall.
 * @param {Segment[]} walls @param {import('./messages.js').Line} l @param {number} r */
function stopOnCurve(walls, l, r) {
  const [first, ...rest] = pointsOf(l);
  const meets = rest.findIndex((to, i) => {
    const from = rest[i - 1] ?? first;
    return stopAt(walls, {x1: from.x, y1: from.y, x2: to.x, y2: to.y}, r, Infinity) <= 1;
  });
  return meets > 0 ? meets / rest.length : 0.5;
}

/** How far a message comes before a partition stops it. In a column the wall is before the first row of another side.
 * @param {Layout} box @param {string[][]} groups @param {string} src @param {import('./messages.js').Line} l @param {number} r */
export function wallAt(box, groups, src, l, r) {
  if (l.via) return stopOnCurve(wallsOf(box, groups), l, r);
  if (!box.column) return stopAt(wallsOf(box, groups), l, r);
  const rows = Object.keys(box.nodes).filter(id => isSeparated(groups, src, id));
  const shares = rows.map(id => (box.nodes[id].y - l.uy * (box.r + r) - l.y1) / (l.y2 - l.y1));
  return l.rims ? Math.max(0.01, Math.min(...shares.filter(part => part > 0), 0.9)) : 0.5;
}
