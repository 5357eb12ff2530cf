/** Computes how far a message has travelled along its path, and the area that it covers there. */

import {share} from '../../core/reduce.js';
import {along, boxAround, clamp} from './geometry.js';

/** @import {Flight} from './flights-placed.js' */
/** @import {Box, Layout} from './types.js' */

/** The radius of the dot for each kind of message, in radii of a server's disc. */
const RADII = {entry: 0.22, message: 0.22, passing: 0.16, reply: 0.16, heartbeat: 0.15, echo: 0.11};

/** An easing function: a message starts and arrives slowly. @param {number} part */
export const eased = part => (1 - Math.cos(Math.PI * part)) / 2;

/** Returns the fraction of its path that a message has covered at `time`.
 * @param {Pick<Flight, 'm'|'stop'>} flight @param {number} time */
export const reachedAt = ({m, stop}, time) => Math.min(stop, eased(share(m, time)));

/** Converts a fraction of a message's whole path into a fraction of its route between the two servers. The two differ for a log
 * entry, whose path runs on to the servers' cells. @param {Flight} flight @param {number} at */
export const headOf = ({onRoute: [from, to]}, at) => clamp((at - from) / (to - from), 0, 1);

/** Returns the radius of a message's dot, in px. @param {Pick<Flight, 'look'>} flight @param {Layout} layout */
export const radiusOf = ({look}, {sizes}) => Math.max(3.5, sizes.disc * RADII[look]);

/** Returns the bounding box of a message at the progress `at` (0 to 1).
 * @param {Flight} flight @param {Layout} layout @param {number} [at] @returns {Box} */
export function boxOf(flight, layout, at = flight.at) {
  const r = radiusOf(flight, layout) + 3;
  const {cargo, way} = flight;
  return cargo ? boxAround(along(way, at), cargo.width, layout.sizes.cellHeight) : boxAround(along(way, at), 2 * r);
}
