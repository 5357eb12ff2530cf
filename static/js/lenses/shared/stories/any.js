/** Asks a lens for its story. One without a story gets beats from the sentences that it has. */

import {WORK} from '../../situations/telling.js';
import {transactionIn} from '../../stories/cues.js';
import {situationOf} from '../scene.js';

/** @import {Cue} from '../../../figure/story/types.js' */
/** @import {Run} from '../../../figure/story/run.js' */

const MOST_PLAIN_BEATS = 4;
/** From this weight on, a rule's sentence can be a beat. */
const LEAST_RULE_WEIGHT = 2;

/** @param {Run} run @param {any} shipped the stories that its lens is handed @returns {Cue[]|undefined} */
export function storyFrom(run, shipped) {
  const cues = run.lens.story?.(run, {...shipped, plain: plainStory});
  if (!cues || (Array.isArray(cues) && cues.every(isCue))) return cues;
  run.lens.fail?.(new TypeError('story() must return a list of cues, each with from, key, params and phase'));
  return undefined;
}

/** @param {any} it */
const isCue = it => Number.isFinite(it?.from) && typeof it.key === 'string' && it.params && it.phase;

/** Each kind of situation or rule is told once. On the way to a result the weightiest are chosen, and otherwise the next.
 * @param {Run} run @returns {Cue[]} */
export function plainStory(run) {
  const all = run.lens.situation ? situations(run) : rules(run);
  const firsts = all.filter(({key}, i) => all.findIndex(one => one.key === key) === i);
  if (run.isConcluded) firsts.sort((a, b) => b.weight - a.weight);
  const isOnTheWay = (/** @type {Cue} */ {from, key}) => from < run.end && run.conclusion.every(it => it.key !== key);
  const cues = firsts.slice(0, MOST_PLAIN_BEATS).map(({weight, ...one}) => one);
  return run.isConcluded ? cues.filter(isOnTheWay) : cues;
}

/** Each new situation, for as long as it lasts. @param {Run} run */
function situations(run) {
  /** @type {(Cue & {weight: number})[]} */ const found = [];
  let {about, isResult: wasOver} = situationOf(run.before.view, run.lens) ?? {};
  for (const {time, view} of run.moments()) {
    const told = situationOf(view, run.lens);
    if (told?.about === about) continue;
    const last = found.at(-1);
    if (last) last.to = Math.min(last.to ?? time, time - 1);
    about = told?.about;
    wasOver &&= told?.isResult; // a fault only rewords an old result
    if (told && told.weight >= WORK && !(told.isResult && wasOver)) {
      const {key, params, weight} = told;
      found.push({
        from: time,
        to: run.end,
        key,
        params,
        about,
        weight,
        txn: transactionIn(params),
        phase: 'story',
        board: true,
      });
    }
  }
  return found;
}

/** @param {Run} run */
const rules = ({events, lens}) =>
  events
    .map(({why, time, seq, node}) => ({
      ...{from: time, key: why[0]?.[0] ?? '', params: {}, phase: 'story', event: seq, subject: [node], board: true},
      weight: Math.max(0, ...why.map(([rule, data]) => lens.weight(rule, data))),
    }))
    .filter(({weight}) => weight >= LEAST_RULE_WEIGHT);
