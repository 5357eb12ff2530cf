/** The header's tabs in a room: one for each service. ZooKeeper has two: ZAB's ring, and its tree. */

import {claimOnStage} from '../../core/claims.js';
import {button, h} from '../../core/dom.js';
import {WITH_TREE} from '../../core/showing.js';
import {serviceName, shortServiceName} from '../../core/words.js';
import {inHeader} from '../../pages/frame.js';

/** @import {Ctx} from '../../types.js' */
/** @typedef {{service: string, label: string, picture: string}} Tab */

/** The live room's services, in the order of the header's links (`TABS` in app/rendering/navigation.py).
 * The variant comes last, so that no tab moves when it appears. */
const OF_SITE = ['2pc', '3pc', 'paxos', 'raft', WITH_TREE, 'quorum', 'multi-paxos'];
/** Multi-Paxos is a variant of Paxos, and is reached from the *Show me…* menu of Paxos. It has a tab of its own only
 * while it is shown, or while *Details* is on. */
export const VARIANT = {service: 'multi-paxos', of: 'paxos'};

/** Whether the room runs every protocol that the site's header links to, so that its tabs replace those links.
 * @param {Ctx} ctx */
export const hasAllTabs = ({lenses}) => OF_SITE.every(name => lenses.names.includes(name));

export class LensTabs {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.root = h('div', {class: 'lens-tabs', role: 'group'});
    this.drawn = '';
  }

  /** @returns {Tab[]} */
  tabs() {
    const {ctx} = this;
    const {names} = ctx.lenses;
    return (hasAllTabs(ctx) ? [...new Set([...OF_SITE, ...names])] : names).flatMap(service => {
      const tab = {service, label: shortServiceName(ctx, service), picture: ''};
      if (service !== WITH_TREE) return [tab];
      return [names.includes('zab') ? tab : {...tab, label: 'ZAB'}, {service, label: 'Znodes', picture: 'tree'}];
    });
  }

  /** @param {string} service @param {string} picture */
  choose(service, picture) {
    const {story, actions, i18n, showing} = this.ctx;
    if (hasAllTabs(this.ctx) && this.ctx.takesTab?.(service, picture)) return;
    if (story?.awaitsAnswers) actions.notice(i18n.t('story.why.asking'));
    else showing.choose(service, picture);
  }

  /** @param {Tab} tab */
  button({service, label, picture}) {
    const {ctx} = this;
    const {showing, lenses, lens} = ctx;
    const isShown = showing.names.includes(service) && showing.picture === picture;
    const isVariant = hasAllTabs(ctx) && service === VARIANT.service;
    const look = `quiet lens-tab${isShown ? ' on' : ''}${isVariant ? ' variant' : ''}`;
    return button(look, () => this.choose(service, picture), [label], {
      'aria-pressed': String(isShown),
      'aria-current': isShown && service === lens.service ? 'true' : null,
      title: picture ? null : serviceName(ctx, service),
      onpointerenter: () => Promise.all([showing.fetch([service]), picture && lenses.loadTree(ctx)]),
    });
  }

  draw() {
    const {ctx, root} = this;
    const {lens, lenses, showing, i18n} = ctx;
    const key = [lens.service, ...lenses.names, '|', ...showing.names, showing.picture, i18n.lang()].join();
    if (key === this.drawn) return;
    this.drawn = key;
    const tabs = this.tabs();
    const focused = [...root.children].indexOf(document.activeElement);
    root.setAttribute('aria-label', i18n.t('stage.lenses'));
    const onlyName = h('span', {class: 'quiet lens-tab on'}, [serviceName(ctx, lens.service)]);
    root.replaceChildren(...(tabs.length > 1 ? tabs.map(tab => this.button(tab)) : [onlyName]));
    this.drawName();
    root.children[focused]?.focus();
    root.querySelector('.on')?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  }

  /** In a narrow window, the open tab's name opens the list of all. A claim's title comes before that name. */
  drawName() {
    const {ctx, root} = this;
    const {store, lens, i18n} = ctx;
    const open = root.querySelector('[aria-current]')?.textContent;
    const beside = [...root.querySelectorAll('button.on:not([aria-current])')].map(tab => tab.textContent);
    const title = claimOnStage(store) && store.room.title?.[i18n.lang()];
    const [first, ...others] = title
      ? [title, open ?? shortServiceName(ctx, lens.service)]
      : [open ?? root.firstChild.textContent, ...beside];
    inHeader('.top-name').replaceChildren(first, ...others.map(name => h('small', {}, [` · ${name}`])));
  }
}
