/** Where one pill has room, and the straight track on which it goes on from there: pure geometry. */

import {share} from '../../core/reduce.js';
import {breaksOf, fitText, textWidth} from '../../core/widths.js';

/** @import {Pill, Said} from './pills.js' */
/** @typedef {import('./messages.js').Line} Line */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {w: number, h: number, r: number}} Taken a box around its centre, with a margin of `r` */
/** @typedef {{lines: string[], w: number, h: number, type: number}} Size */
/** @typedef {{box: import('./layout.js').Layout, taken: Taken[], walls: import('./wall.js').Segment[]}} Room what stands still */

const GAP_PX = 5,
  STEP_PX = 8;
/** The longest line of text, and the farthest that a pill's centre is from its message. */
const LONGEST_EM = 17,
  FARTHEST_EM = 14;
/** How much farther a pill goes so that its tie crosses no node. */
const CROSSING_EM = 6;
/** How far along its line a standing dot makes way for words, least first. */
const NUDGES_PX = [0, 8, -8, 16, -16, 24, -24, 32, -32, 40, -40, 48, -48];
/** So far from its ends, an arrow stops short of words. */
const END_EM = 2;
/** The number of directions in which a place away from the line is sought. */
const DIRECTIONS = 20;
/** A curve is drawn as this many straight pieces. */
const CURVE_PIECES = 24;
/** On a curve, a pill's straight track takes at most this share of it in each direction. */
const MOST_ON_CURVE = 0.2;
/** The parts of the free way behind and ahead that a track tries to take, longest first. */
const PARTS = [
  [1, 1],
  [0, 1],
  [0, 0.7],
  [0, 0.4],
];

/** A pill's centre when its message has covered this share of its line. @param {Pill} pill @param {number} at @returns {Point} */
export const placeAt = ({a, b, start, end, stop}, at) =>
  end > start ? mix(a, b, Math.max(0, Math.min(1, (Math.min(at, stop) - start) / (end - start)))) : a;

/** @param {Point} a @param {Point} b @param {number} part */
const mix = (a, b, part) => ({x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part});
/** @param {Line} l @param {number} part @returns {Point} */
export function along({x1, y1, x2, y2, via}, part) {
  if (!via) return mix({x: x1, y: y1}, {x: x2, y: y2}, part);
  return mix(mix({x: x1, y: y1}, via, part), mix(via, {x: x2, y: y2}, part), part);
}

/** The corners of a line from a share of it to its end. @param {Line} l */
export function pointsOf(l, from = 0) {
  const pieces = l.via ? CURVE_PIECES : 1;
  return Array.from({length: pieces + 1}, (_, i) => along(l, from + ((1 - from) * i) / pieces));
}

/** A line's direction at a share of it. @param {Line} l @param {number} part @returns {{ux: number, uy: number}} */
export function directionAt(l, part) {
  if (!l.via) return l;
  const [a, b] = [along(l, part - 0.01), along(l, part + 0.01)];
  return {ux: (b.x - a.x) / distance(a, b), uy: (b.y - a.y) / distance(a, b)};
}

/** Whether a way through some points passes all discs but those at its ends.
 * @param {Room['box']} box @param {{src: string, dst: string}} link @param {Point[]} points
 * @param {number} [radii] how far it keeps from their middles */
export function isClearWay({nodes, clients, r, clientR}, {src, dst}, points, radii = 1.1) {
  const passes = (/** @type {Record<string, Point>} */ places, /** @type {number} */ radius) =>
    Object.entries(places).every(
      ([id, place]) =>
        id === src || id === dst || points.slice(1).every((to, i) => awayFrom(points[i], to, place) > radii * radius),
    );
  return passes(nodes, r) && passes(clients, clientR);
}

/** The distance of a point from the segment ab. @param {Point} a @param {Point} b @param {Point} point */
export function awayFrom(a, b, point) {
  const part = ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / (distance(a, b) ** 2 || 1);
  return distance(point, mix(a, b, Math.max(0, Math.min(1, part))));
}

