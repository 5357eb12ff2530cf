/** Where the beats of a room's story come from. Each function serves one purpose of session.js, and may wait for the room. */

import {isClaim} from '../../core/claims.js';
import {horizonOf} from '../../core/horizon.js';
import {session} from '../../core/page.js';
import {Future} from './future.js';
import {endOf, msUntil} from './motion.js';
import {MAX_INTERRUPTED, firstTime, interruptions, leadIn, originOf, planOf, resumptions} from './plan.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {LookAhead} from '../../core/wire.js' */
/** @import {Mark} from './bookmark.js' */
/** @import {Plan} from './plan.js' */
/** @import {RoomPlayer} from './room-player.js' */
/** @import {Origin} from './types.js' */
/** What a request has come to: a story and the position at which it begins, or a clock that is held, or nothing.
 * An interrupted story was `left` at a mark, or is `lost`.
 * @typedef {{outcome: 'leading'|'behind', plan: Plan, future?: Future, index?: number, elapsedMs?: number, left?: Mark}
 *   | {outcome: 'holding'|'nothing'|'lost', plan?: undefined}} Answer */
/** Commands that the room has executed: their first and last event, their branch, and the look-ahead that came with them.
 * `setup` has the events of a request that the same press has made for them to interrupt; `isRepeat` leaves them untold.
 * An arrangement names the earlier commands that it `interrupts`, because it may have left their branch.
 * @typedef {{events: [number, number], branch: string, ahead?: LookAhead, setup?: [number, number],
 *   interrupts?: Origin['actions'], isArranged?: boolean, isRepeat?: boolean}} Commands */

/** @type {Answer} */ const NOTHING = {outcome: 'nothing'};

/** The look-ahead for a story that has no result in the usual one, and the longest that the room gives. */
const [FAR_SPAN_US, MAX_SPAN_US] = [5_000_000, 35_000_000];
/** A room that cannot look ahead gets this much wall time to reach a result, at up to this many times its speed. */
const MAX_BEHIND_MS = 8000,
  MAX_SPEEDUP = 50;
/** A scenario that is no older than this is told from its beginning. */
const FRESH_US = 200_000;
/** A story that comes by itself is added to the one before, if together they have no more beats than this. */
const MAX_JOINED_BEATS = 8;

/** Waits until the store holds a condition, which it may hold already. @param {Ctx['store']} store @param {() => boolean} holds */
const when = (store, holds) => (holds() ? undefined : store.until(holds));

/** @param {Ctx} ctx @param {number} [span] in µs @param {boolean} [calm] whether it may end where only heartbeats follow */
export async function lookAhead(ctx, span = horizonOf(ctx).span, calm = false) {
  const {store, connection} = ctx;
  const {branch} = store;
  const answer = await connection.send({type: 'ahead', ...horizonOf(ctx), span, calm});
  await when(store, () => store.head >= answer.seq || store.branch !== branch);
  return new Future(/** @type {LookAhead} */ (answer), branch);
}

