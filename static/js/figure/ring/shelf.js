/** Draws a server's shelf: the row of cells that shows its state, with their labels. */

import {VALUE_TONES} from '../../lenses/shared/leaders/colours.js';
import {cellShapes} from './cell.js';
import {boxAround, clamp} from './geometry.js';
import {alarmClock, at, circle, group, rectangle, transform} from './marks.js';
import {drawnCells, isFolded, wholeCells} from './rows.js';
import {ellipsisWidth, labelHeight} from './seats.js';
import {fitted, REGULAR, SEMIBOLD, textShape, widthOf} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Cell} from '../../lenses/shared/shelf-types.js' */
/** @import {Layout, Seat, Server, Shot, Sizes} from './types.js' */

/** The width of the alarm clock icon, including the space after it. */
const ALARM_EM = 1.3;

/** Returns a cell with its short label, if it has one and is too narrow for the other.
 * @param {Cell} cell @param {Seat} seat @param {Sizes} sizes @returns {Cell} */
function withFittingLabel(cell, seat, {leastType}) {
  const {key, label = '', shortLabel} = cell;
  return shortLabel && widthOf(label, leastType) > seat.cells[key].width ? {...cell, label: shortLabel} : cell;
}

/** Returns the width available to each cell's label. If the highlighted entry's label is too wide, such as a znode's path on a
 * phone, it takes the space of its neighbours, which then get no labels.
 * @param {Cell[]} cells @param {Seat} seat @param {Sizes} sizes @returns {Record<string, {dx: number, room: number}>} by key */
function labelRooms(cells, {cells: places, shelf}, {gap, leastType}) {
  const widthAt = (/** @type {Cell} */ {label = ''}) => widthOf(label, leastType);
  const roomOf = (/** @type {Cell} */ {key}) => places[key].width + gap;
  const fits = (/** @type {Cell} */ cell) =>
    cells.length === 1 || !(Number(cell.key) > 0) || widthAt(cell) + gap <= roomOf(cell);
  const coloured = cells.filter(cell => VALUE_TONES.includes(cell.tone ?? 'ink') && !fits(cell));
  const long = coloured.findLast(({look}) => look !== 'pale');
  if (!long) return Object.fromEntries(cells.filter(fits).map(cell => [cell.key, {dx: 0, room: roomOf(cell)}]));
  const room = Math.min(1.12 * widthAt(long), shelf.right - shelf.left);
  const {x} = places[long.key];
  return {[long.key]: {dx: clamp(x, shelf.left + room / 2, shelf.right - room / 2) - x, room}};
}

/** Returns the label above a cell. A label that explains the outcome, such as “voted yes”, is darker than a field's name, such
 * as “promised”.
 * @param {Cell} cell @param {{dx: number, room: number}} place @param {Sizes} sizes @param {Server} server @returns {Shape[]} */
function labelShapes({label = '', icon, decides, tone}, {dx, room}, sizes, {status, shelf}) {
  const hasAlarm = icon === 'alarm';
  const weight = decides || hasAlarm ? SEMIBOLD : REGULAR;
  const strong = hasAlarm && tone === 'bad' ? 'bad' : 'ink';
  const ink = status === 'crashed' ? 'crashed' : decides || shelf.cells.length === 1 ? strong : 'muted';
  const alarmWidth = hasAlarm ? ALARM_EM * sizes.labelType : 0;
  const text = fitted(label, room - alarmWidth, {size: sizes.labelType, least: sizes.leastType, weight});
  const y = -sizes.cellHeight / 2 - 0.6 * labelHeight(sizes);
  return [
    textShape(text.words, {x: dx + alarmWidth / 2, y, size: text.size, tone: ink, weight}),
    ...(hasAlarm ? [at({x: -text.width / 2 - 1, y}, alarmClock(ink), sizes.labelType / 20)] : []),
  ];
}

/** Returns a cell's shapes. A cell that decides the outcome gets a bold outline, and shrinks a little to fit inside it.
 * @param {Cell} cell @param {number} width @param {Sizes} sizes @param {boolean} isCrashed @returns {Shape[]} */
function outlinedCell(cell, width, sizes, isCrashed) {
  if (!cell.decides) return cellShapes(cell, width, sizes, isCrashed);
  const inset = 0.8 * sizes.gap;
  const outline = boxAround({x: 0, y: 0}, width + inset / 2, sizes.cellHeight + inset / 2);
  const inner = {...sizes, cellHeight: sizes.cellHeight - inset, gap: sizes.gap - inset};
  return [
    ...cellShapes(cell, width - inset, inner, isCrashed),
    rectangle(outline, 0.25 * sizes.cellHeight, 'line decides tone-ink', {'stroke-width': 0.078 * sizes.cellHeight}),
  ];
}

/** Returns an ellipsis, which stands for entries that are not drawn.
 * @param {string} key @param {{x: number, y: number}} start its left end @param {Sizes} sizes */
function ellipsis(key, start, sizes) {
  const width = ellipsisWidth(sizes);
  const dots = [0.14, 0.39, 0.64].map(share => circle(0.075 * width, 'solid tone-muted', {cx: share * width}));
  return group({key, class: 'slides', 'data-fold': key, transform: transform(start)}, dots);
}

/** Returns an ellipsis before the first cell if entries are left out there, and one in each fold between two cells.
 * @param {Cell[]} drawn @param {Cell[]} all @param {Seat} seat @param {boolean} hasEarlier @param {Sizes} sizes */
const foldShapes = (drawn, all, seat, hasEarlier, sizes) =>
  drawn.flatMap((cell, i) => {
    const {x, y, width} = seat.cells[cell.key];
    const start = {x: x - width / 2 - ellipsisWidth(sizes) + (i ? 0.12 * sizes.gap : 0), y};
    if (!i) return hasEarlier ? [ellipsis('earlier', start, sizes)] : [];
    const hasEnded = cell.look === 'empty' && !cell.foot && !cell.note; // a log that ends in the fold says so
    return isFolded(drawn[i - 1], cell, all) && !hasEnded ? [ellipsis(`after ${drawn[i - 1].key}`, start, sizes)] : [];
  });

/** @param {Server} server @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function shelfShapes(server, {shelves}, {seats, sizes, isLined}) {
  const seat = seats[server.id];
  const cells = drawnCells(server.shelf, seat, isLined);
  const hasLabels = seat.shelf.bottom - seat.shelf.top > sizes.cellHeight + 1;
  const labelled = cells.map(cell => withFittingLabel(cell, seat, sizes));
  const rooms = hasLabels ? labelRooms(labelled, seat, sizes) : {};
  const all = isLined ? wholeCells(server.shelf) : cells;
  const hasEarlier = isLined ? cells[0] !== all[0] : Boolean(shelves.hasEarlier);
  const shapes = labelled.map(cell => {
    const {x, y, width} = seat.cells[cell.key];
    const isCentred = hasLabels && cells.length === 1 && !cell.label;
    const lift = isCentred ? labelHeight(sizes) / 2 : 0;
    const content = outlinedCell(cell, width, sizes, server.status === 'crashed');
    return group(
      {
        key: cell.key,
        class: 'cell slides',
        'data-cell': cell.key,
        'data-look': cell.look,
        transform: transform({x, y}),
      },
      [
        group({key: cell.text, transform: transform({x: 0, y: -lift})}, [group({class: 'lands'}, content)]),
        ...(cell.label && rooms[cell.key] ? labelShapes(cell, rooms[cell.key], sizes, server) : []),
      ],
    );
  });
  return [...foldShapes(cells, all, seat, hasEarlier, sizes), ...shapes];
}
