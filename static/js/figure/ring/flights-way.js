/** Where a flight is on its way, and what it covers there. */

import {share} from '../../core/reduce.js';
import {along, boxAround, clamp} from './geometry.js';

/** @import {Flight} from './flights-placed.js' */
/** @import {Box, Layout} from './types.js' */

/** The radius of each kind of dot, in radii of a disc. */
const RADII = {entry: 0.22, message: 0.22, passing: 0.16, reply: 0.16, heartbeat: 0.15, echo: 0.11};

/** An easing function: a message starts and arrives slowly. @param {number} part */
export const eased = part => (1 - Math.cos(Math.PI * part)) / 2;

/** How far a flight has come at a time. @param {Pick<Flight, 'm'|'stop'>} flight @param {number} time */
export const reachedAt = ({m, stop}, time) => Math.min(stop, eased(share(m, time)));

/** Converts a share of a flight's whole way, from shelf to shelf, into the share of its route between the discs.
 * @param {Flight} flight @param {number} at */
export const headOf = ({onRoute: [from, to]}, at) => clamp((at - from) / (to - from), 0, 1);

/** The radius of a flight's dot. @param {Pick<Flight, 'look'>} flight @param {Layout} layout */
export const radiusOf = ({look}, {sizes}) => Math.max(3.5, sizes.disc * RADII[look]);

/** The box that a flight's dot, entry or cross covers.
 * @param {Flight} flight @param {Layout} layout @param {number} [at] @returns {Box} */
export function boxOf(flight, layout, at = flight.at) {
  const r = radiusOf(flight, layout) + 3;
  const {cargo, way} = flight;
  return cargo ? boxAround(along(way, at), cargo.width, layout.sizes.cellHeight) : boxAround(along(way, at), 2 * r);
}
