/**
 * The director cuts a stretch of trace into beats. It is pure, and it knows the end: an action's story opens with what was
 * done, goes on as its protocol tells it (lenses/stories), and closes with the conclusion (lenses/conclusions).
 */

import {ENDS, FAULTS} from '../../core/events.js';
import {saysStuck} from '../../lenses/conclusions/saying.js';
import {REPAIRS} from '../../lenses/invitations.js';
import {ownStory, plainStory} from '../../lenses/stories/all.js';
import {isEqual} from '../../lenses/stories/cues.js';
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
 * @property {boolean} [isStuck] whether nothing more comes of it without a repair
 * @property {boolean} [isOverdue] whether the stretch has ended before there was a result
 */

/** A story with more than the usual number of beats loses its minor ones. */
const USUAL_BEATS = 6,
  MOST_BEATS = 8;
/** After the last sentence of a scenario's script, the picture runs on for this virtual time. */
const AFTER_SENTENCE_US = 250_000;
/** A lens may propose any number of cues, but the room takes only 24 beats in one story. */
const MOST_CUES = 20;

/** @param {Lens} lens @param {Stretch} stretch @param {Experiment} [experiment] the action with which it begins @returns {Story} */
export function direct(lens, stretch, experiment) {
  const whole = new Run(lens, stretch);
  if (!experiment?.isRelevant) return {beats: finish(unprovoked(whole), whole), conclusion: [], next: [], end: 0};
  const {question, time: end, conclusion, isOverdue, answer} = follow(experiment, whole);
  const run = new Run(lens, {...stretch, end}, conclusion);
  const own = ownStory(run);
  const isUntold = (/** @type {Sentence} */ {key}) => !own?.some(cue => cue.key === key);
  const early = conclusion.filter(one => answer && answer.time < end && isEqual(one, answer.sentence));
  const answers = early
    .filter(isUntold)
    .map(({key, params}) => ({from: answer?.time ?? end, key, params, phase: 'result', txn: params.txn}));
  const told = [...(own ?? plainStory(run).filter(({from}) => from < end)), ...answers];
  const middle = withSurprises(told, run, experiment.began);
  const isOpened = own && experiment.asks.length > 0 && middle[0]?.from === experiment.began;
  const opening = isOpened
    ? []
    : [lastAnswer(experiment, run) ?? openingOf(question, experiment, middle[0] ?? {from: end})];
  const {client, txn} = middle.at(-1) ?? {};
  const ending = {from: end, phase: 'result', client};
  const closing = conclusion
    .filter(one => isUntold(one) && !early.includes(one))
    .map(({key, params, isSummary, slots}) => ({...ending, key, params, isSummary, slots, txn: params.txn ?? txn}));
  const next = conclusion.flatMap(one => one.next || []);
  const ended = (/** @type {Cue[]} */ last) => finish([...opening, ...middle.slice(0, MOST_CUES), ...last], whole);
  const beats = ended(closing);
  // One beat too many: the story does without a last remark that only adds to its result.
  const isRemark = closing.length > 0 && conclusion.length > 1 && !conclusion.at(-1)?.next && !experiment.asks.length;
  const canShorten = beats.length === MOST_BEATS + 1 && isRemark && !experiment.interrupted;
  return {
    beats: canShorten ? ended(closing.slice(0, -1)) : beats,
    conclusion,
    end,
    isOverdue,
    next: [...next, ...(experiment.asks.length ? REPAIRS : ['still', lens.invitations.ask.name])],
    isStuck: next.some(name => REPAIRS.includes(name)) || conclusion.some(({needsRepair}) => needsRepair),
  };
}

/** Finds the opening sentence of an action's story, and the first moment at which the action has a conclusion. A request that
 * the action has interrupted can have its `answer` long before. A service that is stuck may still answer from messages that
 * were in flight, so being stuck is the conclusion only if no answer comes. @param {Experiment} experiment @param {Run} run */
function follow(experiment, run) {
  /** @type {Sentence|undefined} */ let question;
  /** @type {{time: number, sentence: Sentence}|undefined} */ let answer;
  let stuck;
  for (const {time, events, view} of run.moments()) {
    experiment.advance(events, view, time);
    if (time < experiment.given || (stuck && experiment.isUnanswered)) continue;
    question ??= experiment.question;
    const [sentence] = answer ? [] : [experiment.interrupted?.concludeAsk() ?? []].flat();
    if (sentence && !saysStuck(sentence)) answer = {time, sentence};
    const conclusion = experiment.conclude(false);
    if (!conclusion) continue;
    const found = {question, time, conclusion, isOverdue: false, answer};
    if (!experiment.isUnanswered || !conclusion.some(saysStuck)) return found;
    stuck = found;
  }
  if (stuck) return stuck;
  experiment.advance([], run.sceneAt(run.end).view, run.end);
  const conclusion = experiment.conclude(true) ?? [];
  return {question: question ?? experiment.question, time: run.end, conclusion, isOverdue: true, answer};
}

