/** What is stored about each kind of task. `clean` returns the usable part of data that may come from anywhere, and
 * of `{}` the record of a task that was not begun. `merge` adds a later result, or a file's record, to the one here. */

import {DAY_MS, INTERVAL_DAYS, MAX_POINTS, MAX_SEEN} from './mastery.js';
import {migrate} from './migrations.js';

/** When a prediction is asked again (guesses.js): `round` counts the right answers since the last wrong one, and `due` is
 * a day. @typedef {{round: number, due: number}} Again */
/** `again` has an entry for each prediction that was answered. `earlierAnswer` is what was answered in a task of
 * the exam while an answer alone could count.
 * @typedef {{at: string, far: number, done: boolean, answers: Record<string, string>,
 *   again: Record<string, Again>, earlierAnswer: string, revision: number}} Lesson */
/** `right`: the first verdict was right. `moves`: the fewest with which it was solved without the solution, or 0.
 * `proof`: the shortest such moves, which earlier releases did not store. `shown`: it was solved with the solution.
 * @typedef {{right: boolean, moves: number, shown: boolean, proof: string[]}} Level */
/** What was written in a lab's step, and how many hints were read. @typedef {{source?: string, hints: number, solved: boolean}} Lab */
/** `minutes` were allowed: 0 is no limit, and without them it was the usual time. `earlier` more challenges counted by
 * the earlier rule. @typedef {{when: string, right: number, of: number, minutes?: number, earlier?: number}} Score */
/** `asked` has the skill of each answered question, out of `of`.
 * @typedef {{day: number, of: number, skills: string[], asked: string[], right: number}} Session */
/** The day of an `exam`, its skills, and the `questions` of each day before it; and the last session, also without an exam.
 * @typedef {{exam: number, skills: string[], questions: number, session: Session}} Plan */
/** How many answers each wrong rule of a skill has fitted, and the last such question.
 * @typedef {{rules: Record<string, {count: number, seed: number, generator: number}>}} Mistakes */
/** @typedef {{lesson: Lesson, challenge: {solved: boolean}, level: Level, lab: Lab, skill: import('./mastery.js').Skill,
 *   exam: {scores: Score[]}, plan: Plan, mistakes: Mistakes, topic: {again: Record<string, Again>}}} Records */

const MAX_ENTRIES = 100;
const MAX_SCORES = 20;
const MAX_COUNT = 1_000_000;

/** @param {any} value */
const count = (value, most = MAX_COUNT) => (Number.isInteger(value) ? Math.min(Math.max(value, 0), most) : 0);
/** @param {unknown} value */
const text = (value, length = 60) => (typeof value === 'string' ? value.slice(0, length) : '');
/** @param {unknown} value @returns {any[]} */
export const list = value => (Array.isArray(value) ? value : []);
/** @param {unknown} value */
const names = value =>
  list(value)
    .slice(0, MAX_ENTRIES)
    .map(it => text(it));
/** @template T @param {any} data @param {(value: any) => T} clean @returns {Record<string, T>} */
const table = (data, clean) =>
  Object.fromEntries(
    Object.entries(data ?? {})
      .filter(([, value]) => value)
      .slice(0, MAX_ENTRIES)
      .map(([name, value]) => [text(name), clean(value)]),
  );

/** Earlier releases stored `due` in milliseconds. @param {any} data @returns {Record<string, Again>} */
const cleanAgain = data =>
  table(data, ({round, due}) => ({
    round: count(round, INTERVAL_DAYS.length - 1),
    due: count(due > MAX_COUNT ? Math.floor(due / DAY_MS) : due),
  }));
/** Of two entries for a prediction, the one that was answered on the later day stays.
 * @param {Record<string, Again>} here @param {Record<string, Again>} added */
function mergeAgain(here, added) {
  const answeredOn = (/** @type {Again} */ {round, due}) => due - INTERVAL_DAYS[round];
  const all = [...Object.entries(added), ...Object.entries(here)];
  return Object.fromEntries(all.sort(([, a], [, b]) => answeredOn(a) - answeredOn(b)));
}

