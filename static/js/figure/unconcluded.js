/** A stage beside an open question: it shows what the machines hold, and leaves the conclusions to whoever answers. */

/** @import {Lens} from '../types.js' */
/** @import {Board} from '../lenses/boards/types.js' */

/** @type {WeakMap<Lens, Lens>} */
const made = new WeakMap();

/** The same lens without phases, and without what its board makes of the cells. @param {Lens} lens @returns {Lens} */
export function unconcluded(lens) {
  let less = made.get(lens);
  if (!less) {
    const board = lens.board?.bind(lens);
    less = {...lens, operations: () => [], board: board ? moment => cellsOf(board(moment, null)) : null};
    made.set(lens, less);
  }
  return less;
}

/** The room for notes stays, so that nothing jumps when they come back. @param {Board} board @returns {Board} */
const cellsOf = board => ({
  ...board,
  columns: board.columns.map(column => ({...column, foot: undefined})),
  rows: board.rows.map(row => ({...row, note: undefined})),
  notes: board.notes && '',
  line: undefined,
  remark: undefined,
});
