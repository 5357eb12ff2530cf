/** Setting or changing an assignment: a title, a date, and any list of tasks. */

import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {Problem} from '../../core/api.js';
import {Unreadable} from '../../core/unreadable.js';
import {localTime} from '../deadline.js';
import {mergeFields, mergeNames} from './merge-fields.js';
import {endOfDayIn, timeOf, timeZone} from './days.js';
import {choiceIdsOf, draftOf, questionFields, questionOf} from './own-question.js';
import {onSubmit, onValue} from './page.js';
import {TaskPicker, taskLabel} from './task-picker.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {Assignment, Proposal, Task} from './wire.js' */
/** @typedef {{task: Task, draft?: undefined}|{task?: Task, draft: import('./own-question.js').Draft}} Entry a shipped task, or a question of one's own */

const USUAL_DAYS = 7;

/** @param {Task} task @returns {Entry} */
const entryOf = task => (task.question ? {task, draft: draftOf(task.question, task.choice_ids)} : {task});

/** A task as the server takes it. @param {Entry} entry */
const sent = ({task, draft}) => (draft ? {id: task?.id, question: questionOf(draft), ...choiceIdsOf(draft)} : task.id);

/** The same for all, in their order and by their ids. @param {Entry[]} entries */
const sentById = entries => Object.fromEntries(entries.map((it, i) => [`task ${it.task?.id ?? i}`, sent(it)]));

/** What the editor would send for an assignment that nobody has touched. @param {Assignment} assignment */
const formOf = ({title, opens, due, tasks}) => ({
  fields: {title, opens: opens ? timeOf(localTime(opens)) : 0, due},
  tasks: sentById(tasks.map(entryOf)),
});

export class AssignmentEditor {
  /** @param {CoursePage} page @param {Task[]} shipped @param {Assignment|null} assignment null for a new one
   * @param {Proposal} [proposal] what a new one begins with */
  constructor(page, shipped, assignment, proposal) {
    this.page = page;
    this.assignment = assignment;
    const {assignments, ends} = page.course;
    this.title =
      assignment?.title ?? proposal?.title ?? page.t('teach.assignment.untitled', {n: assignments.length + 1});
    this.week = proposal?.week;
    const opens = assignment?.opens ?? proposal?.opens ?? 0;
    this.opens = opens ? localTime(opens) : '';
    this.due = localTime(assignment?.due ?? proposal?.due ?? Math.min(endOfDayIn(USUAL_DAYS), ends));
    const tasks = assignment?.tasks ?? shipped.filter(({id}) => id === proposal?.task);
    /** @type {Entry[]} */
    this.entries = tasks.map(entryOf);
    this.seen = assignment && formOf(assignment);
    this.picker = new TaskPicker(page, shipped, {
      has: ({id}) => this.entries.some(({task}) => task?.id === id),
      choose: (task, isChosen) => this.choose(task, isChosen),
    });
    this.original = JSON.stringify(this.body);
  }

  /** What `Object.assign` needs to bring a new editor of the same assignment to this state. */
  get typed() {
    const {assignment, title, week, opens, due, entries, seen, original} = this;
    return {assignment, title, week, opens, due, entries, seen, original};
  }

  get body() {
    const {assignment} = this;
    // The field has no seconds, and to drop them would count as an earlier date.
    const due = assignment && localTime(assignment.due) === this.due ? assignment.due : timeOf(this.due);
    const opens = this.opens ? timeOf(this.opens) : 0;
    return {title: this.title, opens, due, week: this.week, tasks: this.entries.map(sent)};
  }

  /** The body, with what another window has changed since the editor was opened. */
  async mergedBody() {
    const {page, seen} = this;
    await page.load();
    const latest = page.course.assignments.find(it => it.id === this.assignment?.id);
    if (!seen || !latest) return this.body;
    const {title, opens, due} = this.body;
    const [typed, stored] = [sentById(this.entries), formOf(latest)];
    const fields = mergeFields(seen.fields, {title, opens, due}, stored.fields);
    const tasks = mergeFields(seen.tasks, typed, stored.tasks);
    const known = Object.keys(seen.tasks).filter(id => seen.tasks[id]);
    return {...fields, tasks: mergeNames(known, Object.keys(typed), Object.keys(stored.tasks)).map(id => tasks[id])};
  }

  get isChanged() {
    return JSON.stringify(this.body) !== this.original;
  }

  /** @param {Task} task @param {boolean} isChosen */
  choose(task, isChosen) {
    this.entries = this.entries.filter(it => it.task?.id !== task.id);
    if (isChosen) this.entries.push({task});
    this.page.draw();
  }

  addQuestion() {
    this.entries.push({draft: draftOf()});
    this.page.drawAndFocus('.tc-chosen > li:last-child textarea');
  }

