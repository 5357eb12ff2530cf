/** A lesson's last screen: the line to remember, what was skipped or left out by the path, and the practice that fits. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {isTaught} from '../progress/taught.js';
import {progress} from '../progress/store.js';
import {leaveForPractice} from '../review/onward.js';
import {linkAfter, stopAt} from './path.js';
import {isSolved} from './task.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Lesson} from './source.js' */
/** @typedef {import('../progress/taught.js').Teaching & {name: string}} Skill */

/** Divides the steps that a path leaves out: those that lead without a gap to an unsolved challenge, with the challenge
 * itself, and the `others`. The task of a challenge may rely on the steps before it.
 * @param {Lesson} lesson @param {string[]} without */
export function leftOut({name, steps}, without) {
  const end = steps.findIndex(({id, challenge}) => challenge && without.includes(id) && !isSolved(name, id));
  const start = steps.findLastIndex(({id}, i) => i < end && !without.includes(id)) + 1;
  const toChallenge = steps.slice(start, end + 1).map(({id}) => id);
  return {toChallenge, others: without.filter(id => !toChallenge.includes(id))};
}

/** @param {Lesson} lesson @param {string[]} without @param {I18n} i18n */
function leftOutLinks(lesson, without, {t}) {
  const {toChallenge, others} = leftOut(lesson, without);
  const count = toChallenge.length - 1;
  const label = count ? t('lesson.path.challenge', {count}) : t('lesson.challenge');
  return [
    toChallenge.length ? html`<a class="button" id="to-challenge" href="#${toChallenge[0]}">${label}</a>` : nothing,
    others.length
      ? html`<a class="button" id="left-out" href="#${others[0]}">${t('lesson.path.more', {count: others.length})}</a>`
      : nothing,
  ];
}

/** Of several skills that have been taught, one that is still untried. @param {Lesson} lesson @param {Skill[]} skills @param {I18n} i18n */
function practiceLink(lesson, skills, {t}) {
  const taught = skills.filter(isTaught);
  const skill = taught.find(({name}) => !progress.of('skill', name).answered) ?? taught.at(0);
  if (!skill) return nothing;
  const leave = () => leaveForPractice(linkAfter(lesson.name, lesson.after, false).href);
  return html`<a class="button" id="practise" href="${BASE}/practice/${skill.name}" @click=${leave}>${t('lessons.practise')}</a>`;
}

/** The path's optional lesson, or else the page on which one can go on playing. @param {Lesson} lesson @param {I18n} i18n */
function aside(lesson, i18n) {
  const {t} = i18n;
  const stop = stopAt(lesson.name);
  const {play} = document.body.dataset;
  if (stop?.optional)
    return html`<span class="l-aside"><span>${t('lessons.path.optional')}<a id="optional" href="${BASE}/lessons/${stop.optional.lesson}?path=${stop.path}">${stop.optional.title[i18n.lang()]}</a></span></span>`;
  if (!play) return nothing;
  return html`<span class="l-aside"><span>${t('lesson.beside')} <a href="${BASE}/${play}">${t(`pages.text.${play.split('#')[0]}`)}</a></span></span>`;
}

/** @param {Lesson} lesson @param {number[]} skipped indices of steps @param {I18n} i18n */
function skippedLink({steps}, skipped, {t}) {
  if (!skipped.length) return nothing;
  return html`<a class="button" id="skipped" href="#${steps[skipped[0]].id}">${t('lesson.unread.go', {count: skipped.length})}</a>`;
}

/** @param {import('./navigation.js').Navigation} navigation @param {I18n} i18n */
export function drawEnding({lesson, without, skipped}, i18n) {
  const {t} = i18n;
  const {remember, skills = []} = JSON.parse(document.body.dataset.ending ?? '{}');
  const params = {title: lesson.title[i18n.lang()], count: skipped.length};
  const line = remember?.[i18n.lang()] ?? t(skipped.length ? 'lesson.unread' : 'lesson.ending', params);
  return html`<p class="l-caption" data-caption>${remember ? html`<b>${t('lesson.remember')}</b>${i18n.gap}` : nothing}${line}</p>
    <p class="l-buttons">${skippedLink(lesson, skipped, i18n)}${practiceLink(lesson, skills, i18n)}${leftOutLinks(lesson, without, i18n)}${aside(lesson, i18n)}</p>`;
}
