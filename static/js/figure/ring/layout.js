/** Computes the positions of a frame's servers, clients and partition lines, for a given width and height. */

import {ringGeometry} from './geometries.js';
import {rowsLayout} from './rows.js';
import {cornerSeat, ringSeat} from './seats.js';
import {areClientsApart, bySide, ringOrder, wallsOf} from './walls.js';

/** @import {Fitted} from './geometries.js' */
/** @import {Layout, Shot} from './types.js' */

/** On a phone, a ring of more servers than this has no room for labels above their cells. */
const MOST_LABELLED_ON_PHONE = 5;

/** @param {Shot} shot @param {Fitted} geometry */
const fitsRing = ({servers, shelves}, {name, angles}) =>
  (servers.length === 1 || servers.length in angles) &&
  !(name === 'phone' && shelves.hasLabels && servers.length > MOST_LABELLED_ON_PHONE);

/** @param {Shot} shot @param {Fitted} geometry @param {number} width @param {number} height @returns {Layout} */
export function ringLayout(shot, geometry, width, height) {
  const {name, hub, sizes} = geometry;
  const seats = Object.fromEntries(ringOrder(shot).map((it, place) => [it.id, ringSeat(it, place, shot, geometry)]));
  const [top] = Object.values(seats);
  // On a phone the clients are stacked, and the lower one is next to the ring's last server. If a partition separates
  // them, swap them, so that the first client is beside its own side.
  const placed = name === 'phone' && areClientsApart(shot) ? shot.clients.toReversed() : shot.clients;
  const clients = Object.fromEntries(placed.map(({id}, place) => [id, cornerSeat(place, top, geometry)]));
  return {geometry: name, isLined: false, width, height, hub, sizes, seats, clients, walls: []};
}

/** @param {Shot} shot @param {number} width @param {number} height @returns {Layout} */
export function layOut(shot, width, height) {
  const geometry = shot.picture === 'ring' ? ringGeometry(width, height) : null;
  const layout =
    geometry && fitsRing(shot, geometry)
      ? ringLayout(shot, geometry, width, height)
      : rowsLayout(shot, bySide(shot), width, height);
  return {...layout, walls: wallsOf(shot, layout)};
}
