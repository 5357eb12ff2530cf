/** Ends an action's story with what has become of the thing at stake, such as a log entry. */

import {MOST_BEATS, finish} from './director.js';
import {conclusionsOf} from './own.js';
import {Run} from './run.js';

/** @import {Lens, Sentence} from '../../types.js' */
/** @import {WholeStory} from './director.js' */
/** @import {Stretch} from './run.js' */
/** @import {Narration} from './types.js' */

/** The phases in which a request is sent and replicated. */
const ATTEMPT = ['request', 'copy', 'confirm'].map(name => `beat.phase.${name}`);

/** @param {WholeStory} story @param {Lens} lens @param {Stretch} stretch
 * @param {boolean} mayRest whether the story may wait before a retry. Side by side it does not @returns {WholeStory} */
export function withStake(story, lens, stretch, mayRest) {
  const {stake} = conclusionsOf(lens);
  const last = story.beats.at(-1);
  if (!stake || !last || !story.conclusion.length || !story.isComplete || !stretch.settled || lens.hidesLaws)
    return story;
  const runUntil = (/** @type {number} */ end) => new Run(lens, {...stretch, end}, story.conclusion, story.asked);
  const run = runUntil(Math.max(last.to, stretch.settled));
  const fates = stake(run) ?? [];
  if (!fates.length) return story;
  const retried = mayRest ? fates.find(({params}) => params.retry) : undefined;
  const before = retried && runUntil(retried.params.retry.time - 1);
  const verdict = before && stake(before)?.find(({params}) => params.place === retried.params.place);
  if (!verdict) return ending(story, withoutComeback(story, fates.length), told(fates, run));
  const beats = withRest(story.beats, told([verdict], before, {isBeforeRetry: true}), retried, run);
  const isFinal = verdict.params.isOverwritten !== undefined && beats.at(-1) === last;
  return ending(story, beats, told(isFinal ? fates.filter(it => it !== retried) : fates, run));
}

/** @param {Sentence[]} sentences @param {Run} run at whose end they are told */
const told = (sentences, run, more = {}) =>
  finish(
    sentences.map(({key, params}) => ({
      from: run.end,
      key,
      params: {...params, ...more},
      phase: 'result',
      board: true,
    })),
    run,
  );

/** @param {WholeStory} story @param {Narration[]} beats @param {Narration[]} fates @returns {WholeStory} */
function ending(story, beats, fates) {
  const same = (/** @type {Narration|undefined} */ one) =>
    beats.find(({key, from}) => key === one?.key && from === one.from);
  return {
    ...story,
    beats: [...beats, ...fates],
    result: same(story.result),
    upshot: fates.at(-1) ?? same(story.upshot),
  };
}

/** A retry leaves the board as if the entry had survived. So the story rests just before a leader appends it, and says what
 * has become of the entry. One beat then tells the retry.
 * @param {Narration[]} beats @param {Narration[]} verdict @param {Sentence} retried @param {Run} run */
function withRest(beats, verdict, {params}, run) {
  const {time: from, node: leader} = params.retry;
  const firstLogged = params.original?.time ?? run.began;
  const isOfRetry = (/** @type {Narration} */ it) =>
    it.from > firstLogged && it.client === params.sender && ATTEMPT.includes(it.phase);
  const others = beats.filter(it => !isOfRetry(it));
  const before = others
    .filter(it => it.from < from)
    .map(it => ({...it, to: Math.max(it.from, Math.min(it.to, from - 2))}));
  const retry = {from, key: 'conclusion.entry.retried', params: {...params, leader}, phase: 'copy', board: true};
  return [...before, ...verdict, ...finish([retry], run), ...others.filter(it => it.from >= from)];
}

/** A story that is too long does without its client's way back to a server. A request that a fault has interrupted keeps a
 * place for the step before the fault (`leadIn` in plan.js). @param {WholeStory} story @param {number} added beats */
function withoutComeback({beats, action, result}, added) {
  if (beats.length + added + Number(Boolean(action?.interrupted)) <= MOST_BEATS) return beats;
  const isComeback = (/** @type {Narration} */ it, /** @type {number} */ i) =>
    i > 0 && it !== result && it.params.client && ['beat.phase.request', 'beat.phase.repair'].includes(it.phase);
  return beats.filter((it, i) => !isComeback(it, i));
}
