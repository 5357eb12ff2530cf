/**
 * What a room's page is doing, as one state, and the order of its presses. A press that comes while the page waits takes its
 * turn afterwards, so it meets the same picture on a slow line as on a fast one.
 *
 * The states are those of figure/story/session.js. The page is also `waiting` from a press until that has been answered.
 */

/** @import {Playhead} from './playhead.js' */

export class Activity {
  /** How many presses are on their way. */
  presses = 0;
  /** The presses that wait for their turn. @type {(() => void)[]} */
  queue = [];
  /** The state until the page has its player. @type {() => Activity['name']} */
  beforePlayer = () => 'following';

  /** @param {Playhead} playhead */
  constructor(playhead) {
    this.playhead = playhead;
  }

  /** @returns {import('../figure/story/session.js').State['name']} */
  get name() {
    return this.presses ? 'waiting' : (this.playhead.roomPlayer?.session.name ?? this.beforePlayer());
  }

  /** While the page waits, its picture stands, and its last sentence stays. */
  get isWaiting() {
    return this.name === 'waiting';
  }

  /** Lets the page wait until a press's work is over. That work must not ask for a turn itself.
   * @template T @param {() => T|Promise<T>} work @returns {Promise<T>} */
  async during(work) {
    this.presses++;
    this.playhead.changed({hand: true, transport: true});
    try {
      return await work();
    } finally {
      this.presses--;
      this.playhead.roomPlayer?.observe();
      this.playhead.changed({hand: true, transport: true});
    }
  }

  /** Whether a press that comes now has to wait. */
  get isBusy() {
    return this.isWaiting || this.queue.length > 0;
  }

  /** Runs a press at once, or when the earlier ones are over. @template T @param {() => T|Promise<T>} press @returns {Promise<T>} */
  async inTurn(press) {
    if (!this.isBusy) return press();
    this.playhead.wake(true);
    return new Promise(resolve => this.queue.push(() => resolve((async () => press())())));
  }

  /** Begins each frame. */
  runQueue() {
    while (this.queue.length && !this.isWaiting) this.queue.shift()?.();
  }
}
