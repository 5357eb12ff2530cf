/** The help sheet: the grammar of the picture, drawn; and everything that a person can do, with its key. */

import {bodyOf} from '../../core/events.js';
import {BASE} from '../../core/base.js';
import {addDialog, openDialog} from '../../core/dialog.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {serviceName} from '../../core/words.js';
import {legend} from '../panels/legend.js';
import {discOf} from '../panels/messageitem.js';
import {messageOf} from '../../core/reduce.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** @param {Ctx} ctx */
export function mountHelp(ctx) {
  const dialog = addDialog('p-help');
  const close = () => dialog.close();
  const show = () => render(sheet(ctx, close), dialog);
  const draw = () => {
    if (dialog.open) show();
  };
  const open = async () => {
    await Promise.all(['help', 'pages', 'access'].map(texts => ctx.i18n.more(texts).catch(() => {}))); // offline, the keys are better than nothing
    show();
    dialog.setAttribute('aria-label', ctx.i18n.t('help.title'));
    dialog.setAttribute('aria-describedby', 'help-lead'); // without a description, Orca reads the whole sheet in one breath
    openDialog(dialog);
    dialog.scrollTop = 0;
  };
  return {dialog, draw, toggle: () => (dialog.open ? close() : open())};
}

/** @param {Ctx} ctx @param {() => void} close */
function sheet(ctx, close) {
  const {t} = ctx.i18n;
  return html`<header><h2>${t('help.title')}</h2>
      <button class="button small" @click=${close} aria-label=${t('panels.close')}>✕</button></header>
    <p class="p-help-lead" id="help-lead">${t('help.lead')}</p>
    <p><button type="button" class="button small" aria-haspopup="dialog" @click=${() => ctx.dialogs.access()}>${t('actions.access')}</button></p>
    <section aria-label=${t('help.picture')}><h3>${t('help.picture')}</h3>
      <dl class="p-grammar">${legend().map(
        ([key, drawing]) => html`<div><dt>${drawing}<b>${t(`help.${key}`)}</b> </dt>
        <dd>${t(`help.${key}.text`)}</dd></div>`,
      )}</dl>
      <p>${t('help.board')}</p></section>
    ${document.getElementById('invitations') ? html`<p>${t('help.deeper')}</p>` : nothing}
    ${otherPages(ctx)}${toNumbers(ctx)}
    ${kinds(ctx)}
    <section aria-label=${t('help.keys')}><h3>${t('help.keys')}</h3>
      <dl class="p-keys">${ctx.actions
        .list()
        .filter(a => a.shortcut)
        .map(a => keyRow(a.shortcut ?? '', t(a.label)))}
        ${EXTRA.map(([keys, label]) => keyRow(keys, t(label)))}</dl>
      <p>${t('access.mode')} ${ctx.hands && ctx.layers.isFolded ? t('access.experiment') : nothing}</p></section>
    <section aria-label=${t('help.pointer')}><h3>${t('help.pointer')}</h3>
      <ul class="p-pointer">${['click', 'menu', 'message', 'drag', 'past'].map(key => html`<li>${t(`help.pointer.${key}`)}</li>`)}</ul></section>`;
}

/** The other pages, as the top of each of them names them. @param {Ctx} ctx */
function otherPages({i18n: {t}}) {
  const pages = (document.body.dataset.pages ?? '')
    .split(' ')
    .filter(Boolean)
    .map(page => page.split(/=(.*)/));
  return html`<nav class="p-help-more" aria-label=${t('pages.nav')}>${pages.map(([name, address]) => html`<a href=${BASE + address}>${t(`pages.nav.${name}`)}</a> `)}</nav>`;
}

/** Where a quorum store runs, its numbers can be tried out on it. @param {Ctx} ctx */
const toNumbers = ctx =>
  ctx.lenses.made.has('quorum') && ctx.lens.service !== 'quorum' && ctx.layers?.hasQuiet
    ? html`<p><a href="?show=quorum">${ctx.i18n.t('panels.numbers')}</a></p>`
    : nothing;

/** The messages of the protocol on stage, each as the last one of its kind looked. @param {Ctx} ctx */
function kinds(ctx) {
  const {store, lens, playhead, i18n} = ctx;
  const seen = new Map(
    store
      .range(Math.max(1, playhead.shown.seq - RECENT), playhead.shown.seq)
      .filter(e => e.kind === 'send')
      .map(e => [bodyOf.send(e).type, messageOf(e)]),
  );
  const {families = {}} = lens.described;
  const look = (/** @type {string} */ type) => lens.message(/** @type {any} */ (seen.get(type) ?? {type, fields: {}}));
  const title = i18n.t('help.messages', {protocol: serviceName(ctx, lens.service)});
  return html`<section aria-label=${title}><h3>${title}</h3>
    <ul class="p-kinds" role="list">${Object.keys(families).map(type => html`<li>${discOf(look(type))}${type}</li>`)}</ul></section>`;
}

/** So many events are looked through for messages of each kind. */
const RECENT = 2000;

/** Keys that belong to one place on the page. @type {[string, string][]} */
const EXTRA = [
  ['W Alt+W', 'actions.situation'],
  ['/', 'actions.search'],
  ['+ −', 'help.key.zoom'],
  ['[ ]', 'help.key.pan'],
  ['0', 'help.key.follow'],
];

/** @param {string} keys @param {string} words */
function keyRow(keys, words) {
  const caps = keys.split(' ').map(key => (key === '–' ? ' – ' : html`<kbd>${key}</kbd> `));
  return html`<div><dt>${caps}</dt><dd>${words}</dd></div>`;
}
