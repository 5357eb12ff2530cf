/** What the lead has of a class afterwards: its homework, its questions by difficulty, and its tables. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {deadlineText} from '../../core/dates.js';
import {downloadLinks} from './downloads.js';
import {joinLink} from './joining.js';
import {inOwnLanguage} from './model.js';
import {byRule} from './practice/results.js';
import {studentsOf} from './practice/students.js';
import {results} from './question.js';

/** @typedef {import('./lead.js').LeadView} LeadView */

/** The questions that somebody answered, with their numbers and counts, the one that most students got wrong first.
 * @param {import('./wire.js').Says['lead']} lead */
export function byDifficulty({questions, roster}) {
  const ranked = questions.map((question, i) => ({
    question,
    number: i + 1,
    wrong: roster.filter(p => p.marks[i] === 'wrong').length,
    answered: roster.filter(p => p.marks[i]).length,
  }));
  const isPoll = (/** @type {{question: any}} */ {question}) => Number(question.truth === null);
  return ranked
    .filter(it => it.answered)
    .sort((a, b) => b.wrong - a.wrong || isPoll(a) - isPoll(b) || a.answered - b.answered || a.number - b.number);
}

/** @param {LeadView} view */
export function rankedQuestions({desk}) {
  const {ctx, model} = desk;
  const {i18n} = ctx;
  const {t} = i18n;
  const ranked = byDifficulty(model.lead);
  if (!ranked.length) return nothing;
  const item = (/** @type {ReturnType<typeof byDifficulty>[number]} */ {question, number, wrong, answered}) => {
    const q = inOwnLanguage(question, i18n.lang());
    const count = q.truth === null ? t('class.ask.poll') : t('class.ask.wrong', {count: wrong, of: answered});
    return html`<li><details><summary><span class="k-chip ${wrong ? 'wrong' : ''}">${count}</span> ${t('class.grid.question')}${number} · ${q.text}
      ${q.split && !q.practice ? html`<span class="k-chip">${t('class.ask.split')}</span>` : nothing}</summary>${q.practice ? byRule({...q, practice: q.practice}, i18n, value => studentsOf(desk, q, value)) : results(q, i18n)}</details></li>`;
  };
  return html`<details class="card k-card k-kept" ?open=${model.everybody.ended}><summary><h2>${t('class.ask.kept')}</h2> <span class="k-number">${ranked.length}</span></summary>
    <ul role="list">${ranked.map(item)}</ul></details>`;
}

/** The teacher's page of the course that the class belongs to, or ''. */
const coursePage = () => (document.body.dataset.coursePage ? `${document.body.dataset.coursePage}/lead` : '');

/** The room from which the class was opened. A lesson or a plan came from none.
 * @param {import('./desk.js').Desk} desk */
function clusterPage({hasParts, model}) {
  const query = new URLSearchParams(location.search);
  const from = query.get('from') ?? (hasParts ? 'live' : model.everybody.room);
  const show = query.get('show');
  return `${BASE}/${from === 'live' ? from : `rooms/${encodeURIComponent(from)}`}${show ? `?${new URLSearchParams({show})}` : ''}`;
}

/** @param {LeadView} view */
export const endButton = view => view.ifSure('class.end', () => view.desk.say('end'));

/** A row: back to the course, the end of the class, and after it back to the cluster. @param {LeadView} view */
export function waysOut(view) {
  const {ctx, model} = view.desk;
  const {ended} = model.everybody;
  const back = (/** @type {string} */ address, /** @type {string} */ key, /** @type {string} */ style) =>
    html`<a class=${style} href=${address}><span aria-hidden="true">←</span>${ctx.i18n.t(key)}</a>`;
  const toCluster = ended ? back(clusterPage(view.desk), 'class.cluster.back', 'button') : nothing;
  return html`<p class="k-row k-out">${coursePage() ? back(coursePage(), 'class.course.back', 'quiet') : toCluster}
    ${ended ? nothing : endButton(view)}</p>`;
}

/** The first card of a class that has ended. @param {LeadView} view */
export function homework(view) {
  const {desk} = view;
  const {ctx, join, model} = desk;
  const {t} = ctx.i18n;
  const {alone, code, countsChallenges, days, locked, skills, until} = model.everybody;
  const isOpen = until > model.serverTime;
  const save = (/** @type {Event} */ e) => {
    e.preventDefault();
    desk.say('homework', {days: Number(new FormData(/** @type {HTMLFormElement} */ (e.target)).get('days'))});
  };
  const sum = (/** @type {(person: any) => number} */ count) =>
    model.lead.roster.reduce((/** @type {number} */ all, p) => all + count(p), 0);
  const content = skills ? (countsChallenges ? 'both' : 'skills') : 'open';
  const state = isOpen
    ? t(`class.homework.${content}`, {day: deadlineText(until, ctx.i18n)})
    : t('class.homework.closed');
  // A class's own homework is not in its course's marks.
  const offersChallenges = view.challenges.length && (isOpen || !coursePage());
  const [address, label] =
    coursePage() && !skills
      ? [`${coursePage()}#assignments`, 'class.course.assign']
      : [`${BASE}/class/${desk.id}/lead/homework`, skills ? 'class.assigned.results' : 'class.assigned.set'];
  return html`<section class="card k-card k-top"><h2>${t(alone ? 'class.alone' : 'class.over')}</h2>
    <p class="k-row"><a class="button primary" href=${address}>${t(label)}</a></p>
    ${offersChallenges ? html`<p data-announce>${state}</p>` : nothing}
    ${isOpen ? html`<p class="k-address"><span>${t('class.at')} <b>${join}</b></span> <b class="k-code" translate="no">${code}</b></p>${joinLink(view)}` : nothing}
    ${
      offersChallenges && !document.body.dataset.assistant
        ? html`<form class="k-row k-days" @submit=${save}><label>${t('class.homework.days')} <input type="number" name="days" min="0" max="90" required .value=${String(days)}></label><button class="button">${t('class.save')}</button></form>
      <p class="k-note">${t('class.home.count', {count: sum(p => p.met), home: sum(p => p.home.length)})}</p>`
        : nothing
    }
    ${isOpen ? html`<div class="k-row">${view.button('class.frame', () => view.share())}${view.button(locked ? 'class.unlock' : 'class.lock', () => desk.say('lock', {on: !locked}))}</div>` : nothing}</section>`;
}

/** @param {LeadView} view */
export function downloads(view) {
  const {desk} = view;
  const {ctx, model} = desk;
  const {t} = ctx.i18n;
  const alone = desk.days ? 'class.after.kept' : 'class.after.stays';
  const keeping = coursePage() ? 'class.after.course' : alone;
  return html`<details class="card k-card k-after" ?open=${model.everybody.ended}><summary><h2>${t('class.after')}</h2></summary>
    <p class="k-row">${downloadLinks(desk.id, ctx.i18n)}${view.button('class.after.run', () => ctx.dialogs.exports())}</p>
    ${document.body.dataset.assistant ? nothing : view.ifSure('class.after.delete', () => desk.forget())}
    <p class="k-note">${t(keeping, {days: model.everybody.days + Number(desk.days)})}</p></details>`;
}
