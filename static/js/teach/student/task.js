/** The tasks that are answered on the course's page: a skill's questions, and the teacher's own question. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {sentenceOf} from '../../core/api.js';
import {handInAndWait} from '../../learn/progress/handing.js';
import {complain} from '../../pages/page.js';
import {SkillQuestions, isOutdated} from '../assign/skill.js';
import {fieldText, onSubmit} from '../assign/page.js';
import {focusOn} from '../focus.js';
import {POINTS_PER_DAY} from '../../learn/progress/mastery.js';
import {addressOf, backLink, dates, isToDo} from './overview.js';

/** @import {Assignment, Task} from '../../learn/progress/handing.js' */
/** @import {CoursePage} from './main.js' */
/** @typedef {{value: string|null, right: boolean, truth: string|null, explanation: string, hidden?: boolean, removed?: string}} Feedback */
/** @typedef {{ask: 'choices'|'number'|'text', text: string, choices: string[], choice_ids?: string[], feedback?: Feedback}} OwnQuestion */

const MAX_ANSWER_CHARS = 300;

class TaskView {
  /** An answer waits for the server to come back. */ isWaiting = false;

  /** @param {CoursePage} page @param {Assignment} assignment @param {Task} task */
  constructor(page, assignment, task) {
    this.page = page;
    this.assignment = assignment;
    this.task = task;
    this.path = `assignments/${assignment.id}`;
  }

  /** The question that the server poses now. */
  async posed() {
    const {task, posed} = await this.page.get(`${this.path}/task?${new URLSearchParams({id: this.task.id})}`);
    Object.assign(this.task, task);
    return posed;
  }

  /** Returns the feedback, once the server can be reached. If the task has changed, the page shows it as it is now, and says why.
   * @param {object} submission */
  async handIn(submission) {
    const {page} = this;
    const stillWaits = () => {
      this.isWaiting = true;
      page.draw();
      return /** @type {unknown} */ (page.view) === this;
    };
    try {
      const attempt = {course: page.id, assignment: this.assignment.id, task: this.task.id, submission};
      const {task, feedback} = await handInAndWait(attempt, stillWaits);
      Object.assign(this.task, task);
      return feedback;
    } catch (/** @type {any} */ error) {
      if (!isOutdated(error)) throw error;
      await this.reload();
      complain(sentenceOf(error, page.i18n));
      return null;
    } finally {
      this.isWaiting = false;
    }
  }

  async reload() {
    await this.page.load();
    await this.page.show();
  }

  /** To the next task that is still to do, or else to the overview. */
  onwards() {
    const {page, assignment, task} = this;
    const at = assignment.tasks.indexOf(task);
    const next = [...assignment.tasks.slice(at + 1), ...assignment.tasks.slice(0, at)].find(it =>
      isToDo(assignment, it),
    );
    const address = next ? addressOf(page.id, assignment, next) : `#assignment=${assignment.id}`;
    return html`<a class="button primary large" id="next" href=${address}>${page.i18n.t(next ? 'mycourse.next' : 'mycourse.finish')}</a>`;
  }

  /** @param {unknown} content */
  frame(content) {
    const {page, assignment} = this;
    return html`${backLink(page, `assignment=${assignment.id}`)}
      <div class="s-heading"><h2>${assignment.title}</h2>${dates(page, assignment)}</div>${content}
      <p class="a-honest" id="waiting" data-announce>${this.isWaiting ? page.i18n.t('mycourse.waiting') : nothing}</p>`;
  }
}

class SkillView extends TaskView {
  questions = new SkillQuestions(this.page, {
    question: () => this.posed(),
    answer: async (_, submission) => ({verdict: await this.handIn(submission), kept: true}),
    run: (id, query) => this.page.get(`${this.path}/run?${new URLSearchParams({id})}&${query}`),
    progress: () => ({...this.task, goal: POINTS_PER_DAY}),
    next: () => (isToDo(this.assignment, this.task) ? this.task.id : undefined),
    reload: () => this.reload(),
    actions: () => (isToDo(this.assignment, this.task) ? this.nextQuestion() : this.onwards()),
  });

  open() {
    return this.questions.ask(this.questions.source.next());
  }

  close() {
    this.questions.posed = null;
    this.questions.view.dispose();
  }

