/** One result of the search: a link with a picture, a title and the passage that matches. An answer or a scenario
 * plays its run below itself, and any other result leads to its page. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {smallStill} from '../../figure/stills/small.js';
import {toggleRun} from '../run-frame.js';
import {inLanguage} from './engine.js';
import {LINK_TARGET} from '../../core/sheet.js';

/** Characters of a long passage that are shown, and how many of them stand before its first match. */
const EXCERPT = 300;
const LEAD_IN = 60;

const PAGE_ICON = 'M5 2.5h7l3.5 3.5v11.5H5zM12 2.5V6h3.5M7.5 10h5.5M7.5 13h5.5';
const PLAY_ICON = 'M10 2.8a7.2 7.2 0 1 0 .01 0M8.2 6.9v6.2l5-3.1z';
/** For what has no run to draw. @type {Record<string, string>} */
const ICONS = {
  term: 'M10 5.5C8 4 5.5 3.8 2.5 4.2v11c3-.4 5.5-.2 7.5 1.3 2-1.5 4.5-1.7 7.5-1.3v-11C14.5 3.8 12 4 10 5.5v11',
  question: 'M10 2.8a7.2 7.2 0 1 0 .01 0M7.8 8.2a2.2 2.2 0 1 1 3.2 2c-.7.4-1 .8-1 1.5M10 14v.2',
  level: 'M10 3l7.5 13.5h-15zM10 8.2v4M10 14.2v.2',
  claim: 'M10 2.8a7.2 7.2 0 1 0 .01 0M7.2 7.2l5.6 5.6M12.8 7.2l-5.6 5.6',
  command: 'M2.5 4h15v12h-15zM5.5 8l2.5 2-2.5 2M10 12.5h4',
  skill: 'M10 2.8a7.2 7.2 0 1 0 .01 0M6.8 10.3l2.3 2.3 4.2-4.8',
};

/** Their titles state a wrong rule, which must not be read without its warning. */
const WRONG_RULES = ['bug', 'level', 'claim'];
/** Their text is an answer, and is not cut. */
const WHOLE = ['question', 'claim'];

/** @param {import('./engine.js').Result} result @param {import('../../core/i18n.js').I18n} i18n */
export function resultItem({doc, href, text, marks}, i18n) {
  const lang = i18n.lang();
  const picture = doc.picture
    ? smallStill(doc.picture)
    : html`<svg class="icon" viewBox="0 0 20 20"><path class="line" d=${doc.plays ? PLAY_ICON : (ICONS[doc.kind] ?? PAGE_ICON)}></path></svg>`;
  const title = inLanguage(doc.title, lang);
  const place = doc.kind === 'term' ? inLanguage(doc.title, lang === 'en' ? 'zh' : 'en') : inLanguage(doc.place, lang);
  const kind = i18n.t(`search.kind.${doc.kind}`, {step: doc.step});
  const isWrong = WRONG_RULES.includes(doc.kind);
  const facts = [isWrong ? '' : kind, place === title ? '' : place];
  const run = href.includes('?scenario=') ? href : doc.plays;
  const play = (/** @type {any} */ click) => toggleRun(click, click.currentTarget, click.currentTarget, BASE + run);
  return html`<li><a class="se-result" href=${BASE + href} target=${LINK_TARGET} aria-expanded=${run ? 'false' : nothing} @click=${run ? play : null}>
    <span class="se-picture" aria-hidden="true">${picture}</span>
    <span><b>${isWrong ? i18n.t('search.wrong-rule', {kind, title}) : title}</b> <small>${facts.filter(Boolean).join(' · ')}</small>
      <span class="se-text">${excerpt(text, marks, WHOLE.includes(doc.kind) ? Infinity : EXCERPT)}</span></span></a>
    ${doc.plays ? html`<a class="se-source" href=${BASE + href} target=${LINK_TARGET}>${i18n.t('search.in-glossary')}</a>` : nothing}</li>`;
}

/** @param {string} text @param {[number, number][]} marks ranges, which may overlap @param {number} length */
function excerpt(text, marks, length) {
  const sorted = marks.toSorted((a, b) => a[0] - b[0]);
  const first = text.length > length ? (sorted[0]?.[0] ?? 0) : 0;
  const from = first > LEAD_IN ? Math.min(first, text.indexOf(' ', first - LEAD_IN) + 1 || first) : 0;
  const to = Math.min(text.length, from + length);
  const pieces = [];
  let at = from;
  for (const [start, end] of sorted.filter(([, end]) => end <= to)) {
    if (end <= at) continue;
    pieces.push(text.slice(at, Math.max(at, start)), html`<mark>${text.slice(Math.max(at, start), end)}</mark>`);
    at = end;
  }
  return [from ? '…' : '', ...pieces, text.slice(at, to), to < text.length ? '…' : ''];
}
