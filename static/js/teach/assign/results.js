/** The results of homework: the commonest misconceptions, and the students by skills. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {SeatLink} from '../class/seatlink.js';
import {BASE} from '../../core/base.js';
import {deadlineText} from '../../core/dates.js';
import {deadlineForm} from '../deadline.js';
import {onSubmit, fieldText} from './page.js';

/** @typedef {import('./lead-main.js').LeadPage} LeadPage */
/** @typedef {{answered: number, right: number, points: number, suspected: string[], complete: boolean}} Progress */
/** @typedef {{id: string, name: string, absent: boolean, due: number, score: number, progress: Record<string, Progress>}} Student */

const FIRST_MISCONCEPTIONS = 5;
const FIRST_STUDENTS = 50;
const SEARCH_FROM_STUDENTS = 8;

/** The challenges that are part of the homework. @param {any} results @returns {{solved: string[]}[]} */
const assignedChallenges = ({challenges, countsChallenges}) => (countsChallenges ? challenges : []);

/** @param {Student} student @param {{solved: string[]}[]} challenges */
const solvedBy = ({id}, challenges) => challenges.filter(it => it.solved.includes(id)).length;

/** @param {Student} student */
export const hasBegun = ({progress}) => Object.values(progress).some(skill => skill.answered);

/** @param {LeadPage} page */
export function misconceptions(page) {
  const {t, comma} = page.i18n;
  const {misconceptions: all, skills, students} = page.results;
  const names = new Map(students.map((/** @type {Student} */ {id, name}) => [id, name]));
  const who = (/** @type {string[]} */ ids) => ids.map(id => names.get(id)).join(comma);
  const item = (/** @type {any} */ {skill, name, showed, still, lesson}) =>
    html`<li><details><summary><b>${page.say(name)}</b>
        <span class="a-note">${page.say(skills.find((/** @type {any} */ it) => it.name === skill).title)} · ${t('assignment.showed', {count: showed.length, still: still.length})}</span></summary>
        <p>${t('assignment.showed.who', {names: who(showed)})}</p>${still.length ? html`<p>${t('assignment.still.who', {names: who(still)})}</p>` : nothing}</details>
      <progress max=${students.length} value=${showed.length} aria-hidden="true"></progress>
      <a href="${BASE}/lessons/${lesson.address}" target="_blank">${t('assignment.step', {title: page.say(lesson.title), step: lesson.step})}</a></li>`;
  const list = (/** @type {any[]} */ some) => html`<ul class="a-rules" role="list">${some.map(item)}</ul>`;
  const rest = all.slice(FIRST_MISCONCEPTIONS);
  return html`<section class="card a-card" id="misconceptions"><h2>${t('assignment.misconceptions')}</h2>
    ${all.length ? list(all.slice(0, FIRST_MISCONCEPTIONS)) : html`<p class="a-note">${t('assignment.misconceptions.none')}</p>`}
    ${rest.length ? html`<details><summary>${t('assignment.misconceptions.more', {count: rest.length})}</summary>${list(rest)}</details>` : nothing}</section>`;
}

export class StudentTable {
  /** @param {LeadPage} page */
  constructor(page) {
    this.page = page;
    this.search = '';
    this.showsAll = false;
    /** The student whose actions are shown. @type {{id: string, link: SeatLink}|null} */
    this.opened = null;
  }

  /** @param {Partial<StudentTable>} changes */
  set(changes) {
    Object.assign(this, changes);
    this.page.draw();
  }

  /** @param {string} id */
  toggle(id) {
    this.set({opened: this.opened?.id === id ? null : {id, link: new SeatLink(this.page, `students/${id}/link`)}});
  }

  /** @returns {Student[]} */
  get byName() {
    const collator = new Intl.Collator(this.page.i18n.lang(), {numeric: true});
    return [...this.page.results.students].sort((a, b) => collator.compare(a.name, b.name));
  }

