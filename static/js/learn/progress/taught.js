/** Which skills the learner's lessons have taught (app/learn/practice/taught.py). */

import {hasRead} from './kinds.js';
import {progress} from './store.js';

/** A step of a lesson, or null if this site lacks that lesson.
 * @typedef {{lesson: string, index: number, title: Record<'en'|'zh', string>}|null} Step */
/** A skill needs all steps in `taught`. `later` has its wrong rules that further steps refute, in the order
 * in which they are added.
 * @typedef {{taught: Step[], later: {rule: string, difficulty: number, step: Step}[]}} Teaching */

/** @param {Step} step */
const isReached = step => step !== null && hasRead(progress.of('lesson', step.lesson), step.index);

/** @param {Teaching} skill */
export const isTaught = ({taught}) => taught.every(isReached);

/** The wrong rules whose questions must wait. A learner who chooses a skill without its lessons gets all of it.
 * @param {Teaching} skill */
export function untaughtRules(skill) {
  const first = skill.later.findIndex(({step}) => !isReached(step));
  return isTaught(skill) && first >= 0 ? skill.later.slice(first) : [];
}

/** The steps on this site that are still needed for the skill, or else for the rest of its questions. @param {Teaching} skill */
export function missingSteps(skill) {
  const steps = isTaught(skill)
    ? untaughtRules(skill)
        .slice(0, 1)
        .map(({step}) => step)
    : skill.taught;
  return steps.flatMap(step => (step && !isReached(step) ? [step] : []));
}
