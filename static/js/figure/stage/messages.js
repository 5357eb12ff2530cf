/**
 * Messages in flight, over the ring. A message's place is a function of the message and the shown time; glyphs are
 * drawn once each and stamped. A message that flies on is the same object in the next view, so what does not change
 * about it (its line, its glyph) is looked up once, and a frame only moves its figure. A few that do nothing but fly
 * are moved by the browser; all others are drawn on a canvas. pills.js chooses the messages that are pills with
 * words; the others are dots.
 */

import {MAX_FRAME_MS} from '../../core/frame-timing.js';
import {leaders} from '../../core/leaders.js';
import {markOfMessage} from '../../core/pending.js';
import {share} from '../../core/reduce.js';
import {crossPlace, saidBy, toldOfLosses, withoutLostCopies} from './said.js';
import {wayBetween} from './detours.js';
import {endOf, Fading, isResent, messageBeforeDrop, requestOf, rulesBehind} from './effects.js';
import {Flights} from './flights.js';
import {cross, heading, outline, route, spoken} from './glyphs.js';
import {clearCrosses, lostFigures} from './lost.js';
import {inFocus, measures} from './measures.js';
import {flyingMessages, isSeparated} from './facts.js';
import {isIdle} from './weight.js';
import {calmed, MOST_READ, planPills, sampleOf} from './pills.js';
import {relevantOf} from './relevant.js';
import {isDirected} from './shot.js';
import {boundsOf, Sheet} from './sheet.js';
import {Stamps} from './stamps.js';
import {timerSpots} from './timer-spots.js';
import {clearOf, crownsOf, dotAt, freePlace, lengthOf, placeAt} from './tracks.js';
import {wallAt, wallsOf} from './wall.js';

/** @import {Ctx, Event, Message, MessageLook} from '../../types.js' */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {NonNullable<ReturnType<typeof import('./layout.js').line>>} Line */
/** @typedef {{m: Message, id: number, l: Line, glyph: MessageLook, image: ImageBitmap, r: number,
 *   at: number, waiting: boolean, stands: boolean, x: number, y: number, words: string, stop: number, head: number, aims?: boolean, pill?: Pill,
 *   centre: {x: number, y: number}, left: number, dead: boolean, doomed?: boolean, isPast?: boolean, mark?: string}} Figure stands: at a partition's wall; stop: the share of its line
 *   at which it ends; head: the share at which its dot sets out, apart from others; aims: its dot's
 *   way is drawn to the end; centre: its pill's; dead: it was lost here, and fades until nothing is `left`;
 *   doomed: it is dropped but still flies, and the picture stands still; isPast: it has been delivered;
 *   mark: what is arranged for it */
/** @typedef {import('./pills.js').Pill} Pill */

/** So many are drawn on whole pixels: at half the cost, and no eye follows a single one. */
const CROWD = 100;

/** More than so many cost the browser as much as a canvas. */
const FEW = 24;

/** What flies behind each other closes up on the last part of the way, one of this number. */
const OPENS = 6;

/** A dot sets out this far from its sender, in its own radii, and at most at this share of its way. */
const HEAD_RADII = 4,
  MOST_HEAD = 0.3;

/** @param {Figure} figure */
const looksHeld = ({m, mark}) => (m.held ? !mark : mark === 'hold' || mark === 'message');

