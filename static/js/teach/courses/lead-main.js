/** A course as its teacher and assistants see it: weeks, marks, assignments, classes, students and settings. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {Problem, fetchJson, postJson} from '../../core/api.js';
import {BASE, entitle} from '../../core/base.js';
import {inTab} from '../../core/keeping.js';
import {mergeFields} from './merge-fields.js';
import {poll} from '../polling.js';
import {AssignmentEditor} from './assignment-editor.js';
import {assignmentsView} from './assignments.js';
import {chooseClass, classesView} from './classes.js';
import {dayText} from './days.js';
import {marksView} from './marks.js';
import {MarksTable} from './marks-table.js';
import {TeacherPage, startTeacherPage, takeToken} from './page.js';
import {unsavedWarning} from './private-link.js';
import {copyButton, fileButton} from './reuse.js';
import {RosterImport} from './roster.js';
import {exportLink, settingsView} from './settings.js';
import {showJoining, studentsView} from './students.js';
import {datedWeeks, findUnfinished, weeksView} from './weeks.js';

/** @import {Assignment, Course, Marks, Proposal, Task, Teacher, Weeks} from './wire.js' */

const REFRESH_MS = 30_000;
const UNSAVED = 'quorumscope.unsaved-assignment.';
const NO_ACCESS = ['course-staff', 'unknown-course'];
/** Students change what these show, so each is loaded again when it is opened. */
const ABOUT_STUDENTS = ['marks', 'students'];
const VIEWS = {
  weeks: weeksView,
  marks: marksView,
  assignments: assignmentsView,
  classes: classesView,
  students: studentsView,
  settings: settingsView,
};
/** @typedef {keyof typeof VIEWS} View */

export class CoursePage extends TeacherPage {
  id = this.root.dataset.course ?? '';
  /** Of its routes, without `BASE`. */
  address = `/api/courses/${this.id}`;
  /** @type {{course: Course, marks: Marks, teacher: Teacher, weeks: Weeks}|null} */ loaded = null;
  /** Counts the loads, so that a slow answer does not replace a newer one. */
  loads = 0;
  /** @type {Task[]|null} */ shippedTasks = null;
  /** @type {import('./weeks.js').Unfinished|null} */ unfinished = null;
  table = new MarksTable(this);
  /** @type {AssignmentEditor|null} */ editor = null;
  roster = new RosterImport(this);

  get course() {
    return /** @type {Course} */ (this.loaded?.course);
  }

  get marks() {
    return /** @type {Marks} */ (this.loaded?.marks);
  }

  get teacher() {
    return /** @type {Teacher} */ (this.loaded?.teacher);
  }

  get weeks() {
    return /** @type {Weeks} */ (this.loaded?.weeks);
  }

  get datedWeeks() {
    return datedWeeks(this);
  }

  /** Rows that wait to be confirmed as one student count once. */
  get headcount() {
    return this.marks.students.length - this.marks.matches.length;
  }

  get isTeacher() {
    return this.course.role === 'teacher';
  }

  /** @returns {View} */
  get view() {
    const name = location.hash.slice(1);
    return Object.hasOwn(VIEWS, name) ? /** @type {View} */ (name) : this.weeks.term?.weeks.length ? 'weeks' : 'marks';
  }

  async start() {
    const token = takeToken('assistant');
    if (token) await this.post('enter', {token});
    await this.load();
    await this.restoreEditor();
    addEventListener('pagehide', () => this.keepEditor());
    document.addEventListener('visibilitychange', () => this.keepEditor());
    if (location.hash === '#new-assignment' && this.isTeacher) {
      history.replaceState(null, '', '#assignments');
      if (!this.editor) await this.loadEditor(null);
    }
    addEventListener('hashchange', () => {
      this.draw();
      if (ABOUT_STUDENTS.includes(this.view)) this.refresh();
    });
    addEventListener('resize', () => this.table.fit());
    addEventListener('beforeunload', e => this.editor?.isChanged && e.preventDefault());
    poll(() => this.refresh(), REFRESH_MS);
  }

  async load() {
    const load = ++this.loads;
    const [course, marks, teacher, weeks] = await Promise.all(
      [this.address, `${this.address}/marks?quick=${!this.loaded}`, '/api/teacher', `${this.address}/weeks`].map(url =>
        fetchJson(url),
      ),
    );
    if (load === this.loads) this.loaded = {course, marks, teacher, weeks};
    if (!marks.rules) setTimeout(() => this.refresh()); // a large course's table comes before its wrong rules
    if (weeks.term) this.loadUnfinished(course);
  }

  /** The page does not wait for this, because the server may have to run that class's lessons first. @param {Course} course */
  async loadUnfinished(course) {
    const before = JSON.stringify(this.unfinished);
    this.unfinished = await findUnfinished(course).catch(() => this.unfinished);
    if (JSON.stringify(this.unfinished) !== before) this.draw();
  }

