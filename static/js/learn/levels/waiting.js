/** The messages that wait in a level: a pill to press for each, on an arrow from its sender to its receiver. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {h, set, svg} from '../../core/dom.js';
import {wantsNoMotion} from '../../core/motion.js';
import {textWidth} from '../../core/widths.js';
import {between, distance, pathOf, step} from '../../figure/ring/geometry.js';
import {lineColour} from '../../figure/stage/glyphs.js';
import {centreOf, Places} from './places.js';
import {messageLines, messageName, ordinalOf} from './words.js';

/** @import {Box as Area, Point} from '../../figure/ring/types.js' */
/** @import {Flying, Frame, Step} from './types.js' */
/** @import {Ground} from './places.js' */

const FLIGHT_MS = 320;
const SIGNS = {drop: '✕', duplicate: '×2'};
/** As wide as `.lv-sign`. */
const SIGN_EM = 2.1;
/** An arrow through its pill is at most this many times as long as a straight one. */
const MOST_DETOUR = 1.35;
const reducedMotion = wantsNoMotion();

/** The moves besides delivery that are on offer for a message, each with its sign. @param {Flying} message @param {string[]} offers */
const signsOf = ({name}, offers) =>
  Object.entries(SIGNS)
    .map(([verb, sign]) => [`${verb} ${name}`, sign])
    .filter(([move]) => offers.includes(move));

/** @param {Area} area */
export const styleOf = ({left, right, top, bottom}) =>
  `left: ${left}px; top: ${top}px; width: ${right - left}px; height: ${bottom - top}px`;

/** A message's buttons.
 * @param {import('./figure.js').Figure} figure @param {Flying} message */
export function pillView(figure, message) {
  const {ctx, offers} = figure;
  const [words, route] = messageLines(figure, message);
  const look = ctx.lens.message(message);
  const move = `deliver ${message.name}`;
  const colours = `--fill: var(--${look.color}); --edge: ${lineColour(look)}; --on: var(--${look.color}-edge, var(--paper))`;
  const sign = (/** @type {string[]} */ [other, text]) => {
    const name = ctx.i18n.t(`levels.move.${other.split(' ')[0]}`, {message: messageName(figure, message)});
    return html`<button type="button" class="lv-sign ${figure.markOf(other)}" data-move=${other} title=${name}
      aria-label=${name} @click=${() => figure.press(other, message.dst)}>${text}</button>`;
  };
  return html`<div class="lv-pill ${look.reply ? 'reply' : ''}" .style=${colours}>
    <button type="button" class="lv-deliver ${figure.markOf(move)}" data-move=${move} aria-disabled=${!offers.includes(move)}
      aria-label=${ctx.i18n.t('levels.deliver', {words, route, src: message.src, dst: message.dst}) + ordinalOf(message)}
      title=${`${message.type}\n${ctx.lens.describeMessage(message, ctx.i18n)}`} @click=${() => figure.deliver(message)}>
      <b>${words}</b> <span>${route}</span></button>${signsOf(message, offers).map(sign)}</div>`;
}

