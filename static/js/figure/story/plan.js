/** Has the director cut a stretch of trace for each stage, and joins the results into the beats of one story. */

import {cutOffLeader} from '../../core/cutoff.js';
import {reduce} from '../../core/reduce.js';
import {COMPARISON} from '../../core/showing.js';
import {openShellWrites} from '../../lenses/zookeeper/earlier-writes.js';
import {Scene} from '../../lenses/shared/scene.js';
import {straightToAnswer} from './brief.js';
import {USUAL_BEATS, direct, withSequel} from './director.js';
import {Experiment} from './experiment.js';
import {Traffic, withLandings} from './landing.js';
import {comparisonOf} from './library.js';
import {endOf} from './motion.js';
import {withStake} from './stake.js';
import {withStops} from './stops.js';
import {answersIn, beatsOf, flightsIn, untilSettled, withRestOnAnswer} from './timing.js';

/** @import {Ctx, Lens, View} from '../../types.js' */
/** @import {Future} from './future.js' */
/** @import {Beat, Narration, Origin} from './types.js' */
/**
 * @typedef {object} Plan
 * @property {Beat[]} beats
 * @property {Record<string, import('./director.js').WholeStory>} stories by service
 * @property {Origin} origin
 * @property {number} [opening] the index of the beat that says what was done, if others lead up to it
 * @property {number} [skippedTo] the time to which a further request has skipped, if the result was still to be shown
 * @property {string} branch
 * @property {number} end the time of its last result
 * @property {boolean} isStuck
 * @property {boolean} isOverdue whether the stretch has ended before a result
 */

/** The origin of the story of some commands, before any look-ahead. Undefined if the page does not hold their events.
 * @param {Ctx['store']} store @param {[number, number]} events between which the commands lie
 * @param {Pick<Plan, 'origin'|'branch'|'end'>|null} [earlier] the story before, which they interrupt if it has no result yet
 * @returns {Origin|undefined} */
export function originOf(store, [from, last], earlier) {
  const first = store.range(from, last).find(({kind}) => kind === 'command');
  if (!first || !store.viewAt(first.seq - 1)) return undefined;
  const interrupted = earlier?.branch === store.branch && first.time < earlier.end ? earlier.origin.actions : [];
  /** @type {Origin['actions']} */ const actions = [[first.seq, last], ...interrupted.slice(0, MAX_INTERRUPTED)];
  return {since: first.seq - 1, began: first.time, horizon: first.time, actions, after: last};
}

/** The same origin as an interruption of each request that is still open, although no story of it was told here, as in
 * a lesson's run. @param {Pick<Ctx, 'store'|'lens'>} ctx @param {Origin} origin @returns {Origin[]} */
export function interruptions({store, lens}, origin) {
  const before = store.viewAt(origin.since);
  if (!before || origin.actions.length > 1) return [];
  const past = store.range(store.oldest, origin.since);
  const requests = past.filter(({kind, why}) => kind === 'request' && why.length);
  const answered = Object.values(before.messages).map(({dst}) => dst);
  const open = new Scene(before, lens).waiting
    .filter(({client}) => !answered.includes(client))
    .flatMap(({client}) => requests.findLast(({node}) => node === client) ?? []);
  return [...open, ...openShellWrites(before, lens.client, past)]
    .filter(({cause}) => store.event(cause)?.kind === 'command' && store.viewAt(cause - 1))
    .map(({cause, seq}) => ({...origin, actions: [...origin.actions, [cause, seq]]}));
}

/** The same origin as an interruption of the request that the story before has left without an answer.
 * @param {Ctx['store']} store @param {Origin} origin @param {Plan|null} [earlier] @returns {Origin[]} */
export function resumptions(store, origin, earlier) {
  if (earlier?.branch !== store.branch || origin.actions.length > 1) return [];
  const sentences = Object.values(earlier.stories).flatMap(({conclusion}) => conclusion);
  const isWaiting = sentences.some(({needsRepair, next, params}) => (needsRepair || next === 'heal') && params.client);
  return isWaiting
    ? [{...origin, actions: [...origin.actions, ...earlier.origin.actions.slice(0, MAX_INTERRUPTED)]}]
    : [];
}

/** The last steps of a request that was made only for a fault to interrupt it. The room is past them already, so they are few.
 * @param {Ctx} ctx @param {Origin} origin of the fault @param {[number, number]} setup the request's events
 * @param {number} following how many beats the fault's story has. A long one leaves room for only one step @returns {Beat[]} */
export function leadIn(ctx, {since, began}, setup, following) {
  const request = originOf(ctx.store, setup);
  const beats = request
    ? planOf(ctx, {...request, actions: [], horizon: began, after: since}, undefined, false).beats
    : [];
  const count = following + LEAD_IN_BEATS < USUAL_BEATS ? LEAD_IN_BEATS : 1;
  return beats.slice(-count).map((beat, i) => ({...(i ? beat : fromItsSentence(beat)), lastSeq: since}));
}

/** @param {Beat} beat @returns {Beat} */
function fromItsSentence(beat) {
  const start = Math.max(beat.start, Math.min(...Object.values(beat.narrations ?? {}).map(({from}) => from)));
  return {...beat, start, segments: beat.segments.filter(([to]) => to > start)};
}

const LEAD_IN_BEATS = 2;
/** The room takes no more in an origin. */
export const MAX_INTERRUPTED = 23;
const MAX_STORY_BEATS = 16,
  MAX_SIDE_BEATS = 10;