  /** While the server is away, the last marks stay. They go when this browser may no longer see them. */
  async refresh() {
    if (this.isBusy) return;
    try {
      await this.load();
    } catch (error) {
      if (!(error instanceof Problem && NO_ACCESS.includes(error.code))) return;
      Object.assign(this, {loaded: null, editor: null, problem: {place: 'page', text: error.message}});
      if (this.sheet) this.close();
    }
    this.draw();
  }

  /** The fields to save, of a form that shows what `read` returns.
   * @template {Record<string, any>} T @param {T} typed @param {() => T} read @param {T} seen */
  async merged(typed, read, seen = read()) {
    await this.load();
    return mergeFields(seen, typed, read());
  }

  /** @param {string} path below the course's address @param {object} [body] */
  post(path, body = {}) {
    return postJson(`${this.address}/${path}`, body);
  }

  /** @param {string} path below the course's address */
  delete(path) {
    return fetchJson(`${this.address}/${path}`, {method: 'DELETE'});
  }

  /** @param {View} view @param {string} selector of what takes the focus there */
  show(view, selector) {
    if (view !== this.view) history.pushState(null, '', `#${view}`);
    this.drawAndFocus(selector);
  }

  /** @param {Assignment|null} assignment null for a new one @param {Proposal} [proposal] */
  editAssignment(assignment, proposal) {
    const edit = async () => {
      const isOpened = await this.run(() => this.loadEditor(assignment, proposal));
      if (isOpened && this.sheet) this.close();
      if (isOpened) this.show(this.view === 'weeks' ? 'weeks' : 'assignments', '#editor [name=title]');
      return isOpened;
    };
    if (!this.editor?.isChanged) edit();
    else
      this.confirm({
        title: this.t('teach.editor.discard.title'),
        text: this.t('teach.editor.discard.text'),
        label: 'teach.editor.discard',
        action: edit,
      });
  }

  /** @param {Assignment|null} assignment @param {Proposal} [proposal] */
  async loadEditor(assignment, proposal) {
    this.shippedTasks ??= await fetchJson('/api/tasks');
    this.editor = new AssignmentEditor(this, this.shippedTasks ?? [], assignment, proposal);
  }

  /** The tab keeps an unsaved assignment, so that it survives a reload. Students get it only when it is saved. */
  keepEditor() {
    inTab.write(UNSAVED + this.id, this.editor?.isChanged ? this.editor.typed : null);
  }

  async restoreEditor() {
    const typed = inTab.readJson(UNSAVED + this.id);
    if (!typed || !this.isTeacher) return;
    await this.loadEditor(typed.assignment);
    Object.assign(this.editor ?? {}, typed);
  }

  draw() {
    super.draw();
    this.table.fit();
    if (this.loaded) entitle(`${this.course.title} · Quorumscope`);
  }

  template() {
    const {t} = this;
    if (!this.loaded)
      return html`<h1>${t('teach.course')}</h1>${this.problemAt('page')}<p>${t('teach.course.closed')}</p>
        <p><a class="button primary" href="${BASE}/teach">${t('teach.course.closed.go')}</a></p>`;
    const tab = (/** @type {string} */ view) =>
      html`<a href="#${view}" aria-current=${view === this.view ? 'page' : nothing}>${t(`teach.view.${view}`)}</a>`;
    return html`${this.header()}${this.isTeacher ? unsavedWarning(this, this.teacher) : nothing}${this.expiryWarning()}
      <nav class="tc-tabs" aria-label=${t('teach.course')}>${Object.keys(VIEWS).map(tab)}</nav>
      ${this.problemAt('page')}${VIEWS[this.view](this)}`;
  }

  header() {
    const {t, course} = this;
    const live = course.classes.findLast(it => !it.ended);
    const facts = [
      t('teach.students', {count: this.headcount}),
      t('teach.course.ends', {day: dayText(course.ends, this.i18n)}),
      ...(this.isTeacher ? [] : [t('teach.assistant')]),
    ];
    return html`<header class="tc-head"><div><h1>${course.title}</h1>
        <p class="tc-note"><a href="${BASE}/teach">${t('teach.courses')}</a> · ${facts.join(' · ')}</p></div>
      <div class="tc-row"><button type="button" class="button" id="code" aria-haspopup="dialog" @click=${() => showJoining(this)}>${t('teach.join.code')} <b class="tc-code" translate="no">${course.code}</b></button>
        ${live ? html`<a class="button primary" href=${live.url}>${t('teach.class.return')}</a>` : this.button('teach.hold', () => chooseClass(this), 'primary')}</div></header>`;
  }

  expiryWarning() {
    const {t, course} = this;
    if (!course.expiring || !course.kept) return nothing;
    return html`<div class="tc-notice" id="expiring"><p><b>${t('teach.expiring', {day: dayText(course.kept, this.i18n)})}</b>${this.i18n.gap}${t('teach.expiring.text')}</p>
      ${this.isTeacher ? html`<div class="tc-row">${copyButton(this, 'primary')}${fileButton(this)}${exportLink(this)}</div>` : nothing}</div>`;
  }
}

startTeacherPage(CoursePage);
