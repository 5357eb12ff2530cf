/** In a window that is too low for a board, as at 400 %, the logs fill the window while their table has the focus.
 * Under them stand the words of the focused cell. */

import {h, set, svg, text} from '../../core/dom.js';
import {boardShapes} from './draw.js';
import {ABOVE_CARD_EM} from './parts.js';
import {drawShapes} from './shapes.js';
import {HEAD, joined} from './table.js';

/** @import {Board} from '../../lenses/shared/boards/types.js' */
/** @import {LiveTable} from './livetable.js' */

/** In em: the highest window that has a close-up, the height of the words, and the least height of the board without
 * its rows and of each row. */
const LOW_EM = 24,
  WORDS_EM = 2.6,
  FRAME_EM = 3.65,
  ROW_EM = 1.4;

/** Each entry says its command, and also its term where the logs disagree. Pale colours keep its words legible.
 * @param {Board} board @returns {Board} */
function commandsOnly(board) {
  const agree = (/** @type {string} */ key) => new Set(board.rows.flatMap(({cells}) => cells[key]?.sub ?? [])).size < 2;
  const rows = board.rows.map(({note, timer, ...row}) => {
    const cells = Object.entries(row.cells).map(([key, cell]) => [
      key,
      {...cell, isFaded: cell.look === 'solid', ...(agree(key) && {sub: '', brief: cell.text})},
    ]);
    return {...row, title: '', sub: '', brief: '', cells: Object.fromEntries(cells)};
  });
  const columns = board.columns.map(column => ({...column, title: column.short || column.title, foot: undefined}));
  return {...board, rows, columns, isCloseUp: true, notes: undefined, remark: undefined};
}

/** The focused cell's words, after those of its row and column. @param {LiveTable} table */
function focusedWords({table: {rows, columns, cells}, cursor: {row, column}}) {
  const [i, k] = [rows.indexOf(row), columns.indexOf(column)];
  const place = joined(
    row !== HEAD && column !== HEAD && cells[i]?.[0],
    row !== HEAD && column !== HEAD && cells[0][k],
  );
  return [place, cells[i]?.[k]].filter(Boolean).join(' · ');
}

export class CloseUp {
  /** @param {HTMLElement} root holds the board's text form, whose outline then lies on the close-up */
  constructor(root) {
    this.root = root;
    this.picture = svg('svg', {class: 'board stage-svg', 'aria-hidden': 'true'});
    this.words = h('p', {'aria-hidden': 'true'});
    root.addEventListener('keydown', ({key, target}) => {
      if (key === 'Escape' && root.popover) /** @type {HTMLElement} */ (target).blur();
    });
  }

  /** @param {Board} given @param {LiveTable} table @param {import('../../types.js').I18n} i18n
   * @returns {{board: Board, grid: import('./grid.js').Grid}|null} what is drawn, if this window has a close-up */
  draw(given, table, i18n) {
    const type = parseFloat(getComputedStyle(this.root).getPropertyValue('--stage-type')) || 16;
    const [width, height] = [document.documentElement.clientWidth, innerHeight - WORDS_EM * type];
    const fits = innerHeight <= LOW_EM * type && height >= (FRAME_EM + ROW_EM * given.rows.length) * type;
    if (given.kind !== 'logs' || !fits || !this.root.showPopover) return this.close();
    const board = commandsOnly(given);
    const area = {left: 0, right: width - 4, top: -ABOVE_CARD_EM * type, bottom: height};
    const {grid, shapes} = boardShapes(board, area, type, i18n);
    set(this.picture, {width, height});
    drawShapes(this.picture, shapes, false);
    text(this.words, focusedWords(table));
    this.words.style.cssText = `position: absolute; inset: ${height}px 8px 0; margin: 0; font-size: ${type}px; line-height: 1.2`;
    this.open();
    return {board, grid};
  }

  /** As a popover it lies over the whole page, wherever its stage is. */
  open() {
    const {root} = this;
    if (root.popover) return;
    root.prepend(this.picture, this.words);
    root.style.cssText =
      'width: 100%; height: 100%; padding: 0; border: 0; color: var(--ink); background: var(--surface)';
    root.popover = 'manual';
    root.showPopover();
  }

  close() {
    const {root} = this;
    if (!root.popover) return null;
    root.popover = null;
    root.style.cssText = '';
    this.picture.remove();
    this.words.remove();
    return null;
  }
}
