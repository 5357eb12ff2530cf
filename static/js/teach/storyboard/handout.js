/** Prints what the class sees. The teacher's notes are left out, and so are solutions, because challenges can be homework. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {h} from '../../core/dom.js';
import {cardContent, loadPictures, pictureAddress, pictured, stepsOf, translated} from './card.js';

/** @import {Board} from './types.js' */
/** @import {Card} from '../class/wire.js' */
/** @import {I18n} from '../../core/i18n.js' */

const UNPRINTED_PARTS = ['break', 'voices', 'practice', 'build'];
const UNPRINTED_SCREENS = ['title', 'solution', 'lead-up'];

/** The sentences and pictures after a vote answer it as well as its explanation does. @param {Card[]} step */
function withoutAnswer(step) {
  const vote = step.findIndex(it => it.kind === 'vote');
  if (vote < 0) return step;
  const challenges = step.slice(vote).filter(it => it.kind === 'challenge');
  return [...step.slice(0, vote + 1), ...challenges.map(it => ({...it, picture: ''}))];
}

/** @param {Board['parts'][number]} part @param {I18n} i18n @param {boolean} hasAnswers */
function partOf({kind, title, screens}, i18n, hasAnswers) {
  const printed = screens.filter(
    it => !it.isHidden && !UNPRINTED_SCREENS.includes(it.kind) && (it.kind !== 'reveal' || it.truth),
  );
  if (!printed.length || UNPRINTED_PARTS.includes(kind)) return nothing;
  const steps = stepsOf(printed).map(whole => {
    const step = hasAnswers ? whole : withoutAnswer(whole);
    const card = pictured(step);
    const picture = card
      ? html`<img class="sb-picture" alt="" data-src=${pictureAddress(card, i18n, 'light')}>`
      : nothing;
    return html`<div class="sb-step">${picture}<div>${step.map(it => cardContent(it, i18n))}</div></div>`;
  });
  return html`${kind === 'lesson' ? html`<h2>${translated(title, i18n)}</h2>` : nothing}${steps}`;
}

/** @param {Board} board @param {I18n} i18n @param {boolean} hasAnswers to the votes */
async function printHandout(board, i18n, hasAnswers) {
  const {plan, parts} = structuredClone(board); // or the sheet would take the elements of the slide that is shown
  removeHandout();
  const sheet = document.body.appendChild(h('article', {class: 'sb-handout'}));
  render(html`<h1>${translated(plan.title, i18n)}</h1>${parts.map(it => partOf(it, i18n, hasAnswers))}`, sheet);
  await loadPictures(sheet.querySelectorAll('img'));
  if (sheet.isConnected) print();
}

/** The button that prints, and its option. */
export class Handout {
  hasAnswers = false;
  isPrinting = false;

  /** @param {I18n} i18n @param {() => void} draw @param {() => Promise<Board|null>} load */
  constructor(i18n, draw, load) {
    this.i18n = i18n;
    this.draw = draw;
    this.load = load;
  }

  async print() {
    if (this.isPrinting) return;
    this.isPrinting = true;
    this.draw();
    const board = await this.load();
    if (board) await printHandout(board, this.i18n, this.hasAnswers);
    this.isPrinting = false;
    this.draw();
  }

  template() {
    const {t} = this.i18n;
    return html`<button type="button" class="button" @click=${() => this.print()}>${t(this.isPrinting ? 'storyboard.printing' : 'storyboard.print')}</button>
      <label class="fs-tick"><input type="checkbox" .checked=${this.hasAnswers} @change=${() => (this.hasAnswers = !this.hasAnswers)}> ${t('storyboard.answers')}</label>`;
  }
}

export const removeHandout = () => document.querySelector('.sb-handout')?.remove();