/** Whether a message's label (its pill) fits at this position. The message's arrow is bent to run through the label, so the
 * position is refused if that would lead the arrow through a node that the straight arrow misses.
 * @param {Room} room @param {Said} one @param {Point} centre @param {Size} size */
function hasRoomOnWay(room, one, centre, size) {
  const {l, m} = one;
  if (!hasRoom(room, one, centre, size)) return false;
  const [from, to] = [along(l, 0), along(l, 1)];
  if (room.box.column || l.via) return true;
  return isClearWay(room.box, m, [from, centre, to]) || !isClearWay(room.box, m, [from, to]);
}

/** @param {Line} l */
export const lengthOf = ({x1, y1, x2, y2}) => Math.hypot(x2 - x1, y2 - y1);
/** @param {Point} point @param {{ux: number, uy: number}} l @param {number} far px in the line's direction */
const ahead = ({x, y}, {ux, uy}, far) => ({x: x + ux * far, y: y + uy * far});

/** A pill that does not move. @param {Said} one @param {Size & {copies: number[], tie?: Point}} size @param {Point} point @returns {Pill} */
export const standing = (one, size, point) => ({...size, ...one, a: point, b: point, start: 0, end: 0});

/** The words in one line, and in two if they can be broken. @param {string} words @param {number} type @returns {Size[]} */
export function sizesOf(words, type) {
  const widest = (/** @type {string[]} */ lines) => Math.max(...lines.map(line => textWidth(line, type)));
  const two = breaksOf(words).find(([first]) => !first.endsWith('='));
  return (two ? [[words], two] : [[words]])
    .filter(lines => lines.length > 1 || !two || widest(lines) <= LONGEST_EM * type)
    .map(lines => lines.map(line => fitText(line, type, LONGEST_EM * type)))
    .map(lines => ({lines, type, w: widest(lines) + type, h: (0.5 + 1.15 * lines.length) * type}));
}

/** Whether a pill is on the stage, beyond no wall that its message does not pass, and clear of what stands still.
 * @param {Room} room @param {Said} one @param {Point} centre @param {Size} size */
export function hasRoom({box, taken, walls}, {l, m, stop}, centre, {w, h}) {
  const {x, y} = centre;
  const [left, right] = box.gutter ? [box.gutter.left, box.gutter.right - box.type / 2] : [2, box.w - 2];
  if (x - w / 2 < left || x + w / 2 > right || y - h / 2 < box.top || y + h / 2 > box.h) return false;
  const isBeyond = (/** @type {Point} */ point) => walls.some(([a, b]) => crosses(a, b, along(l, 0), point));
  if (isBeyond(centre) && ((stop < 1 && !m.held) || !isBeyond(along(l, 1)))) return false;
  return taken.every(it => {
    const dx = Math.max(0, Math.abs(x - it.x) - (w + it.w) / 2),
      dy = Math.max(0, Math.abs(y - it.y) - (h + it.h) / 2);
    return dx * dx + dy * dy >= (it.r + GAP_PX) ** 2;
  });
}

/** @param {Room['box']} box @param {string[]} ids of those who lead @returns {Taken[]} */
export const crownsOf = ({nodes, r}, ids) =>
  ids.flatMap(id => (nodes[id] ? [{x: nodes[id].x, y: nodes[id].y - 1.45 * r, w: 1.15 * r, h: 0.75 * r, r: 0}] : []));

/** Whether some words come this near to a point. @param {Taken[]} words @param {Point} point @param {number} px */
export const covers = (words, {x, y}, px) =>
  words.some(it => Math.abs(x - it.x) <= it.w / 2 + px && Math.abs(y - it.y) <= it.h / 2 + px);

/** The nearest place on its line at which a dot covers no words; where it is, if there is none near.
 * @param {Taken[]} words @param {Point & {r: number, l: Line}} dot @returns {Point} */
