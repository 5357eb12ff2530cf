/**
 * A tree view that lies over the drawing. The browser scrolls it, and the drawing paints the rows that are in view. Its
 * transparent items take the pointer, and are what a screen reader reads.
 */

import {h, set} from '../../core/dom.js';
import {clamp} from '../ring/geometry.js';
import {parentOf, serversOf, stateOf} from '../zookeeper-values.js';
import {browsingOf} from './browsing.js';
import {mostBeside, scrolledFrame} from './frame.js';
import {geometryOf, indentOf} from './geometry.js';
import {middleOf} from './layout.js';
import {listingOf, rowNumberAt, rowNumberOf, stack} from './listing.js';
import {Overflow, place} from './overflow.js';
import {nameOfSession} from './model.js';
import {placesOf, wishesOf} from './places.js';
import {comingIn} from './rows.js';
import {describeZnode} from './words.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Space} from './geometry.js' */
/** @import {PlacedRow, Scene} from './types.js' */
/** @import {ListedRow, Listing} from './listing.js' */
/** @import {Model} from './model.js' */

/** A story waits this long after the mouse has moved over a row, which may be about to be clicked. */
const AIMING_MS = 1000;
/** Browsers round a scroll position to whole pixels. */
const SLACK_EM = 0.1;

export class Scroller {
  /** @param {HTMLElement} sheet which has the drawing @param {Ctx} ctx
   * @param {{redraw: () => void, open?: (path: string) => void}} host */
  constructor(sheet, ctx, host) {
    this.ctx = ctx;
    this.host = host;
    this.browsing = browsingOf(ctx);
    /** @type {HTMLElement} */ this.content = h('div', {role: 'none'});
    /** @type {HTMLElement} */ this.el = h('div', {class: 'zt-scroller', role: 'tree', tabindex: 0}, [this.content]);
    sheet.prepend(this.el);
    this.overflow = new Overflow(sheet, this);
    /** @type {Listing} */ this.listing = {rows: [], numbers: new Map(), height: 0};
    /** What the listing was made from. @type {unknown[]} */ this.sources = [];
    /** @type {Map<string, HTMLElement>} */ this.items = new Map();
    /** The widths of the znodes' buttons. @type {Record<string, number>} */ this.buttons = {};
    /** The paths that were last brought into view. @type {string[]|null} */ this.brought = null;
    this.geometry = geometryOf({width: 0, height: 0, em: 16});
    /** @type {import('./places.js').Places} */ this.places = {beside: new Map(), bench: []};
    /** What the rows' heights were made from. */ this.heights = '';
    this.scrollTop = 0;
    this.aiming = 0;
    this.removal = new AbortController();
    this.listen(sheet);
  }

  /** @param {HTMLElement} sheet */
  listen(sheet) {
    const {el, browsing} = this;
    const options = {signal: this.removal.signal, capture: true, passive: true};
    el.addEventListener('scroll', () => {
      if (el.clientHeight) this.noteScroll();
      this.host.redraw();
    });
    el.addEventListener('click', e => this.click(e));
    el.addEventListener('keydown', e => this.key(e));
    el.addEventListener('touchmove', () => this.hold(), options);
    el.addEventListener('pointermove', e => (e.movementX || e.movementY) && e.target !== this.content && this.aim());
    el.addEventListener('pointerdown', e => {
      if (e.target === this.content) return;
      this.hold();
      if (e.target === el) e.stopPropagation(); // dragging the scroll bar is no gesture
    });
    const wheel = (/** @type {WheelEvent} */ e) => {
      this.hold();
      if (!e.ctrlKey && !e.composedPath().includes(el)) el.scrollTop += e.deltaY;
    };
    sheet.addEventListener('wheel', wheel, options);
    const release = (/** @type {Event} */ e) => {
      if (!e.composedPath().includes(el)) browsing.isHeld = false;
    };
    for (const type of ['click', 'keydown', 'paste']) document.addEventListener(type, release, options);
  }

  remove() {
    this.removal.abort();
    clearTimeout(this.aiming);
    this.el.remove();
    this.overflow.el.remove();
  }

  hold() {
    this.browsing.hold(performance.now());
  }

  aim() {
    clearTimeout(this.aiming);
    this.aiming = window.setTimeout(() => {
      this.aiming = 0;
      this.host.redraw();
    }, AIMING_MS);
  }

  get selected() {
    return this.ctx.selection.get().opened ?? '';
  }

  /** Selects a znode for the visitor, and brings it into view. @param {string} path */
  select(path) {
    this.hold();
    this.browsing.reveal([path]);
    this.ctx.selection.set({opened: path, znode: ''});
    this.ctx.playhead.changed({selection: true}); // also if it was selected already
  }

  // -- drawing -----------------------------------------------------------------------------------------------

