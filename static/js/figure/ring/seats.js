/** Computes the positions of servers on the ring, and of the cells beside each server. */

import {boxAround, grown} from './geometry.js';

/** @import {Cell} from '../../lenses/shared/shelf-types.js' */
/** @import {Fitted} from './geometries.js' */
/** @import {Box, Seat, Server, Shot, Sizes} from './types.js' */

/** A ring of this many servers or more is crowded, and its discs are smaller. */
export const MANY_SERVERS = 6;
const SMALL_DISC = 0.86;
const OBSERVER_DISC = 0.8;

/** Returns the height of the line of labels above a server's cells. @param {Sizes} sizes */
export const labelHeight = sizes => 1.33 * sizes.labelType;

/** The width of the ellipsis before the cells of a log. @param {Sizes} sizes */
export const ellipsisWidth = sizes => 0.5 * sizes.cellHeight;

/** @param {Cell[]} cells @param {Box} shelf @param {number} indent @param {Sizes} sizes @returns {Seat['cells']} */
export function placeCells(cells, shelf, indent, sizes) {
  const {gap, cellHeight} = sizes;
  const fold = ellipsisWidth(sizes) - gap / 2;
  const room = shelf.right - shelf.left - indent + gap - fold * cells.filter(it => it.isAfterFold).length;
  let left = shelf.left + indent;
  /** @type {Seat['cells']} */ const places = {};
  for (const {key, isAfterFold, share = 1 / cells.length} of cells) {
    if (isAfterFold) left += fold;
    const width = share * room - gap;
    places[key] = {x: left + width / 2, y: shelf.bottom - cellHeight / 2, width};
    left += width + gap;
  }
  return places;
}

/** Returns the centre of the server at index `place` on the ring, and its `side`: 1 for right, -1 for left, 0 for top.
 * @param {number} place @param {number} count @param {Fitted} geometry */
function discPlace(place, count, {angles, drops, frame, hub, radii, scale, sizes}) {
  if (count === 1) return {...hub, side: 0};
  const side = place === 0 ? 0 : place <= count / 2 ? 1 : -1;
  const degrees = side && angles[count][(side > 0 ? place : count - place) - 1];
  const angle = (degrees * Math.PI) / 180;
  const reach = Math.min(radii.x * Math.sin(angle), frame.right - hub.x - sizes.shelfWidth / 2 - 3 * sizes.gap);
  const drop = degrees > 130 ? (drops[count] ?? 0) * scale : 0;
  return {x: hub.x + side * reach, y: hub.y - radii.y * Math.cos(angle) + drop, side};
}

/** Places a server's cells (its shelf) beside its disc, on the outside of the ring, and its role label above the cells.
 * @param {{x: number, y: number, side: number}} disc @param {number} r @param {number} height of the shelf @param {Sizes} sizes */
function shelfBeside({x, y, side}, r, height, {disc, shelfWidth, gap, roleType}) {
  const direction = side < 0 ? -1 : 1;
  const shelf = boxAround({x: x + direction * (r + disc / 2 + shelfWidth / 2), y}, shelfWidth, height);
  const card = {...grown(shelf, gap), ...(side < 0 ? {right: x} : {left: x})};
  /** @type {Seat['role']} */ const role = {
    x: (side < 0 ? shelf.right : shelf.left) + direction * gap * 0.7,
    y: card.top - 0.8 * roleType,
    anchor: side < 0 ? 'end' : 'start',
    room: shelfWidth + disc / 2,
  };
  return {shelf, card, role, isShelfBelow: false};
}

/** Places a server's cells (its shelf) under its disc, as on a phone. The role label goes above the disc and any crown, or
 * under the cells in a crowded ring. At the bottom of the ring it goes left of the disc, because above the disc it would seem
 * to belong to the neighbour's coins.
 * @param {{x: number, y: number}} disc @param {number} r @param {number} height of the shelf @param {Sizes} sizes
 * @param {'over'|'overCrown'|'under'|'left'} rolePlace */
function shelfBelow({x, y}, r, height, {disc, shelfWidth, gap, roleType}, rolePlace) {
  const shelf = boxAround({x, y: y + r + 0.44 * disc + height / 2}, shelfWidth, height);
  const card = grown(shelf, gap);
  const room = shelfWidth + 2 * gap;
  if (rolePlace === 'left')
    return {shelf, card, role: /** @type {const} */ ({x: x - 1.45 * r, y, anchor: 'end', room}), isShelfBelow: true};
  const heights = {over: y - r - 0.76 * disc, overCrown: y - r - 1.5 * disc, under: card.bottom + 0.75 * roleType};
  /** @type {Seat['role']} */ const role = {x, y: heights[rolePlace], anchor: 'middle', room};
  return {shelf, card, role, isShelfBelow: true};
}

/** @param {Server} server @param {number} place its number, clockwise from the top @param {{servers: string[], shelves: Shot['shelves']}} ring all that have a seat
 * @param {Fitted} geometry @returns {Seat} */
export function ringSeat(server, place, {servers, shelves}, geometry) {
  const {sizes, name, hub, radii} = geometry;
  const disc = discPlace(place, servers.length, geometry);
  const isCrowded = servers.length >= MANY_SERVERS;
  const r = sizes.disc * (isCrowded ? SMALL_DISC : 1);
  const height = sizes.cellHeight + (shelves.hasLabels ? labelHeight(sizes) : 0);
  const isHemmedIn = isCrowded && disc.y > hub.y && disc.y < hub.y + radii.y / 2;
  const isLowest = !isCrowded && Math.abs(disc.x - hub.x) < 1;
  const overDisc = server.shelf.hasCrown ? 'overCrown' : 'over';
  const parts =
    name === 'phone' && disc.side
      ? shelfBelow(disc, r, height, sizes, isHemmedIn ? 'under' : isLowest ? 'left' : overDisc)
      : shelfBeside(disc, r, height, sizes);
  const indent = shelves.hasEarlier ? ellipsisWidth(sizes) : 0;
  const cells = placeCells(server.shelf.cells, parts.shelf, indent, sizes);
  return {x: disc.x, y: disc.y, r: r * (server.isObserver ? OBSERVER_DISC : 1), ...parts, cells};
}
