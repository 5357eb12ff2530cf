/** The overview of all skills, and which one to practise next. */

import {BASE} from '../../core/base.js';
import {h} from '../../core/dom.js';
import {progress} from '../progress/store.js';
import {byId, queryAll} from '../../pages/words.js';
import {MASTERY_POINTS, isDue, isMastered, onDay, today} from '../progress/mastery.js';
import {daysLeft} from '../progress/plan.js';
import {isTaught, missingSteps} from '../progress/taught.js';

/** @typedef {import('./source.js').TaughtKind} Kind */
/** @typedef {import('../progress/mastery.js').Skill} Skill */
/** @typedef {import('../../core/i18n.js').I18n} I18n */

/** `learning` has met its last daily goal, and `shaky` has a diagnosed mistake or a wrong answer last. @param {Skill} skill */
function stateOf(skill) {
  if (!skill.answered) return 'untouched';
  if (isMastered(skill)) return 'mastered';
  return Object.keys(skill.suspected).length || !skill.streak ? 'shaky' : 'learning';
}

/** Lower comes first: diagnosed mistakes, what is due, new skills, the rest. @param {Kind} kind */
function urgency({name}) {
  const skill = progress.of('skill', name);
  if (isDue(skill)) return Object.keys(skill.suspected).length ? 0 : 1;
  return skill.answered ? 3 + Math.random() : 2;
}

/** Whether the learner has planned for an exam that has this skill. @param {string} name */
export function isInExam(name) {
  const plan = progress.of('plan', 'exam');
  return daysLeft(plan, today()) > 0 && plan.skills.includes(name);
}

/** Whether it may be asked without being chosen now: it was taught, chosen before, or is in the exam. @param {Kind} kind */
const isOffered = kind => isTaught(kind) || progress.of('skill', kind.name).answered > 0 || isInExam(kind.name);

/** The skills that are offered. Of equally urgent ones, the one that has been due for longest comes first.
 * @param {Kind[]} kinds @returns {Kind[]} */
export const byUrgency = kinds =>
  kinds
    .filter(isOffered)
    .map(kind => ({kind, urgency: urgency(kind), due: progress.of('skill', kind.name).due}))
    .sort((a, b) => a.urgency - b.urgency || a.due - b.due)
    .map(({kind}) => kind);

/** @param {Kind[]} kinds */
export const recommended = kinds => byUrgency(kinds).at(0);

/** Links to the lessons that a skill, or the rest of its questions, still needs. @param {Kind} kind @param {I18n} i18n */
export function whereTaught(kind, i18n) {
  const links = missingSteps(kind).map(({lesson, title}) =>
    h('a', {href: `${BASE}/lessons/${lesson}`}, [title[i18n.lang()]]),
  );
  const label = i18n.t(isTaught(kind) ? 'practice.taught.more' : 'practice.taught');
  return links.flatMap((link, i) => [i ? ' · ' : label + i18n.gap, link]);
}

/** What is left to do in a skill, in words. @param {Skill} skill @param {I18n} i18n */
export function plan(skill, {t}) {
  const wait = skill.due - today();
  if (wait > 0) return t(wait === 1 ? 'practice.plan.tomorrow' : 'practice.plan.later', {count: wait});
  const {goal, points} = onDay(skill, today());
  return goal > points ? t('practice.plan.today', {count: goal - points}) : t('practice.plan.clear');
}

/** A skill's points, and when it is due, unless that is today. @param {Skill} skill @param {I18n} i18n */
function standing(skill, i18n) {
  const points = i18n.t('practice.points', {count: Math.min(skill.points, MASTERY_POINTS), of: MASTERY_POINTS});
  return skill.due > today() ? `${points} · ${plan(skill, i18n)}` : points;
}

/** @param {HTMLElement} card @param {Kind} kind @param {I18n} i18n */
function drawSkill(card, kind, i18n) {
  const skill = progress.of('skill', kind.name);
  const part = (/** @type {string} */ selector) => /** @type {any} */ (card.querySelector(selector));
  const suspected = kind.rules.filter(({name}) => name in skill.suspected).map(({title}) => title[i18n.lang()]);
  card.dataset.state = stateOf(skill);
  part('.pr-state').textContent = i18n.t(`practice.state.${stateOf(skill)}`);
  Object.assign(part('progress'), {max: MASTERY_POINTS, value: skill.points, hidden: !skill.answered});
  part('.pr-plan').textContent = skill.answered ? standing(skill, i18n) : '';
  part('.pr-taught').replaceChildren(...whereTaught(kind, i18n));
  part('.pr-suspected').textContent = suspected.map(rule => i18n.t('practice.suspected', {rule})).join(i18n.gap);
}

/** @param {Kind[]} kinds @param {I18n} i18n */
export function drawSkills(kinds, i18n) {
  const cards = queryAll('[data-skill]');
  for (const kind of kinds) drawSkill(cards.filter(card => card.dataset.skill === kind.name)[0], kind, i18n);
  const count = (/** @type {string} */ state) => cards.filter(card => card.dataset.state === state).length;
  byId('sum').textContent = i18n.t('practice.sum', {mastered: count('mastered'), of: cards.length});
}
