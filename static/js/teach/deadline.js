/** The form with which a teacher gives one student a later deadline. */

import {html, nothing} from '../../vendor/lit-html/lit-html.js';
import {deadlineText} from '../core/dates.js';

const MINUTE_MS = 60_000;

/** A time as a `datetime-local` field holds it. @param {number} ms since 1970 */
export const localTime = ms => new Date(ms - new Date(ms).getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 16);

/** @param {{name: string, due: number}} student @param {number} common the deadline of the class
 * @param {(due: number) => unknown} save 0 takes the later deadline back @param {import('../types.js').Ctx['i18n']} i18n */
export function deadlineForm({name, due}, common, save, i18n) {
  const {t} = i18n;
  const submit = (/** @type {SubmitEvent} */ e) => {
    e.preventDefault();
    save(new Date(String(new FormData(/** @type {HTMLFormElement} */ (e.target)).get('due'))).getTime());
  };
  const earliest = localTime(Math.max(common, Date.now()));
  const isLater = due > common;
  return html`<form class="k-row k-deadline" @submit=${submit}>
    <label class="k-field"><span>${t('class.time.due', {name})}</span><input type="datetime-local" name="due" required min=${earliest} value=${isLater ? localTime(due) : earliest}></label>
    <button class="button" data-focus>${t('class.time.extend')}</button>
    ${isLater ? html`<button type="button" class="quiet" @click=${() => save(0)}>${t('class.time.common')}</button>` : nothing}
    <p class="k-note" data-announce>${isLater ? t('class.time.until', {name, day: deadlineText(due, i18n)}) : nothing}</p></form>`;
}
