/** What a visitor operates in the playground: the formula, the possible reads, the handles of writer and reader, and two switches. */

import {button, h, set, text} from '../../core/dom.js';
import {settingsAfter} from './commands.js';
import {Formula} from './formula.js';
import {Handle} from './handle.js';
import {Reads} from './reads.js';

/** @import {Facts} from '../../figure/row/facts.js' */
/** @import {Layout} from '../../figure/row/layout.js' */
/** @import {Shot} from '../../figure/row/shot.js' */

const READY_CHECK_MS = 100;
const SWITCHES = /** @type {const} */ (['readRepair', 'sloppy']);

export class Controls {
  /** @param {HTMLElement} stage @param {import('./playground.js').Playground} playground */
  constructor(stage, playground) {
    this.playground = playground;
    this.formula = new Formula((name, by) => this.step(name, by));
    this.reads = new Reads(playground);
    this.switches = SWITCHES.map(name =>
      button('button', () => this.toggle(name), [], {role: 'switch', 'data-name': name}),
    );
    this.handles = [new Handle('w', playground), new Handle('r', playground)];
    /** It stays with the possible reads, unless the page has a row of controls that takes it into *Try…*. @type {HTMLElement} */
    this.options = this.reads.card.appendChild(h('div', {class: 'pg-switches'}, this.switches));
    playground.options = this.options;
    /** `data-action` keeps the stage's gestures away. @type {HTMLElement} */
    this.root = h('div', {class: 'playground', 'data-action': 'playground'}, [this.formula.el, this.reads.el]);
    stage.prepend(this.root);
    stage.append(...this.handles.map(({el}) => el));
    this.followLink();
  }

  remove() {
    for (const el of [this.root, this.options, ...this.handles.map(it => it.el)]) el.remove();
  }

  /** @param {Facts} facts */
  aims(facts) {
    return {w: this.playground.aim(facts, 'w'), r: this.playground.aim(facts, 'r')};
  }

  /** @param {Facts} facts @param {Shot} shot @param {Layout} layout */
  draw(facts, shot, layout) {
    const {ctx, mayPlay} = this.playground;
    const {t} = ctx.i18n;
    const {height, type, isStacked} = layout.header;
    const settings = settingsAfter(facts);
    Object.assign(this.root.style, {height: `${height}px`, fontSize: `${type}px`});
    this.root.style.setProperty('--below', `${layout.height - height}px`);
    set(this.root, {'data-stacked': isStacked});
    this.root.classList.toggle('is-watched', !mayPlay);
    this.formula.draw(settings, shot.order.length, t, !shot.formula);
    this.reads.draw(facts, shot);
    for (const handle of this.handles) handle.draw(facts, layout);
    for (const [i, name] of SWITCHES.entries()) {
      text(this.switches[i], t(`playground.${name}`));
      set(this.switches[i], {'aria-checked': settings[name]});
    }
    for (const el of [...this.root.querySelectorAll('button'), ...this.switches]) el.disabled = !mayPlay;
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
    if (name === 'sloppy' && facts?.settings.n === facts?.scene.members.length) playground.refuse('no-spare');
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
    if (!(n <= servers && w <= n && r <= n)) return this.playground.refuse('link', {servers});
    const now = this.playground.factsAt(view).settings;
    if (n !== now.n || w !== now.w || r !== now.r)
      this.playground.play(() => ({settings: {n, w, r, sloppy: false, readRepair: false}}));
  }
}
