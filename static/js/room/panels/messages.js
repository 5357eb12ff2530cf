/** The Messages tab: what is in flight, and what became of the latest ones. */

import {isOf} from '../../core/steps.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {keepsMessage, pastMessages} from './filters.js';
import {endpoints, moment} from '../../figure/format.js';
import {fieldList, messageHead, messageItem} from './messageitem.js';
import {whileVisible} from './visible.js';

/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('../../types.js').Shown} Shown */
/** @typedef {import('./filters.js').MessageFilter} MessageFilter */
/** @typedef {import('./filters.js').PastMessage} PastMessage */

const RECENT_EVENTS = 1200;
const RECENT_SHOWN = 60;
const FLIGHT_SHOWN = 120;

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountMessages(root, ctx) {
  root.classList.add('p-panel', 'p-messages-panel');
  /** @type {MessageFilter} */
  const filter = {type: '', node: ''};
  const draw = whileVisible(root, shown => {
    filter.services = ctx.playhead.services;
    if (shown.view) render([filters(ctx, shown, filter, () => draw()), messageLists(ctx, shown, filter)], root);
  });
  return {draw, everyFrame: true};
}

/** @param {Ctx} ctx @param {Shown} shown @param {MessageFilter} filter @param {() => void} again */
function filters(ctx, shown, filter, again) {
  const {t} = ctx.i18n;
  const shownOnes = Object.entries(ctx.store.services).filter(([service]) => isOf({service}, filter.services ?? []));
  const types = [...new Set(shownOnes.flatMap(([, service]) => service.messages))];
  const nodes = shown.view ? endpoints(shown.view) : [];
  const set = (/** @type {'type'|'node'} */ key) => (/** @type {any} */ e) => {
    filter[key] = e.target.value;
    again();
  };
  return html`<div class="p-filters">
    ${menu(t('panels.filter.type'), filter.type, types, t('panels.filter.anytype'), set('type'))}
    ${menu(t('panels.filter.node'), filter.node, nodes, t('panels.filter.anynode'), set('node'))}
  </div>`;
}

/** @param {string} label @param {string} value @param {string[]} values @param {string} any @param {(e: any) => void} change */
export function menu(label, value, values, any, change) {
  return html`<label class="p-field"><span class="p-hidden">${label}</span><select class="p-select" @change=${change}>
    <option value="" .selected=${value === ''}>${any}</option>
    ${values.map(v => html`<option value=${v} .selected=${v === value}>${v}</option>`)}</select></label>`;
}

/** @param {Ctx} ctx @param {Shown} shown @param {MessageFilter} filter */
function messageLists(ctx, shown, filter) {
  const {t} = ctx.i18n;
  const flying = Object.values(shown.view?.messages ?? {})
    .filter(m => keepsMessage(m, filter))
    .sort((a, b) => a.arrives - b.arrives || a.id - b.id);
  const events = ctx.store.range(Math.max(1, shown.seq - RECENT_EVENTS), shown.seq);
  const past = pastMessages(events, seq => ctx.store.event(seq), filter, RECENT_SHOWN);
  return html`<h3>${t('panels.messages.flight', {count: flying.length})}</h3>
    ${list(flying.slice(0, FLIGHT_SHOWN), m => messageItem(ctx, shown, m), t('panels.messages.noflight'))}
    ${flying.length > FLIGHT_SHOWN ? html`<p class="p-empty">${t('panels.more', {count: flying.length - FLIGHT_SHOWN})}</p>` : nothing}
    <h3>${t('panels.messages.recent')}</h3>
    ${list(past, m => pastItem(ctx, m), t('panels.messages.norecent'))}`;
}

/** @template {{id: number}} M @param {M[]} messages @param {(message: M) => unknown} item @param {string} none */
function list(messages, item, none) {
  if (!messages.length) return html`<p class="p-empty">${none}</p>`;
  return html`<ul class="p-messages" role="list">${repeat(messages, m => m.id, item)}</ul>`;
}

/** @param {Ctx} ctx @param {PastMessage} message */
function pastItem(ctx, message) {
  const {t} = ctx.i18n;
  const chosen = ctx.selection.get().message === message.id;
  const ended =
    message.end === 'deliver'
      ? t('panels.message.delivered', {time: moment(message.at)})
      : t('panels.message.dropped', {reason: t(`panels.reason.${message.reason}`)});
  const go = () => ctx.playhead.seek({seq: message.seq});
  return html`<li class="p-message past ${message.end} ${chosen ? 'chosen' : ''}">
    ${messageHead(ctx, message, chosen, ended)}
    ${
      chosen
        ? html`${fieldList(ctx, message)}<div class="p-actions">
      <button class="button small" @click=${go}>${t('panels.gothere')}</button></div>`
        : nothing
    }
  </li>`;
}