export function clearOf(words, {x, y, r, l}) {
  const far = (x - l.x1) * l.ux + (y - l.y1) * l.uy;
  const places = NUDGES_PX.filter(px => !px || (far + px > r && far + px < lengthOf(l) - r));
  return places.map(px => ahead({x, y}, l, px)).find(at => !covers(words, at, r)) ?? {x, y};
}

/** An end of a pill's arrow, moved towards the pill until it has passed the words at that end, such as a tag.
 * @param {Pill} pill @param {Point} end @param {Point} centre */
export function offWords({written = [], type}, end, centre) {
  const far = distance(end, centre) || 1;
  for (let px = Math.min(far, END_EM * type); px > 0; px--) {
    const point = mix(end, centre, px / far);
    if (covers(written, point, 2)) return point;
  }
  return end;
}

/** Whether the segments ab and cd cross. @param {Point} a @param {Point} b @param {Point} c @param {Point} d */
const crosses = (a, b, c, d) => turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;
/** @param {Point} a @param {Point} b @param {Point} c */
const turn = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/** How far along its line a pill's centre may come, in px. One that is stopped stops with its edge. @param {Said} one @param {Size} size */
function reachOf({l, m, stop}, {w, h}) {
  if (stop === 1 || m.held) return lengthOf(l);
  return Math.max((stop * lengthOf(l)) / 2, stop * lengthOf(l) - (Math.abs(l.ux) * w + Math.abs(l.uy) * h) / 2);
}

/** The places on a parallel to the line at which a pill has room, the nearest to a share of the line first.
 * @param {Room} room @param {Said} one @param {Size} size @param {number} part
 * @param {number} aside the parallel's distance, where 1 just touches the line; positive is towards the ring's middle */
export function* placesFor(room, one, size, part, aside) {
  const {l} = one;
  const inwards = (room.box.cy - l.y1) * l.ux - (room.box.cx - l.x1) * l.uy < 0 ? -1 : 1;
  const off = (inwards * aside * (Math.abs(l.uy) * size.w + Math.abs(l.ux) * size.h)) / 2;
  const reach = reachOf(one, size);
  const best = Math.min(reach, part * lengthOf(l));
  for (let away = 0; away <= reach; away += STEP_PX)
    for (const far of away ? [best + away, best - away] : [best]) {
      const {x, y} = along(l, far / lengthOf(l));
      const point = {x: x - l.uy * off, y: y + l.ux * off};
      if (far >= 0 && far <= reach && hasRoomOnWay(room, one, point, size)) yield point;
    }
}

/** The places around a point at which a pill has room. Those beyond the stage's sides are moved in.
 * @param {Room} room @param {Said} one @param {Size} size @param {Point} point */
export function* placesAround(room, one, size, {x, y}) {
  const edge = size.w / 2 + GAP_PX;
  for (let far = size.type; far <= FARTHEST_EM * size.type; far += size.type)
    for (let i = 0; i < DIRECTIONS; i++) {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const point = {x: x + (far + size.w / 2) * Math.cos(angle), y: y + (far + size.h / 2) * Math.sin(angle)};
      point.x = Math.max(edge, Math.min(room.box.w - edge, point.x));
      if (hasRoom(room, one, point, size)) yield point;
    }
}

/** The length of a tie. One that crosses a node counts as longer, because its pill seems to be that node's.
 * @param {Room['box']} box @param {Point} from @param {Point} to */
export function costOfTie({nodes, r, type}, from, to) {
  const far = distance(from, to);
  const isCrossed = (/** @type {Point} */ node) =>
    Math.abs(turn(from, to, node)) < r * far && Math.max(distance(from, node), distance(to, node)) < far;
  return far + (Object.values(nodes).some(isCrossed) ? CROSSING_EM * type : 0);
}

/** @param {Point} a @param {Point} b */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/** A standing pill with the longest track through its place on which it meets no other. @param {Room} room @param {Pill} pill
 * @param {Pill[]} others @returns {Pill} */
