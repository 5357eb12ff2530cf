/** Keeps a generated question within three lines on a phone, so that the picture keeps its room. Its circumstances fold first,
 * because the picture and the wall show them, and then its type shrinks. class.css draws the steps. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

const MAX_LINES = 3;
const STEPS = ['', 'folded', 'folded small', 'folded smaller'];

/** @param {HTMLElement} el */
const countLines = el => Math.round(el.offsetHeight / Number.parseFloat(getComputedStyle(el).lineHeight));

export class ShortQuestion {
  /** The id of the question whose circumstances the student has opened. */
  opened = '';

  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    addEventListener('resize', () => this.fit());
  }

  get isOpen() {
    return this.desk.model.question?.id === this.opened;
  }

  fit() {
    const {model, root} = this.desk;
    const heading = /** @type {HTMLElement|null} */ (root.querySelector('.k-asked .k-question'));
    if (!heading) return;
    for (const step of this.isOpen ? ['open'] : model.question?.isGenerated ? STEPS : ['']) {
      heading.dataset.fit = step;
      if (countLines(heading) <= MAX_LINES) return;
    }
  }

  /** The style sheet shows it only while something is folded, or has been opened. */
  button() {
    const {ctx, model} = this.desk;
    const {question} = model;
    if (!question?.isGenerated || question.phase === 'revealed') return nothing;
    const toggle = () => {
      this.opened = this.isOpen ? '' : question.id;
      this.desk.draw();
    };
    return html`<button type="button" class="button k-whole" aria-expanded=${String(this.isOpen)} @click=${toggle}>${ctx.i18n.t('class.question.whole')}</button>`;
  }
}
