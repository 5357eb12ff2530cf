/** The scrubber: all of the branch's kept time on one line, with marks for what happened, and the way back to now. */

import {momentsOf, repeatsPartition} from '../../core/moments.js';
import {isOf} from '../../core/steps.js';
import {NamedWait, length, serviceOf} from '../../core/service.js';
import {button, h, replace, set, svg, text} from '../../core/dom.js';

/** @import {Changed, Ctx, Shown} from '../../types.js' */

const STEPS = 10000;
const REDRAW = 500;

/** The weightiest first. Commits are only a faint texture. */
const MARKS = ['violation', 'election', 'crash', 'restart', 'commit'];
/** The room that one takes. */
const MARK_PX = 13;

export class Scrubber {
  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    this.marks = svg('svg', {class: 'marks', 'aria-hidden': 'true', preserveAspectRatio: 'none'});
    this.range = h('input', {type: 'range', class: 'scrub', min: 0, max: STEPS, step: 1, oninput: () => this.seek()});
    this.isTabbedTo = false;
    this.range.addEventListener('focus', () => (this.isTabbedTo = this.range.matches(':focus-visible')));
    this.range.addEventListener('pointerdown', () => (this.isTabbedTo = false));
    this.live = button('chip live', () => ctx.actions.run('time.live'), [], {'data-action': 'time.live'});
    this.moments = h('div', {class: 'moments', 'aria-hidden': 'true'}); // keys lead to the same moments
    this.box = h('div', {class: 'scrub-box'}, [this.range, this.moments]);
    this.strip = svg('svg', {class: 'service', role: 'img'});
    this.served = '';
    this.namedWait = new NamedWait();
    this.box.prepend(this.marks, this.strip);
    root.append(this.box, this.live);
    this.drawn = 0;
    this.width = 1;
    this.visible = false;
    this.value = '';
    new ResizeObserver(entries => {
      const {width} = entries[0].contentRect;
      this.width = width || 1;
      this.visible = width > 0;
      ctx.playhead.changed({size: true});
    }).observe(this.box);
    this.span = [0, 1];
  }

  seek() {
    const [from, to] = this.span;
    const part = Number(this.range.value) / STEPS;
    if (part === 1) this.ctx.playhead.follow();
    else this.ctx.playhead.seek({time: from + (to - from) * part});
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    const {store, i18n} = this.ctx;
    const from = store.oldestTime();
    this.span = [from, Math.max(from + 1, store.now)];
    const part = (shown.time - from) / (this.span[1] - from);
    const places = Math.max(1, Math.min(STEPS, Math.round(this.width))); // less than a pixel is nothing to see
    const value = String(Math.round((Math.round(Math.min(1, Math.max(0, part)) * places) / places) * STEPS));
    const now = performance.now();
    if (!this.isHeard(shown)) this.move(value);
    const quiet = Object.keys(changed).every(k => k === 'time' || k === 'events' || k === 'seq');
    if (quiet && now - this.drawn < REDRAW) return;
    this.drawn = now;
    const position = shown.live && shown.playing ? i18n.t('stage.live') : i18n.time(shown.time);
    if (!this.isHeard(shown)) set(this.range, {'aria-label': i18n.t('stage.scrub'), 'aria-valuetext': position});
    text(this.live, i18n.t(shown.live ? 'stage.live.on' : 'stage.live'));
    this.live.classList.toggle('on', shown.live && shown.playing);
    set(this.live, {'aria-pressed': shown.live});
    this.drawMarks(from > 0);
  }

  /** A screen reader speaks each change of the focused slider, so it stands still while time runs. @param {Shown} shown */
  isHeard({playing}) {
    return playing && this.isTabbedTo && document.activeElement === this.range;
  }

  /** @param {string} value */
  move(value) {
    if (value === this.value) return;
    this.value = value;
    if (!this.range.matches(':active')) this.range.value = value;
    this.range.style.setProperty('--part', `${(Number(value) / STEPS) * 100}%`);
  }

  /** In px; what is no longer kept lies at the beginning. @param {number} time */
  place(time) {
    const [from, to] = this.span;
    return Math.round(((Math.max(time, from) - from) / (to - from)) * (this.width - 16) + 8);
  }

  /** Laws are marked where they are explained. */
  get knowsLaws() {
    const {store, lenses, lens} = this.ctx;
    return lenses.onStage(lens).hidesLaws ? store.marks().filter(({mark}) => mark !== 'violation') : store.marks();
  }

  /** Of the services on stage. One that would touch a weightier or a later one is left out. @param {boolean} trimmed */
  drawMarks(trimmed) {
    const [from, to] = this.span;
    set(this.marks, {viewBox: `0 0 ${this.width} 22`});
    const marks = this.knowsLaws.filter(one => one.time >= from && isOf(one, this.ctx.playhead.services)).reverse();
    const gap = (MARK_PX * (to - from)) / this.width; // in time, because rounded places would make marks flicker
    /** @type {number[]} */
    const taken = [];
    const drawn = trimmed ? [{class: 'mark trimmed', d: 'M2 5v12M5 5v12'}] : [];
    for (const kind of MARKS) {
      let d = '';
      for (const {time, mark} of marks) {
        if (mark !== kind || taken.some(other => Math.abs(other - time) < gap)) continue;
        taken.push(time);
        d += drawing(mark, this.place(time));
      }
      if (d) drawn.push({class: `mark ${kind}`, d});
    }
    const marked = drawn.map(path => path.class + path.d).join();
    replace(this.marks, marked, () => drawn.map(path => svg('path', path)));
    this.drawMoments();
    this.drawService();
    set(this.box, {title: trimmed ? this.ctx.i18n.t('stage.trimmed') : ''});
  }

  /** Below the line: when somebody led, and where the clients of this protocol waited long; a recent wait has its length. */
  drawService() {
    const {store, playhead, lens, i18n} = this.ctx;
    const [from, to] = this.span;
    const {led, waits, longest, each} = serviceOf(
      store.marks().filter(mark => isOf(mark, [lens.service, lens.client])),
      from,
      to,
    );
    const line = (/** @type {[number, number][]} */ parts) =>
      parts
        .filter(([, end]) => end > from)
        .map(([a, b]) => `M${this.place(a)} 4H${Math.max(this.place(b), this.place(a) + 2)}`)
        .join('');
    const named = this.namedWait.at(each, playhead.shown.time, playhead.wall());
    const told = named ? i18n.t('service.wait', {time: i18n.span(length(named))}) : '';
    const label = i18n.t('service.strip', {longest: longest ? i18n.span(length(longest)) : '–'}); // its words may come later than the run
    const served = [line(led), line(waits), told, named && this.place(named[0]), label].join();
    if (served === this.served) return;
    this.served = served;
    set(this.strip, {viewBox: `0 0 ${this.width} 14`, 'aria-label': label});
    this.strip.replaceChildren(
      svg('path', {class: 'led', d: line(led)}),
      svg('path', {class: 'waits', d: line(waits)}),
    );
    if (!named) return;
    const middle = Math.min(Math.max((this.place(named[0]) + this.place(named[1])) / 2, 60), this.width - 60);
    svg('text', {x: middle, y: 17, 'text-anchor': 'middle'}, this.strip).textContent = told;
  }

  /** The turns of the story by name, the latest first where there is no room for all. */
  drawMoments() {
    const {playhead, lenses, i18n} = this.ctx;
    const [from] = this.span;
    /** @type {{seq: number, x: number, room: number, mark: string, words: string}[]} */
    const named = [];
    let edge = this.width;
    const marks = this.knowsLaws.filter(mark => !repeatsPartition(mark, this.ctx.store));
    for (const {seq, time, mark, node} of momentsOf(marks, playhead.services, lenses).reverse()) {
      const words = i18n.t(`story.mark.${mark}`, {node});
      const room = 14 + [...words].reduce((sum, c) => sum + (c > '\u2e80' ? 13 : 7), 0);
      const x = Math.min(this.place(time) - 6, this.width - room);
      if (time < from || x < 0 || x + room > edge) continue;
      named.push({seq, x, room, mark, words});
      edge = x;
    }
    const told = named.map(m => `${m.seq} ${m.x} ${m.words}`).join();
    replace(this.moments, told, () =>
      named.reverse().map(({seq, x, room, mark, words}) => {
        const el = button(`moment ${mark}`, () => playhead.seek({seq}), [words], {tabindex: -1});
        el.style.left = `min(${x}px, 100% - ${room}px)`; // also on a bar that has just become shorter
        return el;
      }),
    );
  }
}

/** A shape of its own for each kind: a tick, a crown, a cross, a plus, a triangle. @param {string} mark @param {number} x */
function drawing(mark, x) {
  if (mark === 'commit') return `M${x} 14v2.5`;
  if (mark === 'election') return `M${x - 4} 7V1l2 2.4L${x} 0l2 3.4L${x + 4} 1v6z`;
  if (mark === 'crash') return `M${x - 3} 1l6 6M${x + 3} 1l-6 6`;
  if (mark === 'restart') return `M${x} 1v6M${x - 3} 4h6`;
  return `M${x} 0l4.5 8h-9z`;
}