/** The same, or null in a room that cannot look ahead. @param {Ctx} ctx @param {number} [span] */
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
async function action(player, {events, branch, ahead, setup, interrupts, isArranged, isRepeat}, isWanted) {
  const {ctx} = player;
  const {store, showing} = ctx;
  await when(store, () => !isWanted() || (store.branch === branch && store.head >= (ahead?.seq ?? events[1])));
  await Promise.all([
    showing.fetch(showing.names),
    store.ensureRange((setup ?? interrupts?.at(-1) ?? events)[0], store.head),
  ]);
  const origin = isWanted() && store.branch === branch && originOf(store, events, player.openAction);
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
    ...(skipped.length && isAskedFirst() ? [] : skipped),
    ...(setup && !isRepeat && !isAskedFirst() ? leadIn(ctx, origin, setup, beats.length) : opening),
  ];
  const cut = (/** @type {Future} */ future) => {
    const planFrom = (/** @type {Origin} */ it) => planOf(ctx, {...it, ...extentOf(future)}, future);
    const plan = interrupting.map(planFrom).find(hasResult) ?? planFrom(origin);
    const lead = leadFor(plan);
    return {
      outcome: /** @type {const} */ ('leading'),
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
  const past = () => planOf(ctx, {...origin, horizon: store.now, after: store.head, settled: 0});
  const deadline = playhead.wall() + MAX_BEHIND_MS;
  const isLate = () => store.now > origin.began + horizonOf(ctx).span || playhead.wall() > deadline;
  // Failures are ignored. Without the first message the result comes later; without the second, the speed-up expires by itself.
  connection.send({type: 'experiment', events, speedup: MAX_SPEEDUP, unseen: true}).catch(() => {});
  await store.until(() => !isWanted() || !store.transport.playing || isLate() || !past().isOverdue);
  connection.send({type: 'experiment', events, over: true}).catch(() => {});
  return isWanted() && store.transport.playing ? past() : null;
}

/** The story of what is about to happen by itself, if anything is.
 * @param {RoomPlayer} player @param {unknown} _ @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function upcoming(player, _, isWanted) {
  const {ctx, lookout} = player;
  const {store, showing} = ctx;
  const {place} = player;
  const isScenario = Boolean(store.room.config.scenario) && !isClaim(store);
  const isFirst = lookout.isNewRoom(store.room.id) && isScenario && store.now < FRESH_US;
  const future = await lookout.look(() => lookAhead(ctx, undefined, true));
  const {untoldSince} = lookout;
  const claim = isClaim(store) && hasSentenceAfter(untoldSince, store, future) && (await restOfClaim(ctx, untoldSince));
  if (claim) return claim;
  lookout.uneventful = future;
  const settle = () => (isWanted() && place === player.place ? skipToSettled(player, future) : NOTHING);
  if (!future.hasNews && !isFirst) return settle();
  await Promise.all([showing.fetch(showing.names), isFirst && store.ensure(1)]);
  const since = isFirst ? 0 : future.seq;
  const before = isWanted() && place === player.place && store.viewAt(since);
  if (!before) return NOTHING;
  const began = since ? Math.max(before.time, Math.min(store.now, future.events[0]?.time ?? 0)) : 0;
  const plan = planOf(ctx, {since, began, actions: [], ...extentOf(future)}, future);
  if (!plan.beats.length) return settle();
  lookout.uneventful = null;
  const earlier = showing.names.some(name => player.narrationOf(name)) && player.plan;
  if (!earlier || earlier.beats.length + plan.beats.length > MAX_JOINED_BEATS)
    return {outcome: 'leading', plan, future};
  const joined = {...plan, stories: earlier.stories, beats: [...earlier.beats, ...plan.beats]};
  return {outcome: 'leading', plan: joined, future, index: earlier.beats.length};
}

/** Returns the story's plan for a scripted demonstration (a claim of *Show me…*). Returns null if the room runs no such script,
 * or if the story does not begin at the room's start or begins with a user's action.
 * @param {Ctx} ctx @param {Origin} origin @param {Future} future */
async function planOfClaim(ctx, origin, future) {
  if (!isClaim(ctx.store) || origin.since || origin.actions.length) return null;
  return (await import('./claim.js')).claimPlan(ctx, origin, future);
}

/** Whether the room's script says something after that time. @param {number} time @param {Ctx['store']} store @param {Future} future */
const hasSentenceAfter = (time, store, future) =>
  [...store.range(1, future.seq), ...future.events].some(it => it.kind === 'say' && it.time > time);

/** Returns the story of a scripted demonstration (a claim) when the page opens, after *Start over*, and after Undo of the
 * action that interrupted the script. The room runs on until the page holds its clock, so the story may begin in its past.
 * @param {Ctx} ctx @param {number} time at which it begins @returns {Promise<Answer|null>} null if a user has acted */
async function restOfClaim(ctx, time) {
  const {store, showing} = ctx;
  const [future] = await Promise.all([
    lookAhead(ctx, FAR_SPAN_US),
    showing.fetch(showing.names),
    store.ensureRange(1, store.head),
  ]);
  const plan = await planOfClaim(ctx, {since: 0, began: 0, actions: [], ...extentOf(future)}, future);
  if (!plan) return null;
  const index = Math.max(
    0,
    plan.beats.findIndex(beat => endOf(beat) >= time),
  );
  return {outcome: 'leading', plan, future, index, elapsedMs: msUntil(plan.beats[index], time)};
}

/** A story that was left for another tab has not settled the cluster. If this tab has nothing to tell, that time is skipped.
 * @param {RoomPlayer} player @param {Future} future @returns {Promise<Answer>} */
async function skipToSettled({ctx, openAction, session: own, place}, future) {
  const {store, connection, playhead} = ctx;
  const {seq: after, branch, now} = future;
  const until = Math.min(openAction?.origin.settled ?? 0, now);
  const isLeft = own.place !== place && openAction?.branch === branch;
  if (!isLeft || until <= store.now || playhead.pending.length || !future.holdsIn(store)) return NOTHING;
  await connection.send({type: 'tell', steps: [], count: 0, after, seconds: 0, until, branch});
  return NOTHING;
}

/** A story that was interrupted, cut again from its origin: after a reload, a lost connection or a restart of the server, or
 * taken over from another driver. A restarted room is ahead of it, so it goes on in the room's past.
 * @param {RoomPlayer} player @param {unknown} _ @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function resume(player, _, isWanted) {
  const {ctx} = player;
  const {store, showing} = ctx;
  const left = player.interrupted;
  if (!left) return NOTHING;
  const {origin, shown, count, index, time} = left;
  /** @type {Answer} */ const ended = index === count - 1 ? NOTHING : {outcome: 'lost'};
  if (left.place !== player.place || (left.life && left.life !== store.room.life)) return ended;
  if (store.transport.story?.behind) return (await resumeBehind(player, left, isWanted)) ?? ended;
  if (store.now > origin.horizon + MAX_SPAN_US) return ended;
  const span = Math.max(0, Math.min(MAX_SPAN_US, origin.horizon - store.now));
  const looking = lookAheadIfAllowed(ctx, span);
  const [future] = await Promise.all([looking, showing.fetch(showing.names), fetchPast(store, origin)]);
  if (!future) return ended;
  const isHeld = Boolean(store.transport.story?.holds);
  const hasCommand = store.history.range(origin.after + 1, store.head).some(({kind}) => kind === 'command');
  const isOvertaken = hasCommand && !(isHeld && store.transport.story?.origin?.after === origin.after);
  if (isOvertaken || store.branch !== future.branch || !store.viewAt(origin.since)) return ended;
  const cut = (await planOfClaim(ctx, origin, future)) ?? planOf(ctx, origin, future);
  const unshown = cut.beats.slice(Math.max(0, cut.beats.length + shown.length - count));
  const beats = shown.length ? [...shown, ...unshown] : cut.beats;
  // A room that has let go of the story has run on for other viewers. They get the first beat that is not over.
  const now = isHeld || player.isUnknownToRoom ? time : Math.max(time, store.now);
  const first = beats.findIndex((beat, i) => i >= index && endOf(beat) >= now);
  if (first < 0) return ended;
  const position = {index: first, elapsedMs: msUntil(beats[first], now), left: now === time ? left : undefined};
  return {outcome: 'leading', plan: {...cut, beats}, future, ...position};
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
  const plan = isWhole ? planOf(ctx, origin) : await planFromPast(ctx, origin, isWanted);
  if (!plan?.beats.length) return null;
  const {beats} = plan;
  const first = beats.findIndex((beat, i) => i === beats.length - 1 || (i >= index && endOf(beat) >= time));
  return {outcome: 'behind', plan, index: first, elapsedMs: msUntil(beats[first], time), left};
}

