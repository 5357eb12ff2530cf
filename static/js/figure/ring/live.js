/** The interactive stage that shows the servers in a ring or in rows. It redraws the picture only when its content changes,
 * updates the timers, and lets `Flights` draw the messages. It changes the cluster only through `ctx.actions`. */

import {h, set, svg} from '../../core/dom.js';
import {drawShapes} from '../board/shapes.js';
import {Pointing} from '../stage/pointing.js';
import {Flights} from './flights.js';
import {layOut} from './layout.js';
import {pictureShapes} from './picture.js';
import {sceneOf} from './position.js';
import {readerOf} from './reader.js';
import {shotAt, shotOf} from './shot.js';
import {wordsOf} from './shot-servers.js';
import {shotInWords} from './shot-words.js';
import {pointerShapes, surfaceOf} from './surface.js';
import {timerShapes} from './timers.js';

/** @import {Changed, Ctx, Shown, View} from '../../types.js' */
/** @import {Surface} from '../stage-types.js' */
/** @import {Layout, Server, Shot} from './types.js' */

/** While time runs, the timer arcs around the servers are redrawn at this interval. */
const RIM_INTERVAL_MS = 100;

/** Slightly longer than the transition in ring.css that slides the servers to other seats. */
const SLIDE_MS = 1000;

/** While the servers slide to other seats, hides the elements that cannot slide with them, and fades those in
 * afterwards. @param {Element} svg @param {Set<Element>} sliding the cells and labels that were there before */
function showAfterSlide(svg, sliding) {
  for (const el of svg.querySelectorAll('.cell, [data-label], .glow, .lines, .ruling, .flights')) {
    if (sliding.has(el)) continue;
    el.animate({opacity: [0, 0, 1], offset: [0, 0.7, 1]}, SLIDE_MS).startTime = document.timeline.currentTime;
  }
}

/** Returns a string that changes when the servers change seats. @param {Layout} layout */
const arrangementOf = ({isLined, seats}) => `${isLined} ${Object.keys(seats)}`;

/** Whether the only change since the last frame is that the simulation has advanced. @param {Changed} changed */
const isOnlyTime = changed => Object.keys(changed).every(what => ['time', 'seq', 'events'].includes(what));

/** Returns a string that changes when the picture must be redrawn. Timers are drawn separately, so it includes only whether
 * each exists, not its remaining time. @param {Shot} shot */
const fingerprint = shot => JSON.stringify(shot, (key, value) => (key === 'timer' ? value !== null : value));

/** @param {Server} server */
const standingOf = ({status, shelf}) => `${status} ${wordsOf(shelf.role)}`;

export class RingStage {
  /** @param {HTMLElement} holder @param {Ctx} ctx */
  constructor(holder, ctx) {
    this.ctx = ctx;
    /** The element of the picture. It fills `holder`, except for the space reserved for the caption. @type {HTMLElement} */
    this.root = holder.appendChild(h('div', {class: 'ring-stage'}));
    /** @type {SVGSVGElement} */ this.svg = svg('svg', {class: 'stage-svg ring-picture', role: 'group'}, this.root);
    this.layers = {
      picture: svg('g', {}, this.svg),
      timers: svg('g', {'aria-hidden': 'true'}, this.svg),
      pointer: svg('g', {'aria-hidden': 'true'}, this.svg),
    };
    this.flights = new Flights(this.root, this.svg, ctx);
    /** @type {Pointing} */ this.pointing = this.makePointing();
    const open = (/** @type {string} */ id) => this.pointing.openMenu({kind: 'node', id});
    this.board = readerOf(ctx, () => this.remarks, open);
    this.root.append(this.board.holder);
    /** @type {Shown|undefined} */ this.shown = undefined;
    /** @type {Surface|null} */ this.surface = null;
    /** The sentence, hand-written or generated, for which the picture was last drawn. @type {object|undefined} */
    this.sentence = undefined;
    this.size = {width: 0, height: 0};
    /** What was drawn last. `key` identifies its content and size, so that an unchanged picture is not redrawn.
     * @type {{scene: import('./shot.js').Scene, shot: Shot, layout: Layout, key: string}|null} */
    this.drawn = null;
    /** The wall time at which the timer arcs were last drawn. */
    this.turnedAt = -Infinity;
    this.resized = new ResizeObserver(() => ctx.playhead.changed({size: true}));
    this.resized.observe(this.root);
  }

  /** @returns {Pointing} */
  makePointing() {
    return new Pointing(this);
  }

