/** The board and its phases as a table, for screen readers. */

import {h} from '../../core/dom.js';

/** @import {Board, BoardCell, Operation} from '../../lenses/boards/types.js' */

/** The looks of a log's cell that say something. */
const TELLING = new Set(['solid', 'dashed', 'doomed']);

/** @param {...(string|undefined)} parts */
const joined = (...parts) => parts.filter(Boolean).join(', ');

/** What each cell of the table says; the first row is its head. @param {Board} board
 * @param {import('../../types.js').I18n['t']} t @returns {string[][]} */
export function tableOf({kind, columns, rows, notes}, t) {
  const said = (/** @type {BoardCell|undefined} */ cell) =>
    cell
      ? joined(cell.text, cell.sub, kind === 'logs' && TELLING.has(cell.look) ? t(`stage.board.cell.${cell.look}`) : '')
      : '';
  const last = (/** @type {string} */ words) => (notes === undefined ? [] : [words]);
  const titles = columns.map(({title, foot}) => joined(title, foot?.text, foot?.sub) || t('stage.board.state'));
  return [
    [t('stage.board.node'), ...titles, ...last(notes || t('stage.board.note'))],
    ...rows.map(({id, title, sub, cells, note}) => [
      joined(id, title, sub),
      ...columns.map(({key}) => said(cells[key])),
      ...last(joined(note?.text, note?.sub)),
    ]),
  ];
}

/** @param {Board} board @param {Operation|null} operation @param {import('../../types.js').I18n['t']} t */
export function captionOf({kind, remark}, operation, t) {
  const phase = operation && `${operation.title}: ${operation.steps[operation.at] ?? t('stage.board.over')}`;
  return [t(`stage.board.${kind}`), phase, remark?.text].filter(Boolean).join('. ');
}

/** @param {string} caption @param {string[][]} cells @returns {Node[]} the inside of the table */
export function tableRows(caption, [head, ...rows]) {
  const heads = head.map(words => h('th', {scope: 'col'}, [words]));
  const body = rows.map(([name, ...rest]) =>
    h('tr', {}, [h('th', {scope: 'row'}, [name]), ...rest.map(words => h('td', {}, [words]))]),
  );
  return [h('caption', {}, [caption]), h('thead', {}, [h('tr', {}, heads)]), h('tbody', {}, body)];
}
