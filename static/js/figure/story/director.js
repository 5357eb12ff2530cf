/**
 * The director cuts a stretch of trace into beats. It is pure, and it knows the end: an action's story opens with what was
 * done, goes on as its protocol tells it (the lens's `story`), and closes with the conclusion (its `conclusions`).
 * It lasts until the cluster has settled, which the look-ahead says (app/rooms/settling.py).
 */

import {FAULTS, bodyOf, endedBy} from '../../core/events.js';
import {ownStory} from './own.js';
import {saysStuck} from '../../lenses/conclusions/saying.js';
import {REPAIRS} from '../../lenses/invitations.js';
import {plainStory} from '../../lenses/shared/stories/any.js';
import {isEqual, transactionIn} from '../../lenses/stories/cues.js';
import {afterLosses} from '../../lenses/shared/stories/losses.js';
import {arrangedOpening} from './arranged.js';
import {allowingBrevity, inSequel, withoutHousekeeping} from './brief.js';
import {isAnswer, tells, unanswered, withLooseEnds} from './loose-ends.js';
import {Run} from './run.js';

/** @import {Event as TraceEvent, Lens, Sentence} from '../../types.js' */
/** @import {Cue, Narration} from './types.js' */
/** @import {Experiment} from './experiment.js' */
/** @import {Stretch} from './run.js' */
/**
 * @typedef {object} Story
 * @property {Narration[]} beats
 * @property {Sentence[]} conclusion of its action, or none
 * @property {string[]} next the invitations that are the natural next question
 * @property {number} end the time of that conclusion
 * @property {Experiment} [action] the commands with which it begins
 * @property {Experiment} [asked] the request or order that it is about
 * @property {boolean} [isBrief] whether it goes straight to what becomes of a write
 * @property {boolean} [isFamiliar] whether the page has shown all of its kinds of beats before
 * @property {Narration[]} [passable] if set, familiar beats are hastened, and these lose their sentences (familiar.js)
 * @property {boolean} [isStuck] whether nothing more comes of it without a repair
 * @property {boolean} [isOverdue] whether the stretch has ended before there was a result
 * @property {number} [patience] how long the cluster may wait before it reacts, in µs
 */
/** A story with the beats after its `result`. One of them can be its `upshot`: a later answer, or the fate of the thing at stake.
 * It is complete if nothing is left to tell until the cluster has settled.
 * @typedef {Story & {isComplete: boolean, result?: Narration, upshot?: Narration}} WholeStory */

/** A story with more than the usual number of beats loses its minor ones, and with more than the most also its details. */
export const USUAL_BEATS = 6;
export const MOST_BEATS = 8;
/** After the last sentence of a scenario's script, the picture runs on for this virtual time. */
const AFTER_SENTENCE_US = 250_000;
/** A lens may propose any number of cues, but the room takes only 24 beats in one story. */
const MOST_CUES = 17;
/** The phases that explain what follows them. Cues of other phases are left out first. */
const TURNS = ['fault', 'leader', 'timeout', 'result'];

/** @param {Lens} lens @param {Stretch} stretch @param {Experiment} [experiment] the action with which it begins
 * @param {boolean} [isArranged] whether that was put together while time stood @returns {Story} */
