/** From narrations to the beats that the player plays: where the picture rests, and how fast it gets there. */

import {bodyOf} from '../../core/events.js';
import {messageOf} from '../../core/reduce.js';
import {weightOf} from '../stage/weight.js';
import {endOf} from './motion.js';
import {stopAt} from './stops.js';

/** @import {Beat, Narration, Segment} from './types.js' */
/** @typedef {[start: number, end: number]} Span */

/** The silence in a beat is played in at most this many wall seconds. */
const SILENCE_S = 0.5;
/** In a beat that is about running timers, the silence may take this many wall seconds. */
const TIMERS_S = 2.7;
/** The messages of a beat fly for at most this many wall seconds. Longer flights cost processor time, and delay the next sentence. */
const MESSAGES_S = 1.7;
/** The limit in wall seconds for a beat that covers many rounds of messages, such as one that a scenario describes. */
const ROUNDS_S = 6;
/** A message on a slow link is shown slowly only for this last part of its flight. */
export const LONGEST_FLIGHT_US = 50_000;
/** The room accepts no more segments in one beat. */
export const MAX_SEGMENTS = 32;
/** The slowest speed that the room accepts: one virtual µs in a second. */
export const SLOWEST = 1e-6;
/** The virtual time that passes while the picture stands almost still, to show a client's answer in flight. */
const MIDWAY_US = 2;
/** The rules by which a client takes its answer. */
const ANSWERED = ['answered', 'answer-to'];

/** The spans of time in which messages fly, without routine ones such as heartbeats. @param {import('./run.js').Stretch} stretch
 * @param {import('../lenses.js').Lenses} lenses @returns {Span[]} */
export function flightsIn({before, events}, lenses) {
  const sent = new Map(Object.values(before.messages).map(m => [m.id, m.sent]));
  for (const e of events) if (e.kind === 'send') sent.set(e.seq, e.time);
  return events
    .filter(e => e.kind === 'deliver' && weightOf(e, lenses) > 0)
    .map(e => [Math.max(sent.get(bodyOf.deliver(e).id) ?? 0, e.time - LONGEST_FLIGHT_US), e.time]);
}

/** The flights between two moments of the page's trace. @param {import('../../types.js').Ctx} ctx
 * @param {{seq: number, time: number}} start @param {{seq: number, time: number}} end */
export function flightsOf({store, lenses}, start, end) {
  const before = /** @type {import('../../types.js').View} */ (store.viewAt(start.seq));
  return flightsIn({before, events: store.range(start.seq + 1, end.seq), began: start.time, end: end.time}, lenses);
}

/** Side by side, a beat ends where either side rests, and both rest together where their sentences allow it.
 * @param {Record<string, Narration[]>} tracks by service @param {number} began @param {Span[]} flights
 * @param {number} speed the room's usual one @returns {Beat[]} */
export function beatsOf(tracks, began, flights, speed) {
  const queues = Object.entries(tracks).map(([service, narrations]) => ({service, left: [...narrations]}));
  /** @type {Beat[]} */ const beats = [];
  let start = began;
  for (;;) {
    const open = queues.filter(({left}) => left.length).sort((a, b) => a.left[0].to - b.left[0].to);
    if (!open.length) return beats;
    const [{to}, next] = open[0].left;
    const resting = open.filter(({left}) => left[0].to === to || left[0].to < (next?.from ?? Infinity));
    const end = Math.max(start, ...resting.map(({left}) => left[0].to));
    const due = open
      .filter(({left}) => left[0].from <= end)
      .map(({service, left}) => /** @type {const} */ ([service, left[0]]));
    const narrations = due.map(([, narration]) => narration);
    const isAfterSituation = Object.values(beats.at(-1)?.narrations ?? {}).some(({about}) => about);
    const isSummary = narrations.some(narration => narration.isSummary);
    if (isAfterSituation || isSummary) start = Math.max(start, Math.min(...narrations.map(({from}) => from))); // skips the time in which no sentence would be true
    beats.push({
      start,
      segments: segmentsOf([start, end], narrations, flights, speed),
      narrations: Object.fromEntries(due),
    });
    for (const {left} of resting) left.shift();
    start = end;
  }
}

/** Extends the story's last step, with its sentence still shown, until the cluster has settled. Messages sent meanwhile, such
 * as a new leader's first entry, are slowed down to be visible, unless the step would then exceed `MAX_SEGMENTS`.
 * @param {Beat[]} beats @param {number} settled @param {number} speed the room's usual one @param {Span[]} [flights] @returns {Beat[]} */
