/** Draws one moment of the stage as a static SVG image, which can be printed at any size. */

import {set, svg} from '../../core/dom.js';
import {drawShapes} from '../board/shapes.js';
import {frameShapes} from '../ring/still.js';

/** @import {Ctx, Shown} from '../../types.js' */

/** Sets the displayed moment (the playhead) to the event `seq`.
 * @param {Ctx} ctx @param {number} seq
 * @param {number} [at] in virtual µs, where messages have gone on since that event @returns {Shown} */
export function show({store, playhead}, seq, at) {
  const view = store.viewAt(seq);
  if (!view) throw new Error(`no view at ${seq}`);
  playhead.shown = {
    time: at ?? view.time,
    seq,
    view,
    event: store.event(seq),
    live: false,
    playing: false,
    speed: 0.02, // the usual pace, at which what was lost is still seen
    branch: store.branch,
  };
  return playhead.shown;
}

/** @param {Element} still @param {string} label */
export function makeImage(still, label) {
  for (const el of still.querySelectorAll('[tabindex]')) {
    for (const name of ['tabindex', 'role', 'aria-label', 'aria-hidden']) el.removeAttribute(name);
  }
  set(still, {role: 'img', 'aria-label': label});
}

/** Returns a static SVG of the servers in a ring or in rows. `top` and `bottom` are margins in px.
 * @param {Ctx} ctx @param {number} seq @param {string} label
 * @param {{width: number, height: number, top?: number, bottom?: number}} box @param {number} [at]
 * @param {typeof frameShapes} [shapesOf] @returns {SVGSVGElement} */
export function ringStillOf(ctx, seq, label, {width, height, top = 0, bottom = 0}, at, shapesOf = frameShapes) {
  const still = svg('svg', {class: 'lt-still ring-picture', viewBox: `0 0 ${width} ${height}`});
  const shapes = shapesOf(ctx, show(ctx, seq, at), width, height - top - bottom);
  drawShapes(still, [['g', {transform: `translate(0 ${top})`}, ...shapes]], false);
  makeImage(still, label);
  return still;
}
