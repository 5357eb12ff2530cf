/** The questions, runs and slides of a past class, also for a student who was absent. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {dateText} from '../../core/dates.js';
import {tryStyles} from '../../core/styles.js';
import {slideContent} from '../class/board.js';
import {inOwnLanguage, inWords} from '../class/model.js';
import {backLink, runRow, titleOf} from './overview.js';

/** @typedef {{slides: Parameters<typeof slideContent>[0][], runs: Run[], questions: Asked[]}} Review */
/** @typedef {{title: Record<string, string>, url: string, room?: string, isOther?: boolean}} Run */
/** @typedef {import('../class/wire.js').Question & {url?: string}} Asked */

/** @param {import('./main.js').CoursePage} page @param {import('../../learn/progress/handing.js').PastClass} held */
export async function openReview(page, held) {
  const {i18n} = page;
  const {t} = i18n;
  /** @type {[Review, unknown]} */
  const [{slides, runs, questions}] = await Promise.all([page.get(`classes/${held.id}/review`), tryStyles('slides')]);
  const answers = () =>
    html`<p><button type="button" class="button" @click=${() => page.reportErrors(page.enterClass(held.id))}>${t('mycourse.review.answers')}</button></p>`;
  const runList =
    () => html`<section class="s-part" aria-labelledby="runs"><h3 id="runs">${t('mycourse.review.runs')}</h3>
    <ul class="card s-rows s-classes" role="list">${runs.map(it => runRow(page, it))}</ul></section>`;
  const slideList =
    () => html`<section class="s-part" aria-labelledby="slides"><h3 id="slides">${t('mycourse.review.slides')}</h3>
    <ol class="s-slides" role="list">${slides.map(slide => html`<li class="card" tabindex="0">${slideContent(slide, i18n)}</li>`)}</ol></section>`;
  const questionList =
    () => html`<section class="s-part" aria-labelledby="asked"><h3 id="asked">${t('mycourse.review.questions')}</h3>
    <ol class="card s-rows s-classes s-asked" role="list">${questions.map(it => html`<li><div>${question(it, i18n)}</div></li>`)}</ol></section>`;
  return {
    template: () => html`${backLink(page, '')}
      <div class="s-heading"><h2>${titleOf(page, held)}</h2><p class="a-note">${dateText(held.opened, i18n)}</p></div>
      ${held.url ? answers() : nothing}${questions.length ? questionList() : nothing}${runs.length ? runList() : nothing}${slides.length ? slideList() : nothing}
      ${questions.length || runs.length || slides.length ? nothing : html`<p>${t('mycourse.review.none')}</p>`}`,
  };
}

/** The key is folded away, so that the student can think first. @param {Asked} asked @param {import('../../core/i18n.js').I18n} i18n */
function question(asked, i18n) {
  const q = inOwnLanguage(asked, i18n.lang());
  if (asked.url)
    return html`<a href=${asked.url}>${q.text}</a><span class="a-note">${i18n.t('mycourse.review.round')}</span>`;
  const key = () => html`<details><summary>${i18n.t('mycourse.review.key')}</summary>
    ${q.truth ? html`<p><strong>${inWords(q, q.truth)}</strong></p>` : nothing}${q.reveal ? html`<p>${q.reveal}</p>` : nothing}</details>`;
  return html`<p>${q.text}</p>${q.choices.length ? html`<ul>${q.choices.map(it => html`<li>${it}</li>`)}</ul>` : nothing}
    ${q.truth || q.reveal ? key() : nothing}`;
}
