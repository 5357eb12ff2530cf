/**
 * Which messages carry their words, and where: pure geometry. A pill goes along a straight track on or beside its message's
 * line. The whole flight is planned at once, clear of discs, edges and other pills, so a pill keeps its words to the end.
 */

import {share} from '../../core/reduce.js';
import {fitText, textWidth} from '../../core/widths.js';
import {discsOf, usualPart} from './labels.js';

/** @import {Message} from '../../types.js' */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./messages.js').Line} Line */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {w: number, h: number, r: number}} Taken a box around its centre, with a margin of `r` */
/** @typedef {{m: Message, l: Line, words: string, reply: boolean, stop: number, fades?: boolean}} Said
 *   stop: the share of its line at which it ends; fades: it is lost, and too soon gone to be given a pill */
/** @typedef {{lines: string[], w: number, h: number, type: number}} Size */
/** @typedef {Said & Size & {a: Point, b: Point, span: number}} Pill it goes from a to b while its message covers the share `span` */

/** A ring has room for one pill for each of these in its radius, within these limits. */
const PILL_EM = 2.3,
  FEWEST_PILLS = 3,
  MOST_PILLS = 5;
/** In a crowd, only this many messages look for a place. */
const MOST_TRIES = 12;
const GAP_PX = 4,
  STEP_PX = 6;
const LONGEST_EM = 17;
/** Distances from the line, where 1 just touches it. Positive is towards the ring's middle. */
const ASIDE = [0, 0.4, -0.4, 0.8, -0.8, 1, -1],
  FAR_ASIDE = [1.5, -1.5, 2, -2, 2.6, 3.4];
/** The parts of a free stretch that are tried, longest first. */
const PARTS = [
  [0, 1],
  [0, 0.7],
  [0.3, 1],
  [0, 0.4],
  [0.6, 1],
  [0.5, 0.5],
  [0.25, 0.25],
  [0, 0],
  [1, 1],
];

/** Of messages that say the same from one sender, or as replies to one receiver, one gets a pill: of the oldest, the last to arrive.
 * @param {Said[]} said @param {Layout} box @param {Map<number, Pill>} [before] these keep their tracks where they can
 * @param {Taken[]} [written] other words in the ring
 * @returns {Map<number, Pill>} by message */
export function planPills(said, box, before = new Map(), written = []) {
  /** @type {Map<number, Pill>} */ const pills = new Map();
  const spoken = new Set();
  const discs = figuresOf(box);
  const held = said.filter(({m}) => m.held);
  const takenFor = (/** @type {Said} */ one) => [
    ...discs,
    ...held.filter(it => it !== one).map(({l, stop}) => ({...along(l, stop), w: 0, h: 0, r: box.type / 2})),
  ];
  const isClear = (/** @type {Pill} */ pill) => ![...pills.values()].some(other => meet(pill, other));
  const add = (/** @type {Pill} */ pill) => {
    pills.set(pill.m.id, pill);
    spoken.add(groupOf(pill));
  };
  for (const old of before.values()) {
    const one = said.find(({m}) => m.id === old.m.id);
    if (!one || one.words !== old.words) continue;
    const pill = one.m === old.m && one.stop === old.stop ? old : {...old, ...one};
    if (isClear(pill) && (!one.m.held || isFree(takenFor(one), placeAt(pill, one.stop), pill))) add(pill);
  }
  const most = Math.min(MOST_PILLS, Math.max(FEWEST_PILLS, Math.floor(box.ring / box.type / PILL_EM)));
  const labels = [...labelsOf(box), ...written];
  const waiting = said.filter(one => !one.fades).sort(byClaim);
  const place = (/** @type {number[]} */ distances, /** @type {(one: Said) => Taken[]} */ spared, limit = most) => {
    let tries = MOST_TRIES;
    for (const one of waiting) {
      if (pills.size >= limit || spoken.has(groupOf(one))) continue;
      if (!tries--) return;
      const near = limit > 1 && one.stop < 1 && !one.m.held && !box.column; // or it might be taken to have passed the wall
      const pill = firstTrack(
        one,
        box,
        near ? distances.slice(0, 3) : distances,
        [...takenFor(one), ...spared(one)],
        isClear,
      );
      if (pill) add(pill);
    }
  };
  place(ASIDE, ({l}) => [...labels, {...along(l, 1), w: 0, h: 0, r: box.type / 4}]); // its arrowhead, too
  place(ASIDE, () => []);
  place([...ASIDE, ...FAR_ASIDE], () => [], 1); // away from its line, it is clear whose it is only if it is the only one
  return pills;
}