export function direct(lens, stretch, experiment, isArranged = false) {
  const whole = new Run(lens, stretch);
  if (!experiment?.isRelevant) return {beats: finish(unprovoked(whole), whole), conclusion: [], next: [], end: 0};
  const {settled = 0} = stretch;
  const {question, time, conclusion, isOverdue, answer} = follow(experiment, whole, settled);
  const {asked} = experiment;
  const outcome = asked && outcomeOf(asked, whole, settled);
  const until = isState(conclusion) ? Math.max(time, settled) : time;
  const run = new Run(lens, {...allowingBrevity(stretch, lens), end: until}, conclusion, asked);
  const own = ownStory(run);
  const isUntold = (/** @type {Sentence} */ one) =>
    !own?.some(
      cue => [cue.key, cue.covers].includes(one.key) || (one === outcome?.sentences[0] && tells(cue, outcome)),
    );
  const early = conclusion.filter(one => answer.time < run.end && answer.sentences.some(it => isEqual(one, it)));
  const answers = early
    .filter(isUntold)
    .map(({key, params}) => ({from: answer.time, key, params, phase: 'result', txn: params.txn}));
  const told = withLosses([...(own ?? plainStory(run)), ...answers], run, experiment);
  const all = withLooseEnds(withSurprises(told, run, experiment.began), run, asked);
  const isBrief = all.some(cue => cue.isBrief);
  const middle = isBrief ? withoutHousekeeping(all, experiment) : all;
  const end = Math.min(run.end, Math.max(time, ...middle.map(({from, to = from}) => to + 1)));
  // A protocol's first cue says what was asked. That a timer was made to run out, it says only of a candidate's.
  const saysAction = experiment.asks.length > 0 && (!experiment.isTimeout || middle[0]?.phase === 'candidate');
  const isOpened = own && saysAction && told.includes(middle[0]) && middle[0].from === experiment.began;
  const arranged = isArranged ? arrangedOpening(experiment, whole) : undefined;
  const opening = isOpened && !arranged ? [] : [arranged ?? openingOf(question, experiment, middle[0] ?? {from: end})];
  const {client, txn = conclusion.find(it => it.params.txn)?.params.txn} = middle.at(-1) ?? {};
  if (opening.length && !middle.length && !experiment.asks.length) opening[0].txn ??= txn;
  const ending = {from: end, phase: 'result', client};
  const asker = asked?.request?.client;
  const isAskerTold = asked?.result || conclusion.some(({params}) => params.client === asker);
  const hasOwnEnding = Boolean(asker) || (experiment.mishaps.length > 0 && middle.length > 0);
  const closing = [
    ...(settled && (!experiment.asks.length || experiment.isTimeout)
      ? unanswered(whole, end, isAskerTold ? asker : '')
      : []),
    ...conclusion,
  ]
    .filter(one => isUntold(one) && !early.includes(one) && !(one.isAllWell && hasOwnEnding))
    .map(({key, params, isSummary, slots}) => ({...ending, key, params, isSummary, slots, txn: params.txn ?? txn}));
  const next = conclusion.flatMap(one => one.next || []);
  for (const cue of closing) if (cue.key === 'conclusion.old-leader.leads') cue.slots = tallyOf(middle, cue.params.old);
  const ended = (/** @type {Cue[]} */ last) => finish([...opening, ...fitting(middle), ...last], whole);
  const beats = ended(closing);
  // One beat too many: the story does without a last remark that only adds to its result.
  const isRemark = closing.length > 0 && conclusion.length > 1 && !conclusion.at(-1)?.next && !experiment.asks.length;
  const canShorten = beats.length === MOST_BEATS + 1 && isRemark && !experiment.interrupted;
  return {
    beats: canShorten ? ended(closing.slice(0, -1)) : beats,
    conclusion,
    end,
    action: experiment,
    asked,
    isOverdue,
    isBrief,
    next: [...next, ...(experiment.asks.length ? REPAIRS : ['still', lens.invitations.ask.name])],
    isStuck: next.some(name => REPAIRS.includes(name)) || conclusion.some(({needsRepair}) => needsRepair),
  };
}

/**
 * Adds what happens after a story's last beat until the cluster has settled.
 * @param {Story} story @param {Lens} lens @param {Stretch} stretch @param {number} most beats in all
 * @returns {WholeStory}
 */
export function withSequel(story, lens, stretch, most) {
  const {settled = 0, began} = stretch;
  const whole = new Run(lens, {...(story.action ? allowingBrevity(stretch, lens) : stretch), end: settled});
  const beats = [...story.beats];
  const result = beats.at(-1);
  for (let time = Math.max(result?.to ?? began, story.end); time < settled;) {
    const run = whole.part(time, settled);
    const all = withLooseEnds(
      withLosses(unprovoked(run, MOST_CUES), whole, story.action, time),
      run,
      story.asked,
      beats,
    );
    const cues = inSequel(all, story);
    if (!cues.length) break;
    const more = finish(cues, run, beats.length);
    if (beats.length + more.length > most) return {...story, beats, result, isComplete: false};
    beats.push(...more);
    time = Math.max(time + 1, more[more.length - 1].to, ...cues.filter(isAnswer).map(({to = 0}) => to));
  }
  const answered = story.asked?.outcome?.time ?? 0;
  const upshot = beats.slice(story.beats.length).findLast(({from}) => from <= answered);
  return {...story, beats, result, upshot, isComplete: true};
}

/** Whether a conclusion says how the cluster stands, and not what has just happened. Only situations have a weight.
 * @param {Sentence[]} conclusion */
