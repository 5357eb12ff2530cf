/** Asks one question after the other, grades each in the page, and records it. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {sentenceOf} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {byId} from '../../pages/words.js';
import {grade} from './grade.js';
import {recordAnswer} from '../progress/answers.js';
import {isDue, narrowed} from '../progress/mastery.js';
import {QuestionView} from './question.js';
import {
  beginSession,
  countInSession,
  hasExam,
  isPlanned,
  nextInSession,
  questionsLeft,
  todaysSession,
} from './session.js';
import {isInExam, recommended} from './skills.js';
import {loadRun, loadSheet, nextSheet, startPython} from './source.js';
import {progress} from '../progress/store.js';
import {untaughtRules} from '../progress/taught.js';
import {addressAfterPractice} from '../review/onward.js';

/** @typedef {import('./source.js').TaughtKind} Kind */
/** @typedef {import('./source.js').Sheet} Sheet */

export class Drill {
  /** @param {Kind[]} kinds @param {Kind|undefined} chosen the page's skill; without one, skills follow each other
   * @param {import('../../core/i18n.js').I18n} i18n @param {() => void} changed */
  constructor(kinds, chosen, i18n, changed) {
    this.kinds = kinds;
    this.chosen = chosen;
    this.i18n = i18n;
    this.changed = changed;
    this.kind = chosen ?? recommended(kinds) ?? kinds[0];
    /** The address at which the learner's lessons go on, or ''. */
    this.onward = '';
    /** @type {Sheet|null} */ this.sheet = null;
    /** It is fetched while the verdict is read. @type {Promise<Sheet>|null} */ this.upcoming = null;
    this.isLoading = false;
    const isReview = new URLSearchParams(location.search).has('review');
    if (!chosen && (hasExam() || (isReview && isDue(progress.of('skill', this.kind.name)))) && !todaysSession())
      beginSession(kinds);
    /** Whether today's session chooses the questions. @type {boolean} */
    this.isInSession = questionsLeft(todaysSession()) > 0 && (history.state?.practice?.isInSession ?? !chosen);
    this.kind = this.planned ?? this.kind;
    /** The key of a sentence about what the last answer did to the skill. */
    this.note = '';
    /** The mistakes that were suspected before the last answer, if it was right and counted. @type {string[]} */
    this.suspected = [];
    this.view = new QuestionView(byId('question'), {
      i18n,
      onAnswer: response => this.answer(response),
      onPlay: run => this.play(run),
      actions: () => this.actions(),
    });
  }

  /** The skill of the session's next question. */
  get planned() {
    return this.isInSession ? nextInSession(this.kinds) : undefined;
  }

  /** Whether the learner must choose a topic, because no skill is offered. */
  get needsChoice() {
    return !this.chosen && !this.sheet && !this.isLoading && !recommended(this.kinds);
  }

  /** The question that waits for its answer. */
  get pending() {
    return this.view.verdict ? null : this.sheet;
  }

  /** Begins with the question that this tab has left for a lesson, that of a link, or a fresh one. */
  async start() {
    const query = new URLSearchParams(location.search);
    const left = history.state?.practice;
    addressAfterPractice().then(address => {
      this.onward = address;
      this.changed();
    });
    if (this.needsChoice && !left) return void startPython(this.kind);
    const kind = this.kinds.find(({name}) => name === left?.kind) ?? this.kind;
    const seed = left?.seed ?? (this.chosen && query.get('seed'));
    const generator = left ? left.generator : query.get('generator');
    await this.show(seed === null || seed === undefined ? this.fetchFresh(kind) : loadSheet(kind, seed, generator));
    startPython(this.kind);
    if (left?.response && this.sheet) this.view.reveal(this.judge(this.sheet, left.response), left.repeated);
    else if (!left && query.has('play')) this.play(query.get('play') || 'proof');
  }

  /** @param {Kind} kind */
  fetchFresh(kind) {
    return nextSheet(kind, this.sheet?.fingerprint, isInExam(kind.name) ? [] : untaughtRules(kind));
  }

  /** @param {Sheet} sheet @param {import('./types.js').Response} response */
  judge(sheet, response) {
    return narrowed(progress.of('skill', sheet.kind), grade(sheet.key, response));
  }

  startSession() {
    if (this.isLoading) return;
    beginSession(this.kinds);
    this.isInSession = true;
    this.chosen = undefined;
    this.upcoming = null;
    this.next();
  }

  /** Outside a session, and without a chosen skill, the present one goes on until today's goal is met. */
  fetchNext() {
    const {planned} = this;
    if (planned) return this.fetchFresh(planned);
    const staysOn = isDue(progress.of('skill', this.kind.name));
    return this.fetchFresh(this.chosen ?? (staysOn ? this.kind : (recommended(this.kinds) ?? this.kind)));
  }