  /** Follows the run, and returns what the layout depends on besides the model. @param {Model} model */
  update(model) {
    const {browsing, ctx} = this;
    const {znode} = ctx.selection.get();
    if (!this.aiming || browsing.isHeld) browsing.follow(model, performance.now());
    const created = browsing.takeCreated(model, ctx.hand?.name);
    if (created) {
      browsing.folds.openAbove(created);
      ctx.selection.set({opened: created});
    }
    if (znode) this.select(znode);
    const isBrought = this.brought === browsing.wanted;
    return [this.scrollTop, browsing.folds.changes, isBrought || browsing.wanted, browsing.pinned, this.buttons];
  }

  /** @param {Scene} scene @param {Space} space */
  frameOf(scene, space) {
    const {model, cast} = scene;
    const before = this.listing;
    const geometry = (this.geometry = geometryOf({...space, scrolls: true}, cast));
    this.list(scene);
    const {numbers} = this.listing;
    this.places = placesOf(
      wishesOf(model, {...scene, homes: cast.homes}),
      path => numbers.has(path),
      mostBeside(geometry),
    );
    const heights = JSON.stringify([
      geometry,
      ...[...this.places.beside].map(([path, {length}]) => path + length).sort(),
    ]);
    if (heights !== this.heights || before !== this.listing) this.measure(before);
    this.heights = heights;
    if (this.brought !== this.browsing.wanted) this.bring((this.brought = this.browsing.wanted));
    const frame = scrolledFrame({...scene, buttons: this.buttons}, geometry, this);
    this.drawItems(
      model,
      frame.layout.rows.filter(({state}) => state !== 'coming'),
    );
    this.overflow.draw(model, frame.layout);
    return frame;
  }

  /** Lists the rows again if they may have changed. @param {Scene} scene */
  list({model, server = '', notesOf}) {
    const {view, tree, recent, watches} = model;
    const {folds} = this.browsing;
    const copies = serversOf(view).map(id => stateOf(view, id).lastProcessed);
    const coming = comingIn(model, server).map(({path}) => path);
    const sources = [
      tree,
      recent,
      watches,
      folds,
      [folds.changes, server, copies, coming, this.ctx.i18n.lang()].join(),
    ];
    if (sources.every((it, i) => it === this.sources[i])) return;
    Object.assign(this, {sources, listing: listingOf(model, folds, server, notesOf)});
  }

  /** Gives the rows their heights. Those in view keep their places. @param {Listing} before */
  measure(before) {
    const {anchor} = this.browsing;
    const {left, top, right, bottom, em, seatEm} = this.geometry;
    const listing = stack(this.listing, this.places, this.geometry);
    this.brought = null;
    place(this.el, {left: left - 0.5 * em, top, width: right - left + 0.5 * em, height: bottom - top});
    const start = rowNumberOf(before, anchor.path);
    const kept = before.rows.find(({path}, i) => i >= start && listing.numbers.has(path));
    const offset = anchor.offset - (kept ? kept.top - before.rows[start].top : 0);
    const scrollTop = (listing.rows[rowNumberOf(listing, (kept ?? anchor).path)].top + offset) * em;
    // If a client leaves the last rows, they would otherwise move down to fill the gap.
    const gap = scrollTop > 0 ? clamp(scrollTop + bottom - top - listing.height * em, 0, seatEm * em) : 0;
    place(this.content, {height: listing.height * em + Math.max(gap, SLACK_EM * em)});
    if (Math.abs(scrollTop - this.scrollTop) >= 1) this.el.scrollTop = scrollTop;
    this.noteScroll();
  }

  noteScroll() {
    this.scrollTop = this.el.scrollTop;
    const scrolled = this.scrollTop / this.geometry.em;
    const {path, top} = this.listing.rows[rowNumberAt(this.listing, scrolled)];
    this.browsing.anchor = {path, offset: scrolled - top};
  }

  /** Scrolls if one of these rows is out of sight: as little as shows them, with their neighbours where those fit.
   * @param {string[]} paths the most important last */
  bring(paths) {
    const {listing, geometry, el} = this;
    const [now, room] = [this.scrollTop / geometry.em, (geometry.bottom - geometry.top) / geometry.em];
    const including = (/** @type {number} */ top, /** @type {ListedRow|undefined} */ row) =>
      row ? Math.min(row.top, Math.max(top, row.top + row.height + SLACK_EM - room)) : top;
    const numbers = paths.flatMap(path => listing.numbers.get(path) ?? []);
    if (numbers.every(i => Math.abs(including(now, listing.rows[i]) - now) < SLACK_EM)) return;
    const beside = (/** @type {number} */ step) => numbers.map(i => listing.rows[i + step]);
    const parents = beside(0).flatMap(row => (row.depth > 1 ? listing.rows[listing.numbers.get(row.above) ?? 0] : []));
    const top = [...beside(3), ...parents, ...beside(-1), ...beside(0)].reduce(including, now); // the last counts most
    const glides =
      !this.browsing.isHeld && Math.abs(top - now) < 3 * room && !matchMedia('(prefers-reduced-motion)').matches;
    el.scrollTo({top: top * geometry.em, behavior: glides ? 'smooth' : 'auto'});
    this.noteScroll();
  }

