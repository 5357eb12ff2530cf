/** What the lead can do about one student, in the open row of the roster. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {deadlineForm} from '../deadline.js';
import {mergeForm} from './merge.js';
import {timeField} from './moretime.js';
import {SeatLink} from './seatlink.js';

/** @param {import('./lead.js').LeadView} view @param {import('./wire.js').Person} p */
export function aboutPerson(view, p) {
  const {desk} = view;
  const {i18n} = desk.ctx;
  const {t} = i18n;
  const {ended, until} = desk.model.everybody;
  const {assistant} = document.body.dataset;
  view.seatLink ??= new SeatLink(desk, `students/${p.id}/link`);
  const say = (/** @type {string} */ event, fields = {}) => desk.say(event, {person: p.id, ...fields});
  const rename = async (/** @type {Event} */ e) => {
    e.preventDefault();
    const name = String(new FormData(/** @type {HTMLFormElement} */ (e.target)).get('name') ?? '');
    if (await say('rename', {name})) view.toggle('');
  };
  const give = p.here && !ended ? view.button('class.roster.give', () => say('hand-over')) : nothing;
  const isHidden = p.hidden || p.held;
  const deadline = until ? deadlineForm(p, until, due => say('extend', {due}), i18n) : nothing;
  return html`<div class="k-about">${view.drives(p) ? view.button('class.roster.take', () => desk.say('take-back')) : give}
    <form class="k-row" @submit=${rename}><input name="name" maxlength="24" required .value=${p.name} aria-label=${t('class.name')}><button class="button">${t('class.roster.rename')}</button></form>
    ${ended ? deadline : timeField(desk, p)}
    <div class="k-row">${ended ? nothing : view.button(isHidden ? 'class.roster.show' : 'class.roster.hide', () => say('hide', {on: !isHidden}))}
      ${assistant ? nothing : view.button('class.roster.remove', () => say('remove'))}</div>
    ${assistant ? nothing : [view.seatLink.template('class.roster.link'), mergeForm(view, p)]}</div>`;
}
