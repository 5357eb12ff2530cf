/** A question's board, drawn by the figure's renderer. Over it lie the rows and cells that are tapped to answer. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {h, set, svg} from '../../core/dom.js';
import {textWidth} from '../../core/widths.js';
import {boardShapes} from '../../figure/board/draw.js';
import {drawShapes, lineShapes} from '../../figure/board/shapes.js';
import {describeBoard, tableRows} from '../../figure/board/table.js';
import {spoken} from './pictures.js';
import {cellWords, columnWords, inLanguage, joined, noteWords, rowWords} from './wording.js';

/** @import {Grid} from '../../figure/board/grid.js' */
/** @import {Shape} from '../../figure/board/shapes.js' */
/** @import {I18n} from '../../types.js' */
/** @import {Pen} from './pictures.js' */
/** @import {Board} from '../../lenses/shared/boards/types.js' */
/** @import {AskedBoard, AskedCell} from './types.js' */

/** The unit of the drawing. The page scales it, within the limits of `.pq-board`. */
const TYPE = 16;
/** In em: a board that fits a phone, and what it has left of the card, around its rows, and in one row. */
const WIDTH_EM = 26,
  GUTTER_EM = 0.9,
  FRAME_EM = 6.2,
  ROW_EM = 3;
/** In em: the room that is kept for a run's notes, and for the sign of a selected row. */
const NOTES_EM = 6,
  SIGN_EM = 2.6;

/** In em. @param {(string|undefined)[]} texts */
const widest = texts => Math.max(0, ...texts.map(words => textWidth(words ?? '', 1)));

/** One layout for all boards of a run, which is the question's own wherever they fit into that.
 * @param {AskedBoard[]} boards the question's first @param {boolean} hasSigns whether rows are selected */
function layoutOf(boards, hasSigns) {
  const [asked] = boards;
  const [rows, columns] = [boards.flatMap(it => it.rows), boards.flatMap(it => it.columns)];
  const nameEm = Math.max(2.4, widest(rows.map(row => row.name ?? row.id)) + 0.9);
  const said = widest(rows.flatMap(({note}) => [note?.text, note?.sub]));
  const notesEm = said + (hasSigns ? SIGN_EM : 0);
  const leastEm = Math.max(
    widest(rows.flatMap(row => Object.values(row.cells).flatMap(cell => [cell.text, cell.sub]))) + 0.9,
    widest(columns.flatMap(({title, foot}) => [title, foot?.text])) + 0.4,
  );
  const count = Math.max(...boards.map(it => it.columns.length));
  const around = GUTTER_EM + nameEm + 2.4;
  const usual =
    asked.kind === 'state'
      ? Math.min(6.6, (WIDTH_EM - around - (count > 2 ? 0 : NOTES_EM)) / count)
      : Math.min(3.2, (WIDTH_EM - around - NOTES_EM) / (asked.columns.length + 1));
  const columnEm = Math.max(leastEm, Math.min(usual, (WIDTH_EM - around - notesEm) / count));
  const remarkEm = GUTTER_EM + 1.3 + widest(boards.map(it => it.remark?.text));
  return {notesEm, nameEm, columnEm, widthEm: Math.max(WIDTH_EM, around + count * columnEm + notesEm, remarkEm)};
}

/** Messages, as arrows from disc to disc. @param {string[][]} sent @param {Grid} grid @returns {Shape[]} */
function arrowShapes(sent, {rows, card}) {
  const y = Object.fromEntries(rows.map(one => [one.row.id, one.y]));
  const [x, out] = [card.left + 0.5 * TYPE, -0.3 * TYPE];
  return sent.map(([from, to]) => [
    'path',
    {
      key: `${from} ${to}`,
      class: 'pq-arrow',
      d: `M${x} ${y[from]}C${out} ${y[from]} ${out} ${y[to]} ${x - 5} ${y[to]}h5m-5-4l5 4l-5 4`,
    },
  ]);
}