/** A pill's centre when its message has covered this share of its line. @param {Pill} pill @param {number} at @returns {Point} */
export const placeAt = ({a, b, span, stop}, at) => mix(a, b, span ? Math.min(1, Math.min(at, stop) / span) : 0);

/** @param {Point} a @param {Point} b @param {number} part */
const mix = (a, b, part) => ({x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part});
/** @param {Line} l @param {number} part */
export const along = (l, part) => mix({x: l.x1, y: l.y1}, {x: l.x2, y: l.y2}, part);
/** @param {Line} l */
export const lengthOf = ({x1, y1, x2, y2}) => Math.hypot(x2 - x1, y2 - y1);

/** What gets through and what is stopped are told apart. @param {Said} one */
const groupOf = ({m, words, reply, stop}) => `${reply ? `>${m.dst}` : m.src} ${stop < 1} ${words}`;

/** @param {Said} a @param {Said} b */
const byClaim = (a, b) =>
  a.m.sent - b.m.sent || b.m.arrives - a.m.arrives || Math.round(lengthOf(b.l) - lengthOf(a.l)) || a.m.id - b.m.id;

/** @param {Layout} box @returns {Taken[]} */
const figuresOf = ({nodes, clients, r, clientR}) =>
  [
    ...Object.values(nodes).flatMap(place => discsOf(place, r)),
    ...Object.values(clients).map(({x, y}) => ({x, y, r: clientR})),
  ].map(disc => ({...disc, w: 0, h: 0}));

/** @param {Layout} box @returns {Taken[]} */
const labelsOf = ({nodes, clients, type, column}) =>
  [...(column ? [] : Object.values(nodes)), ...Object.values(clients)].flatMap(({label}) => {
    if (!label) return [];
    const {left, right, top, bottom} = usualPart(label, type);
    return [{x: (left + right) / 2, y: (top + bottom) / 2, w: right - left, h: bottom - top, r: -GAP_PX / 2}];
  });

/** @param {Taken[]} taken @param {Point} centre @param {Size} size */
const isFree = (taken, {x, y}, {w, h}) =>
  taken.every(it => {
    const dx = Math.max(0, Math.abs(x - it.x) - (w + it.w) / 2),
      dy = Math.max(0, Math.abs(y - it.y) - (h + it.h) / 2);
    return dx * dx + dy * dy >= (it.r + GAP_PX) ** 2;
  });

/** The words in one line, and in two if they can be broken. @param {string} words @param {number} type @returns {Size[]} */
function sizesOf(words, type) {
  const widest = (/** @type {string[]} */ lines) => Math.max(...lines.map(line => textWidth(line, type)));
  const breaks = (/** @type {RegExp} */ after) =>
    [...words.matchAll(after)].map(({index}) => [words.slice(0, index + 1).trim(), words.slice(index + 1).trim()]);
  const [two] = [/[,;:](?= )|[，；：](?=.)/g, / /g].flatMap(after =>
    breaks(after).sort((a, b) => widest(a) - widest(b)),
  );
  return (two ? [[words], two] : [[words]])
    .filter(lines => lines.length > 1 || !two || widest(lines) <= LONGEST_EM * type)
    .map(lines => lines.map(line => fitText(line, type, LONGEST_EM * type)))
    .map(lines => ({lines, type, w: widest(lines) + type, h: (0.5 + 1.15 * lines.length) * type}));
}

/** The best track that is clear of what stands still, and of other pills.
 * @param {Said} one @param {Layout} box @param {number[]} distances @param {Taken[]} taken @param {(pill: Pill) => boolean} isClear */
