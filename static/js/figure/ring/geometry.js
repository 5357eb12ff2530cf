/** Points, boxes and polylines. */

/** @import {Box, Point} from './types.js' */

/** A curve is approximated by a polyline of this many segments. */
const CURVE_SEGMENTS = 32;

/** @param {number} a @param {number} b @param {number} share */
export const mix = (a, b, share) => a + (b - a) * share;

/** @param {number} value @param {number} least @param {number} most */
export const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

/** @param {Point} a @param {Point} b @param {number} share @returns {Point} */
export const between = (a, b, share) => ({x: mix(a.x, b.x, share), y: mix(a.y, b.y, share)});

/** @param {Point} a @param {Point} b */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/** @param {Point} from @param {number} length @param {number} angle in radians, clockwise from the right @returns {Point} */
export const step = ({x, y}, length, angle) => ({x: x + length * Math.cos(angle), y: y + length * Math.sin(angle)});

/** @param {Point[]} points @returns {Point} */
export const centroid = points => ({
  x: points.reduce((sum, {x}) => sum + x, 0) / points.length,
  y: points.reduce((sum, {y}) => sum + y, 0) / points.length,
});

/** `segments + 1` evenly spaced numbers from 0 to 1, both included. @param {number} segments */
export const shares = segments => Array.from({length: segments + 1}, (_, i) => i / segments);

/** @param {Point[]} controls @param {number} share @returns {Point} */
function bezierAt(controls, share) {
  if (controls.length === 1) return controls[0];
  const inner = controls.slice(1).map((to, i) => between(controls[i], to, share));
  return bezierAt(inner, share);
}

/** Returns the Bézier curve with these control points, as a polyline. @param {Point[]} controls */
export const curve = controls => shares(CURVE_SEGMENTS).map(share => bezierAt(controls, share));

/** Rounds the corners of a polyline by Chaikin's method. @param {Point[]} points @param {number} passes @returns {Point[]} */
export function rounded(points, passes) {
  if (!passes) return points;
  const inner = points.slice(1).flatMap((to, i) => [0.25, 0.75].map(share => between(points[i], to, share)));
  return rounded([points[0], ...inner, points[points.length - 1]], passes - 1);
}

/** @param {Point[]} points */
export const lengthOf = points => points.slice(1).reduce((sum, to, i) => sum + distance(points[i], to), 0);

/** Returns the point at the fraction `share` of a polyline's length.
 * @param {Point[]} points @param {number} share @returns {Point} */
export function along(points, share) {
  let left = clamp(share, 0, 1) * lengthOf(points);
  for (let i = 1; i < points.length; i++) {
    const length = distance(points[i - 1], points[i]);
    if (left <= length) return between(points[i - 1], points[i], length ? left / length : 0);
    left -= length;
  }
  return points[points.length - 1];
}

/** Returns the piece of a polyline between two fractions of its length.
 * @param {Point[]} points @param {number} from @param {number} to */
export const part = (points, from, to) => shares(16).map(share => along(points, mix(from, to, share)));

/** @param {number} length */
export const round = length => Math.round(length * 10) / 10;

/** The `d` of a polyline. @param {Point[]} points */
export const pathOf = points => `M${points.map(({x, y}) => `${round(x)} ${round(y)}`).join('L')}`;

/** @param {Point} middle @param {number} width @param {number} height @returns {Box} */
export const boxAround = ({x, y}, width, height = width) => ({
  left: x - width / 2,
  top: y - height / 2,
  right: x + width / 2,
  bottom: y + height / 2,
});

/** @param {Box} box @param {number} margin @returns {Box} */
export const grown = ({left, top, right, bottom}, margin) => ({
  left: left - margin,
  top: top - margin,
  right: right + margin,
  bottom: bottom + margin,
});

/** @param {Box} a @param {Box} b */
export const overlaps = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Whether a point is inside a closed polyline, by the even-odd rule. @param {Point} point @param {Point[]} outline */
export function isInside({x, y}, outline) {
  const crossings = outline.filter((a, i) => {
    const b = outline[(i + 1) % outline.length];
    return a.y > y !== b.y > y && x < mix(a.x, b.x, (y - a.y) / (b.y - a.y));
  });
  return crossings.length % 2 === 1;
}

/** The distance between two boxes, or 0 if they overlap. @param {Box} a @param {Box} b */
export const gapBetween = (a, b) =>
  Math.hypot(Math.max(0, a.left - b.right, b.left - a.right), Math.max(0, a.top - b.bottom, b.top - a.bottom));

/** Returns points along a polyline, about `pitch` apart. @param {Point[]} points @param {number} pitch */
export const sampled = (points, pitch) =>
  points.slice(1).flatMap((to, i) => {
    const count = Math.ceil(distance(points[i], to) / pitch);
    return Array.from({length: count}, (_, n) => between(points[i], to, (n + 1) / count));
  });

/** Returns the SVG path data for a polyline, with gaps where it would cross one of the boxes.
 * @param {Point[]} points @param {Box[]} boxes */
export function pathBehind(points, boxes) {
  /** @type {Point[][]} */ const pieces = [[]];
  for (const point of [points[0], ...sampled(points, 6)]) {
    if (boxes.some(box => overlaps(box, boxAround(point, 4)))) pieces.push([]);
    else pieces[pieces.length - 1].push(point);
  }
  return pieces
    .filter(piece => piece.length > 1)
    .map(pathOf)
    .join('');
}
