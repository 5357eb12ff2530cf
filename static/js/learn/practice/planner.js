/** Asks for the date and the topics of an exam, and shows what each day before it has. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {MASTERY_POINTS, today} from '../progress/mastery.js';
import {QUESTIONS_PER_FRESH_SKILL, daysOf} from '../progress/plan.js';
import {progress} from '../progress/store.js';
import {hasExam, skillOf, storedPlan, todaysSession} from './session.js';

/** @import {Day} from '../progress/plan.js' */

const DAY_MS = 86_400_000;
const MAX_DAYS = 365;
const USUAL_DAYS = 3;
const SHOWN_DAYS = 6;
const QUESTIONS = [10, 20, 40];

const isoDate = (/** @type {number} */ day) => new Date(day * DAY_MS).toISOString().slice(0, 10);

export class Planner {
  /** @param {HTMLElement} root @param {import('./source.js').Kind[]} kinds @param {import('../../core/i18n.js').I18n} i18n
   * @param {(starts: boolean) => void} close `starts`: today's session is to begin */
  constructor(root, kinds, i18n, close) {
    this.root = root;
    this.kinds = kinds;
    this.i18n = i18n;
    this.close = close;
    this.plan = storedPlan();
    i18n.subscribe(() => this.draw());
  }

  open() {
    // A topic too many shows in the first session, but a missing one only in the exam.
    const skills = this.kinds.map(({name}) => name);
    const usual = {exam: today() + USUAL_DAYS, skills, questions: QUESTIONS[1]};
    this.plan = {...storedPlan(), ...(hasExam() ? {} : usual)};
    this.draw();
    this.root.querySelector('h2')?.focus();
  }

  /** @param {Partial<import('../progress/kinds.js').Plan>} change */
  change(change) {
    this.plan = {...this.plan, ...change};
    this.draw();
  }

  /** @param {string} topic */
  hasTopic(topic) {
    return this.kinds.some(kind => kind.topic === topic && this.plan.skills.includes(kind.name));
  }

  /** @param {string} topic */
  toggle(topic) {
    const chosen = this.kinds.filter(kind => this.hasTopic(kind.topic) !== (kind.topic === topic));
    this.change({skills: chosen.map(({name}) => name)});
  }

  /** The key of the sentence that says what the form lacks. */
  get problem() {
    const {exam, skills} = this.plan;
    return exam >= today() && exam <= today() + MAX_DAYS
      ? skills.length
        ? ''
        : 'planner.no-topic'
      : 'planner.no-date';
  }

  get isStored() {
    return JSON.stringify(this.plan) === JSON.stringify(storedPlan());
  }

  /** Once today's session has begun, the skills that are still new belong to the later days. @returns {Day[]} */
  get days() {
    const session = this.isStored && todaysSession();
    if (!session) return daysOf(this.plan, skillOf, today());
    const begun = (/** @type {string} */ name) => ({
      ...skillOf(name),
      answered: skillOf(name).answered || Number(session.skills.includes(name)),
    });
    const later = daysOf(this.plan, begun, today() + 1).filter(({day}) => day < this.plan.exam);
    return [{day: today(), fresh: session.skills, known: []}, ...later];
  }

  /** A plan that has changed begins with a new session. @param {Event} event */
  save(event) {
    event.preventDefault();
    if (this.problem) return;
    progress.note('plan', 'exam', this.isStored ? {} : {...this.plan, session: undefined});
    this.close(true);
  }

  remove() {
    progress.forget(['plan:exam']);
    this.close(false);
  }

  /** @param {string[]} skills */
  topicsOf(skills) {
    const topics = new Set(this.kinds.filter(({name}) => skills.includes(name)).map(({topic}) => topic));
    return [...topics].map(topic => this.i18n.t(`practice.topic.${topic}`));
  }

  /** @param {number} day */
  nameOf(day) {
    const name = ['today', 'tomorrow'][day - today()];
    const form = /** @type {const} */ ({weekday: 'short', day: 'numeric', month: 'short', timeZone: 'UTC'});
    const date = new Date(day * DAY_MS).toLocaleDateString(this.i18n.lang() === 'zh' ? 'zh-CN' : 'en-GB', form);
    return name ? this.i18n.t(`planner.${name}`) : date;
  }

