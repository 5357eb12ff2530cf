/** What a student sees first: the class that is being held, what is due, the results, and past classes. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {dateText, deadlineText} from '../../core/dates.js';
import {waitingFor} from '../../learn/progress/handing.js';
import {outcomeOf} from '../outcome.js';

/** @import {Assignment, Course, PastClass, Task} from '../../learn/progress/handing.js' */
/** @import {CoursePage} from './main.js' */

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const CATCH_UP_MS = 21 * DAY_MS;
/** These are answered on the course's page. The others have pages of their own. */
const ANSWERED_HERE = ['skill', 'question'];

/** Whether the student can still earn the task's point. @param {Assignment} assignment @param {Task} task */
export const isToDo = ({open}, {complete, closed}) => open && !complete && !closed;

/** @param {Assignment} assignment */
const isMissed = ({open, tasks}) => !open && tasks.some(({complete, closed}) => !complete && !closed);

/** @param {string} course @param {Assignment} assignment @param {Task} task */
export function addressOf(course, assignment, {id, kind, address}) {
  if (ANSWERED_HERE.includes(kind)) return `#${new URLSearchParams({assignment: assignment.id, task: id})}`;
  const [path, fragment = ''] = address.split('#');
  const query = new URLSearchParams({course, assignment: assignment.id});
  if (kind === 'challenge') query.set('challenge', fragment);
  return `${BASE}${path}?${query}${fragment && `#${fragment}`}`;
}

/** "in 3 days". It rounds down, so that nobody counts on time that is not there. @param {number} ms @param {string} lang */
export function timeLeft(ms, lang) {
  const [size, unit] =
    ms >= 2 * DAY_MS ? [DAY_MS, 'day'] : ms >= 2 * HOUR_MS ? [HOUR_MS, 'hour'] : [MINUTE_MS, 'minute'];
  return new Intl.RelativeTimeFormat(lang).format(Math.max(0, Math.floor(ms / size)), /** @type {'day'} */ (unit));
}

/** @param {CoursePage} page @param {Course} course */
export function overview(page, {you, live, assignments = [], classes = [], week, opens}) {
  const {t} = page.i18n;
  const soonestFirst = [...assignments].sort((a, b) => a.due - b.due);
  const isThisWeek = (/** @type {Assignment} */ it) => Number(it.week === week?.id);
  const toDo = soonestFirst
    .filter(it => it.tasks.some(task => isToDo(it, task)))
    .sort((a, b) => isThisWeek(b) - isThisWeek(a));
  const over = soonestFirst.filter(it => !toDo.includes(it)).reverse();
  const past = classes.filter(({id}) => id !== live).sort((a, b) => b.opened - a.opened);
  const name = you?.number ? `${you.name} (${you.number})` : you?.name;
  const missed = over.find(isMissed);
  const nothingDue = html`<p class="a-note">${t(assignments.length || opens ? 'mycourse.todo.none' : 'mycourse.todo.never')} <a href="${BASE}/practice">${t('assignment.more.link')}</a></p>`;
  return html`<p class="s-you">${t('assignment.you', {name})}</p>
    ${live ? liveClass(page, live) : nothing}${missedClasses(classes, Date.now()).map(it => catchUp(page, it))}
    <section class="s-part" aria-labelledby="todo"><h2 id="todo">${week ? weekTitle(page, week) : t('mycourse.todo')}</h2>
      ${week?.reading ? html`<p class="a-note"><b>${t('mycourse.reading')}</b> ${week.reading}</p>` : nothing}
      ${toDo.length ? toDo.map(it => openAssignment(page, it, it === toDo[0] && !live)) : nothingDue}
      ${missed ? html`<p class="a-honest">${t('mycourse.todo.missed', missed)}</p>` : nothing}
      ${opens ? html`<p class="a-note">${t('mycourse.opens', {day: dateText(opens, page.i18n)})}</p>` : nothing}</section>
    ${over.length ? results(page, over) : nothing}${past.length ? pastClasses(page, past) : nothing}`;
}

/** @param {CoursePage} page @param {NonNullable<Course['week']>} week */
function weekTitle(page, {number, title, holiday}) {
  const name = holiday ? page.i18n.t('mycourse.holiday') : page.i18n.t('mycourse.week', {number});
  return [name, page.say(title) || Object.values(title).find(Boolean)].filter(Boolean).join(' · ');
}

/** @param {CoursePage} page @param {string} id */
function liveClass(page, id) {
  const {t} = page.i18n;
  return html`<section class="card s-live"><h2 data-announce>${t('mycourse.live')}</h2>
    <button type="button" class="button primary large" @click=${() => page.reportErrors(page.enterClass(id))}>${t('mycourse.live.go')}</button></section>`;
}

/** The recent classes since the last one that the student attended, oldest first. @param {PastClass[]} classes @param {number} now */
export function missedClasses(classes, now) {
  const since = Math.max(now - CATCH_UP_MS, ...classes.filter(it => it.attended).map(it => it.opened));
  return classes.filter(it => it.opened > since).sort((a, b) => a.opened - b.opened);
}

/** @param {CoursePage} page @param {PastClass} held */
function catchUp(page, held) {
  const {i18n} = page;
  const runs = page.missedRuns.get(held.id) ?? [];
  return html`<section class="card a-card s-missed"><h2>${i18n.t('mycourse.missed', {title: titleOf(page, held)})}</h2>
    <p class="a-note">${dateText(held.opened, i18n)}</p>
    ${runs.length ? html`<ul class="s-rows" role="list">${runs.map(it => runRow(page, it))}</ul>` : nothing}
    <p><a class="button small" href="#class=${held.id}">${i18n.t('mycourse.missed.review')}</a></p></section>`;
}

