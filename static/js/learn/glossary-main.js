/** The glossary's page, which can be filtered by any name of a term. An opened answer plays its run. */

import {BASE, homeAddress} from '../core/base.js';
import {byId, enable, mountPage, queryAll} from '../pages/page.js';
import {closeRun, openRun, toggleRun} from '../pages/run-frame.js';

const field = /** @type {HTMLInputElement} */ (byId('filter'));

/** So that “Time out” finds “time-out”. @param {string} text */
const plain = text =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_-]/g, '');

function filter() {
  closeRun();
  const wanted = plain(field.value);
  for (const term of queryAll('.gl-term')) {
    const names = [...term.querySelectorAll('h3, .gl-names')].map(el => el.textContent).join('·');
    term.hidden = !plain(names).includes(wanted);
  }
  for (const topic of queryAll('.gl-topic')) topic.hidden = !topic.querySelector('.gl-term:not([hidden])');
  byId('none').hidden = queryAll('.gl-topic').some(topic => !topic.hidden);
  byId('none')
    .querySelector('a')
    ?.setAttribute('href', `${BASE}/search?${new URLSearchParams({q: field.value})}`);
}

/** @param {Element} entry @returns {HTMLAnchorElement|null} */
const runLinkOf = entry => entry.querySelector('[data-plays]');

/** A run follows its answer or correction. That of a term stands beside it, above its questions. @param {Element} link */
function placeOfRun(link) {
  const entry = /** @type {Element} */ (link.parentElement?.parentElement);
  return entry.matches('details, .gl-claims div') ? /** @type {Element} */ (entry.querySelector('p')) : entry;
}

/** @param {Element} entry an answer or a claim */
function playRunOf(entry) {
  const link = runLinkOf(entry);
  if (link) openRun(link, placeOfRun(link));
}

function mountRuns() {
  for (const answer of queryAll('.gl-questions details')) {
    answer.addEventListener('toggle', () => (answer.hasAttribute('open') ? playRunOf(answer) : closeRun(answer)));
  }
  for (const link of /** @type {HTMLAnchorElement[]} */ (queryAll('[data-plays]'))) {
    link.setAttribute('aria-expanded', 'false');
    link.addEventListener('click', click => toggleRun(click, link, placeOfRun(link)));
  }
}

/** @param {string} entry the id of an entry that is no longer at its address */
const successorOf = entry =>
  document.getElementById(`question-${entry}`) ?? document.querySelector(`[data-former~="${CSS.escape(entry)}"]`);

/** A link may lead to a folded answer, to a term that the filter hides, to a term that has become a question, or to
 * an entry that was deleted. */
function showLinked() {
  const id = location.hash.slice(1);
  const linked = document.getElementById(id);
  const moved = linked ? null : successorOf(id.replace(/^(term|question)-/, ''));
  if (moved) return location.replace(`#${moved.id}`);
  if (linked?.closest('[hidden]')) {
    field.value = '';
    filter();
    linked.scrollIntoView();
  }
  if (linked instanceof HTMLDetailsElement && !linked.open) linked.open = true;
  else if (linked?.matches('details, .gl-claims > li')) playRunOf(linked);
}

/** @param {Element} entry a term, a question or a claim @param {'en'|'zh'} lang */
async function report(entry, lang) {
  const said = entry.querySelectorAll(
    ':scope > div > h3, :scope > summary, :scope > p:not(.gl-link), :scope > div > p:not([class])',
  );
  const sentence = [...said].map(el => el.textContent?.trim()).join(' – ');
  await (await import('../core/report.js')).openReport(lang, sentence, `${homeAddress()}/glossary#${entry.id}`);
}

field.addEventListener('input', filter);
field.addEventListener('keydown', e => {
  if (e.key === 'Enter' && !byId('none').hidden) byId('none').querySelector('a')?.click();
});
addEventListener('hashchange', showLinked);
mountRuns();
showLinked();
enable(field);
mountPage(({i18n}) => {
  queryAll('.gl-report').forEach(enable);
  document.addEventListener('click', ({target}) => {
    const button = /** @type {Element} */ (target).closest('.gl-report');
    const entry = button?.closest('[id]');
    if (button && entry)
      report(entry, i18n.lang()).catch(() => (button.textContent = i18n.t('glossary.report.failed')));
  });
});
