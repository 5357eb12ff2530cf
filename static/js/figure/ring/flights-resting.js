/** Finds a position for each stationary message, so that it covers no server, cell or label, and can be clicked. */

import {arrowBoxes} from './flights-crosses.js';
import {boxOf, headOf} from './flights-way.js';
import {mix, overlaps, shares} from './geometry.js';

/** @import {Flight} from './flights-placed.js' */
/** @import {Box, Layout} from './types.js' */

/** This many steps along a route are tried when looking for a free position for a message. */
const STEPS = 30;
/** No stationary message is placed within this fraction of either end of its route, where a click would hit the server. */
const END_MARGIN = 0.1;
/** The vertical offsets from its route at which a message's dot is tried, in radii of a server's disc. */
const SHIFTS = [0, 0.6, -0.6, 1.2, -1.2, 1.8];

/** Yields a copy of the message for each position to try: its current position, and then others along its route, the nearest
 * first. @param {Flight} flight */
function* placesOf(flight) {
  const {at, stop, onRoute} = flight;
  const [from, to] = [END_MARGIN, 1 - END_MARGIN].map(share => mix(...onRoute, share));
  if (at >= from && at <= to) yield flight;
  const others = shares(STEPS).map(share => mix(from, Math.min(to, stop), share));
  for (const other of others.sort((a, b) => Math.abs(a - at) - Math.abs(b - at))) yield {...flight, at: other};
}

/** Returns the message as a plain dot, for when there is no room to draw the log entry that it carries.
 * @param {Flight} flight @returns {Flight} */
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

/** Yields the ways to draw a stationary message, the best first: as the log entry that it carries, as a dot on its route, and
 * as a dot beside its route. @param {Flight} flight @param {Layout} layout */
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

/** Returns the message moved to a position where it covers nothing. On a crowded route, dots may overlap each other.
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

/** Moves all stationary messages to free positions. Lost messages are placed first, so that their crosses stay where they were
 * lost, such as at a partition's dividing line, unless an arrow passes there.
 * @param {Flight[]} flights @param {Box[]} taken @param {Layout} layout @returns {Flight[]} */
export function atFreePlaces(flights, taken, layout) {
  const arrows = flights.some(({state}) => state === 'lost') ? arrowBoxes(flights) : [];
  const crossed = flights.map(it => (it.state === 'lost' ? atFreePlace(it, taken, arrows, layout) : it));
  const others = crossed.filter(({state}) => state === 'lost').map(it => boxOf(it, layout));
  const withText = [...taken];
  return crossed.map(flight => {
    if (flight.state !== 'parked') return flight;
    const parked = atFreePlace(flight, withText, others, layout);
    (parked.cargo ? withText : others).push(boxOf(parked, layout));
    return parked;
  });
}