export function withTrack(room, pill, others) {
  const {a: here, l, stop} = pill;
  const at = Math.min(pill.at, stop);
  const far = (here.x - l.x1) * l.ux + (here.y - l.y1) * l.uy;
  const forward = directionAt(l, far / lengthOf(l));
  const free = (/** @type {number} */ way, /** @type {number} */ left) => {
    const most = l.via ? Math.min(left, MOST_ON_CURVE * lengthOf(l)) : left;
    let px = 0;
    while (px + STEP_PX <= most && hasRoomOnWay(room, pill, ahead(here, forward, way * (px + STEP_PX)), pill))
      px += STEP_PX;
    return px;
  };
  const [behind, before] = [at ? free(-1, far) : 0, at < stop ? free(1, reachOf(pill, pill) - far) : 0];
  for (const [back, on] of PARTS) {
    const pace = Math.min(lengthOf(l), at > 0.9 * stop ? (back * behind) / at : (on * before) / (stop - at));
    if (!pace) continue;
    const [start, end] = [Math.max(0, at - (back * behind) / pace), Math.min(stop, at + (on * before) / pace)];
    const [a, b] = [start, end].map(part => ahead(here, forward, (part - at) * pace));
    const moving = {...pill, a, b, start, end};
    if (!others.some(other => meet(moving, other))) return moving;
  }
  return pill;
}

/** Whether two pills ever touch. One that has arrived may have to wait, so each is taken to stay where it ends.
 * @param {Pill} p @param {Pill} q */
export function meet(p, q) {
  const [wide, high] = [(p.w + q.w) / 2 + GAP_PX, (p.h + q.h) / 2 + GAP_PX];
  const gap = (/** @type {'x'|'y'} */ axis) =>
    Math.abs(p.a[axis] + p.b[axis] - q.a[axis] - q.b[axis]) -
    Math.abs(p.a[axis] - p.b[axis]) -
    Math.abs(q.a[axis] - q.b[axis]);
  if (gap('x') >= 2 * wide || gap('y') >= 2 * high) return false;
  if (p.a === p.b && q.a === q.b) return true;
  const begin = Math.max(p.m.from, q.m.from);
  const turns = [p, q].flatMap(({m, start, end}) =>
    [start, end].map(part => (m.at < part ? m.from + ((m.arrives - m.from) * (part - m.at)) / (1 - m.at) : m.from)),
  );
  const apart = [begin, ...turns.filter(time => time > begin).sort((a, b) => a - b)].map(time => {
    const [a, b] = [p, q].map(pill => placeAt(pill, share(pill.m, time)));
    return {x: (a.x - b.x) / wide, y: (a.y - b.y) / high};
  });
  return apart.some((from, i) => crossesUnitSquare(from, apart[i + 1] ?? from));
}

/** Whether a segment enters the square from -1 to 1. @param {Point} a @param {Point} b */
function crossesUnitSquare(a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const overlaps = (/** @type {number} */ u, /** @type {number} */ v) => Math.min(u, v) < 1 && Math.max(u, v) > -1;
  return overlaps(a.x, b.x) && overlaps(a.y, b.y) && Math.abs(a.x * dy - a.y * dx) <= Math.abs(dx) + Math.abs(dy);
}

/** Where on its line a standing dot meets no other, and how far it has moved for that. A queue takes half of its line at
 * most, and the last place is for all that are left.
 * @param {import('./messages.js').Figure} start @param {(Point & {r: number})[]} taken */
export function freePlace(start, taken) {
  const {l, r, waiting} = start;
  const gap = 2.15 * r;
  const last = waiting ? Math.min(39, Math.floor(lengthOf(l) / 2 / gap)) : 39;
  for (let k = 0; ; k++) {
    const slot = waiting ? -k * gap : (k % 2 ? 1 : -1) * Math.ceil(k / 2) * gap * 0.6;
    const place = ahead(start, l, slot);
    if (k >= last || !taken.some(p => distance(p, place) < p.r + r)) return {...place, r, slot};
  }
}

/** Where a dot is drawn. @param {import('./messages.js').Figure} figure @param {number} at @param {number} stop */
export const dotAt = ({l, head}, at, stop) => along(l, at + head * Math.max(0, stop - at));
