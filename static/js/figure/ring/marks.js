/** Small shapes and icons for the picture, each drawn around the origin. They are styled in static/css/ring.css. */

import {pathOf, round} from './geometry.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Box, Point} from './types.js' */
/** @typedef {Record<string, string|number|boolean>} Attributes */

/** The SVG path of a leader's crown, 42 px wide and 28 px high. The middle of its base is at the origin. */
export const CROWN = 'M-17 0l-4-22 12 9 9-15 9 15 12-9-4 22z';

/** @param {Attributes} attributes @param {(Shape|null)[]} shapes @returns {Shape} */
export const group = (attributes, shapes) => ['g', attributes, ...shapes];

/** @param {Point} point @param {number} [scale] @param {number} [degrees] */
export function transform({x, y}, scale = 1, degrees = 0) {
  const turned = degrees ? ` rotate(${round(degrees)})` : '';
  return `translate(${round(x)} ${round(y)})${turned}${scale === 1 ? '' : ` scale(${scale.toFixed(3)})`}`;
}

/** @param {Point} point @param {(Shape|null)[]} shapes @param {number} [scale] @param {number} [degrees] */
export const at = (point, shapes, scale, degrees) => group({transform: transform(point, scale, degrees)}, shapes);

/** @param {number} r @param {string} look @param {Attributes} [more] @returns {Shape} */
export const circle = (r, look, more) => ['circle', {r: round(r), class: look, ...more}];

/** @param {Box} box @param {number} corner @param {string} look @param {Attributes} [more] @returns {Shape} */
export function rectangle({left, top, right, bottom}, corner, look, more) {
  const [x, y, width, height, rx] = [left, top, right - left, bottom - top, corner].map(round);
  return ['rect', {x, y, width, height, rx, class: look, ...more}];
}

/** @param {string|Point[]} way @param {string} tone @param {number} width @param {Attributes} [more] @returns {Shape} */
export const stroke = (way, tone, width, more) => [
  'path',
  {d: typeof way === 'string' ? way : pathOf(way), class: `line tone-${tone}`, 'stroke-width': round(width), ...more},
];

/** @param {number} reach @param {string} tone @param {number} width */
export const cross = (reach, tone, width) =>
  stroke(`M${-reach} ${-reach}L${reach} ${reach}M${reach} ${-reach}L${-reach} ${reach}`, tone, width);

/** Returns an arc of a circle. `from` and `to` are fractions of a full turn, clockwise from the top.
 * @param {number} r @param {number} from
 * @param {number} to @param {string} tone @param {number} width @param {Attributes} [more] */
export function arc(r, from, to, tone, width, more) {
  const [start, middle, end] = [from, (from + to) / 2, to].map(
    turn => `${round(r * Math.sin(2 * Math.PI * turn))} ${round(-r * Math.cos(2 * Math.PI * turn))}`,
  );
  const radii = `A${round(r)} ${round(r)} 0 0 1 `;
  return stroke(`M${start}${radii}${middle}${radii}${end}`, tone, width, more);
}

/** @param {number} r */
export const coin = r => [circle(r, 'gold'), circle(0.6 * r, 'gold', {'stroke-opacity': 0.5})];

/** It is 20 px high. @param {string} tone */
export const padlock = tone => [
  stroke('M-4.5-2v-3a4.5 4.5 0 0 1 9 0v3', tone, 2.2),
  rectangle({left: -7.5, top: -2, right: 7.5, bottom: 10}, 2.5, `solid tone-${tone}`),
];

/** It is 18 px high. @param {string} tone */
export const alarmClock = tone => [
  circle(7, `line tone-${tone}`, {'stroke-width': 2}),
  stroke('M0-3.5V0l2.5 1.5M-9-6l3-3M9-6l-3-3M-5 6l-2 3M5 6l2 3', tone, 1.9),
];
