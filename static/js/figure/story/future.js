/**
 * A look-ahead: what the services on stage will do if nobody interferes. While a driver plays a story, the store answers from
 * it for moments that the room has not reached yet. Its event numbers have gaps, because other services are left out.
 */

import {decodeEvent, reduce} from '../../core/reduce.js';
import {countWhile} from '../../core/sorted.js';

/** @import {Event as TraceEvent, View} from '../../types.js' */

export class Future {
  /** @param {import('../../core/wire.js').LookAhead} answer holds the events after `seq`, up to the time `now`
   * @param {string} branch */
  constructor({seq, now, events, newsUntil = 0, settled = 0, calmUntil}, branch) {
    this.branch = branch;
    this.seq = seq;
    this.now = now;
    this.events = events.map(decodeEvent);
    /** The time of its last event that is more than routine, or 0. */
    this.newsUntil = newsUntil;
    /** The time at which all services have settled, also those that are left out. */
    this.settled = settled;
    /** If it has ended early, the time up to which only heartbeats follow. */
    this.calmUntil = calmUntil;
    /** The view after each event, as far as one has been asked for. @type {View[]} */ this.views = [];
  }

  /** The number of its events up to and including that one. @param {number} seq */
  countUpTo(seq) {
    return countWhile(this.events, event => event.seq <= seq);
  }

  /** @param {number} from @param {number} to */
  range(from, to) {
    return this.events.slice(this.countUpTo(from - 1), this.countUpTo(to));
  }

  /** The last event not after that time. @param {number} time */
  seqAt(time) {
    return this.events[countWhile(this.events, event => event.time <= time) - 1]?.seq ?? this.seq;
  }

  /** @param {number} seq @param {() => View|null} first gives the view at which the look-ahead begins */
  viewAt(seq, first) {
    const {views, events} = this;
    const count = this.countUpTo(seq);
    while (views.length < count) {
      const before = views.at(-1) ?? first();
      if (!before) return null;
      views.push(reduce(before, events[views.length]));
    }
    return views[count - 1] ?? first();
  }

  /** A stretch after a time that can be played again and again, if the cluster is calm: from one heartbeat to a later one, or
   * all of it where nothing happens. @param {number} time @returns {[from: number, to: number]|undefined} */
  routineAfter(time) {
    const start = Math.max(time, this.newsUntil, this.settled);
    const rest = this.events.filter(it => it.time > start);
    if (!this.calmUntil || start >= this.now) return undefined;
    if (!rest.length) return [start, this.now];
    const first = rest.find(({kind}) => kind === 'timeout');
    const last = rest.findLast(
      ({kind, node, body}) => kind === 'timeout' && node === first?.node && body[0] === first.body[0],
    );
    return first && last && last.time > first.time ? [first.time, last.time] : undefined;
  }

  /** Whether it can still happen, after all that has come from the room since. @param {import('../../types.js').Ctx['store']} store */
  holdsIn({branch, history, head}) {
    return branch === this.branch && !history.range(this.seq + 1, head).some(event => this.isContradictedBy(event));
  }

  /** Whether an event of the real trace is a command that the look-ahead does not contain. @param {TraceEvent} event */
  isContradictedBy({kind, seq, time, body}) {
    return kind === 'command' && seq > this.seq && time <= this.now && this.range(seq, seq)[0]?.body[0] !== body[0];
  }
}
