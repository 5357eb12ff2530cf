/** Gives full contrast to the cells that a beat is about. */

/** @import {Board, BoardCell} from '../../lenses/shared/boards/types.js' */
/** @import {Shot} from '../stage/shot.js' */

/** Lit entries of logs have their term again, because that is what beats compare; a zxid stands over its column already.
 * The other entries fade, except those of the request that is followed, and those that will be removed.
 * @param {Board} board as it will be drawn @param {Board} whole with all its words @param {Pick<Shot, 'cells'|'client'>} shot
 * @returns {Board} */
export function withLitCells(board, whole, {cells = [], client}) {
  const isLit = (/** @type {string} */ id, /** @type {string} */ key) =>
    cells.some(([node, column]) => node === id && column === key);
  if (!board.rows.some(({id, cells}) => Object.keys(cells).some(key => isLit(id, key)))) return board;
  const isLogs = board.kind === 'logs';
  const regainsWords = isLogs && !(board.isBrief && board.entryName);
  const followed = client ? board.columns.find(({lit}) => lit)?.key : undefined;
  /** @type {(cell: BoardCell, row: number, key: string) => BoardCell} */
  const lighted = (cell, row, key) => {
    if (isLit(board.rows[row].id, key))
      return {...(regainsWords ? whole.rows[row].cells[key] : cell), lit: true, isFaded: false};
    const fades = isLogs && board.isBrief && key !== followed && cell.look !== 'doomed';
    return {...cell, lit: false, isFaded: fades || cell.isFaded};
  };
  const rows = board.rows.map((row, i) => ({
    ...row,
    cells: Object.fromEntries(Object.entries(row.cells).map(([key, cell]) => [key, lighted(cell, i, key)])),
  }));
  const last = board.columns.findLast(({key}) => cells.some(([, column]) => column === key));
  const columns = isLogs && !followed ? board.columns.map(one => ({...one, lit: one === last})) : board.columns;
  return {...board, rows, columns};
}
