/** Places the buttons that make a server's timer run out, in the picture *Details*. */

import {discsOf, distanceTo} from './labels.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Layout} from './layout.js' */

/** `TIMER_PX` is the radius of a button's touch area, and the distance from the disc's rim to the button's centre.
 * `ICON_PX` is the radius of its visible icon. */
const TIMER_PX = 22,
  ICON_PX = 14;
/** The directions that are tried for a button, in sixteenths of a turn. 0 points away from the ring's centre. */
const TURNS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7, 8];
/** The extra distances from the disc that are tried. The second is used only if every direction is crowded at the first. */
const FURTHER_PX = [0, 14];

/** Returns the areas that are reserved for the labels of servers and clients.
 * @param {Layout} box @returns {import('./labels.js').Area[]} */
const wordAreas = ({nodes, clients}) => Object.values({...nodes, ...clients}).flatMap(({label}) => label ?? []);

/** Returns the circles that a button must not cover: the discs of servers and clients, their crowns, and the signs on their
 * rims. @param {Layout} box */
const discsIn = ({nodes, clients, r, clientR}) => [
  ...Object.values(nodes).flatMap(({x, y}) => [...discsOf({x, y}, r), {x: x + 0.9 * r, y: y - 0.75 * r, r: 0.4 * r}]),
  ...Object.values(clients).map(({x, y}) => ({x, y, r: clientR})),
];

/** Returns circles on the links from a server to the other servers. Its button avoids them, so that it does not cover
 * messages. @param {Layout} box @param {string} id */
function linksAt({nodes, r}, id) {
  const {x, y} = nodes[id];
  const angles = Object.keys(nodes).flatMap(to => (to === id ? [] : Math.atan2(nodes[to].y - y, nodes[to].x - x)));
  return angles.map(to => ({x: x + (r + TIMER_PX) * Math.cos(to), y: y + (r + TIMER_PX) * Math.sin(to), r: TIMER_PX}));
}

/** Returns the position of a server's timer button: in the most outward direction in which it covers nothing. The position
 * depends only on the layout, so that the button does not move from under the pointer.
 * @param {Layout} box @param {string} id */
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
