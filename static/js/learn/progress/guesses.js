/** A wrong prediction is asked again, on later days, until it has been right three times in a row. */

import {INTERVAL_DAYS, today} from './mastery.js';
import {progress} from './store.js';

/** The kinds of record that have predictions. @typedef {'lesson'|'topic'} Asker */
/** @typedef {{kind: Asker, name: string, id: string}} Prediction */
/** The ids of the predictions that this site can ask again, by their records. @typedef {Record<Asker, Record<string, string[]>>} Askable */

export const RIGHT_ANSWERS_TO_RETIRE = 3;
/** The entry of a prediction that was right at once. With it, the answer need not be looked up again. */
const NEVER_WRONG = {round: RIGHT_ANSWERS_TO_RETIRE, due: 0};

/** @param {Prediction} prediction @returns {import('./kinds.js').Again|undefined} */
const entryOf = ({kind, name, id}) => Object.entries(progress.of(kind, name).again).find(([key]) => key === id)?.[1];

/** @param {Prediction} prediction @param {import('./kinds.js').Again} entry */
const write = ({kind, name, id}, entry) =>
  progress.note(kind, name, {again: {...progress.of(kind, name).again, [id]: entry}});

/** @param {import('./kinds.js').Again|undefined} entry */
const isDue = entry => entry !== undefined && entry.round < RIGHT_ANSWERS_TO_RETIRE && entry.due <= today();

/** A right answer counts only when it is due, so repeating it on the same day changes nothing.
 * @param {Prediction} prediction @param {boolean} isRight */
export function noteGuess(prediction, isRight) {
  const entry = entryOf(prediction);
  const round = isRight ? (entry?.round ?? 0) + 1 : 0;
  if (!isRight || isDue(entry)) write(prediction, {round, due: today() + INTERVAL_DAYS[round]});
  else if (!entry) write(prediction, NEVER_WRONG);
}

/** @param {string} name of the lesson @param {import('../../types.js').Step} step @param {string} choice */
export function noteLessonGuess(name, {id, predict}, choice) {
  if (predict && !predict.chance) noteGuess({kind: 'lesson', name, id}, choice === predict.answer);
}

/** @param {Askable} askable @param {Asker} kind @returns {Prediction[]} those of the records that were begun */
function begun(askable, kind) {
  const names = progress.names(kind);
  return Object.entries(askable[kind])
    .filter(([name]) => names.includes(name))
    .flatMap(([name, ids]) => ids.map(id => ({kind, name, id})));
}

/** Those that have not yet been right come first, and of these the oldest. @param {Askable} askable @returns {Prediction[]} */
export function duePredictions(askable) {
  const due = [...begun(askable, 'lesson'), ...begun(askable, 'topic')].flatMap(prediction => {
    const entry = entryOf(prediction);
    return entry && isDue(entry) ? [{prediction, ...entry}] : [];
  });
  return due.sort((a, b) => a.round - b.round || a.due - b.due).map(it => it.prediction);
}

/** Earlier releases stored answers, but not whether they were right. @param {Askable} askable @returns {Prediction[]} */
export const unjudged = askable =>
  begun(askable, 'lesson').filter(it => progress.of('lesson', it.name).answers[it.id] && !entryOf(it));

/** Judges such an answer. A wrong one is due at once.
 * @param {Prediction} prediction @param {import('../../types.js').Step[]} steps of its lesson */
export function judgeStoredAnswer(prediction, steps) {
  const given = progress.of('lesson', prediction.name).answers[prediction.id];
  const {predict} = steps.find(({id}) => id === prediction.id) ?? {};
  const isWrong = predict?.choices.some(({id}) => id === given && id !== predict.answer);
  write(prediction, isWrong ? {round: 0, due: today()} : NEVER_WRONG);
}
