/** Why? Finds where the trace made a crown, an entry or a lock, and tells that stretch again as a story. */

import {FAULTS} from '../../core/events.js';
import {Scene} from '../../lenses/shared/scene.js';
import {eventCue, finish} from './director.js';
import {ownStory} from './own.js';
import {Run} from './run.js';
import {beatsOf, flightsIn} from './timing.js';

/** @import {Ctx, Event as TraceEvent, Lens} from '../../types.js' */
/** @import {Thing} from '../../lenses/shared/stories/things.js' */
/** @import {Cue} from './types.js' */

/** In virtual µs: how far the story reaches to either side of the event that made the thing. */
const SPAN_US = 2_000_000;
/** The rules with which a client begins a request, and those with which an election ends. */
const ASKS = ['issue', 'client-asks'],
  WINS = ['become-leader', 'established'];
const ELECTION = ['candidate', 'votes', 'split', 'promise', 'sync', 'leader'];

/** @param {TraceEvent} event @param {string[]} rules */
const applies = ({why}, rules) => why.some(([rule]) => rules.includes(rule));

/** The beats of a thing's story up to the shown moment, or null if the trace no longer has its beginning.
 * @param {Ctx} ctx @param {Thing} thing */
export async function explain({store, lens, lenses, playhead}, thing) {
  const {seq: now} = playhead.meant;
  const made = await makingOf(store, lens, thing, now);
  if (!made) return null;
  const isElection = thing.kind === 'crown' || applies(made, WINS);
  const events = isElection
    ? sinceLastWin(await around(store, made, -1, now), made)
    : await fromRequest(store, made, now);
  const before = store.viewAt(events[0].seq - 1);
  if (!before) return null;
  const stretch = {before, events, began: events[0].time, end: events[events.length - 1].time};
  const run = new Run(lens, stretch, isElection ? [] : undefined);
  const told = isElection ? election(run) : request(run);
  const cues = told.length ? told : [eventCue(made, 'story')];
  const beats = finish([...cues, ...answer(thing, cues[cues.length - 1])], run);
  const lookingBack = beats.map(beat => ({
    ...beat,
    phase: 'beat.phase.why',
    board: beat.board || thing.kind !== 'crown',
  }));
  const flights = flightsIn({...stretch, events: run.events}, lenses);
  return beatsOf({[lens.service]: lookingBack}, beats[0].from, flights, store.room.config.speed);
}

/** The event that made a thing, found by bisection. @param {Ctx['store']} store @param {Lens} lens @param {Thing} thing
 * @param {number} now an event at which it is there */
export async function makingOf(store, lens, {isThere}, now) {
  const wasThere = async (/** @type {number} */ seq) => {
    await store.ensure(seq + 1);
    const view = store.viewAt(seq);
    return !view || isThere(new Scene(view, lens));
  };
  let [without, within] = [Math.max(0, store.oldest - 1), now];
  if (await wasThere(without)) return undefined;
  while (within - without > 1) {
    const middle = Math.floor((without + within) / 2);
    if (await wasThere(middle)) within = middle;
    else without = middle;
  }
  return store.event(within);
}

/** The event `made`, with the events before or after it that lie within `SPAN_US`, in order.
 * @param {Ctx['store']} store @param {TraceEvent} made @param {1|-1} way @param {number} now the last event that may be told */
export async function around(store, made, way, now) {
  const events = [made];
  for (let seq = made.seq + way; seq >= Math.max(1, store.oldest) && seq <= now; seq += way) {
    await store.ensure(seq);
    const event = store.event(seq);
    if (!event || Math.abs(event.time - made.time) > SPAN_US) break;
    events.push(event);
  }
  return way > 0 ? events : events.reverse();
}

/** Leaves out the events up to the end of the previous election. @param {TraceEvent[]} events @param {TraceEvent} made */
function sinceLastWin(events, made) {
  const isEarlierWin = (/** @type {TraceEvent} */ e) =>
    e.service === made.service && e.time < made.time && applies(e, WINS);
  return events.slice(events.findLastIndex(isEarlierWin) + 1);
}

/** The events from the request that caused `made`, up to `SPAN_US` after it. @param {Ctx['store']} store @param {TraceEvent} made
 * @param {number} now */
async function fromRequest(store, made, now) {
  const [earlier, later] = [await around(store, made, -1, now), await around(store, made, 1, now)];
  const oldest = earlier[0].seq;
  let first = made;
  while (!applies(first, ASKS) && first.cause >= oldest) first = earlier[first.cause - oldest];
  return [...earlier.slice((applies(first, ASKS) ? first : made).seq - oldest, -1), ...later];
}

/** The cues of the election with which the run ends, and of the last fault before it. @param {Run} run @returns {Cue[]} */
function election(run) {
  const own = (ownStory(run) ?? []).filter(({phase}) => ELECTION.includes(phase)).sort((a, b) => a.from - b.from);
  const fault = run.events.findLast(({kind, time}) => FAULTS.has(kind) && time <= own[0]?.from);
  return fault ? [{...eventCue(fault, 'fault'), to: own[0].from, timers: true}, ...own] : own;
}

/** The cues of the request with which the run begins, up to its commit. @param {Run} run @returns {Cue[]} */
function request(run) {
  const cues = (ownStory(run) ?? []).filter(({client, txn}) => client || txn).sort((a, b) => a.from - b.from);
  const end = cues.findIndex(({phase}) => phase === 'commit');
  return end < 0 ? cues : cues.slice(0, end + 1);
}

/** @param {Thing} thing @param {Cue} last @returns {Cue[]} */
const answer = ({answer: key, params}, {from, to = from, phase, client, txn}) =>
  key && phase !== 'commit' ? [{from: to + 1, key, params, phase, client, txn}] : [];
