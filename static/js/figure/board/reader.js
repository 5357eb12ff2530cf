/** Presents a stage's board as text for screen readers. It asks the protocol's lens for the board at the displayed time, and
 * keeps an HTML table and some lists up to date. */

import {isAnnouncing} from '../../core/announcer.js';
import {h} from '../../core/dom.js';
import {MOST_COLUMNS} from '../../lenses/shared/boards/logs.js';
import {Moment} from '../../lenses/shared/boards/moment.js';
import {Following} from './following.js';
import {withHead} from './headed.js';
import {BoardText} from './text.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Board} from '../../lenses/shared/boards/types.js' */
/** Selects what the board shows: the request of `client`, the transaction `txn`, or, in a lesson's step, what has happened
 * since the event numbered `since`.
 * @typedef {{client?: string, txn?: string, since?: number, focus?: import('../stage/direction.js').Objects}} Followed */
/**
 * @typedef {object} Options
 * @property {(id: string) => void} open opens a node's menu
 * @property {() => Followed} followed
 * @property {typeof import('../stage/reading.js').readingOf} readingOf puts all that the stage shows into words
 */

/** While the simulation is playing, the text for screen readers is updated at most once in this much wall time. */
const TEXT_INTERVAL_MS = 2000;
/** The summary for screen readers compares at most this many positions of the logs. */
const SUMMED_COLUMNS = 500;
/** If the board needs events that the page has not loaded, the page fetches them, up to this many events back. */
const MOST_FETCHED_EVENTS = 8000;

export class BoardReader {
  /** @param {Ctx} ctx @param {Options} options */
  constructor(ctx, {open, followed, readingOf}) {
    this.ctx = ctx;
    this.followed = followed;
    this.readingOf = readingOf;
    this.text = new BoardText({moved: () => this.follow(), pressed: row => this.isNode(row) && open(row)});
    this.text.root.addEventListener('focusout', () => setTimeout(() => this.drawAgain()));
    this.text.root.addEventListener('focusin', () => this.loadCloseUp());
    /** The element that a stage adds to its page. It holds the text for screen readers, and the enlarged board (the close-up)
     * while that is open. */
    this.holder = h('div', {class: 'board-close-up'}, [this.text.root]);
    /** @type {import('./closeup.js').CloseUp|undefined} */ this.closeUp = undefined;
    /** The key of the table's column that the user is reading, or ''. That column is kept on the board. */
    this.held = '';
    /** The moment on the stage. @type {Shown|null} */ this.shown = null;
    /** The latest result of `read`. @type {{found: ReturnType<BoardReader['read']>}|null} */
    this.last = null;
    /** @type {ReturnType<typeof setTimeout>|undefined} */ this.writing = undefined;
    this.isWriting = false;
    this.following = new Following();
  }

  /** Returns the board of a moment and the request or election that it shows, or null if there is no board.
   * @param {Shown} shown @param {boolean} [isWhole] whether to include up to `SUMMED_COLUMNS` positions of long logs */
  read({view, time, playing}, isWhole = false) {
    const {lens, i18n, store, playhead} = this.ctx;
    if (!view || !lens.board) return null;
    const {client, txn, since, focus} = this.followed();
    const moment = new Moment(view, lens, time, i18n, store);
    if (this.held && !this.hasReader) this.held = '';
    if (isWhole) moment.mostColumns = SUMMED_COLUMNS;
    // Shift the visible part of a long log with the focused column, so that there is always one more column to its left.
    else if (Number(this.held)) moment.upTo = Math.max(MOST_COLUMNS, Number(this.held) + MOST_COLUMNS - 2);
    const first = since === undefined ? null : store.viewAt(since);
    const start = (moment.start = first && new Moment(first, lens, first.time, i18n, store));
    const clients = focus?.flatMap(([kind, names]) => (kind === 'client' ? names : []));
    const isRunning = playing || playhead.isRead;
    const told = client ? [client] : [];
    const {operation, isPale} = this.following.choose(moment, playhead.wall(), isRunning, start, clients, told, txn);
    const board = lens.board(moment, isPale ? null : operation);
    if (board.hasGap) store.needExcerpt?.(lens, moment.missing);
    if (board.hasGap && moment.missing >= Math.max(store.oldest, view.seq - MOST_FETCHED_EVENTS))
      store.ensure(moment.missing);
    const rows = board.rows.map(row => withHead(row, view, this.ctx));
    return {moment, operation, isPale, board: /** @type {Board} */ ({...board, rows})};
  }

