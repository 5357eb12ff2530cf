/** The beats of a lesson's step, and what the stage shows during each. The step's own caption is the first. */

import {namesOf} from './stage/direction.js';

/** @import {Passage, Said} from '../types.js' */
/** A class's steps have another kind of question. @typedef {Omit<import('../types.js').Step, 'predict'>} Step */
/** @typedef {import('./story/types.js').Beat & {passage: Passage, words: Said, firstSeq: number, lastSeq: number}} StepBeat */

/** With one of these in focus, the other nodes and clients are dimmed. */
const DIMMING = ['node', 'client', 'link'];

/** @param {Step} step @param {number} seq @returns {Passage} */
export const passageAt = (step, seq) => step.beats.findLast(({start}) => start.seq <= seq) ?? step;

/** A step that would take longer than this at its own speed is played faster. */
const MAX_STEP_SECONDS = 10;

/** Whether no time passes in a step. @param {Pick<Step, 'start'|'end'>} step */
export const isStill = ({start, end}) => start.time === end.time;

/** A step's sentences, each with the stretch of the run that plays under it (app/learn/lessons/rests.py). @param {Step} step */
export function sentencesOf(step) {
  const passages = [step, ...step.beats];
  return step.stretches.map((stretch, i) => ({
    ...stretch,
    passage: passages[Math.min(i, passages.length - 1)],
    words: passages[i]?.caption ?? step.after,
  }));
}

/** Where a step's last sentence and all that explains it rest. `shows` can put that before the end. @param {Step} step */
export const lastRest = ({stretches}) => stretches[stretches.length - 1].rest;

/** A step's sentences as beats. A still step has only its last words. @param {Step} step @returns {StepBeat[]} */
export function beatsOfStep(step) {
  const speed = Math.max(step.speed, (step.end.time - step.start.time) / 1e6 / MAX_STEP_SECONDS);
  const beats = sentencesOf(step).map(({passage, words, start, rest}) => {
    /** @type {StepBeat['segments']} */ const segments = rest.time > start.time ? [[rest.time, speed]] : [];
    return {passage, words, start: start.time, segments, firstSeq: start.seq, lastSeq: rest.seq};
  });
  return isStill(step) ? beats.slice(-1) : beats;
}

/** The index of the beat that is about an event. @param {StepBeat[]} beats @param {number} seq */
export const indexAt = (beats, seq) =>
  Math.max(
    0,
    beats.findLastIndex(({firstSeq}) => firstSeq <= seq),
  );

/** What the author stresses while one of the step's sentences is shown.
 * @param {Step & {predict?: any}} step @param {Passage} beat @param {Said['en']} words @param {boolean} isAsked */
function stressOf({stress = {}, predict, after}, beat, words, isAsked) {
  const isShown = (/** @type {Said|undefined} */ said) => said?.en === words || said?.zh === words;
  if (!words.length) return [];
  if (isAsked || isShown(predict?.question)) return stress.question;
  if (isShown(predict?.reveal)) return stress.reveal;
  return isShown(after) ? stress.after : beat.stress?.caption;
}

/** @param {Said['en']} words @returns {import('./stage/direction.js').Objects} */
const namedIn = words => words.flatMap(part => (typeof part === 'string' ? [] : [[part[1], part[2]]]));

/** Returns one list for each sentence of a lesson's step: the parts of the board in its `focus`, and those that its text points
 * at. @param {Step & {predict?: any}} step */
function pointersOf(step) {
  const {beats = [], after, predict} = step;
  const last = beats.at(-1) ?? step;
  // In a live class, a question is a plain string without pointers, so only `focus` counts.
  /** @type {(passage: Passage, said?: Said) => string[]} */
  const partsOf = ({focus = []}, said) =>
    namesOf([...focus, ...namedIn(Array.isArray(said?.en) ? said.en : [])], 'board');
  return [
    ...[step, ...beats].map(passage => partsOf(passage, passage.caption)),
    partsOf(last, after),
    partsOf(step, predict?.question),
    partsOf(last, predict?.reveal),
  ];
}

/** What the stage shows during a sentence. It follows from what the step declares, and never from the wording.
 * @param {Step} step @param {Passage} beat @param {Said['en']} words one of the step's own texts, not a copy
 * @param {boolean} isOver whether the step has ended: who is to solve a challenge looks at everybody
 * @param {boolean} [isAsked] whether its question is open
 * @returns {import('./stage/direction.js').Direction} */
export function directionOf(step, beat, words, isOver, isAsked = false) {
  const {focus, hide} = beat;
  const stressed = stressOf(step, beat, words, isAsked) ?? [];
  return {
    focus: isOver && step.challenge ? focus.filter(([kind]) => !DIMMING.includes(kind)) : focus,
    named: namedIn(words),
    vectors: stressed.filter(name => name !== 'timers'),
    hide: isAsked ? [...hide, ...(step.concealed ?? [])] : hide,
    asks: 'predict' in step && Boolean(step.predict),
    isAsked,
    planned: isAsked ? step.planned : undefined,
    namesTimers: stressed.includes('timers'),
    topics: step.topics,
    fields: step.fields,
    lanes: step.lanes,
    since: step.start.seq,
    from: beat.start?.seq,
    until: step.end?.seq,
    pointers: pointersOf(step),
    prefersBoard: step.panel === 'logs',
    hasPanel: Boolean(step.panel) && step.panel !== 'logs',
    picture: step.picture ?? '',
  };
}
