/** Bends a message's route around the nodes that stand between its sender and its receiver. This is pure geometry. */

import {line, spot} from './layout.js';
import {along, distance, isClearWay, pointsOf} from './tracks.js';

/** @import {Layout} from './layout.js' */
/** @import {Line} from './messages.js' */
/** @import {Point} from './tracks.js' */

/** How far a curve's control point is tried from the straight line, in radii of a node, least first. */
const BENDS = Array.from({length: 16}, (_, i) => [1 + i / 2, -1 - i / 2]).flat();
/** A curve passes a disc at this many of its radii if it can, which is clear of its timer. */
const CLEARANCES = [1.4, 1.1];
/** Between a rim and the end of a way. */
const GAP_PX = 3;

/** The way of the messages between two endpoints: straight, or else the flattest curve that touches no other disc.
 * @param {Layout} box @param {string} src @param {string} dst @returns {Line|null} */
export function wayBetween(box, src, dst) {
  const straight = line(box, src, dst);
  const [a, b] = [spot(box, src), spot(box, dst)];
  if (!straight || !a || !b || box.column) return straight;
  if (isClearWay(box, {src, dst}, pointsOf(straight))) return straight;
  const {x, y} = along(straight, 0.5);
  const curves = BENDS.map(radii =>
    curveOf(a, b, {x: x - straight.uy * radii * box.r, y: y + straight.ux * radii * box.r}),
  );
  const isOnStage = (/** @type {Point} */ it) => it.x > 0 && it.x < box.w && it.y > box.top && it.y < box.h;
  for (const radii of CLEARANCES) {
    const found = curves.find(l => pointsOf(l).every(isOnStage) && isClearWay(box, {src, dst}, pointsOf(l), radii));
    if (found) return found;
  }
  return straight;
}

/** @param {Point & {r: number}} a @param {Point & {r: number}} b @param {Point} via @returns {Line} */
function curveOf(a, b, via) {
  const [from, to] = [a, b].map(({x, y, r}) => {
    const part = (r + GAP_PX) / distance({x, y}, via);
    return {x: x + (via.x - x) * part, y: y + (via.y - y) * part};
  });
  const length = distance(from, to);
  return {x1: from.x, y1: from.y, x2: to.x, y2: to.y, ux: (to.x - from.x) / length, uy: (to.y - from.y) / length, via};
}
