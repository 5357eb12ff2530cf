/** Computes the route of a message between two nodes. Routes bend towards the middle of the ring, away from the servers' cells. */

import {between, curve, distance, mix, part} from './geometry.js';

/** @import {ClientSeat, Layout, Point, Seat} from './types.js' */

/** The gap between each end of a route and its node, in radii of a server's disc. */
const CLEARANCE = 0.3;
/** The distance from a client's face to the end of a usual label, in the same unit. */
const LABEL_REACH = 4.6;

/** Returns a route's Bézier control point on a phone, where routes must pass between the cells on the left and on the right.
 * @param {Seat} own @param {Seat} other @param {Layout} layout @returns {Point} */
function corridorHandle(own, other, {hub, seats, sizes}) {
  const [top] = Object.values(seats);
  const isFan = [own, other].includes(top) && Math.max(own.y, other.y) < hub.y;
  if (own === top) return {x: mix(hub.x, other.x, 0.28), y: top.y + (isFan ? 2.6 : 4.4) * sizes.disc};
  if (isFan) return {x: mix(hub.x, own.x, 0.3), y: own.y};
  return {x: mix(hub.x, own.x, other === top ? 0.1 : -0.12), y: mix(own.y, hub.y, own.y < hub.y ? -0.1 : 0.45)};
}

/** Returns the Bézier control point at the `own` end of a route between two servers.
 * @param {Seat} own @param {Seat} other @param {Layout} layout @returns {Point} */
function handleOf(own, other, layout) {
  const {hub, geometry, isLined, sizes} = layout;
  const isPhone = geometry === 'phone';
  if (isLined) {
    const bow = Math.abs(own.y - other.y) * (isPhone ? 0.06 : 0.4) + 1.1 * sizes.disc;
    return {x: own.x - bow, y: mix(own.y, other.y, 0.15)};
  }
  if (isPhone && Math.abs(own.y - other.y) > 1) return corridorHandle(own, other, layout);
  return between(between(own, other, 1 / 3), between(own, hub, 0.55), isPhone ? 0.2 : 0.62);
}

/** Returns the Bézier control points of a route from a client to a server. The route passes under the client's label. If
 * another client is there, the route begins at the end of the label instead.
 * @param {ClientSeat} client @param {Seat} server @param {Layout} layout @returns {Point[]} */
function fromClient(client, server, {hub, seats, clients, sizes, isLined, geometry}) {
  const [top] = Object.values(seats);
  const below = {x: client.x, y: client.y + (geometry === 'phone' ? 3 : 1.8) * sizes.disc};
  if (isLined) return [client, {x: client.x - sizes.disc, y: server.y}, server];
  if (Object.values(clients).some(({x, y}) => x === client.x && y > client.y)) {
    const inwards = Math.sign(top.x - client.x);
    const start = {x: client.x + inwards * LABEL_REACH * sizes.disc, y: client.y};
    const down = {x: top.x - inwards * top.r, y: top.y + 2.5 * sizes.disc};
    return server === top
      ? [start, {x: down.x, y: start.y}, top]
      : [start, down, {x: hub.x, y: mix(hub.y, server.y, 0.3)}, server];
  }
  const isNext = server === Object.values(seats).at(-1) && server.y < hub.y && client.x < top.x && !server.isShelfBelow;
  if (isNext) return [client, below, {x: server.x, y: client.y + 0.8 * sizes.disc}, server];
  const beside = {x: mix(client.x, top.x, 0.75), y: top.y + (server === top ? 1 : 0.2) * sizes.disc};
  if (server !== top) return [client, below, {x: hub.x, y: beside.y}, {x: hub.x, y: mix(hub.y, server.y, 0.3)}, server];
  return [client, below, client.x > top.x ? {x: top.x, y: top.y + 3.5 * sizes.disc} : beside, server];
}

/** @param {Layout} layout @param {string} from @param {string} to @returns {Point[]} the control points, or none */
function controlsOf(layout, from, to) {
  const {seats, clients} = layout;
  const [a, b] = [seats[from], seats[to]];
  if (a && b) return [a, handleOf(a, b, layout), handleOf(b, a, layout), b];
  if (b && clients[from]) return fromClient(clients[from], b, layout);
  return a && clients[to] ? fromClient(clients[to], a, layout).reverse() : [];
}

/** @type {WeakMap<Layout, Map<string, Point[]>>} */
const known = new WeakMap();

/** Returns the route between two nodes as a polyline. It is empty if either node is not drawn, or if both are the same.
 * @param {Layout} layout @param {string} from @param {string} to @returns {Point[]} */
export function routeOf(layout, from, to) {
  const routes = known.get(layout) ?? new Map();
  known.set(layout, routes);
  const key = `${from} ${to}`;
  if (!routes.has(key)) routes.set(key, from === to ? [] : trimmed(layout, from, to));
  return routes.get(key);
}

/** @param {Layout} layout @param {string} from @param {string} to */
function trimmed(layout, from, to) {
  const controls = controlsOf(layout, from, to);
  if (!controls.length) return [];
  const ends = [from, to].map(id => layout.seats[id] ?? layout.clients[id]);
  const whole = curve(controls);
  const outside = whole.filter(point =>
    ends.every(end => distance(point, end) > end.r + CLEARANCE * layout.sizes.disc),
  );
  return outside.length > 1 ? outside : part(whole, 0.4, 0.6);
}
