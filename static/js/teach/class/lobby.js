/** The wall before the class begins: how to join, who is here, and a clock that waits. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {breakAddress, waysIn} from './waysin.js';
import {nameOf} from './model.js';

/** @import {Desk} from './desk.js' */

/** @param {Desk} desk */
export function lobby({ctx, join, model}) {
  const {t} = ctx.i18n;
  const {code, here, id, plan} = model.everybody;
  const more = here - model.arrived.length;
  return html`<section class="k-lobby" aria-labelledby="k-lobby">${waysIn({ctx, join, id}, 400)}
    <div class="k-way-in"><p class="k-address">${t('class.at')} <b>${breakAddress(join)}</b></p><h2 class="k-code" id="k-lobby" translate="no"><span class="hidden">${t('class.code')}</span>${code}</h2></div>
    <div class="k-arrived"><p class="k-people">${t('class.here', {count: here})}</p>
      <ul role="list">${model.arrived.map(person => html`<li>${nameOf(person, ctx.i18n)}</li>`)}${more > 0 ? html`<li class="k-number">+${more}</li>` : nothing}</ul></div>
    <p class="k-waits">${plan?.whole ? html`<b>${t('class.plan.time', {spent: '0:00', minutes: plan.whole})}</b> · ` : nothing}${t('class.begin.soon')}</p></section>`;
}