export function untilSettled(beats, settled, speed, flights = []) {
  const last = beats.at(-1);
  if (!last || settled <= endOf(last)) return beats;
  const runOn = (/** @type {Span[]} */ slow) => [
    ...last.segments,
    ...segmentsOf([endOf(last), settled], [], slow, speed),
  ];
  const segments = runOn(flights);
  return [...beats.slice(0, -1), {...last, segments: segments.length > MAX_SEGMENTS ? runOn([]) : segments}];
}

/** The answers that clients get. @param {import('./run.js').Stretch} stretch
 * @param {import('../../types.js').Lens} lens */
export function answersIn({before, events}, lens) {
  const sent = events.filter(e => e.kind === 'send' && e.service === lens.service).map(messageOf);
  const isTaken = (/** @type {number} */ id) =>
    events.some(
      e => e.kind === 'deliver' && bodyOf.deliver(e).id === id && e.why.some(([rule]) => ANSWERED.includes(rule)),
    );
  return sent.filter(m => before.nodes[m.dst]?.client && isTaken(m.id));
}

/** A beat in which an answer leaves and arrives also rests while that is in flight, so that it can be touched. The rest is a very
 * slow segment, which followers play too. @param {Beat} beat @param {import('../../types.js').Message[]} answers
 * @param {boolean} isStop whether the pace *Step* waits there @returns {Beat} */
export function withRestOnAnswer(beat, answers, isStop) {
  const flight = answers.findLast(({sent, arrives}) => sent >= beat.start && arrives <= endOf(beat));
  if (!flight) return beat;
  const midway = Math.floor((flight.sent + flight.arrives) / 2);
  const {segments} = beat;
  const i = segments.findIndex(([to]) => to >= midway);
  const fits = midway > beat.start && segments[i]?.[0] > midway + MIDWAY_US && segments.length + 2 <= MAX_SEGMENTS;
  if (!fits) return beat;
  /** @type {Segment[]} */ const rest = [
    [midway, segments[i][1]],
    [midway + MIDWAY_US, SLOWEST],
  ];
  const {id: message, src: server, dst: client} = flight;
  const words = {key: 'beat.answer', params: {server, client}, subject: [server, client], message};
  const stops = isStop ? [stopAt(midway, beat, words)] : undefined;
  return {...beat, stops, segments: [...segments.slice(0, i), ...rest, ...segments.slice(i)]};
}

/** A beat's segments: slow while messages fly, and quick in between. @param {Span} span @param {Narration[]} narrations @param {Span[]} flights
 * @param {number} speed @returns {Segment[]} */
function segmentsOf([start, end], narrations, flights, speed) {
  /** @type {Span[]} */
  const worded = narrations
    .filter(({message}) => message)
    .map(({from, to}) => [Math.max(from, to - LONGEST_FLIGHT_US), to]);
  const busy = joined([...flights, ...worded], start, end);
  const busyUs = busy.reduce((sum, [from, to]) => sum + to - from, 0);
  const busySeconds = narrations.some(({about, event}) => about || event) ? ROUNDS_S : MESSAGES_S;
  const silentSeconds = narrations.some(({timers, message}) => timers && !message) ? TIMERS_S : SILENCE_S;
  const slow = Math.max(speed, busyUs / 1e6 / busySeconds);
  const quick = Math.max(slow, (end - start - busyUs) / 1e6 / silentSeconds);
  /** @type {Segment[]} */ const segments = [];
  for (const [from, to] of busy) segments.push([from, quick], [to, slow]);
  segments.push([end, quick]);
  return segments.filter(([to], i) => to > (segments[i - 1]?.[0] ?? start));
}

/** Clips spans to the time from `start` to `end`, sorts them, and merges those that overlap.
 * @param {Span[]} spans @param {number} start @param {number} end */
function joined(spans, start, end) {
  /** @type {Span[]} */ const all = [];
  for (const [from, to] of spans.filter(([from, to]) => to > start && from < end).sort((a, b) => a[0] - b[0])) {
    const last = all.at(-1);
    if (last && (from <= last[1] || 2 * all.length + 3 > MAX_SEGMENTS)) last[1] = Math.max(last[1], Math.min(to, end));
    else all.push([Math.max(from, start), Math.min(to, end)]);
  }
  return all;
}
