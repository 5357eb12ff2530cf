/** Ends an action's story with its answer (`Conclusions.answer`), or else with what has become of the things at stake. */

import {present} from '../../lenses/conclusions/saying.js';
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
 * @param {boolean} isAlone false side by side, where the comparison is the answer, and nothing waits before a retry @returns {WholeStory} */
export function withStake(story, lens, stretch, isAlone) {
  const {stake, answer: answerOf, inWords, undecided} = conclusionsOf(lens);
  const {action, beats: all} = story;
  const last = all.at(-1);
  if (!last || !story.conclusion.length || !story.isComplete || !stretch.settled || lens.hidesLaws) return story;
  if (!stake && !answerOf && !undecided) return story;
  const runUntil = (/** @type {number} */ end) => new Run(lens, {...stretch, end}, story.conclusion, story.asked);
  const run = runUntil(Math.max(last.to, stretch.settled));
  const fates = stake?.(run) ?? [];
  const answer = isAlone && action && lens.prediction ? answerOf?.(action, fates.length ? run : undefined) : null;
  if (isAlone && action?.faults.length && !answer && !fates.length && !lens.described.mutant)
    fates.push(...present(undecided?.(run)));
  const retried = isAlone ? fates.find(({params}) => params.retry) : undefined;
  const before = retried ? runUntil(retried.params.retry.time - 1) : run;
  const said = answer && inWords?.(answer, before);
  const more = {since: stretch.before.seq};
  const verdict =
    retried && [...present(said), ...(stake?.(before) ?? [])].find(({params}) => params.place === retried.params.place);
  if (retried && verdict) {
    const beats = withRest(all, told([verdict], before, {...more, isBeforeRetry: true}), retried, run);
    return ending(story, beats, told(fates, run));
  }
  if (!said || retried)
    return fates.length ? ending(story, withoutComeback(story, fates.length), told(fates, run)) : story;
  const closing = told(inPlaceOfFate(fates, said), run, more);
  const count = all.findLastIndex((it, i) => !i || !isReplaced(it, said, story)) + 1;
  // A transfer's ending is a state, which is told as soon as it holds.
  const {from, to, client} = (said.params.txn && all.slice(count).find(({event}) => !event)) || closing[0];
  const whole = ending(
    story,
    withoutComeback({...story, beats: all.slice(0, count)}, closing.length),
    closing.map(it => ({...it, from, to, client})),
  );
  return {...whole, result: whole.result ?? whole.upshot};
}

/** Whether one of the last sentences only says how the answer's own transfer, or its instance of Paxos, has ended. The
 * answer about a split transfer names the law that it breaks.
 * @param {Narration} beat @param {Sentence} answer @param {WholeStory} story */
function isReplaced({key, params, event, txn}, answer, {conclusion}) {
  if (event) return answer.key === 'conclusion.answer.split' && txn === answer.params.txn;
  const own = conclusion.find(it => it.key === key);
  if (answer.params.txn) return Boolean(own) && params.txn === answer.params.txn;
  return Boolean(own && answer.params.value && !own.isStatus && !params.client);
}

/** @param {Sentence[]} sentences @param {Run} run at whose end they are told */
const told = (sentences, run, more = {}) =>
  finish(
    sentences.map(({key, params, band, subject}) => ({
      from: run.end,
      key,
      params: {...params, ...more},
      phase: 'result',
      board: true,
      txn: params.txn,
      ...(band && {band}),
      ...(subject && {subject}),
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

/** The answer comes last, and replaces the sentence about its entry. An earlier retry looks the same on the board.
 * @param {Sentence[]} fates @param {Sentence} answer @returns {Sentence[]} */
function inPlaceOfFate(fates, answer) {
  const own = fates.find(({params}) => params.place === answer.params.place);
  return [
    ...fates.filter(it => it !== own),
    {...answer, params: {...answer.params, isResent: Boolean(own?.params.sender)}},
  ];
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
  const firstSending = action?.asks.length
    ? beats.find(({phase, message}) => phase === 'beat.phase.request' && message)
    : undefined;
  const isComeback = (/** @type {Narration} */ it) =>
    it.params.client && ['beat.phase.request', 'beat.phase.repair'].includes(it.phase);
  return beats.filter(it => [beats[0], firstSending, result].includes(it) || !isComeback(it));
}
