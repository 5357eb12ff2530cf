/**
 * What a frame or a file plays: a recorded run, and the lines that are read at its moments. A lesson's are its captions, a
 * scenario's what it says itself; a run without any is told by the director (directed.js), and an experiment by its actions
 * (experiment.js).
 */

import {unpackJournal} from '../../core/link.js';
import {plainText} from '../../core/reading.js';
import {decodeEvent, reduce} from '../../core/reduce.js';
import {directionOf, lastRest, sentencesOf} from '../beats.js';
import {directionOfSentence, restAfter} from '../pointers.js';
import {hasPointers} from '../stage/direction.js';

/** @import {Parts, Said, Step} from '../../types.js' */
/** @typedef {import('../../core/wire.js').Recording} Recording */
/** From here on time goes by at this `speed`, once the words are read.
 * @typedef {{seq: number, time: number, speed: number, words: Said|null, focus: [string, string[]][], show: string[], step?: string, panel?: string|null,
 *   direction?: import('../stage/direction.js').Direction, taught?: import('../taught.js').Taught, asks?: boolean,
 *   rest?: {seq: number, time: number}}} Line The optional fields are those of a lesson */
/** In an experiment, `marks` wait on the stage, and `picture` is drawn in place of ZooKeeper's ring.
 * @typedef {Line & import('../story/types.js').Beat & {marks?: import('../../core/wire.js').Mark[], picture?: string}} TapeBeat */
/** `how` holds what a link's query says: `loop`, `lang`, `theme`, and `to`, if the end was chosen; in `show` the services on stage; in `act` the page where one takes over. `first` was said before this stretch of a run.
 * It is played from `start`, or else from the run's first moment.
 * @typedef {{quorumscope: number, title: {en: string, zh: string}, run: Recording, lines?: Line[], first?: Said|null, start?: {seq: number, time: number}, how: Record<string, string>,
 *   experiment?: Pick<import('../../core/experiment-link.js').SharedExperiment, 'actions'|'pose'|'isReworded'> & {hasPlayground?: boolean}}} Tape */

export const VERSION = 1;

/** Whether it has no words of its own. @param {Pick<Tape, 'run'|'lines'|'first'|'experiment'>} tape */
export const isSilent = ({run, lines, first, experiment}) =>
  Boolean(experiment) || (!first && !(lines ?? linesOfRun(run)).length);

/** Why nothing is played: `embed.CODE` is the sentence. */
export class Unplayable extends Error {
  /** @param {string} code */
  constructor(code) {
    super(code);
    this.code = code;
  }
}

/** @param {string} packed @returns {Promise<Tape>} or throws Unplayable */
export async function unpackTape(packed) {
  const text = await unpackJournal(packed).catch(() => {
    throw new Unplayable('damaged');
  });
  const tape = JSON.parse(text);
  if (tape.quorumscope !== VERSION) throw new Unplayable(tape.quorumscope > VERSION ? 'newer' : 'damaged');
  if (!Array.isArray(tape.run?.events) || !tape.run.view || !tape.run.services) throw new Unplayable('damaged');
  return tape;
}

/** A step asks, plays, and says what came of it. @param {Step[]} steps @returns {Line[]} */
const linesOfLesson = steps =>
  steps.flatMap(step => {
    const {predict, beats, start} = step;
    const last = lastRest(step);
    return [
      ...lineOf(step, step, predict?.question, start, start).map(line => ({...line, asks: true})),
      ...sentencesOf(step).flatMap(it => lineOf(step, it.passage, it.words, it.start, it.rest)),
      ...lineOf(step, beats.at(-1) ?? step, predict?.reveal, last, last),
    ];
  });

/** None without words. @param {Step} step @param {import('../../types.js').Passage} beat @param {Said|undefined} words
 * @param {{seq: number, time: number}} start @param {Line['rest']} [rest] @returns {Line[]} */
