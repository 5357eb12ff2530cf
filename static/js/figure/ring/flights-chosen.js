/**
 * Which messages a frame shows. A story shows the waves of its sentences. Any other message is seen only if it arrives before
 * the picture rests, so that none is left standing in the air. While time stands for marks, all that matter are shown.
 */

import {endedBy} from '../../core/events.js';
import {markOfMessage} from '../../core/pending.js';
import {messageOf, share} from '../../core/reduce.js';
import {isResent, messageBeforeDrop} from '../stage/effects.js';
import {isCopyOf} from '../stage/touchable.js';
import {endOf} from '../story/motion.js';
import {isOfWave, isRoutine} from '../story/waves.js';

/** @import {Ctx, Event as TraceEvent, Message, Shown, View} from '../../types.js' */
/**
 * A message as the picture shows it.
 * @typedef {object} Trip
 * @property {Message} m
 * @property {number} leaves when it is seen to leave. One that was sent under the sentence before waits for its own beat
 * @property {number} [startShare] how far it has come when it `leaves`, if it was parked on its way
 * @property {TraceEvent} [end] its delivery or its loss, if that is past
 * @property {'told'|'other'|'routine'} role whether the sentence on screen is about it, or whether it is a heartbeat
 * @property {boolean} isDelayed
 * @property {boolean} [hidesCargo] whether it is drawn as a plain message, although it carries an entry
 * @property {string} mark what is arranged for it
 */
/**
 * How time passes for the messages.
 * @typedef {object} Timing
 * @property {'flying'|'resting'|'arranging'} state
 * @property {number} since when the sentence on screen began. Messages that have ended before are forgotten, unless it is
 *   about them
 * @property {number} restsAt when the picture will stand still next
 * @property {boolean} parks whether it stands there for somebody who steps, and who may touch any message that matters
 * @property {number} flow virtual µs in a wall ms
 */
/** @typedef {{member: Message, leaves: number, isTold: boolean, isEarlier: boolean}} Wave `isEarlier`: of the previous sentence */

/** When no story is playing, the cross that marks a lost message stays visible for this much virtual time. */
const CROSS_US = 25_000;
/** A message that takes longer than this counts as delayed. */
const DELAYED_US = 100_000;
/** A message whose flight would last fewer wall ms than this is not drawn, because it would only flicker. */
const FLICKER_MS = 250;
/** A message that the story does not mention is not drawn if it has already covered this fraction of its route when it would
 * first appear. */
const MOSTLY_OVER = 0.75;
/** A parked message stands near this fraction of its route, whatever the time. It flies on from there. */
const PARKED_SHARE = 0.5;
/** Messages that were delivered or lost are searched for in at most this many past events. */
const MOST_EVENTS = 400;

/** Returns the first time that belongs to the sentence on screen. If it moves on from the time at which the one before
 * has rested, what happened then belongs to that one.
 * @param {import('../story/types.js').Narration|undefined} own the beat's sentence @param {number} start of the beat
 * @param {number} time @param {boolean} followsRest whether the beat before has rested at `start` */
function sentenceBegan(own, start, time, followsRest) {
  if (!own || own.from > time) return start;
  const began = Math.max(start, own.from);
  return began + (own.words ? Number(own.to > own.from) : Number(followsRest && began === start && time > start));
}

/** @param {Ctx} ctx @param {Shown} shown @returns {Timing} */
export function timingOf({playhead, hands, lens, store}, {time, playing}) {
  const player = playhead?.directed ? playhead.player : null;
  const flow = player || playing ? (playhead?.flow ?? 0) : 0;
  const isArranging = playhead?.arrangement || hands?.mode === 'arranging';
  const sentences = player?.beat?.narrations;
  const restsAt = sentences ? (player.restsAt ?? time) : Infinity;
  const own = sentences?.[lens.service];
  const isMidFlight = own?.message && own.to === restsAt && sentAs(store, own.message)?.arrives !== restsAt;
  const start = player?.beat?.start ?? time;
  const before = player?.state.beats[player.index - 1];
  return {
    state: isArranging ? 'arranging' : flow ? 'flying' : 'resting',
    since: sentences ? sentenceBegan(own, start, time, Boolean(before && endOf(before) === start)) : time - CROSS_US,
    restsAt,
    parks: Boolean(own && !own.event && (player?.pace() === 'wait' || player?.state.isBack || isMidFlight)),
    flow,
  };
}

/** @param {Ctx} ctx @param {Shown & {view: View}} shown @param {Timing} timing
 * @returns {{trips: Trip[], worded: number}} `worded` is the message that the sentence is most about */
