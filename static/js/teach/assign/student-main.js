/** A student's homework: one question at a time, which the server grades, until each skill is complete. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {owner} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {deadlineText} from '../../core/dates.js';
import {HomeworkPage, startHomeworkPage} from './page.js';
import {Seat} from './seat.js';
import {SkillQuestions, meter} from './skill.js';

/** @typedef {import('./fields.js').Skill} Skill */

export class StudentPage extends HomeworkPage {
  /** @type {{skills: Skill[], due: number, goal: number, open: boolean, you: any, challenges: any[]}|null} */ homework =
    null;
  seat = new Seat(this);
  questions = new SkillQuestions(this, {
    question: skill => this.get(`homework/skills/${skill}/question`),
    answer: (skill, submission) => this.answer(skill, submission),
    run: (skill, query) => this.get(`homework/skills/${skill}/run?${query}`),
    progress: skill => this.progressIn(skill),
    next: () => this.nextSkill(),
    reload: () => this.load(),
    actions: () => this.nextButton(),
  });

  /** The skill of the question that is shown. @returns {string|undefined} */
  get skill() {
    return this.questions.posed?.skill;
  }

  async start() {
    try {
      await this.prove('seat');
    } finally {
      await this.load();
    }
  }

  async load() {
    this.homework = await this.get('homework');
    owner.seat = this.homework?.you?.id ?? '';
    await this.questions.ask(this.nextSkill());
  }

  /** @param {string} skill */
  progressIn(skill) {
    const progress = this.homework?.you?.progress[skill];
    return progress && {...progress, goal: this.homework?.goal};
  }

  /** The skill of the question that is shown, until it is complete, and then the first that is not. */
  nextSkill() {
    const names = [this.skill ?? '', ...(this.homework?.skills ?? []).map(skill => skill.name)];
    return this.homework?.open ? names.find(name => this.progressIn(name)?.complete === false) : undefined;
  }

  /** @param {string} skill @param {object} submission */
  async answer(skill, submission) {
    const {verdict, you, kept} = await this.post(`homework/skills/${skill}/answer`, submission);
    if (this.homework) this.homework.you = you;
    return {verdict, kept};
  }

  /** @returns {unknown} */
  nextButton() {
    const next = this.nextSkill();
    const label = next === this.skill ? 'question' : next ? 'skill' : 'finish';
    return html`<button type="button" class="button primary large" id="next" @click=${() => this.questions.goTo(next)}>${this.i18n.t(`assignment.next.${label}`)}</button>`;
  }

  template() {
    const {homework, seat} = this;
    if (!homework) return nothing;
    const {t} = this.i18n;
    const {challenges, skills, due, open, you} = homework;
    const back =
      this.about.hadClass && you
        ? html`<a class="button" href="${BASE}/class/${this.id}">${t('assignment.class')}</a>`
        : nothing;
    if (!skills.length) return html`<p>${t('assignment.none')}</p>${back}`;
    return html`<div class="a-about"><p>${t(open ? 'assignment.due' : 'assignment.closed', {day: deadlineText(due, this.i18n)})}</p>
        ${you ? seat.nameLine(you.name, open) : nothing}</div>
      ${you ? this.current(skills) : open ? seat.joinForm() : nothing}
      <section class="card a-card"><h2>${t('assignment.skills')}</h2>
        <p class="a-note">${t('assignment.rule', {goal: homework.goal})} ${t('assignment.seen')}</p>
        <ul class="a-list" role="list">${skills.map(skill => this.skillItem(skill, open))}</ul></section>
      ${challenges.length ? this.challenges(challenges) : nothing}
      ${you ? html`<section class="a-devices">${seat.link.template()}${back}</section>` : nothing}`;
  }

  /** @param {Skill[]} skills */
  current(skills) {
    const {t} = this.i18n;
    const skill = skills.find(({name}) => name === this.skill);
    if (!skill) {
      const count = skills.filter(({name}) => this.progressIn(name).complete).length;
      const left = this.homework?.challenges.filter(it => !it.solved.length).length ?? 0;
      return html`<section class="card a-card a-now">
        <h2 data-focus>${count === skills.length && !left ? t('assignment.finished') : t('assignment.score', {count, of: skills.length})}</h2>
        ${left ? html`<p>${t('assignment.challenges.left', {count: left})}</p>` : nothing}
        <p>${t('assignment.more')} <a href="${BASE}/practice">${t('assignment.more.link')}</a></p></section>`;
    }
    return this.questions.template(this.say(skill.title));
  }

  /** The challenges of the class's lessons. @param {any[]} challenges */
  challenges(challenges) {
    const {t} = this.i18n;
    const item = (/** @type {any} */ {lesson, step, title, task, solved}) =>
      html`<li><b>${this.say(title)}</b><span class="a-note">${this.say(task)}</span><span class="a-row">${
        solved.length
          ? html`<span class="a-complete">✓ ${t('class.roster.solved')}</span>`
          : html`<button type="button" class="button small" aria-label="${t('class.challenge')} · ${this.say(title)}" @click=${() => this.reportErrors(this.solve(lesson, step))}>${t('class.challenge')}</button>`
      }</span></li>`;
    return html`<section class="card a-card" id="challenges"><h2>${t('assignment.challenges.yours')}</h2>
      <ul class="a-list" role="list">${challenges.map(item)}</ul></section>`;
  }

  /** @param {string} lesson @param {string} step */
  async solve(lesson, step) {
    const {openHomework} = await import('../../learn/lesson/source.js');
    location.href = await openHomework(lesson, step, this.homework?.open ? this.id : '');
  }

  /** @param {Skill} skill @param {boolean} isOpen */
  skillItem({name, title, lessons}, isOpen) {
    const {t} = this.i18n;
    const progress = this.progressIn(name);
    const canBegin = isOpen && progress && !progress.complete && name !== this.skill;
    return html`<li><b>${this.say(title)}</b>${progress ? meter(progress, this.i18n) : nothing}
      <span class="a-row"><a class="quiet" href="${BASE}/lessons/${lessons[0]}" target="_blank" aria-label="${t('assignment.lesson')} · ${this.say(title)}">${t('assignment.lesson')}</a>
      ${canBegin ? html`<button type="button" class="button small" aria-label="${t('assignment.practise')} · ${this.say(title)}" @click=${() => this.questions.goTo(name)}>${t('assignment.practise')}</button>` : nothing}</span></li>`;
  }
}

startHomeworkPage(StudentPage);
