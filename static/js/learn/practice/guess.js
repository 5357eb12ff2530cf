/** A board that may differ from the text which filled it. Edited or not, it is answered only once it is confirmed. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Edited} from './types.js' */

/** Stands between the pieces of a line that were not read. */
const GAP = ' … ';

/** What is left of each line, in the order of the text. @param {Edited['unread']} unread @param {string} text */
function quotesOf(unread, text) {
  const left = unread.filter(it => !it.onlyAsks);
  return [...new Set(left.map(it => it.line))]
    .sort((a, b) => a - b)
    .map(number => {
      const line = text.split('\n')[number - 1] ?? '';
      const pieces = left.filter(it => it.line === number).flatMap(it => it.words.split(GAP));
      return pieces.sort((a, b) => line.indexOf(a) - line.indexOf(b)).join(GAP);
    });
}

export class Guess {
  /** @param {Pick<Edited, 'unread'|'objections'|'isTranscript'>} reading @param {string} text @param {I18n} i18n */
  constructor({unread, objections = [], isTranscript = false}, text, i18n) {
    this.i18n = i18n;
    this.quotes = quotesOf(unread, text);
    this.objections = objections;
    /** Whether an assistant has written the text. */
    this.isTranscript = isTranscript;
    this.isTicked = false;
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
    if (!items.length) return nothing;
    return html`<details class="pr-unread" ?open=${!this.isConfirmed}><summary>${this.i18n.t('practice.editor.unread')}</summary><ul>${items}</ul></details>`;
  }

  /** It takes a tick and a press, so that no single tap answers a wrong board. @param {() => void} changed @param {() => void} accept */
  confirmation(changed, accept) {
    const {t} = this.i18n;
    const tick = (/** @type {{target: HTMLInputElement}} */ {target}) => {
      this.isTicked = target.checked;
      changed();
    };
    return html`${this.omissions()}
      <label><input type="checkbox" .checked=${this.isTicked} @change=${tick}> ${t('practice.editor.compared')}</label>
      <button type="button" class="button primary" ?disabled=${!this.isTicked} @click=${accept}>${t('practice.editor.accept')}</button>`;
  }
}
