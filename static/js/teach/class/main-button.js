/** The main button on the teacher's page, which does the same as a presentation remote's forward key. It ignores a
 * press that comes just after its meaning has changed, as when a crash turns *Back to the plan* into the offer of a
 * vote. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {SETTLING_MS} from '../../figure/story/forward.js';

/** The key of the button's label while it is not yet known what the next press will do. */
const COMING = 'class.story.coming';
/** The meaning of the button for each label key. All other labels mean “go on”, so that quick presses through a lesson
 * are not ignored when only the label changes.
 * @type {Record<string, string>} */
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
    /** What a press does now: a value of `MEANINGS`, or 'go-on'. It is '' until the button has had a label. */
    this.meaning = '';
    /** The time, as from `performance.now()`, until which the button ignores presses. */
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
