/** Draws what the rows of the lined-up picture share: the column titles, and the line that marks the committed entries. */

import {stroke} from './marks.js';
import {drawnCells, fullest, wholeCells} from './rows.js';
import {BOLD, fitted, LINE_EM, REGULAR, textShape, widthOf} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Label} from './placing.js' */
/** @import {Layout, Shot} from './types.js' */

/** Returns a column's title: the one that the protocol's lens gives, or else the label that all the column's cells share.
 * @param {Shot} shot @param {number} i @param {(label: string) => boolean} fits */
function titleOf({servers, shelves}, i, fits) {
  const {shelf: columns} = fullest({servers});
  if (columns.log && shelves.columns?.[i]) return shelves.columns[i];
  const {key} = wholeCells(columns)[i];
  const cellOf = (/** @type {Shot['servers'][0]} */ {shelf}) =>
    shelf.cells.length < columns.cells.length ? shelf.cells.find(it => it.key === key) : wholeCells(shelf)[i];
  const cells = servers.flatMap(server => cellOf(server) ?? []);
  const labels = new Set(
    cells.flatMap(({label, shortLabel}) => (shortLabel && !fits(label ?? '') ? shortLabel : (label ?? []))),
  );
  return labels.size === 1 && columns.cells.length > 1 ? [...labels][0] : '';
}

/** @param {Shot} shot @param {Layout} layout @returns {Label[]} */
export function titleLabels(shot, {seats, sizes}) {
  const [first] = Object.values(seats);
  const height = LINE_EM * sizes.labelType;
  const y = Math.min(first.card.top, first.role.y < first.y ? first.role.y - height / 2 : Infinity) - height / 2 - 1;
  const {id, shelf} = fullest(shot);
  return wholeCells(shelf).flatMap(({key}, i) => {
    const place = seats[id].cells[key];
    const title = place && titleOf(shot, i, label => widthOf(label, sizes.leastType) <= place.width);
    if (!title) return [];
    const {words, size, width} = fitted(title, place.width + sizes.gap, {
      size: sizes.labelType,
      least: sizes.leastType,
      weight: REGULAR,
    });
    const shapes = [textShape(words, {size, tone: 'muted', weight: REGULAR})];
    return [{key: `title ${key}`, kind: 'title', width, height, shapes, places: [{x: place.x, y}]}];
  });
}

/** Returns the last of the committed entries with which a server's row begins, if there are any.
 * @param {Shot} shot @param {string} id @param {Layout['seats'][string]} seat */
function lastCommitted({servers}, id, seat) {
  const shelf = servers.find(it => it.id === id)?.shelf;
  const cells = shelf?.log ? drawnCells(shelf, seat, true) : [];
  const open = cells.findIndex(({look}) => look !== 'solid' && look !== 'pale');
  return (open < 0 ? cells : cells.slice(0, open)).at(-1);
}

/** Returns the commit line, which runs down the rows just right of each server's committed entries. It has one part for each row.
 * @param {Shot} shot @param {Layout} layout @returns {{x: number, top: number, bottom: number, hasEntries: boolean}[]} */
function committedLine(shot, {seats, sizes}) {
  const rows = Object.entries(seats);
  return rows.map(([id, seat], i) => {
    const last = lastCommitted(shot, id, seat);
    const place = last && seat.cells[last.key];
    const x = place ? place.x + (place.width + sizes.gap) / 2 : seat.shelf.left - sizes.gap / 2;
    const bottom = (rows[i + 1]?.[1].card.top ?? seat.card.bottom + 2 * sizes.gap) - sizes.gap / 2;
    return {x, bottom, top: seat.card.top - sizes.gap / 2, hasEntries: Boolean(last)};
  });
}

/** No line is drawn while nothing is committed. @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function committedShapes(shot, layout) {
  const parts = layout.isLined && shot.shelves.committed ? committedLine(shot, layout) : [];
  if (!parts.some(it => it.hasEntries)) return [];
  const points = parts.flatMap(({x, top, bottom}) => [top, bottom].map(y => ({x, y})));
  return [stroke(points, 'good', 0.062 * layout.sizes.cellHeight, {key: 'committed'})];
}

/** Returns the commit line's label. It stands left of the line, under the lowest row that has committed entries and room for it.
 * @param {Shot} shot @param {Layout} layout @returns {Label[]} */
export function committedLabels(shot, layout) {
  const {committed} = shot.shelves;
  if (!committed) return [];
  const {roleType: size, gap} = layout.sizes;
  const [width, height] = [widthOf(committed, size, BOLD), LINE_EM * size];
  const rows = Object.values(layout.seats);
  const places = committedLine(shot, layout)
    .flatMap(({x, hasEntries}, i) => {
      const lines = i === rows.length - 1 ? [1.3, 0.5] : [0.5];
      return hasEntries ? lines.map(down => ({x: x - width / 2 - gap, y: rows[i].card.bottom + down * height})) : [];
    })
    .reverse();
  const shapes = [textShape(committed, {size, tone: 'good', weight: BOLD})];
  return [{key: 'committed', kind: 'committed', width, height, shapes, places}];
}
