/** Where the sides of a partition are no neighbours, walls would cross. Then a dashed line encloses each side but the largest. */

import {svg} from '../../core/dom.js';
import {distance} from './tracks.js';
import {breaks, isPartial} from './wall.js';

/** @import {Layout} from './layout.js' */
/** @import {Point} from './wall.js' */
/** All that is within r of the line from a to b. @typedef {{a: Point, b: Point, r: number}} Capsule */

/** @param {Point[]} places @param {Point} to */
export const nearest = (places, to) => places.reduce((a, b) => (distance(b, to) < distance(a, to) ? b : a));

/** Of each enclosed side, its discs and the corridors between them.
 * @param {Layout} box @param {string[][]} groups @param {string[]} [absent] who is not shown @returns {Capsule[][]} */
export function enclosures({nodes, clients, r, clientR, type, column}, groups, absent = []) {
  const ids = Object.keys(nodes);
  if (column || isPartial(ids, groups) || breaks(ids, groups) <= Math.max(2, groups.length)) return [];
  const placesIn = (/** @type {Record<string, Point>} */ all, /** @type {string[]} */ group) =>
    Object.keys(all).flatMap(id => (group.includes(id) && !absent.includes(id) ? [all[id]] : []));
  const margin = 0.4 * type;
  return groups
    .map(group => [placesIn(nodes, group), placesIn(clients, group)])
    .filter(([servers]) => servers.length)
    .sort(([a], [b]) => b.length - a.length)
    .slice(1)
    .map(([servers, guests]) => [
      ...servers.slice(1).map((b, i) => ({a: servers[i], b, r: 0.6 * r})),
      ...guests.map(a => ({a, b: nearest(servers, a), r: margin})),
      ...servers.map(a => ({a, b: a, r: r + margin})),
      ...guests.map(a => ({a, b: a, r: clientR + margin})),
    ]);
}

/** The fills cover the lines where capsules overlap, so only their common outline is left. @param {Capsule[]} capsules @param {Element} root */
export function drawEnclosure(capsules, root) {
  for (const look of ['bar around', 'side'])
    for (const {a, b, r} of capsules) {
      const transform = `translate(${a.x} ${a.y}) rotate(${(Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI})`;
      svg('rect', {class: look, x: -r, y: -r, width: distance(a, b) + 2 * r, height: 2 * r, rx: r, transform}, root);
    }
}
