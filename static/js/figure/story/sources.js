/** Where the beats of a room's story come from. Each function serves one purpose of session.js, and may wait for the room. */

import {isClaim} from '../../core/claims.js';
import {FAR_SPAN_US, horizonOf} from '../../core/horizon.js';
import {session} from '../../core/page.js';
import {planByTurns} from './by-turns.js';
import {Future} from './future.js';
import {lookAhead} from './lookout.js';
import {endOf, msUntil} from './motion.js';
import {MAX_INTERRUPTED, firstTime, interruptions, leadIn, originOf, planOf, resumptions} from './plan.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {At, LookAhead} from '../../core/wire.js' */
/** @import {Mark} from './bookmark.js' */
/** @import {Plan} from './plan.js' */
/** @import {RoomPlayer} from './room-player.js' */
/** @import {Origin} from './types.js' */
/** What a request has come to: a story and the position at which it begins, or a look-ahead to rest on, or nothing.
 * An interrupted story was `left` at a mark, or is `lost`. A leap has reached a `time`.
 * @typedef {{outcome: 'telling'|'behind', plan: Plan, future?: Future, index?: number, elapsedMs?: number, left?: Mark}
 *   | {outcome: 'resting'|'nothing'|'lost', plan?: undefined, future?: Future, time?: number}} Answer */
/** Commands that the room has executed: their first and last event, their branch, and the look-ahead that came with them.
 * `setup` has the events of a request that the same press has made for them to interrupt; `isRepeat` leaves them untold.
 * An arrangement names the earlier commands that it `interrupts`, because it may have left their branch. They were given
 * on a `tab`, at the moment `seen`; `hasWaited` if the room has then run on until they were possible.
 * @typedef {{events: [number, number], branch: string, tab: string, seen?: At, hasWaited?: boolean, ahead?: LookAhead, setup?: [number, number],
 *   interrupts?: Origin['actions'], isArranged?: boolean, isRepeat?: boolean}} Commands */

/** @type {Answer} */ const NOTHING = {outcome: 'nothing'};

/** The longest look-ahead that the room gives. */
const MAX_SPAN_US = 35_000_000;
/** A story that has ended is cut again after a reload, unless the room is further than this beyond its look-ahead. */
const MAX_RESTED_US = 1_000_000;
/** A room that cannot look ahead gets this much wall time to reach a result, at up to this many times its speed. */
const MAX_BEHIND_MS = 8000,
  MAX_SPEEDUP = 50;
/** A story that comes by itself is added to the one before, if together they have no more beats than this. */
const MAX_JOINED_BEATS = 8;

/** Waits until the store holds a condition, which it may hold already. @param {Ctx['store']} store @param {() => boolean} holds */
const when = (store, holds) => (holds() ? undefined : store.until(holds));

/** A look-ahead over a whole span, or null in a room that cannot look ahead. @param {Ctx} ctx @param {number} [span] in µs */
const lookAheadIfAllowed = (ctx, span) =>
  lookAhead(ctx, span).catch(error => (error.code === 'no-look-ahead' ? null : Promise.reject(error)));

/** In virtual µs. If no node's timer runs out within `FAR_SPAN_US`, that span begins when the first one does.
 * The same holds for a session's time-out. @param {Ctx} ctx @param {Plan} plan */
function farSpanOf({store, lens}, {stories}) {
  const dues = Object.values(store.viewAt(store.head)?.nodes ?? {}).flatMap(({status, services}) => {
    const {state, timers} = services[lens.service] ?? {};
    return status === 'up' && state ? (timers[lens.ring(state, timers)]?.[1] ?? []) : [];
  });
  const wait = Math.max(Math.min(...dues) - store.now, stories[lens.service]?.patience ?? 0);
  return wait > FAR_SPAN_US && wait + FAR_SPAN_US <= MAX_SPAN_US ? wait + FAR_SPAN_US : FAR_SPAN_US;
}

/** The part of an origin that comes from its look-ahead. @param {Future} future */
const extentOf = ({now, seq, settled}) => ({horizon: now, after: seq, settled});

/** Fetches the part of a story's past that the page does not hold. @param {Ctx['store']} store @param {Origin} origin */
function fetchPast(store, {since, actions}, last = store.head) {
  const first = Math.max(1, store.oldest, Math.min(since, ...actions.map(([seq]) => seq - 1)));
  return store.ensureRange(first, last);
}

/** Whether the request that a story follows comes to an end. In a lesson, a client may wait for ever. @param {Plan} plan */
const hasResult = ({isOverdue, stories}) =>
  !isOverdue && !Object.values(stories).every(({conclusion}) => conclusion.some(it => it.isUnfinished));

