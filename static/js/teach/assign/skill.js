/** The questions of an assigned skill, one at a time, which the server grades. Homework and courses both show them. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {sentenceOf} from '../../core/api.js';
import {QuestionView} from '../../learn/practice/question.js';

/** @import {Question, Response, Verdict} from '../../learn/practice/types.js' */
/** @typedef {{skill: string, number: number, fingerprint: string, question: Question}} Posed */
/** Where the questions come from. `next` names the skill to ask after this answer, `reload` brings a page that is
 * behind up to date, and `actions` draws its buttons under a verdict.
 * @typedef {{question: (skill: string) => Promise<Omit<Posed, 'skill'>|null>,
 *   answer: (skill: string, submission: object) => Promise<{verdict: Verdict, kept: boolean}>,
 *   run: (skill: string, query: URLSearchParams) => Promise<unknown>, progress: (skill: string) => Progress,
 *   next: () => string|undefined, reload: () => Promise<unknown>, actions: () => unknown}} Source */
/** @typedef {{points: number, goal: number, complete: boolean}} Progress */

/** Refusals which mean that the page is behind: another device has gone on, or the teacher has changed something. */
export const isOutdated = (/** @type {{code?: string}} */ {code = ''}) =>
  /^(assign-(stale|complete|skill|closed)|class-(over|seat)|course-student|unknown-(assignment|task))$/.test(code);

/** @param {Progress} progress @param {import('../../core/i18n.js').I18n} i18n */
function progressInWords({points, goal, complete}, {t}) {
  if (complete) return t('assignment.complete');
  return points < goal ? t('assignment.points', {points, goal}) : t('assignment.suspected');
}

/** @param {Progress} progress @param {import('../../core/i18n.js').I18n} i18n */
export function meter(progress, i18n) {
  const dots = Array.from({length: progress.goal}, (_, i) => html`<i class=${i < progress.points ? 'on' : ''}></i>`);
  const words = progressInWords(progress, i18n);
  return progress.complete
    ? html`<span class="a-meter a-complete">✓ ${words}</span>`
    : html`<span class="a-meter"><span aria-hidden="true">${dots}</span>${words}</span>`;
}

export class SkillQuestions {
  /** @type {Posed|null} */ posed = null;
  /** The question after this one, fetched while the student reads the verdict. @type {Promise<Posed|null>|null} */
  upcoming = null;
  /** A sentence below the question. */
  notice = '';

  /** @param {import('./page.js').HomeworkPage} page @param {Source} source */
  constructor(page, source) {
    this.page = page;
    this.source = source;
    this.view = new QuestionView(document.createElement('div'), {
      i18n: page.i18n,
      onAnswer: response => this.answer(response),
      onPlay: name => this.play(name),
      actions: source.actions,
    });
  }

  /** @param {string} skill @returns {Promise<Posed|null>} */
  async fetchQuestion(skill) {
    const posed = await this.source.question(skill);
    return posed && {skill, ...posed};
  }

  /** @param {string|undefined} skill without one, no question is shown */
  async ask(skill) {
    const upcoming = await this.upcoming;
    this.posed = upcoming && upcoming.skill === skill ? upcoming : skill ? await this.fetchQuestion(skill) : null;
    this.upcoming = null;
    this.notice = '';
    if (this.posed) this.view.show(this.posed.question);
  }

  /** @param {string|undefined} skill */
  async goTo(skill) {
    const asking = this.ask(skill).catch(error => (isOutdated(error) ? this.source.reload() : Promise.reject(error)));
    if (!(await this.page.reportErrors(asking))) return;
    this.page.root.querySelector('.a-now')?.scrollIntoView({block: 'start'});
    if (this.posed) this.view.focus();
  }

  /** If the reply is lost, the student presses again: the server counts a question only once. @param {Response} response */
  async answer(response) {
    const {posed, page, source} = this;
    if (!posed) return;
    const {skill, number, fingerprint} = posed;
    this.view.lock();
    try {
      const {verdict, kept} = await source.answer(skill, {number, fingerprint, response});
      if (this.posed !== posed) return page.draw();
      this.notice = kept ? '' : page.i18n.t('assignment.not-kept');
      this.view.reveal(verdict);
      this.view.focus();
      announce(progressInWords(source.progress(skill), page.i18n));
      const next = source.next();
      this.upcoming = next ? this.fetchQuestion(next).catch(() => null) : null;
    } catch (/** @type {any} */ error) {
      if (this.posed !== posed) return;
      if (isOutdated(error)) await page.reportErrors(source.reload());
      this.view.lock(false);
      this.notice = sentenceOf(error, page.i18n, 'assignment.unsent');
    }
    page.draw();
  }

  /** @param {string} name of a run in the verdict's key */
  play(name) {
    const {posed} = this;
    const {verdict} = this.view;
    if (!posed || !verdict) return;
    const query = new URLSearchParams({number: String(posed.number), name, fingerprint: posed.fingerprint});
    this.view.play(verdict.key, name, this.source.run(posed.skill, query));
  }

  /** @param {string} title of the skill whose question is posed */
  template(title) {
    if (!this.posed) return nothing;
    return html`<section class="card a-card a-now"><header><b>${title}</b>${meter(this.source.progress(this.posed.skill), this.page.i18n)}</header>
      ${this.view.root}<p class="h-problem" data-announce>${this.notice || nothing}</p></section>`;
  }
}
