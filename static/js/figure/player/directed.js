/** A recording without sentences of its own is directed once, as a room would tell it: story after story, up to its end. */

import {bodyOf, commandOf} from '../../core/events.js';
import {situationOf} from '../../lenses/shared/scene.js';
import {Experiment} from '../story/experiment.js';
import {originOf, planOf} from '../story/plan.js';
import {flightsOf} from '../story/timing.js';
import '../story/whole-library.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Plan} from '../story/plan.js' */
/** @import {Narration} from '../story/types.js' */
/** @typedef {{seq: number, time: number}} Moment */

/** In virtual µs: the director reads at most this much at once. */
const SPAN_US = 4_000_000;
/** In virtual µs: an action that the next one or the run's end cuts off sooner than this is not said to have failed. */
const OVERDUE_US = 1_000_000;
/** After this many beats, the rest of a run is told by its situations. */
const MOST_BEATS = 60;

/** @param {Ctx} ctx @param {Moment} start @param {Moment} end @returns {Record<string, Narration[]>} for each service on show */
export function narrationsOfRun(ctx, start, end) {
  const {store, showing} = ctx;
  /** @type {Record<string, Narration[]>} */ const tracks = Object.fromEntries(showing.names.map(name => [name, []]));
  const presses = pressesIn(ctx, start, end);
  /** @type {Plan|undefined} */ let open;
  let {seq, time} = start;
  while (seq < end.seq && Object.values(tracks).every(({length}) => length < MOST_BEATS)) {
    const press = presses[0]?.events[0] === seq + 1 ? presses.shift() : undefined;
    const action = press && originOf(store, press.events, open);
    const [next] = presses;
    time = Math.max(time, store.event(seq + 1)?.time ?? 0);
    const now = Math.min(time + SPAN_US, end.time, next?.time ?? Infinity);
    const last = Math.min(store.seqAt(now), next ? next.events[0] - 1 : end.seq);
    const began = seq ? Math.min(time, now) : 0;
    const plan = planOf(ctx, {began, actions: [], ...action, since: seq, horizon: now, after: last});
    if (action) open = {...plan, end: plan.isOverdue ? Infinity : plan.end};
    for (const [name, story] of Object.entries(plan.stories))
      tracks[name].push(...worthTelling(story, now - time, store).map(beat => ({...beat, lastSeq: last})));
    const told = Math.max(...Object.values(plan.stories).map(({beats}) => beats.at(-1)?.to ?? -1));
    time = told < 0 ? now : told;
    seq = Math.max(seq + 1, Math.min(last, store.seqAt(time)));
  }
  return Object.fromEntries(showing.names.map(name => [name, framed(ctx, name, tracks[name], start, end)]));
}

/** Rules for messages are left to their chips on the stage.
 * @param {import('../story/director.js').Story} story @param {number} span in virtual µs @param {Ctx['store']} store */
function worthTelling({beats, conclusion, isOverdue}, span, store) {
  const isCutShort = isOverdue && span < OVERDUE_US && conclusion[0]?.isUnfinished;
  return beats
    .slice(0, isCutShort ? beats.findLastIndex(({key}) => key === conclusion[0].key) : undefined)
    .filter(beat => {
      const event = beat.event ? store.event(beat.event) : undefined;
      return !(event?.kind === 'network' && bodyOf.network(event).state.rules.length);
    });
}

/** The situation is read before a first beat that has to be waited for, and while messages fly after the last.
 * @param {Ctx} ctx @param {string} service @param {Narration[]} beats @param {Moment} start @param {Moment} end */
function framed(ctx, service, beats, start, end) {
  const [first, last] = [beats[0], beats.at(-1)];
  /** @param {number} from @param {number} to @param {number} time of the situation @param {boolean} timers @returns {Narration[]} */
  const situation = (from, to, time, timers) => {
    const view = ctx.store.viewAt(Math.min(end.seq, ctx.store.seqAt(time)));
    const {key, params = {}, about} = (view && situationOf(view, ctx.lenses.of(service))) ?? {};
    const board = time > start.time && Boolean(last?.board);
    return key
      ? [{from, to, key, params, about, timers, board, phase: 'beat.phase.story', subject: [], message: 0}]
      : [];
  };
  if (!last) return beats;
  const goesOn = flightsOf(ctx, start, end).some(([sent]) => sent > last.to);
  return [
    ...(first.from > start.time ? situation(start.time, first.from - 1, start.time, first.timers) : []),
    ...beats,
    ...(goesOn ? situation(last.to + 1, end.time, end.time, false) : []),
  ];
}

/** The commands that begin a story. Like ones of one moment are one press.
 * @param {Ctx} ctx @param {Moment} start @param {Moment} end @returns {{time: number, events: [number, number]}[]} */
function pressesIn(ctx, start, end) {
  const commands = ctx.store.range(start.seq + 1, end.seq).filter(({kind}) => kind === 'command');
  const groups = commands.map(event => `${event.time} ${commandOf(event).verb}`);
  const firsts = commands.filter((_, i) => groups[i] !== groups[i - 1]);
  return firsts
    .map(({seq, time}, i) => {
      const last = Math.min(ctx.store.seqAt(time), (firsts[i + 1]?.seq ?? end.seq + 1) - 1);
      return {time, events: /** @type {[number, number]} */ ([seq, last])};
    })
    .filter(({events}) => beginsStory(ctx, events));
}

/** A request or a fault on a stage does. A timer that is made to run out is told as any other, and a single message's
 * mishap or a link that gets slow or loses messages by its event's own words. @param {Ctx} ctx @param {[number, number]} events */
function beginsStory({store, showing, lenses}, [first, last]) {
  const [before, after] = [store.viewAt(first - 1), store.viewAt(last)];
  if (!before || !after) return false;
  const cuts = `${before.network.cut}` !== `${after.network.cut}`;
  return showing.names.some(name => {
    const {asks, faults, mishap} = new Experiment(lenses.of(name), before, store.range(first, last));
    return !mishap && [...asks, ...faults].some(({kind}) => kind !== 'timeout' && (kind !== 'network' || cuts));
  });
}
