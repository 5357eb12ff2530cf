/** A question as every page shows it: what is asked, how many have answered, and in the end how. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {withoutBreaks} from '../../core/linebreaks.js';
import {timeText} from './agenda.js';
import {inWords} from './model.js';
import {inTurns, sentencesOf} from './turns.js';

/** @import {Question} from './wire.js' */

/** A raised hand, drawn: not every machine has a character for it. */
export const raised = html`<svg class="k-icon" viewBox="0 0 20 20" aria-hidden="true"><path d="M6.5 11V4.6a1.2 1.2 0 0 1 2.4 0V9M8.9 9V3.2a1.2 1.2 0 0 1 2.4 0V9M11.3 9V4.2a1.2 1.2 0 0 1 2.4 0v6.3l.9-1.6a1.25 1.25 0 0 1 2.2 1.2l-2.4 5.1A4.5 4.5 0 0 1 10.3 18h-.6a4.3 4.3 0 0 1-4-2.8L4 10.6a1.2 1.2 0 0 1 2.2-.9z"/></svg>`;

/** @param {string} text */
const pieces = text =>
  inTurns(text).map(piece => html`<span class="k-piece"><span>${withoutBreaks(piece)}</span></span>`);

/** The sentences before a prediction's first question mark say what the picture shows. @param {string} text */
function givenAndAsked(text) {
  const sentences = sentencesOf(text);
  const first = sentences.findIndex(sentence => /[?？]/.test(sentence));
  const asked = sentences.splice(Math.max(0, first)).join('');
  const given = sentences.map(sentence => html`<span class="k-fact">${withoutBreaks(sentence)}</span>`);
  return html`<span class="k-piece k-given"><span>${given}</span></span>${pieces(asked)}`;
}

/** @param {Question} q @param {import('../../types.js').Ctx['i18n']} i18n @param {boolean} [isInPieces]
 * @param {string} [label] the key of the word above it */
export function questionText(q, i18n, isInPieces = false, label = q.predicts ? 'class.prediction' : 'class.question') {
  const {t} = i18n;
  return html`<p class="k-eyebrow">${t(label)}${q.round > 1 && q.phase !== 'revealed' ? html` · <b>${t('class.question.round')}</b>` : nothing}</p>
    <h2 class="k-question">${q.predicts ? givenAndAsked(q.text) : isInPieces ? pieces(q.text) : q.text}</h2>`;
}

/** @param {Question} q @param {import('../../types.js').Ctx['i18n']} i18n */
export function answerCount(q, i18n) {
  const share = q.of ? q.count / q.of : 0;
  return html`<p class="k-count"><meter class="k-meter" min="0" max="1" .value=${share} aria-hidden="true"></meter>
    <span>${i18n.t('class.question.count', {count: q.count, of: q.of})}</span></p>`;
}

/** A student's own clock, once the vote has closed for the others. @param {import('./desk.js').Desk} desk */
export const extraTime = ({ctx: {i18n}, model}) =>
  model.extraTime
    ? html`<p class="k-line k-extra">${i18n.t('class.time.yours')} <b class="k-left" role="timer">${timeText(model.extraTime, i18n)}</b></p>`
    : nothing;

/** Bars of a question that has no list of answers: a wall shows no more. */
const MOST = 5;

/** The answers that get a bar: all of a list; else the most frequent, what is right, and one's own. Words have no order but how many said them. @param {Question} q @param {string} own */
export function answersWithBars(q, own) {
  const last = q.tallies.at(-1) ?? {};
  const all = [
    ...new Set([...Object.keys(last), ...Object.keys(q.tallies[0]), ...(q.truth === null ? [] : [q.truth])]),
  ];
  if (q.kind === 'choices') return all;
  const byCount = [...all].sort((a, b) => (last[b] ?? 0) - (last[a] ?? 0));
  const often = byCount.slice(0, MOST);
  const shown = byCount.filter(value => often.includes(value) || value === q.truth || value === own);
  if (q.kind === 'text') return shown;
  return shown.sort((a, b) =>
    q.kind === 'number' ? Number(a) - Number(b) : a.localeCompare(b, 'en', {numeric: true}),
  );
}

