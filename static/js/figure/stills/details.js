/** Draws one moment of the *Details* picture as a static SVG image. */

import {svg} from '../../core/dom.js';
import {drawMessages} from '../stage/still-messages.js';
import {makeImage, show} from './still.js';

export {Stage} from '../stage/stage.js';

/** @param {import('../stage/stage.js').Stage} stage @param {import('../../types.js').Ctx} ctx @param {number} seq
 * @param {string} label @param {number} [at] @returns {SVGSVGElement} */
export function stillOf(stage, ctx, seq, label, at) {
  stage.draw(show(ctx, seq, at), {all: true});
  const still = /** @type {SVGSVGElement} */ (stage.svg.cloneNode(true));
  makeImage(still, label);
  still.setAttribute(
    'viewBox',
    [...stage.shift.map(px => -px), stage.root.clientWidth, stage.root.clientHeight].join(' '),
  );
  still.removeAttribute('width');
  still.removeAttribute('height');
  still.setAttribute('class', 'lt-still stage');
  drawMessages(stage.messages, svg('g', {class: 'still-messages'}, still));
  return still;
}
