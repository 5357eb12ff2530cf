/** A student's homework: one question at a time, which the server grades, until each skill is complete. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {sentenceOf} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {deadlineText} from '../../core/dates.js';
import {QuestionView} from '../../learn/practice/question.js';
import {HomeworkPage, startHomeworkPage} from './page.js';
import {Seat} from './seat.js';

/** @typedef {import('./fields.js').Skill} Skill */
/** @typedef {{skill: string, number: number, fingerprint: string, question: import('../../learn/practice/types.js').Question}} Posed */

/** Refusals which mean that the page is behind: another device has gone on, or the teacher has changed something. */
const OUTDATED = ['assign-stale', 'assign-complete', 'assign-skill', 'assign-closed', 'class-over', 'class-seat'];

export class StudentPage extends HomeworkPage {
  /** @type {{skills: Skill[], due: number, goal: number, open: boolean, you: any, challenges: any[]}|null} */ homework =
    null;
  /** @type {Posed|null} */ posed = null;
  /** The question after this one, fetched while the student reads the verdict. @type {Promise<Posed|null>|null} */
  upcoming = null;
  /** A sentence below the question. */
  notice = '';
  seat = new Seat(this);
  view = new QuestionView(document.createElement('div'), {
    i18n: this.i18n,
    onAnswer: response => this.answer(response),
    onPlay: name => this.play(name),
    actions: () => this.nextButton(),
  });

  async start() {
    try {
      await this.prove('seat');
    } finally {
      await this.load();
    }
  }

  async load() {
    this.homework = await this.get('homework');
    await this.ask(this.nextSkill());
  }

  /** @param {string} skill */
  progressIn(skill) {
    return this.homework?.you?.progress[skill];
  }

  /** The skill of the question that is shown, until it is complete, and then the first that is not. */
  nextSkill() {
    const names = [this.posed?.skill ?? '', ...(this.homework?.skills ?? []).map(skill => skill.name)];
    return this.homework?.open ? names.find(name => this.progressIn(name)?.complete === false) : undefined;
  }

  /** @param {string} skill @returns {Promise<Posed>} */
  async fetchQuestion(skill) {
    return {skill, ...(await this.get(`homework/skills/${skill}/question`))};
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
    const asking = this.ask(skill).catch(error =>
      OUTDATED.includes(error.code) ? this.load() : Promise.reject(error),
    );
    if (!(await this.reportErrors(asking))) return;
    this.root.querySelector('.a-now')?.scrollIntoView({block: 'start'});
    if (this.posed) this.view.focus();
  }

  /** If the reply is lost, the student presses again: the server counts a question only once.
   * @param {import('../../learn/practice/types.js').Response} response */
  async answer(response) {
    const {posed, homework} = this;
    if (!posed || !homework) return;
    const {skill, number, fingerprint} = posed;
    this.view.lock();
    try {
      const {verdict, you, kept} = await this.post(`homework/skills/${skill}/answer`, {number, fingerprint, response});
      homework.you = you;
      if (this.posed !== posed) return this.draw();
      this.notice = kept ? '' : this.i18n.t('assignment.not-kept');
      this.view.reveal(verdict);
      this.view.focus();
      announce(this.progressInWords(skill));
      const next = this.nextSkill();
      this.upcoming = next ? this.fetchQuestion(next).catch(() => null) : null;
    } catch (/** @type {any} */ error) {
      if (OUTDATED.includes(error.code)) await this.reportErrors(this.load());
      this.view.lock(false);
      this.notice = error.code ? sentenceOf(error, this.i18n) : this.i18n.t('assignment.unsent');
    }
    this.draw();
  }

  /** @param {string} name of a run in the verdict's key */
  play(name) {
    const {posed} = this;
    const {verdict} = this.view;
    if (!posed || !verdict) return;
    const query = new URLSearchParams({number: String(posed.number), name});
    this.view.play(verdict.key, name, this.get(`homework/skills/${posed.skill}/run?${query}`));
  }

  nextButton() {
    const next = this.nextSkill();
    const label = next === this.posed?.skill ? 'question' : next ? 'skill' : 'finish';
    return html`<button type="button" class="button primary large" id="next" @click=${() => this.goTo(next)}>${this.i18n.t(`assignment.next.${label}`)}</button>`;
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
    const skill = skills.find(({name}) => name === this.posed?.skill);
    if (!skill) {
      const count = skills.filter(({name}) => this.progressIn(name).complete).length;
      const left = this.homework?.challenges.filter(it => !it.solved.length).length ?? 0;
      return html`<section class="card a-card a-now">
        <h2 data-focus>${count === skills.length && !left ? t('assignment.finished') : t('assignment.score', {count, of: skills.length})}</h2>
        ${left ? html`<p>${t('assignment.challenges.left', {count: left})}</p>` : nothing}
        <p>${t('assignment.more')} <a href="${BASE}/practice">${t('assignment.more.link')}</a></p></section>`;
    }
    return html`<section class="card a-card a-now"><header><b>${this.say(skill.title)}</b>${this.meter(skill.name)}</header>
      ${this.view.root}<p class="h-problem" data-announce>${this.notice || nothing}</p></section>`;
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
    const {openRoom} = await import('../../learn/lesson/source.js');
    location.href = await openRoom(lesson, {step}, {challenge: true, group: this.homework?.open ? this.id : ''});
  }

  /** @param {string} skill */
  progressInWords(skill) {
    const {t} = this.i18n;
    const {points, complete} = this.progressIn(skill);
    const goal = this.homework?.goal ?? 0;
    if (complete) return t('assignment.complete');
    return points < goal ? t('assignment.points', {points, goal}) : t('assignment.suspected');
  }

  /** @param {string} skill */
  meter(skill) {
    const {points, complete} = this.progressIn(skill);
    const goal = this.homework?.goal ?? 0;
    const dots = Array.from({length: goal}, (_, i) => html`<i class=${i < points ? 'on' : ''}></i>`);
    const words = this.progressInWords(skill);
    return complete
      ? html`<span class="a-meter a-complete">✓ ${words}</span>`
      : html`<span class="a-meter"><span aria-hidden="true">${dots}</span>${words}</span>`;
  }

  /** @param {Skill} skill @param {boolean} isOpen */
  skillItem({name, title, lessons}, isOpen) {
    const {t} = this.i18n;
    const progress = this.progressIn(name);
    const canBegin = isOpen && progress && !progress.complete && name !== this.posed?.skill;
    return html`<li><b>${this.say(title)}</b>${progress ? this.meter(name) : nothing}
      <span class="a-row"><a class="quiet" href="${BASE}/lessons/${lessons[0]}" target="_blank" aria-label="${t('assignment.lesson')} · ${this.say(title)}">${t('assignment.lesson')}</a>
      ${canBegin ? html`<button type="button" class="button small" aria-label="${t('assignment.practise')} · ${this.say(title)}" @click=${() => this.goTo(name)}>${t('assignment.practise')}</button>` : nothing}</span></li>`;
  }
}

startHomeworkPage(StudentPage);