export class Messages {
  /** @param {HTMLCanvasElement} canvas @param {Ctx} ctx */
  constructor(canvas, ctx) {
    this.canvas = canvas;
    this.sheet = new Sheet(canvas);
    this.flights = new Flights(canvas);
    this.pen = this.sheet.pen;
    this.ctx = ctx;
    this.stamps = new Stamps(getComputedStyle(canvas), 1);
    /** @type {Map<string, Line|null>} */ this.lines = new Map();
    /** @type {WeakMap<Message, Figure|null>} */ this.known = new WeakMap();
    /** @type {any} whose glyphs the figures wear */ this.lens = null;
    /** @type {Figure[]} as they were drawn last: what can be hit */ this.figures = [];
    /** @type {Figure[]} those that were lost, as they were drawn last */ this.gone = [];
    this.hovered = 0;
    /** The transaction that a lesson's board follows. */
    this.txn = '';
    this.fades = new Fading(ctx.playhead);
    /** The sides of a partition, and how far messages come. @type {{groups: string[][], stops: Map<string, number>}} */
    this.walls = {groups: [], stops: new Map()};
    /** The pills, and what they were planned for. @type {{said: import('./pills.js').Said[], pills: Map<number, Pill>, rest?: string, txn?: string}} */
    this.plan = {said: [], pills: new Map()};
    /** @type {{messages: any, offsets: Map<number, number>}} */
    this.spread = {messages: null, offsets: new Map()};
  }

  /** After a change of size or theme. @param {Layout} box */
  place(box) {
    this.box = box;
    this.ratio = Math.min(2, devicePixelRatio || 1);
    this.sheet.renew(this.ratio);
    this.stamps = new Stamps(getComputedStyle(this.canvas), this.ratio);
    this.walls = {groups: [], stops: new Map()};
    this.lines.clear();
    this.flights.renew();
    this.forget();
    this.spread = {messages: null, offsets: new Map()};
  }

  /** @param {import('../../types.js').Shown} shown @param {{event: Event, age: number}[]} recent
   * @param {() => import('./tracks.js').Taken[]} written the words on the stage, which pills keep clear of */
  draw(shown, recent, written) {
    if (this.ctx.shot?.isArranging || this.ctx.shot?.lost) shown = {...shown, playing: false};
    const {
      ctx: {playhead},
      pen,
      flights,
    } = this;
    if (this.lens !== this.ctx.lens) this.forget();
    const [moving, lost] = [this.moveFigures(shown), lostFigures(this, recent, shown)];
    const isWanted = (/** @type {Figure} */ it) => this.isChosen(it) && !this.ctx.journey?.pointed?.has(it.id); // not only by a lesson's focus
    const kept = new Set(relevantOf([...moving, ...lost], this.ctx, shown.time, isWanted));
    this.figures = moving.filter(figure => kept.has(figure));
    const gone = (this.gone = lost.filter(figure => kept.has(figure)));
    const words = shown.playing || this.box?.column ? [] : written();
    const taken = this.makeWay(shown, written);
    this.placePills([...this.figures, ...gone], shown, written);
    if (taken) clearCrosses([...this.figures, ...gone], taken);
    const fly = playhead.canGlide && !playhead.reduced() && this.onlyFly(shown, gone);
    const flying = fly ? [...this.figures, ...this.leavingSoon(shown)] : this.figures;
    if (fly) flights.show(flying, {time: shown.time, flow: playhead.flow, until: playhead.flowsUntil}, this.ratio ?? 1);
    else flights.clear();
    const drawn = fly ? [] : this.figures;
    if (!drawn.length && !gone.length) return this.sheet.clear();
    if (!fly) playhead.moves = true;
    const all = [...gone, ...drawn];
    this.sheet.turn(boundsOf(all));
    pen.imageSmoothingEnabled = drawn.length < CROWD;
    for (const one of all) if (one.pill) this.stamps.paint(pen, route(one.glyph, one.pill), this.opacityOf(one));
    for (const figure of all) if (!figure.pill) this.drawHeading(figure, shown);
    for (const {x, y, w, h} of words) pen.clearRect(x - w / 2 - 1, y - h / 2 - 1, w && w + 2, h + 2); // lines pass behind words
    for (const figure of all) if (!figure.pill) this.drawDot(figure);
    for (const figure of all) if (figure.pill) this.drawPill(figure);
    return undefined;
  }

