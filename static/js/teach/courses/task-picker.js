/** Choosing among the shipped tasks, by topic, by kind and by words. */

import {live} from '../../../vendor/lit-html/directives/live.js';
import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {onValue} from './page.js';
import {matcher} from './ranking.js';

/** @import {TeacherPage} from './page.js' */
/** @import {Task} from './wire.js' */
/** @typedef {{has: (task: Task) => boolean, choose: (task: Task, isChosen: boolean) => void}} Selection */

const KINDS = ['skill', 'level', 'lesson', 'challenge', 'lab'];

/** The id of the lesson that a challenge is in, or ''. @param {Task} task */
const lessonOf = ({id}) => (id.startsWith('challenge:') ? id.replace(/^challenge:([^/]+).*/, 'lesson:$1') : '');

/** @param {TeacherPage} page @param {Task} task */
const graderNote = ({t}, {grader}) => (grader === 'browser' ? ` · ${t('teach.kind.browser')}` : '');

/** @param {TeacherPage} page @param {Task} task */
export const taskLabel = (page, task) =>
  html`<span class="tc-task">${page.say(task.title)} <small>${page.t(`teach.kind.${task.kind}`)}${graderNote(page, task)}</small></span>`;

export class TaskPicker {
  search = '';
  kind = '';
  /** The site's search. @type {(query: string, lang: string) => string[]} */ find = () => [];
  /** @type {Promise<void>|undefined} */ loading = undefined;

  /** @param {TeacherPage} page @param {Task[]} tasks @param {Selection} selection */
  constructor(page, tasks, selection) {
    this.page = page;
    this.tasks = tasks;
    this.selection = selection;
    const size = (/** @type {string} */ topic) => tasks.filter(task => task.topic === topic).length;
    this.topics = [...new Set(tasks.map(task => task.topic))].sort((a, b) => size(b) - size(a));
  }

  /** @param {Partial<TaskPicker>} changes */
  set(changes) {
    Object.assign(this, changes);
    this.page.draw();
  }

  /** Until the site's search has loaded, or if it can't, only titles are searched. @param {string} search */
  searchFor(search) {
    this.set({search});
    this.loading ??= import('./task-search.js')
      .then(({loadTaskSearch}) => loadTaskSearch())
      .then(
        find => this.set({find}),
        () => this.set({loading: undefined}),
      );
  }

  get isNarrowed() {
    return Boolean(this.kind || this.search.trim());
  }

  /** @param {string} topic */
  topicName(topic) {
    const {i18n} = this.page;
    return i18n.has(`protocol.${topic}`) ? i18n.t(`protocol.${topic}`) : topic || i18n.t('teach.picker.other');
  }

  /** In the whole list, challenges appear under their lesson once that is chosen. */
  get found() {
    const {t} = this.page;
    if (!this.isNarrowed) return this.tasks.filter(task => !this.tasks.some(({id}) => id === lessonOf(task)));
    const matches = matcher(this.search);
    const addresses = this.search.trim() ? this.find(this.search, this.page.i18n.lang()) : [];
    const words = (/** @type {Task} */ {id, kind, title, topic}) =>
      [id, ...Object.values(title), this.topicName(topic), t(`teach.kind.${kind}`)].join(' ');
    return this.tasks.filter(
      task => (!this.kind || task.kind === this.kind) && (addresses.includes(task.address) || matches(words(task))),
    );
  }

  template() {
    const {page, found} = this;
    const {t} = page;
    const topics = this.topics.filter(name => found.some(task => task.topic === name));
    const chip = (/** @type {string} */ kind) =>
      html`<button type="button" class="chip" aria-pressed=${String(kind === this.kind)} @click=${() => this.set({kind})}>${t(`teach.kinds.${kind || 'all'}`)}</button>`;
    const topic = (/** @type {string} */ name) =>
      this.topic(
        name,
        found.filter(task => task.topic === name),
      );
    return html`<input type="search" .value=${this.search} aria-label=${t('teach.picker.search')} placeholder=${t('teach.picker.search')}
        @input=${onValue(search => this.searchFor(search))}>
      <div class="tc-row tc-chips" role="group" aria-label=${t('teach.picker.kinds')}>${['', ...KINDS].map(chip)}</div>
      ${this.kind ? html`<p class="tc-note">${t(`teach.kinds.${this.kind}.text`)}</p>` : nothing}
      <p class=${found.length ? 'hidden' : 'tc-note'} data-announce>${this.isNarrowed ? t('teach.picker.found', {count: found.length}) : ''}</p>
      <div class="tc-topics">${repeat(topics, name => name, topic)}</div>`;
  }

  /** @param {string} topic @param {Task[]} tasks */
  topic(topic, tasks) {
    const {t} = this.page;
    const group = (/** @type {string} */ kind) => {
      const some = tasks.filter(task => task.kind === kind);
      if (!some.length) return nothing;
      const label = t(`teach.kinds.${kind}`) + graderNote(this.page, some[0]);
      const row = (/** @type {Task} */ task) =>
        html`${this.box(task, this.page.say(task.title))}${this.challenges(task, tasks)}`;
      return html`<div class="tc-boxes" role="group" aria-label=${label}><p class="tc-label" aria-hidden="true">${label}</p>${repeat(some, task => task.id, row)}</div>`;
    };
    return html`<details ?open=${this.isNarrowed}><summary>${this.topicName(topic)} <span class="tc-note">${tasks.length}</span></summary>${KINDS.map(group)}</details>`;
  }

  /** @param {Task} task @param {unknown} label */
  box(task, label) {
    const {page, selection} = this;
    const isChosen = selection.has(task);
    return html`<div class="tc-box"><label><input type="checkbox" value=${task.id} .checked=${live(isChosen)} @change=${() => selection.choose(task, !isChosen)}>${label}</label>
      <a href="${BASE}${task.address}" target="_blank" aria-label="${page.t('teach.picker.try')}: ${page.say(task.title)}">${page.t('teach.picker.try')}</a></div>`;
  }

  /** @param {Task} lesson @param {Task[]} listed tasks that have a row of their own */
  challenges(lesson, listed) {
    const {page, selection} = this;
    const challenges =
      lesson.kind === 'lesson' ? this.tasks.filter(task => lessonOf(task) === lesson.id && !listed.includes(task)) : [];
    if (!challenges.length || ![lesson, ...challenges].some(selection.has)) return nothing;
    return html`<div class="tc-offer" role="group" aria-label=${page.t('teach.picker.challenges')}><p class="tc-label">${page.t('teach.picker.challenges')}</p>
      ${challenges.map(task => this.box(task, taskLabel(page, task)))}</div>`;
  }
}
