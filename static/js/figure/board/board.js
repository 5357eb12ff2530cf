/** The board of a stage and its strip of phases: asks the lens about the shown moment, draws the answer, and
 * keeps its text form in step. */

import {isAnnouncing} from '../../core/announcer.js';
import {svg} from '../../core/dom.js';
import {MOST_COLUMNS} from '../../lenses/shared/boards/logs.js';
import {Moment} from '../../lenses/shared/boards/moment.js';
import {slotsOf} from '../../lenses/shipped/slots.js';
import {isNamed, namesNotes, phasesIn} from './names.js';
import {CloseUp} from './closeup.js';
import {boardShapes} from './draw.js';
import {Following} from './following.js';
import {boardForShot} from './for-shot.js';
import {withHead} from './heads.js';
import {phaseShapes} from './phases.js';
import {drawShapes} from './shapes.js';
import {BoardText} from './text.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Parts} from './parts.js' */

/** While time runs, the text form is written at most once in this many wall ms. */
const TEXT_INTERVAL_MS = 2000;
/** A summary compares at most this many positions of the logs. */
const SUMMED_COLUMNS = 500;
/** To close a gap, a page fetches the history up to this many events back. */
const MOST_FETCHED_EVENTS = 8000;

/** @param {import('../../lenses/shared/boards/types.js').Board} board */
const withoutControls = ({advice, ...board}) => ({
  ...board,
  columns: board.columns.map(({controls, ...column}) => column),
  rows: board.rows.map(({controls, ...row}) => row),
});

export class BoardFigure {
  /** @param {Element} picture the stage's SVG @param {HTMLElement} root @param {Ctx} ctx
   * @param {{open: (id: string) => void, readingOf: typeof import('../stage/reading.js').readingOf}} stage opens a node's
   *   menu, and puts all that it shows into words */
  constructor(picture, root, ctx, {open, readingOf}) {
    this.readingOf = readingOf;
    this.ctx = ctx;
    this.root = svg('g', {class: 'board', 'aria-hidden': 'true'}, picture);
    this.controls = svg('g', {class: 'board'}, picture);
    for (const kind of ['click', 'keydown'])
      this.controls.addEventListener(kind, (/** @type {KeyboardEvent} */ e) => this.press(e));
    this.text = new BoardText({moved: () => this.follow(), pressed: row => this.isNode(row) && open(row)});
    this.closeUp = new CloseUp(this.text.root);
    root.append(this.closeUp.root);
    this.text.root.addEventListener('focusout', () => setTimeout(() => this.drawAgain()));
    /** The key of the column that somebody reads in the table, which stays on the board; or ''. */
    this.held = '';
    /** @type {{shown: Shown, parts: Parts, type: number, found: ReturnType<BoardFigure['read']>}|null} */ this.last =
      null;
    /** @type {ReturnType<typeof setTimeout>|undefined} */ this.writing = undefined;
    this.isWriting = false;
    this.following = new Following();
    /** @type {import('./grid.js').Grid|null} */ this.grid = null;
    /** What was drawn last, and where. */
    this.drawn = '';
  }

  /** The board of a moment, and what is followed. @param {Shown} shown @param {boolean} [isWhole] with all of long logs */
  read({view, time, playing}, isWhole = false) {
    const {lens, i18n, store, playhead, shot} = this.ctx;
    if (!view || !lens.board) return null;
    const moment = new Moment(view, lens, time, i18n, store);
    if (this.held && !this.hasReader) this.held = '';
    if (isWhole) moment.mostColumns = SUMMED_COLUMNS;
    // A long log moves along with its reader, who always has one more column to the left.
    else if (Number(this.held)) moment.upTo = Math.max(MOST_COLUMNS, Number(this.held) + MOST_COLUMNS - 2);
    const first = shot?.since === undefined ? null : store.viewAt(shot.since);
    const start = (moment.start = first && new Moment(first, lens, first.time, i18n, store));
    const clients = shot?.focus.flatMap(([kind, names]) => (kind === 'client' ? names : []));
    const isRunning = playing || playhead.isRead;
    const {client, txn: named} = shot ?? {};
    const told = client ? [client] : [];
    const {operation, isPale} = this.following.choose(moment, playhead.wall(), isRunning, start, clients, told, named);
    const whole = lens.board(moment, isPale ? null : operation);
    if (whole.hasGap) store.needExcerpt?.(lens, moment.missing);
    if (whole.hasGap && moment.missing >= Math.max(store.oldest, view.seq - MOST_FETCHED_EVENTS))
      store.ensure(moment.missing);
    const board =
      whole.kind !== 'replicas' || this.ctx.actions?.enabled('board.play') === true ? whole : withoutControls(whole);
    const isHeld = board.columns.some(({key}) => key === this.held);
    const columns = board.columns.map(column =>
      (isHeld ? column.key === this.held : isNamed(shot, column)) ? {...column, named: true} : column,
    );
    const rows = board.rows.map(row => withHead(row, view, this.ctx));
    const areNotesNamed = shot?.topics && namesNotes(shot, rows);
    const slots = shot?.isStep && operation && !isPale ? slotsOf(moment, operation) : null;
    return {operation, isPale, slots, board: {...board, columns, rows, areNotesNamed}};
  }