  /** @param {Promise<Sheet>} coming */
  async show(coming) {
    this.isLoading = true;
    byId('problem').textContent = '';
    byId('question').setAttribute('aria-busy', 'true');
    try {
      const sheet = (this.sheet = await coming);
      this.kind = this.kinds.find(({name}) => name === sheet.kind) ?? this.kind;
      this.note = '';
      this.suspected = [];
      this.view.show(sheet.question);
      this.remember();
    } catch (error) {
      byId('problem').textContent = sentenceOf(error, this.i18n);
    }
    this.isLoading = false;
    byId('question').removeAttribute('aria-busy');
    this.changed();
  }

  /** @param {import('./types.js').Response} [response] @param {boolean} [repeated] */
  remember(response, repeated) {
    const {kind, seed, generator} = this.sheet ?? {};
    history.replaceState(
      {...history.state, practice: {kind, seed, generator, response, repeated, isInSession: this.isInSession}},
      '',
    );
  }

  /** @param {Kind} [kind] another skill to go on with */
  async next(kind) {
    if (this.isLoading) return;
    if (kind) this.chosen = undefined;
    const coming = kind ? this.fetchFresh(kind) : (this.upcoming?.catch(() => this.fetchNext()) ?? this.fetchNext());
    this.upcoming = null;
    history.replaceState(history.state, '', location.pathname);
    await this.show(coming);
    this.view.focus();
    byId('drill').scrollIntoView({block: byId('drill').offsetHeight > innerHeight ? 'start' : 'nearest'});
  }

  /** @param {import('./types.js').Response} response */
  answer(response) {
    const sheet = /** @type {Sheet} */ (this.sheet);
    const verdict = this.judge(sheet, response);
    if (hasExam() && !todaysSession()) beginSession(this.kinds);
    const {before, after} = recordAnswer(sheet, verdict);
    const meetsGoal = !this.isInSession && isDue(before) && !isDue(after);
    this.note = after === before ? 'practice.note.seen' : meetsGoal ? 'practice.note.goal' : '';
    const counts = this.isInSession || (after !== before && isPlanned(sheet.kind));
    if (counts && countInSession(sheet.kind, verdict.right)) {
      this.note = 'practice.note.session';
      this.isInSession = false;
    }
    this.suspected = verdict.right && after !== before ? Object.keys(before.suspected) : [];
    const {mistakes} = verdict.key;
    const repeated = mistakes.length === 1 && mistakes[0].rule in before.suspected;
    this.view.reveal(verdict, repeated);
    this.view.focus();
    this.remember(response, repeated);
    this.changed();
    this.upcoming = this.fetchNext();
    this.upcoming.catch(() => {}); // `next` tries again
  }

  /** @param {string} run */
  play(run) {
    if (this.sheet) this.view.play(this.sheet.key, run, loadRun(this.sheet, run));
  }

  /** Says of each suspected mistake that it is cleared, or what is still needed. */
  mistakeNotes() {
    const {t, gap} = this.i18n;
    const left = progress.of('skill', this.kind.name).suspected;
    return this.kind.rules
      .filter(({name}) => this.suspected.includes(name))
      .map(({name, title}) => {
        const params = {rule: title[this.i18n.lang()], count: left[name]};
        if (!left[name]) return t('practice.note.cleared', params);
        const wasTested = this.sheet?.key.mistakes.some(({rule}) => rule === name);
        return t('practice.note.uncleared', params) + (wasTested ? '' : gap + t('practice.note.untested'));
      });
  }

  actions() {
    const {t} = this.i18n;
    const other = this.chosen && this.note === 'practice.note.goal' ? recommended(this.kinds) : undefined;
    const notes = [...this.mistakeNotes(), ...(this.note ? [t(this.note, todaysSession() ?? {})] : [])];
    const isOver = this.note === 'practice.note.session';
    const leadsOn = Boolean(this.onward) && !hasExam() && (isOver || this.note === 'practice.note.goal');
    return html`${notes.map(note => html`<p class="pr-note">${note}</p>`)}
      ${leadsOn ? html`<a class="button primary" id="onward" href=${this.onward}>${t('practice.onward')}</a>` : nothing}
      ${isOver ? html`<a class="button ${leadsOn ? '' : 'primary'}" href="${BASE}/practice/mistakes">${t('mistakes.headline')}</a>` : nothing}
      <button type="button" class="button ${isOver || leadsOn ? '' : 'primary'}" id="next" @click=${() => this.next()}>${t(isOver ? 'practice.next.anyway' : 'practice.next')}</button>
      ${!other || other === this.kind ? nothing : html`<button type="button" class="button" @click=${() => this.next(other)}>${t('practice.next.skill', {title: other.title[this.i18n.lang()]})}</button>`}`;
  }
}