  /** Dots that stand still keep clear of words and crowns, which it returns. In a story, those that a cut will stop are crosses.
   * @param {import('../../types.js').Shown} shown @param {() => import('./tracks.js').Taken[]} written */
  makeWay({playing, time, view}, written) {
    const {box, ctx} = this;
    if (!box || box.column || !view || (playing && time < (ctx.shot?.restsAt ?? Infinity))) return null;
    const taken = [...written(), ...crownsOf(box, leaders(view, ctx.lens))];
    const isStory = ctx.shot?.traffic === 'wave' && ctx.shot.message && !ctx.shot.isArranging;
    for (const figure of this.figures.filter(({m}) => !m.held)) {
      figure.doomed ||= Boolean(isStory) && figure.stop < 1;
      Object.assign(figure, clearOf(taken, figure));
    }
    return taken;
  }

  /** Plans anew only when the messages that have words change, or a picture that stands still does.
   * @param {Figure[]} figures @param {import('../../types.js').Shown} shown @param {() => import('./tracks.js').Taken[]} written */
  placePills(figures, {playing, time, view}, written) {
    const box = /** @type {Layout} */ (this.box);
    const {said, pills} = this.plan;
    const {shot} = this.ctx;
    const followed = isDirected(shot) && this.ctx.journey?.messages; // the others are pale dots
    const isOther = (/** @type {string} */ id) => shot?.client && view?.nodes[id]?.client && id !== shot.client;
    const all = figures.filter(
      ({m, words, glyph, id, dead}) =>
        words &&
        id !== shot?.message &&
        (shot?.traffic !== 'wave' || shot.isArranging || shot.lost) &&
        (shot?.isArranging || !(isOther(m.src) || isOther(m.dst))) &&
        (!glyph.small || !playing || pills.has(id)) &&
        (!followed || dead || followed.has(id)),
    );
    const lessonRests = shot?.since !== undefined && !playing && !shot.isArranging;
    const worded = lessonRests && !measures(this.ctx, 'losses') ? calmed(all) : all;
    const needsSample = lessonRests && !followed && !box.bare && worded.every(({dead}) => dead);
    if (needsSample) worded.push(...sampleOf(figures, m => this.wordsOf(m)));
    const hasWords = (/** @type {Figure} */ {m, words}) => words || this.wordsOf(m);
    worded.push(...figures.filter(figure => figure.id === shot?.message && hasWords(figure)));
    const wordy = shot?.isArranging ? withoutLostCopies(worded) : shot?.lost ? toldOfLosses(worded) : worded;
    for (const one of worded) if (one.mark === 'drop' && !wordy.includes(one)) Object.assign(one, crossPlace(one));
    const rest = playing || !wordy.length ? '' : JSON.stringify([time, shot?.isArranging || written()]);
    const isSame =
      wordy.length === said.length && wordy.every(({m, stop}, i) => m === said[i].m && stop === said[i].stop);
    if (!isSame || this.txn !== this.plan.txn || (rest && rest !== this.plan.rest)) {
      const now = wordy.map(figure => saidBy(figure, this, playing));
      const around = now.length
        ? {
            written: [...written(), ...(this.restsWithTargets ? timerSpots(this.ctx, box) : [])],
            walls: box.column ? [] : wallsOf(box, this.walls.groups),
            rests: !playing,
          }
        : {};
      this.plan = {
        said: now,
        pills: planPills(now, box, shot?.isArranging && !this.plan.rest ? new Map() : pills, around),
        rest,
        txn: this.txn,
      };
    }
    for (const figure of worded) if (shot?.lost && figure.dead) figure.aims = true;
    for (const figure of wordy) {
      figure.aims = !playing && wordy.length <= MOST_READ && (figure.dead || figure.at < 0.85);
      figure.pill = this.plan.pills.get(figure.id);
      if (figure.pill) figure.centre = placeAt(figure.pill, figure.at);
    }
  }

  /** Whether timers can be touched now, or when the present sentence waits. */
  get restsWithTargets() {
    const {shot, hands, playhead} = this.ctx;
    return shot?.isArranging || (hands?.isOffered && playhead.player?.pace() === 'wait');
  }

