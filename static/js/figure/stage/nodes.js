/**
 * The figures of nodes and clients: a disc with the name inside, the role as border and badge, a timer around it, and a
 * few words beside it. A figure is made once; drawing changes only what differs.
 */

import {set, svg, text} from '../../core/dom.js';
import {nameIn, fitText, textWidth} from '../../core/widths.js';
import {drawShapes} from '../board/shapes.js';
import {appleShape} from '../board/apples.js';
import {Bust} from './bust.js';
import {WANTED_EM} from './labels.js';
import {jolt, land} from './motion.js';
import {Signs, Words} from './notes.js';

/** @typedef {import('./layout.js').Layout} Layout */

/** In px: a timer's ring grows by so much. The browser paints all that stands around it anew. */
const STEP = 3;
/** The radius for which widths of lines and badges are given, in px. */
const USUAL_RADIUS_PX = 32;
/** The line width of the timer around a node, which is also its distance from the disc. */
const RIM_PX = 5.5;
/** The word for a crash shrinks this far before it is left out. */
const SMALL_EM = 0.85,
  MIN_TYPE_PX = 12;
/** The size of a value that has its label to itself. */
const LARGE_EM = 1.6;

/** The SVG paths of the badges: a crown for a leader, and an eye for an observer. They show the role by shape, in addition
 * to the disc's border. @type {Record<string, string>} */
const BADGES = {
  leads: 'M-12 0 L-14 -14 L-6 -8.5 L0 -17.5 L6 -8.5 L14 -14 L12 0 Z',
  observes: 'M-13 -5 Q0 -19 13 -5 Q0 9 -13 -5 Z M-2 -5 a2 2 0 1 0 4 0 a2 2 0 1 0 -4 0 Z',
};
/** @type {Record<string, number>} */
const BORDERS_PX = {holds: 5, looks: 3};

/** A cross or two bars. @param {string} status */
const statusSigns = status => (status === 'crashed' || status === 'paused' ? [{sign: status, title: ''}] : []);

/** What each figure was when it was last named. @type {WeakMap<object, string>} */
const namedAs = new WeakMap();

/** A screen reader speaks each change of the focused figure's name. So while time runs, only a new state changes it.
 * @param {{root: Element}} figure @param {{aria: string, isRunning: boolean}} model @param {string} state */
function nameOf(figure, {aria, isRunning}, state) {
  const hasKeyboard = document.activeElement === figure.root && figure.root.matches(':focus-visible');
  if (isRunning && hasKeyboard && namedAs.get(figure) === state) return {};
  namedAs.set(figure, state);
  return {'aria-label': aria};
}

export class NodeFigure {
  /** @param {string} id @param {Element} parent */
  constructor(id, parent) {
    this.id = id;
    this.root = svg('g', {class: 'node', role: 'button', tabindex: 0, 'data-node': id}, parent);
    this.spot = svg('circle', {class: 'spot'}, this.root);
    this.selected = svg('circle', {class: 'selected'}, this.root);
    this.flash = svg('circle', {class: 'flash'}, this.root);
    this.body = svg('circle', {class: 'body'}, this.root);
    this.track = svg('circle', {class: 'timer-track'}, this.root);
    this.timer = svg('circle', {class: 'timer', pathLength: 100}, this.root);
    this.border = svg('circle', {class: 'border'}, this.root);
    this.name = svg('text', {class: 'name'}, this.root);
    this.badge = svg('path', {class: 'badge'}, this.root);
    this.signs = new Signs(this.root);
    this.label = svg('g', {class: 'label', 'data-label-of': id, 'aria-hidden': 'true'}, parent);
    this.words = new Words(this.label, ['role', 'state']);
    /** How far its ring is drawn. */
    this.part = -1;
    this.isNamed = true;
    /** As it was drawn last. @type {{isDown: boolean, standing: string}|null} */ this.was = null;
  }

  remove() {
    this.root.remove();
    this.label.remove();
  }

  get written() {
    return this.words.written;
  }

  /** Where it stands and how large. @param {Layout} box */
  place(box) {
    const {x, y, label} = box.nodes[this.id];
    const {r, type, column} = box;
    const scale = r / USUAL_RADIUS_PX;
    const {words, size} = nameIn(this.id, r, type);
    this.box = box;
    this.isNamed = words === this.id;
    set(this.root, {transform: `translate(${x} ${y})`});
    set(this.spot, {r: column ? 0 : 1.42 * r});
    set(this.selected, {r: r + 10.5 * scale});
    for (const circle of [this.track, this.timer]) set(circle, {r: r + RIM_PX * scale, 'stroke-width': RIM_PX * scale});
    text(this.name, words);
    set(this.name, {'font-size': size});
    set(this.badge, {transform: `translate(0 ${-r - 3.5 * scale}) scale(${1.3 * scale})`});
    this.words.place(column ? undefined : label, type);
  }

