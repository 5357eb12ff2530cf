/** The tree on a stage, in the ring's place: its drawing, what a pointer and the keys do there, and a room's controls. */

import {h, set, svg} from '../../core/dom.js';
import {namesOf} from '../stage/direction.js';
import {boxAround, distance, overlaps} from '../ring/geometry.js';
import {gestures, splitByLine} from '../stage/gestures.js';
import {browsingOf} from './browsing.js';
import {Controls} from './controls.js';
import {Drawing} from './drawing.js';
import {Scroller} from './scroller.js';

/** @import {Changed, Ctx, Shown} from '../../types.js' */
/** @import {Target} from '../stage/gestures.js' */
/** @import {Point} from '../ring/types.js' */

/** A shorter drag cuts nothing. */
const MIN_CUT_PX = 40;
/** The type grows once the picture is higher than this. A tree that scrolls first gets more rows. */
const [HEIGHT_EM, SCROLLED_HEIGHT_EM] = [23, 36];

export class TreeStage {
  /** @param {HTMLElement} holder whose place and margins it takes @param {Ctx} ofStage */
  constructor(holder, ofStage) {
    const ctx = ofStage.lenses.treeFor ?? ofStage; // the tree is alone on its page, and its controls act on the page
    this.ctx = ctx;
    this.holder = holder;
    /** @type {HTMLElement} */ this.root = h('div', {class: 'zt-sheet'});
    /** @type {HTMLElement} */ this.frame = h('div', {class: 'zt'}, [this.root]);
    holder.after(this.frame);
    this.drawing = new Drawing(this.root, ctx);
    this.svg = this.drawing.svg;
    /** @type {import('../stage-types.js').Surface|null} */ this.surface = null;
    this.isCalm = false;
    /** @type {Shown|undefined} */ this.shown = undefined;
    this.knife = svg('path', {class: 'zt-cut'}, svg('svg', {class: 'zt-knife', 'aria-hidden': 'true'}, this.root));
    /** @type {Controls|null} */ this.controls = null;
    this.space = {width: 0, height: 0, em: 16};
    this.resized = new ResizeObserver(() => ctx.playhead.changed({size: true}));
    this.resized.observe(this.root);
    gestures(this.root, this);
    this.root.addEventListener('click', e => this.openZnode(e));
    this.root.addEventListener('click', e => this.showCopy(e));
    this.root.addEventListener('keydown', e => this.key(e));
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    const {layers, actions, selection, direction} = this.ctx;
    if (!shown.view) return;
    this.shown = shown;
    const isInRoom = Boolean(layers && !layers.isPlayed && document.getElementById('invitations'));
    const isOperable = isInRoom && Boolean(actions);
    const isFree = direction?.since === undefined; // and not a lesson's step
    set(this.frame, {'data-free': isFree});
    if (isOperable && isFree) this.controls ??= new Controls(this.frame, this.root, this.ctx);
    this.letScroll(isInRoom && isFree && !document.body.matches('.projector-page, .student-page:not(.exploring)'));
    if (changed.all || changed.size || changed.theme || !this.space.width) this.measure();
    const {tab, opened, copy = ''} = selection.get();
    const {scroller, last} = this.drawing;
    const isOnlyTime = Object.keys(changed).every(what => what === 'time');
    if (scroller && this.controls && !isOnlyTime) scroller.buttons = this.controls.buttons.update(this.space.em);
    const isOnWall = document.body.dataset.seat === 'projector'; // which follows the driver's choice
    const chosen = scroller || isOnWall || (layers?.has('panel') && tab === 'znodes') ? opened : '';
    const {focus = [], named = []} = direction ?? {};
    const isBare =
      (!isFree || document.body.dataset.seat === 'student') &&
      this.isCramped &&
      !namesOf([...focus, ...named], 'node').length;
    this.drawing.draw(
      shown,
      {...this.space, isBare},
      {chosen, server: shown.view?.nodes[copy] ? copy : '', isOperable, hasSwitches: Boolean(layers)},
    );
    if (this.drawing.last && (!isOnlyTime || this.drawing.last !== last))
      this.controls?.draw(this.drawing.last, this.drawing.isLoading);
  }

  get inWords() {
    return this.drawing.inWords;
  }

  /** @param {number} x @param {number} y */
  nodeAt(x, y) {
    return this.find(x, y).id;
  }

  /** @param {boolean} scrolls whether the visitor folds and scrolls the tree */
  letScroll(scrolls) {
    const {drawing, root, ctx} = this;
    if (scrolls === Boolean(drawing.scroller)) return;
    drawing.scroller?.remove();
    const redraw = () => this.draw(ctx.playhead.shown, {});
    drawing.scroller = scrolls ? new Scroller(root, ctx, {redraw, open: path => this.open(path)}) : null;
    this.measure();
  }

  /** On a phone, a lesson's terminals or a class's vote leave so little room that servers are drawn only where they are spoken of. */
  get isCramped() {
    const {width, height, em} = this.space;
    return width <= 32 * em && height < 17 * em;
  }