/** The length up to which a story gets what follows its result. The rest is the next story. Side by side, the comparison
 * comes as soon as the client has its answer. @param {import('./director.js').Story} story @param {boolean} isPair */
function maxBeatsOf({asked, end}, isPair) {
  if (!isPair) return MAX_STORY_BEATS;
  return asked?.outcome && asked.outcome.time > end ? MAX_SIDE_BEATS : 0;
}

/** @param {Ctx} ctx @param {Origin} origin @param {Future} [future] without it, the stretch ends with the event `after`
 * @param {boolean} [compares] whether it ends with a comparison of two sides. Where they take turns, only the second does
 * @returns {Plan} */
export function planOf({store, lenses, showing, story}, origin, future, compares = !showing.isByTurns) {
  const {since, began, horizon, actions, after} = origin;
  const before = /** @type {View} */ (store.viewAt(since));
  const known = [...store.range(since + 1, future?.seq ?? after), ...(future?.range(since + 1, Infinity) ?? [])];
  const events = known.filter(({time}) => time <= horizon);
  const settled = story?.hasMoves ? 0 : (origin.settled ?? 0); // in a challenge, letting time pass is the learner's move
  const stretch = {before, events, began, end: horizon, settled};
  const names = showing.told ?? showing.names;
  const sides = (compares ? showing.names : names).map(name => {
    const lens = lenses.onStage(lenses.of(name));
    const usual = (/** @type {Lens} */ it) => {
      const action = experimentOf(store, it, actions);
      // A challenge follows no earlier request, so a lost answer would be concluded with the state of the servers.
      const own = direct(it, stretch, story?.hasMoves && action?.hitsAnswer ? undefined : action, origin.arranged);
      const isPair = Boolean(showing.pair);
      return straightToAnswer(withStake(withSequel(own, it, stretch, maxBeatsOf(own, isPair)), it, stretch, !isPair));
    };
    return {name, lens, story: lens.direct?.(stretch, actions.length > 0, usual) ?? usual(lens)};
  });
  const stories = Object.fromEntries(sides.filter(({name}) => names.includes(name)).map(it => [it.name, it.story]));
  const all = Object.values(stories);
  const tracks = Object.fromEntries(names.map(name => [name, stories[name].beats]));
  const isOnStage = (/** @type {{service: string}} */ {service}) => names.includes(lenses.of(service).service);
  const {speed} = store.transport;
  const flights = flightsIn({...stretch, events: events.filter(isOnStage)}, lenses);
  const toResult = beatsOf(tracks, began, flights, speed);
  const isComplete = all.every(it => it.isComplete);
  const lands = !story?.waits && sides.every(({lens}) => lens.shelves && !lens.direct);
  const traffic = new Traffic({before, events: events.filter(e => !e.service || isOnStage(e))}, {store, lenses});
  const landed = lands ? withLandings(toResult, traffic) : toResult;
  const whole = isComplete ? untilSettled(landed, settled, speed, lands ? flights : []) : landed;
  const isTouchable = story && !story.waits && !showing.pair && !sides[0].lens.direct;
  const answers = isTouchable ? answersIn(stretch, sides[0].lens).slice(0, 1) : [];
  const hasStops = !store.people?.inClass; // there, a press is a sentence
  const rested =
    lands && isTouchable && hasStops
      ? withStops(whole, traffic, answers)
      : whole.map(beat => withRestOnAnswer(beat, answers, hasStops));
  const beats = story?.reword?.(rested, origin) ?? rested;
  const comparison = compares && comparisonOf(sides, stretch);
  return {
    beats: comparison ? [...beats, ...closingBeat(beats, names[0], comparison)] : beats,
    stories,
    origin,
    branch: store.branch,
    end: Math.max(...all.map(({end}) => end)),
    isStuck: isComplete && all.some(({isStuck}) => isStuck),
    isOverdue: all.some(({isOverdue}) => isOverdue),
  };
}

/** A beat in which nothing moves, and one stage's last picture gets another sentence. @param {Beat[]} beats
 * @param {string} service @param {Pick<Narration, 'key'|'params'>} sentence @returns {Beat[]} */
function closingBeat(beats, service, sentence) {
  const last = beats.findLast(({narrations}) => narrations?.[service])?.narrations?.[service];
  if (!last) return [];
  const {subject, board, txn, client} = last;
  const start = endOf(beats[beats.length - 1]);
  const still = {from: start, to: start, phase: COMPARISON, message: 0, timers: false};
  return [{start, segments: [], narrations: {[service]: {...sentence, ...still, subject, board, txn, client}}}];
}

/** @param {Ctx['store']} store @param {Lens} lens @param {Origin['actions']} actions @returns {Experiment|undefined} */
function experimentOf(store, lens, [action, ...earlier]) {
  const before = action && store.viewAt(action[0] - 1);
  if (!before) return undefined;
  const open = experimentOf(store, lens, earlier);
  open?.advance(store.range(open.seq + 1, before.seq), before, before.time);
  const experiment = new Experiment(lens, before, store.range(...action), open);
  experiment.cutOff = cutOffLeader(store, lens, before);
  return experiment;
}

/** The first time in the future at which something holds. @param {Ctx['store']} store @param {Future} future
 * @param {(view: View) => boolean} holds */
export function firstTime(store, {seq, events}, holds) {
  let view = /** @type {View} */ (store.viewAt(seq));
  return events.find((event, i) => {
    view = reduce(view, event);
    return events[i + 1]?.time !== event.time && holds(view);
  })?.time;
}
