/** How long an exam lasts: the choice before it, the link that presets it, and the warning before its end. */

import {html, render} from '../../../vendor/lit-html/lit-html.js';
import {addDialog, openDialog} from '../../core/dialog.js';
import {set} from '../../core/dom.js';

/** @import {I18n} from '../../types.js' */

export const USUAL_MINUTES = 20;
export const NO_LIMIT = 0;
export const EXTENSION_MINUTES = 5;
export const WARNING_MS = 2 * 60_000;
/** The minutes, by their name in a link: `/exam?time=1.5`. */
const CHOICES = new Map([
  ['1', USUAL_MINUTES],
  ['1.5', 1.5 * USUAL_MINUTES],
  ['2', 2 * USUAL_MINUTES],
  ['none', NO_LIMIT],
]);

export const chosenMinutes = () => CHOICES.get(new URLSearchParams(location.search).get('time') ?? '') ?? USUAL_MINUTES;

/** The choice is kept in the address, which can then be passed on. @param {string} name */
function choose(name) {
  const address = new URL(location.href);
  address.searchParams.set('time', name);
  history.replaceState(history.state, '', address);
}

/** @param {number} minutes @param {I18n} i18n */
export const allowedText = (minutes, {t}) =>
  t(minutes === NO_LIMIT ? 'exam.time.none' : 'exam.time.minutes', {minutes});

/** @param {I18n} i18n */
export function timeChoice({t}) {
  const option = (/** @type {[string, number]} */ [name, minutes]) =>
    html`<label><input type="radio" name="time" value=${name} ?checked=${minutes === chosenMinutes()} @change=${() => choose(name)}>
      ${t(`exam.time.${name.replace('.', '-')}`, {minutes})}</label>`;
  return html`<fieldset class="pr-time"><legend>${t('exam.time')}</legend>${[...CHOICES].map(option)}</fieldset>`;
}

/** A dialog, because somebody who magnifies the page sees neither the clock nor what stands beside it. */
export class TimeWarning {
  /** @param {I18n} i18n @param {() => void} extend */
  constructor(i18n, extend) {
    this.i18n = i18n;
    this.extend = extend;
    this.dialog = addDialog('card pr-warning');
    set(this.dialog, {'aria-labelledby': 'warning-title'});
    /** Each deadline is warned of once. */
    this.warnedOf = 0;
  }

  /** @param {number} deadline */
  open(deadline) {
    if (deadline === this.warnedOf) return;
    this.warnedOf = deadline;
    const {t} = this.i18n;
    render(
      html`<h2 id="warning-title">${t('exam.warning', {minutes: WARNING_MS / 60_000})}</h2>
        <p data-announce>${t('exam.warning.text')}</p>
        <div class="pr-tools"><button type="button" class="button primary" @click=${this.extend}>${t('exam.extend', {minutes: EXTENSION_MINUTES})}</button>
          <button type="button" class="button" @click=${() => this.close()}>${t('exam.warning.close')}</button></div>`,
      this.dialog,
    );
    openDialog(this.dialog);
  }

  close() {
    this.dialog.close();
  }
}
