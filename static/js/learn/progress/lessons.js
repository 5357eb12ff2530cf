/** How far somebody has come in each lesson. It stays in this browser, unless they take it along as a file. */

import {inBrowser, orElse} from '../../core/keeping.js';
import {practiceStore} from './practice.js';
import {allResults, forgetResults, mergeResults} from './levels.js';
import {REVISION, migrate} from './migrations.js';

const KEY = 'quorumscope.lessons';
/** Of the format. Every release reads only this one, so changes of meaning are counted by `REVISION`. */
const VERSION = 1;

/** A wrong prediction that earlier releases asked again. Practice suggests its lesson's skill first. @typedef {{round: number, due: number}} Again */
/** `earlierAnswer` is what was answered in a task of the exam while an answer alone could count.
 * @typedef {{at: string, far: number, done: boolean, answers: Record<string, string>, solved: string[], again: Record<string, Again>, earlierAnswer?: string}} Mine */

/** @returns {Record<string, Mine>} */
const readAll = () => orElse(() => cleaned(inBrowser.readJson(KEY)), null) ?? {};

/** @param {Record<string, Mine>} lessons */
const keep = lessons => inBrowser.write(KEY, {version: VERSION, lessons, revision: REVISION});

/** What is worth keeping of a file that may come from anywhere; null when it is none of ours.
 * @param {any} data @returns {Record<string, Mine>|null} */
function cleaned(data) {
  if (data?.version !== VERSION || typeof data.lessons !== 'object' || !data.lessons) return null;
  const text = (/** @type {any} */ value) => (typeof value === 'string' ? value.slice(0, 60) : '');
  const lessons = Object.fromEntries(
    Object.entries(data.lessons)
      .slice(0, 500)
      .filter(([name]) => /^[a-z0-9-]{1,60}$/.test(name))
      .map(([name, mine]) => {
        const {at, far, done, answers, solved, again, earlierAnswer} = mine ?? {};
        return [
          name,
          {
            at: text(at),
            far: Number.isInteger(far) ? far : 0,
            done: done === true,
            answers: Object.fromEntries(
              Object.entries(answers ?? {})
                .slice(0, 100)
                .map(([step, choice]) => [text(step), text(choice)]),
            ),
            solved: Array.isArray(solved) ? solved.slice(0, 100).map(text) : [],
            again: Object.fromEntries(
              Object.entries(again ?? {})
                .slice(0, 100)
                .filter(([, it]) => Number.isInteger(it?.round) && Number.isFinite(it?.due))
                .map(([step, {round, due}]) => [text(step), {round, due}]),
            ),
            ...(earlierAnswer ? {earlierAnswer: text(earlierAnswer)} : {}),
          },
        ];
      }),
  );
  return migrate(lessons, Number.isInteger(data.revision) ? data.revision : 0);
}

export const progress = {
  all: readAll,

  /** @param {string} name @returns {Mine} */
  ofLesson(name) {
    return readAll()[name] ?? {at: '', far: 0, done: false, answers: {}, solved: [], again: {}};
  },

  /** @param {string} name @param {Partial<Mine>} change */
  note(name, change) {
    keep({...readAll(), [name]: {...progress.ofLesson(name), ...change}});
  },

  /** @param {string} name @param {string} step @param {string} choice '' takes the answer back */
  answer(name, step, choice) {
    const {[step]: _old, ...rest} = progress.ofLesson(name).answers;
    progress.note(name, {answers: choice ? {...rest, [step]: choice} : rest});
  },

  /** @param {string} name @param {string} step */
  solve(name, step) {
    progress.note(name, {solved: [...new Set([...progress.ofLesson(name).solved, step])]});
  },

  forget() {
    keep({});
    forgetResults();
    practiceStore.forget();
  },

  asFile() {
    const others = {levels: allResults(), practice: practiceStore.all()};
    return JSON.stringify({version: VERSION, lessons: readAll(), revision: REVISION, ...others}, null, 1);
  },

  /** How many lessons it speaks of; -1 when it is no such file. What is known here already stays, where the file does
   * not know more. @param {string} text */
  load(text) {
    const data = orElse(() => JSON.parse(text), null);
    const found = cleaned(data);
    if (!found) return -1;
    practiceStore.merge(data.practice);
    const mine = readAll();
    for (const [name, theirs] of Object.entries(found)) mine[name] = mergeProgress(mine[name], theirs);
    keep(mine);
    mergeResults(data.levels);
    return Object.keys(found).length;
  },
};

/** @param {Mine|undefined} a @param {Mine} b @returns {Mine} */
function mergeProgress(a, b) {
  if (!a) return b;
  const ahead = a.far > b.far ? a : b;
  return {
    ...ahead,
    done: a.done || b.done,
    answers: {...b.answers, ...a.answers},
    solved: [...new Set([...a.solved, ...b.solved])],
    again: {...b.again, ...a.again},
    earlierAnswer: a.earlierAnswer ?? b.earlierAnswer,
  };
}
