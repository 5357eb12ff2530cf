/** A brief board keeps all its data, but has colour and weight only for the thing at stake and for what the sentence names. */

import {withCells} from './brief.js';

/** @import {Stake} from '../stake-types.js' */
/** @import {Board, BoardCell, Column} from './types.js' */
/** @typedef {{stake?: Stake|null, isStep?: boolean, topics?: string[]}} Emphasis the parts of a shot that decide this */

/** The key of the column for an entry that its logs no longer have. */
const REMOVED = 'removed';

/** A lesson's step about terms keeps their colours. @param {Board} board a brief one, with its lit cells @param {Emphasis} shot
 * @returns {Board} */
export function paleBoard(board, shot) {
  if (board.kind === 'ballots') return paleBallots(board, shot);
  if (board.kind === 'lanes')
    return withCells(board, cell => (cell.look === 'dashed' && !cell.lit ? greyed(cell) : cell));
  if (board.kind !== 'logs' || shot.topics?.includes('era')) return board;
  return withRemoved(paleLogs(shot.isStep ? board : withUnlitRoutine(board), shot), shot.stake);
}

/** @param {BoardCell} cell @returns {BoardCell} */
const greyed = cell => ({...cell, isFaded: true, paint: 'era-0'});

/** Routine that all logs have decides nothing, so it leaves its room to the last writes. @param {Board} board @returns {Board} */
function withUnlitRoutine(board) {
  const columns = board.columns.map(column => (column.isRoutine ? {...column, lit: false} : column));
  const isRoutine = (/** @type {string} */ key) => columns.some(it => it.key === key && it.isRoutine);
  return withCells({...board, columns}, (cell, key) => (isRoutine(key) ? {...cell, lit: false} : cell));
}

/** The entry at stake looks like its tag, and needs a frame only where it is compared with other entries. Without a thing at
 * stake, conflicts keep their colour, and so does the request that is followed, until all know its outcome.
 * @param {Board} board @param {Emphasis} shot @returns {Board} */
function paleLogs(board, {stake, isStep}) {
  const isAtStake = (/** @type {string} */ id, /** @type {string} */ key) =>
    Boolean(stake?.cells?.some(([node, column]) => node === id && column === key));
  const isCompared = board.rows.some(({id, cells}) =>
    Object.keys(cells).some(key => cells[key].lit && !isAtStake(id, key)),
  );
  /** @type {(cell: BoardCell, key: string) => boolean} */
  const isNamed = (cell, key) => {
    const column = board.columns.find(it => it.key === key);
    if (cell.lit || cell.look === 'doomed' || column?.named) return true;
    const isOpen = column?.lit && board.rows.some(({cells}) => cells[key]?.look !== 'solid');
    return Boolean(stake ? isStep && column?.hasConflict : isStep || isOpen || column?.hasConflict);
  };
  const pale = withCells(board, (cell, key, id) => {
    if (!isAtStake(id, key)) return isNamed(cell, key) && !cell.isFaded ? cell : greyed(cell);
    const {text = cell.text, colour: paint} = stake?.tags[id] ?? {};
    const words = {text, brief: cell.brief?.replace(cell.text, () => text)}; // a second try has its own name
    return {...cell, ...words, paint, isFaded: false, isAtStake: true, lit: cell.lit && (isCompared || isStep)};
  });
  const columns = board.columns.map(column => {
    const cells = pale.rows.flatMap(row => row.cells[column.key] ?? []);
    const isNeeded = column.isNeeded || cells.some(it => it.isAtStake || it.lit);
    return {...column, isNeeded, hasBand: false, isFaded: cells.every(it => it.isFaded)};
  });
  return {...pale, columns};
}

/** An entry that has left a log stays in its row for as long as its tag does, struck out.
 * @param {Board} board @param {Stake|null} [stake] @returns {Board} */
function withRemoved(board, stake) {
  const rows = board.rows.map(row => {
    const tag = stake?.tags[row.id];
    if (tag?.look !== 'removed') return row;
    /** @type {BoardCell} */ const cell = {text: tag.text, look: 'removed', colour: tag.colour};
    return {...row, cells: {...row.cells, [REMOVED]: cell}};
  });
  if (!stake?.entry || !rows.some(({cells}) => cells[REMOVED])) return board;
  const title = board.nameAt?.(stake.entry.place) ?? '';
  return {...board, rows, columns: [...board.columns, {key: REMOVED, title, isNeeded: true}]};
}

/** Values keep their colour in the ballots that matter. A count of answers waits until none is on its way, because
 * the cells would show more. @param {Board} board @param {Emphasis} shot @returns {Board} */
function paleBallots(board, {isStep}) {
  const stands = (/** @type {BoardCell} */ {look, ink}) =>
    look === 'solid' || look === 'doomed' || (ink && ink !== 'muted');
  const pale = withCells(board, cell => (cell.lit || (stands(cell) && !cell.isFaded) ? cell : greyed(cell)));
  /** @param {Column} column */
  const footOf = ({foot, named}) => (foot?.isTally && !(isStep && named) ? undefined : foot);
  const columns = board.columns.map(column => ({
    ...column,
    foot: footOf(column),
    isFaded: !column.named && !column.lit && !column.isNeeded && !column.foot?.ink,
  }));
  return {...pale, columns};
}