/** Outlines around what refutes a wrong rule. @param {string[]} flagged rows, and cells as `ROW/COLUMN` @param {Grid} grid @returns {Shape[]} */
function flagShapes(flagged, {rows, columns, card}) {
  const spans = (/** @type {string} */ id) => [
    {key: id, x: card.left + 2, width: card.right - card.left - 4},
    ...columns.map(({column, x, width}) => ({key: `${id}/${column.key}`, x, width})),
  ];
  return rows.flatMap(({row, y, height}) =>
    spans(row.id)
      .filter(({key}) => flagged.includes(key))
      .map(({key, x, width}) => {
        const box = {x: x + 2, y: y - height / 2 + 1.5, width: width - 4, height: height - 3, rx: 0.45 * TYPE};
        return /** @type {Shape} */ (['rect', {key, class: 'pq-flag', ...box}]);
      }),
  );
}

export class BoardView {
  /** @param {I18n} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    this.picture = svg('svg', {class: 'board', 'aria-hidden': 'true'});
    this.table = h('table');
    /** What the table says. It is rewritten only when that changes, so that its reader keeps their place. */
    this.written = '';
  }

  /** @param {AskedBoard} board @param {(ids: (string|undefined)[]) => boolean} isMarked */
  write(board, isMarked) {
    const {i18n} = this;
    const caption = joined(i18n, [i18n.t(`stage.board.${board.kind}`), board.remark?.text]);
    const {cells} = describeBoard(worded(board, isMarked, i18n), i18n.t);
    const words = JSON.stringify([caption, cells]);
    if (words !== this.written) this.table.replaceChildren(...tableRows(caption, cells));
    this.written = words;
  }

  /** @param {any} data a board as the server sends it
   * @param {{pen?: Pen, run?: any[], sent?: string[][], moves?: boolean, flagged?: string[]}} how with a `pen` its parts
   *   can be selected and marked; `run` has all boards that are shown in its place */
  template(data, {pen, flagged = [], run = [data], sent = [], moves = false}) {
    const {i18n} = this;
    const board = inLanguage(data, i18n.lang());
    const hasSigns = board.rows.some(row => pen?.selects(row.id));
    const boards = run.map(it => inLanguage(it, i18n.lang()));
    const {widthEm, notesEm, ...whole} = layoutOf(boards, hasSigns);
    const width = widthEm * TYPE;
    const area = {
      left: GUTTER_EM * TYPE,
      right: width - 1,
      top: 0,
      bottom: (FRAME_EM + ROW_EM * board.rows.length) * TYPE,
    };
    const {grid, shapes} = boardShapes({...board, notesEm, whole}, area, TYPE, i18n);
    const laterRows = Math.max(...boards.map(it => it.rows.length)) - board.rows.length;
    const [top, height] = [grid.card.top - 1, grid.card.bottom - grid.card.top + 2 + laterRows * grid.height];
    const corner = {x: grid.disc, y: grid.top, room: 4 * TYPE, type: TYPE};
    set(this.picture, {viewBox: `0 ${top} ${width} ${height}`, 'data-kind': board.kind});
    drawShapes(
      this.picture,
      [
        ...shapes,
        ['g', {}, ...lineShapes({text: '', sub: board.corner}, corner)],
        ['g', {}, ...arrowShapes(sent, grid)],
        ['g', {}, ...flagShapes(flagged, grid)],
      ],
      moves,
    );
    this.write(board, ids => ids.some((id = '') => pen?.isMarked(id) || flagged.includes(id)));
    /** @type {Place} */
    const place = (x, y, w, tall) =>
      `left: ${(100 * x) / width}%; top: ${(100 * (y - tall / 2 - top)) / height}%; width: ${(100 * w) / width}%; height: ${(100 * tall) / height}%`;
    return html`<div class="pq-board" .style=${`--ems: ${widthEm}`}>
      ${this.picture}<div class="hidden">${this.table}</div>
      ${pen ? html`<div role=${pen.asks ? 'group' : nothing} aria-label=${pen.asks || nothing}>${parts(board, grid, pen, place, i18n)}</div>` : nothing}</div>${legend(boards, board)}`;
  }
}

