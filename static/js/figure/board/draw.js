/** All shapes of a board, as a pure function of its data and its area. */

import {columnShapes, earlierShapes, footShapes, noteShapes} from './cells.js';
import {gridOf} from './grid.js';
import {cutShapes, headShapes} from './heads.js';
import {laneShapes} from './lanes.js';
import {replicaShapes} from './replicas.js';

/** @import {Board} from '../../lenses/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */

/** What a kind of board draws besides rows and columns. @type {Record<string, (board: Board, grid: Grid, i18n: import('../../types.js').I18n) => (Shape|null)[]>} */
const PAINTERS = {lanes: laneShapes, replicas: replicaShapes};

/** @param {Board} board whose rows have their heads (heads.js) @param {import('./parts.js').Area} area @param {number} type
 * @param {import('../../types.js').I18n} i18n @param {boolean} [hasDiscs] @returns {{grid: Grid, shapes: Shape[], controls: (Shape|null)[]}} */
export function boardShapes(board, area, type, i18n, hasDiscs = true) {
  const grid = gridOf(board, area, type);
  const {left, right, top, bottom} = grid.card;
  const painted = PAINTERS[board.kind]?.(board, grid, i18n) ?? [];
  const controls = painted.filter(shape => shape?.[1]['data-action']);
  /** @type {Shape[]} */
  const shapes = [
    ['rect', {class: 'card', x: left, y: top, width: right - left, height: bottom - top, rx: 0.8 * type}],
    ['g', {}, ...columnShapes(grid)],
    ['g', {}, ...earlierShapes(grid)],
    ['g', {}, ...cutShapes(grid)],
    ['g', {}, ...headShapes(grid, i18n, hasDiscs)],
    ['g', {}, ...noteShapes(board, grid)],
    ['g', {}, ...(board.kind === 'replicas' ? [] : footShapes(board, grid))],
    ['g', {}, ...painted.filter(shape => !controls.includes(shape))],
  ];
  return {grid, shapes, controls};
}