function lineOf(step, beat, words, start, rest) {
  if (!words?.en.length) return [];
  const {id, speed, show, plain, letters, predict} = step;
  const direction = directionOf(step, beat, words.en, false, words === predict?.question);
  return [{...start, rest, speed, words, focus: beat.focus, show, step: id, direction, taught: {plain, letters}}];
}

/** @param {Pick<Recording, 'script'|'view'>} run @param {Record<string, string>} words @param {number} seq */
const pointersOf = ({script = [], view}, words, seq) =>
  hasPointers(script) ? {direction: directionOfSentence(script, words, seq, view)} : {};

/** Returns what to highlight for a line of narration: its own direction, or else one derived from the names in its text.
 * @param {Line} line @param {Recording['view']} view */
export const directionOfLine = ({direction, words, seq}, view) =>
  direction ?? directionOfSentence([], {en: plainText(words?.en ?? [])}, seq, view);

/** The last event up to a time. @param {Pick<Recording, 'events'|'view'>} run @param {number} time */
const upTo = ({events, view}, time) => ({seq: events.findLast(event => event[1] <= time)?.[0] ?? view.seq, time});

/** Where a sentence rests before the next one is said, the next one begins there. @param {Recording} run @returns {Line[]} */
export function linesOfRun(run) {
  const {events, view, speed, now, script = []} = run;
  /** @param {string} text @returns {Parts} */
  const parts = text =>
    text
      .split(/([A-Za-z][\w-]*)/)
      .filter(Boolean)
      .map(word => (word in view.nodes ? [word, view.nodes[word].client ? 'client' : 'node', [word]] : word));
  const said = events.filter(([, , kind]) => kind === 'say');
  const rests = said.map(([, time, , , , , [words]], i) => {
    const until = time + restAfter(script, words);
    return until < (said[i + 1]?.[1] ?? now) ? upTo(run, until) : undefined;
  });
  return said.map(([seq, time, , , , , [words]], i) => {
    const before = rests[i - 1];
    const start = before ? {seq: before.seq, time: before.time + 1} : {seq, time};
    const both = {en: parts(words.en), zh: parts(words.zh)};
    return {
      ...silentLine(start, speed),
      words: both,
      ...(rests[i] && {rest: rests[i]}),
      ...pointersOf(run, words, start.seq),
    };
  });
}

const TURNS = new Set(['crash', 'restart', 'network', 'violation', 'say']);
/** In virtual µs: so long a run goes on after its last turn. */
const AFTER = 250_000;

/** Where a run has told everything: what follows are heartbeats. @param {Recording} run @returns {{seq: number, time: number}} */
export function endOf({services, view, events, now}) {
  const turns = (/** @type {any[]} */ [, , kind, , service, , , , why]) =>
    TURNS.has(kind) || why.some((/** @type {[string, any]} */ [rule]) => rule in (services[service]?.landmarks ?? {}));
  const time = Math.min(now, (events.findLast(turns)?.[1] ?? now) + AFTER);
  return {seq: events.findLast(event => event[1] <= time)?.[0] ?? view.seq, time};
}

/** So many times as fast. @param {Tape} tape @param {string|undefined} factor @returns {Tape} */
export function atSpeed(tape, factor) {
  const times = Math.min(10, Math.max(0.1, Number(factor) || 1));
  return {
    ...tape,
    run: {...tape.run, speed: tape.run.speed * times},
    lines: tape.lines?.map(line => ({...line, speed: line.speed * times})),
  };
}

/** @param {{seq: number, time: number}} at @param {number} speed @returns {Line} */
export const silentLine = (at, speed) => ({...at, speed, words: null, focus: [], show: []});

/** The beginning is a line too. @param {Line[]} lines @param {{seq: number, time: number}} start @param {number} speed
 * @param {Said|null} words @param {Recording} [run] whose script may direct that line @returns {Line[]} */
export function fromStart(lines, start, speed, words, run) {
  if (lines[0]?.seq === start.seq && !(run?.script && lines[0].time > start.time)) return lines;
  const pointers = run && pointersOf(run, {en: plainText(words?.en ?? [])}, start.seq);
  return [{...silentLine(start, speed), words, ...pointers}, ...lines];
}

