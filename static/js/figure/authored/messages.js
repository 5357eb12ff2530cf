/**
 * Chooses the messages that are drawn for a sentence of a lesson or a scenario. When the picture comes to rest, it shows
 * the messages that the sentence names, even if they have arrived. If the sentence names none, it shows the refusals
 * that stand, or else the messages of the servers in focus. Other messages are drawn only if they arrive before the picture rests.
 */

import {endedBy} from '../../core/events.js';
import {markOfMessage} from '../../core/pending.js';
import {share} from '../../core/reduce.js';
import {ends} from '../stage/direction.js';
import {isResent, messageBeforeDrop} from '../stage/effects.js';
import {isCopyOf} from '../stage/touchable.js';
import {standingRefusals} from '../story/refusals.js';
import {isRoutine} from '../story/waves.js';

/** @import {Ctx, Event as TraceEvent, Message, Shown, View} from '../../types.js' */
/** @import {Timing, Trip} from '../ring/flights-chosen.js' */
/** @import {AuthoredBeat} from './beat.js' */

/** A heartbeat is not drawn if its flight would take less wall time than this, because it would only flicker. */
const FLICKER_MS = 250;
/** A message that carries a log entry covers neither server while it is this close to the middle of its route, as a fraction of
 * the route's length. */
const MID_ROUTE_SHARE = 0.1;
/** Messages that have arrived or were lost are searched for in this many past events. */
const MOST_EVENTS = 400;
/** A message is still drawn for this much virtual time after it has arrived or was lost. Lost messages stay longer if the
 * lesson's step asks to show `losses`. */
const AFTER_END_US = 120_000;

/** @param {AuthoredBeat} beat @param {Ctx} ctx @param {Shown & {view: View}} shown @param {Timing} timing
 * @returns {{trips: Trip[], worded: number}} the messages to draw, and the id of the only one that gets a label */
export function tripsIn(beat, ctx, shown, {flow}) {
  if (beat.hidden.includes('messages')) return {trips: [], worded: 0};
  const {playhead} = ctx;
  const restsAt =
    (playhead?.directed ? playhead.player?.restsAt : undefined) ?? (shown.playing ? Infinity : shown.time);
  const refused = refusalsIn(beat, ctx, shown);
  const all = withoutRepeats(candidatesOf(beat, ctx, shown, refused), ctx);
  const pointed = namedOf(beat, all);
  const named = pointed.length ? pointed : all.filter(({m}) => refused.includes(m.id));
  const others = all.filter(trip => mayStay(trip, beat) && !isSpent(trip, beat, ctx, shown));
  const speaker = speakerOf(beat, named.length ? named : others);
  const isOfWave = (/** @type {Trip} */ {m}) =>
    m.type === speaker?.m.type && (m.src === speaker.m.src || m.dst === speaker.m.dst);
  const told = named.length ? named : others.filter(isOfWave);
  const stays = (/** @type {Trip} */ trip) =>
    others.includes(trip) && (beat.isAsked || trip.m.held || trip.end?.kind === 'drop');
  const passes = (/** @type {Trip} */ {m, role, end}) =>
    !end &&
    shown.time < restsAt &&
    m.arrives <= restsAt &&
    (role !== 'routine' || m.arrives - m.from > FLICKER_MS * flow);
  const trips = all
    .filter(trip => told.includes(trip) || stays(trip) || passes(trip))
    .map(trip => ({...trip, role: told.includes(trip) ? 'told' : trip.role, hidesCargo: wouldCover(trip, restsAt)}));
  return {trips, worded: speaker?.m.id ?? 0};
}

/** Whether a message that the sentence does not name may stay visible while the animation is paused. If the sentence points at
 * a cell, only messages between the nodes that it names stay, so that others do not distract from the cell.
 * @param {Trip} trip @param {AuthoredBeat} beat */
function mayStay({m, role, end}, {focus, subject, parts, measures, isAsked}) {
  if (role === 'routine' || end?.kind === 'deliver') return false;
  if (m.held || isAsked || (end && measures.includes('losses'))) return true;
  const pointsAtCell = parts.some(name => !name.startsWith('note '));
  const isNamed = (/** @type {string} */ id) => subject.includes(id) || parts.some(name => name.startsWith(`${id} `));
  if (pointsAtCell && !end) return isNamed(m.src) && isNamed(m.dst);
  return !focus.length || focus.includes(m.src) || focus.includes(m.dst);
}

/** Returns the ids of the step's refusals that still stand, if they concern the servers in focus. A lesson that shows only
 * values has not explained them yet. @param {AuthoredBeat} beat @param {Ctx} ctx @param {Shown & {view: View}} shown */
function refusalsIn({since, focus, subject}, {lens, store}, {view, seq}) {
  if (lens.isValuesOnly) return [];
  const events = store.range(Math.max(store.oldest, since + 1, seq - MOST_EVENTS), seq);
  const isInFocus = (/** @type {Message} */ {src, dst}) => !focus.length || focus.includes(src) || focus.includes(dst);
  return standingRefusals(events, lens, view, subject).flatMap(m => (isInFocus(m) ? [m.id] : []));
}

/** Whether a message is a yes between servers that the sentence does not name, where shelves of logs or of values show what
 * it says. There its words would pass for the cause of what the sentence tells.
 * @param {Trip} trip @param {AuthoredBeat} beat @param {Ctx} ctx @param {{view: View}} shown */