export function tripsOf(ctx, shown, timing) {
  const {lens, store, narrator} = ctx;
  const narration = narrator?.narrationOf(lens.service);
  /** @type {number[]} */ const lostIds = narration?.params?.lostIds ?? [];
  const waves = wavesOf(ctx, narration?.message ?? 0);
  const began = ctx.playhead?.player?.state.beats[0]?.start ?? Infinity;
  const trips = messagesOf(ctx, shown, timing.since, waves, lostIds).flatMap(({m, end}) => {
    const wave = waves.find(({member}) => isOfWave(m, member, lens, store));
    const isTold = wave?.isTold || lostIds.includes(m.id);
    const isNews = !isRoutine(m, lens, store) && !isResent(m, store);
    const isDelayed = m.held || m.arrives - m.from > DELAYED_US;
    const lasts = isNews && !end && (isDelayed || m.sent < began || shown.view.nodes[m.src]?.status === 'crashed');
    const earlier = waves.find(it => it.isEarlier && isOfWave(m, it.member, lens, store));
    const setsOut = (earlier ?? wave)?.leaves ?? (isNews && !lasts && timing.restsAt < Infinity ? setsOutAt(ctx) : 0);
    const isAsSent = timing.state === 'arranging' || isDelayed || m.at > 0 || m.sent < began || setsOut >= m.arrives;
    /** @type {Trip} */ const trip = {
      ...{m, end, isDelayed, leaves: isAsSent ? m.from : Math.max(m.from, setsOut)},
      ...(earlier && timing.state !== 'arranging' && fromParkingPlace(ctx, m)),
      role: isTold ? 'told' : isNews || wave ? 'other' : 'routine',
      mark: end ? '' : markOfMessage(ctx, m),
    };
    const isNeedless = isToBystander(ctx, trip, shown.view, timing) || isMadeGood(store, trip, shown.seq);
    if (isNeedless && !lostIds.includes(m.id)) return [];
    return isTold || (wave && !end) || lasts || isPassing(trip, shown, timing) ? [trip] : [];
  });
  const isSeen = (/** @type {Trip} */ {m, leaves, end}) => end || leaves <= shown.time || m.at > 0;
  return {trips: withoutRepeats(ctx, trips.filter(isSeen), timing), worded: narration?.message || lostIds[0] || 0};
}

/** Returns when and where a message of the previous sentence flies on, if that sentence has left it parked.
 * @param {Ctx} ctx @param {Message} m @returns {Pick<Trip, 'leaves'|'startShare'>|undefined} */
function fromParkingPlace(ctx, m) {
  const {player} = ctx.playhead;
  const before = player?.state.beats[player.index - 1]?.narrations?.[ctx.lens.service];
  const leaves = setsOutAt(ctx);
  const wasParked = before && !before.event && (player?.pace() === 'wait' || before.to === leaves);
  const isOnItsWay = m.from <= leaves && leaves < m.arrives && !m.held && !m.at;
  return wasParked && isOnItsWay ? {leaves, startShare: PARKED_SHARE} : undefined;
}

/** Whether a message would explain nothing, because its receiver is crashed or paused, and the sentence does not name it.
 * @param {Ctx} ctx @param {Trip} trip @param {View} view @param {Timing} timing */
function isToBystander({store, lens, narrator}, {m, end, role, isDelayed}, view, {state, parks}) {
  const narration = narrator?.narrationOf(lens.service);
  if (!narration || end?.kind === 'deliver' || (!end && state === 'arranging')) return false;
  const isNamed = m.id === narration.message || (!narration.timers && narration.subject.includes(m.dst));
  const status = ((end && store.viewAt(end.seq)) || view).nodes[m.dst]?.status;
  if (status === 'paused') return !end && !isNamed && role !== 'told' && m.arrives <= view.time;
  if (status !== 'crashed') return false;
  return end ? !(isNamed && role === 'told') : !(isNamed || parks || isDelayed);
}

/** Whether a loss that the sentence is not about has been made good: the same type of message has since arrived on its link.
 * @param {Ctx['store']} store @param {Trip} trip @param {number} seq the last event shown */
function isMadeGood(store, {m, end, role}, seq) {
  if (end?.kind !== 'drop' || role === 'told') return false;
  const isRepeat = (/** @type {Message|undefined} */ it) => it?.type === m.type && it.src === m.src && it.dst === m.dst;
  return store.range(end.seq + 1, seq).some(e => e.kind === 'deliver' && isRepeat(sentAs(store, endedBy(e))));
}

/** Whether to draw a message that the story does not mention.
 * @param {Trip} trip @param {Shown & {view: View}} shown @param {Timing} timing */