  /** Few, and none that somebody holds, follows or points at. @param {import('../../types.js').Shown} shown @param {Figure[]} gone */
  onlyFly({playing}, gone) {
    const {ctx, figures} = this;
    return (
      playing &&
      figures.length <= FEW &&
      !this.hovered &&
      !ctx.selection.get().message &&
      !ctx.journey?.messages &&
      gone.every(one => one.dead && !one.pill) &&
      !figures.some(({m, l, pill, doomed}) => m.held || doomed || (l.via && !pill))
    );
  }

  /** Those that leave before the next picture: the browser has them leave in time. @param {import('../../types.js').Shown} shown */
  leavingSoon({seq, time}) {
    const {store, playhead} = this.ctx;
    const {flow, flowsUntil} = playhead;
    const last = flow > 0 ? store.seqAt(Math.min(flowsUntil, time + flow * MAX_FRAME_MS), false) : seq;
    const soon = last > seq ? store.viewAt(last) : null;
    const figures = soon
      ? flyingMessages(this.ctx, soon)
          .filter(m => m.from > time && !m.held)
          .flatMap(m => this.figureOf(m) ?? [])
          .filter(({m, l}) => !l.via && m.arrives <= (this.ctx.shot?.restsAt ?? Infinity))
      : [];
    for (const figure of figures) {
      this.move(figure, time, 0);
      figure.pill = undefined;
    }
    return figures;
  }

  /** Figures are of one size, theme and lens. */
  forget() {
    this.lens = this.ctx.lens;
    this.known = new WeakMap();
    this.plan = {said: [], pills: new Map()};
  }

  /** Every message's figure, where it is now. @param {import('../../types.js').Shown} shown */
  moveFigures(shown) {
    const groups = shown.view?.network.groups ?? [];
    if (groups !== this.walls.groups) this.walls = {groups, stops: new Map()};
    /** @type {Figure[]} */ const figures = [];
    /** @type {Figure[]} */ const still = [];
    for (const m of shown.view ? flyingMessages(this.ctx, shown.view) : []) {
      const figure = this.figureOf(m);
      if (!figure || this.box?.own?.isSpent(m)) continue;
      const mark = markOfMessage(this.ctx, m);
      Object.assign(figure, {pill: undefined, mark, doomed: mark === 'drop'});
      this.move(figure, shown.time, 0);
      figures.push(figure);
      if (m.held || figure.waiting) still.push(figure);
    }
    this.lineUp(figures, shown.time);
    this.spreadOut(still);
    for (const figure of still) this.move(figure, shown.time, this.spread.offsets.get(figure.id) ?? 0);
    return [...figures, ...this.arrived(shown)];
  }

  /** The beat's message stays where it has arrived, so that it can be read. @param {import('../../types.js').Shown} shown */
  arrived(shown) {
    const end = endOf(this.ctx, shown);
    const m = end?.kind === 'deliver' && messageBeforeDrop(end, this.ctx.store);
    const figure = m && this.figureOf(m);
    if (figure) this.move(figure, Math.max(shown.time, figure.m.arrives), 0);
    return figure ? [{...figure, pill: undefined, isPast: true}] : [];
  }

  /** What leaves together and arrives together flies behind each other, in the order that it is about.
   * @param {Figure[]} figures @param {number} time */
  lineUp(figures, time) {
    /** @type {Map<string, Figure[]>} */ const together = new Map();
    for (const figure of figures) {
      const {m} = figure;
      if (m.held || figure.waiting) continue;
      const key = `${m.src}>${m.dst} ${m.from} ${m.arrives}`;
      const others = together.get(key);
      if (others) others.push(figure);
      else together.set(key, [figure]);
    }
    for (const same of together.values()) {
      if (same.length < 2) continue;
      same.sort((a, b) => (a.m.fields.n ?? 0) - (b.m.fields.n ?? 0) || a.id - b.id);
      same.forEach((figure, i) => {
        const {at, r} = figure;
        const behind = i - (same.length - 1) * (1 - at); // neither in who sends nor in who receives
        const apart = Math.min(1, OPENS * (1 - at)); // they arrive at one place
        this.move(figure, time, -2.1 * behind * apart * r);
      });
    }
  }

