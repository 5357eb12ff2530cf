/** What is made of a text that was not read whole. A board that may differ from it is answered only once it is confirmed,
 * edited or not. One that is known to differ is withheld. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Edited} from './types.js' */

export class Guess {
  /** @param {Omit<Edited, 'problem'>} reading @param {I18n} i18n */
  constructor({unread, quotes = [], objections = [], isTranscript = false, needsEdit = false}, i18n) {
    this.i18n = i18n;
    this.quotes = quotes;
    // An objection to half-read prose is about a board that nobody sees.
    this.objections = needsEdit && !quotes.length && unread.some(it => !it.onlyAsks) ? [] : objections;
    this.isWithheld = needsEdit;
    /** Whether an assistant has written the text. */
    this.isTranscript = isTranscript;
    this.isTicked = false;
    /** Whether the student vouches for the board: by the tick, or by entering it in place of a withheld one. */
    this.isConfirmed = false;
  }

  get reasons() {
    return this.objections.map(it => it[this.i18n.lang()]);
  }

  /** What the board may lack, in sentences for a screen reader. */
  get said() {
    const {t} = this.i18n;
    const unread = this.quotes.map(words => t('practice.said.pair', {name: t('practice.editor.unread'), words}));
    return [...unread, ...this.reasons];
  }

  /** It is folded beside the answer. */
  omissions() {
    const items = [
      ...this.quotes.map(it => html`<li><q>${it}</q></li>`),
      ...this.reasons.map(it => html`<li>${it}</li>`),
    ];
    if (!items.length || (this.isWithheld && this.isConfirmed)) return nothing;
    const title = this.i18n.t(`practice.editor.${this.isWithheld && this.quotes.length ? 'rewrite' : 'unread'}`);
    return html`<details class="pr-unread" ?open=${!this.isConfirmed}><summary>${title}</summary><ul>${items}</ul></details>`;
  }

  /** It takes a tick and a press, so that no single tap answers a wrong board. @param {() => void} changed @param {() => void} accept
   * @param {boolean} hasAnswer */
  confirmation(changed, accept, hasAnswer) {
    const {t} = this.i18n;
    const tick = (/** @type {{target: HTMLInputElement}} */ {target}) => {
      this.isTicked = target.checked;
      changed();
    };
    return html`${this.omissions()}
      <label><input type="checkbox" .checked=${this.isTicked} @change=${tick}> ${t('practice.editor.compared')}</label>
      <button type="button" class="button primary" ?disabled=${!this.isTicked || !hasAnswer} @click=${accept}>${t('practice.editor.accept')}</button>`;
  }
}
