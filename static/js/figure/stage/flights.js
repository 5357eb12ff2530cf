/**
 * Messages in flight that the browser itself moves, at the pace of the shown time: the page draws no picture for them. Where
 * time went another way than foreseen, the next picture puts them right.
 */

import {h, svg} from '../../core/dom.js';
import {drawShapes, pillShapes, route} from './glyphs.js';
import {lengthOf, placeAt} from './tracks.js';

/** @typedef {import('./messages.js').Figure} Figure */
/** @typedef {import('./pills.js').Pill} Pill */
/** The shown time, how many µs of it pass in a wall ms, and up to which time. @typedef {{time: number, flow: number, until: number}} Pace */

/** In px: so far from its place nobody misses it, and from farther away than a leap it does not glide there. */
const SLACK = 4,
  LEAP = 60;
/** In wall ms: how far is looked ahead, how long it takes to come to its place, and how long its motion outlasts its way. The end of
 * a motion has the page draw a frame: before that, the next picture takes away what has arrived. */
const AHEAD = 100,
  CATCH = 200,
  RESTS = 250;

/** An element that goes along a line by itself. */
export class Glider {
  /** @param {HTMLElement} el @param {(far: number) => string} place its transform, so many px along the line @param {number} length the line's */
  constructor(el, place, length) {
    this.el = el;
    this.place = place;
    this.length = length;
    /** Where it is when, in wall ms. @type {[when: number, far: number][]} */ this.path = [];
    /** @type {Animation|null} */ this.motion = null;
    el.hidden = false;
  }

  /** Where it is seen. @param {number} now */
  placeAt(now) {
    const next = this.path.findIndex(([when]) => when > now);
    if (next < 1) return this.path.at(next)?.[1] ?? NaN;
    const [[start, from], [end, to]] = this.path.slice(next - 1, next + 1);
    return from + ((to - from) * (now - start)) / (end - start);
  }

  /** @param {number} far px along the line, where it is to be now @param {number} speed px in a wall ms @param {number} now
   * @param {number} [wait] wall ms until it leaves @param {number} [limit] px along the line, beyond which it does not go */
  glideTo(far, speed, now, wait = 0, limit = Infinity) {
    const end = Math.min(this.length, limit);
    const after = (/** @type {number} */ ms) =>
      Math.min(Math.max(far, end), Math.max(0, far + speed * Math.max(0, ms - wait)));
    const overshoots = this.placeAt(Infinity) > limit + SLACK;
    if (!overshoots && Math.abs(this.placeAt(now + AHEAD) - after(AHEAD)) < SLACK) return;
    const seen = this.placeAt(now);
    const whole = Math.max(CATCH, speed ? wait + ((speed > 0 ? end : 0) - far) / speed : 0);
    this.path = [[now, Math.abs(seen - far) < LEAP ? seen : far]];
    if (wait) this.path.push([now + Math.min(wait, CATCH), far]);
    this.path.push([now + CATCH, after(CATCH)]);
    if (whole > CATCH) this.path.push([now + whole, after(whole)]);
    this.path.push([now + whole + RESTS, after(whole)]);
    const stands = this.path.every(([, at]) => at === this.path[0][1]); // a motion that moves nothing has the page draw all of its frames
    const before = this.motion;
    const last = this.path.length - 1; // a last offset a hair below 1 has the browser add a frame without a place: a flash in the corner
    const frames = this.path.map(([when, at], i) => ({
      transform: this.place(at),
      offset: i === last ? 1 : (when - now) / (whole + RESTS),
    }));
    if (wait) {
      const unseen = `${frames[0].transform} scale(0)`; // until it leaves
      frames.splice(0, 1, {transform: unseen, offset: 0}, {transform: unseen, offset: frames[1].offset});
    }
    this.motion = this.el.animate(frames, {duration: stands ? 1 : whole + RESTS, fill: 'forwards'});
    this.motion.startTime = now;
    before?.cancel();
  }

  remove() {
    this.motion?.cancel();
    this.el.hidden = true;
  }
}

