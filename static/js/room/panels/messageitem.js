/** One message in flight, with what it carries and what may be done to it; for the inbox and the Messages tab. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {isObject, span, valueText} from '../../figure/format.js';
import {describe} from '../../figure/stage/sentences.js';

/** @import {Ctx, Message, Shown} from '../../types.js' */

/** Actions on a message, in the order in which they are offered. */
const OFFERED = ['deliver', 'hold', 'drop', 'delay', 'duplicate'];

/** How long a delay is, as the label of its button says it. */
const LABEL = {delay: '30 ms'};

/** @typedef {Pick<Message, 'id'|'src'|'dst'|'service'|'type'|'fields'>} Sent */

/** The disc that flies on the stage, small. @param {import('../../types.js').MessageLook} look */
export const discOf = look =>
  html`<span class="p-disc ${look.reply ? 'reply' : ''} m-${look.color}" aria-hidden="true">${
    look.reply ? (look.sign ?? (look.ok ? '+' : '−')) : look.tag
  }</span>`;

/** @param {Ctx} ctx @param {Sent} message */
export function fieldList(ctx, {service, fields}) {
  const entries = (/** @type {number} */ count) => ctx.i18n.t('panels.entries', {count});
  const shown = Object.entries(ctx.lenses.of(service).fields(fields) ?? {});
  if (!shown.length) return nothing;
  return html`<dl class="p-fields">${shown.map(
    ([key, value]) => html`<div><dt>${key}</dt><dd title=${titleOf(value)}>${valueText(value, entries)}</dd></div>`,
  )}</dl>`;
}

/** @param {any} value @returns {string} the whole of what a short form leaves out */
const titleOf = value => (Array.isArray(value) || isObject(value) ? JSON.stringify(value) : '');

/** @param {Ctx} ctx @param {Shown} shown @param {Message} message */
function stateText(ctx, shown, message) {
  const {t} = ctx.i18n;
  if (message.held) return t('panels.message.held');
  const left = message.arrives - shown.time;
  return left > 0 ? t('panels.message.arrives', {time: span(left)}) : t('panels.message.waiting');
}

/** @param {Ctx} ctx @param {Shown} shown @param {Message} message */
export function messageItem(ctx, shown, message) {
  const chosen = ctx.selection.get().message === message.id;
  return html`<li class="p-message ${chosen ? 'chosen' : ''} ${message.held ? 'held' : ''}">
    ${messageHead(ctx, message, chosen, stateText(ctx, shown, message))}
    <div class="p-message-body"><span class="p-aside">${describe(ctx, message)}</span>${ctx.playhead.mayDrive ? buttons(ctx, message, chosen) : nothing}</div>
    ${chosen ? fieldList(ctx, message) : nothing}
  </li>`;
}

/** The line that opens and closes it. @param {Ctx} ctx @param {Sent} message @param {boolean} chosen @param {string} when */
export function messageHead(ctx, message, chosen, when) {
  const look = ctx.lenses.of(message.service).message(/** @type {Message} */ (message));
  return html`<button class="p-message-head" aria-expanded=${chosen} @click=${() => ctx.selection.set({message: chosen ? 0 : message.id})}>
    ${discOf(look)}<b>${message.type}</b>
    <span class="p-route">${message.src} → ${message.dst}</span>
    <span class="p-spacer"></span><span class="p-when">${when}</span>
  </button>`;
}

/** @param {Ctx} ctx @param {Message} message @param {boolean} all */
function buttons(ctx, message, all) {
  const offered = OFFERED.slice(0, all ? OFFERED.length : 3);
  return html`<div class="p-actions">${offered.map(verb => actionButton(ctx, `message.${verb}`, message.id))}</div>`;
}

/** A button for an entry of the action registry; greyed with its reason where it would change nothing.
 * @param {Ctx} ctx @param {string} id @param {any} target */
function actionButton(ctx, id, target) {
  const action = ctx.actions.get(id);
  if (!action) return nothing;
  const able = action.enabled(ctx, target);
  const reason = able === true ? '' : ctx.i18n.t(able);
  const run = () => ctx.actions.run(id, target); // or it says why not
  return html`<button class="button small" aria-disabled=${able !== true} title=${reason} @click=${run}>${ctx.i18n.t(action.label, LABEL)}</button>`;
}
