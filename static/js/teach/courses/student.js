/** One student of a course: results, attendance, extensions, the personal link, and the stored data. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {dateText} from '../../core/dates.js';
import {localTime} from '../deadline.js';
import {outcomeOf} from '../outcome.js';
import {endOfDayIn, shortDayText, timeOf, timeZone} from './days.js';
import {onSubmit} from './page.js';
import {dueFor, sortStudents, standing} from './ranking.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {Column, Student} from './wire.js' */
/** @typedef {{id: string, tasks: import('../../learn/progress/handing.js').Task[]}} Work a student's tasks in one assignment */

const EXTENSION_DAYS = 7;
/** The text and the class of each outcome's tag. */
const TAGS = {
  complete: ['teach.marks.complete', 'tc-good'],
  wrong: ['teach.marks.wrong', 'tc-bad'],
  closed: ['teach.marks.closed', ''],
  begun: ['teach.marks.begun', ''],
  new: ['teach.marks.not-begun', ''],
};

/** @param {CoursePage} page @param {string} id */
export function showStudent(page, id) {
  const find = () => page.marks.students.find(it => it.id === id);
  return page.run(async () => {
    /** @type {{assignments: Work[]}} */ const {assignments} = await fetchJson(`${page.address}/students/${id}`);
    const body = () => {
      const student = find();
      return student ? details(page, student, assignments) : nothing;
    };
    page.open({
      get title() {
        return find()?.name ?? '';
      },
      body,
      isWide: true,
    });
  });
}

/** @param {Student} student */
export const nameAndNumber = ({name, number}) => (number ? `${name} (${number})` : name);

/** How many answers were wrong, and what to practise, if the student struggles. @param {CoursePage} page @param {Student} student */
export function struggleNote(page, {id}) {
  const struggle = page.marks.struggles?.[id];
  if (!struggle) return nothing;
  const topics = struggle.practise.map(
    ({title, address}, i) =>
      html`${i ? ' · ' : ''}${address ? html`<a href=${BASE + address} target="_blank">${page.say(title)}</a>` : page.say(title)}`,
  );
  return html`<p class="tc-note tc-struggle"><b>${page.t('teach.behind.wrong', struggle)}</b>
    ${topics.length ? html`· ${page.t('teach.behind.practise')} ${topics}` : nothing}</p>`;
}

/** @param {CoursePage} page @param {Student} student @param {Work[]} work */
function details(page, student, work) {
  const {t, i18n, marks} = page;
  const {number, joined, last, listed, score, of} = student;
  const facts = [
    number,
    listed && t('teach.student.listed'),
    joined ? last && t('teach.student.last', {day: dateText(last, i18n)}) : t('teach.marks.not-joined'),
  ];
  const rules = (marks.rules ?? []).filter(({alive}) => alive.includes(student.id));
  const section = (/** @type {string} */ title, /** @type {unknown[]} */ items, note = '') =>
    items.length
      ? html`<section><h3>${title}</h3>${note ? html`<p class="tc-note">${note}</p>` : nothing}<ul class="tc-list" role="list">${items}</ul></section>`
      : nothing;
  const mark = (/** @type {string} */ id, /** @type {boolean} */ present) =>
    page.change(() => page.post(`students/${student.id}/attendance`, {id, present}), t('teach.saved'));
  const presence = marks.classes.map(
    ({id, title, opened}, i) => html`<li class="tc-item"><span>${shortDayText(opened, i18n)} · ${page.say(title)}</span>
      <span class="tc-row"><span class="tc-tag ${student.attended[i] ? 'tc-good' : ''}">${t(student.attended[i] ? 'teach.student.present' : 'teach.student.absent')}</span>
        ${page.button(student.attended[i] ? 'teach.student.mark-absent' : 'teach.student.mark-present', () => mark(id, !student.attended[i]), 'small', `${shortDayText(opened, i18n)} ${page.say(title)}`)}</span></li>`,
  );
  const results = marks.assignments.map((it, i) => result(page, student, it, student.scores[i], work));
  return html`<p class="tc-note">${facts.filter(Boolean).join(' · ')}</p>${struggleNote(page, student)}
    ${section(t('teach.student.results', {score, of}), results, t('teach.student.results.text'))}
    ${section(
      t('teach.student.rules'),
      rules.map(({name}) => html`<li class="tc-item">${page.say(name)}</li>`),
    )}
    ${section(t('teach.marks.attendance'), presence)}${management(page, student)}`;
}

/** @param {CoursePage} page @param {Student} student @param {Column} assignment @param {number|null} score @param {Work[]} work */
function result(page, student, assignment, score, work) {
  const {t, i18n} = page;
  const state = standing(student, assignment, score, Date.now());
  const day = dateText(dueFor(student, assignment), i18n);
  const tasks = work.find(({id}) => id === assignment.id)?.tasks ?? [];
  const task = (/** @type {Work['tasks'][number]} */ it) => {
    const [text, tone] = TAGS[outcomeOf(it)];
    return html`<li class="tc-item"><span>${page.say(it.title)}</span>
      <span class="tc-tag ${tone}">${t(text)}</span></li>`;
  };
  return html`<li><details class="tc-result"><summary><span><b>${assignment.title}</b>
        <small>${t(assignment.id in student.dues ? 'teach.extension.until' : 'teach.assignment.due', {day})}${state === 'overdue' ? ` · ${t('teach.marks.late')}` : ''}</small></span>
      <span class="tc-mark tc-${state}">${score ?? '–'} / ${assignment.of}</span></summary>
    <ul class="tc-list" role="list">${tasks.map(task)}</ul>${extensionForm(page, student, assignment)}</details></li>`;
}

