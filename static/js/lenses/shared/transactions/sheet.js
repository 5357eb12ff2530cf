/**
 * Rounds and bars while they are filled in, event by event. Round i has its requests at place 2i and its replies at 2i + 1.
 * A lane never goes back: what a node does or hears stands behind all that is drawn of its past.
 */

import {JUST_AFTER} from './crashes.js';

/** @import {LaneMark, LaneSpan, Round} from '../boards/types.js' */
/** @typedef {'out'|'back'} Side */
/** A bar begins, or with the look '' ends. `after` is where the lane had come to before.
 * @typedef {{look: LaneSpan['look']|'', from: number, after: number}} Turn */

/** After this many µs a bar has grown through half of what is left of its round. */
const HALF_WAY_US = 25_000;
/** How far into its round, which is 2 long, a bar can grow. */
export const ROUND_END = 1.9;
/** How far before a line a bar begins that has made way for a mark. */
const MARK_GAP = 0.3;

/** @param {string} key @param {string} title @returns {Round} */
export const emptyRound = (key, title) => ({key, title, out: {}, back: {}});

export class Sheet {
  /** @param {string[]} ids of the lanes */
  constructor(ids) {
    /** Their titles are not yet translated. @type {Round[]} */
    this.rounds = [];
    /** The latest round of each kind. @type {Map<string, Round>} */
    this.kinds = new Map();
    /** For each lane: its bars, the place of its last mark, crash or restart, and the last event that has changed it.
     * @type {Record<string, {turns: Turn[], front: number, changedAt: number}>} */
    this.lanes = Object.fromEntries(ids.map(id => [id, {turns: [], front: 0, changedAt: 0}]));
    /** The event that is being drawn. */
    this.event = {seq: 0, time: -Infinity};
    /** The place of the latest line, and when it began. */
    this.latest = {place: 0, time: -Infinity};
  }

  /** A new round, behind the others. @param {string} kind @param {string} [title] */
  add(kind, title = kind) {
    const round = emptyRound(this.kinds.has(kind) ? `${kind} ${this.rounds.length}` : kind, title);
    this.latest = {place: 2 * this.rounds.length, time: this.event.time};
    this.rounds.push(round);
    this.kinds.set(kind, round);
    return round;
  }

  /** @param {Round} round @param {Side} [side] */
  placeOf(round, side = 'out') {
    return 2 * this.rounds.indexOf(round) + Number(side === 'back');
  }

  /** Behind the latest line, the further the longer nothing else has been sent. @param {number} [time] */
  placeAt(time = this.event.time) {
    const {place, time: since} = this.latest;
    const left = ROUND_END - (place % 2);
    return place + left * (1 - HALF_WAY_US / (HALF_WAY_US + (since === -Infinity ? Infinity : time - since)));
  }

  /** Whether a lane has nothing behind a line. @param {string} id @param {Round} round @param {Side} side */
  isFree(id, round, side) {
    return this.lanes[id].front <= this.placeOf(round, side);
  }

  /** Whether a round is the last with a mark on a lane, counting messages that have not arrived.
   * @param {string} id @param {Round} round */
  isLastFor(id, round) {
    return this.rounds.slice(this.rounds.indexOf(round) + 1).every(({out, back}) => !out[id] && !back[id]);
  }

  /** Draws what a node does or hears now, on a line for which its lane is free. Bars that began earlier move before it.
   * @param {string} id @param {Round} round @param {Side} side @param {LaneMark} mark @returns {number} its place */
  mark(id, round, side, mark) {
    const [lane, place] = [this.lanes[id], this.placeOf(round, side)];
    for (const [i, turn] of lane.turns.entries())
      if (turn.from > place) turn.from = Math.max(place - MARK_GAP, lane.front, lane.turns[i - 1]?.from ?? 0);
    Object.assign(lane, {front: place, changedAt: this.event.seq});
    round[side][id] = mark;
    if (place > this.latest.place) this.latest = {place, time: this.event.time};
    return place;
  }

  /** A node has stopped waiting for replies: those that still come are late. @param {string} id */
  giveUp(id) {
    const lane = this.lanes[id];
    lane.front = Math.max(lane.front, 2 * Math.floor(lane.front / 2) + 1 + JUST_AFTER);
  }

  /** @param {string} id @param {Turn['look']} look @param {number} place */
  turn(id, look, place) {
    const lane = this.lanes[id];
    const last = lane.turns.at(-1);
    if (look === (last?.look ?? '')) return;
    lane.turns.push({look, from: Math.max(place, lane.front, last?.from ?? 0), after: lane.front});
    lane.changedAt = this.event.seq;
  }

  /** A crash or restart stands behind all that has happened, even if no time has passed.
   * @param {string} id @param {boolean} isDown @param {number} [place] if it has a round of its own */
  power(id, isDown, place) {
    const lanes = Object.values(this.lanes);
    const now = Math.max(this.placeAt(), this.lanes[id].front, ...lanes.map(({turns}) => turns.at(-1)?.from ?? 0));
    this.turn(id, isDown ? 'down' : '', place ?? now + JUST_AFTER);
    this.lanes[id].front = place ?? now + JUST_AFTER;
  }

  /** A crash stands before the line of a message that it has lost, if the lane has nothing in between.
   * @param {string} id @param {number} place */
  wasDownAt(id, place) {
    const [last, before] = [-1, -2].map(i => this.lanes[id].turns.at(i));
    if (last?.look !== 'down' || last.after > place || this.rounds[Math.floor(last.from / 2)].key === 'later') return;
    last.from = Math.max(before?.from ?? 0, last.after, Math.min(last.from, place - 0.5));
  }

  /** @param {number} now the place of the present @param {(look: LaneSpan['look']) => string} textOf @returns {LaneSpan[]} */
  spans(now, textOf) {
    return Object.entries(this.lanes).flatMap(([id, {turns}]) =>
      turns.flatMap(({look, from}, i) => {
        const to = turns[i + 1]?.from ?? Math.max(from, now);
        return look ? [{id, look, from, to, text: textOf(look), isOver: i + 1 < turns.length}] : [];
      }),
    );
  }
}
