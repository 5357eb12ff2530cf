/** Requests to the server's API: JSON in, JSON out, and what is said when one is refused. */

import {BASE} from './base.js';
import {ask} from './server.js';
import {Unreadable} from './unreadable.js';

/** With these, a proxy answers for a server that is down. */
const GATEWAY_STATUSES = [502, 503, 504];

/** The ids of the student of a course, and of the seat in a class, for whom this page was loaded. Another tab can change
 * the cookies, so requests name them, and the server refuses those that would count for somebody else. */
export const owner = {student: '', seat: ''};

export const ownerHeaders = ({student, seat} = owner) => ({
  ...(student && {'Quorumscope-Student': student}),
  ...(seat && {'Quorumscope-Seat': seat}),
});

/** For a page that does a class's challenge at home. @param {string} id of the class */
export async function findOwnSeat(id) {
  const homework = await fetchJson(`/api/classes/${encodeURIComponent(id)}/homework`).catch(() => null);
  owner.seat ||= homework?.you?.id ?? '';
}

/** A request that the server refused, with its sentence in the page's language. An answer from elsewhere, such as a proxy's
 * error page, has no `code`. */
export class Problem extends Error {
  /** @param {{message?: string, code?: string, params?: Record<string, any>}} body @param {number} status */
  constructor(body, status) {
    super(body.message ?? String(status));
    this.status = status;
    this.code = body.code ?? '';
    this.params = body.params ?? {};
  }
}

/** @param {string} url from the server's root on @param {RequestInit} [init] @param {Record<string, string>} [more] headers @returns {Promise<any>} */
export async function fetchJson(url, init, more = {}) {
  // The answer is in the page's language. The browser's own say which code page a file may have.
  const languages = [document.documentElement.lang, ...navigator.languages].join();
  const headers = {'Content-Type': 'application/json', 'Accept-Language': languages, ...ownerHeaders(), ...more};
  return answered(await ask(BASE + url, {...init, headers}));
}

/** @param {string} url @param {unknown} body is sent as JSON @param {Record<string, string>} [more] headers */
export const postJson = (url, body, more) => fetchJson(url, {method: 'POST', body: JSON.stringify(body)}, more);

/** @param {Response} response @returns {Promise<any>} */
export async function answered(response) {
  const body = await response.json().catch(() => ({}));
  if (!response.ok) throw new Problem(body, response.status);
  return body;
}

/** What is said of a request or a file that came to nothing. @param {any} error
 * @param {{t: (key: string, params?: Record<string, any>) => string}} i18n @param {string} [away] the key of what is said if no server has answered
 * @returns {string} */
export function sentenceOf(error, i18n, away = 'home.unreachable') {
  if (error instanceof Unreadable) return i18n.t(`errors.${error.code}`, error.params);
  if (error.code) return error.message;
  const hasAnswered = error instanceof Problem && !GATEWAY_STATUSES.includes(error.status);
  return hasAnswered ? i18n.t('errors.http', {status: error.status}) : i18n.t(away);
}

/** The commands that lead to a moment: as text, for large numbers would be rounded. @param {import('../types.js').Ctx['store']} store @param {{branch: string, seq: number, time: number}} at */
export async function journalOf(store, {branch, seq, time}) {
  const response = await ask(`${store.branchUrl(branch)}/journal?seq=${seq}&time=${Math.floor(time)}`);
  return response.ok ? response.text() : answered(response);
}