export class Waiting {
  /** @param {import('./figure.js').Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.arrows = svg('svg', {class: 'lv-arrows', 'aria-hidden': 'true'});
    this.root = h('div', {class: 'lv-waiting', role: 'group'}, [this.arrows]);
    /** @type {Places|null} */ this.places = null;
    /** @type {WeakMap<Frame, Map<number, Area>>} */ this.known = new WeakMap();
    /** @type {Map<number, {el: HTMLElement, message: Flying, place: Area}>} */ this.pills = new Map();
    /** Those that have found no place. @type {Flying[]} */ this.others = [];
  }

  /** Returns the position of each waiting message after these steps. The positions depend only on the steps, so Undo
   * puts every message back where it was.
   * @param {Ground} ground @param {Step[]} steps */
  placesAfter(ground, steps) {
    if (!this.places || JSON.stringify(this.places.ground) !== JSON.stringify(ground))
      [this.places, this.known] = [new Places(ground), new WeakMap()];
    let places = new Map();
    for (const {frame, offers} of steps) {
      const wishes = () => frame.messages.map(m => ({...m, width: this.widthOf(m, offers, ground)}));
      places = this.known.get(frame) ?? this.places.after(places, wishes());
      this.known.set(frame, places);
    }
    return places;
  }

  /** @param {Flying} message @param {string[]} offers @param {Ground} ground */
  widthOf(message, offers, {type}) {
    const words = Math.max(...messageLines(this.figure, message).map(line => textWidth(line, type)));
    return Math.ceil(words + (0.7 + SIGN_EM * signsOf(message, offers).length) * type);
  }

  /** @param {Ground} ground @param {Step[]} steps @param {boolean} isNext whether the last step has just been made */
  draw(ground, steps, isNext) {
    const {frame} = steps[steps.length - 1];
    const places = this.placesAfter(ground, steps);
    const moves = isNext && frame.move !== 'run' && !reducedMotion();
    for (const [id, {el, message, place}] of this.pills) {
      if (places.has(id)) continue;
      this.pills.delete(id);
      if (moves) leave(el, place, frame.move.startsWith('deliver') ? ground.discs[message.dst] : null);
      else el.remove();
    }
    this.arrows.replaceChildren();
    this.others = frame.messages.filter(({id}) => !places.has(id));
    for (const message of frame.messages) {
      const place = places.get(message.id);
      if (place) this.drawPill(message, place, ground, moves);
    }
    set(this.root, {'aria-label': this.figure.ctx.i18n.t('levels.waiting', {count: frame.messages.length})});
  }

  /** Keys reach the messages in the order in which they were sent, also after Undo has brought one back. @param {number} id */
  addPlace(id) {
    const next = Math.min(...[...this.pills.keys()].filter(other => other > id));
    return this.root.insertBefore(h('div', {class: 'lv-place'}), this.pills.get(next)?.el ?? null);
  }

  /** @param {Flying} message @param {Area} place @param {Ground} ground @param {boolean} moves */
  drawPill(message, place, ground, moves) {
    const [from, to] = [ground.discs[message.src], ground.discs[message.dst]];
    const known = this.pills.get(message.id);
    const el = known?.el ?? this.addPlace(message.id);
    this.pills.set(message.id, {el, message, place});
    el.dataset.message = String(message.id);
    el.style.cssText = styleOf(place);
    render(pillView(this.figure, message), el);
    if (!from || !to) return;
    if (moves && !known) el.animate({opacity: [0.1, 1]}, 1.5 * FLIGHT_MS); // it can be pressed at once
    const stroke = lineColour(this.figure.ctx.lens.message(message));
    const way = ground.routeOf?.(message.src, message.dst) ?? wayThrough(from, centreOf(place), to);
    if (way.length) svg('path', {d: arrowPath(way, ground.type / 2), stroke}, this.arrows);
  }
}

/** The keyframe of a pill inside a node. @param {Area} place @param {Point} node */
function shrunk(place, node) {
  const {x, y} = centreOf(place);
  return {transform: `translate(${node.x - x}px, ${node.y - y}px) scale(0.2)`, opacity: 0.3};
}

/** A pill flies into its receiver, or fades, and cannot be pressed meanwhile. @param {HTMLElement} el @param {Area} place @param {Point|null} receiver */
function leave(el, place, receiver) {
  el.inert = true;
  for (const part of [el, ...el.querySelectorAll('button')])
    for (const name of ['data-move', 'data-message']) part.removeAttribute(name);
  const end = receiver ? shrunk(place, receiver) : {opacity: 0};
  el.animate([{}, end], {duration: FLIGHT_MS, easing: 'ease-in'}).onfinish = () => el.remove();
}

/** @param {Point} from @param {Point} to */
const angleOf = (from, to) => Math.atan2(to.y - from.y, to.x - from.x);

/** From rim to rim, by way of the pill unless that stands far off.
 * @param {Point & {r: number}} from @param {Point} place @param {Point & {r: number}} to */
function wayThrough(from, place, to) {
  const isNear = distance(from, place) + distance(place, to) < MOST_DETOUR * distance(from, to);
  const pill = isNear ? place : between(from, to, 0.5);
  const rimOf = (/** @type {typeof from} */ disc) => step(disc, disc.r + 3, angleOf(disc, pill));
  return [rimOf(from), pill, rimOf(to)];
}

/** @param {Point[]} way @param {number} size of the arrowhead, in px */
function arrowPath(way, size) {
  const [before, tip] = way.slice(-2);
  const [left, right] = [0.5, -0.5].map(turn => step(tip, size, angleOf(tip, before) + turn));
  return pathOf(way) + pathOf([left, tip, right]);
}
