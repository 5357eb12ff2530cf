/** The controls that lead to what is out of sight: the rows beyond each edge, and the clients that have no seat. */

import {button, h, hide, replace, set, text} from '../../core/dom.js';
import {FEW_CHILDREN, rowNumberAt} from './listing.js';
import {nameOfSession} from './model.js';
import {indexOf} from './rows.js';
import {elided} from './spelling.js';
import {znodesOf} from './znodes.js';

/** @import {Layout} from './types.js' */
/** @import {Model} from './model.js' */

const MAX_PARENT_CHARS = 16;

/** @param {HTMLElement} el @param {Record<string, number>} lengths in px */
export function place(el, lengths) {
  for (const [name, px] of Object.entries(lengths)) el.style.setProperty(name, `${px.toFixed(1)}px`);
}

export class Overflow {
  /** @param {HTMLElement} sheet @param {import('./scroller.js').Scroller} scroller */
  constructor(sheet, scroller) {
    this.scroller = scroller;
    /** @type {Model|null} */ this.model = null;
    /** The large folder of the first row in sight, or ''. */ this.parent = '';
    this.above = button('zt-edge', () => this.scrollUp(), [], {tabindex: -1});
    this.below = button('zt-edge', () => this.scrollBy(1), [], {tabindex: -1});
    this.clients = h('select', {class: 'zt-unseated', onchange: () => this.showClient(this.clients.value)});
    this.el = sheet.appendChild(h('div', {}, [this.above, this.below, this.clients]));
  }

  /** @param {Model} model @param {Layout} layout */
  draw(model, layout) {
    const {listing, scrollTop, ctx} = this.scroller;
    const {t} = ctx.i18n;
    const {top, bottom, right, height, em, side, hasSide, moreClients} = layout;
    const edge = hasSide ? right - em : right - 7 * em;
    const [first, last] = [em, bottom - top - em].map(y => rowNumberAt(listing, (scrollTop + y) / em));
    const below = listing.rows.length - 1 - last;
    const row = listing.rows[first];
    const isInFolder = row.siblings > FEW_CHILDREN && row.above !== '/' && row.place > 1;
    Object.assign(this, {model, parent: isInFolder ? row.above : ''});
    const inFolder = {count: row.place - 1, path: elided(row.above, MAX_PARENT_CHARS)};
    text(this.above, `↑ ${isInFolder ? t('tree.rows.more.in', inFolder) : t('tree.rows.more', {count: first})}`);
    text(this.below, `↓ ${t('tree.rows.more', {count: below})}`);
    hide(this.above, !first);
    hide(this.below, !below);
    hide(this.clients, !moreClients.length);
    place(this.above, {left: edge, top: Math.max(top, 0.8 * em)});
    place(this.below, {left: edge, top: bottom + 0.7 * em});
    place(this.clients, {
      left: hasSide ? side.right + em : right,
      top: hasSide ? height - 1.35 * em : bottom + 0.7 * em,
    });
    set(this.clients, {'aria-label': t('tree.clients.show')});
    const label = hasSide ? `+${moreClients.length}` : t('tree.clients.more', {count: moreClients.length});
    replace(this.clients, `${moreClients} ${label}`, () => [
      h('option', {value: ''}, [label]),
      ...moreClients.map(name => h('option', {value: name}, [name])),
    ]);
  }

  /** @param {number} pages */
  scrollBy(pages) {
    const {el} = this.scroller;
    this.scroller.hold();
    el.scrollTop += 0.8 * pages * el.clientHeight;
  }

  scrollUp() {
    if (!this.parent) this.scrollBy(-1);
    else this.show([this.parent]);
  }

  /** Seats a client, and goes to what it owns or watches. @param {string} name */
  showClient(name) {
    const {model} = this;
    if (!model || !name) return;
    const owned = [...indexOf(znodesOf(model.tree)).owners].map(([session, path]) => ({session, path}));
    const link = [...owned, ...model.watches].find(({session}) => nameOfSession(model, session) === name);
    this.scroller.browsing.pinned = name;
    this.show([link?.path ?? '/']);
  }

  /** @param {string[]} paths */
  show(paths) {
    this.scroller.hold();
    this.scroller.browsing.reveal(paths);
    this.scroller.host.redraw();
  }
}