  get isCalm() {
    return this.flights.isCalm;
  }

  /** Lines for screen readers that describe what the picture shows beyond the table of server states. */
  get remarks() {
    return this.drawn ? shotInWords(this.drawn.shot, this.ctx.i18n) : [];
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    const {ctx, shown: before} = this;
    if (changed.all || changed.size) this.size = {width: this.root.clientWidth, height: this.root.clientHeight};
    if (!shown.view || !this.size.width || !this.size.height) return;
    this.shown = shown;
    const sentence = ctx.beat ?? ctx.narrator?.narrationOf(ctx.lens.service);
    const isSameMoment = shown.view === before?.view && sentence === this.sentence;
    this.sentence = sentence;
    const mayDiffer = !isSameMoment || shown.playing !== before.playing || !isOnlyTime(changed);
    if (mayDiffer) this.drawPicture(shown, shown.view, changed);
    if (!this.drawn) return;
    if (mayDiffer || shown.time !== before.time) this.drawTimers(shown, isOnlyTime(changed));
    this.flights.hovered = this.pointing.hovered.message;
    this.flights.draw(shown, this.drawn.shot, this.drawn.layout);
    if (mayDiffer || (!shown.playing && shown.time !== before.time)) this.board.update(shown);
  }

  /** @param {Shown} shown @param {View} view @param {Changed} changed */
  drawPicture(shown, view, changed) {
    const {ctx, size, layers} = this;
    const scene = sceneOf(ctx, view, shown.time);
    const shot = this.withSteadyFocus(shotOf(scene), shown);
    const key = JSON.stringify(size) + fingerprint(shot);
    if (this.drawn?.key === key) this.drawn.scene = scene;
    else {
      const layout = layOut(shot, size.width, size.height);
      const moves = this.drawn !== null && !changed.size && !changed.scrubbed && !ctx.playhead.reduced();
      const regroups = moves && arrangementOf(layout) !== (this.drawn && arrangementOf(this.drawn.layout));
      const sliding = regroups && new Set(this.svg.querySelectorAll('.cell, [data-label]'));
      this.drawn = {scene, shot, layout, key};
      this.surface = surfaceOf(shot, layout, this.flights, ctx);
      set(this.svg, {...size, viewBox: `0 0 ${size.width} ${size.height}`, 'data-picture': shot.picture});
      this.svg.classList.toggle('is-moving', moves);
      drawShapes(layers.picture, pictureShapes(shot, layout), moves);
      if (sliding) showAfterSlide(this.svg, sliding);
      this.pointing.moveButton(this.pointing.near);
      this.turnedAt = -Infinity;
    }
    set(this.svg, {'aria-label': ctx.i18n.t('stage.aria')});
    drawShapes(
      layers.pointer,
      pointerShapes(this.drawn.layout, ctx.selection.get().node, this.pointing.hovered.link),
      false,
    );
  }

  /** A screen reader repeats the focused server's name at every change. So while time runs, that name changes only with the
   * server's role, and where a story comes to its end. @param {Shot} shot @param {Shown} shown @returns {Shot} */
  withSteadyFocus(shot, {playing}) {
    const {player} = this.ctx.playhead;
    const isAtEnding = player?.beat && player.isLast && player.hasMoved;
    const id = this.svg.contains(document.activeElement) && document.activeElement?.getAttribute('data-node');
    const earlier = playing && !isAtEnding && this.drawn?.shot.servers.find(it => it.id === id);
    if (!earlier) return shot;
    const isKept = (/** @type {Server} */ it) => it.id === id && standingOf(it) === standingOf(earlier);
    return {...shot, servers: shot.servers.map(it => (isKept(it) ? {...it, said: earlier.said} : it))};
  }

  /** @param {Shown} shown @param {boolean} mayWait whether a later frame will do */
  drawTimers({time, playing}, mayWait) {
    const {drawn, ctx} = this;
    const now = ctx.playhead.wall();
    if (!drawn || (playing && mayWait && now - this.turnedAt < RIM_INTERVAL_MS)) return;
    this.turnedAt = now;
    drawShapes(this.layers.timers, timerShapes(shotAt(drawn.shot, drawn.scene, time), drawn.layout), false);
  }

  /** @param {string} kind @param {any} id */
  placeOf(kind, id) {
    return this.pointing.placeOf(kind, id);
  }

  remove() {
    this.resized.disconnect();
    this.flights.remove();
    this.board.remove();
  }
}