/** The board with the words of a question in its cells and notes, for the figure's table.
 * @param {AskedBoard} board @param {(ids: (string|undefined)[]) => boolean} isMarked @param {I18n} i18n @returns {Board} */
function worded(board, isMarked, i18n) {
  const said = (/** @type {string} */ words, /** @type {(string|undefined)[]} */ ...ids) =>
    joined(i18n, [words, isMarked(ids) && i18n.t('practice.said.marked')]);
  const rows = board.rows.map(row => {
    const cellOf = (/** @type {string} */ key) => {
      const words = cellWords(board, row.cells[key], i18n) || i18n.t('practice.empty');
      return [key, {text: said(words, row.cells[key]?.id, `${row.id}/${key}`), look: 'none'}];
    };
    const cells = Object.fromEntries(board.columns.map(({key}) => cellOf(key)));
    return {id: said(row.name ?? row.id, row.id), cells, note: {text: noteWords(board, row, i18n)}};
  });
  const columns = board.columns.map(it => ({
    key: it.key,
    title: joined(i18n, [columnWords(board, it, i18n), it.foot?.text]),
  }));
  return {kind: board.kind, columns, rows, notes: rows.some(({note}) => note.text) ? '' : undefined};
}

/** One sample of each look that means something on this board. Those of the run's other boards keep their room, so that the legend stands still.
 * @param {AskedBoard[]} boards @param {AskedBoard} board */
function legend(boards, board) {
  const cellsOf = (/** @type {AskedBoard} */ {rows}) => rows.flatMap(row => Object.values(row.cells));
  const cells = boards.flatMap(cellsOf).filter(cell => cell.means);
  const present = new Map(
    cellsOf(board)
      .reverse()
      .map(cell => [cell.means, cell]),
  );
  const samples = cells.filter((cell, i) => cells.findIndex(it => it.means === cell.means) === i);
  // A sample with a legible text must be a cell of this board.
  const shown = samples.map(cell => (cell.lit || cell.text.length > 3 ? cell : (present.get(cell.means) ?? cell)));
  const item = (/** @type {AskedCell} */ {look, lit, text, sub, colour = 'era-0', means}) =>
    html`<li class=${present.has(means) ? nothing : 'absent'}><span class="pq-sample ${look} ${lit ? 'lit' : ''}" .style=${`--fill: var(--${colour})`}>${text.length > 3 ? '' : text}${sub ? html`<s>${sub}</s>` : nothing}</span>${means}</li>`;
  return samples.length ? html`<ul class="pq-samples" aria-hidden="true">${shown.map(item)}</ul>` : nothing;
}

/** The style of a box, whose `y` is its middle. @typedef {(x: number, y: number, width: number, height: number) => string} Place */

/** @param {AskedBoard} board @param {Grid} grid @param {Pen} pen @param {Place} place @param {I18n} i18n */
function parts(board, {columns, middles, card, height}, pen, place, i18n) {
  const words = (/** @type {string} */ id, /** @type {string[]} */ said) =>
    pen.selects(id) ? spoken(joined(i18n, [pen.labelOf(id), ...said])) : nothing;
  return board.rows.map((row, i) => {
    const {id, name = id, cells} = row;
    const held = rowWords(board, row, i18n);
    const whole = place(card.left + 3, middles[i], card.right - card.left - 6, height - 1);
    const spots = columns
      .filter(({column}) => cells[column.key])
      .map(({column: {key}, x, width}, at) => {
        const spot = cells[key].id;
        const style = place(x + 1, middles[i], width - 2, height - 2);
        return spot ? pen.part(spot, 'pq-spot', words(spot, [name, held[at]]), style) : nothing;
      });
    return [pen.part(id, 'pq-row', words(id, [name, ...held, noteWords(board, row, i18n)]), whole), spots];
  });
}
