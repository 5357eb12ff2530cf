/** The control that lies over the writer or the reader. It moves by a drag, a tap on one of its ends, or the arrow keys.
 * The reader reads where a pointer leaves it. The writer only moves, because a write changes what there is to see. */

import {h, set} from '../../core/dom.js';
import {indexAt} from '../../figure/row/layout.js';
import {allSets, coordinatorOf, middleOf, nearestSet} from '../../figure/row/sets.js';

/** @import {Facts} from '../../figure/row/facts.js' */
/** @import {Layout} from '../../figure/row/layout.js' */
/** @import {Side} from '../../figure/row/model.js' */

const DRAG_PX = 8,
  THUMB_PX = 44,
  CLEARANCE_PX = 6;
/** @type {Record<string, number>} */
const STEPS = {ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity};

export class Handle {
  /** @param {Side} side @param {import('./playground.js').Playground} playground */
  constructor(side, playground) {
    this.side = side;
    this.playground = playground;
    /** As it was drawn last. @type {{facts: Facts, layout: Layout, sets: string[][], index: number}|undefined} */
    this.shown = undefined;
    /** @type {{x: number, hasMoved: boolean}|undefined} */ this.press = undefined;
    /** @type {HTMLElement} */
    this.el = h('div', {class: `pg-handle ${side}`, role: 'slider', tabindex: 0, 'data-action': `playground.${side}`});
    this.el.addEventListener('pointerdown', e => this.down(e));
    this.el.addEventListener('pointermove', e => this.drag(e));
    this.el.addEventListener('pointerup', e => this.up(e));
    this.el.addEventListener('pointercancel', () => (this.press = undefined));
    this.el.addEventListener('keydown', e => this.key(e));
  }

  /** @param {Facts} facts @param {Layout} layout */
  draw(facts, layout) {
    const {side, el, playground} = this;
    const {scene, settings, replicas} = facts;
    const seat = layout.places.find(({client}) => client.side === side && client.aim);
    if (!seat) return;
    const [{aim = []}, {left, right}] = [seat.client, seat.box];
    const sets = allSets(scene, replicas, settings[side]).filter(it => coordinatorOf(scene, it));
    const index = sets.findIndex(it => it.join() === aim.join());
    this.shown = {facts, layout, sets, index};
    const height = Math.max(THUMB_PX, seat.box.bottom - seat.box.top);
    const top = Math.max(seat.y - height / 2, layout.header.height + CLEARANCE_PX);
    const place = {left, top, width: right - left, height};
    for (const [name, px] of Object.entries(place)) el.style.setProperty(name, `${px}px`);
    el.hidden = !playground.mayPlay;
    set(el, {
      'aria-label': playground.ctx.i18n.t(`playground.handle.${side}`),
      'aria-valuemin': 0,
      'aria-valuemax': sets.length,
      'aria-valuenow': index + 1,
      'aria-valuetext': aim.join(', '),
    });
  }

  /** @param {PointerEvent} e */
  down(e) {
    if (e.button) return;
    this.press = {x: e.clientX, hasMoved: false};
    this.el.setPointerCapture(e.pointerId);
  }

  /** @param {PointerEvent} e */
  drag({clientX}) {
    const {press, shown, side} = this;
    if (!press || !shown || (!press.hasMoved && Math.abs(clientX - press.x) < DRAG_PX)) return;
    press.hasMoved = true;
    const {scene, settings, replicas} = shown.facts;
    const at = indexAt(shown.layout, clientX - (this.el.parentElement?.getBoundingClientRect().left ?? 0));
    const ids = nearestSet(scene, replicas, settings[side], at);
    this.playground.moveTo(shown.facts, side, {ids, at});
  }

  /** @param {PointerEvent} e */
  up({clientX}) {
    const {press, shown, side, playground} = this;
    this.press = undefined;
    if (!press || !shown) return;
    const {left, width} = this.el.getBoundingClientRect();
    if (press.hasMoved) this.choose(playground.aim(shown.facts, side).ids);
    else this.step(Math.floor((3 * (clientX - left)) / width) - 1);
    if (side === 'r') this.ask();
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    if (e.key in STEPS) this.step(STEPS[e.key]);
    else if (e.key === 'Enter' && !e.repeat) this.ask();
    else return;
    e.preventDefault();
    e.stopPropagation();
  }

  /** @param {number} by */
  step(by) {
    const {shown} = this;
    if (!by || !shown?.sets.length) return;
    shown.index = Math.max(0, Math.min(shown.sets.length - 1, shown.index + by));
    this.choose(shown.sets[shown.index]);
  }

  /** @param {string[]} ids */
  choose(ids) {
    const {facts} = this.shown ?? {};
    if (facts) this.playground.moveTo(facts, this.side, {ids, at: middleOf(facts.scene, ids)});
  }

  ask() {
    if (!this.shown) return;
    const {ids} = this.playground.aim(this.shown.facts, this.side);
    this.playground.play(() => (this.side === 'w' ? {write: ids} : {read: ids}));
  }
}
