/**
 * When a skill is mastered, when it is due again, and which question comes next.
 * The twin of app/learn/practice/mastery.py, which explains the rules. A test compares them.
 */

/** @typedef {{answered: number, streak: number, points: number, day: number, goal: number, interval: number, due: number,
 *   suspected: Record<string, number>, seen: string[]}} Skill */

export const POINTS_PER_DAY = 5;
export const MASTERY_POINTS = 15;
export const MAX_POINTS = 18;
const PENALTY_POINTS = 3;
const ANSWERS_TO_CLEAR = 2;
export const INTERVAL_DAYS = [1, 1, 3, 7, 16, 35];
const DIFFICULTIES = 3;
const ANSWERS_PER_DIFFICULTY = 3;
export const MAX_SEEN = 300;
export const MAX_COMPARED = 10;
const VARIANTS = 100_000;
export const DAY_MS = 86_400_000;

/** @type {Skill} */
export const UNTOUCHED = {
  answered: 0,
  streak: 0,
  points: 0,
  day: 0,
  goal: 0,
  interval: 0,
  due: 0,
  suspected: {},
  seen: [],
};

/** Days since 1970, in this device's time zone. */
export const today = (now = new Date()) => Math.floor((now.getTime() - now.getTimezoneOffset() * 60_000) / DAY_MS);

/** @param {Skill} skill */
export const isMastered = skill => skill.points >= MASTERY_POINTS && !Object.keys(skill.suspected).length;

/** @param {Skill} skill */
export const isDue = skill => skill.answered > 0 && skill.due <= today();

/** @param {Skill} skill @param {number} day @returns {Skill} */
export function onDay(skill, day) {
  const points = Math.min(skill.points, MASTERY_POINTS);
  return day > skill.day ? {...skill, day, points, goal: Math.min(points + POINTS_PER_DAY, MAX_POINTS)} : skill;
}

/** The suspected rules that no right answer has contradicted since. @param {Skill} skill */
const diagnosedIn = ({suspected}) => Object.keys(suspected).filter(rule => suspected[rule] === ANSWERS_TO_CLEAR);

/** Leaves out the rules that the learner has since avoided, if another that gives this answer is still diagnosed.
 * @param {Skill} skill @param {import('../practice/types.js').Verdict} verdict @returns {import('../practice/types.js').Verdict} */
export function narrowed(skill, verdict) {
  const [diagnosed, {key}] = [diagnosedIn(skill), verdict];
  if (!key.mistakes.some(({rule}) => diagnosed.includes(rule))) return verdict;
  const mistakes = key.mistakes.filter(({rule}) => diagnosed.includes(rule) || !(rule in skill.suspected));
  return {...verdict, key: {...key, mistakes}};
}

/** How many pairs of diagnosed rules give the same answer to a question, right or wrong.
 * @param {Skill} skill @param {import('../practice/types.js').Key} key */
export function confusion(skill, key) {
  const answers = diagnosedIn(skill).map(rule => {
    const {response} = key.mistakes.find(it => it.rule === rule) ?? key;
    return JSON.stringify(Object.keys(key.response).map(field => [...(response[field] ?? [])].sort()));
  });
  return answers.flatMap((one, at) => answers.slice(0, at).filter(other => other === one)).length;
}

/** The skill after an answer. A question that was answered before changes nothing.
 * @param {Skill} before @param {{fingerprint: string, key: import('../practice/types.js').Key}} sheet
 * @param {import('../practice/types.js').Verdict} verdict @param {number} day @returns {Skill} */
export function record(before, {fingerprint, key}, verdict, day) {
  if (before.seen.includes(fingerprint)) return before;
  const seen = [...before.seen, fingerprint].slice(-MAX_SEEN);
  const skill = {...onDay(before, day), answered: before.answered + 1, seen};
  if (verdict.right) return afterRight(skill, new Set(key.mistakes.map(({rule}) => rule)));
  const diagnosed = narrowed(before, verdict).key.mistakes.map(({rule}) => [rule, ANSWERS_TO_CLEAR]);
  return {
    ...skill,
    streak: 0,
    points: Math.max(0, skill.points - PENALTY_POINTS),
    interval: diagnosed.length ? 0 : Math.max(0, skill.interval - 1),
    due: skill.day,
    suspected: {...skill.suspected, ...Object.fromEntries(diagnosed)},
  };
}

/** @param {Skill} before @param {Set<string>} refuted @returns {Skill} */
function afterRight(before, refuted) {
  const left = Object.entries(before.suspected)
    .map(([rule, count]) => [rule, count - Number(refuted.has(rule))])
    .filter(([, count]) => count);
  const points = Math.min(before.points + 1, before.goal);
  const skill = {...before, streak: before.streak + 1, points, suspected: Object.fromEntries(left)};
  if (points < skill.goal || left.length || skill.due > skill.day) return skill;
  const interval = Math.min(skill.interval + 1, INTERVAL_DAYS.length - 1);
  return {...skill, due: skill.day + INTERVAL_DAYS[skill.interval], interval};
}

/** What a seed must have. `target` is the place of a wrong rule; the place after the last one means none.
 * @typedef {{difficulty: number, target: number}} Aim */

/** @param {string[]} rules @param {Skill} skill @param {() => number} [random] @returns {Aim} */
export function nextAim(rules, skill, random = Math.random) {
  const level = Math.floor(Math.max(skill.points, skill.streak) / ANSWERS_PER_DIFFICULTY);
  const difficulty = 1 + Math.min(level, DIFFICULTIES - 1);
  const oneOf = (/** @type {string[]} */ some) => rules.indexOf(some[Math.floor(random() * some.length)]);
  const suspected = rules.filter(rule => rule in skill.suspected);
  const diagnosed = suspected.filter(rule => diagnosedIn(skill).includes(rule));
  if (diagnosed.length) return {difficulty, target: oneOf(diagnosed)};
  if (skill.answered < rules.length) return {difficulty, target: skill.answered};
  const target = suspected.length && random() < 0.5 ? oneOf(suspected) : Math.floor(random() * (rules.length + 1));
  return {difficulty, target};
}

/** A random seed with that aim, as `seed_for` in exercises.py lays them out.
 * @param {number} ruleCount @param {Aim} aim @param {number} [limit] the seed is below it */
export function seedFor(ruleCount, {difficulty, target}, limit) {
  const cycle = DIFFICULTIES * (ruleCount + 1);
  const variant = Math.floor(Math.random() * (limit ? limit / cycle : VARIANTS));
  return variant * cycle + target * DIFFICULTIES + difficulty - 1;
}
