/** Finds the glossary's terms in the texts of lessons and panels, and lets each open its definition. */

import {html} from '../../vendor/lit-html/lit-html.js';
import {fetchJson} from './api.js';
import {HAS_SEARCH} from './base.js';
import {onPress} from './dom.js';

/** @typedef {import('./i18n.js').I18n} I18n */

/** @type {{pattern: RegExp, ids: Map<string, string>}|undefined} */
let known;
/** @type {Promise<void>|undefined} */
let loading;

/** The glossary's words, and those that a page has added. @type {Record<string, string>[]} */
const lists = [{}, {}];

/** @param {Record<string, string>} words of the glossary, each with the id of its term */
export function useWords(words) {
  lists[0] = words;
  compile();
}

/** @param {Record<string, string>} words each with its key in the catalogues. The glossary's definition goes first */
export function addWords(words) {
  Object.assign(lists[1], words);
  compile();
}

function compile() {
  const words = {...lists[1], ...lists[0]};
  const escaped = Object.keys(words)
    .sort((a, b) => b.length - a.length)
    .map(word => word.replace(/[+()]/g, '\\$&'));
  const [latin, chinese] = [true, false].map(
    wanted => escaped.filter(it => /^\w/.test(it) === wanted).join('|') || '(?!)',
  );
  known = {
    pattern: new RegExp(`(?<![\\w/-])(${latin})s?(?![\\w-])|(${chinese})`, 'gi'),
    ids: new Map(Object.entries(words).map(([word, id]) => [word.toLowerCase(), id])),
  };
}

/** Until this has finished, and if it fails, texts have no terms. */
export const loadWords = () =>
  (loading ??= HAS_SEARCH ? fetchJson('/glossary/words.json').then(useWords, () => {}) : Promise.resolve());

/** The text in pieces, with the id of its term where a piece is one. Only the first mention of a term counts.
 * @param {string} text @param {Set<string>} seen the terms already mentioned, to which these are added
 * @returns {[text: string, term?: string][]} */
export function splitAtTerms(text, seen = new Set()) {
  /** @type {[string, string?][]} */ const pieces = [];
  let at = 0;
  for (const {0: found, 1: latin, 2: chinese, index} of known ? text.matchAll(known.pattern) : []) {
    const id = known?.ids.get((latin ?? chinese).toLowerCase());
    if (!id || seen.has(id)) continue;
    seen.add(id);
    pieces.push([text.slice(at, index)], [found, id]);
    at = index + found.length;
  }
  pieces.push([text.slice(at)]);
  return pieces.filter(([piece]) => piece);
}

/** No <button>: that would be a box of its own, and a comma after it might begin the next line.
 * @param {any} words @param {string} id @param {I18n} i18n */
export function termButton(words, id, i18n) {
  const open = onPress(e => {
    const place = /** @type {Element} */ (e.currentTarget).getBoundingClientRect();
    import('./definition.js').then(({showDefinition}) => showDefinition(id, place, i18n)).catch(() => {}); // offline
  });
  return html`<span class="defined" role="button" tabindex="0" aria-haspopup="dialog" @click=${open} @keydown=${open}>${words}</span>`;
}

/** @param {string} text @param {I18n} i18n */
export const withTerms = (text, i18n) =>
  splitAtTerms(text).map(([piece, id]) => (id ? termButton(piece, id, i18n) : piece));
