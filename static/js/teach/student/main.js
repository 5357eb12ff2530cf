/** A student's page of a course. The address's fragment says what it shows: the overview, a task, or a past class. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {owner, postJson} from '../../core/api.js';
import {entitle} from '../../core/base.js';
import {inBrowser} from '../../core/keeping.js';
import {dropWaiting, sendWaiting, waitingFor} from '../../learn/progress/handing.js';
import {byId, complain} from '../../pages/page.js';
import {HomeworkPage, startHomeworkPage} from '../assign/page.js';
import {focusOn} from '../focus.js';
import {poll} from '../polling.js';
import {Membership} from './membership.js';
import {missedClasses, overview} from './overview.js';

/** @import {Course} from '../../learn/progress/handing.js' */
/** What is shown in place of the overview. @typedef {{template: () => unknown, close?: () => void}} View */

/** How often an open page looks for a class that has begun. */
const REFRESH_MS = 30_000;

export class CoursePage extends HomeworkPage {
  api = `courses/${this.id}`;
  /** @type {Course|null} */ course = null;
  /** @type {View|null} */ view = null;
  /** The lessons and runs of the classes that the student has missed. @type {Map<string, import('./review.js').Review['runs']>} */
  missedRuns = new Map();
  membership = new Membership(this);
  /** What the fragment named last: the overview returns the focus there. */
  place = new URLSearchParams();

  async start() {
    addEventListener('hashchange', () => this.follow());
    addEventListener('online', () => this.refresh());
    poll(() => this.refresh(), REFRESH_MS);
    try {
      if (waitingFor(this.id).length) await this.load(); // as the student who did that work, before a link names another
      owner.student = '';
      if (await this.prove('student', 'enter')) dropWaiting(this.id); // what names no student
    } finally {
      await this.load();
      await this.arrive();
    }
  }

  /** Work that was done without a network is handed in first. */
  async load() {
    /** @type {Course} */ const course = await this.get('me');
    owner.student = course.you?.id ?? '';
    const hasWork = waitingFor(this.id).length > 0;
    const report = (/** @type {{refusal?: string}} */ {refusal}) =>
      refusal && complain(this.i18n.t('progress.refused', {reason: refusal}));
    await sendWaiting(this.id, course, report).catch(() => {}); // the overview says what still waits
    await this.loadMissed(course).catch(() => {}); // the class's own view has them too
    this.course = hasWork ? await this.get('me') : course;
    if (course.you) inBrowser.write('quorumscope.course', this.id); // the front page then asks for the courses
  }

  /** @param {Course} course */
  async loadMissed({classes = []}) {
    for (const {id} of missedClasses(classes, Date.now()))
      if (!this.missedRuns.has(id)) this.missedRuns.set(id, (await this.get(`classes/${id}/review`)).runs);
  }

  /** A failure is no news: the page keeps what it has, and tries again. */
  async refresh() {
    if (this.view) return;
    await this.load().catch(() => {});
    this.draw();
  }

  /** A student who came by a class's link or code goes on to that class. */
  async arrive() {
    const wanted = new URLSearchParams(location.search).get('class');
    if (!wanted || !this.course?.you) return this.show();
    history.replaceState(null, '', location.pathname);
    return this.enterClass(wanted);
  }

  /** @param {string} id */
  async enterClass(id) {
    location.href = (await postJson('/api/join', {id, lang: this.i18n.lang()})).url;
  }

  async follow() {
    if (location.hash.startsWith('#student=')) return;
    this.root.classList.add('s-opening');
    await this.reportErrors(this.load().finally(() => this.show()));
    this.root.classList.remove('s-opening');
  }

  /** Shows what the fragment names. */
  async show() {
    const {hash} = location;
    const [before, place] = [this.place, new URLSearchParams(hash.slice(1))];
    const view = await this.viewOf(place);
    if (location.hash !== hash) return view?.close?.();
    this.view?.close?.();
    Object.assign(this, {view, place});
    this.draw();
    const named = ['assignment', 'class'].map(name => place.get(name) ?? before.get(name)).find(Boolean);
    const target = view ? this.root.querySelector('h2') : document.getElementById(`of-${named}`);
    target?.closest('details')?.setAttribute('open', '');
    focusOn(target, {preventScroll: true});
    (view ? this.root : target?.closest('.card'))?.scrollIntoView({block: view ? 'start' : 'nearest'});
  }

  /** @param {URLSearchParams} place @returns {Promise<View|null>} */
  async viewOf(place) {
    const {assignments = [], classes = []} = this.course ?? {};
    const assignment = assignments.find(({id}) => id === place.get('assignment'));
    const task = assignment?.tasks.find(({id}) => id === place.get('task'));
    const held = classes.find(({id}) => id === place.get('class'));
    if (assignment && task) return (await import('./task.js')).openTask(this, assignment, task);
    return held ? (await import('./review.js')).openReview(this, held) : null;
  }

  template() {
    const {course, view, membership} = this;
    if (!course) return nothing;
    if (!course.you) return membership.joinForm(course);
    return view ? view.template() : html`${overview(this, course)}${membership.devices(course)}`;
  }

  draw() {
    if (this.course) {
      byId('title').textContent = this.course.title;
      entitle(`${this.course.title} · Quorumscope`);
    }
    super.draw();
  }
}

startHomeworkPage(CoursePage);
