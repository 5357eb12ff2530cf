/**
 * The little menu beside whatever was clicked: the thing's name, what it says, and the few actions that people mostly want;
 * *More* has the rest. An action that would change nothing is greyed and says why. Arrow keys move, Escape closes.
 */

import {button, h} from '../../core/dom.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** Where the thing is that was clicked, and how far from it the menu keeps. @typedef {{x: number, y: number, away?: number}} Spot */
/** @typedef {{id: string, target: any, label?: string, params?: any, row?: string}} Entry entries of one `row` share a line */
/** @typedef {{title: string, note?: string, entries: Entry[], more?: Entry[], body?: Node[], asks?: boolean}} Content
 * `more` comes when it is asked for; `asks`: the body is a form for a request */

/** A student who only watches may do all of it in a branch of their own. @type {Entry} */
const FORK = {id: 'branch.fork', target: undefined};

/** A title and two entries. */
const LEAST_SHEET_PX = 170;

export class Menu {
  /** @param {HTMLElement} root the stage @param {Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    /** @type {HTMLElement|null} */ this.el = null;
    /** @type {{entry: Entry, el: any, why: any}[]} */ this.items = [];
    document.addEventListener(
      'pointerdown',
      e => {
        if (!root.contains(/** @type {Node} */ (e.target))) this.close();
      },
      {signal: ctx.signal},
    );
  }

  /** @param {Spot} spot @param {Content} content */
  open(spot, {title, note, entries, more = [], body = []}) {
    this.close();
    const watching = entries.some(({id, target}) => this.ctx.actions.enabled(id, target) === 'actions.why.viewer');
    this.items = [...(watching ? [FORK] : []), ...entries].map(entry => this.item(entry));
    const list = h(
      'div',
      {role: 'menu', 'aria-label': this.ctx.i18n.t('stage.menu.actions'), class: 'menu-list'},
      this.lines(this.items),
    );
    if (more.length) list.append(this.moreButton(more, spot));
    const el = (this.el = /** @type {HTMLElement} */ (
      h('div', {class: 'menu', role: 'group', tabindex: -1, 'aria-label': [title, note].filter(Boolean).join('. ')}, [
        ...(title ? [h('p', {class: 'menu-title'}, [title])] : []),
        ...(note ? [h('p', {class: 'menu-note'}, [note])] : []),
        ...body,
        ...(list.childElementCount ? [list] : []),
      ])
    ));
    el.addEventListener('keydown', e => this.key(e));
    this.before = document.activeElement;
    this.root.append(el);
    this.draw();
    this.place(spot);
    const first = el.querySelector('input, select, [role=menuitem]:not([aria-disabled=true])');
    focusItem(first ?? el.querySelector('[role=menuitem]'));
  }

  /** The rest of the menu takes its place. @param {Entry[]} more @param {Spot} spot */
  moreButton(more, spot) {
    const show = () => {
      const items = more.map(entry => this.item(entry));
      this.items.push(...items);
      el.replaceWith(...this.lines(items));
      this.draw();
      this.place(spot);
      focusItem(items[0].el);
    };
    const words = h('span', {}, [this.ctx.i18n.t('stage.menu.more')]);
    const el = button('menu-more', show, [words], {role: 'menuitem', tabindex: -1});
    return el;
  }

  /** One line an entry; those of a row together, under the row's name. @param {Menu['items']} items */
  lines(items) {
    /** @type {Map<string, any>} */
    const rows = new Map();
    return items.flatMap(({entry, el}) => {
      if (!entry.row) return [el];
      const known = rows.get(entry.row);
      const line =
        known ??
        h('div', {class: 'menu-row', role: 'group', 'aria-label': this.ctx.i18n.t(entry.row)}, [
          h('span', {'aria-hidden': 'true'}, [this.ctx.i18n.t(entry.row)]),
        ]);
      rows.set(entry.row, line);
      line.append(el);
      return known ? [] : [line];
    });
  }

  /** @param {Entry} entry */
  item(entry) {
    const why = h('small', {class: 'why'});
    const action = /** @type {import('../../types.js').Action} */ (this.ctx.actions.get(entry.id));
    const label = this.ctx.i18n.t(entry.label ?? action.label, entry.params);
    const el = h(
      'button',
      {type: 'button', role: 'menuitem', tabindex: -1, 'data-action': entry.id, onclick: () => this.choose(entry)},
      [h('span', {}, [label]), ...(action.shortcut ? [h('kbd', {'aria-hidden': 'true'}, [action.shortcut])] : []), why],
    );
    return {entry, el, why};
  }

  /** @param {Entry} entry */
  choose(entry) {
    if (this.ctx.actions.enabled(entry.id, entry.target) === true) this.close();
    this.ctx.actions.run(entry.id, entry.target); // or it says why not
  }

  /** What may be done changes while the menu is open. A reason that holds for several is read once. */
  draw() {
    const said = new Set();
    for (const {entry, el, why} of this.items) {
      const may = this.ctx.actions.enabled(entry.id, entry.target);
      el.setAttribute('aria-disabled', String(may !== true));
      el.title = may === true ? '' : this.ctx.i18n.t(may);
      why.textContent = said.has(may) ? '' : el.title;
      if (!entry.row) said.add(may);
    }
  }

  /** Beside the thing and never over it: inside the stage, where it covers least of the others and of the caption.
   * @param {Spot} spot */
  place({x, y, away = 14}) {
    const el = /** @type {HTMLElement} */ (this.el);
    if (getComputedStyle(el).position === 'fixed') return this.limitSheet(y + away);
    const {clientWidth: w, clientHeight: height} = this.root;
    const {offsetWidth: mw, offsetHeight: mh} = el;
    const inside = (/** @type {number} */ at, /** @type {number} */ size, /** @type {number} */ room) =>
      Math.max(8, Math.min(at, room - size - 8));
    const beside = [
      [x + away, y - mh / 2],
      [x - away - mw, y - mh / 2],
      [x + away, y - mh / 3],
      [x - away - mw, y - mh / 3],
      [x + away, y - away / 2],
      [x - away - mw, y - away / 2],
      [x + away, y + away / 2 - mh],
      [x - away - mw, y + away / 2 - mh],
      [x - mw / 2, y + away],
      [x - mw / 2, y - away - mh],
      [x - away / 2, y - away - mh], // into the ring
      [x + away / 2 - mw, y - away - mh],
      [w, y - mh / 2],
      [0, y - mh / 2],
      [w, 0],
      [0, 0],
      [w, height],
      [0, height],
    ];
    const spots = beside.map(([left, top]) => ({left: inside(left, mw, w), top: inside(top, mh, height)}));
    const r = away - 8;
    const others = [...this.areasToKeepFree(), {left: x - r, right: x + r, top: y - r, bottom: y + r, weight: 1e6}];
    const covered = spots.map(({left, top}, i) => {
      const box = {left, top, right: left + mw, bottom: top + mh};
      const far = Math.hypot(Math.max(0, left - x, x - box.right), Math.max(0, top - y, y - box.bottom));
      return others.reduce((sum, other) => sum + other.weight * overlap(other, box), i + FAR * Math.max(0, far - away));
    });
    const {left, top} = spots[covered.indexOf(Math.min(...covered))];
    el.style.left = `${left}px`;
    el.style.top = `${top}px`;
  }

  /** On a phone the menu is a sheet at the bottom. It scrolls rather than rise above this height of the stage. @param {number} y */
  limitSheet(y) {
    const free = innerHeight - this.root.getBoundingClientRect().top - y;
    /** @type {HTMLElement} */ (this.el).style.maxHeight = `${Math.max(LEAST_SHEET_PX, free)}px`;
  }

  /** What should stay seen, in the stage's own coordinates; names and logs matter less than nodes and the caption. */
  areasToKeepFree() {
    const {left, top} = this.root.getBoundingClientRect();
    return [...this.root.querySelectorAll(`${KEPT_FREE}, ${LESS_IMPORTANT}`)].map(el => {
      const box = el.getBoundingClientRect();
      return {
        left: box.left - left,
        right: box.right - left,
        top: box.top - top,
        bottom: box.bottom - top,
        weight: el.matches(LESS_IMPORTANT) ? 1 : 20,
      };
    });
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    if (e.key === 'Escape') {
      e.stopPropagation();
      this.close();
    }
    if (e.key === 'Tab') this.leaveByTab();
    if (e.key !== 'ArrowDown' && e.key !== 'ArrowUp') return;
    if (/** @type {Element} */ (e.target).matches('select, input')) return;
    e.preventDefault();
    e.stopPropagation();
    const items = [.../** @type {HTMLElement} */ (this.el).querySelectorAll('[role^=menuitem]')].map(
      el => /** @type {HTMLElement} */ (el),
    );
    const at = items.indexOf(/** @type {HTMLElement} */ (document.activeElement));
    items[(at + (e.key === 'ArrowDown' ? 1 : -1) + items.length) % items.length]?.focus();
  }

  /** A menu that stayed open could cover what has the focus. Tab goes on from what opened it, or through its form. */
  leaveByTab() {
    const {el} = this;
    if (!el?.querySelector('form')) this.close();
    else setTimeout(() => el !== this.el || el.contains(document.activeElement) || this.close());
  }

  close() {
    if (!this.el) return false;
    const {el, before} = this;
    const inside = el.contains(document.activeElement);
    this.el = null;
    this.items = [];
    el.remove();
    const back = before?.isConnected && before !== document.body ? before : this.root;
    if (inside) /** @type {HTMLElement} */ (back).focus({preventScroll: true});
    return true;
  }
}

/** In a short window the page or the menu may have to scroll to it. @param {Element|null} item */
function focusItem(item) {
  /** @type {HTMLElement|null} */ (item)?.focus({preventScroll: true});
  item?.scrollIntoView({block: 'nearest'});
}

/** @typedef {{left: number, right: number, top: number, bottom: number}} Box */

/** Selects the elements that a pop-up menu should not cover, in both the ring picture and the *Details* picture. */
const KEPT_FREE = '.node .body, .client .body, .ring-picture .client, .caption-words';
const LESS_IMPORTANT = '.label, [data-label], .shelf-card';

/** A pixel between a menu and what was clicked weighs as much as so many that it covers. */
const FAR = 300;

/** How much two boxes share. @param {Box} a @param {Box} b */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