/** Takes the room to the first moment at which a condition holds, as far as it can see, and holds its clock there.
 * @param {RoomPlayer} player @param {(view: View) => boolean} holds @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function leap(player, holds, isWanted) {
  const {ctx} = player;
  const {store, connection} = ctx;
  const future = await lookAheadIfAllowed(ctx);
  if (!future) return hurry(ctx, holds, isWanted);
  const until = isWanted() ? firstTime(store, future, holds) : undefined;
  if (until === undefined) return {outcome: 'holding'};
  session('driver-id', store.room.id, store.you.id);
  const resumes = store.transport.story?.teller; // a press takes the clock from another driver, as a command does
  try {
    const {seq: after, branch} = future;
    await connection.send({type: 'tell', steps: [], count: 0, after, seconds: 1, until, resumes, branch});
    await when(store, () => !isWanted() || store.now >= until || !store.transport.story);
  } catch (/** @type {any} */ error) {
    if (error?.code !== 'story-overtaken') throw error; // otherwise the caller checks the condition, and says if it is false
  }
  return {outcome: 'holding'};
}

/** The same in a room that cannot look ahead: it runs fast until the condition holds.
 * @param {Ctx} ctx @param {(view: View) => boolean} holds @param {() => boolean} isWanted @returns {Promise<Answer>} */
async function hurry(ctx, holds, isWanted) {
  const {store, connection} = ctx;
  const [events, end] = [[store.head, store.head], store.now + horizonOf(ctx).span / 2];
  await connection.send({type: 'experiment', events, speedup: MAX_SPEEDUP, unseen: true});
  await store.until(() => !isWanted() || store.now >= end || holds(store.history.tail.view(store.head)));
  connection.send({type: 'experiment', events, over: true}).catch(() => {}); // the room slows down again by itself
  return {outcome: 'holding'};
}

/** @type {Record<import('./session.js').Purpose, (player: RoomPlayer, details: any, isWanted: () => boolean) => Promise<Answer>>} */
export const SOURCES = {action, upcoming, resume, leap};
