/** A board as a table of words. Each cell says what the drawing says by colour, dashes and position. */

import {h} from '../../core/dom.js';

/** @import {Board, BoardCell, Column, Row} from '../../lenses/shared/boards/types.js' */
/** @typedef {import('../../types.js').I18n['t']} Translate */
/** `rows` and `columns` are keys; the first of each is the head. @typedef {{rows: string[], columns: string[], cells: string[][]}} Table */
/** A column with what it says of each row. @typedef {{key: string, title: string, of: (row: Row) => string, foot?: string}} Said */

/** The keys of the rows and columns that a table has besides its board's. */
export const HEAD = ':head',
  STATE = ':state',
  NOTE = ':note',
  TIMER = ':timer',
  FOOT = ':foot';

/** The looks of a log's cell that say something. */
const TELLING = new Set(['solid', 'dashed', 'doomed']);

/** @param {...(string|false|undefined)} parts */
export const joined = (...parts) => parts.filter(Boolean).join(', ');

/** @param {string} words that point to the left in the drawing */
const withoutArrow = words => words.replace(/^← ?/, '');

/** @param {BoardCell} cell @param {Board['kind']} kind @param {Translate} t */
function cellWords({text, sub, said, look, lit, apples = []}, kind, t) {
  const meaning = said ?? (kind === 'logs' && TELLING.has(look) && t(`stage.board.cell.${look}`));
  const fruit = apples.filter(one => one !== 'hollow').map(one => t(`stage.table.apple.${one}`));
  return joined(text, sub, meaning, ...fruit, lit && t('stage.table.lit'));
}

/** What it means that a row has no cell in a column. @param {Board} board @param {Row} row @param {string} key @param {Translate} t */
function gapWords({kind, columns}, {cells, earlier}, key, t) {
  if (kind === 'replicas' && key !== 'holds') return t(`stage.table.outside.${key}`);
  if (kind !== 'logs') return '';
  const isBehind = earlier && key === columns[0].key && !columns.some(column => cells[column.key]);
  return isBehind ? withoutArrow(earlier) : t('stage.table.no-entry');
}

/** @param {Board} board @param {Column} column @param {Translate} t @returns {Said} */
function columnWords(board, {key, title, foot, lit}, t) {
  const {kind, line} = board;
  const isOverlap = (/** @type {Row} */ {cells}) => kind === 'replicas' && key === 'r' && cells.w && cells.r;
  return {
    key,
    title: joined(title || t('stage.board.value'), lit && t('stage.table.lit')),
    of: row =>
      row.cells[key]
        ? joined(cellWords(row.cells[key], kind, t), isOverlap(row) && t('stage.table.overlap'))
        : gapWords(board, row, key, t),
    foot: joined(foot?.text, foot?.sub, line?.after === key && t('stage.table.line', {what: withoutArrow(line.text)})),
  };
}

/** @param {Board} board @param {Translate} t @returns {Said[]} */
function noteWords({notes, rows}, t) {
  if (notes === undefined) return [];
  const title = (rows.some(({note}) => note) && notes.trim()) || t('stage.board.note'); // else it names the timers
  return [{key: NOTE, title, of: ({note}) => joined(note?.text, note?.sub)}];
}

/** Row heads are short, because a screen reader repeats them at every step: with `state`, the term stands there.
 * @param {Board} board @param {Translate} t
 * @param {{state?: (row: Row) => string, timer?: (row: Row) => string}} [more] columns before and after the board's
 * @returns {Table} */
export function describeBoard(board, t, {state, timer} = {}) {
  /** @type {Said[]} */
  const columns = [
    {key: HEAD, title: t('stage.board.node'), of: ({id, title, sub}) => joined(id, title, !state && sub)},
    ...(state ? [{key: STATE, title: t('stage.board.state'), of: state}] : []),
    ...board.columns.map(column => columnWords(board, column, t)),
    ...noteWords(board, t),
    ...(timer ? [{key: TIMER, title: t('stage.table.timer'), of: timer}] : []),
  ];
  const feet = columns.map(({foot = ''}) => foot);
  const hasFoot = feet.some(Boolean);
  return {
    rows: [HEAD, ...board.rows.map(({id}) => id), ...(hasFoot ? [FOOT] : [])],
    columns: columns.map(({key}) => key),
    cells: [
      columns.map(({title}) => title),
      ...board.rows.map(row => columns.map(({of}) => of(row))),
      ...(hasFoot ? [[t('stage.table.foot'), ...feet.slice(1)]] : []),
    ],
  };
}

/** For a table that does not change while it is read. @param {string} caption @param {string[][]} cells
 * @returns {Node[]} its inside */
export function tableRows(caption, [head, ...rows]) {
  const heads = head.map(words => h('th', {scope: 'col'}, [words]));
  const body = rows.map(([name, ...rest]) =>
    h('tr', {}, [h('th', {scope: 'row'}, [name]), ...rest.map(words => h('td', {}, [words]))]),
  );
  return [h('caption', {}, [caption]), h('thead', {}, [h('tr', {}, heads)]), h('tbody', {}, body)];
}