export class Flights {
  /** @param {Element} canvas what flies is over it, and under what is written in the ring */
  constructor(canvas) {
    this.root = h('div', {class: 'stage-flights', 'aria-hidden': 'true'});
    canvas.after(this.root);
    /** @type {Map<Figure|Pill, Glider>} */ this.gliders = new Map();
    /** The way of each pill, which stands still. @type {Map<Pill, Element>} */ this.routes = new Map();
    /** Unused elements for the dots of messages, kept for reuse and grouped by the image that is drawn on them.
     * @type {Map<ImageBitmap, HTMLElement[]>} */
    this.spare = new Map();
  }

  /** @param {Figure[]} figures those that are on their way, and those that leave before the next picture
   * @param {Pace} pace @param {number} ratio */
  show(figures, pace, ratio) {
    const now = Number(document.timeline.currentTime);
    const shown = new Set(figures.map(figure => figure.pill ?? figure));
    for (const [one, glider] of this.gliders) if (!shown.has(one)) this.drop(one, glider);
    for (const figure of figures) {
      const {pill} = figure;
      const make = () => (pill ? this.makePill(figure, pill) : this.makeDisc(figure, ratio));
      this.steer(pill ?? figure, figure, make, pace, now);
    }
  }

  /** @param {Figure|Pill} one @param {Figure} figure whose pace it has @param {() => Glider} make @param {Pace} pace @param {number} now */
  steer(one, {m, l, x, y, at, head, waiting, stands}, make, {time, flow, until}, now) {
    let glider = this.gliders.get(one);
    if (!glider) this.gliders.set(one, (glider = make()));
    const pace =
      waiting || stands || m.arrives <= m.from ? 0 : ((flow * (1 - m.at)) / (m.arrives - m.from)) * lengthOf(l);
    const wait = m.from > time ? (m.from - time) / flow : 0;
    const far = 'lines' in one ? at * lengthOf(l) : (x - l.x1) * l.ux + (y - l.y1) * l.uy;
    const speed = 'lines' in one ? pace : pace * (1 - head);
    const limit = speed > 0 ? far + speed * ((until - time) / flow - wait) : Infinity;
    glider.glideTo(far, speed, now, wait, limit);
  }

  /** @param {Figure} figure @param {number} ratio */
  makeDisc({l, image}, ratio) {
    const size = image.width / ratio;
    const el = this.spare.get(image)?.pop() ?? this.root.appendChild(disc(image, size));
    return new Glider(
      el,
      far => `translate(${l.x1 + l.ux * far - size / 2}px, ${l.y1 + l.uy * far - size / 2}px)`,
      lengthOf(l),
    );
  }

  /** @param {Figure} figure @param {Pill} pill */
  makePill({glyph, l}, pill) {
    const way = svg('svg', {class: 'route'});
    drawShapes(route(glyph, pill), way);
    this.root.prepend(way);
    this.routes.set(pill, way);
    const el = this.root.appendChild(h('div', {class: 'said'}));
    drawShapes(pillShapes(glyph, pill), svg('svg', {}, el));
    const place = (/** @type {number} */ far) => {
      const {x, y} = placeAt(pill, far / lengthOf(l));
      return `translate(${x}px, ${y}px)`;
    };
    return new Glider(el, place, pill.stop * lengthOf(l));
  }

  /** @param {Figure|Pill} one @param {Glider} glider */
  drop(one, glider) {
    this.gliders.delete(one);
    glider.remove();
    if ('lines' in one) {
      glider.el.remove();
      this.routes.get(one)?.remove();
      this.routes.delete(one);
      return;
    }
    this.spare.set(one.image, [...(this.spare.get(one.image) ?? []), glider.el]);
  }

  /** Nobody flies. */
  clear() {
    for (const [one, glider] of this.gliders) this.drop(one, glider);
  }

  /** After a change of size or theme other discs fly. */
  renew() {
    this.gliders.clear();
    this.spare.clear();
    this.routes.clear();
    this.root.replaceChildren();
  }
}

/** @param {ImageBitmap} image @param {number} size */
function disc(image, size) {
  const el = document.createElement('canvas');
  Object.assign(el, {width: image.width, height: image.height});
  Object.assign(el.style, {width: `${size}px`, height: `${size}px`});
  el.getContext('2d')?.drawImage(image, 0, 0);
  return el;
}
