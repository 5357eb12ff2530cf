/**
 * One branch's trace as far as this browser holds it: chunks of events behind a base view each. A chunk's views
 * are reduced on demand and every 32nd is remembered, so any loaded moment costs at most 32 reductions. Memory
 * is bounded: the chunk that nobody has looked at longest goes first, and can be fetched again.
 */

import {decodeEvent, reduce} from './reduce.js';
import {countWhile} from './sorted.js';

/** @import {WireEvent} from './wire.js' */
/** @import {Event as TraceEvent, View} from '../types.js' */

const CHECKPOINT = 32;
const SEAL = 512;
const KEEP_CHUNKS = 48;

export class Chunk {
  /** @param {View} base @param {TraceEvent[]} events */
  constructor(base, events) {
    this.base = base;
    this.events = events;
    this.used = 0;
    /** @type {View[]} view after every CHECKPOINT-th event */
    this.checkpoints = [base];
    this.memo = base;
    /** Those that somebody still has, by seq: a picture that stays the same is the same object. @type {Map<number, WeakRef<View>>} */
    this.views = new Map();
  }

  get lastSeq() {
    return this.base.seq + this.events.length;
  }

  /** @param {number} seq */
  includes(seq) {
    return seq >= this.base.seq && seq <= this.lastSeq;
  }

  /** The view after event `seq`. @param {number} seq @returns {View} */
  view(seq) {
    const known = this.views.get(seq)?.deref();
    if (known) return known;
    const from = this.nearestView(seq);
    let view = from;
    for (let i = from.seq - this.base.seq; i < seq - this.base.seq; i++) {
      view = reduce(view, this.events[i]);
      if ((i + 1) % CHECKPOINT === 0) this.checkpoints[(i + 1) / CHECKPOINT] = view;
    }
    this.memo = view;
    this.views.set(seq, new WeakRef(view));
    return view;
  }

  /** The latest view known at or before `seq`. @param {number} seq */
  nearestView(seq) {
    const best = this.memo.seq <= seq ? this.memo : this.base;
    for (let k = Math.floor((seq - this.base.seq) / CHECKPOINT); k > 0; k--) {
      const point = this.checkpoints[k];
      if (point) return point.seq > best.seq ? point : best;
      if (this.base.seq + k * CHECKPOINT <= best.seq) break;
    }
    return best;
  }
}

export class History {
  constructor() {
    /** @type {Chunk[]} sorted by base.seq; the last is the growing tail */
    this.chunks = [];
    this.tick = 0;
    /** Events before the tail that its first pictures tell of. @type {TraceEvent[]} */ this.recent = [];
  }

  get tail() {
    return this.chunks[this.chunks.length - 1];
  }
  get head() {
    return this.tail ? this.tail.lastSeq : 0;
  }

  /** Start afresh at a view; what was loaded before it stays. @param {View} view @param {TraceEvent[]} [recent] */
  reset(view, recent = []) {
    this.recent = recent;
    this.chunks = this.chunks.filter(c => c.lastSeq <= view.seq);
    this.chunks.push(new Chunk(view, []));
  }

  /** Events that continue the tail; those already held are skipped. Gives false when there is a hole.
   * @param {TraceEvent[]} events */
  append(events) {
    for (const event of events) {
      if (event.seq <= this.head) continue;
      if (event.seq !== this.head + 1) return false;
      if (this.tail.events.length >= SEAL) this.seal();
      this.tail.events.push(event);
    }
    this.trim();
    return true;
  }

  /** Begins a new tail. The old one counts as just used: a picture that is behind the room has yet to come to it. */
  seal() {
    this.tail.used = ++this.tick;
    this.chunks.push(new Chunk(this.tail.view(this.tail.lastSeq), []));
  }

