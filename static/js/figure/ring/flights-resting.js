/** Finds a place for each message that stands still, so that it covers no shelf, disc or label, and can be touched. */

import {boxOf, headOf} from './flights-way.js';
import {mix, overlaps, shares} from './geometry.js';

/** @import {Flight} from './flights-placed.js' */
/** @import {Box, Layout} from './types.js' */

/** A route is divided into this many steps when a free place for a message is sought. */
const STEPS = 30;
/** The share of a route at each end where no message parks, because a touch there would hit the server. */
const END_MARGIN = 0.1;
/** The vertical offsets from its route at which a dot is tried, in radii of a disc. */
const SHIFTS = [0, 0.6, -0.6, 1.2, -1.2, 1.8];

/** Yields a flight at each place where it could stand: its present one, and then the others on its route, the nearest first.
 * @param {Flight} flight */
function* placesOf(flight) {
  const {at, stop, onRoute} = flight;
  const [from, to] = [END_MARGIN, 1 - END_MARGIN].map(share => mix(...onRoute, share));
  if (at >= from && at <= to) yield flight;
  const others = shares(STEPS).map(share => mix(from, Math.min(to, stop), share));
  for (const other of others.sort((a, b) => Math.abs(a - at) - Math.abs(b - at))) yield {...flight, at: other};
}

/** The same flight as a plain dot, for an entry that has no room. @param {Flight} flight @returns {Flight} */
function asDot(flight) {
  if (!flight.cargo) return flight;
  return {
    ...flight,
    cargo: undefined,
    look: 'message',
    way: flight.route,
    onRoute: [0, 1],
    at: headOf(flight, flight.at),
  };
}

/** Yields the forms in which a flight could stand, the best first: as an entry, as a dot on its route, and as a dot beside it.
 * @param {Flight} flight @param {Layout} layout */
function* formsOf(flight, {sizes}) {
  if (flight.cargo) yield flight;
  const dot = asDot(flight);
  for (const shift of SHIFTS) yield {...dot, way: dot.way.map(({x, y}) => ({x, y: y + shift * sizes.disc}))};
}

/** @param {Flight} flight @param {Box[]} boxes @param {Layout} layout @returns {Flight|undefined} */
function clearOf(flight, boxes, layout) {
  for (const placed of placesOf(flight)) {
    const box = boxOf(placed, layout);
    const isInside = box.left >= 0 && box.top >= 0 && box.right <= layout.width && box.bottom <= layout.height;
    if (isInside && !boxes.some(other => overlaps(box, other))) return placed;
  }
  return undefined;
}

/** The flight, moved to a place where it covers nothing. On a crowded route, dots may touch each other.
 * @param {Flight} flight @param {Box[]} taken @param {Box[]} others the boxes
 * of other messages @param {Layout} layout */
function atFreePlace(flight, taken, others, layout) {
  for (const form of formsOf(flight, layout)) {
    const alone = clearOf(form, [...taken, ...others], layout);
    const found = form.cargo ? alone : (alone ?? clearOf(form, taken, layout));
    if (found) return found;
  }
  return asDot(flight);
}

/** Moves all standing flights to free places. Crosses choose first, because they belong at a wall.
 * @param {Flight[]} flights @param {Box[]} taken @param {Layout} layout @returns {Flight[]} */
export function atFreePlaces(flights, taken, layout) {
  const crossed = flights.map(it => (it.state === 'lost' ? atFreePlace(it, taken, [], layout) : it));
  const others = crossed.filter(({state}) => state === 'lost').map(it => boxOf(it, layout));
  const withText = [...taken];
  return crossed.map(flight => {
    if (flight.state !== 'parked') return flight;
    const parked = atFreePlace(flight, withText, others, layout);
    (parked.cargo ? withText : others).push(boxOf(parked, layout));
    return parked;
  });
}
