/**
 * Did my write happen? One of four runs, of which only the client's side is seen until somebody has said what it can
 * know; then the curtain rises.
 */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {copies} from '../cap/soft.js';
import {Player} from '../../figure/player/player.js';

/** @typedef {import('../../figure/player/player.js').Shown} Shown */

const GUESSES = ['yes', 'no', 'unknown'];
const KEY = 'x';

export class Outcomes extends Player {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n @param {import('../../figure/player/player.js').Choice[]} choices */
  constructor(root, i18n, choices) {
    super(root, i18n, choices, () => shown => this.question(shown));
    this.guess = '';
    root.classList.add('f-blind', 'curtain');
  }

  /** @type {Player['open']} */
  open(run, ctx) {
    this.guess = '';
    this.root.classList.add('curtain');
    super.open(run, ctx);
  }

  /** It ends for the client with the second caption: the run waits there for the guess. */
  changed() {
    if (this.show?.isGoing && !this.guess && this.knowsOutcome) this.show.hold();
    else super.changed();
  }

  /** The line of time is behind the curtain, too. @param {number} ms */
  seek(ms) {
    if (this.guess) super.seek(ms);
  }

  toggle() {
    if (this.guess || !this.knowsOutcome) super.toggle();
  }

  /** @param {'next'|'back'|'skip'} type */
  press(type) {
    if (this.guess) super.press(type);
  }

  /** Whether the client knows all that it will. */
  get knowsOutcome() {
    return Boolean(this.show?.index);
  }

  /** @param {string} guess */
  answer(guess) {
    this.guess = guess;
    this.touched = true;
    this.root.classList.remove('curtain');
    this.show?.start();
  }

  /** @param {Shown} shown */
  question({view}) {
    const {t} = this.i18n;
    if (!this.knowsOutcome) return html`<p class="f-so">${t('foundations.outcomes.waiting')}</p>`;
    const state = view?.nodes.c1.services['client-quorum'].state;
    const outcome = state?.answers[0]?.outcome ?? 'time-out';
    if (!this.guess) {
      return html`<div class="f-so"><b>${t('foundations.outcomes.ask')}</b> <span class="f-row">${GUESSES.map(
        guess => html`<button type="button" class="button"
        @click=${() => this.answer(guess)}>${t(`foundations.outcomes.${guess}`)}</button>`,
      )}</span></div>`;
    }
    const right = outcome === 'ok' ? 'yes' : 'unknown';
    const [yours, answer] = [this.guess, right].map(it => t(`foundations.outcomes.${it}`));
    const holds = view
      ? copies(view, 'quorum', KEY)
          .filter(copy => copy.values.includes('7'))
          .map(copy => copy.node)
      : [];
    return html`<p class="f-so ${this.guess === right ? 'yes' : 'no'}" data-announce><b>${t(`foundations.outcomes.${this.guess === right ? 'right' : 'wrong'}`, {yours, answer})}</b>
      ${t(`foundations.outcomes.knows.${outcome}`)} ${t(holds.length ? 'foundations.outcomes.held' : 'foundations.outcomes.nowhere', {nodes: holds.join(this.i18n.comma)})}</p>`;
  }
}