  /** Called when the stage shows another moment. Updates the text for screen readers: at once if the simulation is paused, and
   * otherwise after a delay. @param {Shown} shown */
  update(shown) {
    this.shown = shown;
    if (!shown.playing) this.write();
    else if (!this.text.root.closest('[inert]'))
      this.writing ??= setTimeout(() => this.writeWhenQuiet(), TEXT_INTERVAL_MS);
  }

  writeWhenQuiet() {
    if (isAnnouncing()) this.writing = setTimeout(() => this.write(), TEXT_INTERVAL_MS / 2);
    else this.write();
  }

  /** @param {Shown} shown */
  readLast(shown) {
    return (this.last = {found: this.read(shown)}).found;
  }

  /** Updates the text for screen readers to match the moment that the stage shows. */
  write() {
    const {ctx, text, shown} = this;
    clearTimeout(this.writing);
    this.writing = undefined;
    if (!shown?.view || this.isWriting) return;
    const reading = this.readingOf(ctx, {...shown, view: shown.view}, this.readLast(shown), this.held);
    this.isWriting = true; // the update may move the focus, which would call `write` again
    text.update(reading, ctx.i18n.t('stage.table.help'));
    this.isWriting = false;
    text.showFocus(this.drawnForReader());
  }

  /** Returns the drawn board on which to outline the focused cell. If it returns null, the table itself is made visible.
   * @returns {Parameters<BoardText['showFocus']>[0]} */
  drawnForReader() {
    return this.drawCloseUp(this.last?.found?.board);
  }

  /** Loads the code for the close-up, an enlarged board that fills the window when the window is too short for a normal board.
   * The ring draws no board, so this code is fetched only when the keyboard focus enters the table. */
  async loadCloseUp() {
    if (this.closeUp) return;
    const loaded = await import('./closeup.js').catch(() => null); // if that fails, the table itself is shown
    if (!loaded) return;
    this.closeUp ??= new loaded.CloseUp(this.holder);
    this.drawAgain();
  }

  /** @param {Board|undefined} board @returns {Parameters<BoardText['showFocus']>[0]} what is drawn, if the close-up is open */
  drawCloseUp(board) {
    const {closeUp, text, ctx} = this;
    if (!closeUp) return null;
    return board && text.table.hasFocus ? closeUp.draw(board, text.table, ctx.i18n) : closeUp.close();
  }

  /** Returns the screen readers' text without a tab stop, for a stage that is not interactive. The caller inserts it into the
   * page. */
  textApart() {
    if (this.text.table.on) {
      this.text.root.remove();
      this.text = new BoardText();
      this.write();
    }
    return this.text.root;
  }

  /** @param {string} row */
  isNode(row) {
    return Boolean(this.shown?.view?.nodes[row]);
  }

  /** Called when the focus moves to a cell of the table. Selects the cell's node, as focusing a node in the ring does. */
  follow() {
    const {table} = this.text;
    const {row, column} = table.cursor;
    this.held = column;
    if (this.isWriting) return;
    if (this.isNode(row)) this.ctx.selection.set({node: row});
    this.drawAgain();
    table.cellAt(table.cursor)?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  }

  /** Whether the focus is in the table, or in a menu, which may give it back to the table. */
  get hasReader() {
    return this.text.table.hasFocus || Boolean(document.activeElement?.closest('.menu'));
  }

  /** Gives the focus back to the table's cell after a menu has closed, if the menu was opened there.
   * @returns {boolean} whether the table has the focus */
  takeFocusBack() {
    const {table} = this.text;
    if (this.held) table.cellAt(table.cursor)?.focus({preventScroll: true});
    return table.hasFocus;
  }

  drawAgain() {
    this.write();
  }

  remove() {
    clearTimeout(this.writing);
    this.shown = null;
  }
}
