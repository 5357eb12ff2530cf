/** A client's lane and the bar of an operation, as the History panel and the lessons draw them. */

import {textWidth} from '../../core/widths.js';

/** @import {Shape} from '../board/shapes.js' */
/** In px. `y` is the middle. @typedef {{x: number, y: number, width: number, height: number}} BarPlace */

const LINE_EM = 1.15,
  PADDING_EM = 0.25;

/** @param {string} name @param {number} left @param {number} right @param {number} y @returns {Shape} */
export const laneShape = (name, left, right, y) => [
  'line',
  {key: `lane ${name}`, class: 'op-lane', x1: left, x2: right, y1: y, y2: y},
];

/** @param {string[]} lines @param {BarPlace} place @param {number} type */
const fits = (lines, {width, height}, type) =>
  lines.length * LINE_EM * type <= height && lines.every(it => textWidth(it, type) <= width - PADDING_EM * type);

/** An open operation ends in a tip. @param {BarPlace} place @param {boolean} isOpen @returns {Shape} */
function outline({x, y, width, height}, isOpen) {
  const [top, tip] = [y - height / 2, Math.min(width / 2, 0.3 * height)];
  if (!isOpen) return ['rect', {x, y: top, width, height, rx: 0.15 * height}];
  return ['path', {d: `M${x} ${top}h${width - tip}l${tip} ${height / 2}l${-tip} ${height / 2}H${x}Z`}];
}

/** @param {import('./bars.js').Bar} bar @param {BarPlace} place @param {string[][]} labels their lines: the first that fits is drawn
 * @param {number} type @param {Shape[1] & {class: string}} attributes @returns {Shape} */
export function barShape({number, open}, place, labels, type, attributes) {
  const lines = labels.find(it => fits(it, place, type)) ?? [];
  const words = lines.map((line, i) => {
    const y = place.y + (i - (lines.length - 1) / 2) * LINE_EM * type;
    return ['text', {x: place.x + place.width / 2, y, 'font-size': type}, line];
  });
  const looks = `op ${attributes.class}${open ? ' open' : ''}`;
  return ['g', {...attributes, key: `bar ${number}`, class: looks}, outline(place, open), ...words];
}