/** A story that is left before its opening has not said what was done, so the next one begins with that. An opening
 * that sums up what is still to come may no longer be true.
 * @param {RoomPlayer} player @param {Origin} origin @returns {Plan['beats']} */
function untoldOpening({openAction, furthest, ctx}, {began, since}) {
  if (openAction?.branch !== ctx.store.branch || openAction.origin.began !== began) return [];
  const {beats, opening = 0} = openAction;
  const hasHappened = ctx.showing.names.some(name => (beats[opening]?.narrations?.[name]?.from ?? Infinity) <= began);
  return furthest < opening && hasHappened ? [{...beats[opening], segments: [], lastSeq: since}] : [];
}

/** A request that has skipped the rest of a story first shows that story's result, at its own moment.
 * @param {RoomPlayer} player @param {number} first the press's first event @returns {Plan['beats']} */
function skippedResult({openAction, ctx: {store, showing}}, first) {
  if (showing.pair || openAction?.branch !== store.branch || openAction.skippedTo !== store.event(first)?.time)
    return [];
  const [name] = showing.names;
  const {result, upshot: last = result} = openAction.stories[name] ?? {};
  if (!last) return [];
  const narration = {...last, params: {...last.params, isPrevious: true}, phase: 'beat.phase.why'};
  return [{start: last.to, segments: [], narrations: {[name]: narration}, lastSeq: first - 1}];
}

/** The story of commands that this page has given.
 * @param {RoomPlayer} player @param {Commands} commands @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function action(player, {events, branch, tab, ahead, setup, interrupts, isArranged, isRepeat}, isWanted) {
  const {ctx} = player;
  const {store, showing} = ctx;
  await when(store, () => !isWanted() || (store.branch === branch && store.head >= (ahead?.seq ?? events[1])));
  await Promise.all([
    showing.fetch(showing.names),
    store.ensureRange((setup ?? interrupts?.at(-1) ?? events)[0], store.head),
  ]);
  const isHere = store.branch === branch && (tab === showing.names.join() || !ahead);
  const origin = isWanted() && isHere && originOf(store, events, player.openAction);
  if (!origin) return NOTHING;
  if (setup) origin.actions = [origin.actions[0], setup];
  if (interrupts) origin.actions = [origin.actions[0], ...interrupts.slice(0, MAX_INTERRUPTED)];
  if (isArranged) origin.arranged = true;
  if (!ahead) return behind(player, origin, isWanted);
  const isPrepared =
    (store.people.inClass && !store.isPrivate) || (showing.ofLesson && !ctx.story?.hasMoves) || isClaim(store);
  const interrupting = [
    ...(ctx.story?.hasMoves ? [] : resumptions(store, origin, player.openAction)),
    ...(isPrepared || interrupts ? interruptions(ctx, origin) : []),
  ];
  const isAskedFirst = () => ctx.story?.predict?.(origin) || player.policy.waitsAtStart();
  const skipped = skippedResult(player, (setup ?? events)[0]);
  const opening = untoldOpening(player, origin);
  const leadFor = (/** @type {Plan} */ {beats}) => [
    ...(skipped.length && (setup || isAskedFirst()) ? [] : skipped),
    ...(setup && !isRepeat && !isAskedFirst() ? leadIn(ctx, origin, setup, beats.length) : opening),
  ];
  const cut = (/** @type {Future} */ future) => {
    const planFrom = (/** @type {Origin} */ it) => planByTurns(ctx, {...it, ...extentOf(future)}, future);
    const plan = interrupting.map(planFrom).find(hasResult) ?? planFrom(origin);
    const lead = leadFor(plan);
    return {
      outcome: /** @type {const} */ ('telling'),
      plan: {...plan, beats: [...lead, ...plan.beats], opening: lead.length},
      future,
    };
  };
  const near = cut(new Future(ahead, branch));
  const further = near.plan.isOverdue && (await lookAheadIfAllowed(ctx, farSpanOf(ctx, near.plan)));
  const far = further && isWanted() && near.future.holdsIn(store) && cut(further);
  return far && !far.plan.isOverdue ? far : near;
}

/** Where real clients are connected, the room runs on to the result while the picture stands. The story is cut from the past.
 * @param {RoomPlayer} player @param {Origin} origin @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function behind(player, origin, isWanted) {
  player.send({type: 'load', beats: [{start: origin.began, segments: []}], isPaused: true});
  const plan = await planFromPast(player.ctx, origin, isWanted);
  return plan ? {outcome: 'behind', plan} : NOTHING;
}

/** Hurries the room to a story's result, and cuts that story. @param {Ctx} ctx @param {Origin} origin
 * @param {() => boolean} isWanted @returns {Promise<Plan|null>} */
