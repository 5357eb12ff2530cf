/** On the page of an assigned task: it hands in each attempt, says what came of it, and leads back to the course. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {deadlineText} from '../../core/dates.js';
import {tryStyles} from '../../core/styles.js';
import {COURSE_ADDRESS, handIn, queued} from './assigned.js';
import {fetchCourse, isRefusal, nextRetryMs, sendWaiting, waitingFor} from './handing.js';
import {progress} from './store.js';

/** @import {Course, Outcome, Task} from './handing.js' */

/** What this browser has of a task that was done before it was assigned: a submission; `true` if it was done, but
 * the server cannot check that; or else `false`. @param {Task} task @returns {object|boolean} */
function earlierWork({id, kind}) {
  const name = id.slice(kind.length + 1);
  if (kind === 'lesson') return progress.of(kind, name).done && {answers: progress.of(kind, name).answers};
  if (kind === 'lab') return progress.of(kind, name).solved && {passed: true};
  if (kind === 'challenge') return progress.of(kind, name).solved;
  const {proof, moves} = progress.of('level', name);
  return proof.length ? {moves: proof} : moves > 0;
}

/** A page has one bar. On the workbench, each step's replaces the last. @type {Bar|undefined} */
let shown;
queued.subscribe(() => shown?.send());
addEventListener('online', () => shown?.send());

export class Bar {
  /** @type {Course|null} */ mine = null;
  /** The latest, by task. @type {Map<string, Outcome>} */ outcomes = new Map();
  /** Why the course cannot be opened. */
  refusal = '';
  /** The wait before the next try, or 0 while the server answers. */
  retryMs = 0;
  timer = 0;
  sending = Promise.resolve();
  said = '';
  stopDrawing = () => {};

  /** @param {HTMLElement} root @param {import('../../core/i18n.js').I18n} i18n
   * @param {{course: string, assignment: string}} assigned @param {string[]} taskIds of this page */
  constructor(root, i18n, assigned, taskIds) {
    this.root = root;
    this.i18n = i18n;
    this.assigned = assigned;
    this.taskIds = taskIds;
  }

  async start() {
    await Promise.all([this.i18n.more('progress'), tryStyles('assigned')]);
    shown?.stopDrawing();
    shown = this;
    this.stopDrawing = this.i18n.subscribe(() => this.draw());
    this.send();
  }

  /** One round at a time, so that attempts arrive in their order. */
  send() {
    this.draw();
    this.sending = this.sending.then(() => this.sendNow());
  }

  async sendNow() {
    const {course} = this.assigned;
    const hasWork = waitingFor(course).length > 0;
    clearTimeout(this.timer);
    try {
      if (hasWork || !this.mine) this.mine = await fetchCourse(course); // the date or the tasks may have changed
      await sendWaiting(course, this.mine, outcome => this.outcomes.set(outcome.task, outcome));
      this.retryMs = 0;
      this.refusal = '';
    } catch (error) {
      if (isRefusal(error)) this.refusal = error.message;
      else {
        this.retryMs = nextRetryMs(this.retryMs);
        this.timer = window.setTimeout(() => shown?.send(), this.retryMs);
      }
    }
    this.draw();
    const said = this.root.querySelector('.assigned-state')?.textContent?.replace(/\s+/g, ' ').trim() ?? '';
    if (hasWork && said !== this.said) announce(said);
    this.said = said;
  }

  get assignment() {
    return this.mine?.assignments?.find(({id}) => id === this.assigned.assignment);
  }

  /** @param {string} id of a task */
  isWaiting(id) {
    return waitingFor(this.assigned.course).some(({task}) => task === id);
  }

  draw() {
    const tasks = this.assignment?.tasks.filter(({id}) => this.taskIds.includes(id)) ?? [];
    const isDone = tasks.length > 0 && tasks.every(task => task.complete);
    this.root.hidden = false;
    this.root.setAttribute('aria-label', this.i18n.t('progress.assignment'));
    this.root.classList.toggle('counted', isDone);
    this.root.classList.toggle(
      'failed',
      Boolean(this.refusal || this.retryMs) || [...this.outcomes.values()].some(it => !it.feedback),
    );
    render(
      html`<a class="button small ${isDone ? 'primary' : ''}" href=${COURSE_ADDRESS}><span aria-hidden="true">←</span> ${this.i18n.t('progress.back')}</a>
        <p class="assigned-state">${this.state(tasks)}</p>${tasks.map(task => this.offer(task))}`,
      this.root,
    );
  }

  /** @param {Task[]} tasks */
  state(tasks) {
    const {mine, assignment, refusal} = this;
    const {t, gap} = this.i18n;
    const isWaiting = this.taskIds.some(id => this.isWaiting(id));
    if (refusal) return refusal;
    if (this.retryMs) return t(isWaiting ? 'progress.unsent' : 'progress.unreachable');
    if (!mine) return nothing;
    if (!mine.you) return t('progress.stranger');
    if (!assignment || !tasks.length) return t(assignment ? 'progress.other-task' : 'progress.no-assignment');
    const label = (/** @type {Task} */ {kind}) => (tasks.length > 1 ? t(`progress.label.${kind}`) : '');
    const each = tasks.map(task => html`${gap}<span>${label(task)}${this.stateOf(task)}</span>`);
    return html`<b>${assignment.title}</b> ${each}`;
  }

  /** @param {Task} task */
  stateOf(task) {
    const {i18n} = this;
    const {t} = i18n;
    const {open, due = 0} = this.assignment ?? {};
    const {shown: wasShown, refusal, feedback} = this.outcomes.get(task.id) ?? {};
    const reason = refusal ?? feedback?.problem?.[i18n.lang()];
    const missing = feedback?.missing ?? [];
    if (task.complete) return html`<span aria-hidden="true">✓</span> ${t('progress.counted')}`;
    if (!open) return t('progress.closed', {day: deadlineText(due, i18n)});
    if (this.isWaiting(task.id)) return t('progress.sending');
    if (reason) return t('progress.refused', {reason});
    if (wasShown) return t('progress.shown');
    if (missing.length) return t('progress.missing', {count: missing.length});
    const earlier = !feedback && earlierWork(task);
    return t(earlier === true ? 'progress.again' : earlier ? 'progress.earlier' : `progress.counts.${task.kind}`);
  }

  /** The next step, where the page itself does not offer it. Earlier work is not handed in unasked: on a shared
   * computer it may be somebody else's. @param {Task} task */
  offer(task) {
    const {t} = this.i18n;
    const outcome = this.outcomes.get(task.id);
    const [step] = outcome?.feedback?.missing ?? [];
    const earlier = earlierWork(task);
    if (task.complete || !this.assignment?.open || this.isWaiting(task.id)) return nothing;
    if (step)
      return html`<a class="button small primary" href="#${step}" @click=${() => this.leaveFocus()}>${t('progress.missing.go')}</a>`;
    if (outcome?.shown)
      return html`<button type="button" class="button small primary" @click=${() => location.reload()}>${t('progress.shown.go')}</button>`;
    if (outcome || typeof earlier !== 'object') return nothing;
    const send = () => {
      this.leaveFocus();
      handIn(task.id, earlier);
    };
    return html`<button type="button" class="button small primary" @click=${send}>${t('progress.earlier.go')}</button>`;
  }

  /** The control that has the focus is about to go. */
  leaveFocus() {
    this.root.querySelector('a')?.focus();
  }
}
