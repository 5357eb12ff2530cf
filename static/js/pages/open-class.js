/** *Open a class* outside a room: the class gets a fresh cluster, and its desk begins with the join code. */

import {postJson, sentenceOf} from '../core/api.js';
import {h} from '../core/dom.js';
import {leaveFor} from '../core/leaving.js';
import {readingTime} from '../core/reading.js';

/** The notice stands at the window's lower edge, so it stays this much longer than it takes to read. */
const UNEXPECTED_MS = 4000;

/** Resolves when the page is left, or has said why the server refused. @param {import('../core/i18n.js').I18n} i18n */
export async function openFreshClass(i18n) {
  try {
    const {url, token} = await postJson('/api/classes', {fresh: true});
    await leaveFor(`${url}/lead#lead=${encodeURIComponent(token)}`);
  } catch (error) {
    const sentence = sentenceOf(error, i18n);
    const notice = document.body.appendChild(h('p', {class: 'page-notice', 'data-announce': ''}, [sentence]));
    setTimeout(() => notice.remove(), UNEXPECTED_MS + readingTime(sentence));
  }
}
