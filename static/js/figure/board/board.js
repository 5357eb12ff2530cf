/** The board of a stage and its strip of phases: asks the lens about the shown moment, and draws the answer. */

import {h, hide, replace, svg} from '../../core/dom.js';
import {Moment} from '../../lenses/boards/moment.js';
import {isNamed} from './names.js';
import {boardShapes} from './draw.js';
import {Following} from './following.js';
import {withHead} from './heads.js';
import {phaseShapes} from './phases.js';
import {drawShapes} from './shapes.js';
import {captionOf, tableOf, tableRows} from './table.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Parts} from './parts.js' */

/** @param {import('../../lenses/boards/types.js').Board} board */
const withoutControls = board => ({
  ...board,
  columns: board.columns.map(({controls, ...column}) => column),
  rows: board.rows.map(({controls, ...row}) => row),
});

export class BoardFigure {
  /** @param {Element} picture the stage's SVG @param {HTMLElement} root @param {Ctx} ctx */
  constructor(picture, root, ctx) {
    this.ctx = ctx;
    this.root = svg('g', {class: 'board', 'aria-hidden': 'true'}, picture);
    this.controls = svg('g', {class: 'board'}, picture);
    for (const kind of ['click', 'keydown'])
      this.controls.addEventListener(kind, (/** @type {KeyboardEvent} */ e) => this.press(e));
    this.table = h('table');
    this.spoken = h('div', {class: 'hidden'}, [this.table]);
    root.append(this.spoken);
    this.following = new Following();
    /** @type {import('./grid.js').Grid|null} */ this.grid = null;
    /** What was drawn last, and where. */
    this.drawn = '';
  }

  /** The board of a moment, and what is followed. @param {Shown} shown */
  read({view, time, playing}) {
    const {lens, i18n, store, playhead, direction} = this.ctx;
    if (!view || !lens.board) return null;
    const moment = new Moment(view, lens, time, i18n, store);
    const first = direction?.since === undefined ? null : store.viewAt(direction.since);
    const start = first && new Moment(first, lens, first.time, i18n, store);
    const clients = direction?.focus.flatMap(([kind, names]) => (kind === 'client' ? names : []));
    const isRunning = playing || playhead.isRead;
    const {operation, isPale} = this.following.choose(moment, playhead.wall(), isRunning, start, clients);
    const whole = lens.board(moment, isPale ? null : operation);
    const board =
      whole.kind !== 'replicas' || this.ctx.actions?.enabled('board.play') === true ? whole : withoutControls(whole);
    const columns = board.columns.map(column => (isNamed(direction, column) ? {...column, named: true} : column));
    const rows = board.rows.map(row => withHead(row, view, this.ctx));
    return {operation, isPale, board: {...board, columns, rows}};
  }

  /** @param {Shown} shown @param {Parts} parts @param {number} type @param {boolean} moves whether changes are seen to happen */
  draw(shown, {board: area, ring}, type, moves) {
    const {i18n} = this.ctx;
    const found = this.read(shown);
    const drawn = JSON.stringify([found, area, type, i18n.lang(), i18n.extent]);
    if (drawn === this.drawn) return;
    this.drawn = drawn;
    hide(this.spoken, !found);
    if (found) {
      const [caption, cells] = [captionOf(found.board, found.operation, i18n.t), tableOf(found.board, i18n.t)];
      replace(this.table, `${caption}${cells}`, () => tableRows(caption, cells));
    }
    if (!found || !area) {
      this.grid = null;
      drawShapes(this.controls, [], false);
      return drawShapes(this.root, [], false);
    }
    const {grid, shapes, controls} = boardShapes(found.board, area, type, i18n, Boolean(ring));
    this.grid = grid;
    drawShapes(this.controls, controls, false);
    drawShapes(this.root, [...shapes, phaseShapes(found.operation, found.isPale, area, type)], moves);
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

  /** The node in whose row a point is, or ''. @param {number} x @param {number} y */
  rowAt(x, y) {
    const {grid} = this;
    if (!grid || x < grid.card.left || x > grid.card.right) return '';
    return grid.rows.find(one => Math.abs(one.y - y) <= one.height / 2)?.row.id ?? '';
  }
}
