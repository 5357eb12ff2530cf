/** Lays out the lined-up picture, which has one row for each server: its disc, followed by its cells. */

import {seatBesideRows} from './client-seats.js';
import {rowsGeometry} from './geometries.js';
import {boxAround, clamp, grown} from './geometry.js';
import {ellipsisWidth, labelHeight, placeCells} from './seats.js';
import {LINE_EM} from './text.js';

/** @import {Cell, Shelf} from '../../lenses/shared/shelf-types.js' */
/** @import {Layout, Seat, Server, Shot, Sizes} from './types.js' */

/** The columns of a long log are narrowed to this fraction of their width before the oldest columns are left out. */
const NARROWEST_COLUMN = 0.68;
/** A server's role label needs this much width to fit beside its row. With less, it goes above the row. */
const LEAST_ROLE_EM = 7.5;

/** Returns all cells for a server's row: its whole log if it has one, and otherwise its usual cells. @param {Shelf} shelf */
export const wholeCells = ({log, cells}) => log ?? cells;

/** Returns the first server with the most cells. Its cells define the columns of all rows.
 * @param {Pick<Shot, 'servers'>} shot */
export const fullest = ({servers}) =>
  servers.reduce((most, it) => (wholeCells(it.shelf).length > wholeCells(most.shelf).length ? it : most));

/** Whether entries are left out between two cells that are drawn side by side. @param {Cell} before @param {Cell} cell
 * @param {Cell[]} all the row's cells, drawn or not */
export const isFolded = (before, cell, all) => Boolean(cell.isAfterFold) || all[all.indexOf(cell) - 1] !== before;

/** Returns the indices of the columns that fit in the width `room`: those that the ring shows, and then the newest others.
 * @param {Shelf} shelf @param {number} room @param {Sizes} sizes */
function visibleColumns(shelf, room, sizes) {
  const cells = wholeCells(shelf);
  const indices = [...cells.keys()];
  const onShelf = indices.filter(i => shelf.cells.some(({key}) => key === cells[i].key));
  const ranked = new Set([...onShelf, ...indices.slice(onShelf.at(-1)), ...indices.toReversed()]);
  const count = Math.floor(room / (NARROWEST_COLUMN * sizes.columnWidth));
  return [...ranked].slice(0, count).sort((a, b) => a - b);
}

/** Returns the cells of a row at these indices, marked where others are left out. @param {Cell[]} all @param {number[]} visible */
const cellsAt = (all, visible) =>
  all
    .filter((_, i) => visible.includes(i))
    .map((cell, i, drawn) => ({...cell, isAfterFold: i > 0 && isFolded(drawn[i - 1], cell, all)}));

/** Returns which columns fit in the rows, and their left edge and total width.
 * @param {Shot} shot @param {number} width @param {Sizes} sizes @param {boolean} isPhone
 * @param {boolean} hasRolesBeside whether room is kept at the end of the rows */
function columnsOf({servers, shelves}, width, sizes, isPhone, hasRolesBeside) {
  const {shelf} = fullest({servers});
  const least = isPhone ? 2.9 * sizes.disc : 0.27 * width;
  const roles = hasRolesBeside ? (isPhone ? 1.1 : 1.3) * LEAST_ROLE_EM * sizes.roleType : 0;
  const room = width - least - roles - 5 * sizes.gap;
  const visible = visibleColumns(shelf, room, sizes);
  const indent = visible[0] > 0 ? ellipsisWidth(sizes) : 0;
  const widthFor = (/** @type {number|undefined} */ columns, extra = 0) =>
    Math.min(room, columns === undefined ? 1.15 * sizes.shelfWidth : Math.max(3, columns) * sizes.columnWidth + extra);
  // The rows stand where their logs do, also while other cells take the logs' place.
  const placed = widthFor(shelf.log?.length ?? shelves.hiddenColumns);
  const left = clamp((width - placed) / 2 + (isPhone ? -4 : 0.5) * sizes.disc, least, least + room - placed);
  const shelfWidth = Math.min(least + room - left, widthFor(shelf.log && visible.length, indent));
  return {visible, indent, left, shelfWidth};
}

