/** A student's page when the class is over: the slides, the experiments, its answers, the lessons, and the challenges to finish at home. */

import {BASE} from '../../core/base.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {openHomework} from '../../learn/lesson/source.js';
import {deadlineText} from '../../core/dates.js';
import {inLanguage} from './agenda.js';
import {slideContent} from './board.js';
import {inOwnLanguage, inWords} from './model.js';
import {SeatLink} from './seatlink.js';

/** @import {Desk} from './desk.js' */
/** @typedef {{title: Record<string, string>, link: string, isOther: boolean}} Watched */

export class Home {
  /** @param {Desk} desk @param {string} id of the class */
  constructor(desk, id) {
    this.desk = desk;
    this.id = id;
    /** @type {{answers: any[], lessons: any[], until: number, experiments: Watched[], slides: any[]}|null} */ this.mine =
      null;
    this.asked = false;
    this.link = new SeatLink(desk, 'seat/link');
  }

  async load() {
    if (this.asked) return;
    this.asked = true;
    this.mine = await fetchJson(`/api/classes/${this.id}/mine`).catch(() => null);
    if (this.mine?.answers.some(q => q.sheet)) this.desk.loadPractice();
    this.desk.draw();
  }

  /** In a room of one's own, where that step ends. @param {string} lesson @param {string} step */
  solve(lesson, step) {
    const counts = this.desk.model.deadline > this.desk.model.serverTime;
    return this.desk.reportErrors(
      openHomework(lesson, step, counts ? this.id : '').then(url => {
        location.href = url;
      }),
    );
  }

  template() {
    this.load();
    const {i18n} = this.desk.ctx;
    const {t} = i18n;
    const {everybody, you} = this.desk.model;
    const {alone} = everybody;
    const {coursePage} = document.body.dataset;
    const over = html`<section class="card k-card">${alone ? nothing : html`<h2>${t('class.over')}</h2>`}
      ${coursePage ? html`<p class="k-row"><a class="button primary" href=${coursePage}>${t('class.to-course')}</a></p>` : nothing}
      <p class="k-note">${t('class.seat.yours', {name: you?.name})}</p>${this.link.template()}</section>`;
    if (!this.mine) return over;
    const {answers, experiments, lessons, slides} = this.mine;
    const homework = everybody.skills || lessons.length ? this.homework(lessons) : nothing;
    return html`${everybody.skills ? [homework, over, this.slides(slides)] : [over, this.slides(slides), homework]}${this.experiments(experiments)}
      ${answers.length ? html`<section class="card k-card k-mine" aria-labelledby="k-mine"><h2 id="k-mine">${t('class.mine')}</h2><ol>${answers.map(q => this.answer(q))}</ol></section>` : nothing}`;
  }

  /** @param {import('../../types.js').Fields[]} slides */
  slides(slides) {
    const {i18n} = this.desk.ctx;
    if (!slides.length) return nothing;
    return html`<details class="card k-card"><summary><h2>${i18n.t('class.mine.slides')}</h2> <span class="k-number">${slides.length}</span></summary>
      <ol class="s-slides" role="list">${slides.map(slide => html`<li class="card">${slideContent(slide, i18n)}</li>`)}</ol></details>`;
  }

  /** @param {Watched[]} watched */
  experiments(watched) {
    const {i18n} = this.desk.ctx;
    const item = (/** @type {Watched} */ {title, link, isOther}) =>
      html`<li>${isOther ? html`<span class="k-note">${i18n.t('class.experiment.is-other')}</span><br>` : nothing}
        ${link ? html`<a href=${BASE + link}>${inLanguage(title, i18n)}</a>` : inLanguage(title, i18n)}</li>`;
    if (!watched.length) return nothing;
    return html`<section class="card k-card k-mine k-watched" aria-labelledby="k-watched"><h2 id="k-watched">${i18n.t('class.mine.experiments')}</h2>
      <ol>${watched.map(item)}</ol></section>`;
  }

  /** The skills and the challenges. @param {any[]} lessons */
  homework(lessons) {
    const {i18n} = this.desk.ctx;
    const {t} = i18n;
    const {alone, countsChallenges, skills} = this.desk.model.everybody;
    const until = this.desk.model.deadline;
    const isOpen = until > this.desk.model.serverTime;
    const note = (/** @type {string} */ key) =>
      isOpen ? html`<p class="k-note">${t(key, {count: skills, day: deadlineText(until, i18n)})}</p>` : nothing;
    const practice = html`${note('class.assigned.until')}
      <p class="k-row"><a class="button primary" href=${`${BASE}/class/${this.id}/homework`}>${t('class.assigned.open')}</a></p>`;
    const challenges = html`${note(countsChallenges ? 'class.home.until' : 'class.home.optional')}<ul class="k-written" role="list">${lessons.map(lesson => this.lesson(lesson, isOpen))}</ul>`;
    return html`<section class="card k-card k-home" aria-labelledby="k-home"><h2 id="k-home">${t(alone || isOpen || skills ? 'class.alone' : 'class.home')}</h2>
      ${skills ? practice : nothing}${lessons.length ? challenges : nothing}</section>`;
  }

  /** @param {any} lesson @param {boolean} counts what is solved on the lesson's own page, too */
  lesson({name, title, challenges, met}, counts) {
    const {i18n} = this.desk.ctx;
    const {t} = i18n;
    return html`<li><a href=${`${BASE}/lessons/${name}${counts ? `?class=${this.id}` : ''}`}>${title[i18n.lang()]}</a>${challenges.map(
      (/** @type {string} */ step) =>
        met.includes(step)
          ? html`<span class="k-verdict right">✓ ${t('class.roster.solved')}</span>`
          : html`<button type="button" class="button" aria-label="${t('class.challenge')} · ${title[i18n.lang()]}" @click=${() => this.solve(name, step)}>${t('class.challenge')}</button>`,
    )}</li>`;
  }

  /** @param {any} asked */
  answer(asked) {
    const {i18n} = this.desk.ctx;
    const {t} = i18n;
    const q = inOwnLanguage(asked, i18n.lang());
    if (q.kind === 'practice') return q.sheet ? (this.desk.practice?.review(q) ?? nothing) : nothing;
    const said =
      q.answer === null ? t('class.question.none') : t('class.question.yours', {value: inWords(q, q.answer)});
    const {right} = q;
    const truth =
      q.truth !== null && !right
        ? html`<p class="k-right">${t('class.question.truth', {value: inWords(q, q.truth)})}</p>`
        : nothing;
    const link = q.link ? html`<p><a href=${BASE + q.link}>${t('class.mine.experiment')}</a></p>` : nothing;
    const solution = html`${truth}${q.reveal ? html`<p class="k-note">${q.reveal}</p>` : nothing}${link}`;
    // The student can still think about it, unless it was about a picture that is gone.
    const isHidden = q.answer === null && (q.truth !== null || q.reveal) && !q.predicts;
    return html`<li><b>${q.text}</b>${isHidden ? choiceList(q) : nothing}<p class=${right ? 'k-right' : ''}>${right ? html`<span role="img" aria-label=${t('class.question.right')}>✓</span> ` : ''}${said}</p>
      ${isHidden ? html`<details><summary>${t('class.mine.show')}</summary>${solution}</details>` : solution}</li>`;
  }
}

/** @param {any} q */
const choiceList = ({choices}) =>
  choices.length ? html`<ul>${choices.map((/** @type {string} */ choice) => html`<li>${choice}</li>`)}</ul>` : nothing;
