/** The classes that this browser has joined, to which the front page and the page for joining lead back. */

import {fetchJson} from '../core/api.js';
import {dateText} from '../core/dates.js';

/** @typedef {{url: string, title: Record<string, string>|null, opened: number, ended: boolean}} JoinedClass */

/** The latest first. @returns {Promise<JoinedClass[]>} */
export const loadJoined = () => fetchJson('/api/seats').catch(() => []);

/** @param {JoinedClass} joined @param {import('../core/i18n.js').I18n} i18n with the texts `returning` */
export const wordsOfJoined = ({title, opened, ended}, i18n) => ({
  name: title?.[i18n.lang()] || i18n.t('returning.class'),
  text: i18n.t(ended ? 'returning.ended' : 'returning.live', {day: dateText(opened, i18n)}),
});
