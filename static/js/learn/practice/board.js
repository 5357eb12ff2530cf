/** A question's board, drawn by the figure's renderer. Over it lie the rows and cells that are tapped to answer. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {h, set, svg} from '../../core/dom.js';
import {textWidth} from '../../core/widths.js';
import {boardShapes} from '../../figure/board/draw.js';
import {drawShapes, lineShapes} from '../../figure/board/shapes.js';
import {tableOf, tableRows} from '../../figure/board/table.js';
import {spoken} from './pictures.js';

/** @import {Grid} from '../../figure/board/grid.js' */
/** @import {Shape} from '../../figure/board/shapes.js' */
/** @import {I18n} from '../../types.js' */
/** @import {Pen} from './pictures.js' */
/** @import {AskedBoard} from './types.js' */

/** The unit of the drawing. The page scales it, but not below `LEAST_TYPE_PX`. */
const TYPE = 16,
  LEAST_TYPE_PX = 13;
/** In em: a board that fits a phone, and what it has left of the card, around its rows, and in one row. */
const WIDTH_EM = 26,
  GUTTER_EM = 0.9,
  FRAME_EM = 6.2,
  ROW_EM = 3;
/** In em: the room that is kept for a run's notes, and for the sign of a selected row. */
const NOTES_EM = 6,
  SIGN_EM = 2.6;

/** @param {any} data with texts in both languages @param {string} lang @returns {AskedBoard} */
const inLanguage = (data, lang) =>
  JSON.parse(JSON.stringify(data), (_, it) => (typeof it?.en === 'string' && 'zh' in it ? it[lang] : it));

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

export class BoardView {
  /** @param {I18n} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    this.picture = svg('svg', {class: 'board', 'aria-hidden': 'true'});
    this.table = h('table');
  }

  /** @param {any} data a board as the server sends it
   * @param {{pen?: Pen, run?: any[], sent?: string[][], moves?: boolean}} how with a `pen` its parts can be selected and
   *   marked; `run` has all boards that are shown in its place */
  template(data, {pen, run = [data], sent = [], moves = false}) {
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
    const [top, height] = [grid.card.top - 1, grid.card.bottom - grid.card.top + 2];
    const corner = {x: grid.disc, y: grid.top, room: 4 * TYPE, type: TYPE};
    set(this.picture, {viewBox: `0 ${top} ${width} ${height}`, 'data-kind': board.kind});
    drawShapes(
      this.picture,
      [
        ...shapes,
        ['g', {}, ...lineShapes({text: '', sub: board.corner}, corner)],
        ['g', {}, ...arrowShapes(sent, grid)],
      ],
      moves,
    );
    this.describe(board);
    /** @type {Place} */
    const place = (x, y, w, tall) =>
      `left: ${(100 * x) / width}%; top: ${(100 * (y - tall / 2 - top)) / height}%; width: ${(100 * w) / width}%; height: ${(100 * tall) / height}%`;
    return html`<div class="pq-board" .style=${`min-width: ${widthEm * LEAST_TYPE_PX}px; --ems: ${widthEm}`}>
      ${this.picture}<div class="hidden">${this.table}</div>${pen ? parts(board, grid, pen, place) : nothing}</div>`;
  }

  /** @param {AskedBoard} board */
  describe(board) {
    const {t} = this.i18n;
    const rows = board.rows.map(row => ({...row, id: row.name ?? row.id}));
    const columns = board.columns.map(it => ({...it, title: `${board.corner ?? ''} ${it.title || it.key}`.trim()}));
    const cells = tableOf({...board, kind: 'state', rows, columns, notes: ''}, t);
    this.table.replaceChildren(...tableRows(board.remark?.text ?? t(`stage.board.${board.kind}`), cells));
  }
}

/** The style of a box, whose `y` is its middle. @typedef {(x: number, y: number, width: number, height: number) => string} Place */

/** @param {AskedBoard} board @param {Grid} grid @param {Pen} pen @param {Place} place */
function parts(board, {columns, middles, card, height}, pen, place) {
  const words = (/** @type {string} */ id, /** @type {(string|undefined)[]} */ said) =>
    pen.selects(id) ? spoken(said.filter(Boolean).join(', ')) : nothing;
  return board.rows.map(({id, name = id, cells, note}, i) => {
    const held = columns.flatMap(({column: {key, title}, ...at}) => {
      const cell = cells[key];
      return cell ? [{...at, id: cell.id, said: `${board.corner ?? ''} ${title || key}: ${cell.text}`.trim()}] : [];
    });
    const row = pen.part(
      id,
      'pq-row',
      words(id, [name, ...held.map(it => it.said), note?.text, note?.sub]),
      place(card.left + 3, middles[i], card.right - card.left - 6, height - 1),
    );
    const style = (/** @type {{x: number, width: number}} */ {x, width}) =>
      place(x + 1, middles[i], width - 2, height - 2);
    return [
      row,
      held.map(it => (it.id ? pen.part(it.id, 'pq-spot', words(it.id, [name, it.said]), style(it)) : nothing)),
    ];
  });
}
