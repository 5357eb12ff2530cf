/** The shop on a page: it keeps the picture up to date, lets messages fly, and reports gestures. */

import {set, svg} from '../../core/dom.js';
import {wantsNoMotion} from '../../core/motion.js';
import {head} from '../../figure/faces.js';
import {at, disc, edge, group, line, shape, toElement} from '../../figure/sketch.js';
import {describe} from './describe.js';
import {listen, meaningOf} from './gestures.js';
import {flightAt, frameFor, headOf, pathOf, WIDE} from './layout.js';
import {canvasOf, compose} from './picture.js';
import {Sprites} from './sprites.js';
import {colourOf, CROSS, envelope, SCISSORS} from './things.js';

/** @typedef {import('./picture.js').Sprite} Sprite */
/** @typedef {import('./gestures.js').Stroke} Stroke */
/** @typedef {import('./layout.js').Layout} Layout */

/**
 * @typedef {object} Shown
 * @property {import('./types.js').Scene} scene
 * @property {import('./types.js').Wave|null} [wave] whose messages are in flight
 * @property {number} [progress] of that wave, from 0 to 1
 * @property {import('./picture.js').Stamp|null} [stamp]
 * @property {Iterable<string>} [pressable] the ids of servers, people and letters, and 'cut' if the cut can be mended
 * @property {boolean} [canCut]
 * @property {Iterable<string>} [chosen] the customer to send, or one side of a cut that is being put together
 * @property {boolean} [isLoop] ordinary business, drawn without counts and slips so that it can repeat
 */

/** A gesture is reported even if it is not allowed now, so that the page can say why.
 * @typedef {{onPress: (kind: import('./picture.js').Kind, id: string) => void, onCut: (side: string[]) => void,
 *   onSend: (person: string, server: string) => void, onCarry: (letter: string, server: string) => void}} Handlers */

/** Scissors that show how to cut, within the ring. @param {Layout} layout @returns {Sprite} */
function cutHint({centre}) {
  const blades = shape('g', {class: 'snip'}, disc(0, 0, 17, 'surface'), SCISSORS);
  return {
    key: 'hint',
    ...centre,
    drawing: at(0, 0, shape('g', {class: 'hint'}, line('M-8 0H44', 'cut', 3, '5 8'), at(-26, 0, blades)), 1.25, 28),
  };
}

/** The head or the letter that is being carried, or the line that is being cut. @param {Layout} layout @param {Stroke} stroke */
function inHand(layout, {kind, id, from, to}) {
  if (kind === 'letter')
    return group(line(pathOf([from, to]), 'accent', 3, '1 8'), at(to.x, to.y, envelope('accent'), 1.8));
  const feet = kind === 'person' && layout.people.get(id);
  const degrees = (180 * Math.atan2(to.y - from.y, to.x - from.x)) / Math.PI;
  return feet
    ? group(line(pathOf([headOf(layout, feet), to]), colourOf(id), 3, '1 8'), at(to.x, to.y, head(id, 'calm'), 0.7))
    : group(line(pathOf([from, to]), 'cut', 5, '10 11'), at(to.x, to.y, SCISSORS, 1.4, degrees));
}

export class ShopView {
  /** It needs static/css/shop.css, and the texts of later/shop-picture.json.
   * @param {HTMLElement} root @param {import('../../core/i18n.js').I18n} i18n @param {Handlers} handlers */
  constructor(root, i18n, handlers) {
    this.i18n = i18n;
    this.handlers = handlers;
    this.wantsNoMotion = wantsNoMotion();
    /** @type {SVGSVGElement} */ this.canvas = svg('svg', {'data-live': ''}, root);
    this.sprites = new Sprites(this.canvas);
    this.flights = svg('g', {class: 'flights'}, this.canvas);
    this.hand = svg('g', {class: 'hand'}, this.canvas);
    /** @type {Shown|null} */ this.shown = null;
    /** @type {Layout|null} */ this.layout = null;
    /** @type {Stroke|null} */ this.stroke = null;
    /** What the sprites were made from, and the flights. @type {unknown[]} */ this.inputs = [];
    /** @type {Shown['wave']} */ this.wave = null;
    this.frame = WIDE;
    const measure = () => {
      this.frame = frameFor(root.clientWidth, root.clientHeight || Infinity);
      if (this.shown) this.draw(this.shown);
    };
    measure();
    new ResizeObserver(measure).observe(root);
    // Where the page cannot scroll, every swipe is a gesture, and gets an answer.
    const claims = (/** @type {Stroke} */ it) =>
      this.claims(it) || document.documentElement.scrollHeight <= innerHeight;
    listen(this.canvas, {claims, show: it => this.showStroke(it), end: it => this.report(it)});
  }

