/** A player whose position is the moment on a stage. The playhead ticks it with every frame, and shows that moment. */

import {plainText, readingTime} from '../../core/reading.js';
import {partsOfNarration} from '../stage/wording.js';
import {factorOf, stopOf} from './machine.js';
import {endOf, msUntil, segmentAt, timeAt} from './motion.js';
import {Player} from './player.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Directed} from '../../core/playhead.js' */
/** @import {Effect, Reading} from './machine.js' */
/** @import {Beat, Narration} from './types.js' */

/** Even a short sentence stays this long, because the reader also has to take in what it changes in the picture. */
const SHORTEST_READ_MS = 2700;
/** At most this fraction of a sentence's reading time may overlap with the animation of the story's next step. */
const MAX_READ_IN_MOTION = 0.4;

export class StagePlayer extends Player {
  /** @param {Ctx} ctx @param {Pick<import('./player.js').Options, 'pace'|'onChange'>} [options] */
  constructor(ctx, options = {}) {
    super({now: ctx.playhead.wall, reading: index => this.readingOf(index), ...options});
    this.ctx = ctx;
    /** Reading times that have been measured, with their language. @type {WeakMap<Beat, Reading & {lang: string}>} */
    this.readings = new WeakMap();
  }

  /** A player that is given something to do takes the stage. @param {Effect[]} effects */
  changed(effects) {
    if (effects.length || this.isRunning) this.takeStage();
    this.ctx.playhead.showPlayer();
    super.changed(effects);
  }

  takeStage() {
    this.ctx.playhead.attach(this);
  }

  /** Whether the stage shows its position. Scrubbing, stepping and other players take the stage away. @returns {boolean} */
  get hasStage() {
    return this.ctx.playhead.player === this && this.state.name !== 'idle';
  }

  /** The playhead calls this when somebody has moved the picture by hand. */
  detached() {
    this.send({type: 'pause'});
  }

  /** Whether the stage is drawn as in motion. */
  get isPlaying() {
    return this.state.name === 'playing';
  }

  /** Whether the story is about a protocol that the page shows. Otherwise it has no controls. */
  get isOnThisTab() {
    return this.state.beats.some(({narrations = {}}) => this.ctx.showing.names.some(name => name in narrations));
  }

  /** What its story was cut from, if that is a story of the room. @returns {import('./types.js').Origin|undefined} */
  get origin() {
    return undefined;
  }

  /** The virtual time of the position. */
  get time() {
    return this.beat ? timeAt(this.beat, this.state.elapsedMs) : 0;
  }

  /** The virtual time at which the animation will next pause. */
  get restsAt() {
    const {beat, state, time} = this;
    if (!beat) return undefined;
    if (state.isBack || stopOf(state)) return time;
    const stops = this.pace() === 'wait' ? [...(beat.stops ?? []).map(({from}) => from), beat.parksAt] : [];
    return stops.find(at => at !== undefined && at >= time) ?? endOf(beat);
  }

  /** What the playhead shows. @returns {Directed|null} */
  get directed() {
    const {beat, state, time} = this;
    if (!beat) return null;
    const {firstSeq, lastSeq = Infinity} = beat;
    const [until, speed] = (state.name === 'playing' && segmentAt(beat, state.elapsedMs)) || [time, 0];
    return {
      time,
      seq: !state.elapsedMs && firstSeq !== undefined ? firstSeq : Math.min(this.ctx.store.seqAt(time), lastSeq),
      flow: 1000 * speed * factorOf(this.pace()),
      until: Math.min(until, this.restsAt ?? until),
      remainingMs: this.remainingMs,
      isPlaying: this.isPlaying,
    };
  }

  /** The sentence under the stage of a service. Until the beat's own one begins, the one before stays, except where the
   * player waits at a stop, which has a sentence of its own. Of the stops after that, only the first keeps the beat's sentence.
   * @param {string} service @returns {Narration|undefined} */
  narrationOf(service) {
    const {state, time} = this;
    if (!this.beat?.narrations) return undefined;
    const isDue = (/** @type {Beat} */ beat, /** @type {number} */ i) =>
      i <= state.index && (beat.narrations?.[service]?.from ?? Infinity) <= time && this.hasteOf(beat) !== 'silent';
    const due = state.beats.findLast(isDue)?.narrations?.[service];
    const stop = stopOf(state) ?? (this.pace() === 'wait' && this.beat.stops?.findLast(({from}) => from <= time));
    if (!stop || !due) return due;
    const hasStoodUnderOwn = this.beat.stops?.some(({from}) => due.from <= from && from < stop.from) && !this.isLast;
    return due !== this.beat.narrations[service] || hasStoodUnderOwn ? stop : due;
  }

  /** Only a room's player hastens beats. @param {Beat} _beat @returns {Beat['haste']} */
  hasteOf(_beat) {
    return undefined;
  }

  /** Returns when a step's sentence appears, and how long the player waits for it to be read. The wait is less than the whole
   * reading time, because the sentence stays on screen while the next step begins to play.
   * @param {number} index @returns {Reading} */
  readingOf(index) {
    const {appearsMs, readMs} = this.wholeReadingOf(index);
    const [beat, next] = this.state.beats.slice(index, index + 2);
    const delays = next && !next.words ? newNarrations(next, beat).map(([, {from}]) => msUntil(next, from)) : [];
    const staysMs = delays.length ? Math.min(...delays, MAX_READ_IN_MOTION * readMs) : 0;
    return {appearsMs, readMs: readMs - staysMs};
  }

  /** @param {number} index @returns {Reading} */
  wholeReadingOf(index) {
    const {beats} = this.state;
    const [beat, lang] = [beats[index], this.ctx.i18n.lang()];
    const known = this.readings.get(beat);
    if (known?.lang === lang) return known;
    const sentences = [
      {appearsMs: 0, text: plainText(beat.words?.[lang] ?? [])},
      ...newNarrations(beat, beats[index - 1]).map(([service, narration]) => ({
        appearsMs: msUntil(beat, narration.from),
        text: this.textOf(service, narration),
      })),
    ];
    const readings = sentences.map(({appearsMs, text}) => ({
      lang,
      appearsMs,
      readMs: text ? Math.max(SHORTEST_READ_MS, readingTime(text)) : 0,
    }));
    const [longest] = readings.sort((a, b) => b.appearsMs + b.readMs - a.appearsMs - a.readMs);
    if (sentences.every(({text}) => text !== undefined)) this.readings.set(beat, longest);
    return longest;
  }

  /** The words of a narration, or undefined while its part of the trace is being fetched.
   * @param {string} service @param {Narration} narration */
  textOf(service, narration) {
    const {store, lenses} = this.ctx;
    const view = store.viewAt(store.seqAt(narration.from));
    const parts = view && partsOfNarration({...this.ctx, lens: lenses.onStage(lenses.of(service))}, narration, view);
    return parts?.map(({text}) => text).join('');
  }
}

/** Side by side, one stage's sentence can last through several beats. It is read in the first.
 * @param {Beat} beat @param {Beat} [before] */
const newNarrations = ({narrations = {}}, before) =>
  Object.entries(narrations).filter(([service, {from, key, event, params}]) => {
    const earlier = before?.narrations?.[service];
    return (
      earlier?.from !== from ||
      earlier.key !== key ||
      earlier.event !== event ||
      earlier.params.client !== params.client
    );
  });
