/** The learner's moves, and the position after each. The server computes positions; undo needs no request. */

import {fetchJson} from '../../core/api.js';

/** @typedef {import('./types.js').Position} Position */

export class Attempt {
  /** @param {import('./types.js').Level} level */
  constructor(level) {
    this.level = level;
    /** @type {string[]} */ this.moves = [];
    /** @type {Position[]} */ this.positions = [level.start];
  }

  get position() {
    return this.positions[this.moves.length];
  }

  /** All frames up to one of the present position. @param {number} at @returns {import('./types.js').Step[]} */
  steps(at) {
    const all = this.positions.flatMap(({frames, offers}) => frames.map(frame => ({frame, offers})));
    return all.slice(0, all.length - this.position.frames.length + at + 1);
  }

  /** Whether it cannot go on, and has not won. */
  get isLost() {
    return this.position.outcome !== 'won' && !this.position.offers.length;
  }

  /** @param {string} what @param {string[]} moves */
  ask(what, moves) {
    return fetchJson(`/api/levels/${this.level.name}/${what}`, {method: 'POST', body: JSON.stringify({moves})});
  }

  /** @param {string} move */
  async play(move) {
    const moves = [...this.moves, move];
    this.positions = [...this.positions, await this.ask('play', moves)];
    this.moves = moves;
  }

  /** Keeps so many moves. @param {number} count */
  rewind(count) {
    this.moves = this.moves.slice(0, count);
    this.positions = this.positions.slice(0, count + 1);
  }

  /** How many of the first moves are those of the stored solution. */
  get onSolution() {
    const off = this.moves.findIndex((move, i) => move !== this.level.solution[i]);
    return off < 0 ? this.moves.length : off;
  }

  /** @returns {Promise<import('./types.js').Comparison>} */
  compare() {
    return this.ask('compare', this.moves);
  }
}