async function planFromPast(ctx, origin, isWanted) {
  const {store, connection, playhead} = ctx;
  const [events = [origin.since, origin.since]] = origin.actions;
  const past = () => planByTurns(ctx, {...origin, horizon: store.now, after: store.head, settled: 0});
  const deadline = playhead.wall() + MAX_BEHIND_MS;
  const isLate = () => store.now > origin.began + horizonOf(ctx).span || playhead.wall() > deadline;
  // Failures are ignored. Without the first message the result comes later; without the second, the speed-up expires by itself.
  connection.send({type: 'experiment', events, speedup: MAX_SPEEDUP, unseen: true}).catch(() => {});
  await store.until(() => !isWanted() || !store.transport.playing || isLate() || !past().isOverdue);
  connection.send({type: 'experiment', events, over: true}).catch(() => {});
  return isWanted() && store.transport.playing ? past() : null;
}

/** The story of what is about to happen by itself, or else the look-ahead to rest on.
 * @param {RoomPlayer} player @param {unknown} _ @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function upcoming(player, _, isWanted) {
  const {ctx, lookout, place} = player;
  const {store, showing, playhead, story} = ctx;
  const isAsked = player.session.purpose === 'upcoming';
  const isNew = Boolean(store.room.config.scenario) && !store.now; // its script may have begun at the time 0
  const [future] = await Promise.all([lookout.take(), showing.fetch(showing.names), isNew && store.ensure(1)]);
  const mayBeClaim = isClaim(store) && (isAsked || !(story?.led || player.plan));
  const claim = mayBeClaim && (await (await import('./claim.js')).claimFromNow(ctx, wholeOrigin(future), future));
  if (!isWanted() || place !== player.place || !future.holdsIn(store)) return NOTHING;
  if (claim) return {outcome: 'telling', ...claim};
  /** @type {Answer} */ const resting = {outcome: 'resting', future};
  if (isAsked ? !future.newsUntil : !lookout.hasStoryIn(future)) return resting;
  if (!isAsked && !lookout.mayStart) {
    lookout.keep(future);
    return resting;
  }
  store.future = future;
  const time = Math.max(Math.floor(playhead.time), Math.min(store.now, future.events[0]?.time ?? 0));
  const since = isNew ? 0 : future.seqAt(time - 1);
  const before = store.viewAt(since);
  const began = Math.max(time, before?.time ?? 0);
  const plan = before && planOf(ctx, {...wholeOrigin(future), since, began}, future);
  if (!plan?.beats.length) {
    lookout.uneventful = future;
    return resting;
  }
  const earlier = showing.names.some(name => player.narrationOf(name)) && player.plan;
  if (!earlier || earlier.beats.length + plan.beats.length > MAX_JOINED_BEATS)
    return {outcome: 'telling', plan, future};
  const joined = {...plan, stories: earlier.stories, beats: [...earlier.beats, ...plan.beats]};
  return {outcome: 'telling', plan: joined, future, index: earlier.beats.length};
}

/** The origin of a story without actions, from the room's beginning on. @param {Future} future @returns {Origin} */
const wholeOrigin = future => ({since: 0, began: 0, actions: [], ...extentOf(future)});

/** A story that was interrupted, cut again from its origin: after a reload, a lost connection or a restart of the server, or
 * taken over from another driver. A restarted room is ahead of it, so it goes on in the room's past.
 * @param {RoomPlayer} player @param {unknown} _ @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function resume(player, _, isWanted) {
  const {ctx, lookout, bookmark} = player;
  const {store, showing} = ctx;
  const left = bookmark.interrupted;
  if (!left) return NOTHING;
  const {origin, shown, lead = [], count, index, time} = left;
  /** @type {Answer} */ const ended = index === count - 1 ? NOTHING : {outcome: 'lost'};
  if (left.place !== bookmark.place || (left.life && left.life !== store.room.life)) return ended;
  if (store.transport.story?.behind) return (await resumeBehind(player, left, isWanted)) ?? ended;
  if (store.now > origin.horizon + (left.hasEnded ? MAX_RESTED_US : MAX_SPAN_US)) return ended;
  const span = Math.max(left.hasEnded ? horizonOf(ctx).span : 0, Math.min(MAX_SPAN_US, origin.horizon - store.now));
  const reach = lookout.ready?.calmUntil ?? lookout.ready?.now ?? -1;
  const looking = reach >= origin.horizon ? lookout.take() : lookAheadIfAllowed(ctx, span);
  const [future] = await Promise.all([looking, showing.fetch(showing.names), fetchPast(store, origin)]);
  if (!future) return ended;
  const isHeld = Boolean(store.transport.story?.holds);
  const hasCommand = store.history.range(origin.after + 1, store.head).some(({kind}) => kind === 'command');
  const isOvertaken = hasCommand && !(isHeld && store.transport.story?.origin?.after === origin.after);
  if (isOvertaken || store.branch !== future.branch || !store.viewAt(origin.since)) return ended;
  const isOfClaim = isClaim(store) && !origin.since && !origin.actions.length;
  const claim = isOfClaim && (await import('./claim.js')).claimPlan(ctx, origin, future);
  const cut = claim || planByTurns(ctx, origin, future, shown[0]);
  const all = [...lead, ...cut.beats];
  const beats = shown.length ? [...shown, ...all.slice(Math.max(0, all.length + shown.length - count))] : all;
  // A room that has let go of the story has run on for other viewers. They get the first beat that is not over.
  const now = isHeld || left.hasEnded || player.isUnknownToRoom ? time : Math.max(time, store.now);
  const first = beats.findIndex((beat, i) => i >= index && endOf(beat) >= now);
  if (first < 0) return ended;
  const position = {index: first, elapsedMs: msUntil(beats[first], now), left: now === time ? left : undefined};
  return {outcome: 'telling', plan: {...cut, beats, opening: lead.length}, future, ...position};
}

