/** In a lesson, the stage shows no more of a protocol than the course has explained. */

import {withoutForecast} from './unconcluded.js';
import {valuesOnly} from './valuesonly.js';

/** @import {I18n, Lens, Message} from '../types.js' */
/** @import {Board} from '../lenses/shared/boards/types.js' */
/** What has been explained in a step: `letters` are the messages that have been named, or null for all. @typedef {{plain: boolean, letters: string[]|null, hide?: string[]}} Taught */

/** Roles, timers and votes are left. A vote's reason is about the logs. @param {Board} board @returns {Board} */
const withoutLogs = board => ({
  ...board,
  columns: [],
  rows: board.rows.map(({note, ...row}) => ({...row, cells: {}, note: note?.text ? withoutReason(note) : undefined})),
  line: undefined,
  remark: undefined,
});

/** Of a transaction's board, the accounts are left, and their sum. @param {Board} board @param {I18n} i18n @returns {Board} */
function balancesOf({rows, about}, {t}) {
  const accounts = rows.filter(({cells}) => cells.disk?.balance !== undefined);
  const total = accounts.reduce((sum, {cells}) => sum + Number(cells.disk.balance), 0);
  return {
    kind: 'state',
    about,
    columns: [{key: 'disk', title: t('board.money.balance'), foot: {text: t('board.money.total', {total})}}],
    rows: accounts.map(({id, cells: {disk}}) => ({id, title: '', sub: '', cells: {disk: {...disk, sub: ''}}})),
  };
}

/** What a lesson's stage makes of a lens. A message's plain words are always shown, its name only once it has been named.
 * @param {() => Taught|undefined} now @returns {(lens: Lens) => Lens} */
export function asTaught(now) {
  /** @type {WeakMap<Lens, Lens>} */
  const made = new WeakMap();
  const isNamed = (/** @type {Message} */ m) => now()?.letters?.includes(m.type) ?? true;
  const shown = (/** @type {Board} */ board, /** @type {{i18n: I18n}} */ moment) => {
    const hide = now()?.hide ?? [];
    if (hide.includes('logs') && board.kind === 'logs') return withoutLogs(board);
    if (hide.includes('logs') && board.kind === 'lanes') return balancesOf(board, moment.i18n);
    return hide.includes('fates') ? withoutForecast(board) : board;
  };
  /** @param {Lens} lens @returns {Lens} */
  const without = lens => ({
    ...lens,
    hiddenParts: () => now()?.hide,
    board: lens.board && ((moment, followed) => shown(/** @type {Board} */ (lens.board?.(moment, followed)), moment)),
    pill(/** @type {Message} */ m, /** @type {I18n} */ i18n) {
      const words = lens.pill(m, i18n);
      return words.includes(m.type) && !isNamed(m) ? '' : words;
    },
  });
  return lens => {
    if (now()?.plain) return valuesOnly(lens);
    let less = made.get(lens);
    if (!less) made.set(lens, (less = without(lens)));
    return less;
  };
}

/** The reason for a vote speaks of logs. A muted vote only says that it has not arrived.
 * @param {import('../lenses/shared/boards/types.js').Note} note */
const withoutReason = note => (note.tone === 'muted' ? note : {...note, sub: ''});
