/** The small actions, each at its object: in a znode, beside a client, or with the servers. */

import {button, h, hide, set, text} from '../../core/dom.js';
import {doubleTapIn} from '../../core/double-tap.js';
import {stageWidth} from '../../core/widths.js';
import {SERVICE} from '../zookeeper-values.js';
import {GROUP, LOCK, SETTING, hasHerd, holderIn} from './invitations.js';
import {place} from './overflow.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Layout} from './types.js' */
/** @import {Model} from './model.js' */

/** Each stands in the znode `path`, or at the client that has the `claim`, in the `slot` that is counted from it.
 * @type {{name: string, path?: string, claim?: string, slot?: number}[]} */
const AT_OBJECTS = [
  {name: 'herd', path: LOCK},
  {name: 'release', claim: 'lock'},
  {name: 'crash-holder', claim: 'lock', slot: 1},
  {name: 'crash-master', claim: 'master'},
  {name: 'change', path: SETTING},
  {name: 'observe', path: GROUP},
];
/** They share one button, which has the first that is possible. A click on a server restarts it too, but only this heals. */
const AT_SERVERS = ['heal', 'restart', 'cut'];
const GAP_PX = 4;

/** @param {string} name */
const idOf = name => `invitation.${SERVICE}.tree-${name}`;

export class Buttons {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.guard = doubleTapIn(ctx);
    this.all = AT_OBJECTS.map(it => ({...it, width: 0, el: this.make('zt-action', () => it.name)}));
    this.el = h(
      'div',
      {class: 'zt-actions'},
      this.all.map(({el}) => el),
    );
    this.serverAction = '';
    this.atServers = this.make('chip zt-repair', () => this.serverAction);
  }

  /** No two presses have the same turn, because the button has a new object after each.
   * @param {string} look @param {() => string} name @returns {HTMLElement} */
  make(look, name) {
    const press = () => this.ctx.actions.run(idOf(name()));
    return button(look, e => this.guard.admits(Symbol(), e.detail > 1) && press(), [], {hidden: true});
  }

  /** Labels those that are possible, and returns the widths that znodes must leave for them. @param {number} em */
  update(em) {
    const {actions, i18n} = this.ctx;
    const isPossible = (/** @type {string} */ name) => actions.enabled(idOf(name)) === true;
    for (const it of this.all) {
      const [words, whole] = [`tree.action.${it.name}`, `invitation.tree-${it.name}`].map(key => i18n.t(key));
      it.width = isPossible(it.name) ? stageWidth(words, em) + (it.name === 'herd' ? 2.9 : 1) * em : 0;
      text(it.el, words);
      set(it.el, {'data-action': idOf(it.name), 'aria-label': whole, title: whole});
    }
    this.serverAction = AT_SERVERS.find(isPossible) ?? '';
    hide(this.atServers, !this.serverAction);
    set(this.atServers, {'data-action': idOf(this.serverAction)});
    if (this.serverAction) text(this.atServers, i18n.t(`invitation.tree-${this.serverAction}`));
    return Object.fromEntries(this.all.flatMap(({path, width}) => (path && width ? [[path, width]] : [])));
  }

  /** A narrow picture has no buttons for a crash, which a touch on the client does too. @param {Model} model @param {Layout} layout */
  draw(model, {rows, faces, top, bottom, right, em, isNarrow}) {
    for (const [i, {name, path, claim, slot, width, el}] of this.all.entries()) {
      const row = rows.find(it => it.path === path && it.y > top + 0.7 * em && it.y < bottom - 0.7 * em);
      const holder = claim && width && (!isNarrow || name === 'release') ? holderIn(model, claim) : undefined;
      const client = faces.find(it => it.machine === holder && it.home);
      const taken = slot ? this.all[i - 1].width + GAP_PX : 0;
      const left = client ? client.words.right + 0.6 * em + taken : 0;
      const isHidden = !width || !(row || client) || (left + width > right && name !== 'release');
      if (isHidden && el === document.activeElement) el.closest('.zt-sheet')?.querySelector('div')?.focus();
      hide(el, isHidden);
      if (row) place(el, {left: row.x + row.width - width - GAP_PX, top: row.y, width});
      if (client && (isNarrow || left + width > right)) place(el, {left: right - width, top: client.y - em, width});
      else if (client) place(el, {left, top: client.y, width});
      if (name === 'herd') set(el, {'aria-pressed': hasHerd(model)});
    }
  }
}
