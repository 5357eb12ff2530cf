/** The lead's controls for what students have typed, which others see only after its release. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @typedef {import('./lead.js').LeadView} LeadView */

/** Folded, because the lead's screen may be on the wall. @param {LeadView} view */
export function heldNames(view) {
  const {desk} = view;
  const {t} = desk.ctx.i18n;
  const held = desk.model.lead.roster.filter(p => p.held);
  if (!held.length) return nothing;
  const row = (/** @type {import('./wire.js').Person} */ {id, name}) => html`<li><span>${name}</span>
    <span class="k-does" role="group" aria-label=${name}>${view.button('class.roster.hide', () => desk.say('hide', {person: id, on: true}), 'quiet')}</span></li>`;
  return html`<details class="k-held"><summary>${t('class.held.names', {count: held.length})}</summary>
    <div class="k-row">${view.button('class.release.names', () => desk.say('release', {people: held.map(p => p.id)}))}</div>
    <ul class="k-written" role="list">${held.map(row)}</ul></details>`;
}

/** @param {LeadView} view @param {{id: number, released: boolean}} written */
export const releaseButton = (view, {id, released}) =>
  released
    ? view.button('class.free.hide', () => view.desk.say('withhold', {written: id}), 'quiet')
    : view.button('class.release', () => view.desk.say('release', {written: [id]}), 'small');

/** @param {LeadView} view */
export function moderationButton(view) {
  const on = !view.desk.model.everybody.moderates;
  return view.button(on ? 'class.moderate.on' : 'class.moderate.off', () => view.desk.say('moderate', {on}));
}