  /** @param {Shown} shown @param {Parts} parts @param {number} type @param {boolean} moves whether changes are seen to happen */
  draw(shown, parts, type, moves) {
    this.last = {shown, parts, type, found: this.read(shown)};
    this.drawPicture(this.last, moves);
    if (!shown.playing) this.write();
    else if (!this.text.root.closest('[inert]'))
      this.writing ??= setTimeout(() => this.writeWhenQuiet(), TEXT_INTERVAL_MS);
  }

  /** @param {NonNullable<BoardFigure['last']>} last @param {boolean} moves */
  drawPicture({found, parts: {board: area, ring}, type}, moves) {
    const {i18n, shot} = this.ctx;
    const board = found && area && boardForShot(found.board, shot, i18n, Boolean(ring));
    const phases =
      found && area && shot?.hasPhases !== false
        ? phaseShapes(found.operation, found.isPale, area, type, phasesIn(shot?.outlined ?? []))
        : null;
    const drawn = JSON.stringify([board, phases, area, type, i18n.lang(), i18n.extent]);
    if (drawn === this.drawn) return;
    this.drawn = drawn;
    if (!board || !area) {
      this.grid = null;
      drawShapes(this.controls, [], false);
      return drawShapes(this.root, [], false);
    }
    const {grid, shapes, controls} = boardShapes(board, area, type, i18n, Boolean(ring));
    this.grid = grid;
    drawShapes(this.controls, controls, false);
    drawShapes(this.root, [...shapes, phases], moves);
  }

  writeWhenQuiet() {
    if (isAnnouncing()) this.writing = setTimeout(() => this.write(), TEXT_INTERVAL_MS / 2);
    else this.write();
  }

  /** Brings the text form up to the last picture. */
  write() {
    const {ctx, text, last} = this;
    clearTimeout(this.writing);
    this.writing = undefined;
    if (!last?.shown.view || this.isWriting) return;
    const {shown, found} = last;
    const reading = this.readingOf(ctx, {...shown, view: last.shown.view}, found, this.held);
    this.isWriting = true; // it may move the focus, which asks for this again
    text.update(reading, ctx.i18n.t('stage.table.help'));
    this.isWriting = false;
    text.showFocus(this.drawnForReader(ctx.shot?.hidden.includes('board') ? undefined : found?.board, last.type));
  }

  /** The drawing on which the focused cell is outlined: a close-up, or else the stage's board.
   * @param {import('../../lenses/shared/boards/types.js').Board|undefined} board @param {number} type */
  drawnForReader(board, type) {
    const {ctx, grid, closeUp} = this;
    const {table} = this.text;
    const near = board && table.hasFocus ? closeUp.draw(board, table, type, ctx.i18n) : closeUp.close();
    if (near) return near;
    return board && grid ? {board: {...board, isBrief: ctx.shot?.board === 'brief'}, grid} : null;
  }

  /** For a stage that is only looked at: its text form without a tab stop, to be put where screen readers find it. */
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
    return Boolean(this.last?.shown.view?.nodes[row]);
  }

  /** The focus has come to a cell. As in the ring, that selects its node. */
  follow() {
    const {table} = this.text;
    const {row, column} = table.cursor;
    this.held = column;
    if (this.isWriting) return;
    if (this.isNode(row)) this.ctx.selection.set({node: row});
    this.drawAgain();
    table.cellAt(table.cursor)?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  }

  /** Whether somebody is in the table, or in a menu that will give the focus back to it. */
  get hasReader() {
    return this.text.table.hasFocus || Boolean(document.activeElement?.closest('.menu'));
  }

  /** After a menu. @returns {boolean} whether that was opened in the table, whose cell now has the focus again */
  takeFocusBack() {
    const {table} = this.text;
    if (this.held) table.cellAt(table.cursor)?.focus({preventScroll: true});
    return table.hasFocus;
  }

  drawAgain() {
    if (!this.last) return;
    this.last.found = this.read(this.last.shown);
    this.drawPicture(this.last, false);
    this.write();
  }

  /** A click on a control, or Enter or Space. @param {any} e */
  press(e) {
    const {action, target} = e.target.closest('[data-action]')?.dataset ?? {};
    if (!action || (e.key && e.key !== 'Enter' && e.key !== ' ')) return;
    e.preventDefault();
    e.stopPropagation();
    const move = JSON.parse(target);
    if (move && !e.repeat) this.ctx.actions.run(action, move);
  }

  /** The key of the column in which a point is, or ''. @param {number} x */
  columnAt(x) {
    return this.grid?.columns.find(one => x >= one.x && x < one.x + one.width)?.column.key ?? '';
  }

  /** The node in whose row a point is, or ''. @param {number} x @param {number} y */
  rowAt(x, y) {
    const {grid} = this;
    if (!grid || x < grid.card.left || x > grid.card.right) return '';
    return grid.rows.find(one => Math.abs(one.y - y) <= one.height / 2)?.row.id ?? '';
  }
}
