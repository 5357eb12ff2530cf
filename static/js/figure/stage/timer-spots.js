/** Where the targets stand that fire a ring's timers. */

import {discsOf, distanceTo} from './labels.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Layout} from './layout.js' */

/** From a disc's rim to the middle of its timer's target, and that target's radius; and the radius of what is seen of it. */
const TIMER_PX = 22,
  ICON_PX = 14;
/** The directions in which a target is tried, in sixteenths of a turn from the one that leaves the ring. */
const TURNS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7, 8];
/** Where no direction is free, they are tried again this much further out. */
const FURTHER_PX = [0, 14];

/** Where words may stand. @param {Layout} box @returns {import('./labels.js').Area[]} */
const wordAreas = ({nodes, clients}) => Object.values({...nodes, ...clients}).flatMap(({label}) => label ?? []);

/** Discs, crowns and the signs on their rims. @param {Layout} box */
const discsIn = ({nodes, clients, r, clientR}) => [
  ...Object.values(nodes).flatMap(({x, y}) => [...discsOf({x, y}, r), {x: x + 0.9 * r, y: y - 0.75 * r, r: 0.4 * r}]),
  ...Object.values(clients).map(({x, y}) => ({x, y, r: clientR})),
];

/** The places at which messages between a server and the others pass its timer's possible places. @param {Layout} box @param {string} id */
function linksAt({nodes, r}, id) {
  const {x, y} = nodes[id];
  const angles = Object.keys(nodes).flatMap(to => (to === id ? [] : Math.atan2(nodes[to].y - y, nodes[to].x - x)));
  return angles.map(to => ({x: x + (r + TIMER_PX) * Math.cos(to), y: y + (r + TIMER_PX) * Math.sin(to), r: TIMER_PX}));
}

/** A timer's target stands as far outside the ring as it can without covering anything. Its place depends only on the
 * layout, so that it does not move from under the pointer. @param {Layout} box @param {string} id */
export function timerSpot(box, id) {
  const {x, y, angle} = box.nodes[id];
  const [areas, discs, away] = [wordAreas(box), [...discsIn(box), ...linksAt(box, id)], box.r + TIMER_PX];
  const spots = FURTHER_PX.flatMap(further =>
    TURNS.map(n => angle + (n * Math.PI) / 8).map(to => ({
      x: x + (away + further) * Math.cos(to),
      y: y + (away + further) * Math.sin(to),
    })),
  );
  const clearance = (/** @type {{x: number, y: number}} */ spot) =>
    Math.min(
      ...[ICON_PX, spot.x, box.w - spot.x, spot.y - box.top, box.h - spot.y],
      ...areas.map(area => distanceTo(spot, area)),
      ...discs.map(disc => Math.hypot(disc.x - spot.x, disc.y - spot.y) - disc.r),
    );
  const clear = spots.map(clearance);
  return spots[clear.indexOf(Math.max(...clear))];
}

/** @param {Pick<Ctx, 'hands'>} ctx @param {Layout} box */
export function timerSpots({hands}, box) {
  const ids = hands && box.ring && !box.column ? Object.keys(box.nodes).filter(id => hands.timerOf(id)) : [];
  return ids.map(id => ({id, ...timerSpot(box, id), w: 0, h: 0, r: TIMER_PX}));
}