/** A stretch of a run, by itself. @param {Recording} run @param {{seq: number, time: number}} from @param {{seq: number, time: number}} to @returns {Recording} */
export function stretch(run, from, to) {
  const before = run.events.filter(([seq]) => seq <= from.seq);
  const view = before.reduce((at, event) => reduce(at, decodeEvent(event)), run.view);
  return {
    ...run,
    view: {...view, time: from.time},
    events: run.events.filter(([seq]) => seq > from.seq && seq <= to.seq),
    now: to.time,
  };
}

/** Those from one step to another, or throws Unplayable. @param {Step[]} steps @param {string} [from] @param {string} [to] */
export function stepsFrom(steps, from, to) {
  const first = from ? steps.findIndex(({id}) => id === from) : 0;
  const last = to ? steps.findIndex(({id}) => id === to) : steps.length - 1;
  if (first < 0 || last < first) throw new Unplayable('moment');
  return steps.slice(first, last + 1);
}

/** @param {string} name @param {{en: string, zh: string}} title @param {Recording} run @param {Step[]} steps @returns {Tape} */
export function lessonTape(name, title, run, steps) {
  const address = `/lessons/${encodeURIComponent(name)}#${steps[0].id}`;
  // The earlier steps' events stay, because they decide the colours of values.
  const shown = {...stretch(run, run.view, lastRest(steps[steps.length - 1])), speed: steps[0].speed};
  return {
    quorumscope: VERSION,
    title,
    run: shown,
    start: steps[0].start,
    lines: linesOfLesson(steps),
    how: {act: address},
  };
}

/** A challenge, as a friend is sent it: how it begins, and how it goes on while nobody does anything. @param {string} name
 * @param {{en: string, zh: string}} title @param {Recording} run after the step @param {Step|undefined} step @returns {Tape} */
export function challengeTape(name, title, run, step) {
  if (!step?.challenge) throw new Unplayable('moment');
  const {id, end, beats, challenge} = step;
  const address = `/lessons/${encodeURIComponent(name)}?challenge=${id}#${id}`;
  return {
    quorumscope: VERSION,
    title,
    run: {...run, view: {...run.view, time: end.time}},
    lines: lineOf(step, {...(beats.at(-1) ?? step), focus: [], stress: {}}, challenge.dare, end),
    how: {act: address},
  };
}

/** How a challenge is met; the stage itself says what happens. @param {{en: string, zh: string}} title
 * @param {Recording} run after the step @param {Step|undefined} step @returns {Tape} */
export function solutionTape(title, run, step) {
  if (!step?.challenge) throw new Unplayable('moment');
  const shown = {...run, view: {...run.view, time: step.end.time}, picture: step.picture};
  return {quorumscope: VERSION, title, run: shown, how: {to: 'end', show: step.show.join()}};
}

/** From one time to another, in seconds; it begins with the first thing that the scenario says. @param {string} name @param {{en: string, zh: string}} title
 * @param {Recording} run @param {number} [from] @param {number} [to] @returns {Tape} */
export function scenarioTape(name, title, run, from, to) {
  const lines = linesOfRun(run);
  const start = upTo(run, from === undefined ? (lines[0]?.time ?? 0) : Math.round(from * 1e6));
  const rest = lines.at(-1)?.rest;
  const ending = rest && rest.time >= start.time ? rest : endOf(run);
  const end = to === undefined ? ending : upTo(run, Math.min(run.now, Math.round(to * 1e6)));
  if (start.time < 0 || start.time > end.time) throw new Unplayable('moment');
  const said = lines.findLast(({time}) => time <= start.time);
  const address = `/open?scenario=${encodeURIComponent(name)}`;
  return {
    quorumscope: VERSION,
    title,
    run: stretch(run, run.view, end), // a board needs earlier events, too
    start,
    first: said?.words,
    how: {act: address, to: 'end', ...(run.pair && {show: run.pair.join()})},
  };
}