const isState = conclusion => conclusion.slice(-1).some(last => last.isStatus || saysStuck(last) || 'weight' in last);

/**
 * Finds the opening sentence of an action's story, its conclusion, and the time since which that holds. Something that happens
 * is the conclusion at once. A state is only if it lasts until the cluster has settled, and being stuck only if no answer comes
 * at all. A request that the action has interrupted can have its `answer` long before.
 * @param {Experiment} experiment @param {Run} run @param {number} settled
 */
function follow(experiment, run, settled) {
  /** @type {Sentence|undefined} */ let question;
  let answer = {time: 0, sentences: /** @type {Sentence[]} */ ([])};
  /** @type {{time: number, conclusion: Sentence[], answer: typeof answer}|null} */ let found = null;
  for (const {time, events, view} of run.moments()) {
    const isFinal = found && time > settled;
    if (isFinal && !(experiment.isUnanswered && found?.conclusion.some(saysStuck))) break;
    experiment.advance(events, view, time);
    if (time < experiment.given || (isFinal && experiment.isUnanswered)) continue;
    question ??= experiment.question;
    const sentences = [experiment.interrupted?.concludeAsk() ?? []].flat();
    const isAnswered = !sentences.some(it => saysStuck(it) || it.isStatus); // a status is told last, as it stands then
    if (isAnswered && !isEqual(sentences, answer.sentences)) answer = {time, sentences};
    const conclusion = experiment.conclude(false);
    if (!isEqual(conclusion, found?.conclusion)) found = conclusion && {time, conclusion, answer};
    if (conclusion && !isState(conclusion)) break;
  }
  question ??= experiment.question;
  if (found) return {...found, question, isOverdue: false};
  experiment.advance([], run.sceneAt(run.end).view, run.end);
  return {question, time: run.end, conclusion: experiment.conclude(true) ?? [], isOverdue: true, answer};
}

/** Reads on after the conclusion, which may only have said what is in the request's way.
 * @param {Experiment} asked @param {Run} run @param {number} settled */
function outcomeOf(asked, run, settled) {
  for (const {time, events, view} of run.moments()) {
    if (time > settled) break;
    if (view.seq <= asked.seq) continue;
    if (asked.result) break;
    asked.advance(events, view, time);
  }
  return asked.outcome;
}

/** The opening cue, which says what the viewer did. It lasts until the first consequence. In the middle of a request it
 * stands still, so that a second fault hits the same moment.
 * @param {Sentence} question @param {Experiment} experiment
 * @param {Pick<Cue, 'from'|'cause'>} first what comes of it first @returns {Cue} */
function openingOf({key, params}, {given, asks, interrupted, mishap, events, before}, {from, cause}) {
  const {txn} = params;
  if (mishap) return {from: given, key, params, phase: 'fault', txn, message: mishap.id};
  const lostIds = events.flatMap(e =>
    e.kind === 'drop' && before.view.messages[endedBy(e)]?.fields.txn ? endedBy(e) : [],
  );
  if (interrupted && lostIds.length && key === 'conclusion.ask.cut.side') params = {...params, lostIds};
  const until = interrupted ? given : from;
  const timers = !asks.length && until > given && !cause?.message;
  return {from: given, to: until - 1, key, params, phase: asks.length ? 'request' : 'fault', timers, txn, ...cause};
}

/** The cues of a run without an action: a scenario's own sentences if it has any, else the protocol's story. @param {Run} run */
function unprovoked(run, most = MOST_BEATS) {
  const said = run.events.filter(({kind}) => kind === 'say');
  const scripted = said.map((event, i) => ({
    ...eventCue(event, 'story'),
    to: said[i + 1]?.time ?? Math.min(run.end, event.time + AFTER_SENTENCE_US),
  }));
  const cues = said.length
    ? inOrder([...scripted, ...brokenLaws(run)])
    : withSurprises(ownStory(run) ?? plainStory(run), run, -1);
  // Cues from this time on are left for the next story.
  const rest = cues.find(({from}, i) => i >= most && from > cues[i - 1].from)?.from ?? Infinity;
  return cues.filter(({from}) => from < rest).map(cue => ({...cue, to: Math.min(cue.to ?? cue.from, rest - 1)}));
}

/** Adds what follows from an action's lost messages, unless the protocol's story shows those messages.
 * @param {Cue[]} cues @param {Run} run from the action on @param {Experiment} [action] @param {number} [told] up to this time */