function firstTrack(one, box, distances, taken, isClear) {
  for (const size of sizesOf(one.words, box.type))
    for (const aside of distances) {
      const ends = freeStretch(one, size, aside, box, taken);
      if (!ends) continue;
      const {m, l, words, reply, stop} = one;
      const pill = {m, l, words, reply, stop, span: stop, a: ends[0], b: ends[1], ...size};
      for (const [from, to] of PARTS) {
        pill.a = mix(...ends, from);
        pill.b = mix(...ends, to);
        if (isClear(pill)) return pill;
      }
    }
  return null;
}

/** The longest stretch, parallel to the line, on which a pill of this size is free.
 * @param {Said} one @param {Size} size @param {number} aside @param {Layout} box @param {Taken[]} taken @returns {[Point, Point]|null} */
function freeStretch({l, m, stop}, size, aside, box, taken) {
  const {w, h} = size;
  const [left, right] = box.gutter ? [box.gutter.left, box.gutter.right - box.type / 2] : [2, box.w - 2];
  const inwards = (box.cy - l.y1) * l.ux - (box.cx - l.x1) * l.uy < 0 ? -1 : 1;
  const off = (inwards * aside * (Math.abs(l.uy) * w + Math.abs(l.ux) * h)) / 2;
  const short = stop < 1 && !m.held ? (Math.abs(l.ux) * w + Math.abs(l.uy) * h) / 2 : 0; // it stops with its edge
  const length = Math.max(0, stop * lengthOf(l) - short);
  const isInside = (/** @type {Point} */ {x, y}) =>
    x - w / 2 > left && x + w / 2 < right && y - h / 2 > box.top && y + h / 2 < box.h;
  const near = taken.filter(
    it =>
      Math.abs((it.y - l.y1) * l.ux - (it.x - l.x1) * l.uy - off) <
      (Math.abs(l.uy) * (w + it.w) + Math.abs(l.ux) * (h + it.h)) / 2 + it.r + GAP_PX,
  );
  /** @type {Point[]} */ let best = [];
  /** @type {Point[]} */ let run = [];
  for (let far = 0; far <= Math.max(length, stop * lengthOf(l) * Number(!best.length)); far += STEP_PX) {
    const point = {x: l.x1 + l.ux * far - l.uy * off, y: l.y1 + l.uy * far + l.ux * off};
    if (isInside(point) && isFree(near, point, size)) run.push(point);
    else run = [];
    if (run.length > best.length) best = run;
  }
  return best.length ? [best[0], best[best.length - 1]] : null;
}

/** Whether two pills ever touch. One that has arrived may have to wait, so each is taken to stay where it ends.
 * @param {Pill} p @param {Pill} q */
function meet(p, q) {
  const begin = Math.max(p.m.from, q.m.from);
  const turns = [p, q].flatMap(({m, stop, span}) =>
    [stop, span].map(end => (m.at < end ? m.from + ((m.arrives - m.from) * (end - m.at)) / (1 - m.at) : m.from)),
  );
  const apart = [begin, ...turns.filter(time => time > begin).sort((a, b) => a - b)].map(time => {
    const [a, b] = [p, q].map(pill => placeAt(pill, share(pill.m, time)));
    return {x: (a.x - b.x) / ((p.w + q.w) / 2 + GAP_PX), y: (a.y - b.y) / ((p.h + q.h) / 2 + GAP_PX)};
  });
  return apart.some((from, i) => crossesUnitSquare(from, apart[i + 1] ?? from));
}

/** Whether a segment enters the square from -1 to 1. @param {Point} a @param {Point} b */
function crossesUnitSquare(a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const overlaps = (/** @type {number} */ u, /** @type {number} */ v) => Math.min(u, v) < 1 && Math.max(u, v) > -1;
  return overlaps(a.x, b.x) && overlaps(a.y, b.y) && Math.abs(a.x * dy - a.y * dx) <= Math.abs(dx) + Math.abs(dy);
}
