/** What boards of logs share: their clients' requests, and for PBFT, HDFS and proof of work, logs that can have gaps. */

import {indicesOf, unlistedOf} from './logs.js';

/** @import {Fields} from '../../../types.js' */
/** @import {Moment} from './moment.js' */
/** @import {Board, BoardCell, Row} from './types.js' */

/**
 * A column's key is its number, and its title is `board.SERVICE.column`.
 * @param {Moment} moment @param {number} lit the column that we follow, or 0
 * @param {(s: Fields) => number} lastOf the highest number that a node holds
 * @param {(s: Fields, n: number) => BoardCell|undefined} cellOf
 * @param {(id: string, s: Fields) => Partial<Row>} rowOf @returns {Board}
 */
export function numberedBoard(moment, lit, lastOf, cellOf, rowOf) {
  const {t} = moment.i18n;
  const numbers = indicesOf(moment, Math.max(...moment.members.map(id => lastOf(moment.state(id)))), lit);
  const rows = moment.members.map(id => {
    const s = moment.state(id);
    const cells = Object.fromEntries(numbers.map(n => [n, cellOf(s, n)]).filter(([, cell]) => cell));
    const earlier = lastOf(s) ? t('stage.board.earlier', {index: lastOf(s)}) : t('stage.board.empty');
    return {id, cells, earlier, unlisted: unlistedOf(lastOf(s), numbers), ...rowOf(id, s)};
  });
  const title = (/** @type {number} */ n) => t(`board.${moment.lens.service}.column`, {n});
  return {
    kind: 'logs',
    notes: '',
    rows,
    columns: numbers.map(n => ({key: String(n), title: title(n), lit: n === lit})),
  };
}

/** What each client waits for, or was answered last. @param {Moment} moment
 * @returns {{key: string, client: string, serial: number, op: Fields, s: Fields}[]} */
export const requestsOf = ({view, lens}) =>
  Object.entries(view.nodes).flatMap(([client, node]) => {
    const s = node.client && node.status === 'up' ? node.services[lens.client]?.state : undefined;
    const op = s?.pending ?? s?.answers?.at(-1);
    return s && op?.op ? [{key: `request ${client} ${op.serial}`, client, serial: op.serial, op, s}] : [];
  });

/** The phases `board.SERVICE.NAME`, of which the present one has its count.
 * @param {Moment} moment @param {string[]} names @param {number} at @param {Fields} params with `have` and `need`, if it counts */
export const stepsOf = ({i18n: {t}, lens}, names, at, params) =>
  names.map((name, i) => {
    const step = t(`board.${lens.service}.${name}`, params);
    return i === at && params.need ? t('stage.board.count', {...params, step}) : step;
  });