function withLosses(cues, run, action, told = -1) {
  const lost = action?.mishaps.filter(({verb}) => verb === 'drop').map(({message}) => message) ?? [];
  const isNew = (/** @type {Cue} */ {from}) => from > told && !cues.some(it => it.message && it.from === from);
  return lost.length ? [...cues, ...afterLosses(run, lost).filter(isNew)] : cues;
}

/** Adds what no story may pass over: the first broken law, and faults that nobody has just caused.
 * @param {Cue[]} cues @param {Run} run @param {number} caused the time of the action */
function withSurprises(cues, run, caused) {
  const isTold = (/** @type {TraceEvent} */ {time}) =>
    time === caused || cues.some(({phase, from}) => phase === 'fault' && from === time);
  const faults = run.events.filter(event => FAULTS.has(event.kind) && !isTold(event));
  return inOrder([...faults.map(event => eventCue(event, 'fault')), ...cues, ...brokenLaws(run).slice(0, 1)]);
}

/** @param {Run} run */
const brokenLaws = ({events, lens}) =>
  events
    .filter(({kind}) => kind === 'violation' && !lens.hidesLaws)
    .map(event => ({...eventCue(event, 'result'), txn: transactionIn(bodyOf.violation(event).data)}));

/** @param {TraceEvent} event @param {string} phase @returns {Cue} */
export const eventCue = ({time, seq}, phase) => ({
  from: time,
  key: '',
  params: {},
  phase,
  event: seq,
  board: phase !== 'fault',
});

/** The latest slots of a node, for a sentence that says why they stay unfilled. @param {Cue[]} cues @param {string} node */
const tallyOf = (cues, node) => cues.findLast(({slots}) => slots?.node === node)?.slots;

/** @param {Cue[]} cues */
const inOrder = cues => cues.sort((a, b) => a.from - b.from);

/** As many cues as the room takes. @param {Cue[]} cues */
function fitting(cues) {
  const rank = (/** @type {Cue} */ cue) => Number(TURNS.includes(cue.phase) || isAnswer(cue));
  const kept = [...cues].sort((a, b) => rank(b) - rank(a)).slice(0, MOST_CUES);
  return cues.filter(cue => kept.includes(cue));
}

/** Leaves minor cues out of a long story, and details out of a very long one. A sequel keeps its last cue, and a
 * detail stays if it comes last: without it, the picture would stop short of the result.
 * @param {Cue[]} all @param {number} told the number of beats before these */
function shortened(all, told) {
  const optional = told ? all.slice(0, -1) : all;
  const spare = optional.filter(({isMinor}) => isMinor).slice(0, Math.max(0, told + all.length - USUAL_BEATS));
  if (told + all.length - spare.length > MOST_BEATS) spare.push(...all.slice(0, -1).filter(({isDetail}) => isDetail));
  return all.filter(cue => !spare.includes(cue));
}

/** Shortens a story, lets each cue rest before the next begins, and says whom each is about.
 * @param {Cue[]} all @param {Run} run @param {number} [told] the number of beats before these @returns {Narration[]} */
export function finish(all, run, told = 0) {
  const cues = shortened(all, told);
  return cues.map(
    (
      {isMinor, isDetail, isBrief, isRoutine, covers, cause, from, to = from, message = 0, timers = false, ...cue},
      i,
    ) => ({
      ...{...cue, from, message, timers},
      to: Math.max(from, Math.min(to, (cues[i + 1]?.from ?? run.end + 1) - 1)),
      phase: `beat.phase.${cue.phase}`,
      subject: subjectOf(cues[i], run),
      board: cues.slice(0, i + 1).some(({board}) => board),
    }),
  );
}

/** The nodes that a cue is about: those that it names, its message's sender and receiver, and those that fill its slots. @param {Cue} cue @param {Run} run */
function subjectOf({subject = [], params, message, slots, from, timers}, run) {
  const {view, members} = run.sceneAt(from);
  const {src, dst} = run.sent.find(({id}) => id === message) ?? {};
  const named = [...subject, src, ...Object.values(params).flat(), dst, ...(slots?.names.map(([name]) => name) ?? [])];
  const all = [...named, ...(timers ? members : [])];
  return [...new Set(all)].filter(id => typeof id === 'string' && Object.hasOwn(view.nodes, id));
}