  /** @param {number} i */
  moveUp(i) {
    this.entries.splice(i - 1, 0, ...this.entries.splice(i, 1));
    this.page.draw();
    announce(this.page.t('teach.editor.moved', {n: i}));
  }

  /** @param {number} i */
  remove(i) {
    this.entries.splice(i, 1);
    this.page.draw();
    announce(this.page.t('teach.editor.removed', {n: i + 1}));
  }

  /** The server refuses a change that students would notice until it is confirmed. @param {boolean} confirm */
  async save(confirm) {
    const {page, assignment} = this;
    let id = assignment?.id;
    let warning = '';
    const send = async () => {
      if (!this.entries.length) throw new Unreadable('teach-no-tasks', {});
      try {
        if (id) await page.post(`assignments/${id}`, {...(await this.mergedBody()), confirm});
        else ({id} = await page.post('assignments', this.body));
      } catch (error) {
        if (!(error instanceof Problem && error.code === 'course-begun')) throw error;
        warning = error.message;
      }
      await page.load().catch(() => {}); // it is saved, and a second press would set it twice
    };
    if (!(await page.run(send, confirm ? 'dialog' : 'editor'))) return false;
    if (warning)
      page.confirm({
        title: page.t('teach.editor.begun.title'),
        text: warning,
        label: 'teach.editor.confirm',
        action: () => this.save(true),
      });
    else this.close(`[id="assignment-${id}"]`);
    return true;
  }

  /** @param {string} focus */
  close(focus) {
    this.page.editor = null;
    if (this.page.sheet) this.page.close();
    this.page.drawAndFocus(focus);
  }

  template() {
    const {page, assignment, entries} = this;
    const {t, i18n} = page;
    const chosen = repeat(
      entries,
      entry => entry,
      (entry, i) => this.entry(entry, i),
    );
    const isGradedByBrowser = entries.some(({task}) => task?.grader === 'browser');
    return html`<form class="card tc-card" id="editor" data-publishes @submit=${onSubmit(() => this.save(false))}><h2>${t(assignment ? 'teach.editor.change' : 'teach.assignment.new')}</h2>
      ${assignment?.begun ? html`<p class="tc-notice">${t('teach.editor.begun', {count: assignment.begun})}</p>` : nothing}
      <div class="tc-row tc-fields"><label class="tc-field tc-grow">${t('teach.editor.title')}
          <input name="title" required maxlength="80" autocomplete="off" .value=${this.title} @input=${onValue(title => (this.title = title))}></label>
        <label class="tc-field">${t('teach.editor.opens')}
          <input type="datetime-local" name="opens" .value=${this.opens} @input=${onValue(opens => (this.opens = opens))}></label>
        <label class="tc-field">${t('teach.editor.due', {zone: timeZone()})}
          <input type="datetime-local" name="due" required .value=${this.due} @input=${onValue(due => (this.due = due))}></label></div>
      <div class="tc-halves tc-picking"><section class="tc-stack"><h3>${t('teach.picker')}</h3>${this.picker.template()}</section>
        <section class="tc-stack" id="chosen"><h3>${t('teach.editor.chosen', {count: entries.length})}</h3>
          ${entries.length ? html`<ol class="tc-list tc-chosen" role="list">${chosen}</ol>` : html`<p class="tc-note">${t('teach.editor.empty')}</p>`}
          <p><button type="button" class="button" data-focus @click=${() => this.addQuestion()}>${t('teach.question.add')}</button></p>
          <p class="tc-note tc-honest"><b>${t('teach.editor.public')}</b>${i18n.gap}${t('teach.editor.public.text')}${isGradedByBrowser ? i18n.gap + t('teach.editor.browser') : ''}</p>
          ${page.problemAt('editor')}
          <div class="tc-row"><button class="button primary">${t(assignment ? 'teach.save' : 'teach.editor.set')}</button>
            ${page.button('teach.cancel', () => this.close(`#${page.view} h2`))}</div></section></div></form>`;
  }

  /** @param {Entry} entry @param {number} i */
  entry({task, draft}, i) {
    const {page} = this;
    const {t} = page;
    const n = i + 1;
    return html`<li><div class="tc-entry"><span class="tc-none">${n}</span>${draft ? html`<b>${t('teach.kind.question')}</b>` : taskLabel(page, task)}
        ${i ? html`<button type="button" class="quiet" aria-label=${t('teach.editor.up', {n})} @click=${() => this.moveUp(i)}>↑</button>` : nothing}
        <button type="button" class="quiet" aria-label=${t('teach.editor.remove', {n})} @click=${() => this.remove(i)}>×</button></div>
      ${draft ? questionFields(draft, `right-${i}`, t, () => page.draw(), Boolean(this.assignment?.begun)) : nothing}</li>`;
  }
}