  /** @param {Message} m */
  figureOf(m) {
    let figure = this.known.get(m);
    if (figure === undefined) this.known.set(m, (figure = this.makeFigure(m)));
    return figure;
  }

  /** @param {Message} m @returns {Figure|null} */
  makeFigure(m) {
    const l = this.lineOf(m.src, m.dst);
    if (!l) return null;
    const look = this.lookOf(m);
    const saysLittle = !look.small && (isResent(m, this.ctx.store) || isIdle(m, this.ctx.lens, this.ctx.store));
    const isMute = look.small || (saysLittle && look.idle);
    const glyph = saysLittle ? {...look, small: true} : look;
    const box = /** @type {Layout} */ (this.box);
    const r = Math.min(0.47 * box.type, Math.max(4.5, 0.3 * box.r)) * (glyph.small ? 0.65 : 1);
    return {
      ...{m, id: m.id, l, glyph, r, image: this.stamps.imageOf(glyph, r)},
      words: box.bare || (isMute && !inFocus(this.ctx, 'message').includes(m.type)) ? '' : this.wordsOf(m),
      head: m.at ? 0 : Math.min(MOST_HEAD, box.column ? 1 : (HEAD_RADII * r) / lengthOf(l)),
      ...{at: 0, stop: 1, waiting: false, stands: false, x: 0, y: 0, centre: {x: 0, y: 0}, left: 1, dead: false},
    };
  }

  /** @param {Message} m */
  wordsOf(m) {
    if (this.box?.own) return this.box.own.wordsOf(m);
    const {lens, i18n, store} = this.ctx;
    const {small, reply, ok} = this.lookOf(m);
    const request = reply && ok && requestOf(m, store);
    const known = {
      ...(request && {op: request.fields.command?.op}),
      ...(reply && !ok && {rules: rulesBehind(m, store)}),
    };
    return lens.pill({...m, isRoutine: small, ...known}, i18n);
  }

  /** A yes to a heartbeat says as little as the heartbeat. @param {Message} m @returns {MessageLook} */
  lookOf(m) {
    const {lens, store} = this.ctx;
    const look = {...lens.message(m), ...(this.box?.own && {color: this.box.own.colourOf(m)})};
    const request = look.reply && look.ok && !look.small && requestOf(m, store);
    return request && lens.message(request).small ? {...look, small: true} : look;
  }

  /** @param {string} src @param {string} dst */
  lineOf(src, dst) {
    const key = `${src}>${dst}`;
    let l = this.lines.get(key);
    if (l === undefined) this.lines.set(key, (l = wayBetween(/** @type {Layout} */ (this.box), src, dst)));
    return l;
  }

  /** @param {Figure} figure @param {number} time @param {number} slot how far it makes way for others that stand still */
  move(figure, time, slot) {
    const {m, l, r} = figure;
    const gone = share(m, time);
    const stop = this.stopOf(figure);
    const at = Math.min(gone, stop);
    const waiting = at >= 1; // arrived, but not handled yet
    figure.stands = gone > stop;
    const ahead = at > 0.999 ? slot - r : slot; // clear of its receiver, also where a lesson rests just before it arrives
    figure.stop = m.held ? Math.min(stop, Math.max(0.5, m.at)) : stop;
    figure.at = at;
    figure.waiting = waiting;
    const {x, y} = dotAt(figure, at, figure.stop);
    figure.x = x + l.ux * ahead;
    figure.y = y + l.uy * ahead;
    if (figure.pill) figure.centre = placeAt(figure.pill, at);
  }