  /**
   * @param {any} model what to show: see model.js
   * @param {boolean} [turns] whether it is time for its ring to go on
   */
  draw(model, turns = true) {
    const {r, column} = /** @type {Layout} */ (this.box);
    set(this.root, {
      class: `node ${model.status} ${model.standing}${model.isOutside ? ' outside' : ''}${model.chosen ? ' chosen' : ''}${model.told ? ` told-${model.told}` : ''}`,
      ...nameOf(this, model, `${model.status} ${model.standing}`),
    });
    this.body.style.fill = model.backs ? `var(--${model.backs})` : '';
    set(this.border, {r, 'stroke-width': ((BORDERS_PX[model.standing] ?? 0) * r) / USUAL_RADIUS_PX});
    const badge = BADGES[model.standing];
    set(this.badge, {class: badge ? 'badge' : 'badge none', d: badge ?? ''});
    this.drawTimer(model.timer, turns);
    this.drawMoments(model, r);
    this.drawLabel(model);
    const signs = [...statusSigns(model.status), ...(column ? [] : model.signs)];
    this.signs.draw(signs, r, model.isLively && Boolean(this.was));
    this.react(model, r);
  }

  /** A crash jolts it as soon as somebody asks for one, and a crown lands. @param {any} model @param {number} r */
  react({status, told, standing, isLively}, r) {
    const {was} = this;
    this.was = {isDown: status === 'crashed' || told === 'crash', standing};
    if (!was || !isLively) return;
    if (this.was.isDown && !was.isDown) jolt(this.root, r);
    if (standing === 'leads' && was.standing !== 'leads') land(this.badge, r);
  }

  /** Its role, or who plays it; and where no board tells them, its term and its value. @param {any} model */
  drawLabel({player, down, roleText, eraText, value}) {
    const {words} = this;
    const who = [this.isNamed ? '' : this.id, player].map(name => fitText(name, words.type, words.room));
    const state = this.box?.alone ? words.join([eraText, value]) : '';
    const brief = roleText.replace(/ [A-Z]\w+$/, ''); // “standby” for “standby NameNode”
    const role = words.join([...who, ...roleText.split(' · ')]) || words.join([brief]);
    const small = Math.max(MIN_TYPE_PX, SMALL_EM * words.type);
    if (down && !role && textWidth(roleText, small) <= words.room) return words.draw([roleText], small);
    if (roleText && !role && words.label?.lines === 2) return words.draw(words.wrap(roleText));
    if (this.box?.alone && value && !state && !role) return words.draw(words.wrap(value));
    // Where a lesson shows nothing but values, they are what one looks at.
    const isLarge =
      !eraText &&
      words.label?.lines === 2 &&
      !role &&
      textWidth(state, LARGE_EM * words.type) <= Math.min(words.room, WANTED_EM * words.type);
    words.draw([role, state], isLarge ? LARGE_EM * words.type : words.type);
  }

  /** Clockwise from twelve o'clock. @param {number} part 0 to 1, or less than 0 for no timer @param {boolean} [turns] whether it is time
   * to go on; a timer that begins anew does not wait */
  drawTimer(part, turns = true) {
    if (!turns && this.part >= 0 && part >= this.part) return;
    this.part = part;
    const shown = part >= 0;
    const steps = Math.ceil((2 * Math.PI * /** @type {Layout} */ (this.box).r) / STEP);
    set(this.track, {class: shown ? 'timer-track' : 'timer-track none'});
    set(this.timer, {
      class: shown ? 'timer' : 'timer none',
      'stroke-dasharray': `${((Math.floor(Math.min(1, Math.max(0, part)) * steps) / steps) * 100).toFixed(1)} 100`,
    });
  }

  /** What lasts only a moment. @param {any} model @param {number} r */
  drawMoments(model, r) {
    const size = model.standing === 'observes' ? 0.84 * r : r;
    const flash = this.box?.column ? 0.3 : 0.7; // in radii
    set(this.body, {r: size});
    set(this.flash, {r: r * (1.1 + flash * model.flash), opacity: model.flash > 0 ? (1 - model.flash).toFixed(3) : 0});
  }
}

