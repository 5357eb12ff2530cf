/** Finds the node, link or message at a point of the picture, and highlights what is selected or under the mouse. */

import {clocksOf} from './clocks.js';
import {distance, pathOf} from './geometry.js';
import {routeOf} from './routes.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Shape} from '../board/shapes.js' */
/** @import {Link, Surface} from '../stage-types.js' */
/** @import {Box, Layout, Point, Shot} from './types.js' */

/** The distance from the edge of a server's disc to the circle that marks it as selected. */
const SELECTED_PX = 9;

/** @param {Box} box @param {Point} point */
const isIn = ({left, top, right, bottom}, {x, y}) => x >= left && x <= right && y >= top && y <= bottom;

/** @param {Point} point @param {Point} a @param {Point} b */
function distanceToSegment(point, a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const part = Math.max(0, Math.min(1, ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1)));
  return distance(point, {x: a.x + part * dx, y: a.y + part * dy});
}

/** Returns the link whose route passes nearest to a point, within `margin`. When the servers are drawn in rows, routes overlap,
 * so no link is returned. @param {Layout} layout @param {Point} point @param {number} margin */
function linkAt(layout, point, margin) {
  const ids = layout.isLined ? [] : Object.keys(layout.seats);
  const links = ids.flatMap((src, i) => ids.slice(i + 1).map(dst => ({src, dst})));
  const distances = links.map(({src, dst}) => {
    const route = routeOf(layout, src, dst);
    return Math.min(...route.slice(1).map((to, i) => distanceToSegment(point, route[i], to)));
  });
  const nearest = Math.min(...distances);
  return nearest < margin ? links[distances.indexOf(nearest)] : null;
}

/** @param {Layout} layout @param {Point} point */
function rowAt({seats}, point) {
  const [id, seat] = Object.entries(seats).find(([, {shelf}]) => isIn(shelf, point)) ?? [];
  if (!id || !seat) return null;
  const [column = ''] = Object.entries(seat.cells).find(([, {x, width}]) => Math.abs(x - point.x) <= width / 2) ?? [];
  return {id, column};
}

/** @param {Shot} shot @param {Layout} layout @param {import('./flights.js').Flights} flights @param {Pick<Ctx, 'hands'>} ctx
 * @returns {Surface} */
export function surfaceOf(shot, layout, flights, ctx) {
  const {seats} = layout;
  /** @type {Record<string, Point>|undefined} */ let clocks;
  const crowned = shot.servers.filter(({shelf}) => shelf.hasCrown).map(({id}) => id);
  return {
    servers: seats,
    clients: layout.clients,
    middle: layout.hub,
    hasMenuButton: !layout.isLined,
    crownAt: (x, y) => crowned.find(id => distance(seats[id], {x, y: y + seats[id].r}) < seats[id].r),
    rowAt: (x, y) => rowAt(layout, {x, y}),
    linkAt: (x, y, margin) => linkAt(layout, {x, y}, margin),
    messageAt: (x, y, margin) => flights.hit(x, y, margin),
    placeOfMessage: id => flights.placeOf(id),
    messages: () => flights.touchable,
    timers: () =>
      Object.entries((clocks ??= clocksOf(shot, layout))).flatMap(([id, at]) =>
        ctx.hands?.timerOf(id) ? {id, ...at} : [],
      ),
  };
}

/** @param {Layout} layout @param {string} selected a server, a client or '' @param {Link|null} link the one under the mouse
 * @returns {(Shape|null)[]} */
export function pointerShapes(layout, selected, link) {
  const disc = layout.seats[selected] ?? layout.clients[selected];
  const isDrawn = link && link.src in layout.seats && link.dst in layout.seats;
  return [
    isDrawn ? ['path', {class: 'hovered-link', d: pathOf(routeOf(layout, link.src, link.dst))}] : null,
    disc ? ['circle', {class: 'selected-disc', cx: disc.x, cy: disc.y, r: disc.r + SELECTED_PX}] : null,
  ];
}
