/**
 * Extends each beat until the messages of its sentence have arrived, so that the picture rests on their effect. The beat's
 * original end, at which they are still in flight, is kept as `parksAt`, and the next beat begins there.
 */

import {endedBy} from '../../core/events.js';
import {messageOf} from '../../core/reduce.js';
import {weightOf} from '../stage/weight.js';
import {endOf, restsBeforeRetry} from './motion.js';
import {LONGEST_FLIGHT_US, MAX_SEGMENTS, SLOWEST} from './timing.js';
import {isOfWave} from './waves.js';

/** @import {Event as TraceEvent, Message} from '../../types.js' */
/** @import {Lenses} from '../lenses.js' */
/** @import {Beat, Segment} from './types.js' */
/** The virtual time from `start` to `end` in which a group of messages is in flight, and the speed at which it is played.
 * @typedef {{start: number, end: number, speed: number}} Flight */

/** The wall time that a flight takes on screen: for plain messages, for replies, and for messages that carry a log entry. */
const FLIGHT_MS = {message: 900, reply: 700, entry: 1400};
/** The kinds of events that are not caused by a message's arrival. */
const OWN_CAUSES = new Set(['command', 'request', 'order', 'crash', 'restart', 'pause', 'resume', 'network', 'say']);

/** Looks up the messages and events of a part of the trace. That part may have been simulated ahead of the room, so that the
 * store does not have its events yet. */
export class Traffic {
  /** @param {Pick<import('./run.js').Stretch, 'before'|'events'>} stretch @param {Pick<import('../../types.js').Ctx, 'store'|'lenses'>} ctx */
  constructor({before, events}, {store, lenses}) {
    this.store = store;
    this.events = events;
    this.lenses = lenses;
    this.bySeq = new Map(events.map(event => [event.seq, event]));
    this.messages = [...Object.values(before.messages), ...events.filter(e => e.kind === 'send').map(messageOf)];
  }

  /** @param {number} seq */
  event(seq) {
    return this.bySeq.get(seq) ?? this.store.event(seq);
  }

  /** Returns a message together with the others of its wave, such as the rest of the same broadcast (see waves.js).
   * @param {number} id of the message */
  waveOf(id) {
    const member = this.messages.find(m => m.id === id);
    return member ? this.messages.filter(m => isOfWave(m, member, this.lenses.of(member.service), this)) : [];
  }

  /** Returns the messages that a story step's sentences describe, each with the rest of its wave (see waves.js).
   * @param {Beat} beat */
  toldIn({narrations = {}}) {
    return Object.values(narrations).flatMap(({message}) => this.waveOf(message));
  }
}

/** @param {Beat[]} beats that rest while their messages are on their way @param {Traffic} traffic @returns {Beat[]} */
export function withLandings(beats, traffic) {
  /** @type {Flight[]} */ const flights = [];
  let reached = 0;
  return beats.map((beat, i) => {
    const parksAt = endOf(beat);
    const wave = traffic.toldIn(beat).filter(m => !m.held && m.arrives <= parksAt + LONGEST_FLIGHT_US);
    const landed = Math.max(...wave.map(m => m.arrives));
    const isLast = i === beats.length - 1;
    const end = Math.max(reached, parksAt, isLast ? 0 : Math.min(landed, latestRest(beats.slice(i), wave, traffic)));
    const start = Math.max(reached, beat.start, parksAt - LONGEST_FLIGHT_US, Math.min(...wave.map(m => m.sent)));
    if (landed > parksAt && end > start)
      flights.push({start, end, speed: Math.max(SLOWEST, (landed - start) / 1000 / flightMs(wave, traffic.lenses))});
    reached = end;
    const longer =
      end > parksAt ? /** @type {Segment[]} */ ([...beat.segments, [end, flights.at(-1)?.speed]]) : beat.segments;
    const segments = flights.reduce((all, flight) => withFlight(all, beat.start, flight), longer);
    if (segments.length > MAX_SEGMENTS) return beat;
    return end > parksAt && !isLast ? {...beat, segments, parksAt} : {...beat, segments};
  });
}

/** @param {Message[]} wave @param {Lenses} lenses */
function flightMs([m], lenses) {
  const {entries, txns, txn, value, command} = m.fields;
  if (lenses.of(m.service).message(m).reply) return FLIGHT_MS.reply;
  return entries?.length || txns?.length || txn?.command || value || command ? FLIGHT_MS.entry : FLIGHT_MS.message;
}

/** Returns the latest virtual time at which a story's step (a beat) may pause. The step may run past the start of the next
 * sentence only while nothing happens except the arrival of its own messages. A step about a fault may not, because its
 * sentence describes the cluster just after the fault.
 * @param {Beat[]} beats this one and those after it @param {Message[]} wave @param {Traffic} traffic */
function latestRest([beat, next, following], wave, traffic) {
  const replacedAt = beginningOf(next, beat);
  if (isOfFault(beat) || restsBeforeRetry(beat))
    return restsBeforeRetry(beat) ? 0 : Math.min(endOf(next), replacedAt) - 1;
  const isForeign = (/** @type {TraceEvent} */ e) =>
    OWN_CAUSES.has(e.kind) ||
    (e.kind !== 'saved' && weightOf(e, traffic.lenses) > 0 && !wave.some(m => m.id === endedBy(e)));
  const foreign = traffic.events.find(e => e.time >= replacedAt && isForeign(e))?.time ?? Infinity;
  return Math.min(foreign - 1, latestStart(next, following, traffic));
}

/** Returns the latest virtual time that the picture may already show when this step of the story begins. At that time the
 * step's messages must still be in flight, and its sentence must still be true.
 * @param {Beat} beat @param {Beat|undefined} next @param {Traffic} traffic */
function latestStart(beat, next, traffic) {
  const end = endOf(beat);
  if (traffic.toldIn(beat).length || isOfFault(beat)) return end - 1;
  return next && !restsBeforeRetry(beat) ? Math.max(end, Math.min(endOf(next), beginningOf(next, beat)) - 1) : end;
}

/** @param {Beat} beat */
const isOfFault = ({narrations = {}}) => Object.values(narrations).some(({phase}) => phase === 'beat.phase.fault');

/** Returns the virtual time at which a story step's first new sentence begins. With two protocols side by side, one of them may
 * keep its sentence from the previous step, `before`. @param {Beat} beat @param {Beat} before */
function beginningOf({narrations = {}}, before) {
  const fresh = Object.entries(narrations).filter(([service, it]) => it !== before.narrations?.[service]);
  return Math.min(...fresh.map(([, {from}]) => from));
}

/** Returns the playback segments, changed so that the time from the flight's `start` to its `end` plays at its `speed`.
 * @param {Segment[]} segments @param {number} from where they begin
 * @param {Flight} flight @returns {Segment[]} */
function withFlight(segments, from, {start, end, speed}) {
  const last = segments.at(-1)?.[0] ?? from;
  if (end <= from || start >= last) return segments;
  const usual = segments.find(([to]) => to >= start)?.[1] ?? speed;
  /** @type {Segment[]} */ const own = [
    [start, usual],
    [Math.min(end, last), speed],
  ];
  return [
    ...segments.filter(([to]) => to < start),
    ...own.filter(([to]) => to > from),
    ...segments.filter(([to]) => to > end),
  ];
}
