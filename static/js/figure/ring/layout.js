/** Computes the positions of a frame's servers, clients and partition lines, for a given width and height. */

import {cornerSeat} from './client-seats.js';
import {ringGeometry} from './geometries.js';
import {rowsLayout} from './rows.js';
import {ringSeat} from './seats.js';
import {wallsOf} from './walls.js';

/** @import {Fitted} from './geometries.js' */
/** @import {Layout, Order, Server, Shot} from './types.js' */

/** On a phone, a ring of more servers than this has no room for labels above their cells. */
const MOST_LABELLED_ON_PHONE = 5;

/** @param {Server[]} servers @param {Order} order */
const inOrder = (servers, order) => order.servers.flatMap(id => servers.filter(it => it.id === id));

/** @param {Shot} shot @param {Fitted} geometry */
const fitsRing = (
  {
    seating: {
      corners: {servers},
    },
    shelves,
  },
  {name, angles},
) =>
  (servers.length === 1 || servers.length in angles) &&
  !(name === 'phone' && shelves.hasLabels && servers.length > MOST_LABELLED_ON_PHONE);

/** @param {Shot} shot @param {Fitted} geometry @param {number} width @param {number} height @returns {Layout} */
export function ringLayout(shot, geometry, width, height) {
  const {name, hub, sizes} = geometry;
  const order = name === 'phone' ? shot.seating.stacked : shot.seating.corners;
  const ring = {servers: order.servers, shelves: shot.shelves};
  const seats = Object.fromEntries(
    inOrder(shot.servers, order).map(it => [it.id, ringSeat(it, order.servers.indexOf(it.id), ring, geometry)]),
  );
  const top = ringSeat(shot.servers[0], 0, ring, geometry);
  const clients = Object.fromEntries(
    shot.clients.map(({id}) => [id, cornerSeat(order.clients.indexOf(id), order.clients.length, top, geometry)]),
  );
  return {geometry: name, isLined: false, width, height, hub, sizes, seats, clients, walls: []};
}

/** @param {Shot} shot @param {number} width @param {number} height @returns {Layout} */
export function layOut(shot, width, height) {
  const geometry = shot.picture === 'ring' ? ringGeometry(width, height) : null;
  const layout =
    geometry && fitsRing(shot, geometry)
      ? ringLayout(shot, geometry, width, height)
      : rowsLayout(shot, inOrder(shot.servers, shot.seating.rows), width, height);
  return {...layout, walls: wallsOf(shot, layout)};
}
