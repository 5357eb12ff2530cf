/** The teacher's page of homework: its link, its results, and its skills and deadline. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {downloadLinks} from '../class/downloads.js';
import {announce} from '../../core/announcer.js';
import {fetchJson} from '../../core/api.js';
import {BASE, addressForOthers} from '../../core/base.js';
import {dateText, deadlineText} from '../../core/dates.js';
import {poll} from '../polling.js';
import {conventionFields, dueField, endOfDay, loadSkills, notATest, readAssignment, skillFields} from './fields.js';
import {HomeworkPage, onSubmit, startHomeworkPage} from './page.js';
import {StudentTable, hasBegun, misconceptions} from './results.js';
import {forStudents, forTeacher} from './sharing.js';

const REFRESH_MS = 5000;

export class LeadPage extends HomeworkPage {
  /** @type {any} */ results = null;
  /** @type {import('./fields.js').Skill[]} */ allSkills = [];
  table = new StudentTable(this);
  isEditing = false;
  /** Until somebody has answered, the link matters most. It is decided once, so that the page does not jump. */
  isSharingFirst = true;
  privateLink = '';
  /** @type {{link: string, label: string}|null} */ copied = null;
  /** The question of the button that waits for a second press. */
  confirming = '';
  /** Whose scores the learning platform refuses. @type {{name: string, status: number}[]} */ refused = [];
  /** @type {{students: number, missing: number, names: string[]}|null} */ missing = null;

  async start() {
    const link = addressForOthers();
    if (await this.prove('lead')) this.privateLink = link;
    [this.allSkills] = await Promise.all([loadSkills(), this.load()]);
    this.isSharingFirst = !this.results.students.some(hasBegun);
    // While the server is away, the last results stay.
    poll(
      () =>
        this.load().then(
          () => this.draw(),
          () => {},
        ),
      REFRESH_MS,
    );
  }

  async load() {
    this.results = await this.get('homework/results');
    if (this.about.scores) this.refused = await fetchJson(`/api/lti/refused/${this.id}`);
  }

  /** @param {object} change */
  changeRoster(change) {
    return this.reportErrors(this.post('homework/roster', change).then(() => this.load()));
  }

  /** @param {HTMLFormElement} form */
  async save(form) {
    // Drawing the latest results updates the fields that the teacher has not touched, which another window may have changed.
    await this.load();
    if (this.isEditing) this.draw();
    await this.post('homework', {...readAssignment(form), challenges: new FormData(form).has('challenges')});
    await this.load();
    this.isEditing = false;
    announce(this.i18n.t('assignment.due', {day: deadlineText(this.results.due, this.i18n)}));
    scrollTo(0, 0);
  }

  async delete() {
    await this.post('delete');
    location.href = `${BASE}/assign`;
  }

  async askWhoIsMissing() {
    this.missing = await fetchJson(`/api/lti/missing/${this.id}?names=true`);
  }

  /** @param {Partial<LeadPage>} changes */
  set(changes) {
    Object.assign(this, changes);
    this.draw();
  }

  /** @param {string} label @param {() => any} action */
  button(label, action) {
    return html`<button type="button" class="button" @click=${action}>${this.i18n.t(label)}</button>`;
  }

  /** A button that asks before it acts. @param {string} label @param {string} question @param {() => any} action */
  ifSure(label, question, action) {
    if (this.confirming !== question) return this.button(label, () => this.set({confirming: question}));
    return html`<span class="a-row"><b tabindex="-1" data-focus>${question}</b>${this.button(label, action)}${this.button('class.cancel', () => this.set({confirming: ''}))}</span>`;
  }

  template() {
    if (!this.results) return nothing;
    const {t} = this.i18n;
    const {due, ended, open, skills, students} = this.results;
    const back = this.about.hadClass
      ? html`<a class="button" href="${BASE}/class/${this.id}/lead">${t('assignment.class')}</a>`
      : nothing;
    if (!ended) return html`<p>${t('errors.assign-early')}</p>${back}`;
    if (this.about.assistant && !skills.length) return html`<p>${t('assignment.none')}</p>${back}`;
    if (this.isEditing || !skills.length) return this.form(back);
    const count = students.filter((/** @type {any} */ it) => it.score === this.results.fullScore).length;
    const sharing = html`<div class="a-cards">${open ? forStudents(this) : nothing}${forTeacher(this)}</div>`;
    return html`<div class="a-about"><p>${t(open ? 'assignment.due' : 'assignment.closed', {day: deadlineText(due, this.i18n)})}</p>
        <div class="a-row">${this.about.assistant ? nothing : this.button('assignment.change', () => this.set({isEditing: true}))}${back}</div></div>
      ${this.isSharingFirst ? sharing : nothing}
      ${students.some(hasBegun) ? misconceptions(this) : nothing}
      <section class="card a-card" id="students"><h2>${t('class.roster')}</h2>
        <p class="a-note">${students.length ? t('assignment.all-done', {count, of: students.length}) : nothing} ${t('assignment.rule', {goal: this.results.goal})}</p>
        ${this.table.template()}${this.course()}${notATest(this.i18n)}</section>
      ${this.isSharingFirst ? nothing : sharing}${this.downloads()}`;
  }

  /** After a class, the skills of its lessons and of its practice rounds are proposed. @param {any} back */
  form(back) {
    const {t} = this.i18n;
    const {due, lessons, practised, skills} = this.results;
    const taught = this.allSkills.filter(
      skill => practised.includes(skill.name) || skill.lessons.some(name => lessons.includes(name)),
    );
    const chosen = (skills.length ? skills : taught).map((/** @type {any} */ skill) => skill.name);
    return html`<form class="a-form" data-publishes @submit=${onSubmit(form => this.reportErrors(this.save(form)))}>
      ${skillFields(this.allSkills, chosen, this.i18n)}${conventionFields(this.allSkills, this.results.conventions, this.i18n)}${this.challengesField()}${dueField(this.i18n, skills.length || due < Date.now() ? due : endOfDay(due))}
      ${this.about.hadClass ? html`<p class="a-note">${t('assignment.after-class')}</p>` : nothing}${notATest(this.i18n)}
      <div class="a-row"><button class="button primary" id="save">${t(skills.length ? 'class.save' : 'assign.create')}</button>
        ${skills.length ? this.button('class.cancel', () => this.set({isEditing: false})) : back}</div></form>`;
  }

  /** New homework has only its skills, unless a learning platform's score counts the challenges already. */
  challengesField() {
    const {t} = this.i18n;
    const {challenges, countsChallenges, skills} = this.results;
    if (!challenges.length) return nothing;
    const isChecked = skills.length ? countsChallenges : Boolean(this.about.scores);
    return html`<label class="card a-skill"><input type="checkbox" name="challenges" ?checked=${isChecked}>
      <span><b>${t('assignment.challenges.count', {count: challenges.length})}</b> ${t('assignment.challenges.count.text')}</span></label>`;
  }

  /** What a learning platform says about the students. */
  course() {
    const {missing, refused} = this;
    const {t, comma} = this.i18n;
    const names = refused.map(it => it.name).join(comma);
    return html`${refused.length ? html`<p class="h-problem" data-announce="story">${t('class.scores.refused', {names, status: refused[0].status})}</p>` : nothing}
      ${missing ? html`<p data-announce>${t('class.course.missing', {missing: missing.missing, students: missing.students})} ${missing.names.join(comma)}</p>` : nothing}
      ${this.about.course ? html`<p>${this.button('class.course.ask', () => this.reportErrors(this.askWhoIsMissing()))}</p>` : nothing}`;
  }

  downloads() {
    const {t} = this.i18n;
    const label = this.about.hadClass ? 'class.after.delete' : 'assignment.delete';
    return html`<section class="card a-card"><h2>${t('assignment.downloads')}</h2>
      <div class="a-row">${downloadLinks(this.id, this.i18n)}</div>
      <p class="a-note">${this.results.kept ? t('assignment.kept', {day: dateText(this.results.kept, this.i18n)}) : t('assignment.stays')}</p>
      <div class="a-row">${this.ifSure(label, t('class.after.delete.sure'), () => this.reportErrors(this.delete()))}</div></section>`;
  }
}

startHomeworkPage(LeadPage);
