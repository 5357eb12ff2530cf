/** All shapes of a board, as a pure function of its data and its area. */

import {columnShapes, earlierShapes, footShapes, noteShapes} from './cells.js';
import {foldShapes, withDigest, withoutCompactedColumns} from './folds.js';
import {gridOf} from './grid.js';
import {cutShapes, headShapes} from './heads.js';
import {painters} from './painters.js';

/** @import {Board, BoardCell} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */

/** What a kind of board draws besides rows and columns. @param {Board} board @param {Grid} grid
 * @param {import('../../types.js').I18n} i18n @returns {(Shape|null)[]} */
function kindShapes(board, grid, i18n) {
  if (board.kind === 'lanes') return painters.laneShapes(board, grid, i18n);
  return board.kind === 'replicas' ? painters.replicaShapes(board, grid) : [];
}

/** A board that is narrower, as at 400 %, would have room for only one entry of a log. */
const NARROW_EM = 24.5;

/** Logs without their rows' terms, and with "x=1 · 2" for "x=1 · term 2". In an election those terms and the notes matter more.
 * @param {Board} board @returns {Board} */
function narrowed(board) {
  if (board.kind !== 'logs' || board.whole || board.isCloseUp || board.notes || board.columns.length < 2) return board;
  const shorter = (/** @type {BoardCell} */ cell) => {
    const brief = cell.brief?.replace(/ · \D+ (\d\S*)$/, ' · $1');
    return {...cell, brief};
  };
  const rows = board.rows.map(row => ({
    ...row,
    cells: Object.fromEntries(Object.entries(row.cells).map(([key, cell]) => [key, shorter(cell)])),
  }));
  return {...board, rows, isSqueezed: true, leastEm: 4.2};
}

/** Returns a horizontal line for each empty row of the enlarged board (the close-up). That board has no background, so nothing
 * else would mark the row. @param {Grid} grid @returns {Shape} */
function closeUpLines({disc, r, type, rows, card, columns, folds}) {
  const isFilled = (/** @type {Grid['rows'][0]} */ {row}) =>
    row.earlier || (columns.length ? columns.some(at => row.cells[at.column.key]) : folds[0]?.counts[row.id]);
  const lines = rows.filter(one => !isFilled(one));
  return [
    'g',
    {key: 'close-up', class: 'close-up'},
    ['path', {class: 'lane', d: lines.map(({y}) => `M${disc + r + 0.5 * type} ${y}H${card.right}`).join('')}],
  ];
}

/** A gap is put into words, unless its line says something about the run.
 * @param {Board} board @param {import('../../types.js').I18n} i18n @returns {Board} */
const withGapRemark = (board, i18n) =>
  board.hasGap && (!board.remark || board.remark.isKey)
    ? {...board, remark: {text: i18n.t('stage.board.gap'), tone: 'muted'}}
    : board;

/** A torn edge, where the history that the page has begins. @param {Grid} grid @returns {Shape} */
function gapShape({free, middles, height, bottom, type}) {
  const [top, tooth] = [middles[0] - height / 2, type / 3];
  const teeth = `l${tooth} ${tooth}l${-tooth} ${tooth}`.repeat((bottom - top) / (2 * tooth));
  return ['path', {key: 'gap', class: 'board-gap', d: `M${free.left - tooth} ${top}${teeth}`}];
}

/** @param {Board} given whose rows have their heads (heads.js) @param {import('./parts.js').Area} area @param {number} type
 * @param {import('../../types.js').I18n} i18n @param {boolean} [hasDiscs] @returns {{grid: Grid, shapes: Shape[], controls: (Shape|null)[]}} */
export function boardShapes(given, area, type, i18n, hasDiscs = true) {
  const marked = withGapRemark(withoutCompactedColumns(given), i18n);
  const plain = area.right - area.left < NARROW_EM * type ? narrowed(marked) : marked;
  const plainGrid = gridOf(plain, area, type);
  const board = withDigest(
    plain,
    plainGrid.columns.map(({column}) => column),
  );
  const grid = board === plain ? plainGrid : gridOf(board, area, type);
  const {left, right, top, bottom} = grid.card;
  const card = {class: 'card', x: left, y: top, width: right - left, height: bottom - top, rx: 0.8 * type};
  const painted = kindShapes(board, grid, i18n);
  const controls = painted.filter(shape => shape?.[1]['data-action']);
  /** @type {Shape[]} */
  const shapes = [
    board.isCloseUp ? closeUpLines(grid) : ['rect', card],
    ['g', {}, ...columnShapes(grid, board)],
    ['g', {}, ...foldShapes(grid)],
    ['g', {}, ...cutShapes(grid)],
    ['g', {}, ...headShapes(grid, i18n, hasDiscs)],
    ['g', {}, ...noteShapes(board, grid)],
    ['g', {}, ...(board.kind === 'replicas' ? [] : footShapes(board, grid))],
    ['g', {class: 'board-earlier'}, ...earlierShapes(grid)],
    ['g', {}, ...painted.filter(shape => !controls.includes(shape))],
  ];
  if (board.hasGap) shapes.push(gapShape(grid));
  return {grid, shapes, controls};
}
