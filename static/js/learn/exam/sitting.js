/** One sitting of the exam: a fresh question of each chosen skill, the answers so far, and the deadline.
 * It survives a reload, and from its first answer until it is handed in, it is part of the progress. */

import {inTab} from '../../core/keeping.js';
import {grade} from '../practice/grade.js';
import {recordAnswer} from '../progress/answers.js';
import {freshSheet} from '../practice/source.js';
import {SITTING_KEY, progress} from '../progress/store.js';
import {EXTENSION_MINUTES, NO_LIMIT, USUAL_MINUTES} from './time.js';

/** @typedef {import('../practice/types.js').Response} Response */
/** Without a time limit, `deadline` is null.
 * @typedef {{sheets: import('../practice/source.js').Sheet[], responses: (Response|null)[], at: number, deadline: number|null,
 *   isOver: boolean, began: number}} Sitting */

const MINUTE_MS = 60_000;
/** Every sitting has this difficulty, so that scores can be compared. */
const DIFFICULTY = 2;

/** @param {import('../practice/source.js').Kind[]} kinds @param {number} minutes @returns {Promise<Sitting>} */
export async function begin(kinds, minutes) {
  const sheets = await Promise.all(
    kinds.map(kind =>
      freshSheet(kind, {difficulty: DIFFICULTY, target: Math.floor(Math.random() * kind.rules.length)}),
    ),
  );
  const began = Date.now();
  const deadline = minutes === NO_LIMIT ? null : began + minutes * MINUTE_MS;
  return {sheets, responses: sheets.map(() => null), at: 0, deadline, isOver: false, began};
}

/** @param {Sitting} sitting */
export const msLeft = ({deadline}) => (deadline ?? Infinity) - Date.now();

/** With all extensions. @param {Sitting} sitting */
export const allowedMinutes = ({began, deadline}) => (deadline === null ? NO_LIMIT : (deadline - began) / MINUTE_MS);

/** @param {Sitting} sitting */
export function extend(sitting) {
  if (sitting.deadline !== null) sitting.deadline += EXTENSION_MINUTES * MINUTE_MS;
  save(sitting);
}

/** A selection is the answer as soon as it is made. Taking all of it back leaves the question open.
 * @param {Sitting} sitting @param {Response} response */
export function select(sitting, response) {
  if (msLeft(sitting) <= 0) return;
  sitting.responses[sitting.at] = Object.values(response).some(options => options.length) ? response : null;
  save(sitting);
}

/** Whether a question has no answer, or lacks the choice in one of its parts. @param {Sitting} sitting @param {number} at */
export function isOpen({sheets, responses}, at) {
  const response = responses[at];
  return !response || sheets[at].question.fields.some(({name, multiple}) => !multiple && !response[name]?.length);
}

/** @param {Sitting} sitting */
export const openQuestions = sitting => [...sitting.sheets.keys()].filter(at => isOpen(sitting, at));

/** A question without an answer has no verdict, and counts as wrong. @param {Sitting} sitting */
export const verdicts = ({sheets, responses}) =>
  responses.map((response, at) => response && grade(sheets[at].key, response));

/** Stores the score. Complete answers also count as practice. @param {Sitting} sitting */
export function finish(sitting) {
  const all = verdicts(sitting);
  for (const [at, sheet] of sitting.sheets.entries()) {
    const verdict = all[at];
    if (verdict && !isOpen(sitting, at)) recordAnswer(sheet, verdict);
  }
  const when = new Date(sitting.began).toISOString();
  const score = {when, right: all.filter(it => it?.right).length, of: all.length, minutes: allowedMinutes(sitting)};
  progress.attempt('exam', 'timed', {scores: [score]});
  sitting.isOver = true;
}

/** @param {Sitting} sitting */
export function save(sitting) {
  inTab.write(SITTING_KEY, sitting);
  if (!sitting.isOver && sitting.responses.some(Boolean)) progress.note('sitting', 'exam', {open: sitting});
  else if (progress.of('sitting', 'exam').open?.began === sitting.began) progress.forget(['sitting:exam']);
}

/** @returns {Sitting|null} */
export function restore() {
  const {open} = progress.of('sitting', 'exam');
  // An older file can bring back a sitting that has been handed in since.
  if (open && !progress.of('exam', 'timed').scores.some(it => Date.parse(it.when) === open.began)) return open;
  const stored = inTab.readJson(SITTING_KEY);
  // A sitting of an earlier version has no `began`, and the usual time.
  return stored && {began: stored.deadline - USUAL_MINUTES * MINUTE_MS, ...stored};
}