  template() {
    const {page} = this;
    const {t} = page.i18n;
    const {skills, students} = page.results;
    const challenges = assignedChallenges(page.results);
    if (!students.length) return html`<p class="a-note">${t('assignment.students.none')}</p>`;
    const found = this.byName.filter(({name}) => name.toLowerCase().includes(this.search.trim().toLowerCase()));
    const shown = this.showsAll ? found : found.slice(0, FIRST_STUDENTS);
    const heading = (/** @type {import('./fields.js').Skill} */ {name, title}) => {
      const count = students.filter((/** @type {Student} */ it) => it.progress[name].complete).length;
      return html`<th scope="col">${page.say(title)}<small>${t('assignment.count', {count, of: students.length})}</small></th>`;
    };
    const search = html`<input type="search" aria-label=${t('class.roster.search')} placeholder=${t('class.roster.search')} @input=${(/** @type {any} */ e) => this.set({search: e.target.value})}>`;
    return html`${students.length > SEARCH_FROM_STUDENTS || this.search ? search : nothing}
      <div class="a-scroll" tabindex="0" role="region" aria-label=${t('class.roster')}><table class="a-table">
        <thead><tr><th scope="col">${t('assignment.student')}</th><th scope="col">${t('assignment.column.score')}</th>${skills.map(heading)}
          ${challenges.length ? html`<th scope="col">${t('assignment.challenges')}</th>` : nothing}</tr></thead>
        <tbody>${shown.map(student => this.row(student))}</tbody></table></div>
      ${shown.length < found.length ? html`<p><button type="button" class="button" @click=${() => this.set({showsAll: true})}>${t('class.roster.all')}</button></p>` : nothing}`;
  }

  /** @param {Student} student */
  row(student) {
    const {page} = this;
    const {t} = page.i18n;
    const {skills} = page.results;
    const challenges = assignedChallenges(page.results);
    const solved = t('assignment.challenges.solved', {count: solvedBy(student, challenges), of: challenges.length});
    const isOpened = this.opened?.id === student.id;
    return html`<tr><th scope="row"><button type="button" class="quiet" aria-expanded=${String(isOpened)} @click=${() => this.toggle(student.id)}>${student.name} <span aria-hidden="true">⋯</span></button>
        ${student.absent && page.about.hadClass ? html`<small>${t('class.roster.absent')}</small>` : nothing}
        ${student.due > page.results.due ? html`<small>${t('assignment.due', {day: deadlineText(student.due, page.i18n)})}</small>` : nothing}</th>
        <td>${student.score} / ${page.results.fullScore}</td>${skills.map((/** @type {any} */ {name}) => this.cell(student.progress[name]))}
        ${challenges.length ? html`<td>${solved}</td>` : nothing}</tr>
      ${isOpened ? html`<tr><td colspan=${skills.length + (challenges.length ? 3 : 2)}>${this.actions(student)}</td></tr>` : nothing}`;
  }

  /** @param {Progress} progress */
  cell({answered, right, points, suspected, complete}) {
    const {t} = this.page.i18n;
    if (!answered) return html`<td class="a-note">${t('assignment.not-begun')}</td>`;
    const state = complete
      ? `✓ ${t('assignment.complete')}`
      : t('assignment.points', {points, goal: this.page.results.goal});
    return html`<td><b class=${complete ? 'a-complete' : ''}>${state}</b><small>${t('assignment.right', {right, answered})}</small>
      ${suspected.length ? html`<small class="a-suspected">${t('assignment.open-rules', {count: suspected.length})}</small>` : nothing}</td>`;
  }

  /** @param {Student} student */
  actions({id, name, due}) {
    const {page} = this;
    const {t} = page.i18n;
    const {assistant, scores} = page.about;
    const change = (/** @type {object} */ what) => page.changeRoster({person: id, ...what});
    const others = this.byName.filter(it => it.id !== id);
    const rename = html`<form class="a-row" @submit=${onSubmit(form => change({action: 'rename', name: fieldText(form, 'name')}))}>
        <input name="name" required maxlength="24" aria-label=${t('class.roster.rename')} value=${name}><button class="button">${t('class.roster.rename')}</button>
        ${assistant ? nothing : page.ifSure('class.roster.remove', t('assignment.remove.sure', {name}), () => change({action: 'remove'}))}</form>`;
    const merge = html`<details><summary>${t('class.merge')}</summary><p class="a-note">${t('class.merge.text', {name})}</p>
      <form class="a-row" @submit=${onSubmit(form => change({action: 'merge', into: fieldText(form, 'into')}))}>
        <select name="into" required aria-label=${t('class.merge.into')}><option value="">${t('class.merge.into')}</option>${others.map(it => html`<option value=${it.id}>${it.name}</option>`)}</select>
        <button class="button">${t('class.merge.do')}</button></form></details>`;
    return html`<div class="a-actions">${page.results.open ? rename : nothing}
      ${deadlineForm({name, due}, page.results.due, later => change({action: 'extend', due: later}), page.i18n)}${assistant ? nothing : this.opened?.link.template('class.roster.link')}
      ${others.length && !scores && !assistant ? merge : nothing}</div>`;
  }
}