  /** @returns {unknown} */
  nextQuestion() {
    return html`<button type="button" class="button primary large" id="next" @click=${() => this.questions.goTo(this.task.id)}>${this.page.i18n.t('assignment.next.question')}</button>`;
  }

  template() {
    const {page, task, questions} = this;
    const {t, gap} = page.i18n;
    const title = page.say(task.title);
    const rule = html`<p class="a-note">${t('assignment.rule', {goal: POINTS_PER_DAY})}${gap}${t('assignment.seen')}</p>`;
    const over = html`<section class="card a-card a-now"><h3 data-focus>${title}</h3>
      <p>${t(task.complete ? 'mycourse.state.complete' : 'mycourse.state.missed')}</p><p>${this.onwards()}</p></section>`;
    return this.frame(questions.posed ? [questions.template(title), rule] : over);
  }
}

class QuestionView extends TaskView {
  /** @type {OwnQuestion|null} */ question = null;
  isSending = false;

  async open() {
    this.question = await this.posed();
  }

  /** @param {OwnQuestion} question @param {string} value */
  async answer(question, value) {
    const {page} = this;
    if (this.isSending) return;
    this.isSending = true;
    const sending = this.handIn(question.choice_ids ? {choice: value} : {value}).then(
      feedback => feedback && this.open(), // the teacher may have changed the choices meanwhile
      error => (page.view === this ? Promise.reject(error) : null),
    );
    if (await page.reportErrors(sending)) focusOn(page.root.querySelector('.s-verdict'));
    this.isSending = false;
  }

  template() {
    const {question, assignment} = this;
    if (!question) return this.frame(nothing);
    const {feedback} = question;
    return this.frame(html`<section class="card a-card s-question"><h3 id="question">${question.text}</h3>
      ${feedback ? this.verdict(question, feedback) : assignment.open ? this.form(question) : nothing}</section>`);
  }

  /** @param {OwnQuestion} question */
  form(question) {
    const {t} = this.page.i18n;
    const choice = (/** @type {string} */ words, /** @type {number} */ at) =>
      html`<label class="card a-skill"><input type="radio" name="value" value=${question.choice_ids?.[at]} required><b>${words}</b></label>`;
    const field =
      question.ask === 'choices'
        ? html`<div class="s-choices" role="radiogroup" aria-labelledby="question">${question.choices.map(choice)}</div>`
        : html`<label class="a-field">${t(`class.question.${question.ask}`)}<input name="value" required autocomplete="off"
            type=${question.ask} step=${question.ask === 'number' ? 'any' : nothing} maxlength=${MAX_ANSWER_CHARS}></label>`;
    return html`<form @submit=${onSubmit(form => this.answer(question, fieldText(form, 'value')))}><fieldset class="s-answer" ?disabled=${this.isWaiting}>${field}</fieldset>
      <div class="a-row"><button class="button primary large">${t('class.question.send')}</button><span class="a-note">${t('mycourse.once')}</span></div></form>`;
  }

  /** @param {OwnQuestion} question @param {Feedback} feedback */
  verdict({ask, choices}, {value, right, truth, explanation, hidden, removed}) {
    const {t} = this.page.i18n;
    const inWords = (/** @type {string} */ it) => ({value: ask === 'choices' ? choices[Number(it)] : it});
    const word =
      truth === null && !hidden ? 'mycourse.received' : right ? 'class.question.right' : 'class.question.wrong';
    const own =
      value === null
        ? html`<p>${t('class.question.none')}</p>`
        : html`<p>${t('class.question.yours', removed ? {value: removed} : inWords(value))}</p>
      <p><b class=${right ? 'a-complete' : ''}>${t(word)}</b></p>`;
    return html`<div class="s-verdict">${own}${hidden ? html`<p class="a-note">${t('mycourse.key-later')}</p>` : nothing}
        ${truth !== null && !right ? html`<p>${t('class.question.truth', inWords(truth))}</p>` : nothing}
        ${explanation ? html`<p class="a-note">${explanation}</p>` : nothing}</div>
      <p>${this.onwards()}</p>`;
  }
}

/** @param {CoursePage} page @param {Assignment} assignment @param {Task} task */
export async function openTask(page, assignment, task) {
  const View = {skill: SkillView, question: QuestionView}[task.kind];
  const view = View ? new View(page, assignment, task) : null;
  await view?.open();
  return view;
}
