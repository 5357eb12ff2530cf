/**
 * A figure's text form on the page. It is hidden from the eye until it has the focus. Then it is an outline around the
 * same cell of the drawn board, or, where none is drawn, a card with the table itself.
 */

import {h, hide, set} from '../../core/dom.js';
import {LiveList} from './livelist.js';
import {LiveTable} from './livetable.js';
import {painters} from './painters.js';
import {FOOT, HEAD, NOTE, STATE, tableRows} from './table.js';

/** @import {Board} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Place} from './livetable.js' */
/** @typedef {{caption: string, table: import('./table.js').Table|null, lists: Record<string, {title: string, lines: string[]}>}} Reading */

/** @type {Record<string, 'ol'|'ul'>} */
const LISTS = {remarks: 'ul', phases: 'ol', lanes: 'ol', sides: 'ul', messages: 'ul'};

/** The left and right edge of a table's column in the drawing: the whole row if it has no place of its own.
 * @param {Board} board @param {Grid} grid @param {string} key */
function edgesOf(board, grid, key) {
  const {card, head, notes} = grid;
  const drawn = board.kind === 'replicas' ? painters.quorumColumns(board, grid) : grid.columns;
  const found = drawn.find(({column}) => column.key === key);
  if (found) return [found.x, found.x + found.width];
  if (key === HEAD) return [card.left + 4, head.x + head.room];
  if (key === STATE && head.room) return [head.x - 4, head.x + head.room];
  return [key === NOTE && notes.room ? notes.x - 4 : card.left + 4, card.right - 4];
}

/** The top and bottom of a table's row in the drawing. @param {Grid} grid @param {string} key */
function heightsOf({card, rows, middles, height, bottom}, key) {
  if (key === FOOT) return [bottom, card.bottom - 3];
  const found = rows.find(({row, others}) => row.id === key || others.includes(key));
  return found ? [found.y - height / 2, found.y + height / 2] : [card.top + 3, middles[0] - height / 2];
}

export class BoardText {
  /** @param {{moved: () => void, pressed: (row: string) => void}} [on] without it, the table is only read */
  constructor(on) {
    this.table = new LiveTable(on);
    this.lists = Object.entries(LISTS).map(([name, tag]) => ({name, list: new LiveList(tag)}));
    this.root = h('div', {class: 'board-text hidden'}, [this.table.root, ...this.lists.map(({list}) => list.root)]);
    this.root.addEventListener('pointerdown', (/** @type {Event} */ e) => e.stopPropagation()); // not for the ring under it
    /** @type {Reading|null} */ this.reading = null;
    /** Where the outline stands, or ''. */
    this.style = '';
  }

  /** @param {Reading} reading @param {string} help how to use the table */
  update(reading, help) {
    const {caption, table, lists} = (this.reading = reading);
    if (this.table.on) set(this.table.root, {'aria-description': help});
    hide(this.table.root, !table);
    if (table) this.table.update(caption, table);
    for (const {name, list} of this.lists) list.update(lists[name].title, lists[name].lines);
  }

  /** Magnifiers follow the focused element, so the unseen cell itself is moved into the outline.
   * @param {{board: Board, grid: Grid}|null} drawn */
  showFocus(drawn) {
    const {root, table} = this;
    const cell = table.hasFocus && table.cellAt(table.cursor);
    root.classList.toggle('hidden', !cell);
    root.classList.toggle('as-outline', Boolean(cell && drawn));
    for (const name of ['card', 'as-card']) root.classList.toggle(name, Boolean(cell && !drawn));
    const style = cell && drawn ? this.outlineStyle(drawn, table.cursor, cell) : '';
    if (style !== this.style) root.style.cssText = this.style = style;
  }

  /** @param {{board: Board, grid: Grid}} drawn @param {Place} place @param {HTMLElement} cell */
  outlineStyle({board, grid}, {row, column}, cell) {
    const [[left, right], [top, bottom]] = [edgesOf(board, grid, column), heightsOf(grid, row)];
    const [width, height] = [right - left, bottom - top];
    const x = (width - cell.offsetWidth) / 2 - cell.offsetLeft;
    const y = (height - cell.offsetHeight) / 2 - cell.offsetTop;
    return `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px; --to-cell: ${x}px ${y}px`;
  }

  /** A copy that stands still, to go beside a still. @returns {HTMLElement} */
  copy() {
    const {caption = '', table} = this.reading ?? {};
    const lists = this.lists.filter(({list}) => !list.root.hidden).map(({list}) => list.root.cloneNode(true));
    return h('div', {class: 'hidden'}, [...(table ? [h('table', {}, tableRows(caption, table.cells))] : []), ...lists]);
  }
}