/** @param {CoursePage} page @param {Student} student @param {Column} assignment */
function extensionForm(page, student, {id, title, due}) {
  const {t} = page;
  const place = `extension-${id}`;
  const extend = (/** @type {number} */ until) =>
    page.change(
      () => page.post(`assignments/${id}/extensions`, {student: student.id, due: until}),
      until ? t('teach.extension.until', {day: dateText(until, page.i18n)}) : t('teach.extension.removed'),
      place,
    );
  const proposed = student.dues[id] ?? endOfDayIn(EXTENSION_DAYS, Math.max(due, Date.now()));
  return html`<form class="tc-row tc-fields" aria-label=${title} @submit=${onSubmit(({until}) => extend(timeOf(until)))}>
    <label class="tc-field">${t('teach.extension', {zone: timeZone()})}<input type="datetime-local" name="until" required min=${localTime(due)} value=${localTime(proposed)}></label>
    <button class="button" data-focus>${t('teach.extension.give')}</button>
    ${id in student.dues ? page.button('teach.extension.remove', () => extend(0)) : nothing}</form>${page.problemAt(place)}`;
}

/** @param {CoursePage} page @param {Student} student */
function management(page, student) {
  const {t, isTeacher} = page;
  const path = `students/${student.id}`;
  const stored = () => {
    const {name, number} = page.marks.students.find(it => it.id === student.id) ?? student;
    return {name, number};
  };
  const rename = onSubmit(async (fields, form) => {
    const send = async () => page.post(path, await page.merged(fields, stored));
    if (await page.change(send, t('teach.saved'), 'name')) form.reset(); // its fields follow the student again
  });
  const forTeacher = html`${page.button('teach.student.link', () => askForLink(page, student))}
    ${page.marks.students.length > 1 ? page.button('teach.merge', () => askToMerge(page, student)) : nothing}
    ${page.button('teach.student.delete', () => askToDelete(page, student), 'tc-danger')}`;
  return html`<form class="tc-row tc-fields" @submit=${rename}>
      <label class="tc-field tc-grow">${t('teach.student.name')}<input name="name" maxlength="60" required autocomplete="off" value=${student.name}></label>
      <label class="tc-field">${t('teach.student.number')}<input name="number" maxlength="30" autocomplete="off" size="14" value=${student.number}></label>
      <button class="button">${t('teach.save')}</button></form>${page.outcomeAt('name')}
    <div class="tc-row"><a class="button" href="${BASE}${page.address}/${path}/export" download>${t('teach.student.export')}</a>${isTeacher ? forTeacher : nothing}</div>`;
}

/** @param {CoursePage} page @param {Student} student */
function askForLink(page, {id, name, joined}) {
  const {t} = page;
  const title = t('teach.student.link.title', {name});
  const make = () =>
    page.run(async () => {
      const link = await page.post(`students/${id}/link`);
      const note = html`<p class="tc-note">${t('teach.student.link.text', {name})}</p>`;
      page.open({title, body: () => page.linkBox(link, t('teach.student.link.label'), note)});
    });
  const text = t(joined ? 'teach.student.link.sure' : 'teach.student.link.unused', {name});
  page.confirm({title, text, label: 'teach.student.link', action: make});
}

/** @param {CoursePage} page @param {Student} student */
function askToMerge(page, {id, name}) {
  const {t} = page;
  const others = page.marks.students.filter(it => it.id !== id);
  const sorted = sortStudents(others, {column: 'name', isDescending: false}, [], page.i18n.lang());
  const merge = onSubmit(async ({into}) => {
    if (await page.change(() => page.post('merges', {pairs: [{student: id, into}]}), t('teach.merge.done')))
      page.close();
  });
  page.open({
    title: t('teach.merge.title', {name}),
    body: () => html`<p>${t('teach.merge.text', {name})}</p><form class="tc-row tc-fields" @submit=${merge}>
      <label class="tc-field tc-grow">${t('teach.merge.into')}<select name="into" required data-focus><option value=""></option>
        ${sorted.map(it => html`<option value=${it.id}>${nameAndNumber(it)}</option>`)}</select></label>
      <button class="button primary">${t('teach.merge.do')}</button></form>`,
  });
}

/** @param {CoursePage} page @param {Student} student */
function askToDelete(page, {id, name}) {
  const {t} = page;
  page.confirm({
    title: t('teach.delete.title', {name}),
    text: t('teach.student.delete.text'),
    label: 'teach.student.delete',
    action: () => page.change(() => page.delete(`students/${id}`), t('teach.deleted', {name})),
  });
}
