/** The assignments of a course. */

import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {dateText, deadlineText} from '../../core/dates.js';
import {showStudent} from './student.js';
import {showJoining} from './students.js';
import {taskLabel} from './task-picker.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {Assignment, Student} from './wire.js' */

/** @param {CoursePage} page */
export function assignmentsView(page) {
  const {t, course} = page;
  if (page.editor) return page.editor.template();
  const now = Date.now();
  const open = course.assignments.filter(it => it.opens <= now).toSorted((a, b) => b.due - a.due);
  const openFirst = [...open, ...course.assignments.filter(it => it.opens > now)];
  const items = repeat(
    openFirst,
    it => it.id,
    it => item(page, it),
  );
  const whereToFind = html`<div class="tc-row"><p class="tc-note">${t('teach.assignment.where')}</p>
    ${page.button('teach.join.link', () => showJoining(page), 'small')}</div>`;
  return html`<section class="card tc-card" id="assignments"><div class="tc-row tc-apart"><h2>${t('teach.view.assignments')}</h2>
      ${page.isTeacher ? page.button('teach.assignment.new', () => page.editAssignment(null)) : nothing}</div>
    ${openFirst.length ? html`<ul class="tc-list" role="list">${items}</ul>${whereToFind}` : html`<p class="tc-note">${t('teach.begin.assignment.text')}</p>`}</section>`;
}

/** @param {CoursePage} page @param {Assignment} assignment */
function item(page, assignment) {
  const {t, i18n, marks} = page;
  const {id, title, opens, due, tasks, begun, changed} = assignment;
  const column = marks.assignments.findIndex(it => it.id === id);
  const complete = marks.students.filter(it => it.scores[column] === tasks.length).length;
  const of = page.headcount;
  const facts = [
    ...(column < 0 ? [t('teach.assignment.opens', {day: dateText(opens, i18n)})] : []),
    t(due < Date.now() ? 'teach.assignment.closed' : 'teach.assignment.due', {day: deadlineText(due, i18n)}),
    ...(changed ? [t('teach.assignment.changed', {day: dateText(changed, i18n)})] : []),
  ];
  const progress = html`<progress max=${of || 1} value=${complete} aria-hidden="true"></progress>${t('teach.assignment.progress', {count: complete, of, begun})}`;
  const buttons = html`<div class="tc-row">${page.button('teach.change', () => page.editAssignment(assignment), 'small', title)}
    ${page.button('teach.delete', () => askToDelete(page, assignment), 'small', title)}</div>`;
  return html`<li class="tc-set"><div><h3 id="assignment-${id}">${title}</h3><p class="tc-note">${facts.join(' · ')}</p>
      <details><summary>${t('teach.tasks', {count: tasks.length})}</summary>
        <ol class="tc-tasks">${tasks.map(task => html`<li>${taskLabel(page, task)}</li>`)}</ol></details>${extensions(page, assignment)}</div>
    <p class="tc-note">${column < 0 ? t('teach.assignment.unopened') : progress}</p>
    ${page.isTeacher ? buttons : nothing}</li>`;
}

/** @param {CoursePage} page @param {Assignment} assignment */
function extensions(page, {extensions: dues}) {
  const students = page.marks.students.filter(({id}) => id in dues);
  if (!students.length) return nothing;
  const entry = (/** @type {Student} */ {id, name}) =>
    html`<li><button type="button" class="tc-name" aria-haspopup="dialog" @click=${() => showStudent(page, id)}>${name}</button>
      <span class="tc-note">${dateText(dues[id], page.i18n)}</span></li>`;
  return html`<details><summary>${page.t('teach.extensions', {count: students.length})}</summary><ul class="tc-tasks">${students.map(entry)}</ul></details>`;
}

/** @param {CoursePage} page @param {Assignment} assignment */
function askToDelete(page, {id, title: name, begun}) {
  const {t} = page;
  page.confirm({
    title: t('teach.delete.title', {name}),
    text: t(begun ? 'teach.assignment.delete.begun' : 'teach.assignment.delete.text', {count: begun}),
    label: 'teach.delete',
    action: () => page.change(() => page.delete(`assignments/${id}?confirm=true`), t('teach.deleted', {name})),
  });
}