  /** The selected row has an item even while it is out of sight, because the focus is there.
   * @param {Model} model @param {PlacedRow[]} inView */
  drawItems(model, inView) {
    const {listing, content, geometry, items: old} = this;
    const active = listing.rows[rowNumberOf(listing, this.selected)];
    const client = active.owner ? nameOfSession(model, active.owner) : '';
    const outOfSight = () => ({
      ...{...active, x: indentOf(geometry, active.depth), y: middleOf(geometry, this.scrollTop, active)},
      ...{width: geometry.em, button: 0, said: describeZnode(model, {...active, client}, this.ctx.i18n)},
    });
    const rows = inView.some(({path}) => path === active.path)
      ? inView
      : [...inView, outOfSight()].sort((a, b) => a.top - b.top);
    const make = () => h('div', {class: 'zt-item', role: 'treeitem'}, [h('span', {class: 'zt-fold'})]);
    this.items = new Map(rows.map(row => [row.path, this.fill(old.get(row.path) ?? make(), row)]));
    for (const [path, item] of old) if (!this.items.has(path)) item.remove();
    for (const [i, item] of [...this.items.values()].entries()) {
      if (content.children[i] !== item) content.insertBefore(item, content.children[i] ?? null);
      item.classList.toggle('active', rows[i].path === active.path);
    }
    set(this.el, {'aria-label': this.ctx.i18n.t('stage.tab.znodes'), 'aria-activedescendant': idOf(active.path)});
  }

  /** @param {HTMLElement} item @param {ListedRow & Pick<PlacedRow, 'x'|'y'|'width'|'button'|'said'>} row */
  fill(item, row) {
    const {left, top, em, body, pill} = this.geometry;
    const {path, x, y, width, button} = row;
    const height = Math.min(row.firstEm * em, (row.owner ? pill : body) + 0.5 * em);
    place(item, {
      left: x - left + 0.5 * em,
      top: y - top + this.scrollTop - height / 2,
      width: width - button,
      height,
    });
    if (row.isOpen === undefined) item.removeAttribute('aria-expanded');
    else item.setAttribute('aria-expanded', String(row.isOpen));
    set(item, {
      ...{id: idOf(path), title: path, 'data-path': path, 'aria-label': row.said},
      ...{'aria-level': row.depth + 1, 'aria-posinset': row.place, 'aria-setsize': row.siblings},
      'aria-selected': path === this.selected,
    });
    return item;
  }

  // -- the pointer and the keys ------------------------------------------------------------------------------

  /** @param {ListedRow} row */
  toggle({path, isOpen}) {
    if (isOpen === undefined) return;
    this.hold();
    this.browsing.folds.set(path, !isOpen);
    this.host.redraw();
  }

  /** @param {MouseEvent} e */
  click(e) {
    const target = /** @type {Element} */ (e.target);
    const path = target.closest('.zt-item')?.getAttribute('data-path');
    if (!path) return;
    const row = this.listing.rows[rowNumberOf(this.listing, path)];
    if (target.matches('.zt-fold')) return this.toggle(row);
    if (!row.isOpen) this.toggle(row);
    this.select(path);
    this.host.open?.(path);
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const {listing, geometry} = this;
    const at = rowNumberOf(listing, this.selected);
    const row = listing.rows[at];
    const page = (geometry.bottom - geometry.top) / geometry.em - geometry.rowEm;
    const go = (/** @type {number} */ to) => this.select((listing.rows[to] ?? row).path);
    /** @type {Record<string, () => unknown>} */
    const keys = {
      ArrowDown: () => go(at + 1),
      ArrowUp: () => go(at - 1),
      PageDown: () => go(rowNumberAt(listing, row.top + page)),
      PageUp: () => go(rowNumberAt(listing, row.top - page)),
      Home: () => go(0),
      End: () => go(listing.rows.length - 1),
      ArrowRight: () => (row.isOpen || !row.depth ? go(at + 1) : this.toggle(row)),
      ArrowLeft: () => (row.isOpen ? this.toggle(row) : this.select(parentOf(row.path))),
      Enter: () => (this.host.open ? this.host.open(row.path) : this.toggle(row)),
      ' ': () => this.toggle(row),
    };
    if (!keys[e.key] || e.altKey || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    e.stopPropagation();
    if (listing.rows.length) keys[e.key](); // it has none before its first picture
  }
}

/** An id has no spaces. @param {string} path */
const idOf = path => `znode${path.replace(/[\s%]/g, encodeURIComponent)}`;
