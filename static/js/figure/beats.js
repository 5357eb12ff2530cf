/** The beats of a lesson's step, and what the stage shows during each. The step's own caption is the first. */

/** @import {Passage, Said} from '../types.js' */
/** A class's steps have another kind of question. @typedef {Omit<import('../types.js').Step, 'predict'>} Step */
/** @typedef {{seq: number, time: number}} Moment */
/** @typedef {import('./story/types.js').Beat & {passage: Passage, words: Said, firstSeq: number, lastSeq: number}} StepBeat */

/** With one of these in focus, the other nodes and clients are dimmed. */
const DIMMING = ['node', 'client', 'link'];

/** @param {Step} step @param {number} seq @returns {Passage} */
export const passageAt = (step, seq) => step.beats.findLast(({start}) => start.seq <= seq) ?? step;

/** The last moment before the next sentence's event, which could make this one false.
 * @param {Moment} start of a sentence @param {Moment} next @param {{seqAt: (time: number) => number}} store @returns {Moment} */
const justBefore = (start, next, store) =>
  next.time > start.time ? {seq: store.seqAt(next.time - 1), time: next.time - 1} : next;

/** A step that would take longer than this at its own speed is played faster. */
const MAX_STEP_SECONDS = 10;

/** Whether no time passes in a step. @param {Pick<Step, 'start'|'end'>} step */
export const isStill = ({start, end}) => start.time === end.time;

/** A step's sentences as beats. Each rests just before the event of the next one. A still step has only its last words.
 * @param {Step} step @param {{seqAt: (time: number) => number}} store @returns {StepBeat[]} */
export function beatsOfStep(step, store) {
  const {start, end, after} = step;
  const speed = Math.max(step.speed, (end.time - start.time) / 1e6 / MAX_STEP_SECONDS);
  const passages = [step, ...step.beats];
  const sentences = [
    ...passages.map(passage => ({passage, from: passage.start, words: passage.caption})),
    ...(after.en?.length ? [{passage: passages[passages.length - 1], from: end, words: after}] : []),
  ];
  const beats = sentences.map(({passage, from, words}, i) => {
    const next = sentences[i + 1]?.from;
    const rest = next ? justBefore(from, next, store) : end;
    /** @type {StepBeat['segments']} */ const segments = rest.time > from.time ? [[rest.time, speed]] : [];
    return {passage, words, start: from.time, segments, firstSeq: from.seq, lastSeq: rest.seq};
  });
  return isStill(step) ? [{...beats[beats.length - 1], firstSeq: end.seq}] : beats;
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
    namesTimers: stressed.includes('timers'),
    topics: step.topics,
    fields: step.fields,
    lanes: step.lanes,
    since: step.start.seq,
    prefersBoard: step.panel === 'logs',
    hasPanel: Boolean(step.panel) && step.panel !== 'logs',
    picture: step.picture ?? '',
  };
}
