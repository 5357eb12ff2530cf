/** Draws what the rows of the lined-up picture share: the column titles, and the line that marks the committed entries. */

import {stroke} from './marks.js';
import {fullest, wholeCells} from './rows.js';
import {BOLD, fitted, LINE_EM, REGULAR, textShape, widthOf} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Label} from './placing.js' */
/** @import {Layout, Point, Shot} from './types.js' */

/** Returns a column's title: the one that the protocol's lens gives, or else the label that all the column's cells share.
 * @param {Shot} shot @param {number} i */
function titleOf({servers, shelves}, i) {
  const {shelf: columns} = fullest({servers});
  if (columns.log && shelves.columns?.[i]) return shelves.columns[i];
  const {key} = wholeCells(columns)[i];
  const cellOf = (/** @type {Shot['servers'][0]} */ {shelf}) =>
    shelf.cells.length < columns.cells.length ? shelf.cells.find(it => it.key === key) : wholeCells(shelf)[i];
  const labels = new Set(servers.flatMap(server => cellOf(server)?.label ?? []));
  return labels.size === 1 && columns.cells.length > 1 ? [...labels][0] : '';
}

/** @param {Shot} shot @param {Layout} layout @returns {Label[]} */
export function titleLabels(shot, {seats, sizes}) {
  const [first] = Object.values(seats);
  const height = LINE_EM * sizes.labelType;
  const y = Math.min(first.card.top, first.role.y < first.y ? first.role.y - height / 2 : Infinity) - height / 2 - 1;
  const {id, shelf} = fullest(shot);
  return wholeCells(shelf).flatMap(({key}, i) => {
    const [title, place] = [titleOf(shot, i), seats[id].cells[key]];
    if (!title || !place) return [];
    const {words, size, width} = fitted(title, place.width + sizes.gap, {
      size: sizes.labelType,
      least: sizes.leastType,
      weight: REGULAR,
    });
    const shapes = [textShape(words, {size, tone: 'muted', weight: REGULAR})];
    return [{key: `title ${key}`, kind: 'title', width, height, shapes, places: [{x: place.x, y}]}];
  });
}

/** Returns the points of the commit line, which runs down the rows just right of each server's last committed entry.
 * @param {Shot} shot @param {Layout} layout
 * @returns {Point[]} */
function committedLine({servers}, {seats, sizes}) {
  const rows = Object.entries(seats);
  return rows.flatMap(([id, seat], i) => {
    const log = servers.find(it => it.id === id)?.shelf.log ?? [];
    const last = log.findLast(({key, look}) => key in seat.cells && (look === 'solid' || look === 'pale'));
    const place = last && seat.cells[last.key];
    const x = place ? place.x + (place.width + sizes.gap) / 2 : seat.shelf.left - sizes.gap / 2;
    const bottom = (rows[i + 1]?.[1].card.top ?? seat.card.bottom + 2 * sizes.gap) - sizes.gap / 2;
    return [
      {x, y: seat.card.top - sizes.gap / 2},
      {x, y: bottom},
    ];
  });
}

/** @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export const committedShapes = (shot, layout) =>
  layout.isLined && shot.shelves.committed
    ? [stroke(committedLine(shot, layout), 'good', 0.062 * layout.sizes.cellHeight, {key: 'committed'})]
    : [];

/** Returns the label at the lower end of the line that marks the committed entries.
 * @param {Shot} shot @param {Layout} layout @returns {Label[]} */
export function committedLabels(shot, layout) {
  const {committed} = shot.shelves;
  if (!committed) return [];
  const {roleType: size, gap} = layout.sizes;
  const {x, y} = /** @type {Point} */ (committedLine(shot, layout).at(-1));
  const [width, height] = [widthOf(committed, size, BOLD), LINE_EM * size];
  const places = [0.3, 1.1].flatMap(down =>
    [-1, 1].map(side => ({x: x + side * (width / 2 + gap), y: y + down * height})),
  );
  const shapes = [textShape(committed, {size, tone: 'good', weight: BOLD})];
  return [{key: 'committed', kind: 'committed', width, height, shapes, places}];
}
