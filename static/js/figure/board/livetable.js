/** A table that changes while it is read: a cell keeps its element for as long as its row and column exist, so a screen
 * reader keeps its place. It can be a grid with one tab stop, in which the arrow keys move. */

import {h, set, text} from '../../core/dom.js';
import {HEAD} from './table.js';

/** @import {Table} from './table.js' */
/** The keys of a cell. @typedef {{row: string, column: string}} Place */

/** Rows and columns by which a key moves. @type {Record<string, number[]>} */
const MOVES = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
  '^Home': [-Infinity, -Infinity],
  '^End': [Infinity, Infinity],
};

/** @param {string[]} keys @param {number} index */
const nearest = (keys, index) => keys[Math.max(0, Math.min(keys.length - 1, index))];

/** One child for each key, in their order. Children that stay are not moved, which would drop the focus.
 * @param {HTMLElement} parent @param {Map<string, HTMLElement>} known @param {string[]} keys
 * @param {(key: string) => HTMLElement} make @returns {HTMLElement[]} those that have no key any more, still in place */
function arrange(parent, known, keys, make) {
  /** @type {HTMLElement|null} */ let next = null;
  for (const key of [...keys].reverse()) {
    if (!known.has(key)) {
      const el = make(key);
      known.set(key, el);
      parent.insertBefore(el, next);
    }
    next = known.get(key) ?? null;
  }
  const gone = [...known].filter(([key]) => !keys.includes(key));
  for (const [key] of gone) known.delete(key);
  return gone.map(([, el]) => el);
}

/** Whether the keys that both lists have are in the same order. @param {string[]} before @param {string[]} now */
const keepsOrder = (before, now) =>
  String(before.filter(key => now.includes(key))) === String(now.filter(key => before.includes(key)));

export class LiveTable {
  /** @param {{moved: () => void, pressed: (row: string) => void}} [on] with it, the table is a grid */
  constructor(on) {
    this.on = on;
    this.caption = h('caption');
    this.body = h('tbody');
    this.root = h('table', {role: on && 'grid', 'aria-readonly': on && 'true'}, [this.caption, this.body]);
    /** @type {Table} */ this.table = {rows: [], columns: [], cells: []};
    /** @type {Map<string, HTMLElement>} */ this.rows = new Map();
    /** @type {WeakMap<HTMLElement, Map<string, HTMLElement>>} */ this.cells = new WeakMap();
    /** @type {WeakMap<EventTarget, Place>} */ this.places = new WeakMap();
    /** The tab stop. @type {Place} */ this.cursor = {row: '', column: HEAD};
    if (!on) return;
    this.root.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => this.key(e));
    this.root.addEventListener('focusin', (/** @type {Event} */ e) => this.enter(e));
    this.root.addEventListener('click', (/** @type {Event} */ e) => this.press(e));
  }

  /** @param {Place} place */
  cellAt({row, column}) {
    const line = this.rows.get(row);
    return line && this.cells.get(line)?.get(column);
  }

  get hasFocus() {
    return this.places.has(/** @type {EventTarget} */ (document.activeElement));
  }

  /** @param {string} caption @param {Table} table */
  update(caption, table) {
    const [before, {hasFocus}] = [this.table, this];
    this.table = table;
    text(this.caption, caption);
    const isSame = String([before.rows, before.columns]) === String([table.rows, table.columns]);
    const gone = isSame ? [] : this.reshape(before);
    table.rows.forEach((row, i) =>
      table.columns.forEach((column, k) =>
        text(/** @type {Element} */ (this.cellAt({row, column})), table.cells[i][k]),
      ),
    );
    if (!isSame && this.on) this.keepCursor(before, hasFocus);
    for (const el of gone) el.remove();
  }

  /** @param {Table} before @returns {HTMLElement[]} what is removed once the focus has left it */
  reshape(before) {
    const {rows, columns} = this.table;
    const isInOrder = keepsOrder(before.rows, rows) && keepsOrder(before.columns, columns);
    const gone = isInOrder ? [] : arrange(this.body, this.rows, [], () => h('tr'));
    gone.push(...arrange(this.body, this.rows, rows, () => h('tr')));
    for (const [row, line] of this.rows) {
      const cells = this.cells.get(line) ?? new Map();
      this.cells.set(line, cells);
      gone.push(...arrange(line, cells, columns, column => this.makeCell({row, column})));
    }
    return gone;
  }

  /** @param {Place} place */
  makeCell(place) {
    const scope = place.row === HEAD ? 'col' : place.column === HEAD && 'row';
    const cell = h(scope ? 'th' : 'td', {scope});
    if (this.on) set(cell, {tabindex: -1});
    this.places.set(cell, place);
    return cell;
  }

  /** If its row or column has gone, the one that is now in that place takes over. @param {Table} before @param {boolean} hasFocus */
  keepCursor(before, hasFocus) {
    const {rows, columns} = this.table;
    const {row, column} = this.cursor;
    const cell = this.moveTo({
      row: rows.includes(row) ? row : nearest(rows, Math.max(1, before.rows.indexOf(row))),
      column: columns.includes(column) ? column : nearest(columns, before.columns.indexOf(column)),
    });
    if (hasFocus && cell !== document.activeElement) cell?.focus({preventScroll: true});
  }

  /** @param {Place} place */
  moveTo(place) {
    const [from, to] = [this.cellAt(this.cursor), this.cellAt(place)];
    if (from && from !== to) set(from, {tabindex: -1});
    if (to) set(to, {tabindex: 0});
    this.cursor = place;
    return to;
  }

  /** A screen reader's own table keys move the focus too. @param {Event} e */
  enter(e) {
    const place = e.target && this.places.get(e.target);
    if (!place) return;
    this.moveTo(place);
    this.on?.moved();
  }

  /** @param {Event} e */
  press(e) {
    const place = e.target && this.places.get(e.target);
    if (place) this.on?.pressed(place.row);
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const move = MOVES[`${e.ctrlKey ? '^' : ''}${e.key}`];
    if (e.altKey || e.metaKey || e.shiftKey || !(move || e.key === 'Enter')) return;
    e.preventDefault();
    e.stopPropagation(); // elsewhere these keys move time
    if (!move) return this.press(e);
    const {rows, columns} = this.table;
    const row = nearest(rows, rows.indexOf(this.cursor.row) + move[0]);
    const column = nearest(columns, columns.indexOf(this.cursor.column) + move[1]);
    this.cellAt({row, column})?.focus({preventScroll: true});
  }
}
