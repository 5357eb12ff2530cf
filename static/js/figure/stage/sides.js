/** What each side of a partition can do, written beside its wall. */

import {svg, text} from '../../core/dom.js';
import {textWidth} from '../../core/widths.js';
import {textsFor} from '../../lenses/shared/guarantees.js';
import {areaOf, discsOf, distanceTo, LINE_EM, usualPart} from './labels.js';
import {sidesOf, strengthOf} from '../board/headed.js';
import {measures, timersKey} from './measures.js';
import {isDirected} from './shot.js';
import {wallsOf} from './wall.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('../../types.js').View} View */
/** @typedef {import('./wall.js').Point} Point */
/** @typedef {import('./wall.js').Segment} Segment */
/** @typedef {import('./tracks.js').Taken} Taken */
/** @typedef {import('./labels.js').Area} Area */
/** @typedef {Point & {wide: number, high: number}} Place of words: how far they reach from their middle */

/** What each side can do, for as long as the wall stands. */
export class Sides {
  /** @param {Element} parent */
  constructor(parent) {
    this.root = svg('g', {class: 'wall-sides', 'aria-hidden': 'true'}, parent);
    this.key = '';
    /** Where its words are, for pills to keep clear of. @type {Taken[]} */ this.written = [];
  }

  /** @param {Layout} box @param {View} view @param {string[][]} groups @param {Ctx} ctx
   * @param {Taken[]} labels the words at nodes and clients */
  draw(box, view, groups, ctx, labels) {
    const {lens} = ctx;
    const i18n = textsFor(lens, ctx.i18n);
    const walls = box.bare ? [] : wallsOf(box, groups);
    const sides = walls.length === 1 && !lens.hidesCounts ? sidesOf(view, groups) : [];
    const strengths = sides.map(group => strengthOf(view, lens, group));
    const hasMiddle = !walls.length && !box.column;
    const isAsked = measures(ctx, 'votes');
    const isAtRest = !isDirected(ctx.shot) && !ctx.shot?.message;
    const all =
      hasMiddle && !lens.hidesCounts && (isAsked || isAtRest) ? strengthOf(view, lens, Object.keys(box.nodes)) : null;
    const timers = hasMiddle ? timersKey(ctx, view) : [];
    const whole = isAsked || !all?.isEnough ? all : null; // a lost majority is drawn even if no step asks for it
    const key = JSON.stringify([
      box.w,
      box.h,
      box.cx,
      box.cy,
      box.ring,
      box.clients,
      box.type,
      groups,
      strengths,
      whole,
      timers,
      i18n.lang(),
    ]);
    const covers = (/** @type {Taken} */ one) => labels.some(other => meets(areaOf(one), areaOf(other)));
    if (key === this.key && !(walls.length && this.written.some(covers))) return;
    this.key = key;
    this.root.replaceChildren();
    this.written = [];
    if (whole) this.writeVoters(box, whole, i18n);
    else if (timers.length) this.writeInMiddle(box, timers, 'key');
    strengths.forEach((side, i) => {
      if (!side) return;
      const more = side.isEnough ? '' : i18n.t('stage.side.few');
      const sum = i18n.t(side.of < Object.keys(box.nodes).length ? 'stage.side.of-voters' : 'stage.side', {
        have: side.have,
        of: side.of,
      });
      const servers = groups[i].filter(id => id in box.nodes);
      const name = servers.length === 1 && !ctx.shot?.partitions ? `${servers[0]}: ` : ''; // in a run that nobody has prepared, its words may stand near a neighbour
      const fit = fitBeside(box, walls[0], groups[i], [name + sum, more], `${side.have}/${side.of}`, labels);
      if (fit) this.write(fit.place, fit.words, side.isEnough ? 'enough' : 'few', box.type);
    });
  }

  /** @param {Layout} box @param {NonNullable<ReturnType<typeof strengthOf>>} strength @param {Ctx['i18n']} i18n */
  writeVoters(box, {have, of, isEnough}, i18n) {
    const words = [i18n.t('stage.side.voters', {have, of}), ...(isEnough ? [] : [i18n.t('stage.side.few')])];
    this.writeInMiddle(box, words, isEnough ? 'enough' : 'few');
  }

