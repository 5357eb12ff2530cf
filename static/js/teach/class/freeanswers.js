/** Free answers as the lead reads them: all, with what says the same put together, and what the wall shall not show hidden. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {Question} from './wire.js' */
/** @import {Desk} from './desk.js' */

/** @param {Desk} desk @param {Question} q the question with all that was answered */
export function freeAnswers(desk, q) {
  const {t} = desk.ctx.i18n;
  const counts = q.tallies.at(-1) ?? {};
  const {grouped = {}, covered = [], held = []} = q;
  const answers = Object.keys(counts);
  if (!answers.length) return nothing;
  const members = (/** @type {string} */ answer) => Object.keys(grouped).filter(value => grouped[value] === answer);
  const group = (/** @type {string} */ value, into = '') => desk.say('group', {value, into});
  const waiting = answers.filter(answer => held.includes(answer));
  /** @param {string} key @param {string[]} values */
  const release = (key, values) =>
    html`<button type="button" class="button" @click=${() => desk.say('release', {answers: values})}>${t(key, {count: values.length})}</button>`;
  /** @param {string} answer */
  const row = answer => {
    const off = covered.includes(answer);
    return html`<li class=${off ? 'off' : ''}><span class="k-who"><b class="k-number">${counts[answer]}</b> ${answer}
        ${members(answer).map(value => html`<button type="button" class="quiet" aria-label=${t('class.free.apart', {answer: value})} title=${t('class.free.apart', {answer: value})} @click=${() => group(value)}>${value} ×</button>`)}</span>
      <span class="k-does"><select aria-label=${t('class.free.with', {answer})} .value=${''} @change=${(
        /** @type {any} */ e,
      ) => {
        group(answer, e.target.value);
        e.target.value = '';
      }}>
          <option value="">${t('class.free.group')}</option>${answers.filter(other => other !== answer).map(other => html`<option value=${other}>${other}</option>`)}</select>
        ${waiting.includes(answer) ? release('class.release', [answer]) : nothing}
        <button type="button" class="button" aria-pressed=${String(off)} @click=${() => desk.say('cover', {value: answer, on: !off})}>${t(off ? 'class.free.show' : 'class.free.hide')}</button></span></li>`;
  };
  return html`${waiting.length > 1 ? html`<div class="k-row">${release('class.release.answers', waiting)}</div>` : nothing}
    <ul class="k-free" role="list" aria-label=${t('class.kind.text')}>${answers.map(row)}</ul>`;
}