/** An old value, and an answer that holds no more. */
const BAD_NEWS = new Set(['stale', 'undone']);
/** What a read has brought. */
const APPLES = new Set(['fresh', 'stale', 'none']);

export class ClientFigure {
  /** @param {string} id @param {Element} parent */
  constructor(id, parent) {
    this.id = id;
    this.root = svg('g', {class: 'client', role: 'button', tabindex: 0, 'data-node': id}, parent);
    this.spot = svg('circle', {class: 'spot'}, this.root);
    this.selected = svg('circle', {class: 'selected'}, this.root);
    this.body = svg('circle', {class: 'body'}, this.root);
    this.wait = svg('circle', {class: 'wait', pathLength: 100}, this.root);
    this.bust = new Bust(id, this.root);
    this.name = svg('text', {class: 'name'}, this.root);
    this.root.append(' '); // its visible words, read as one text, are then part of its name
    this.note = svg('g', {class: 'note'}, this.root);
    this.words = new Words(this.note, ['', '']);
    this.signs = new Signs(this.root);
    this.apples = svg('g', {class: 'apples', 'aria-hidden': 'true'}, this.root);
  }

  remove() {
    this.root.remove();
  }

  get written() {
    return this.words.written;
  }

  /** @param {Layout} box */
  place(box) {
    const place = box.clients[this.id];
    const r = box.clientR;
    this.box = box;
    set(this.root, {transform: `translate(${place.x} ${place.y})`});
    set(this.body, {r});
    set(this.spot, {r: 1.3 * r});
    set(this.selected, {r: 1.3 * r});
    set(this.wait, {r: 1.15 * r, 'stroke-width': 0.11 * r});
    set(this.apples, {transform: `translate(${-place.side * r * 1.55} 0)`});
    this.words.place(box.column ? undefined : place.label, box.type, place);
  }

  /** @param {any} model */
  draw(model) {
    const {clientR: r, type, column} = /** @type {Layout} */ (this.box);
    const {words, size} = nameIn(model.name, r, type);
    text(this.name, words);
    set(this.name, {'font-size': size, ...this.bust.draw(model, words, r, type)});
    set(this.root, {
      class: `client ${model.status}${model.hasFace ? ' faced' : ''}${model.chosen ? ' chosen' : ''}${model.asked ? ` told-${model.asked}` : ''}`,
      ...nameOf(this, model, model.status),
    });
    this.drawTimer(model.waiting);
    const kind = column ? '' : (model.told?.kind ?? '');
    set(this.note, {class: `note${BAD_NEWS.has(kind) ? ` ${kind}` : ''}`});
    drawShapes(
      this.apples,
      APPLES.has(kind) ? [appleShape(kind === 'none' ? 'hollow' : kind, 0, 0, 0.056 * r)] : [],
      false,
    );
    if (model.isSilent) this.words.draw([]);
    else this.drawLabel(model, words === model.name);
    const sign = kind === 'locks' ? 'lock' : kind === 'watches' || model.watching ? 'watches' : '';
    this.signs.draw([...statusSigns(model.status), ...(sign && !column ? [{sign, title: model.watching}] : [])], r);
  }

  /** What it asks or was told, over a measure or its watches. In a single line, a measure goes first, and old news last.
   * @param {ReturnType<typeof import('./model.js').clientModel>} model @param {boolean} isNamed by its disc */
  drawLabel({name, note, told, measure, ...model}, isNamed) {
    const {words} = this;
    const watching = words.fits(model.watching) ? model.watching : model.watchedPaths || model.watching;
    const isTall = words.label?.lines === 2;
    const fitting = measure?.find(form => words.fits(form));
    const single = fitting || (model.onlyWatches && watching) || note || watching;
    const said = (isTall ? [note, fitting ?? (told ? '' : watching)] : [single]).filter(Boolean);
    const lines = isNamed || (said.length && !isTall) ? said : [name, ...said];
    const apart = lines.flatMap(line => words.wrap(line, 1)).filter(Boolean);
    const wrapped = lines.map(line => words.wrap(line)).find(([first]) => first) ?? [];
    words.draw(apart.length > 1 || (isTall && fitting) ? apart : wrapped);
  }

  /** @param {number} part of its patience, 0 to 1, or less than 0 if it waits for nothing */
  drawTimer(part) {
    set(this.wait, {
      class: part >= 0 ? 'wait' : 'wait none',
      'stroke-dasharray': `${(Math.min(1, Math.max(0, part)) * 100).toFixed(1)} 100`,
    });
  }
}