  measure() {
    const style = getComputedStyle(this.holder);
    const px = (/** @type {string} */ name) => parseFloat(style.getPropertyValue(`--stage-${name}`)) || 0;
    Object.assign(this.frame.style, {top: `${px('top')}px`, bottom: `${px('bottom')}px`});
    const {clientWidth: width, clientHeight: height} = this.root;
    const fitting = Math.min(width / 62, height / (this.drawing.scroller ? SCROLLED_HEIGHT_EM : HEIGHT_EM));
    this.space = {width, height, em: Math.round(Math.max(px('type') || 16, fitting))};
  }

  remove() {
    this.resized.disconnect();
    this.drawing.scroller?.remove();
    this.frame.remove();
  }

  /** The servers and the clients that are drawn. */
  get discs() {
    const {seats = {}, faces = []} = this.drawing.last?.layout ?? {};
    return [...Object.entries(seats).map(([id, it]) => ({...it, id})), ...faces.map(it => ({...it, id: it.machine}))];
  }

  /** Where a client or a server is, for its menu. @param {string} _kind @param {string} id */
  placeOf(_kind, id) {
    const {x, y} = this.discs.find(it => it.id === id) ?? this.drawing.last?.layout.hub ?? {x: 0, y: 0};
    const [own, holder] = [this.root, this.frame.closest('.stages') ?? this.frame].map(el =>
      el.getBoundingClientRect(),
    );
    return {x: x + own.left - holder.left, y: y + own.top - holder.top, away: 2 * this.space.em};
  }

  /** @param {Event} e */
  openZnode({target}) {
    const znode = /** @type {Element} */ (target).closest('[data-path][role="button"]')?.getAttribute('data-path');
    if (znode) this.open(znode);
  }

  /** A click on a server's cell shows its copy of the tree, and a second one the committed tree again. @param {MouseEvent} e */
  showCopy({clientX, clientY}) {
    const {selection} = this.ctx;
    const {left, top} = this.root.getBoundingClientRect();
    const point = boxAround({x: clientX - left, y: clientY - top}, 1);
    const [id] =
      Object.entries(this.drawing.last?.layout.seats ?? {}).find(([, it]) => overlaps(it.shelf, point)) ?? [];
    if (id && this.drawing.scroller && this.controls) selection.set({copy: selection.get().copy === id ? '' : id});
  }

  /** The explorer's panel has a znode's data, and what can be done with it. @param {string} path */
  open(path) {
    if (!this.ctx.layers.has('panel')) browsingOf(this.ctx).hasTools = false;
    this.ctx.selection.set({tab: 'znodes', opened: path, znode: ''});
    this.ctx.layers.toggle('panel', true);
  }

  /** Enter and Space open a znode or a menu. Up and Down go to the neighbours. @param {KeyboardEvent} e */
  key(e) {
    const el = /** @type {SVGElement} */ (e.target);
    if (!this.drawing.svg.contains(el) || !['Enter', ' ', 'ArrowUp', 'ArrowDown'].includes(e.key)) return;
    e.preventDefault();
    e.stopPropagation();
    const all = [...this.svg.querySelectorAll('[tabindex]')];
    const neighbour = e.key === 'ArrowUp' ? all[all.indexOf(el) - 1] : all[all.indexOf(el) + 1];
    if (e.key === 'ArrowUp' || e.key === 'ArrowDown') /** @type {SVGElement|undefined} */ (neighbour)?.focus();
    else if (el.dataset.node) this.openMenu({kind: 'node', id: el.dataset.node});
    else this.openZnode(e);
  }

  // -- gestures ----------------------------------------------------------------------------------------------

  /** @param {number} x @param {number} y @returns {Target} */
  find(x, y) {
    const near = this.discs.find(it => distance(it, {x, y}) < 1.25 * it.r);
    return near?.id ? {kind: 'node', id: near.id} : {kind: '', id: ''};
  }

  /** @param {Target} target */
  tap(target) {
    const {actions, dialogs} = this.ctx;
    dialogs.close();
    if (!target.kind) return;
    if (actions?.enabled('node.click', target.id) === true) actions.run('node.click', target.id);
    else this.openMenu(target);
  }

  /** A double click is one crash. */
  double() {}

  /** @param {Target} target */
  openMenu({id}) {
    const {dialogs, selection, playhead} = this.ctx;
    selection.set({node: id});
    dialogs[playhead.shown.view?.nodes[id]?.client ? 'client' : 'node'](id, this.placeOf('node', id));
  }

  /** @param {Target} target */
  hover({id}) {
    const {actions, i18n} = this.ctx;
    set(this.root, {title: id && actions?.enabled('node.click', id) === true ? i18n.t('actions.power') : ''});
  }

  /** Dragging between the servers parts them. @param {Point} a @param {Point} b @param {boolean} isDone */
  cut(a, b, isDone) {
    const {layout} = this.drawing.last ?? {};
    const isAtServers =
      layout && (layout.isStacked ? Math.min(a.y, b.y) < layout.top : Math.max(a.x, b.x) > layout.right);
    if (!isAtServers || !this.ctx.layers) return this.cancelCut();
    set(this.knife, {d: isDone ? '' : `M${a.x} ${a.y}L${b.x} ${b.y}`});
    const groups = splitByLine(layout.seats, a, b);
    if (isDone && groups.every(group => group.length) && Math.hypot(b.x - a.x, b.y - a.y) > MIN_CUT_PX)
      this.ctx.actions.run('network.partition', groups);
  }

  cancelCut() {
    set(this.knife, {d: ''});
  }
}
