/** Ways from a panel to an event. */

import {html} from '../../../vendor/lit-html/lit-html.js';

/** @import {Ctx} from '../../types.js' */

/** Selects it and shows its moment. @param {Ctx} ctx @param {number} seq */
export function goToEvent({selection, playhead}, seq) {
  selection.set({event: seq});
  playhead.seek({seq});
}

/** @param {Ctx} ctx @param {number} seq @param {string} [key] of its words */
export const eventLink = (ctx, seq, key = 'panels.event') =>
  html`<button class="p-link" @click=${() => goToEvent(ctx, seq)}>${ctx.i18n.t(key, {seq})}</button>`;
