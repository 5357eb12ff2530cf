/** What students ask and the lead has released: all can read it, without names, and vote for what they want answered. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {Written} from './wire.js' */
/** @import {Desk} from './desk.js' */

/** On a wall there is room for so many. */
const MOST = 6;

/** @param {Desk} desk @param {(question: Written) => any} [beside] what stands beside each @param {number} [most] */
export function voices(desk, beside = ({votes}) => html`<b class="k-number">${votes}</b>`, most = Infinity) {
  const {model, ctx} = desk;
  const {shared, plan, moderates} = model.everybody;
  if (!shared) return nothing;
  const {t} = ctx.i18n;
  const text = plan?.kind === 'voices' && (plan.text[ctx.i18n.lang()] || Object.values(plan.text)[0]);
  return html`<section class="card k-card k-voices" aria-labelledby="k-voices"><h2 id="k-voices">${t('class.voices')}</h2>${text ? html`<p class="k-note">${text}</p>` : nothing}
    ${
      shared.length
        ? html`<ol class="k-written" role="list">${shared.slice(0, most).map(q => html`<li><span>${q.text}</span> ${beside(q)}</li>`)}</ol>`
        : html`<p class="k-note">${t(moderates ? 'class.voices.moderated' : 'class.voices.none')}</p>`
    }</section>`;
}

/** @param {Desk} desk */
export const voicesOnWall = desk => voices(desk, undefined, MOST);

/** A student's own vote. @param {Desk} desk */
export function voicesToVote(desk) {
  const {model, ctx} = desk;
  const wants = new Set(model.you?.wants);
  return voices(
    desk,
    ({
      id,
      text,
      votes,
    }) => html`<button type="button" class="button" aria-pressed=${String(wants.has(id))} aria-label="${ctx.i18n.t('class.voices.vote', {count: votes})} · ${text}"
    @click=${() => desk.say('vote', {written: id, on: !wants.has(id)})}>▲ ${votes}</button>`,
  );
}
