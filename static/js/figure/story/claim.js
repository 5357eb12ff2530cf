/** Builds the story for a claim of *Show me…*, a scripted demonstration. Each sentence of the script becomes one step (a beat),
 * which plays from the time of the previous sentence to its own time, and pauses there. Tallies, such as the votes of a
 * majority, are taken from the protocol's generated story, and refusals from the run. */

import {bodyOf, endedBy} from '../../core/events.js';
import {messageOf} from '../../core/reduce.js';
import {cellsOf, columnOf} from '../pointers.js';
import {endOf, movementMs, msUntil} from './motion.js';
import {ownStory} from './own.js';
import {standingRefusals} from './refusals.js';
import {Run} from './run.js';
import {beatsOf, flightsIn} from './timing.js';

/** @import {Ctx, Event as TraceEvent, View} from '../../types.js' */
/** @import {History} from '../../core/history.js' */
/** @import {Future} from './future.js' */
/** @import {Plan} from './plan.js' */
/** @import {Beat, Cue, Narration, Origin} from './types.js' */

/** The longest wall time for the animation of one step. The step's sentence describes the state at its end, so the picture
 * should get there while the sentence is still being read. */
const LONGEST_MOVEMENT_MS = 2200;
/** The room passes on no longer sentence (`Beat` in app/rooms/wire.py). */
const MOST_LETTERS = 300;

/** @param {Beat} beat @returns {Beat} */
function hastened(beat) {
  const factor = Math.max(1, movementMs(beat) / LONGEST_MOVEMENT_MS);
  return {...beat, segments: beat.segments.map(([to, speed]) => [to, speed * factor])};
}

/** Returns the id of the message that gets a sentence's words, or 0. Of those with the type and link that the sentence points at,
 * that is the last one delivered in `run`, or else lost, or else in flight. A heartbeat counts only if nothing else matches. A
 * sentence that points at no message gets the refusal that stands at its end, or else a loss that no cut link explains.
 * @param {string[]} pointers @param {string[]} subject @param {Run} run @param {Run} whole */
function messageIn(pointers, subject, run, whole) {
  const [src, dst] = pointers.find(it => it.includes('->'))?.split(/\s*->\s*/) ?? [];
  const type = pointers.find(it => whole.sent.some(m => m.type === it));
  const {view, flying} = run.sceneAt(run.end);
  const sent = whole.events.filter(({kind}) => kind === 'send').map(messageOf);
  const idsOf = (/** @type {string} */ kind) => run.events.filter(it => it.kind === kind).map(endedBy);
  if (!type && !src) {
    const hasCuts = view.network.cut.length > 0 || run.events.some(({kind}) => kind === 'network');
    const lost = hasCuts ? [] : sent.filter(m => idsOf('drop').includes(m.id));
    const own = lost.filter(
      m => subject.includes(m.src) && view.nodes[m.dst]?.status === 'up' && !run.lens.message(m).small,
    );
    return (standingRefusals(run.events, run.lens, view, subject).at(-1) ?? own.at(-1))?.id ?? 0;
  }
  const named = sent.filter(m => (!type || m.type === type) && (!src || (m.src === src && m.dst === dst)));
  const ranked = [flying.map(({id}) => id), idsOf('drop'), idsOf('deliver')].flatMap(ids =>
    named.filter(({id}) => ids.includes(id)),
  );
  return (ranked.findLast(m => !run.lens.message(m).small) ?? ranked.at(-1))?.id ?? 0;
}

/** Returns the tally (`slots`, `band`) and the transaction that the protocol's generated story has come to at the end of a run.
 * The picture draws the tally for as long as its fact holds. A crash begins a new episode, which has none of the earlier ones.
 * @param {Run} run */
function countedIn(run) {
  const {end, events} = run;
  const cues = ownStory(run) ?? [];
  const crashed = events.findLast(({kind}) => kind === 'crash')?.time ?? 0;
  const due = cues.filter(({from}) => from <= end);
  const lastChange = (/** @type {Cue} */ {from, slots}) =>
    Math.max(from, ...(slots?.names ?? []).map(([, time]) => time));
  const tallies = due
    .filter(it => (it.slots || it.band) && lastChange(it) >= crashed)
    .sort((a, b) => lastChange(a) - lastChange(b));
  const {slots, band} = tallies.at(-1) ?? {};
  return {slots, band, txn: due.findLast(it => it.txn)?.txn};
}

