/** What stands around the playground's picture: N, W and R, two switches, and the strip of all possible reads. */

import {button, h, replace, set, text} from '../../core/dom.js';
import {settingsAfter} from './commands.js';
import {Handle} from './handle.js';
import {allSets, coordinatorOf} from './sets.js';
import {steppersOf} from './stepper.js';

/** @import {Facts} from '../../figure/row/facts.js' */
/** @import {Frame, RowLayout} from '../../figure/row/layout.js' */
/** @import {Model} from '../../figure/row/model.js' */

/** From this width on, the controls stand beside the picture. Under this height, the strip has one row. In em. */
const WIDE_EM = 58,
  LOW_EM = 28;
const READY_CHECK_MS = 100;
const SWITCHES = /** @type {const} */ (['readRepair', 'sloppy']);

export class Controls {
  /** @param {HTMLElement} stage @param {import('./playground.js').Playground} playground */
  constructor(stage, playground) {
    this.playground = playground;
    this.steppers = steppersOf((name, by) => this.step(name, by));
    this.switches = SWITCHES.map(name =>
      button('button', () => this.toggle(name), [], {role: 'switch', 'data-name': name}),
    );
    this.handles = [new Handle('w', playground), new Handle('r', playground)];
    this.hole = h('div', {class: 'pg-hole'});
    this.count = h('p', {class: 'pg-count', id: 'pg-count'});
    this.strip = h('div', {class: 'pg-strip', role: 'group', 'aria-labelledby': 'pg-count'});
    const steppers = this.steppers.map(({el}) => el);
    /** @type {HTMLElement} */
    this.root = h('div', {class: 'playground'}, [
      h('div', {class: 'pg-steppers'}, steppers),
      this.hole,
      this.count,
      this.strip,
      h('div', {class: 'pg-switches'}, this.switches),
    ]);
    stage.append(...this.handles.map(({el}) => el), this.root);
    this.followLink();
  }

  remove() {
    for (const el of [this.root, ...this.handles.map(it => it.el)]) el.remove();
  }

  /** @param {Facts} facts */
  aims(facts) {
    return {w: this.playground.aim(facts, 'w'), r: this.playground.aim(facts, 'r')};
  }

  /** @param {Frame} frame @param {number} type @returns {Frame} */
  place({top, w, h: high}, type) {
    const {root, hole} = this;
    Object.assign(root.style, {top: `${top}px`, height: `${high}px`, fontSize: `${type}px`});
    root.dataset.form = w >= WIDE_EM * type ? 'wide' : high < LOW_EM * type && w > high ? 'low' : 'tall';
    return {
      left: hole.offsetLeft,
      top: top + hole.offsetTop,
      w: hole.offsetWidth,
      h: Math.min(hole.offsetHeight, high - hole.offsetTop),
    };
  }

  /** @param {Facts} facts @param {Model} model @param {RowLayout} layout */
  draw(facts, model, layout) {
    const {ctx, mayPlay} = this.playground;
    const {t} = ctx.i18n;
    const settings = settingsAfter(facts);
    this.root.classList.toggle('is-watched', !mayPlay);
    for (const stepper of this.steppers) stepper.draw(settings, model.servers.length, t);
    for (const handle of this.handles) handle.draw(facts, model, layout);
    for (const [i, name] of SWITCHES.entries()) {
      text(this.switches[i], t(`playground.${name}`));
      set(this.switches[i], {'aria-checked': settings[name]});
    }
    this.drawStrip(facts, model);
    for (const el of this.root.querySelectorAll('button')) el.disabled = !mayPlay;
  }

  /** Before a vote and beside its question, it does not say which reads are stale. @param {Facts} facts @param {Model} model */
  drawStrip(facts, {servers}) {
    const {scene, settings, replicas, read} = facts;
    const {t} = this.playground.ctx.i18n;
    const {hidesCounts} = scene.lens;
    const sets = allSets(scene, replicas, settings.r);
    const possible = sets.filter(ids => coordinatorOf(scene, ids));
    const stale = possible.filter(ids => !hidesCounts && facts.wouldBeStale(ids));
    const count = t(`playground.count${possible.length ? '' : '.none'}`, {
      stale: stale.length,
      of: possible.length,
      ...settings,
    });
    text(this.count, hidesCounts ? '' : count);
    replace(this.strip, sets.join(' '), () => sets.map(ids => this.setButton(ids, replicas)));
    for (const [i, ids] of sets.entries()) {
      const el = this.strip.children[i];
      const name = t(stale.includes(ids) ? 'playground.set.stale' : 'playground.set', {nodes: ids});
      const isLast = read?.outcome === 'ok' && ids.every(id => read.quorum.includes(id));
      set(el, {'aria-label': name, title: name, 'aria-disabled': !possible.includes(ids), 'aria-current': isLast});
      el.classList.toggle('stale', stale.includes(ids));
      text(el.lastChild, stale.includes(ids) ? t('playground.stale') : '');
      for (const [k, id] of replicas.entries())
        set(el.firstChild.children[k], {'data-tone': ids.includes(id) && servers.find(it => it.id === id)?.tone});
    }
  }

  /** @param {string[]} ids @param {string[]} replicas */
  setButton(ids, replicas) {
    const press = () => {
      if (el.getAttribute('aria-disabled') === 'true') this.refuse('apart');
      else this.playground.play(() => ({read: ids}));
    };
    const dots = replicas.map(() => h('i'));
    const el = button('button', press, [h('span', {}, dots), h('small')], {'data-set': ids.join(' ')});
    return el;
  }

  /** @param {string} reason */
  refuse(reason, params = {}) {
    const {actions, i18n} = this.playground.ctx;
    actions.notice(i18n.t(`playground.why.${reason}`, params));
  }

  /** @param {'n'|'w'|'r'} name @param {number} by */
  step(name, by) {
    this.playground.play(({settings, scene}) => ({
      settings: {[name]: Math.max(1, Math.min(scene.members.length, settings[name] + by))},
    }));
  }

  /** @param {typeof SWITCHES[number]} name */
  toggle(name) {
    const {playground} = this;
    const {view} = playground.ctx.playhead.shown;
    const facts = view && playground.factsAt(view);
    if (name === 'sloppy' && facts?.settings.n === facts?.scene.members.length) this.refuse('no-spare');
    else playground.play(it => ({settings: {[name]: !settingsAfter(it)[name]}}));
  }

  /** Applies `?nwr=3,2,2` once, as soon as the room takes presses. A room that has these numbers stays as it is. */
  followLink() {
    const {playhead, store} = this.playground.ctx;
    const url = new URL(location.href);
    const setting = url.searchParams.get('nwr');
    if (setting === null) return;
    const {view} = playhead.shown;
    if (!view || !document.body.classList.contains('ready'))
      return void playhead.later(() => this.followLink(), READY_CHECK_MS);
    const [, n, w, r] = /^([1-9]),([1-9]),([1-9])$/.exec(setting)?.map(Number) ?? [];
    const servers = store.room.config.nodes.length;
    url.searchParams.delete('nwr');
    history.replaceState(null, '', url);
    if (!(n <= servers && w <= n && r <= n)) return this.refuse('link', {servers});
    const now = this.playground.factsAt(view).settings;
    if (n !== now.n || w !== now.w || r !== now.r)
      this.playground.play(() => ({settings: {n, w, r, sloppy: false, readRepair: false}}));
  }
}
