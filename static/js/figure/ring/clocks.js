/** Places the clocks, the buttons that let a server's timer run out while time stands. */

import {boxAround, step} from './geometry.js';
import {labelsOf} from './labels.js';
import {placeLabels} from './placing.js';

/** @import {Box, Layout, Point, Seat, Shot} from './types.js' */

/** The width of a clock's icon, and the distance from the edge of a server's disc to its middle. */
const CLOCK_PX = 27,
  DISTANCE_PX = 22;
/** The places around a disc that are tried, in sixteenths of a turn from the best one. */
const TURNS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7, 8];

/** Returns the places for a server's clock. The best is inside the ring, because the cells are outside, or left of its row.
 * @param {Seat} seat @param {Layout} layout */
function placesAround(seat, {hub, isLined}) {
  const best = isLined ? Math.PI : Math.atan2(hub.y - seat.y, hub.x - seat.x);
  return TURNS.map(turn => step(seat, seat.r + DISTANCE_PX, best + (turn * Math.PI) / 8));
}

/** Returns the middle of each server's clock. It covers no cell or label, unless no place around the disc is free.
 * @param {Shot} shot @param {Layout} layout @returns {Record<string, Point>} */
export function clocksOf(shot, layout) {
  const seats = Object.entries(layout.seats);
  const size = {width: CLOCK_PX, height: CLOCK_PX};
  const clocks = seats.map(([key, seat]) => ({
    key,
    kind: 'clock',
    ...size,
    shapes: [],
    places: placesAround(seat, layout),
  }));
  const taken = [
    ...seats.flatMap(([, seat]) => [seat.card, boxAround(seat, 1.3 * seat.r)]),
    ...labelsOf(shot, layout).placed.map(({box}) => box),
  ];
  const placed = placeLabels(clocks, taken, layout);
  return Object.fromEntries(
    clocks.map(({key, places}) => [key, placed.find(it => it.key === key)?.middle ?? places[0]]),
  );
}

/** @param {Shot} shot @param {Layout} layout @returns {Box[]} */
export const clockBoxes = (shot, layout) => Object.values(clocksOf(shot, layout)).map(it => boxAround(it, CLOCK_PX));
