/** The panel's tabs: three that suit the protocol, the one that is open, and the rest under *More*. On small screens the panel is a sheet. */

import {button, h, hide, set, text} from '../../core/dom.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

const COMMON = ['node', 'logs', 'messages', 'code', 'laws', 'events', 'history', 'cost'];
/** Offered only while the service is on a stage. @type {Record<string, string[]>} */
const OWN = {zookeeper: ['znodes', 'shell', 'journey', 'sessions', 'watches', 'ports'], quorum: ['levels']};
const TABS = [...Object.values(OWN).flat(), ...COMMON];
const MAIN_TABS = 3;
const QUIET_TABS = 2;

export class Tabs {
  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    this.list = h('div', {role: 'tablist', class: 'tabs'});
    this.more = h('details', {class: 'tabs-more'}, [h('summary'), h('div', {class: 'card'})]);
    this.close = button('quiet plain panel-close', () => ctx.layers.toggle('panel', false), ['✕']);
    this.heading = h('h2', {class: 'hidden'});
    root.append(this.heading, h('div', {class: 'panel-head'}, [this.list, this.more, this.close]));
    /** @type {Record<string, {tab: any, entry: any, panel: any}>} */
    this.parts = Object.fromEntries(TABS.map(id => [id, this.make(id)]));
    this.list.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => this.tabKey(e));
    this.more.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => this.moreKey(e));
    closeWhenLeft(this.more, ctx.signal);
    ctx.selection.subscribe(s => {
      if (s.tab && s.tab !== this.shown) this.show(s.tab);
    });
    this.shown = '';
    this.show(ctx.layers.tab in this.parts ? ctx.layers.tab : COMMON[0]);
  }

  /** A tab, its entry under *More*, and its panel. @param {string} id */
  make(id) {
    const tab = h('button', {
      type: 'button',
      role: 'tab',
      id: `tab-${id}`,
      'aria-controls': `panel-${id}`,
      onclick: () => this.choose(id),
    });
    const entry = h('button', {type: 'button', class: 'quiet', 'data-tab': id, onclick: () => this.choose(id)});
    const panel = h('div', {
      role: 'tabpanel',
      id: `panel-${id}`,
      'aria-labelledby': `tab-${id}`,
      class: 'panel-body',
      tabindex: 0,
    });
    this.list.append(tab);
    this.more.lastChild.append(entry);
    this.root.append(panel);
    return {tab, entry, panel};
  }

  /** @param {string} id */
  panel(id) {
    return this.parts[id].panel;
  }

  /** @param {string} id */
  choose(id) {
    this.more.open = false;
    this.ctx.selection.set({tab: id});
    this.draw();
    this.parts[id].tab.focus();
  }

  /** @param {string} id */
  show(id) {
    if (!this.parts[id]) return;
    this.shown = id;
    for (const [name, {tab, panel}] of Object.entries(this.parts)) {
      tab.setAttribute('aria-selected', String(name === id));
      tab.tabIndex = name === id ? 0 : -1;
      panel.hidden = name !== id;
    }
    this.ctx.playhead.changed({selection: true});
  }

  /** @param {KeyboardEvent} e */
  tabKey(e) {
    const step = {ArrowRight: 1, ArrowLeft: -1}[e.key];
    const tabs = TABS.filter(id => !this.parts[id].tab.hidden);
    if (step) this.choose(neighbour(e, tabs, this.shown, step));
  }

  /** @param {KeyboardEvent} e */
  moreKey(e) {
    if (!this.more.open) return;
    const step = {ArrowDown: 1, ArrowUp: -1}[e.key];
    const entries = [...this.more.querySelectorAll('summary, button:not([hidden])')];
    if (step) neighbour(e, entries, e.target, step).focus();
  }

  /** The protocol's own tabs, then the node, the logs if it has any, its messages, and its code. */
  mainTabs() {
    const {lens, playhead, layers} = this.ctx;
    const hasLog = Object.values(playhead.shown.view?.nodes ?? {}).some(({services}) => {
      const state = services[lens.service]?.state;
      return state && lens.entries(state);
    });
    const tabs = [...(OWN[lens.service] ?? []), 'node', ...(hasLog ? ['logs'] : []), 'messages', 'code'];
    return tabs.slice(0, layers.isFolded ? QUIET_TABS : MAIN_TABS);
  }

  draw() {
    const {showing, selection, i18n} = this.ctx;
    const offered = [...showing.names.flatMap((/** @type {string} */ name) => OWN[name] ?? []), ...COMMON];
    if (!offered.includes(this.shown)) selection.set({tab: COMMON[0]});
    const inBar = [...this.mainTabs(), this.shown];
    for (const [id, {tab, entry}] of Object.entries(this.parts)) {
      hide(tab, !inBar.includes(id));
      hide(entry, inBar.includes(id) || !offered.includes(id));
      for (const el of [tab, entry]) text(el, i18n.t(`stage.tab.${id}`));
    }
    text(this.more.firstChild, i18n.t('stage.tabs.more'));
    text(this.heading, i18n.t('stage.tabs'));
    set(this.list, {'aria-label': i18n.t('stage.tabs')});
    set(this.close, {'aria-label': i18n.t('stage.close')});
  }
}

/** Closes it on Escape, and when a touch or the focus goes elsewhere. @param {HTMLElement} details @param {AbortSignal} [signal] */
export function closeWhenLeft(details, signal) {
  const close = (/** @type {Event} */ e) => {
    if (!details.contains(/** @type {Node} */ (e.target))) details.removeAttribute('open');
  };
  for (const type of ['pointerdown', 'keyup']) document.addEventListener(type, close, {signal});
  details.addEventListener('keydown', e => {
    if (e.key !== 'Escape' || !details.hasAttribute('open')) return;
    e.stopPropagation();
    details.removeAttribute('open');
    details.querySelector('summary')?.focus();
  });
}

/** Handles an arrow key: the item before or after this one, in a circle.
 * @template T @param {KeyboardEvent} e @param {T[]} items @param {any} current @param {number} step */
function neighbour(e, items, current, step) {
  e.preventDefault();
  e.stopPropagation();
  return items[(items.indexOf(current) + step + items.length) % items.length];
}