/** Returns the words that go to followers with a step. They get the event that has them only at the step's end.
 * @param {TraceEvent} said */
const wordsFor = said =>
  Object.fromEntries(
    Object.entries(bodyOf.say(said).words).filter(
      ([lang, text]) => ['en', 'zh'].includes(lang) && text.length <= MOST_LETTERS,
    ),
  );

/** @param {TraceEvent} said @param {string[]} pointers @param {Run} run since the sentence before @param {Run} whole
 * @returns {Narration} */
function narrationOf(said, pointers, run, whole) {
  const {view} = run.sceneAt(run.end);
  const spoken = bodyOf.say(said).words.en.match(/[A-Za-z][\w-]*/g) ?? [];
  const subject = [...new Set([...pointers, ...spoken])].filter(name => Object.hasOwn(view.nodes, name));
  const column = pointers.map(columnOf).find(Boolean);
  return {
    from: run.began,
    to: run.end,
    event: said.seq,
    words: wordsFor(said),
    key: '',
    params: {},
    phase: 'beat.phase.story',
    subject,
    message: messageIn(pointers, subject, run, whole),
    timers: pointers.includes('timers'),
    board: true,
    client: pointers.find(name => view.nodes[name]?.client),
    cells: cellsOf(pointers, []), // a column is the one at stake, which stands out by its colour
    ...(column && {stake: {column}}),
  };
}

/** Returns the plan of the story for a scripted demonstration (a claim). Returns null if the script does not reach its last
 * sentence because a user has acted.
 * @param {Ctx} ctx @param {Origin} origin from the room's beginning on @param {Future} future @returns {Plan|null} */
export function claimPlan({store, lenses, lens}, origin, future) {
  /** @type {import('../../core/wire.js').ScriptStep[]} */ const script = store.room.config.script ?? [];
  const steps = script.filter(({say}) => say);
  const events = [...store.range(1, future.seq), ...future.events];
  const said = events.filter(({kind}) => kind === 'say');
  if (said.length < steps.length) return null;
  const [began, end] = [said[0].time, said[said.length - 1].time];
  const stretch = {before: /** @type {View} */ (store.viewAt(0)), events, began: 0, end};
  const whole = new Run(lenses.onStage(lens), stretch);
  const narrations = said.map((event, i) => {
    const run = whole.part(said[i - 1]?.time ?? began, event.time);
    return {...narrationOf(event, steps[i].point ?? [], run, whole), ...countedIn(whole.part(began - 1, event.time))};
  });
  return {
    beats: beatsOf({[lens.service]: narrations}, began, flightsIn(stretch, lenses), store.transport.speed).map(
      hastened,
    ),
    stories: {[lens.service]: {beats: narrations, conclusion: [], next: [], end, isComplete: true}},
    origin,
    branch: store.branch,
    end,
    isStuck: true, // the last sentence stays
    isOverdue: false,
  };
}

/** The history of the first branch whose claim this page has told. @type {WeakMap<Ctx['store'], {history: History, time: number}>} */
const beginnings = new WeakMap();

/** The claim's story from the room's time on, or null if that is past its last sentence or a user has acted. Every run of
 * a claim is the same up to its first sentence, so *Start over* fetches nothing.
 * @param {Ctx} ctx @param {Origin} origin @param {Future} future */
export async function claimFromNow(ctx, origin, future) {
  const {store} = ctx;
  const known = beginnings.get(store);
  if (known?.time === store.now && !store.history.event(1)) store.history.share(known.history, store.head);
  await store.ensureRange(1, store.head);
  const plan = store.viewAt(0) && claimPlan(ctx, origin, future);
  const index = plan?.beats.findIndex(beat => endOf(beat) >= store.now) ?? -1;
  if (!plan || index < 0) return null;
  if (!known) beginnings.set(store, {history: store.history, time: plan.beats[0].start});
  return {plan, future, index, elapsedMs: msUntil(plan.beats[index], store.now)};
}
