/** A term's definition, beside the word that was pressed. */

import {html, nothing, render} from '../../vendor/lit-html/lit-html.js';
import {live} from '../../vendor/lit-html/directives/live.js';
import {fetchJson} from './api.js';
import {BASE, homeAddress} from './base.js';
import {openDialog} from './dialog.js';
import {openReport} from './report.js';
import {LINK_TARGET, makeSheet} from './sheet.js';

/** Pixels between the definition and its word, or the edge of the window. */
const GAP = 8;

/** @type {Record<string, any>|undefined} */ let terms;
/** @type {HTMLDialogElement|undefined} */ let sheet;

/** A term of the course that is only in the catalogues. @param {string} key @param {import('./i18n.js').I18n} i18n */
function termInCatalogue(key, {t}) {
  const [name, text] = [t(key), t(`${key}.text`)].map(words => ({en: words, zh: words}));
  return {name, text, sources: []};
}

/** @param {string} id of a term of the glossary, or its key in the catalogues @param {DOMRect} word @param {import('./i18n.js').I18n} i18n */
export async function showDefinition(id, word, i18n) {
  const isInGlossary = !id.startsWith('term.');
  const [all, made] = await Promise.all([
    isInGlossary ? (terms ?? fetchJson('/glossary/terms.json')) : terms,
    sheet ?? makeSheet('gl-term gl-definition', ['glossary']),
    i18n.more('glossary'),
  ]);
  terms = all;
  const dialog = (sheet ??= made);
  const {t} = i18n;
  const lang = i18n.lang();
  const term = isInGlossary ? all[id] : termInCatalogue(id, i18n);
  const otherName = term.name[lang === 'en' ? 'zh' : 'en'];
  const link = (/** @type {'step'|'run'} */ kind) =>
    term[kind]
      ? html`<p class="gl-link">${t(`glossary.${kind}`)} <a href=${BASE + term[kind].href} target=${LINK_TARGET}>${term[kind].title[lang]}</a></p>`
      : nothing;
  const address = isInGlossary ? `${homeAddress()}/glossary#term-${id}` : location.href;
  const report = (/** @type {{target: Element}} */ {target}) =>
    openReport(lang, `${term.name[lang]} – ${term.text[lang]}`, address).catch(
      () => (target.textContent = t('glossary.report.failed')),
    );
  render(
    html`<button type="button" class="quiet" aria-label=${t('glossary.close')} @click=${() => dialog.close()}>✕</button>
      <h3>${term.name[lang]} ${otherName.toLowerCase() === term.name[lang].toLowerCase() ? nothing : html`<small>${otherName}</small>`}</h3>
      <p>${term.text[lang]}</p>${link('step')}${link('run')}
      ${term.sources.length ? html`<p class="gl-link gl-sources">${t('glossary.sources')} ${term.sources.map(sourceLink)}</p>` : nothing}
      ${isInGlossary ? html`<p class="gl-link"><a href=${`${BASE}/glossary#term-${id}`} target=${LINK_TARGET}>${t('glossary.open')}</a></p>` : nothing}
      <button type="button" class="quiet gl-report" @click=${report} .textContent=${live(t('glossary.report'))}></button>`,
    dialog,
  );
  dialog.setAttribute('aria-label', term.name[lang]);
  openDialog(dialog);
  place(dialog, word);
}

/** @param {{title: string, url: string}} source @param {number} index */
const sourceLink = ({title, url}, index) =>
  html`${index ? ' · ' : ''}<a href=${url} target="_blank" rel="noreferrer">${title}</a>`;

/** Below the word if there is room, and else above it. @param {HTMLElement} dialog @param {DOMRect} word */
function place(dialog, word) {
  const {offsetWidth: width, offsetHeight: height} = dialog;
  const top = word.bottom + height + 2 * GAP <= innerHeight ? word.bottom + GAP : word.top - GAP - height;
  const left = Math.min(word.left + (word.width - width) / 2, document.documentElement.clientWidth - width - GAP);
  Object.assign(dialog.style, {top: `${Math.max(GAP, top)}px`, left: `${Math.max(GAP, left)}px`});
}
