/** A stage beside an open question: it shows what the machines hold, and leaves the conclusions to whoever answers. */

/** @import {Lens} from '../types.js' */
/** @import {Board, Row} from '../lenses/shared/boards/types.js' */

/** @type {WeakMap<Lens, Lens>} */
const made = new WeakMap();
/** @type {WeakMap<Lens, Lens>} */
const countless = new WeakMap();

/** The same lens without phases, and without what its board makes of the cells. Clients keep their watches, except on
 * missing znodes: whether a read that found nothing has left one is a conclusion. @param {Lens} lens @returns {Lens} */
export function unconcluded(lens) {
  let less = made.get(lens);
  if (!less) {
    const board = lens.board?.bind(lens);
    less = {
      ...lens,
      isUnconcluded: true,
      hidesCounts: true,
      operations: () => [],
      watches: (state, i18n) =>
        lens.watches?.({...state, watched: state.watched && {...state.watched, exist: []}}, i18n) ?? [],
      board: board ? moment => cellsOf(board(moment, null), board(moment, electionOf(lens, moment))) : null,
    };
    made.set(lens, less);
  }
  return less;
}

/** Before a question may be asked: the whole picture, without its forecasts. It does not say which side has a majority,
 * which reads would be stale, or which entries will be cut. @param {Lens} lens @returns {Lens} */
export function uncounted(lens) {
  let less = countless.get(lens);
  if (!less) {
    const board = lens.board?.bind(lens);
    less = {
      ...lens,
      hidesCounts: true,
      board: board ? (...args) => withoutForecast(board(...args)) : null,
    };
    countless.set(lens, less);
  }
  return less;
}

/** @param {Lens} lens @param {import('../lenses/shared/boards/moment.js').Moment} moment */
const electionOf = (lens, moment) => lens.operations(moment).find(({election, at}) => election && !at) ?? null;

/** The room for notes stays, so that nothing jumps when they come back. Timers are facts, and stay.
 * @param {Board} board @param {Board} timed the same board while timers race @returns {Board} */
function cellsOf(board, timed) {
  const hasTimers = timed.rows.some(row => row.timer !== undefined);
  return {
    ...board,
    columns: board.columns.map(column => ({...column, foot: undefined})),
    rows: board.rows.map((row, i) => ({
      ...row,
      cells: board.kind === 'logs' ? withoutFates(row.cells) : row.cells,
      note: undefined,
      timer: hasTimers ? timed.rows[i].timer : undefined,
    })),
    notes: hasTimers ? timed.notes : board.notes && '',
    spoken: board.kind === 'ballots' ? [] : board.spoken,
    line: undefined,
    remark: undefined,
  };
}

/** The board without its forecast of what will be cut, and the remark that explains it. @param {Board} board @returns {Board} */
export function withoutForecast(board) {
  const isForecast = board.kind === 'logs' && board.rows.some(({cells}) => Object.values(cells).some(isDoomed));
  const rows = board.rows.map(row => ({...row, cells: withoutFates(row.cells)}));
  return isForecast ? {...board, rows, line: hasDetour(board) ? undefined : board.line, remark: undefined} : board;
}

/** Whether the line goes around an entry that will be cut. A straight one would call that entry committed. @param {Board} board */
function hasDetour({columns, rows, line}) {
  const within = line ? columns.slice(0, columns.findIndex(({key}) => key === line.after) + 1) : [];
  return within.some(({key}) => rows.some(({cells}) => cells[key] && isDoomed(cells[key])));
}

/** @param {Row['cells'][string]} cell */
const isDoomed = ({look}) => look === 'doomed';

/** An entry that will be cut looks like any other that is not committed. @param {Row['cells']} cells @returns {Row['cells']} */
const withoutFates = cells =>
  Object.fromEntries(
    Object.entries(cells).map(([key, cell]) => [key, isDoomed(cell) ? {...cell, look: 'dashed'} : cell]),
  );
