/** Draws one cell of a server's state, centred on the origin. A log entry carried by a message is drawn the same way. */

import {boxAround} from './geometry.js';
import {at, circle, padlock, rectangle} from './marks.js';
import {fitted, REGULAR, SEMIBOLD, textShape} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Cell} from '../../lenses/shared/shelf-types.js' */
/** @import {Sizes} from './types.js' */

const ORIGIN = {x: 0, y: 0};
/** The width of the padlock icon, including the space after it. */
const LOCK_EM = 1.1;
/** A cell's text may shrink to this fraction of the usual minimum font size before it is cut with an ellipsis, because a cut
 * value is hard to recognise. */
const SQUEEZE = 0.88;

/** @param {Cell} cell @param {number} width @param {Sizes} sizes
 * @param {boolean} [isCrashed] whether its server is down, which turns it grey @returns {Shape[]} */
export function cellShapes(cell, width, sizes, isCrashed = false) {
  const {cellHeight, gap, valueType, leastType} = sizes;
  const tone = isCrashed ? 'crashed' : (cell.tone ?? 'ink');
  if (cell.look === 'empty') return [circle(gap / 3 + 0.7, 'solid tone-muted', {opacity: 0.4})];
  const look = isCrashed && cell.look === 'solid' ? 'pale' : cell.look;
  const weight = look === 'pale' || tone === 'muted' || isCrashed ? REGULAR : SEMIBOLD;
  const lockWidth = cell.icon === 'lock' ? LOCK_EM * valueType : 0;
  const text = fitted(cell.text, width - lockWidth - gap, {size: valueType, least: SQUEEZE * leastType, weight});
  const ink = look === 'solid' ? 'inverse' : tone;
  return [
    rectangle(boxAround(ORIGIN, width, cellHeight), 0.2 * cellHeight, `${look} tone-${tone}`),
    textShape(text.words, {x: lockWidth / 2, size: text.size, tone: ink, weight}),
    ...(lockWidth ? [at({x: -text.width / 2 - 1, y: -1}, padlock(ink), valueType / 21)] : []),
  ];
}
