/** What this browser remembers of practice: each skill, and the results of exams. It is part of the progress file. */

import {inBrowser, orElse} from '../../core/keeping.js';
import {INTERVAL_DAYS, MAX_POINTS, MAX_SEEN, UNTOUCHED} from './mastery.js';

/** @typedef {import('./mastery.js').Skill} Skill */
/** `minutes` were allowed: 0 is no limit, and a result without them had the usual time.
 * @typedef {{when: string, right: number, of: number, minutes?: number}} ExamResult */
/** @typedef {{skills: Record<string, Skill>, exams: ExamResult[]}} Practice */

const KEY = 'quorumscope.practice';
const VERSION = 1;
const MAX_NAMES = 100;
const MAX_EXAMS = 20;
const MAX_COUNT = 1_000_000;

/** Where the browser stores nothing, progress lasts as long as the page. @type {Practice|null} */
let unsaved = null;

/** @param {any} value @param {number} [most] */
const count = (value, most = MAX_COUNT) => (Number.isInteger(value) ? Math.min(Math.max(value, 0), most) : 0);

/** @template T @param {any} table @param {(value: any) => T} clean @returns {Record<string, T>} */
const cleanTable = (table, clean) =>
  Object.fromEntries(
    Object.entries(table ?? {})
      .filter(([name, value]) => value && /^[a-z0-9][a-z0-9-]{0,59}$/.test(name))
      .slice(0, MAX_NAMES)
      .map(([name, value]) => [name, clean(value)]),
  );

/** @param {any} value @returns {any[]} */
const list = value => (Array.isArray(value) ? value : []);

/** @param {any} skill @returns {Skill} */
const cleanSkill = skill => ({
  answered: count(skill.answered),
  streak: count(skill.streak),
  points: count(skill.points, MAX_POINTS),
  day: count(skill.day),
  goal: count(skill.goal, MAX_POINTS),
  interval: count(skill.interval, INTERVAL_DAYS.length - 1),
  due: count(skill.due),
  suspected: cleanTable(skill.suspected, left => Math.max(1, count(left, 2))),
  seen: list(skill.seen)
    .slice(-MAX_SEEN)
    .map(it => String(it).slice(0, 16)),
});

/** What is usable of data that may come from anywhere. @param {any} data @returns {Practice} */
const cleaned = data => ({
  skills: cleanTable(data?.skills, cleanSkill),
  exams: list(data?.exams)
    .filter(it => typeof it?.when === 'string' && !Number.isNaN(Date.parse(it.when)))
    .slice(-MAX_EXAMS)
    .map(it => ({
      when: it.when.slice(0, 30),
      right: count(it.right),
      of: count(it.of),
      ...(Number.isInteger(it.minutes) && {minutes: count(it.minutes)}),
    })),
});

/** @returns {Practice} */
const read = () => unsaved ?? orElse(() => cleaned(inBrowser.readJson(KEY)), cleaned({}));

/** @param {Practice} practice */
function write(practice) {
  unsaved = inBrowser.write(KEY, {version: VERSION, ...practice}) ? null : practice;
}

/** The record that was practised last wins. What either has seen stays seen. @param {Skill} a @param {Skill} b */
function mergeSkills(a, b) {
  const later = (b.day - a.day || b.answered - a.answered) > 0 ? b : a;
  return {...later, seen: [...new Set([...a.seen, ...b.seen])].slice(-MAX_SEEN)};
}

export const practiceStore = {
  all: read,

  /** @param {string} kind */
  skill: kind => read().skills[kind] ?? UNTOUCHED,

  /** @param {string} kind @param {Skill} skill */
  saveSkill(kind, skill) {
    const practice = read();
    write({...practice, skills: {...practice.skills, [kind]: skill}});
  },

  /** @param {ExamResult} result */
  addExam: result => practiceStore.merge({exams: [result]}),

  forget: () => write(cleaned({})),

  /** Adds what a progress file has. @param {any} data */
  merge(data) {
    const [mine, theirs] = [read(), cleaned(data)];
    const skills = {...mine.skills};
    for (const [kind, skill] of Object.entries(theirs.skills))
      skills[kind] = mergeSkills(mine.skills[kind] ?? skill, skill);
    const exams = new Map([...mine.exams, ...theirs.exams].map(it => [it.when, it]));
    write({skills, exams: [...exams.values()].sort((a, b) => a.when.localeCompare(b.when)).slice(-MAX_EXAMS)});
  },
};