/** Returns the y of the first row and the distance between rows. Space is left above for the column titles and, on a phone, the
 * clients, and below for the majority's label.
 * @param {Shot} shot @param {number} height @param {Sizes} sizes @param {boolean} isPhone */
function heightsOf({servers, seating}, height, sizes, isPhone) {
  const line = 1.3 * LINE_EM * sizes.labelType;
  const top = line + (isPhone ? (seating.rows.clients.length ? 1.85 : 0.6) * sizes.disc : sizes.gap);
  const pitch = Math.min(2.6 * sizes.cellHeight, (height - top - line) / servers.length);
  const spare = height - top - line - pitch * servers.length;
  return {pitch, first: top + spare / 2 + 0.42 * pitch};
}

/** @param {Shot} shot @param {Server[]} ordered from the top row down @param {number} width @param {number} height @returns {Layout} */
export function rowsLayout(shot, ordered, width, height) {
  const {name, sizes} = rowsGeometry(width, height, ordered.length);
  const isPhone = name === 'phone';
  const {pitch, first} = heightsOf(shot, height, sizes, isPhone);
  const hasLineBetween = pitch - sizes.cellHeight - 2 * sizes.gap >= LINE_EM * sizes.roleType;
  const {visible, indent, left, shelfWidth} = columnsOf(shot, width, sizes, isPhone, !isPhone || !hasLineBetween);
  const r = Math.min(0.84 * sizes.disc, (hasLineBetween ? 0.32 : 0.38) * pitch);
  const x = left - r - 0.55 * sizes.disc;
  const hasOwnLabels = shot.shelves.hasLabels && fullest(shot).shelf.cells.length === 1;
  const label = hasOwnLabels && pitch > 1.15 * (sizes.cellHeight + labelHeight(sizes)) ? labelHeight(sizes) : 0;

  const columns = wholeCells(fullest(shot).shelf);

  /** @param {Server} server @param {number} y @returns {Seat} */
  function seatOf(server, y) {
    const shelf = boxAround({x: left + shelfWidth / 2, y}, shelfWidth, sizes.cellHeight + label);
    const card = {...grown(shelf, Math.min(sizes.gap, (pitch - sizes.cellHeight - label) / 4)), left: x};
    const own = wholeCells(server.shelf);
    const fitsColumns = own.length < columns.length && own.every(cell => columns.some(({key}) => key === cell.key));
    const cells = placeCells(cellsAt(fitsColumns ? columns : own, visible), shelf, indent, sizes);
    const beside = card.right + 3 * sizes.gap;
    /** @type {Seat['role']} */ const role =
      width - beside >= LEAST_ROLE_EM * sizes.roleType
        ? {x: beside, y, anchor: 'start', room: width - beside - sizes.gap}
        : {x: left, y: card.top - 0.6 * sizes.roleType, anchor: 'start', room: shelfWidth};
    return {x, y, r, shelf, card, role, cells, isShelfBelow: false};
  }

  const places = shot.seating.rows.clients;
  const clientAt = (/** @type {string} */ id) =>
    seatBesideRows(places.indexOf(id), places.length, isPhone ? width : x - 1.4 * r, {name, sizes});

  return {
    geometry: name,
    isLined: true,
    width,
    height,
    hub: {x: x - 2 * r, y: first + (pitch * (ordered.length - 1)) / 2},
    sizes,
    seats: Object.fromEntries(ordered.map((server, i) => [server.id, seatOf(server, first + i * pitch)])),
    clients: Object.fromEntries(shot.clients.map(({id}) => [id, clientAt(id)])),
    walls: [],
  };
}

/** Returns the cells that are drawn for a server: the few on its shelf in the ring, or all that fit in its row.
 * @param {Shelf} shelf @param {Seat} seat @param {boolean} isLined @returns {Cell[]} */
export const drawnCells = (shelf, seat, isLined) =>
  (isLined ? wholeCells(shelf) : shelf.cells).filter(({key}) => key in seat.cells);