  /** Cheap while `scene` is the same object. @param {Shown} shown */
  draw(shown) {
    this.shown = shown;
    const {scene, stamp, isLoop, canCut} = shown;
    const hints = Boolean(canCut && !scene.sides.length && !stamp);
    const inputs = [
      this.frame,
      scene.goods,
      scene.servers.length,
      scene,
      this.i18n.lang(),
      JSON.stringify(stamp),
      isLoop,
      hints,
    ];
    const changed = inputs.findIndex((it, i) => it !== this.inputs[i]);
    this.inputs = inputs;
    if (changed >= 0) {
      // Nothing stays or travels from one layout or round to another.
      const continues = changed > 2;
      const letters = continues ? this.layout?.letters : undefined;
      const {layout, sprites} = compose(scene, this.i18n, {stamp, isLoop, frame: this.frame, letters});
      this.layout = layout;
      set(this.canvas, {...canvasOf(layout.frame), 'aria-label': describe(scene, this.i18n, isLoop)});
      this.sprites.draw(hints ? [...sprites, cutHint(layout)] : sprites, continues && !this.wantsNoMotion());
    }
    this.mark();
    this.drawFlights(shown);
  }

  /** Marks what can be pressed, what is picked, and what the pointer holds. */
  mark() {
    const {shown, stroke, layout} = this;
    if (!shown || !layout) return;
    const meant = stroke && this.claims(stroke) ? meaningOf(layout, stroke).servers : [];
    const [pressable, chosen] = [new Set(shown.pressable), new Set([...(shown.chosen ?? []), ...meant])];
    set(this.canvas, {'data-cuts': Boolean(shown.canCut)});
    for (const {el, sprite} of this.sprites.drawn.values()) {
      const {id} = sprite;
      if (!id) continue;
      const states = [pressable.has(id) && 'pressable', chosen.has(id) && 'chosen', stroke?.id === id && 'held'];
      set(el, {class: states.filter(Boolean).join(' ')});
    }
  }

  /** Without motion, messages stand halfway. @param {Shown} shown */
  drawFlights({wave = null, progress = 0}) {
    const flights = wave?.flights ?? [];
    if (wave !== this.wave) {
      const dot = (/** @type {string} */ owner) =>
        group(disc(0, 0, 9, colourOf(owner), edge('surface', 2)), at(0, 0, CROSS, 0.8));
      this.flights.replaceChildren(...flights.map(({owner}) => toElement(dot(owner))));
      this.wave = wave;
    }
    flights.forEach((flight, i) => {
      const place =
        this.layout && flightAt(this.layout, flight, this.wantsNoMotion() ? (flight.isLost ? 1 : 0.5) : progress);
      set(this.flights.children[i], {
        class: place ? (place.isGone ? 'gone' : 'flying') : 'nowhere',
        transform: `translate(${place?.x ?? 0} ${place?.y ?? 0})`,
      });
    });
  }

  /** Whether a drag from there does anything now. @param {Stroke} stroke */
  claims({kind, id, from}) {
    if (kind === 'letter') return new Set(this.shown?.pressable).has(id);
    if (kind === 'person') return new Set(this.shown?.pressable).has(id) && this.shown?.scene.goods !== 'key';
    return Boolean(this.shown?.canCut) && from.y < (this.layout?.frame.floor ?? 0);
  }

  /** @param {Stroke|null} stroke */
  showStroke(stroke) {
    const {layout} = this;
    this.stroke = stroke;
    this.mark();
    this.hand.replaceChildren();
    if (!stroke || !layout || !this.claims(stroke) || meaningOf(layout, stroke).does === 'press') return;
    toElement(inHand(layout, stroke), this.hand);
  }

  /** @param {Stroke} stroke */
  report(stroke) {
    if (!this.layout) return;
    const {does, servers} = meaningOf(this.layout, stroke);
    if (does === 'press' && stroke.kind) this.handlers.onPress(stroke.kind, stroke.id);
    else if (does === 'press' || (!servers.length && this.claims(stroke))) return;
    else if (does === 'send') this.handlers.onSend(stroke.id, servers[0] ?? '');
    else if (does === 'carry') this.handlers.onCarry(stroke.id, servers[0] ?? '');
    else this.handlers.onCut(servers);
  }
}
