/** Which columns of a board are shown where not all fit. The others are folded into marks, which say in each row how
 * many cells they stand for. */

import {textWidth} from '../../core/widths.js';

/** @import {Board, Column} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */
/** @typedef {{column: Column, x: number, width: number}} Placed */
/** Neighbouring columns that are not shown. `counts` has the number of their cells, by row, and `last` is the last one's key.
 * @typedef {{counts: Record<string, number>, last?: string, x: number, width: number}} Fold */

const PADDING_EM = 0.9;
/** A narrower cell has no room for any of its value. */
const LEAST_CELL_EM = 3;

/** @param {number} count */
const foldWords = count => `+${count}`;

/** The columns that fit into `room` with the folds between them, from left to right. At least one column is shown,
 * and all that are needed: those then get narrower. Only a log that has no room for one entry is folded whole.
 * @param {Board} board @param {Placed[]} all @param {number} room @param {number} type @returns {(Placed|Fold)[]} */
export function foldedColumns(board, all, room, type) {
  const widthOf = (/** @type {Placed[]} */ shown) =>
    withFolds(board, all, shown, type).reduce((sum, {width}) => sum + width, 0);
  const ranked = byImportance(board, all);
  let count = ranked.length;
  const least = Math.max(1, ranked.findLastIndex(({column}) => column.isNeeded) + 1);
  while (count > least && widthOf(ranked.slice(0, count)) > room + 0.01) count--;
  const shown = ranked.slice(0, count);
  const excess = count > least ? 0 : Math.max(0, widthOf(shown) - room) / count;
  const isBlank = count === 1 && excess > 0 && shown[0].width - excess < LEAST_CELL_EM * type;
  if (isBlank && board.kind === 'logs') return withFolds(board, all, [], type);
  for (const one of excess ? shown : []) one.width = Math.max(2 * type, one.width - excess);
  return withFolds(board, all, shown, type);
}

/** Without the columns that would only make snapshots wider. A fold that hides a snapshot still counts them.
 * @param {Board} board @returns {Board} */
export function withoutCompactedColumns(board) {
  const columns = board.columns.filter(({key, named, lit}, i) => {
    const holding = board.rows.filter(({cells}) => cells[key]);
    const next = board.columns[i + 1]?.key;
    return (
      named || lit || !holding.length || !holding.every(({cells}) => cells[key].isCompacted && cells[next]?.isCompacted)
    );
  });
  const removed = board.columns.filter(column => !columns.includes(column));
  const rows = board.rows.map(row => {
    const [before, after] = row.unlisted ?? [0, 0];
    /** @type {[number, number]} */ const unlisted = [before + removed.filter(({key}) => row.cells[key]).length, after];
    return {...row, unlisted};
  });
  return {...board, columns, rows};
}

/** The board with its digest as first column, unless the `shown` columns have all that it says. The others fold before it is cut.
 * @param {Board} board @param {Column[]} shown @returns {Board} */
export function withDigest(board, shown) {
  const {digest, columns, rows} = board;
  if (!digest || digest.sources.every(key => shown.some(column => column.key === key))) return board;
  const cellsOf = (/** @type {string} */ id) => digest.cells[id] && {digest: digest.cells[id]};
  return {
    ...board,
    isSqueezed: false,
    columns: [
      {key: 'digest', title: digest.title, named: true, isNeeded: true},
      ...columns.map(column => ({...column, isNeeded: false})),
    ],
    rows: rows.map(row => ({...row, cells: {...row.cells, ...cellsOf(row.id)}})),
  };
}

/** Sorts columns by how much they need to be shown: the `digest` column, columns that the sentence names, the highlighted
 * column, columns marked `isNeeded`, columns with a coloured footer, and then the rest. Ties go to the newest column, or in a
 * table of state to the leftmost. @param {Board} board @param {Placed[]} all */
function byImportance({kind}, all) {
  const rank = (/** @type {Placed} */ {column: {key, named, lit, foot, isNeeded}}) =>
    key === 'digest' ? 5 : named ? 4 : lit ? 3 : isNeeded ? 2 : foot?.ink ? 1 : 0;
  return (kind === 'state' ? [...all] : [...all].reverse()).sort((a, b) => rank(b) - rank(a));
}

/** @param {Board} board @param {Placed[]} all @param {Placed[]} shown @param {number} type @returns {(Placed|Fold)[]} */
function withFolds({rows, kind}, all, shown, type) {
  const kept = all.filter(one => shown.includes(one));
  if (kind === 'lanes') return kept;
  const edges = [-1, ...kept.map(one => all.indexOf(one)), all.length];
  return edges.slice(1).flatMap((to, i) => {
    const hidden = all.slice(edges[i] + 1, to);
    const counts = rows.map(({id, cells, unlisted: [before, after] = [0, 0]}) => {
      if (cells[kept[i]?.column.key]?.isCompacted) return /** @type {const} */ ([id, 0]); // the snapshot has them
      const listed = hidden.filter(({column: {key}}) => cells[key] && cells[key].look !== 'none').length;
      return /** @type {const} */ ([id, listed + (i ? 0 : before) + (i === kept.length ? after : 0)]);
    });
    const most = Math.max(0, ...counts.map(([, count]) => count));
    const width = textWidth(foldWords(most), type) + PADDING_EM * type;
    return [
      ...(most ? [{counts: Object.fromEntries(counts), last: hidden.at(-1)?.column.key, x: 0, width}] : []),
      ...kept.slice(i, i + 1),
    ];
  });
}

/** Whether a row says where its log ends, in place of cells and marks. @param {import('../../lenses/shared/boards/types.js').Row} row
 * @param {Placed[]} columns */
export const endsEarlier = ({earlier, cells}, columns) =>
  Boolean(earlier) && columns.length > 0 && !columns.some(({column}) => cells[column.key]);

/** Each mark is a small stack of cells. @param {Grid} grid @returns {Shape[]} */
export function foldShapes({folds, columns, rows, type}) {
  return folds.flatMap(({counts, x, width}) =>
    rows.flatMap(({row, y, height: pitch}) => {
      const {id} = row;
      if (!counts[id] || endsEarlier(row, columns)) return [];
      const height = Math.min(pitch - 0.5 * type, 1.7 * type);
      const card = {x: x + 0.25 * type, y: y - height / 2, width: width - 0.4 * type, height, rx: 0.3 * type};
      return /** @type {Shape[]} */ ([
        [
          'g',
          {class: 'board-fold', 'data-label-of': id},
          ['rect', {...card, x: card.x - 0.18 * type, y: card.y - 0.18 * type}],
          ['rect', card],
          ['text', {x: card.x + card.width / 2, y, 'font-size': type, 'text-anchor': 'middle'}, foldWords(counts[id])],
        ],
      ]);
    }),
  );
}