  /** Of an undivided ring. @param {Layout} box @param {string[]} words @param {string} look */
  writeInMiddle({cx, cy, type}, words, look) {
    const wide = Math.max(...words.map(line => textWidth(line, type))) / 2;
    this.write({x: cx, y: cy, wide, high: (words.length * LINE_EM * type) / 2}, words, look, type);
  }

  /** @param {Place} place @param {string[]} words @param {string} look @param {number} type */
  write({x, y, wide, high}, words, look, type) {
    this.written.push({x, y, w: 2 * wide, h: 2 * high, r: -2});
    const g = svg('g', {class: `side-words ${look}`}, this.root);
    words.filter(Boolean).forEach((line, i) => {
      const place = {x, y: y - high + (i + 0.5) * LINE_EM * type, 'font-size': type};
      text(svg('text', {class: i ? '' : 'big', ...place}, g), line);
    });
  }
}

/** Words that would be covered move along the wall and away from it, in px: the least change first. */
const STEPS = Array.from({length: 17}, (_, i) => 10 * i);
const MOVES = STEPS.flatMap(by => [by, -by])
  .flatMap(along => STEPS.slice(0, 8).map(off => ({along, off})))
  .sort((a, b) => Math.hypot(a.along, a.off) - Math.hypot(b.along, b.off));

/** The longest form of the words that has room, and where. @param {Layout} box @param {Segment} wall @param {string[]} group
 * @param {string[]} whole the sum, and what follows from it @param {string} short the sum in figures
 * @param {Taken[]} [labels] the words at nodes and clients */
export function fitBeside(box, wall, group, whole, short, labels = []) {
  for (const words of [whole, [short, whole[1]], [whole[0], ''], [short, '']]) {
    const place = placeBeside(box, wall, group, words, labels);
    if (place) return {place, words};
  }
  return null;
}

/** Beside the wall, towards those who are on that side; nowhere if there is no room. @param {Layout} box @param {Segment} wall
 * @param {string[]} group @param {string[]} words @param {Taken[]} labels @returns {Place|undefined} */
function placeBeside(box, [a, b], group, words, labels) {
  const places = group.flatMap(id => (box.nodes[id] ? [box.nodes[id]] : []));
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [nx, ny] = [-(b.y - a.y) / length, (b.x - a.x) / length];
  const middle = {x: (a.x + b.x) / 2, y: (a.y + b.y) / 2};
  const side = Math.sign(places.reduce((sum, p) => sum + (p.x - middle.x) * nx + (p.y - middle.y) * ny, 0)) || 1;
  const wide = Math.max(...words.map(line => textWidth(line, box.type))) / 2;
  const high = (words.filter(Boolean).length * LINE_EM * box.type) / 2;
  const placeOf = (/** @type {typeof MOVES[0]} */ {along, off}) => {
    const away = side * (Math.abs(nx) * wide + Math.abs(ny) * high + 12 * box.unit + off);
    return {x: middle.x + ny * along + nx * away, y: middle.y - nx * along + ny * away, wide, high};
  };
  return MOVES.map(placeOf).find(hasRoomIn(box, labels));
}

/** @param {Area} a @param {Area} b */
const meets = (a, b) => a.left <= b.right && a.right >= b.left && a.top <= b.bottom && a.bottom >= b.top;

/** Whether words are on the stage, and clear of nodes, clients and what their labels say or usually will.
 * @param {Layout} box @param {Taken[]} written @returns {(place: Place) => boolean} */
function hasRoomIn({w, h, cy, ring, r, clientR, nodes, clients, type}, written) {
  const discs = [
    ...Object.values(nodes).flatMap(place => discsOf(place, r)),
    ...Object.values(clients).map(place => ({...place, r: clientR})),
  ];
  const labels = [...Object.values(nodes), ...Object.values(clients)].flatMap(({label}) => label ?? []);
  const taken = [...labels.map(label => usualPart(label, type)), ...written.map(areaOf)];
  return ({x, y, wide, high}) => {
    const area = {left: x - wide, right: x + wide, top: y - high, bottom: y + high};
    return (
      Math.min(area.left, w - area.right, area.top - (cy - ring - r), h - area.bottom) > 0 &&
      discs.every(disc => distanceTo(disc, area) > disc.r + 4) &&
      !taken.some(it => meets(it, area))
    );
  };
}