/** The same for a story that the room has outrun. If it was cut from a look-ahead, a real client has come meanwhile and may have
 * changed the run, so all of its beats are cut again.
 * @param {RoomPlayer} player @param {Mark} left @param {() => boolean} isWanted @returns {Promise<Answer|null>} */
async function resumeBehind({ctx}, left, isWanted) {
  const {store, showing} = ctx;
  const {origin, shown, index, time} = left;
  await Promise.all([showing.fetch(showing.names), fetchPast(store, origin, origin.after + 1)]); // the room may be far ahead
  if (!store.viewAt(origin.since)) return null;
  const isWhole = shown.length > 0 && origin.horizon <= (store.event(origin.after + 1)?.time ?? store.now);
  if (!isWhole) await fetchPast(store, origin);
  const plan = isWhole ? planByTurns(ctx, origin, undefined, shown[0]) : await planFromPast(ctx, origin, isWanted);
  if (!plan?.beats.length) return null;
  const {beats} = plan;
  const first = beats.findIndex((beat, i) => i === beats.length - 1 || (i >= index && endOf(beat) >= time));
  return {outcome: 'behind', plan, index: first, elapsedMs: msUntil(beats[first], time), left};
}

/** Takes the room to the first moment at which a condition holds, as far as it can see. It stands there until the press is over.
 * @param {RoomPlayer} player @param {(view: View) => boolean} holds @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function leap({ctx, lookout}, holds, isWanted) {
  const {store, connection, playhead} = ctx;
  const known = store.isLed && (lookout.ready ?? store.future);
  const timeIn = (/** @type {Future} */ future) =>
    firstTime(store, future, view => view.time >= playhead.time && holds(view));
  const future = known && timeIn(known) !== undefined ? known : await lookAheadIfAllowed(ctx);
  if (!future) return hurry(ctx, holds, isWanted);
  const until = isWanted() ? timeIn(future) : undefined;
  if (until === undefined) return {outcome: 'resting', future};
  session('driver-id', store.room.id, store.you.id);
  const resumes = store.transport.story?.teller; // a press takes the clock from another driver, as a command does
  const {seq: after, branch} = future;
  const telling = connection.send({type: 'tell', steps: [], count: 0, after, seconds: 1, until, resumes, branch});
  const reaching = telling.catch(() => {}); // the caller checks the condition, and says if it is false
  if (!store.isLed) await reaching;
  return {outcome: 'resting', future, time: store.isLed ? until : store.now};
}

/** The same in a room that cannot look ahead: it runs fast until the condition holds.
 * @param {Ctx} ctx @param {(view: View) => boolean} holds @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function hurry(ctx, holds, isWanted) {
  const {store, connection} = ctx;
  const [events, end] = [[store.head, store.head], store.now + horizonOf(ctx).span / 2];
  await connection.send({type: 'experiment', events, speedup: MAX_SPEEDUP, unseen: true});
  await store.until(() => !isWanted() || store.now >= end || holds(store.history.tail.view(store.head)));
  connection.send({type: 'experiment', events, over: true}).catch(() => {}); // the room slows down again by itself
  return {outcome: 'resting', time: store.now};
}

/** @type {Record<import('./session.js').Purpose, (player: RoomPlayer, details: any, isWanted: () => boolean) => Promise<Answer>>} */
export const SOURCES = {rest: upcoming, due: upcoming, upcoming, action, resume, leap};
