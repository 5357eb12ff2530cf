/** What is stored about each kind of task. `clean` returns the usable part of data that may come from anywhere, and
 * of `{}` the record of a task that was not begun. `merge` adds a later result, or a file's record, to the one here. */

import {DAY_MS, INTERVAL_DAYS, MAX_POINTS, MAX_SEEN} from './mastery.js';
import {migrate} from './migrations.js';

/** When a prediction is asked again (guesses.js): `round` counts the right answers since the last wrong one, and `due` is
 * a day. @typedef {{round: number, due: number}} Again */
/** `at` is the id of the step at which to continue, and `far` the index of the farthest step that was opened. `unread` has
 * the indices up to `far` of the steps that were skipped, and of the last step until it has been played.
 * `again` has an entry for each prediction that was answered. `earlierAnswer` is what was answered in a task of
 * the exam while an answer alone could count.
 * @typedef {{at: string, far: number, unread: number[], done: boolean, answers: Record<string, string>,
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
/** The choices made in *Build it*, and how many recordings of the last choice are still to be played. The choices of the
 * last win are a record of their own.
 * @typedef {{path: string[], unseen: number}} Game */
/** The last picture of an attack in the shop, and the moves that lead to it.
 * @typedef {{moves: string[], scene: import('../shop/types.js').Scene, kind: 'won'|'held'|'broken'|'missed',
 *   stamp: import('../shop/types.js').Words}} Final */
/** What *Continue* leads to: the `challenge` of a game, if that was played last, or else the `lesson` on a `path`. `at` is
 * the time in milliseconds. @typedef {{path: string, lesson: string, challenge: string, at: number}} Latest */
/** A program from the workbench, and the time in milliseconds at which it was changed.
 * @typedef {{name: string, source: string, scenario: string, at: number}} Draft */
/** @typedef {{game: Game, ending: {played: Final|null, struck: Final|null}, run: {address: string}, latest: Latest,
 *   draft: Draft, sitting: {open: import('../exam/sitting.js').Sitting|null}, lesson: Lesson, challenge: {solved: boolean}, level: Level, lab: Lab, skill: import('./mastery.js').Skill,
 *   exam: {scores: Score[]}, plan: Plan, mistakes: Mistakes, topic: {again: Record<string, Again>}}} Records */

const MAX_ENTRIES = 100;
const MAX_SCORES = 20;
const MAX_COUNT = 1_000_000;
/** Only an address on this site may become a link. */
const ROOM_ADDRESS = /^(\/[^/\\\s]+)*\/rooms\/\S*$/;

/** @param {any} value */
const count = (value, most = MAX_COUNT) => (Number.isInteger(value) ? Math.min(Math.max(value, 0), most) : 0);
/** @param {unknown} value */
const time = value => count(value, Number.MAX_SAFE_INTEGER);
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

/** Whether the learner has seen a lesson's step. @param {Lesson} lesson @param {number} index */
export const hasRead = ({at, far, unread}, index) => Boolean(at || far) && index <= far && !unread.includes(index);

/** The id of a choice in *Build it* begins with its question, which wrong choices repeat. @param {Game} game */
const questionsReached = ({path}) => new Set(path.map(id => id.split('-')[0])).size;

/** @param {any} it @returns {Final|null} */
const cleanFinal = it =>
  Array.isArray(it?.scene?.servers) && it.stamp
    ? {moves: names(it.moves), scene: it.scene, kind: it.kind, stamp: {en: text(it.stamp.en), zh: text(it.stamp.zh)}}
    : null;

/** The preferred ending, unless it is a miss and the other is not. @param {Final|null} preferred @param {Final|null} other */
export const betterFinal = (preferred, other) =>
  !preferred || (preferred.kind === 'missed' && other && other.kind !== 'missed') ? other : preferred;

/** The record that was practised last counts. If it has fewer answers, it does not continue the other, as in a new browser,
 * so what the other has earned stays. @param {Records['skill']} here @param {Records['skill']} added */
function mergeSkill(here, added) {
  const [later, earlier] = (added.day - here.day || added.answered - here.answered) > 0 ? [added, here] : [here, added];
  const skill = {...later, seen: [...new Set([...here.seen, ...added.seen])].slice(-MAX_SEEN)};
  if (later.answered >= earlier.answered) return skill;
  for (const name of /** @type {const} */ (['answered', 'points', 'goal', 'interval']))
    skill[name] = Math.max(later[name], earlier[name]);
  return {...skill, suspected: {...earlier.suspected, ...later.suspected}};
}

/** @param {Records['sitting']} sitting */
const countAnswers = ({open}) => open?.responses.filter(Boolean).length ?? 0;

/** @param {any} it */
const isSitting = it =>
  list(it?.sheets)[it?.at] &&
  it.sheets.length === list(it.responses).length &&
  list(it.sheets).every(sheet => sheet?.key && Array.isArray(sheet.question?.fields));

/** @type {{[K in keyof Records]: {clean: (data: any, name: string) => Records[K], merge: (here: Records[K], added: Records[K]) => Records[K]}}} */
export const KINDS = {
  lesson: {
    clean: (it, name) =>
      migrate(name, {
        at: text(it.at),
        far: count(it.far),
        unread: list(it.unread).slice(0, MAX_ENTRIES).filter(Number.isInteger),
        done: it.done === true,
        answers: table(it.answers, text),
        again: cleanAgain(it.again),
        earlierAnswer: text(it.earlierAnswer),
        revision: count(it.revision),
      }),
    merge: (here, added) => ({
      ...(here.at && here.far >= added.far ? here : added),
      far: Math.max(here.far, added.far),
      unread: [...new Set([...here.unread, ...added.unread])].filter(i => !hasRead(here, i) && !hasRead(added, i)),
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
    merge: mergeSkill,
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
    merge(here, added) {
      const [a, b] = [added.session, here.session];
      const session = (a.day - b.day || a.asked.length - b.asked.length) > 0 ? a : b;
      return {...(added.exam > here.exam ? added : here), session};
    },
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
  game: {
    clean: it => ({path: list(it.path).map(id => text(id)), unseen: count(it.unseen)}),
    merge: (here, added) =>
      (questionsReached(added) - questionsReached(here) || added.path.length - here.path.length) > 0 ? added : here,
  },
  ending: {
    clean: it => ({played: cleanFinal(it.played), struck: cleanFinal(it.struck)}),
    merge: (here, added) => ({
      played: betterFinal(here.played, added.played),
      struck: betterFinal(here.struck, added.struck),
    }),
  },
  run: {
    clean: ({address}) => ({address: ROOM_ADDRESS.exec(address)?.[0] ?? ''}),
    merge: (here, added) => (here.address ? here : added),
  },
  latest: {
    clean: it => ({path: text(it.path), lesson: text(it.lesson), challenge: text(it.challenge, 121), at: time(it.at)}),
    merge(here, added) {
      const [later, earlier] = added.at > here.at ? [added, here] : [here, added];
      const {path, lesson} = later.path ? later : earlier; // a game is played on no path
      return {...later, path, lesson};
    },
  },
  draft: {
    clean: it => ({
      name: text(it.name, Infinity),
      source: text(it.source, Infinity),
      scenario: text(it.scenario, Infinity),
      at: time(it.at),
    }),
    merge: here => here,
  },
  sitting: {
    clean: ({open}) => ({open: isSitting(open) ? open : null}),
    merge(here, added) {
      const isFurther = added.open?.began === here.open?.began && countAnswers(added) > countAnswers(here);
      return here.open && !isFurther ? here : added;
    },
  },
};