  /** @param {Day} day @param {boolean} isLast */
  drawDay({day, fresh, known}, isLast) {
    const {t} = this.i18n;
    const topics = [...new Set(this.kinds.map(({topic}) => topic))].filter(it => this.hasTopic(it));
    const work = fresh.length ? (known.length ? 'both' : 'fresh') : 'review';
    return html`<li><b>${this.nameOf(day)}</b>
      <span>${t(`planner.day.${work}`, {count: this.plan.questions, topics: this.topicsOf(fresh)})}
      ${isLast ? html`${t('planner.last')} <a href="${BASE}/practice/mistakes">${t('mistakes.headline')}</a> · <a href="${BASE}/exam?topics=${topics.join()}">${t('practice.exam')}</a>` : nothing}</span></li>`;
  }

  /** Of many days, the first and the last are shown. @param {Day[]} days */
  drawDays(days) {
    const {t} = this.i18n;
    const hidden = days.length > SHOWN_DAYS + 1 ? days.length - SHOWN_DAYS : 0;
    return html`<ol class="pr-days">
      ${days.slice(0, -1 - hidden).map(day => this.drawDay(day, false))}
      ${hidden ? html`<li><b>…</b><span>${t('planner.more', {count: hidden})}</span></li>` : nothing}
      ${days.slice(-1).map(day => this.drawDay(day, true))}
    </ol><p class="pr-status">${this.outlook(days.length * this.plan.questions)}</p>`;
  }

  /** It promises no mastery, which also depends on the daily limit of points. @param {number} count */
  outlook(count) {
    const skills = this.plan.skills.map(skillOf);
    const needed = skills.reduce((sum, {points}) => sum + Math.max(0, MASTERY_POINTS - points), 0);
    const isTight = count < QUESTIONS_PER_FRESH_SKILL * skills.filter(({answered}) => !answered).length;
    const {t, gap} = this.i18n;
    if (isTight) return t('planner.outlook.tight', {count});
    return t('planner.outlook.mistakes', {count}) + (needed ? gap + t('planner.outlook.needed', {needed}) : '');
  }

  draw() {
    const {t} = this.i18n;
    const {plan, problem} = this;
    const topics = [...new Set(this.kinds.map(({topic}) => topic))];
    const setDate = (/** @type {{target: HTMLInputElement}} */ {target}) =>
      this.change({exam: target.valueAsNumber / DAY_MS || 0});
    render(
      html`<h2 tabindex="-1" id="planner-title">${t('planner.title')}</h2>
      <form class="pr-planner" novalidate @submit=${(/** @type {Event} */ event) => this.save(event)}>
        <label><b>${t('planner.date')}</b>
          <input type="date" min=${isoDate(today())} max=${isoDate(today() + MAX_DAYS)} value=${isoDate(hasExam() ? storedPlan().exam : today() + USUAL_DAYS)} @input=${setDate}></label>
        <fieldset class="pr-time"><legend>${t('planner.topics')}</legend>
          ${topics.map(topic => html`<label><input type="checkbox" .checked=${this.hasTopic(topic)} @change=${() => this.toggle(topic)}> ${t(`practice.topic.${topic}`)}</label>`)}</fieldset>
        <fieldset class="pr-time"><legend>${t('planner.questions')}</legend>
          ${QUESTIONS.map(questions => html`<label><input type="radio" name="questions" .checked=${plan.questions === questions} @change=${() => this.change({questions})}> ${questions}</label>`)}</fieldset>
        <p class="pr-error" data-announce>${problem ? t(problem) : ''}</p>
        <div class="pr-tools"><button class="button primary" aria-disabled=${problem ? 'true' : nothing}>${t('planner.start')}</button>
          <button type="button" class="button" @click=${() => this.close(false)}>${t('practice.own.back')}</button>
          ${hasExam() ? html`<button type="button" class="quiet" @click=${() => this.remove()}>${t('planner.remove')}</button>` : nothing}</div>
        ${problem ? nothing : this.drawDays(this.days)}
      </form>`,
      this.root,
    );
  }
}
