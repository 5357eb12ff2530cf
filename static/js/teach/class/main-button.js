/** The desk's main button, which does what a clicker's forward key does. Like a room's forward button, it ignores a press that
 * comes just after it has changed its meaning, as when a crash turns *Back to the plan* into the offer of a vote. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {SETTLING_MS} from '../../figure/story/forward.js';

/** The label while it is not yet known what the next press does. */
const COMING = 'class.story.coming';
/** By label. All other labels mean “go on”, so quick presses through a lesson all count. @type {Record<string, string>} */
const MEANINGS = {
  'class.detour.lesson': 'return',
  'class.detour.plan': 'return',
  'class.live.back': 'return',
  'class.predict.ask': 'vote',
};

export class MainButton {
  /** @param {import('./lead.js').LeadView} view */
  constructor(view) {
    this.view = view;
    /** Empty until the button has had a label. */
    this.meaning = '';
    /** The wall time until which it ignores presses. */
    this.settlesAt = 0;
  }

  get isSettling() {
    return performance.now() < this.settlesAt;
  }

  /** @param {string} label the key of the button's text */
  noteMeaning(label) {
    if (!label || label === COMING) return;
    const meaning = MEANINGS[label] ?? 'go-on';
    if (this.meaning && meaning !== this.meaning) {
      this.settlesAt = performance.now() + SETTLING_MS;
      setTimeout(() => this.view.desk.draw(), SETTLING_MS + 20);
    }
    this.meaning = meaning;
  }

  press() {
    const {view} = this;
    this.noteMeaning(view.nextLabel); // it may have changed since the desk was drawn
    if (this.isSettling) view.desk.draw();
    else view.press('next');
  }

  template() {
    const {view} = this;
    const label = view.nextLabel;
    if (!label) return html`<span class="k-no-next"></span>`; // or Back would grow under the finger
    this.noteMeaning(label);
    const words = view.predicting?.wordsFor(label) ?? label;
    return view.button(words, () => this.press(), this.isSettling ? 'primary settling' : 'primary', label === COMING);
  }
}
