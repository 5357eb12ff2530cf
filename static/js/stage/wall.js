/** A partition as a wall across the ring: where it stands, where messages stop at it, and what each side of it can do. */

import {svg, text} from '../core/dom.js';
import {Scene} from './situation.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../types.js').Ctx} Ctx */
/** @typedef {import('../types.js').View} View */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {[Point, Point]} Segment */
/** @typedef {{node: Point, r: number, x: number, half: number, top: number, bottom: number}} Taken a disc, and what is written of it */
/** @typedef {Point & {unit: number, wide: number, high: number}} Place of words: their size, and how far they reach from their middle */

/** @param {string[][]} groups @param {string} a @param {string} b */
export function isSeparated(groups, a, b) {
  const mine = groups.filter(g => g.includes(a));
  return mine.length > 0 && groups.some(g => g.includes(b)) && !mine.some(g => g.includes(b));
}

/** How often neighbours on the ring are apart. @param {string[]} ids @param {string[][]} groups */
export const breaks = (ids, groups) => ids.filter((id, i) => isSeparated(groups, id, ids[(i + 1) % ids.length])).length;

/** At every place on the ring where neighbours are apart: one line across when there are two such places, else one from the middle to each.
 * @param {Layout} box @param {string[][]} groups @returns {Segment[]} */
export function wallsOf(box, groups) {
  const last = known.get(box);
  if (last?.groups === groups) return last.walls;
  const walls = findWalls(box, groups);
  known.set(box, {groups, walls});
  return walls;
}

/** Each message asks where the walls are. @type {WeakMap<Layout, {groups: string[][], walls: Segment[]}>} */
const known = new WeakMap();

/** @param {Layout} box @param {string[][]} groups @returns {Segment[]} */
function findWalls(box, groups) {
  const ids = Object.keys(box.nodes);
  if (groups.length < 2 || ids.length < 2 || breaks(ids, groups) > Math.max(2, groups.length)) return [];
  const gaps = ids.flatMap((id, i) => {
    const next = ids[(i + 1) % ids.length];
    return isSeparated(groups, id, next) ? [{from: box.nodes[id].angle, to: box.nodes[next].angle}] : [];
  });
  if (gaps.length !== 2) return gaps.map(gap => [{x: box.cx, y: box.cy}, pointIn(box, gap, 0.5)]);
  const across = ([a, b] = MIDDLE) => /** @type {Segment} */ ([pointIn(box, gaps[0], a), pointIn(box, gaps[1], b)]);
  const passes = (/** @type {number} */ print) => (/** @type {number[]} */ way) => isClear(box, across(way), print);
  return [across(box.narrow ? (WAYS.find(passes(PRINT)) ?? WAYS.find(passes(0))) : undefined)];
}

/** Between neighbours, outside the ring. @param {Layout} box @param {{from: number, to: number}} gap @param {number} share of the way between them */
function pointIn({cx, cy, ring, r, unit}, {from, to}, share) {
  const turn = (((to - from) % (2 * Math.PI)) + 2 * Math.PI) % (2 * Math.PI),
    angle = from + turn * share,
    radius = ring + r + 16 * unit;
  return {x: cx + Math.cos(angle) * radius, y: cy + Math.sin(angle) * radius};
}

/** Where a wall may pass between two pairs of neighbours: best in the middle of both. */
const MIDDLE = [0.5, 0.5];
const SHARES = [0.5, 0.56, 0.44, 0.62, 0.38, 0.68, 0.32, 0.74, 0.26];
const WAYS = SHARES.flatMap(a => SHARES.map(b => [a, b])).sort(
  ([a, b], [c, d]) => Math.hypot(a - 0.5, b - 0.5) - Math.hypot(c - 0.5, d - 0.5),
);
/** Half as wide as what stands over or under a node, and how high its small print is. */
const HALF = 44,
  PRINT = 30;

/** Whether a wall meets no node, and neither its name and log nor small print that is so high. @param {Layout} box @param {Segment} wall
 * @param {number} print */
function isClear(box, [a, b], print) {
  const taken = takenBy(box, print);
  for (let part = 0; part <= 1; part += 0.02)
    if (!isFree(taken, {x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part})) return false;
  return true;
}

/** On a phone: each node, and what stands over or under it. @param {Layout} box @param {number} print */
const takenBy = ({nodes, r, unit, cellHeight}, print) =>
  Object.values(nodes).map(({label, ...node}) => ({
    ...{node, r: r + 5 * unit, x: label.x, half: HALF * unit},
    top: label.name - (label.up ? 15 + print : 15) * unit,
    bottom: label.strip + cellHeight + (label.up ? 0 : print * unit),
  }));

/** Whether nothing is at a point, or so far to its sides and over and under it. @param {Taken[]} taken
 * @param {Point} point */
const isFree = (taken, {x, y}, wide = 0, high = 0) =>
  taken.every(
    ({node, ...it}) =>
      (Math.abs(x - it.x) >= it.half + wide || y + high <= it.top || y - high >= it.bottom) &&
      Math.hypot(Math.max(0, Math.abs(x - node.x) - wide), Math.max(0, Math.abs(y - node.y) - high)) >= it.r,
  );

/** How much of its way a message has gone when it touches the wall; half of it where there is none to be seen.
 * @param {Segment[]} walls @param {{x1: number, y1: number, x2: number, y2: number}} line @param {number} r the message's radius */
export function stopAt(walls, {x1, y1, x2, y2}, r) {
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
  return shares.length ? Math.min(...shares) : 0.5;
}