  /** A fetched chunk; what it holds beyond our head will come by the socket. @param {View} base @param {WireEvent[]} events */
  insert(base, events) {
    const ours = events.slice(0, Math.max(0, this.head - base.seq));
    if (!ours.length || this.chunks.some(c => c.base.seq === base.seq && c.events.length >= ours.length)) return;
    const chunk = new Chunk(base, ours.map(decodeEvent));
    chunk.used = ++this.tick;
    const at = this.chunks.findIndex(c => c.base.seq > base.seq || c === this.tail);
    this.chunks.splice(at < 0 ? this.chunks.length : at, 0, chunk);
    this.trim();
  }

  /** Takes over what another branch holds of the time before the fork. @param {History} parent @param {number} forkSeq */
  share(parent, forkSeq) {
    const shared = parent.chunks
      .filter(c => c.base.seq < forkSeq && c.events.length)
      .map(c => new Chunk(c.base, c.events.slice(0, forkSeq - c.base.seq)));
    this.chunks = [...shared, ...this.chunks.filter(c => c.base.seq >= forkSeq)];
  }

  trim() {
    while (this.chunks.length > KEEP_CHUNKS) {
      let oldest = 0;
      for (let i = 1; i < this.chunks.length - 1; i++) {
        if (this.chunks[i].used < this.chunks[oldest].used) oldest = i;
      }
      this.chunks.splice(oldest, 1);
    }
  }

  /** @param {number} seq */
  find(seq) {
    for (let i = this.chunks.length - 1; i >= 0; i--) {
      const chunk = this.chunks[i];
      if (!chunk.includes(seq)) continue;
      chunk.used = ++this.tick;
      return chunk;
    }
    return null;
  }

  /** @param {number} seq @returns {View|null} */
  view(seq) {
    return this.find(seq)?.view(seq) ?? null;
  }

  /** @param {number} seq @returns {TraceEvent|undefined} */
  event(seq) {
    for (let i = this.chunks.length - 1; i >= 0; i--) {
      const chunk = this.chunks[i];
      if (seq > chunk.base.seq && seq <= chunk.lastSeq) return chunk.events[seq - chunk.base.seq - 1];
    }
    return undefined;
  }

  /** Loaded events from..to in order; what is not loaded is left out. @param {number} from @param {number} to */
  range(from, to) {
    /** @type {TraceEvent[]} */
    const out = [];
    let next = from;
    for (const chunk of this.chunks) {
      const begin = Math.max(next, chunk.base.seq + 1);
      const end = Math.min(to, chunk.lastSeq);
      for (let seq = begin; seq <= end; seq++) out.push(chunk.events[seq - chunk.base.seq - 1]);
      next = Math.max(next, end + 1);
    }
    return out;
  }

  /**
   * The last seq with time <= t. `exact` is false where the trace is not loaded: then it is the best guess, and
   * loading that guess brings the next call nearer.
   * @param {number} time @returns {{seq: number, exact: boolean}}
   */
  locate(time) {
    let low = {seq: 0, time: 0};
    let high = null;
    for (const chunk of this.chunks) {
      if (chunk.base.time > time && chunk.base.seq > 0) {
        high = chunk.base;
        break;
      }
      const count = countWhile(chunk.events, event => event.time <= time);
      low = {seq: chunk.base.seq + count, time: count ? chunk.events[count - 1].time : chunk.base.time};
      if (count < chunk.events.length || chunk === this.tail) return {seq: low.seq, exact: true};
    }
    if (!high || high.seq <= low.seq) return {seq: low.seq, exact: true};
    return guess(low, high, time);
  }
}

/** Between two known moments, by proportion; never the lower end itself, which is known already.
 * @param {{seq: number, time: number}} low @param {{seq: number, time: number}} high @param {number} time */
function guess(low, high, time) {
  const part = (time - low.time) / Math.max(1, high.time - low.time);
  const seq = Math.round(low.seq + part * (high.seq - low.seq));
  return {seq: Math.min(high.seq - 1, Math.max(low.seq + 1, seq)), exact: false};
}