/** So many free answers that have no bar can be read on a wall. */
const READ = 24;

/** How the class answered, vote by vote; what is right wears a tick. @param {Question} q @param {import('../../types.js').Ctx['i18n']} i18n @param {string} [own] this student's answer */
export function results(q, i18n, own = '') {
  const {t} = i18n;
  const values = answersWithBars(q, own);
  const waiting = q.held ? [] : (q.waiting ?? []); // the lead's tallies are whole
  const voteName = (/** @type {number} */ i) =>
    q.tallies.length > 1 ? t(`class.question.${i ? 'second' : 'first'}`) : '';
  const bars = (/** @type {(tally: Record<string, number>) => number} */ count) =>
    html`<span class="k-bars">${q.tallies.map((tally, /** @type {number} */ i) => bar(count(tally), total(tally) + (waiting[i] ?? 0), i === q.tallies.length - 1, i18n, voteName(i)))}</span>`;
  const others = (/** @type {Record<string, number>} */ tally) =>
    total(tally) - values.reduce((sum, value) => sum + (tally[value] ?? 0), 0);
  return html`${q.tallies.length > 1 ? html`<p class="k-votes" aria-hidden="true"><span class="k-was">${t('class.question.first')}</span> <span class="k-is">${t('class.question.second')}</span></p>` : nothing}
    <ul class="k-results ${q.kind}" role="list">${values.map(
      value => html`
      <li class=${[value === q.truth ? 'right' : '', value === own ? 'own' : ''].join(' ')}>
        <span class="k-value">${value === q.truth ? html`<span class="k-tick" aria-hidden="true">✓</span><span class="hidden">${t('class.question.right')}: </span>` : nothing}${inWords(q, value)}</span>
        ${value === own ? html`<span class="hidden">${t('class.question.own')}</span>` : nothing}
        ${bars(tally => tally[value] ?? 0)}
      </li>`,
    )}${
      q.tallies.some(others)
        ? html`<li><span class="k-value">${t('class.question.others')}${
            q.kind === 'text'
              ? html`<small class="k-rest">${Object.keys(q.tallies.at(-1) ?? {})
                  .filter(value => !values.includes(value))
                  .slice(0, READ)
                  .join(' · ')}</small>`
              : nothing
          }</span>${bars(others)}</li>`
        : nothing
    }</ul>
    ${waiting.at(-1) ? html`<p class="k-note">${t('class.question.held', {count: waiting.at(-1)})}</p>` : nothing}
    ${explanation(q)}
    ${q.outcome && q.truth === null && q.phase === 'revealed' ? html`<p class="k-note">${t('class.question.chance', {value: inWords(q, q.outcome)})}</p>` : nothing}`;
}

/** A question as the class sees it: without its explanation until the lead shows that. @param {Question} q */
export const forClass = q => (q.explained ? q : {...q, reveal: ''});

/** @param {Question} q */
export const explanation = q =>
  q.reveal && q.phase === 'revealed' ? html`<p class="k-why">${pieces(q.reveal)}</p>` : nothing;

/** @param {Record<string, number>} tally */
export const total = tally => Object.values(tally).reduce((a, b) => a + b, 0);

/** @param {number} count @param {number} of @param {boolean} latest
 * @param {import('../../types.js').Ctx['i18n']} i18n @param {string} name of the vote, if there are two */
export function bar(count, of, latest, i18n, name) {
  return html`<span class="k-bar ${latest ? 'k-is' : 'k-was'}"><meter min="0" max="1" .value=${of ? count / of : 0} aria-hidden="true"></meter><span aria-hidden="true">${count}</span>
    <span class="hidden">${name} ${i18n.t('class.question.share', {count, of})}</span></span>`;
}