/** How many of all run on a side, and whether they are enough to decide. @param {View} view @param {import('../types.js').Lens} lens
 * @param {string[]} group @returns {{have: number, of: number, isEnough: boolean}|null} null where no majority decides */
export function strengthOf(view, lens, group) {
  const scene = new Scene(view, lens);
  const states = scene.members.map(id => scene.state(id));
  const of = lens.voters?.(states) || states.length;
  const need = lens.majority(of);
  const have = group.filter(id => scene.up.includes(id) && lens.standing(scene.state(id)) !== 'observes').length;
  return need ? {have, of, isEnough: have >= need} : null;
}

const SIZE = 20,
  SMALL = 14,
  EDGE = 4;

/** What each side can do, for as long as the wall stands. */
export class Sides {
  /** @param {Element} parent */
  constructor(parent) {
    this.root = svg('g', {class: 'wall-sides', 'aria-hidden': 'true'}, parent);
    this.key = '';
  }

  /** @param {Layout} box @param {View} view @param {string[][]} groups @param {Ctx} ctx */
  draw(box, view, groups, {lens, i18n}) {
    const walls = box.low || box.bare ? [] : wallsOf(box, groups);
    const sides = walls.length === 1 ? groups : [];
    const strengths = sides.map(group => strengthOf(view, lens, group));
    const key = JSON.stringify([box.w, box.h, box.cx, box.cy, box.ring, box.clients, groups, strengths, i18n.lang()]);
    if (key === this.key) return;
    this.key = key;
    this.root.replaceChildren();
    strengths.forEach((side, i) => {
      if (!side) return;
      const more = side.isEnough ? '' : i18n.t('stage.side.few');
      for (const sum of [i18n.t('stage.side', {have: side.have, of: side.of}), `${side.have}/${side.of}`]) {
        const place = placeBeside(box, walls[0], groups[i], [sum, more]);
        if (place) return this.write(place, [sum, more], side.isEnough);
      }
    });
  }

  /** @param {Place} place @param {string[]} words @param {boolean} isEnough */
  write({x, y, unit}, [sum, more], isEnough) {
    const g = svg('g', {class: `side-words ${isEnough ? 'enough' : 'few'}`}, this.root);
    const first = more ? y - (SMALL / 2) * unit : y;
    text(svg('text', {class: 'big', x, y: first, 'font-size': SIZE * unit}, g), sum);
    if (more) text(svg('text', {x, y: first + (SIZE / 2 + SMALL / 2 + 3) * unit, 'font-size': SMALL * unit}, g), more);
  }
}

/** On a phone, words that would be covered move along the wall and away from it, by so many px, and may be smaller: the least
 * change first. */
const STEPS = Array.from({length: 17}, (_, i) => 10 * i);
const MOVES = [1, 0.8]
  .flatMap(scale =>
    STEPS.flatMap(by => [by, -by]).flatMap(along => STEPS.slice(0, 8).map(off => ({along, off, scale}))),
  )
  .map(move => ({...move, cost: Math.hypot(move.along, move.off) + 200 * (1 - move.scale)}))
  .sort((a, b) => a.cost - b.cost);

/** Beside the wall, towards those who are on that side; nowhere if there is no room. @param {Layout} box @param {Segment} wall
 * @param {string[]} group @param {string[]} words @returns {Place|undefined} */
export function placeBeside(box, [a, b], group, words) {
  const places = group.flatMap(id => (box.nodes[id] ? [box.nodes[id]] : []));
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [nx, ny] = [-(b.y - a.y) / length, (b.x - a.x) / length];
  const middle = {x: (a.x + b.x) / 2, y: (a.y + b.y) / 2};
  const side = Math.sign(places.reduce((sum, p) => sum + (p.x - middle.x) * nx + (p.y - middle.y) * ny, 0)) || 1;
  const half = Math.max(widthOf(words[0]) * SIZE, widthOf(words[1]) * SMALL) / 2;
  const placeOf = (/** @type {typeof MOVES[0]} */ {along, off, scale}) => {
    const unit = scale * box.unit;
    const [wide, high] = [half * unit, (words[1] ? 22 : 11) * unit];
    const away = side * (Math.abs(nx) * wide + Math.abs(ny) * high + 18 * unit + off);
    return {x: middle.x + ny * along + nx * away, y: middle.y - nx * along + ny * away, unit, wide, high};
  };
  return box.narrow ? MOVES.map(placeOf).find(hasRoomIn(box)) : placeOf(MOVES[0]);
}

/** Whether words are on a phone's stage, and clear of nodes, clients and what is written of them. @param {Layout} box
 * @returns {(place: Place) => boolean} */
function hasRoomIn(box) {
  const nodes = takenBy(box, 0);
  const clients = Object.values(box.clients).map(node => ({
    ...{node, r: box.clientR + 5 * box.unit, x: node.x, half: HALF * box.unit},
    ...{top: node.y, bottom: node.y + box.clientR + PRINT * box.unit},
  }));
  const top = Math.min(...nodes.flatMap(it => [it.top, it.node.y - it.r]));
  return ({x, y, wide, high}) =>
    Math.min(x, box.w - x) > wide + EDGE &&
    y - high > top &&
    y + high < box.h &&
    isFree([...nodes, ...clients], {x, y}, wide, high);
}

/** In its own size. @param {string} words */
const widthOf = words => [...words].reduce((sum, c) => sum + (c > '\u2e80' ? 1 : 0.52), 0);