/** @param {CoursePage} page @param {import('./review.js').Run} run */
export function runRow(page, run) {
  const {t} = page.i18n;
  const {url, room, isOther} = run;
  const title = titleOf(page, run);
  const ofClass = t('mycourse.review.room');
  return html`<li><div>${isOther ? html`<span class="a-note">${t('mycourse.review.other')}</span>` : nothing}
    ${url ? html`<a href=${url}>${title}</a>` : title}</div>
    ${room ? html`<a class="button small" href=${room} aria-label="${ofClass} · ${title}">${ofClass}</a>` : nothing}</li>`;
}

/** @param {CoursePage} page @param {Assignment} assignment @param {boolean} isFirst its next task is the page's main action */
function openAssignment(page, assignment, isFirst) {
  const {id, title, score, of, tasks} = assignment;
  const next = isFirst && tasks.find(task => isToDo(assignment, task));
  return html`<article class="card a-card s-assignment">
    <header><h3 id="of-${id}">${title}</h3><span class="s-score">${page.i18n.t('mycourse.score', {score, of})}</span></header>
    ${dates(page, assignment)}
    <ul class="s-rows" role="list">${tasks.map(task => taskRow(page, assignment, task, task === next))}</ul></article>`;
}

/** @param {CoursePage} page @param {Assignment} assignment */
export function dates({i18n}, assignment) {
  const {due, open, extended, changed, tasks} = assignment;
  const {t} = i18n;
  const left = due - Date.now();
  const day = deadlineText(due, i18n);
  const soon = html`&nbsp;· <b class="s-left ${left < DAY_MS ? 's-soon' : ''}">${timeLeft(left, i18n.lang())}</b>`;
  return html`<p class="a-note">${open ? html`${t(extended ? 'mycourse.extended' : 'assignment.due', {day})}${tasks.some(task => isToDo(assignment, task)) ? soon : nothing}` : t('assignment.closed', {day})}</p>
    ${changed ? html`<p class="a-honest">${t('mycourse.changed', {day: dateText(changed, i18n)})}</p>` : nothing}`;
}

/** @param {CoursePage} page @param {Assignment} assignment @param {Task} task */
function stateOf(page, assignment, task) {
  const outcome = outcomeOf(task);
  if (outcome === 'complete') return outcome;
  if (waitingFor(page.id).some(it => it.assignment === assignment.id && it.task === task.id)) return 'waiting';
  return outcome === 'wrong' || isToDo(assignment, task) ? outcome : 'missed';
}

/** @param {CoursePage} page @param {Assignment} assignment @param {Task} task @param {boolean} [isNext] */
function taskRow(page, assignment, task, isNext = false) {
  const {t} = page.i18n;
  const state = stateOf(page, assignment, task);
  const isOpen = isToDo(assignment, task);
  const canReview = task.kind === 'question' && (task.begun || !assignment.open);
  const afterwards = canReview ? 'review' : task.complete ? 'practise' : 'late';
  const action = t(`mycourse.go.${isOpen ? (task.begun ? 'continue' : 'start') : afterwards}`);
  const address = isOpen || canReview ? addressOf(page.id, assignment, task) : task.address && BASE + task.address;
  const title = page.say(task.title);
  const link = html`<a class=${isOpen ? `button small ${isNext ? 'primary' : ''}` : 'quiet'} href=${address} aria-label="${action} · ${title}">${action}</a>`;
  return html`<li data-state=${state}><span class="s-mark" aria-hidden="true"></span>
    <div><b>${title}</b><span class="a-note">${t(`mycourse.kind.${task.kind}`)}${state === 'new' ? '' : ` · ${t(`mycourse.state.${state}`)}`}</span></div>
    ${address ? link : nothing}</li>`;
}

/** @param {CoursePage} page @param {Assignment[]} assignments */
function results(page, assignments) {
  const {t} = page.i18n;
  const sum = (/** @type {'score'|'of'} */ field) => assignments.reduce((all, it) => all + it[field], 0);
  const item = (/** @type {Assignment} */ it) => html`<details class="card s-result">
    <summary id="of-${it.id}"><b>${it.title}</b><span class="s-score">${t('mycourse.score', it)}</span></summary>
    ${dates(page, it)}<ul class="s-rows" role="list">${it.tasks.map(task => taskRow(page, it, task))}</ul></details>`;
  return html`<section class="s-part" aria-labelledby="results">
    <header><h2 id="results">${t('mycourse.results')}</h2><span class="s-score">${t('mycourse.total', {score: sum('score'), of: sum('of')})}</span></header>
    ${assignments.map(item)}</section>`;
}

/** @param {CoursePage} page @param {{title: Record<string, string>}} titled */
export const titleOf = (page, {title}) => page.say(title) || Object.values(title).find(Boolean) || '';

/** @param {CoursePage} page @param {PastClass[]} classes */
function pastClasses(page, classes) {
  const {i18n} = page;
  const item = (/** @type {PastClass} */ held) => html`<li>
    <div><a id="of-${held.id}" href="#class=${held.id}" aria-describedby="when-${held.id}">${titleOf(page, held)}</a>
      <span class="a-note" id="when-${held.id}">${dateText(held.opened, i18n)} · ${i18n.t(held.attended ? 'mycourse.attended' : 'mycourse.absent')}</span></div></li>`;
  return html`<section class="s-part" aria-labelledby="classes"><h2 id="classes">${i18n.t('mycourse.classes')}</h2>
    <ul class="card s-rows s-classes" role="list">${classes.map(item)}</ul></section>`;
}

/** @param {CoursePage} page @param {string} fragment of the overview's address */
export const backLink = ({i18n}, fragment) =>
  html`<p><a class="button small" href="#${fragment}"><span aria-hidden="true">←</span> ${i18n.t('progress.back')}</a></p>`;