/** The opening of a request that only waits for the answer to the one before, which is on its way.
 * @param {Experiment} experiment @param {Run} run @returns {Cue|undefined} */
function lastAnswer({request, given}, run) {
  const {client, serial = 0} = request ?? {};
  const ended = run.all(...ENDS).find(({node, data}) => node === client && data.op.serial === serial - 1);
  const reply = Object.values(run.before.view.messages).find(m => m.dst === client && m.arrives === ended?.time);
  if (!ended || !reply) return undefined;
  return {from: given, to: ended.time, key: 'beat.last-answer', params: {client}, phase: 'request', message: reply.id};
}

/** The opening cue, which says what the viewer did. It lasts until the first consequence. In the middle of a request it
 * stands still, so that a second fault hits the same moment.
 * @param {Sentence} question @param {Experiment} experiment
 * @param {Pick<Cue, 'from'|'txn'|'cause'>} first what comes of it first @returns {Cue} */
function openingOf({key, params}, {given, asks, interrupted, mishap}, {from, txn, cause}) {
  if (mishap) return {from: given, key, params, phase: 'fault', txn, message: mishap.id};
  const until = interrupted ? given : from;
  const timers = !asks.length && until > given && !cause?.message;
  return {from: given, to: until - 1, key, params, phase: asks.length ? 'request' : 'fault', timers, txn, ...cause};
}

/** The cues of a run without an action: a scenario's own sentences if it has any, else the protocol's story. @param {Run} run */
function unprovoked(run) {
  const said = run.events.filter(({kind}) => kind === 'say');
  const scripted = said.map((event, i) => ({
    ...eventCue(event, 'story'),
    to: said[i + 1]?.time ?? Math.min(run.end, event.time + AFTER_SENTENCE_US),
  }));
  const cues = said.length
    ? inOrder([...scripted, ...brokenLaws(run)])
    : withSurprises(ownStory(run) ?? plainStory(run), run, -1);
  // Cues from this time on are left for the next story.
  const rest = cues.find(({from}, i) => i >= MOST_BEATS && from > cues[i - 1].from)?.from ?? Infinity;
  return cues.filter(({from}) => from < rest).map(cue => ({...cue, to: Math.min(cue.to ?? cue.from, rest - 1)}));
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
  events.filter(({kind}) => kind === 'violation' && !lens.hidesLaws).map(event => eventCue(event, 'result'));

/** @param {TraceEvent} event @param {string} phase @returns {Cue} */
export const eventCue = ({time, seq}, phase) => ({
  from: time,
  key: '',
  params: {},
  phase,
  event: seq,
  board: phase !== 'fault',
});

/** @param {Cue[]} cues */
const inOrder = cues => cues.sort((a, b) => a.from - b.from);

/** Drops minor cues from a long story, lets each rest before the next begins, and says whom each is about.
 * @param {Cue[]} all @param {Run} run @returns {Narration[]} */
export function finish(all, run) {
  const spare = all.filter(({isMinor}) => isMinor).slice(0, Math.max(0, all.length - USUAL_BEATS));
  const cues = all.filter(cue => !spare.includes(cue));
  return cues.map(({isMinor, cause, from, to = from, message = 0, timers = false, ...cue}, i) => ({
    ...{...cue, from, message, timers},
    to: Math.max(from, Math.min(to, (cues[i + 1]?.from ?? run.end + 1) - 1)),
    phase: `beat.phase.${cue.phase}`,
    subject: subjectOf(cues[i], run),
    board: cues.slice(0, i + 1).some(({board}) => board),
  }));
}

/** The nodes that a cue is about: those that it names, its message's sender and receiver, and those that fill its slots. @param {Cue} cue @param {Run} run */
function subjectOf({subject = [], params, message, slots, from, timers}, run) {
  const {view, members} = run.sceneAt(from);
  const {src, dst} = run.sent.find(({id}) => id === message) ?? {};
  const named = [...subject, src, ...Object.values(params).flat(), dst, ...(slots?.names.map(([name]) => name) ?? [])];
  const all = [...named, ...(timers ? members : [])];
  return [...new Set(all)].filter(id => typeof id === 'string' && Object.hasOwn(view.nodes, id));
}
