/** The main button on the teacher's page, which does the same as a presentation remote's forward key. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {DoubleTap} from '../../core/double-tap.js';
import {deskOffer} from './story-press.js';

export class MainButton {
  /** @param {import('./lead.js').LeadView} view */
  constructor(view) {
    this.view = view;
    this.guard = new DoubleTap(view.presses.say);
  }

  /** A press is also too late if the turn has changed since the button was drawn. @param {string} seen */
  press(seen) {
    const {view, guard} = this;
    const {turn} = deskOffer(view);
    if (guard.admits(turn, turn !== seen || undefined)) view.press('next');
    setTimeout(() => view.desk.draw(), guard.remainingMs('') + 20);
  }

  template() {
    const {key, params, turn} = deskOffer(this.view);
    if (!key) return html`<span class="k-no-next"></span>`; // or Back would grow under the finger
    return html`<button type="button" class="button primary" aria-disabled=${this.guard.remainingMs(turn) ? 'true' : nothing}
      @click=${() => this.press(turn)}>${this.view.desk.ctx.i18n.t(key, params)}</button>`;
  }
}
