/** The list of the classes that were opened from a plan. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {dateText} from '../../core/dates.js';

/** @param {any[]} classes @param {import('../../types.js').Ctx['i18n']} i18n */
export function taughtClasses(classes, i18n) {
  const {t} = i18n;
  if (!classes.length) return nothing;
  const item = (/** @type {any} */ {code, ended, opened, students, title, url}) =>
    html`<li><a href=${url}>${title[i18n.lang()] || Object.values(title)[0]}</a>
      <span>${dateText(opened, i18n)} · ${t('taught.students', {count: students})} · ${code}${ended ? nothing : html` · <b>${t('taught.open')}</b>`}</span></li>`;
  return html`<section class="taught-classes" aria-labelledby="taught-title"><h3 id="taught-title">${t('taught.title')}</h3>
    <ul role="list" tabindex="0">${classes.map(item)}</ul></section>`;
}