function isSpent({m, end}, {subject, isAsked}, {lens}, {view}) {
  const isOnShelves = lens.hasLogShelves || (lens.isValuesOnly && !lens.isStore);
  if (!isOnShelves || end || m.held || isAsked || view.nodes[m.dst]?.client) return false;
  const {reply, ok} = lens.message(m);
  return reply && ok && !(subject.includes(m.src) && subject.includes(m.dst));
}

/** Whether a log entry drawn on this message would cover a server or its cells when the animation pauses at `restsAt`.
 * @param {Trip} trip @param {number} restsAt */
const wouldCover = ({m, end}, restsAt) =>
  end ? end.kind === 'deliver' : !m.held && m.arrives > restsAt && Math.abs(share(m, restsAt) - 0.5) > MID_ROUTE_SHARE;

/** Returns the messages that might be drawn: those in flight, and those that have recently arrived or been lost during this
 * sentence. If the step asks to show `losses`, all messages lost during the step are included. Messages to a crashed server
 * are left out, unless the sentence is about that server.
 * @param {AuthoredBeat} beat @param {Ctx} ctx @param {Shown & {view: View}} shown
 * @param {number[]} refused the ids of refusals that are included however long ago they have arrived @returns {Trip[]} */
function candidatesOf(beat, ctx, {view, seq, time}, refused) {
  const {lens, store} = ctx;
  const keepsLosses = beat.measures.includes('losses');
  const isRecent = (/** @type {TraceEvent} */ e) => e.seq >= beat.from && e.time > time - AFTER_END_US;
  const isWanted = (/** @type {TraceEvent} */ e) =>
    e.kind === 'drop' ? keepsLosses || isRecent(e) : beat.types.length && endedBy(e) && isRecent(e);
  const ended = store
    .range(Math.max(store.oldest, beat.since + 1, seq - MOST_EVENTS), seq)
    .filter(e => isWanted(e) || refused.includes(endedBy(e)))
    .map(end => ({m: messageBeforeDrop(end, store), end}));
  const isToBystander = (/** @type {Message} */ {dst}) =>
    view.nodes[dst]?.status === 'crashed' && !keepsLosses && !beat.subject.includes(dst);
  const flying = Object.values(view.messages).map(m => ({m, end: undefined}));
  return [...ended, ...flying].flatMap(({m, end}) => {
    if (!m || (m.service !== lens.service && m.service !== lens.client)) return [];
    if (isToBystander(m)) return [];
    const role = isRoutine(m, lens, store) || isResent(m, store) ? 'routine' : 'other';
    return [{m, end, role, leaves: m.from, isDelayed: Boolean(m.held), mark: end ? '' : markOfMessage(ctx, m)}];
  });
}

/** Removes repeated messages. Of the delivered or lost messages of one type on one link, only the latest is kept, and none
 * if another is in flight. Of identical messages in flight, only the first is kept.
 * @param {Trip[]} trips @param {Ctx} ctx */
function withoutRepeats(trips, ctx) {
  /** @type {(trip: Trip, other: Trip) => boolean} */
  const isAlike = ({m, role}, other) =>
    other.m.type === m.type &&
    other.m.src === m.src &&
    other.m.dst === m.dst &&
    (other.role === role || role === 'routine');
  return trips.filter((trip, i) =>
    trip.end
      ? !trips.slice(i + 1).some(later => isAlike(trip, later))
      : !trips.slice(0, i).some(earlier => !earlier.end && isAlike(trip, earlier) && isCopyOf(ctx, trip.m, earlier.m)),
  );
}

/** Returns the messages that the sentence names by type or by link. Heartbeats are included only if no other message
 * matches, and delivered messages only if no matching message is in flight.
 * @param {AuthoredBeat} beat @param {Trip[]} trips */
function namedOf({types, links}, trips) {
  const isOnLink = (/** @type {Message} */ m) => links.some(link => `${ends(link)}` === `${m.src},${m.dst}`);
  const named = trips.filter(({m, end}) => types.includes(m.type) || (isOnLink(m) && end?.kind !== 'deliver'));
  const news = named.filter(({role}) => role !== 'routine');
  const spoken = news.length ? news : named.filter(({m}) => types.includes(m.type));
  if (spoken.some(({end}) => !end)) return spoken.filter(({end}) => end?.kind !== 'deliver');
  const type = types.find(it => spoken.some(({m}) => m.type === it));
  return spoken.filter(({m, end}) => m.type === type || end?.kind === 'drop');
}

/** Returns the message that best matches the sentence, which is the one that gets a label.
 * @param {AuthoredBeat} beat @param {Trip[]} trips */
function speakerOf({types, subject, measures}, trips) {
  const claimOf = (/** @type {Trip} */ {m, end}) =>
    [
      m.type === types[0],
      (end?.kind === 'drop') === measures.includes('losses'),
      m.src === subject[0] || m.dst === subject[0],
      subject.includes(m.src) && subject.includes(m.dst),
      subject.includes(m.src),
      subject.includes(m.dst),
    ].reduce((sum, is) => 2 * sum + Number(is), 0);
  return [...trips].sort((a, b) => claimOf(b) - claimOf(a) || a.m.id - b.m.id)[0];
}
