/** What a screen reader hears of a lesson. All of it follows from a press of the learner, so all of it is a result. */

import {announce} from '../../core/announcer.js';

export class Voice {
  /** @param {import('../../types.js').Ctx['i18n']} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    /** The sentences on the card, all of which have been announced. @type {string[]} */ this.said = [];
    this.lang = i18n.lang();
  }

  /** Announces the sentences that are new on the card. A translation is not new. @param {string[]} sentences */
  update(sentences) {
    const lang = this.i18n.lang();
    if (lang === this.lang) for (const it of sentences) if (!this.said.includes(it)) announce(it);
    Object.assign(this, {said: sentences, lang});
  }

  /** The next update announces everything again. */
  forget() {
    this.said = [];
  }
}
