/** How students join, on the lead's page: the lobby until the class begins, and one line after that. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE, addressForOthers} from '../../core/base.js';
import {announce} from '../../core/announcer.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {nameOf} from './model.js';
import {storyboardButton} from './preview.js';
import {heldNames} from './moderation.js';
import {phoneHelp} from './phone-help.js';
import {isLocal, isPrivate, letPhonesIn} from './waysin.js';

/** @typedef {import('./lead.js').LeadView} LeadView */
/** @import {Desk} from './desk.js' */

const MAX_NAMES = 40;

/** All that the quiet desk has before the class begins. The private link is folded, because this screen may be on the wall.
 * @param {LeadView} view */
export function deskLobby(view) {
  const {desk, link} = view;
  const {i18n} = desk.ctx;
  const {t} = i18n;
  const {code, here, title} = desk.model.everybody;
  const privateLink = link.template();
  return html`<section class="card k-card k-top k-desk-lobby" aria-labelledby="k-lobby"><h2 id="k-lobby">${title[i18n.lang()] || Object.values(title)[0]}</h2>
      <p>${t('class.at')} <b>${desk.join}</b></p><p class="k-code" translate="no">${code}</p>${reach(desk)}
      <div class="k-row">${wayInButtons(view)}</div>${helpForPhones(view)}${view.clicker()}
      <p class="k-people"><b>${t('class.here', {count: here})}</b></p>${arrivals(desk)}${heldNames(view)}</section>
    <details class="k-lobby-more"><summary>${t('class.lobby.more')}</summary>${joinLink(view)}
      <p class="k-row">${storyboardButton(view)}${view.button('class.frame', () => view.share())}${privateLink === nothing ? view.button('class.link.new', () => link.renew()) : nothing}</p>
      ${privateLink}${view.roster.template()}</details>`;
}

/** The latest to join come first. @param {Desk} desk */
function arrivals({model}) {
  const present = model.lead.roster.filter(it => it.here && !it.hidden).sort((a, b) => b.number - a.number);
  const more = present.length - MAX_NAMES;
  return html`<ul class="k-names" role="list">${present.slice(0, MAX_NAMES).map(it => html`<li>${it.name}</li>`)}${more > 0 ? html`<li>+${more}</li>` : nothing}</ul>`;
}

/** @param {LeadView} view */
export function joining(view) {
  const {ctx, join, model} = view.desk;
  const {t} = ctx.i18n;
  const e = model.everybody;
  const code = html`<b class="k-code" translate="no">${e.code}</b>`;
  const address = html`<span>${t('class.at')} <b>${join}</b></span>`;
  const following = e.following < e.here ? ` · ${t('class.following', {count: e.following, of: e.here})}` : nothing;
  const people = html`<span class="k-people"><b>${t('class.here', {count: e.here})}</b>${following}</span>`;
  if (e.waits)
    return html`<section class="card k-card k-top"><p class="k-address">${address} ${code}</p><p>${people}</p>${waysIn(view)}
      <p class="k-note">${t('class.begin.text')}</p>${heldNames(view)}</section>`;
  return html`<details class="card k-card k-top"><summary>${code} ${people}</summary><p>${address}</p>${waysIn(view)}${heldNames(view)}</details>`;
}

/** @param {LeadView} view */
function waysIn(view) {
  return html`${reach(view.desk)}
    <div class="k-row">${wayInButtons(view)}${view.button('class.frame', () => view.share(), 'quiet')}</div>${helpForPhones(view)}${joinLink(view)}`;
}

/** @param {LeadView} view */
const helpForPhones = view => phoneHelp(view.desk, join => showNewAddress(view, join));

/** Who can reach this server. @param {Desk} desk */
function reach({ctx, join}) {
  const {t} = ctx.i18n;
  if (!isPrivate(join)) return html`<p>${t('class.at.public')}</p>`;
  return html`<p>${t(isLocal(join) ? 'class.at.local' : 'class.at.network')}</p>
    <p class="k-note">${t('class.at.remote')} <a href=${`${BASE}/manual/deployment`} target="_blank" rel="noopener">${t('class.at.remote.help')}</a></p>`;
}

/** @param {LeadView} view */
function wayInButtons(view) {
  const {desk} = view;
  return html`${isLocal(desk.join) ? view.button('class.network', () => letPhonesIn(desk, join => showNewAddress(view, join))) : nothing}
    <a class="button" href=${`${BASE}/class/${desk.id}/projector`} target="_blank" rel="noopener">${desk.ctx.i18n.t('class.projector')}</a>`;
}

/** @param {LeadView} view @param {string} join */
function showNewAddress({desk, link}, join) {
  desk.join = join;
  link.url &&= addressForOthers(location.pathname + new URL(link.url).hash);
  link.qr = '';
  announce(`${desk.ctx.i18n.t('class.at')} ${join}`);
  desk.draw();
}

/** The link for a chat. @param {LeadView} view */
export function joinLink(view) {
  const {ctx, id} = view.desk;
  const {t} = ctx.i18n;
  const link = addressForOthers(`${BASE}/join?id=${id}`);
  const copyLink = async (/** @type {any} */ e) => {
    const copied = await copy(link, e.target.parentElement.querySelector('input'));
    view.copyLabel = copied ? 'class.link.copied' : 'panels.copy.press';
    announce(t(view.copyLabel, {keys: COPY_KEYS}));
    view.desk.draw();
  };
  return html`<div class="k-row k-invite"><input readonly .value=${link} aria-label=${t('class.invite')} @focus=${(/** @type {any} */ e) => e.target.select()}>
      <button type="button" class="button" @click=${copyLink}>${t(view.copyLabel, {keys: COPY_KEYS})}</button></div>`;
}

/** Students who do not follow the lead: those who explore, and one who drives. @param {LeadView} view */
export function strays(view) {
  const {desk} = view;
  const {i18n} = desk.ctx;
  const {driver, following, here} = desk.model.everybody;
  if (!driver && following === here) return nothing;
  return html`<div class="k-row">${driver ? html`<span class="k-driver">${i18n.t('class.driver.other', {name: nameOf(driver, i18n)})}</span>${view.button('class.roster.take', () => desk.say('take-back'))}` : nothing}
    ${following < here ? view.button('class.back', () => desk.say('back')) : nothing}</div>`;
}
