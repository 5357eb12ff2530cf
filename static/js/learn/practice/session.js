/** Today's session: a fixed number of mixed questions. It is stored, so that it goes on after a lesson or a break. */

import {isDue, today} from '../progress/mastery.js';
import {daysLeft, daysOf, nextSkill} from '../progress/plan.js';
import {progress} from '../progress/store.js';
import {byUrgency, isInExam} from './skills.js';

/** @typedef {import('./source.js').TaughtKind} Kind */
/** @typedef {import('../progress/kinds.js').Session} Session */

/** Without an exam, a session has the most urgent skills that are due. */
const MAX_DUE_SKILLS = 5;
/** As many as clear a diagnosed mistake. */
const QUESTIONS_PER_DUE_SKILL = 2;

export const skillOf = (/** @type {string} */ name) => progress.of('skill', name);
export const storedPlan = () => progress.of('plan', 'exam');
export const hasExam = () => daysLeft(storedPlan(), today()) > 0;

/** @param {Kind[]} kinds */
const dueSkills = kinds => byUrgency(kinds).filter(({name}) => isDue(skillOf(name)));

/** The session that was begun today, also if it is over. */
export function todaysSession() {
  const {session} = storedPlan();
  return session.day === today() ? session : null;
}

/** @param {Session|null} session */
export const questionsLeft = session => (session ? session.of - session.asked.length : 0);

/** @param {Kind[]} kinds @returns {Session} */
function newSession(kinds) {
  const plan = storedPlan();
  const [day] = daysOf(plan, skillOf, today());
  const due = dueSkills(kinds).slice(0, MAX_DUE_SKILLS);
  const skills = day ? [...day.fresh, ...day.known] : due.map(({name}) => name);
  const of = day ? plan.questions : due.length * QUESTIONS_PER_DUE_SKILL;
  return {day: today(), of, skills, asked: [], right: 0};
}

/** Begins a session, unless today's has questions left. @param {Kind[]} kinds */
export function beginSession(kinds) {
  if (!questionsLeft(todaysSession())) progress.note('plan', 'exam', {session: newSession(kinds)});
}

/** The kind of the session's next question, if it has one. @param {Kind[]} kinds */
export function nextInSession(kinds) {
  const session = todaysSession();
  const name = session && questionsLeft(session) ? nextSkill(session, skillOf) : '';
  return kinds.find(kind => kind.name === name);
}

/** Whether an answer in this skill counts for today, also if the learner has chosen the skill. @param {string} name */
export const isPlanned = name => Boolean(todaysSession()?.skills.includes(name)) || isInExam(name);

/** Counts an answer, and returns whether it was the session's last. @param {string} name @param {boolean} isRight */
export function countInSession(name, isRight) {
  const session = todaysSession();
  if (!session || !questionsLeft(session)) return false;
  const [asked, right] = [[...session.asked, name], session.right + Number(isRight)];
  progress.note('plan', 'exam', {session: {...session, asked, right}});
  return asked.length === session.of;
}

/** The line at the top of the page, and the label of the button that starts a session. Either can be empty.
 * @param {Kind[]} kinds @param {Kind} present @param {boolean} isInSession @param {import('../../core/i18n.js').I18n} i18n */
export function advice(kinds, present, isInSession, i18n) {
  const {t} = i18n;
  const [session, count] = [todaysSession(), newSession(kinds).of];
  const left = questionsLeft(session);
  if (session) {
    const params = {...session, answered: session.asked.length};
    const offer = left ? !isInSession && t('practice.session.resume') : count && t('practice.session.more', {count});
    return {sentence: t(left ? 'practice.session.progress' : 'practice.session.done', params), offer: offer || ''};
  }
  const offer = t('practice.session.start', {count});
  if (hasExam()) return {sentence: '', offer};
  const due = dueSkills(kinds);
  // A line that appeared after the first answer would move the verdict, and say only what the page shows.
  if (due.every(kind => kind === present && skillOf(kind.name).day === today())) return {sentence: '', offer: ''};
  const rule = due[0].rules.find(({name}) => name in skillOf(due[0].name).suspected);
  const params = {title: due[0].title[i18n.lang()], rule: rule?.title[i18n.lang()] ?? ''};
  return {sentence: t(rule ? 'practice.now.mistake' : 'practice.now', params), offer};
}

/** The label of the button that opens the plan. @param {import('../../core/i18n.js').I18n} i18n */
export function examLabel({t}) {
  const count = storedPlan().exam - today();
  return t(`practice.exam.${count < 0 ? 'none' : (['today', 'tomorrow'][count] ?? 'later')}`, {count});
}