function isPassing({m, end, role, leaves}, {time, view}, {state, restsAt, parks, flow}) {
  if (state === 'arranging') return !end;
  if (end?.kind === 'deliver') return false;
  const isToTheDead = view.nodes[m.dst]?.status === 'crashed';
  const isFlicker = m.arrives - leaves <= FLICKER_MS * flow;
  if (role === 'routine') {
    const isOver = end && time > m.arrives;
    return !isOver && !isToTheDead && !isFlicker && m.arrives <= restsAt && time < restsAt;
  }
  if (end) return !isToTheDead;
  return m.arrives > restsAt ? parks : !isToTheDead && !isFlicker && share(m, leaves) < MOSTLY_OVER;
}

/** Returns the messages in flight, those lost after `since`, and the delivered or lost ones that the current sentence
 * describes. @param {Ctx} ctx @param {Shown & {view: View}} shown @param {number} since
 * @param {Wave[]} waves @param {number[]} lostIds @returns {{m: Message, end?: TraceEvent}[]} */
function messagesOf({store, lens}, {view, seq}, since, waves, lostIds) {
  const told = waves.filter(({isTold}) => isTold).map(({member}) => member);
  const first = Math.min(store.seqAt(Math.min(since, ...told.map(m => m.sent)) - 1, false) + 1, ...lostIds);
  const isOfSentence = (/** @type {TraceEvent} */ e) =>
    lostIds.includes(endedBy(e)) || told.some(({type}) => type === sentAs(store, endedBy(e))?.type);
  const ended = store
    .range(Math.max(store.oldest, first, seq - MOST_EVENTS), seq)
    .filter(e => (e.kind === 'drop' && e.time >= since) || (endedBy(e) && isOfSentence(e)))
    .map(end => ({m: messageBeforeDrop(end, store), end}));
  const all = [...ended, ...Object.values(view.messages).map(m => ({m}))];
  return all.filter(({m}) => m && (m.service === lens.service || m.service === lens.client));
}

/** @param {Ctx['store']} store @param {number} id */
function sentAs(store, id) {
  const event = id ? store.event(id) : undefined;
  return event?.kind === 'send' ? messageOf(event) : undefined;
}

/** Returns the waves (groups of messages sent together, see story/waves.js) to draw: those of the sentence on screen, of the
 * story's current step, and of its previous step, whose messages may still be arriving.
 * @param {Ctx} ctx @param {number} told the message of the sentence on screen @returns {Wave[]} */
function wavesOf(ctx, told) {
  const {playhead, store, lens} = ctx;
  const player = playhead?.directed ? playhead.player : null;
  const {beats = [], index = 0} = player?.state ?? {};
  const waveOf = (/** @type {number} */ id, /** @type {number} */ i) => {
    const member = sentAs(store, id);
    return member ? [{member, leaves: setsOutAt(ctx, i), isTold: id === told, isEarlier: false}] : [];
  };
  const ofBeat = (/** @type {number} */ i) => waveOf(beats[i]?.narrations?.[lens.service]?.message ?? 0, i);
  return [...ofBeat(index), ...ofBeat(index - 1).map(it => ({...it, isEarlier: true})), ...waveOf(told, 0)];
}

/** Returns the virtual time at which the animation last paused before the story's step `index`. That step's messages are drawn
 * as leaving at this time. @param {Ctx} ctx @param {number} [index] */
function setsOutAt({playhead}, index) {
  const player = playhead?.directed ? playhead.player : null;
  const before = player?.state.beats[(index ?? player.index) - 1];
  if (!player || !before) return 0;
  return ((player.pace() === 'wait' || player.state.isBack) && before.parksAt) || endOf(before);
}

/** Removes duplicates, so that a link shows one lost message at most, and only one of several identical messages. While the
 * user has stopped time, heartbeats are kept only if there is no other message.
 * @param {Ctx} ctx @param {Trip[]} trips @param {Timing} timing */
function withoutRepeats(ctx, trips, {state}) {
  const hasNews = trips.some(({role, end}) => role !== 'routine' && !end);
  const kept = state === 'arranging' && hasNews ? trips.filter(({role}) => role !== 'routine') : trips;
  /** @type {(trip: Trip, other: Trip) => boolean} */
  const repeats = ({m, end, role}, other) => {
    const isSameLink = other.m.src === m.src && other.m.dst === m.dst;
    if (!isSameLink || end?.kind !== other.end?.kind || role === 'told' || other.m === m) return false;
    const isSecond = other.role === 'told' || other.m.id < m.id;
    return isSecond && (end ? other.role !== 'routine' : (state !== 'flying' || m.held) && isCopyOf(ctx, m, other.m));
  };
  return kept.filter(trip => !kept.some(other => repeats(trip, other)));
}
