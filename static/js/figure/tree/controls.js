/** A room's controls around the tree: whose copy it is, how the servers agreed, the search, the shell, and the actions. */

import {button, h, hide, replace, set, text} from '../../core/dom.js';
import {holdKeys} from '../../core/fields.js';
import {Address} from './address.js';
import {browsingOf} from './browsing.js';
import {Buttons} from './buttons.js';
import {clientsIn} from './clients.js';
import {Search} from './search.js';
import {pathsOf} from './znodes.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Model} from './model.js' */

/** The zxid of the latest transaction that has changed the tree, or 0. @param {Model} model */
function lastWrite({tree}) {
  let version = tree;
  while (version.previous && !pathsOf(version.body ?? {}).length) version = version.previous;
  if (!version.znodes) return version.zxid;
  return [...version.znodes.values()].reduce((last, {mzxid, pzxid}) => Math.max(last, mzxid, pzxid), 0);
}

/** Keys are kept for a panel that is still loading for no longer than this. */
const PANEL_LOADS_MS = 15_000;

/** The shell's prompt as soon as it is drawn, or null. @returns {Promise<HTMLInputElement|null>} */
const shellField = () =>
  new Promise(resolve => {
    const find = () => /** @type {HTMLInputElement|null} */ (document.getElementById('z-line'));
    const finish = () => {
      changes.disconnect();
      resolve(find());
    };
    const changes = new MutationObserver(() => find() && finish());
    changes.observe(document.body, {childList: true, subtree: true});
    if (find()) finish();
    else setTimeout(finish, PANEL_LOADS_MS);
  });

/** Into the form for a new znode, if it is open. @param {string} name */
function typeName(name) {
  const field = /** @type {HTMLInputElement|null} */ (document.querySelector('.z-form[open] input[data-focus]'));
  if (!field || !name) return;
  field.focus();
  field.value = name;
  field.dispatchEvent(new Event('input'));
}

export class Controls {
  /** @param {HTMLElement} root @param {HTMLElement} sheet which has the drawing @param {Ctx} ctx */
  constructor(root, sheet, ctx) {
    this.ctx = ctx;
    this.root = root;
    /** @type {Model|null} */ this.model = null;
    this.copy = h('select', {class: 'zt-copy', onchange: () => ctx.selection.set({copy: this.copy.value})});
    this.agreed = button('quiet zt-agreed', () => this.showAgreement());
    this.buttons = new Buttons(ctx);
    this.search = new Search(ctx);
    this.address = new Address(ctx, () => this.open('ports'));
    this.servers = h('div', {class: 'zt-servers'}, [this.copy, this.agreed, this.buttons.atServers]);
    this.shell = button('chip', () => this.openShell(), [], {'data-opens': 'shell'});
    this.tools = button('chip', () => this.openTools(), [], {'data-opens': 'znodes'});
    this.create = button('chip zt-create', () => this.openNewZnode());
    this.order = button('chip zt-order', () => this.toggleOrder());
    const panels = h('div', {class: 'zt-panels'}, [this.create, this.shell, this.tools]);
    sheet.append(this.buttons.el, this.servers);
    root.append(h('div', {class: 'zt-bar'}, [this.search.el, this.order, panels, this.address.el]));
  }

  /** @param {{model: Model, layout: import('./types.js').Layout}} drawn @param {boolean} isLoading */
  draw({model, layout}, isLoading) {
    const {i18n, selection} = this.ctx;
    const {t} = i18n;
    const ids = Object.keys(layout.seats);
    if (model.tree !== this.model?.tree) hide(this.agreed, !lastWrite(model) || Boolean(document.body.dataset.seat));
    if (model.isCopy && !this.model?.isCopy) this.warnOfCopiedClients(model);
    this.model = model;
    set(this.root, {
      'data-narrow': layout.isStacked || layout.height < 18 * layout.em,
      'aria-busy': isLoading,
      'data-loading': t('tree.loading'),
    });
    this.root.style.setProperty('--zt-left', `${layout.left}px`);
    this.root.style.setProperty('--zt-type', `${layout.type}px`);
    this.root.style.setProperty('--zt-em', `${layout.em}px`);
    replace(this.copy, `${ids} ${i18n.lang()}`, () => [
      h('option', {value: ''}, [t('tree.copy.all', {count: ids.length})]),
      ...ids.map(id => h('option', {value: id}, [t('tree.copy.one', {server: id})])),
    ]);
    const {copy = ''} = selection.get();
    if (this.copy.value !== copy) this.copy.value = copy;
    set(this.copy, {'aria-label': t('tree.copy')});
    text(this.agreed, t('tree.agreed'));
    text(this.order, t('tree.order'));
    set(this.order, {title: t('tree.order.text'), 'aria-pressed': browsingOf(this.ctx).folds.isByName});
    text(this.create, t('tree.create'));
    text(this.shell, t('stage.tab.shell'));
    text(this.tools, t('tree.tools'));
    this.search.draw();
    this.address.draw();
    this.buttons.draw(model, layout);
  }

  /** Otherwise a visitor would look for the copy's notifications in their program. @param {Model} model */
  warnOfCopiedClients(model) {
    const {actions, i18n} = this.ctx;
    const who = clientsIn(model).flatMap(({name, belief}) => (belief === 'copied' ? name : []));
    if (who.length) actions.notice(i18n.t('tree.copied', {who}));
  }

  async openNewZnode() {
    const browsing = browsingOf(this.ctx);
    if (browsing.onNewZnodeForm) return this.open('znodes');
    const release = holdKeys();
    await new Promise(resolve => {
      Object.assign(browsing, {hasTools: false, onNewZnodeForm: resolve});
      this.open('znodes').catch(resolve);
      setTimeout(resolve, PANEL_LOADS_MS);
    });
    typeName(release());
  }

  toggleOrder() {
    browsingOf(this.ctx).folds.toggleOrder();
    this.ctx.playhead.changed({selection: true});
  }

  openTools() {
    browsingOf(this.ctx).hasTools = true;
    this.open('znodes');
  }

  /** @param {string} tab */
  async open(tab) {
    this.ctx.selection.set({tab});
    await this.ctx.layers.toggle('panel', true);
  }

  async openShell() {
    const release = holdKeys('\n');
    const field = await this.open('shell').then(shellField, () => null);
    const typed = release();
    field?.focus();
    if (!field) return;
    for (const [i, line] of typed.split('\n').entries()) {
      if (i) field.form?.requestSubmit();
      field.value += line;
    }
  }

  async showAgreement() {
    const {ctx, model} = this;
    const loaded = await import('./agreement.js').catch(() => null);
    if (loaded && model) await loaded.showAgreement(ctx, lastWrite(model));
    else ctx.actions.notice(ctx.i18n.t('actions.why.offline'));
  }
}