  /** How far it comes before a partition stops it. @param {Figure} figure */
  stopOf({m, l, r}) {
    const {groups, stops} = this.walls;
    if (groups.length < 2 || !isSeparated(groups, m.src, m.dst)) return 1;
    const key = `${m.src}>${m.dst} ${r}`;
    let stop = stops.get(key);
    if (stop === undefined) stops.set(key, (stop = wallAt(/** @type {Layout} */ (this.box), groups, m.src, l, r)));
    return stop;
  }

  /** Held and waiting messages stand still, so they are moved apart along their lines, oldest first.
   * @param {Figure[]} still */
  spreadOut(still) {
    const state = still.map(f => `${f.id}${f.at.toFixed(2)}`).join();
    if (this.spread.messages === state) return;
    this.spread = {messages: state, offsets: new Map()};
    /** @type {{x: number, y: number, r: number}[]} */
    const taken = [];
    for (const figure of still) {
      const place = freePlace(figure, taken);
      this.spread.offsets.set(figure.id, place.slot);
      taken.push(place);
    }
  }

  /** Whether somebody has selected it, points at it or follows it. @param {Figure} figure */
  isChosen({id}) {
    return (
      this.ctx.selection.get().message === id || this.hovered === id || Boolean(this.ctx.journey?.messages?.has(id))
    );
  }

  /** What is lost fades, and so does what is not part of a journey that is followed. @param {Figure} figure */
  opacityOf(figure) {
    return this.ctx.journey?.messages && !this.isChosen(figure) ? 0.3 : Math.min(1, 2.5 * figure.left);
  }

  /** @param {Figure} figure @param {import('../../types.js').Shown} shown */
  drawHeading(figure, {playing}) {
    if (!playing && !figure.waiting) this.stamps.paint(this.pen, heading(figure), this.opacityOf(figure));
  }

  /** @param {Figure} figure */
  drawDot(figure) {
    const {pen, stamps} = this;
    const {x, y, image, dead} = figure;
    const opacity = this.opacityOf(figure);
    if (dead || figure.doomed) return stamps.paint(pen, cross(figure), opacity);
    const size = image.width / stamps.ratio;
    pen.globalAlpha = opacity;
    pen.drawImage(image, x - size / 2, y - size / 2, size, size);
    pen.globalAlpha = 1;
    const chosen = this.isChosen(figure);
    if (looksHeld(figure) || chosen) stamps.paint(pen, outline(figure, chosen), opacity);
    return undefined;
  }

  /** @param {Figure} figure */
  drawPill(figure) {
    const chosen = this.isChosen(figure);
    this.stamps.paint(this.pen, spoken(figure), this.opacityOf(figure));
    if (!figure.dead && (looksHeld(figure) || chosen)) this.stamps.paint(this.pen, outline(figure, chosen));
  }

  /** The message under a point: the pill that is there, else the nearest dot within reach. @param {number} x @param {number} y @param {number} reach */
  hit(x, y, reach) {
    let best = 0;
    let nearest = Infinity;
    for (const p of this.movedOn().filter(({isPast}) => !isPast)) {
      const beside = p.pill
        ? Math.max(Math.abs(p.centre.x - x) - p.pill.w / 2, Math.abs(p.centre.y - y) - p.pill.h / 2)
        : Infinity;
      if (beside <= 0) return p.id;
      const dot = p.pill ? p.pill.tie : p;
      const away = Math.min(beside + p.r + 4, dot ? Math.hypot(dot.x - x, dot.y - y) : Infinity);
      if (away > Math.max(p.r + 4, reach) || away >= nearest) continue;
      nearest = away;
      best = p.id;
    }
    return best;
  }

  /** What flies by itself has gone on since it was drawn. */
  movedOn() {
    const time = this.ctx.playhead.foreseen;
    if (!this.flights.gliders.size) return this.figures;
    for (const figure of this.figures) if (!figure.waiting) this.move(figure, time, 0);
    this.lineUp(this.figures, time);
    return this.figures;
  }

  /** Where a message is. @param {number} id */
  placeOf(id) {
    const found = this.movedOn().find(figure => figure.id === id);
    return found?.pill ? found.centre : found;
  }
}
