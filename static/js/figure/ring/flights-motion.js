/** Moves messages with the Web Animations API, so that no script has to run for each frame. An animation is set up once, and
 * again only if the displayed time drifts from what the animation assumed. */

import {h, svg} from '../../core/dom.js';
import {drawShapes} from '../board/shapes.js';
import {headOf, reachedAt} from './flights-way.js';
import {bodyShapes, poseOf, wakeShapes} from './flights-shapes.js';
import {along} from './geometry.js';

/** @import {Air, Flight} from './flights-placed.js' */
/** How the displayed virtual time advances: it is `time` at the wall time `now`, gains `flow` virtual µs in each wall ms, and
 * stops at `until`. @typedef {{time: number, now: number, flow: number, until: number}} Pace */
/** An element, and a function that returns its CSS transform for a message's progress from 0 to 1.
 * @typedef {[HTMLElement, (at: number) => string]} Part */

/** An animation is set up again when its message is off by more than this fraction of its path. */
const SLACK = 0.03;
/** The wall time between two keyframes of an animation, and the maximum number of such steps. */
const STEP_MS = 40,
  MOST_STEPS = 40;
/** Each animation lasts this much longer than needed, so that it is removed before it ends. An animation that ends makes the
 * browser draw an extra frame. */
const SPARE_MS = 400;
/** The line behind a message (its wake) is clipped to the bounding box of its route plus this margin, in px. */
const MARGIN = 3;
const FLOATING = 'position: absolute; left: 0; top: 0;';

/** @param {Pace} pace @param {number} now */
const timeAt = (pace, now) => Math.min(pace.until, pace.time + pace.flow * (now - pace.now));

export class Motion {
  /** @param {HTMLElement} layer @param {Flight} flight @param {Air} air */
  constructor(layer, flight, air) {
    this.signature = signatureOf(flight);
    const body = (this.body = floating(layer, bodyShapes(flight, air.layout)));
    body.className = 'flight';
    Object.assign(body.dataset, {message: flight.id, look: flight.look, state: 'flying'});
    /** @type {Part[]} */ this.parts = [
      [body, bodyTransform(flight)],
      ...(flight.hasWake ? wakeParts(layer, flight, air) : []),
    ];
    /** @type {Animation[]} */ this.animations = [];
    /** @type {Pace|undefined} */ this.pace = undefined;
  }

  /** @param {Flight} flight @param {Pace} pace */
  steer(flight, pace) {
    const isOnTime = (/** @type {Pace} */ known, /** @type {number} */ now) =>
      Math.abs(reachedAt(flight, timeAt(known, now)) - reachedAt(flight, timeAt(pace, now))) < SLACK;
    const known = this.pace;
    if (known && [0, 200, 1e6].every(ms => isOnTime(known, pace.now + ms))) return;
    this.pace = pace;
    const last = pace.flow > 0 ? Math.min(pace.until, flight.m.arrives) : flight.m.from;
    const duration = Math.max(1, (last - pace.time) / pace.flow);
    const steps = Math.min(MOST_STEPS, Math.ceil(duration / STEP_MS));
    const places = Array.from({length: steps + 1}, (_, i) =>
      reachedAt(flight, pace.time + ((last - pace.time) * i) / steps),
    );
    for (const animation of this.animations) animation.cancel();
    this.animations = this.parts.map(([el, transformAt]) => {
      const frames = places.map((at, i) => ({
        transform: transformAt(at),
        offset: (i * duration) / steps / (duration + SPARE_MS),
      }));
      const animation = el.animate([...frames, {...frames[steps], offset: 1}], {
        duration: duration + SPARE_MS,
        fill: 'both',
      });
      animation.startTime = pace.now;
      return animation;
    });
  }

  remove() {
    for (const animation of this.animations) animation.cancel();
    for (const [el] of this.parts) el.remove();
  }
}

/** Returns a string that changes whenever the DOM elements of a moving message must be rebuilt. @param {Flight} flight */
export const signatureOf = ({way, look, tone, hasWake, stop, cargo, m}) =>
  JSON.stringify([way[0], way.at(-1), look, tone, hasWake, stop, cargo, m.from, m.arrives, m.held]);

/** @param {HTMLElement} parent @param {import('../board/shapes.js').Shape[]} shapes */
function floating(parent, shapes) {
  const el = parent.appendChild(h('div'));
  const drawing = svg('svg', {class: 'ring-picture', width: 1, height: 1}, el);
  el.style.cssText = FLOATING;
  drawing.style.cssText = `${FLOATING} width: 1px; height: 1px; overflow: visible`;
  drawShapes(drawing, shapes, false);
  return el;
}

/** @param {Flight} flight @returns {Part[1]} */
function bodyTransform(flight) {
  const first = poseOf(flight, 0.5).turn;
  return at => {
    const {x, y, turn} = poseOf(flight, at);
    const nearest = turn + 360 * Math.round((first - turn) / 360); // or it would spin where the angle wraps
    return `translate(${x}px, ${y}px) rotate(${nearest}deg)`;
  };
}

/** Returns the animated elements of the line behind a message. The whole line is drawn once and uncovered gradually: its
 * clipping box slides along the route, while the line slides back by the same distance.
 * @param {HTMLElement} layer @param {Flight} flight @param {Air} air @returns {Part[]} */
function wakeParts(layer, flight, air) {
  const {route} = flight;
  const [start, end] = [along(route, 0), along(route, 1)];
  const [[left, right], [top, bottom]] = /** @type {const} */ (['x', 'y']).map(axis => {
    const all = route.map(point => point[axis]);
    return [Math.floor(Math.min(...all) - MARGIN), Math.ceil(Math.max(...all) + MARGIN)];
  });
  const frame = h('div');
  frame.style.cssText = `${FLOATING} width: ${right - left}px; height: ${bottom - top}px; overflow: hidden`;
  layer.prepend(frame);
  const drawing = floating(frame, wakeShapes(flight, flight.stop, air));
  const shift = (/** @type {number} */ at) => {
    const {x, y} = along(route, headOf(flight, at));
    const isAcross = Math.abs(end.x - start.x) > Math.abs(end.y - start.y);
    return isAcross ? [x - (end.x > start.x ? right : left), 0] : [0, y - (end.y > start.y ? bottom : top)];
  };
  const moved = (/** @type {number} */ at, /** @type {number} */ sign) => {
    const [dx, dy] = shift(at);
    return `translate(${sign * (left + dx)}px, ${sign * (top + dy)}px)`;
  };
  return [
    [frame, at => moved(at, 1)],
    [drawing, at => moved(at, -1)],
  ];
}
