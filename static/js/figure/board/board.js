/** Draws a stage's board (the table of the servers' state) and the strip that shows a request's phases. The version for screen
 * readers is in reader.js. */

import {svg} from '../../core/dom.js';
import {isNamed, namesNotes, phasesIn} from './names.js';
import {boardShapes} from './draw.js';
import {withLitCells} from './lighting.js';
import {phaseShapes} from './phases.js';
import {BoardReader} from './reader.js';
import {drawShapes} from './shapes.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Parts} from './parts.js' */

/** @param {import('../../lenses/shared/boards/types.js').Board} board */
const withoutControls = board => ({
  ...board,
  columns: board.columns.map(({controls, ...column}) => column),
  rows: board.rows.map(({controls, ...row}) => row),
});

export class BoardFigure extends BoardReader {
  /** @param {Element} picture the stage's SVG @param {HTMLElement} root @param {Ctx} ctx
   * @param {Omit<import('./reader.js').Options, 'followed'>} options */
  constructor(picture, root, ctx, options) {
    super(ctx, {...options, followed: () => ctx.shot ?? {}});
    this.root = svg('g', {class: 'board', 'aria-hidden': 'true'}, picture);
    this.controls = svg('g', {class: 'board'}, picture);
    for (const kind of ['click', 'keydown'])
      this.controls.addEventListener(kind, (/** @type {KeyboardEvent} */ e) => this.press(e));
    root.append(this.holder);
    /** The arguments of the last `draw`, kept so that the board can be drawn again.
     * @type {{shown: Shown, parts: Parts, type: number}|null} */
    this.placed = null;
    /** @type {import('./grid.js').Grid|null} */ this.grid = null;
    /** What was drawn last, and where. */
    this.drawn = '';
  }

  /** Returns the board as `BoardReader` does, and adds what only the drawing needs: which columns and notes the sentence
   * points at. @param {Shown} shown @param {boolean} [isWhole] */
  read(shown, isWhole) {
    const found = super.read(shown, isWhole);
    if (!found) return null;
    const {shot, actions} = this.ctx;
    const {board: whole} = found;
    const board = whole.kind !== 'replicas' || actions?.enabled('board.play') === true ? whole : withoutControls(whole);
    const isHeld = board.columns.some(({key}) => key === this.held);
    const columns = board.columns.map(column =>
      (isHeld ? column.key === this.held : isNamed(shot, column)) ? {...column, named: true} : column,
    );
    const areNotesNamed = shot?.since === undefined ? undefined : namesNotes(shot.outlined);
    return {...found, board: {...board, columns, areNotesNamed}};
  }

  /** Returns the board that `drawPicture` has already read, instead of reading it again. */
  readLast() {
    return this.last?.found ?? null;
  }

  /** @param {Shown} shown @param {Parts} parts @param {number} type @param {boolean} moves whether changes are seen to happen */
  draw(shown, parts, type, moves) {
    this.placed = {shown, parts, type};
    this.drawPicture(this.placed, moves);
    this.update(shown);
  }

  /** @param {NonNullable<BoardFigure['placed']>} placed @param {boolean} moves */
  drawPicture({shown, parts: {board: area, ring}, type}, moves) {
    const found = this.read(shown);
    this.last = {found};
    const {i18n, shot} = this.ctx;
    const board = found && area && (shot ? withLitCells(found.board, shot) : found.board);
    const phases =
      found && area ? phaseShapes(found.operation, found.isPale, area, type, phasesIn(shot?.outlined ?? [])) : null;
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

  /** Returns the drawn board on which to outline the cell that has the keyboard focus: the enlarged board (the close-up) if
   * that is open, and otherwise the stage's own board. */
  drawnForReader() {
    const {ctx, grid, last} = this;
    const board = ctx.shot?.hidden.includes('board') ? undefined : last?.found?.board;
    const near = this.drawCloseUp(board);
    if (near) return near;
    return board && grid ? {board, grid} : null;
  }

  drawAgain() {
    if (!this.placed) return;
    this.drawPicture(this.placed, false);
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
