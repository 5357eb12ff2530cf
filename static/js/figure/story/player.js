/** The shell around the state machine (machine.js): it holds the state, reads the clock, and reports what has changed. */

import {IDLE, factorOf, hasMoved, hasPassedPark, isLast, lengthMs, play} from './machine.js';
import {restsBeforeRetry} from './motion.js';

/** @import {Effect, Input, Pace, Reading} from './machine.js' */
/** @import {Beat} from './types.js' */

/** A longer gap between two ticks means that nobody was looking, as in a hidden tab. It counts as one slow frame. */
const MAX_GAP_MS = 2000,
  SLOW_FRAME_MS = 100;

/**
 * @typedef {object} Options
 * @property {() => number} now the wall time in ms
 * @property {(index: number) => Reading} reading of the beat with that index
 * @property {() => Pace} [pace]
 * @property {(effects: Effect[]) => void} [onChange] called when the state has another name, or there are effects
 */

export class Player {
  /** @param {Options} options */
  constructor({now, reading, pace = () => 'read', onChange = () => {}}) {
    this.now = now;
    this.reading = reading;
    this.pace = pace;
    this.onChange = onChange;
    this.state = IDLE;
    /** The wall time up to which the state has been advanced. */
    this.tickedAt = 0;
  }

  /** @param {Input} input */
  send(input) {
    const before = this.state;
    const [state, effects] = play(before, input);
    this.state = state;
    if (effects.length || state.name !== before.name) {
      this.tickedAt = this.now();
      this.changed(effects);
    }
  }

  /** @param {Effect[]} effects */
  changed(effects) {
    this.onChange(effects);
  }

  /** Reports the wall time since the last tick. @param {number} [knownUs] the end of the known trace */
  tick(knownUs) {
    const gap = this.now() - this.tickedAt;
    this.tickedAt += gap;
    if (this.state.name === 'idle') return;
    const ms = gap > MAX_GAP_MS ? SLOW_FRAME_MS : gap;
    this.send({type: 'tick', ms, pace: this.pace(), reading: this.reading(this.index), knownUs});
  }

  /** The viewer's Next, Back or result. It ends a pause. @param {'next'|'back'|'skip'} type @returns {void|Promise<void>} */
  press(type) {
    if (this.state.name === 'paused') this.send({type: 'resume'});
    this.send({type});
  }

  /** Goes back to the moment at which the current sentence's messages are in flight. */
  park() {
    this.send({type: 'park'});
  }

  get hasPassedPark() {
    return hasPassedPark(this.state);
  }
  get index() {
    return this.state.index;
  }
  /** The number of beats in the story. */
  get count() {
    return this.state.beats.length;
  }
  /** @returns {Beat|undefined} */
  get beat() {
    return this.state.beats[this.index];
  }
  get isLast() {
    return isLast(this.state);
  }
  get hasMoved() {
    return hasMoved(this.state);
  }
  /** Whether it goes on by itself. */
  get isRunning() {
    return this.state.name === 'playing' || this.state.name === 'resting';
  }
  /** Whether it waits at a result that a client's retry will hide. */
  get isBeforeRetry() {
    return this.state.name === 'waiting' && restsBeforeRetry(this.state.beats[this.index]);
  }
  /** Whether the last beat has been played and read. */
  get isFinished() {
    const {name, isBack} = this.state;
    return name === 'ended' || (name === 'waiting' && this.isLast && this.hasMoved && !isBack);
  }

  /** The wall time until the beat on screen is over, or Infinity if nothing happens by itself. */
  get remainingMs() {
    const {beat, state} = this;
    if (!beat || !this.isRunning) return Infinity;
    return (lengthMs(beat, this.reading(this.index), state.enteredMs) - state.elapsedMs) / factorOf(this.pace());
  }
}