/** @type {{[K in keyof Records]: {clean: (data: any, name: string) => Records[K], merge: (here: Records[K], added: Records[K]) => Records[K]}}} */
export const KINDS = {
  lesson: {
    clean: (it, name) =>
      migrate(name, {
        at: text(it.at),
        far: count(it.far),
        done: it.done === true,
        answers: table(it.answers, text),
        again: cleanAgain(it.again),
        earlierAnswer: text(it.earlierAnswer),
        revision: count(it.revision),
      }),
    merge: (here, added) => ({
      ...(here.at && here.far >= added.far ? here : added),
      done: here.done || added.done,
      answers: {...added.answers, ...here.answers},
      again: mergeAgain(here.again, added.again),
      earlierAnswer: here.earlierAnswer || added.earlierAnswer,
    }),
  },
  challenge: {
    clean: it => ({solved: it.solved === true}),
    merge: (here, added) => ({solved: here.solved || added.solved}),
  },
  level: {
    clean: it => ({
      right: it.right === true,
      moves: count(it.moves),
      shown: it.shown === true,
      proof: list(it.proof)
        .slice(0, MAX_ENTRIES)
        .map(move => text(move, 200)),
    }),
    merge: (here, added) => ({
      right: here.right,
      moves: Math.min(here.moves || added.moves, added.moves || here.moves),
      shown: here.shown || added.shown,
      proof: added.proof.length && added.proof.length < (here.proof.length || Infinity) ? added.proof : here.proof,
    }),
  },
  lab: {
    clean: it => ({
      source: typeof it.source === 'string' ? it.source : undefined,
      hints: count(it.hints),
      solved: it.solved === true,
    }),
    merge: (here, added) => ({
      source: here.source ?? added.source,
      hints: Math.max(here.hints, added.hints),
      solved: here.solved || added.solved,
    }),
  },
  skill: {
    clean: it => ({
      answered: count(it.answered),
      streak: count(it.streak),
      points: count(it.points, MAX_POINTS),
      day: count(it.day),
      goal: count(it.goal, MAX_POINTS),
      interval: count(it.interval, INTERVAL_DAYS.length - 1),
      due: count(it.due),
      suspected: table(it.suspected, left => Math.max(1, count(left, 2))),
      seen: list(it.seen)
        .slice(-MAX_SEEN)
        .map(fingerprint => text(fingerprint, 16)),
    }),
    merge: (here, added) => ({
      ...((added.day - here.day || added.answered - here.answered) > 0 ? added : here), // the one practised last
      seen: [...new Set([...here.seen, ...added.seen])].slice(-MAX_SEEN),
    }),
  },
  exam: {
    clean: it => ({
      scores: list(it.scores)
        .filter(score => !Number.isNaN(Date.parse(text(score?.when))))
        .slice(-MAX_SCORES)
        .map(({when, right, of, minutes, earlier}) => ({
          when: text(when),
          right: count(right),
          of: count(of),
          ...(Number.isInteger(minutes) && {minutes: count(minutes)}),
          ...(Number.isInteger(earlier) && {earlier: count(earlier)}),
        })),
    }),
    merge: (here, added) => ({
      scores: [...new Map([...here.scores, ...added.scores].map(it => [it.when, it])).values()]
        .sort((a, b) => a.when.localeCompare(b.when))
        .slice(-MAX_SCORES),
    }),
  },
  plan: {
    clean: ({exam, skills, questions, session}) => ({
      exam: count(exam),
      skills: names(skills),
      questions: count(questions, MAX_ENTRIES),
      session: {
        day: count(session?.day),
        of: count(session?.of, MAX_ENTRIES),
        skills: names(session?.skills),
        asked: names(session?.asked),
        right: count(session?.right),
      },
    }),
    merge: (here, added) => (added.exam > here.exam ? added : here),
  },
  mistakes: {
    clean: ({rules}) => ({
      rules: table(rules, it => ({
        count: count(it.count),
        seed: count(it.seed, Number.MAX_SAFE_INTEGER),
        generator: count(it.generator) || 1,
      })),
    }),
    merge: (here, added) => ({
      rules: Object.fromEntries(
        [...Object.entries(added.rules), ...Object.entries(here.rules)].sort(([, a], [, b]) => a.count - b.count),
      ),
    }),
  },
  topic: {
    clean: it => ({again: cleanAgain(it.again)}),
    merge: (here, added) => ({again: mergeAgain(here.again, added.again)}),
  },
};
