/** Draws the messages over the picture. Stationary messages are shapes in its SVG, and moving messages are separate elements
 * that the browser animates. */

import {h, svg as svgElement} from '../../core/dom.js';
import {drawShapes} from '../board/shapes.js';
import {Motion, signatureOf} from './flights-motion.js';
import {airOf} from './flights-placed.js';
import {boxOf, reachedAt} from './flights-way.js';
import {airShapes} from './flights-shapes.js';
import {along, clamp, distance} from './geometry.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Air, Flight} from './flights-placed.js' */
/** @import {Layout, Shot} from './types.js' */

const SLIDE_MS = 400,
  LONGEST_SLIDE_MS = 1500;
/** A message that changes its place by less than this is moved without an animation. */
const SMALL_JUMP_PX = 6;

/** Returns the messages of a frame as plain shapes. It needs no DOM.
 * @param {Ctx} ctx @param {Shown} shown @param {Shot} shot @param {Layout} layout */
export const flightShapes = (ctx, shown, shot, layout) => airShapes(airOf(ctx, shown, shot, layout));

export class Flights {
  /** @param {HTMLElement} root @param {Element} svg at the top left of `root`, with one unit for each px @param {Ctx} ctx */
  constructor(root, svg, ctx) {
    this.ctx = ctx;
    this.still = svgElement('g', {class: 'flights', 'aria-hidden': 'true', 'pointer-events': 'none'}, svg);
    this.layer = root.appendChild(h('div', {class: 'ring-flights', 'aria-hidden': 'true'}));
    this.layer.style.cssText = 'position: absolute; inset: 0; contain: strict; pointer-events: none';
    /** @type {Map<number, Motion>} */ this.motions = new Map();
    /** @type {Air|undefined} */ this.air = undefined;
    /** The id of the message under the mouse, or 0. */
    this.hovered = 0;
  }

  /** @param {Shown} shown @param {Shot} shot @param {Layout} layout */
  draw(shown, shot, layout) {
    const {playhead} = this.ctx;
    const before = this.air;
    const air = (this.air = airOf(this.ctx, shown, shot, layout, this.hovered));
    const moving = playhead.canGlide ? air.flights.filter(({state}) => state === 'flying') : [];
    const standing = air.flights.filter(flight => !moving.includes(flight));
    drawShapes(this.still, airShapes(air, standing), false);
    for (const [id, motion] of this.motions) {
      if (moving.some(flight => flight.id === id && signatureOf(flight) === motion.signature)) continue;
      motion.remove();
      this.motions.delete(id);
    }
    if (moving.length) this.steer(moving, air, shown);
    if (before && playhead.canGlide && !playhead.reduced()) this.smoothJumps(before, air, shown);
  }

  /** @param {Flight[]} moving @param {Air} air @param {Shown} shown */
  steer(moving, air, shown) {
    const {playhead} = this.ctx;
    const now = Number(document.timeline.currentTime);
    const pace = {time: shown.time, now, flow: air.timing.flow, until: playhead.flowsUntil};
    for (const flight of moving) {
      const motion = this.motions.get(flight.id) ?? new Motion(this.layer, flight, air);
      this.motions.set(flight.id, motion);
      motion.steer(flight, pace);
    }
  }

  /** Animates the jump of a message that stops or starts moving. A stopped message is drawn at the nearest free position on its
   * route, which may differ from where it was. @param {Air} before @param {Air} air @param {Shown} shown */
  smoothJumps(before, air, {time}) {
    for (const flight of air.flights) {
      const earlier = before.flights.find(({id}) => id === flight.id);
      const states = [earlier?.state, flight.state];
      if (!earlier || !states.includes('parked') || !states.includes('flying')) continue;
      const from = along(earlier.way, earlier.state === 'flying' ? reachedAt(earlier, time) : earlier.at);
      const to = along(flight.way, flight.at);
      const body =
        this.motions.get(flight.id)?.body ?? this.still.querySelector(`.flight[data-message="${flight.id}"]`);
      if (distance(from, to) < SMALL_JUMP_PX) continue;
      const duration = flight.state === 'flying' ? (flight.m.arrives - time) / air.timing.flow : SLIDE_MS;
      body?.animate(
        {translate: [`${from.x - to.x}px ${from.y - to.y}px`, '0 0']},
        {duration: clamp(duration, 0, LONGEST_SLIDE_MS), easing: 'ease-in-out'},
      );
    }
  }

  /** Returns the messages as plain shapes, for an exported picture. Moving messages are at their last drawn positions. */
  shapes() {
    return this.air ? airShapes(this.air) : [];
  }

  /** Whether no message is moving. */
  get isCalm() {
    return !this.air?.flights.some(({state}) => state === 'flying');
  }

  /** The messages that are still in the network and can be clicked, each with its current position on screen. */
  get touchable() {
    return this.open.map(flight => ({id: flight.id, m: flight.m, ...along(flight.way, flight.at)}));
  }

  /** The messages that are still in the network. The progress of moving messages is recomputed, because the browser has
   * animated them since the last `draw`. @returns {Flight[]} */
  get open() {
    const {foreseen} = this.ctx.playhead;
    return (this.air?.flights ?? [])
      .filter(({isOpen}) => isOpen)
      .map(flight => (this.motions.has(flight.id) ? {...flight, at: reachedAt(flight, foreseen)} : flight));
  }

  /** Returns the id of the nearest message within `margin` of a point, or 0.
   * @param {number} x @param {number} y @param {number} margin */
  hit(x, y, margin) {
    const {layout} = /** @type {Air} */ (this.air ?? {});
    const near = this.open.map(flight => {
      const {left, top, right, bottom} = boxOf(flight, layout);
      return {id: flight.id, gap: Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom))};
    });
    return near.filter(({gap}) => gap <= margin).sort((a, b) => a.gap - b.gap)[0]?.id ?? 0;
  }

  /** @param {number} id */
  placeOf(id) {
    return this.touchable.find(it => it.id === id);
  }

  remove() {
    for (const motion of this.motions.values()) motion.remove();
    this.still.remove();
    this.layer.remove();
  }
}
