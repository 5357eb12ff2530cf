/** The card that begins a review. It brings its own texts and styles, and is hidden while nothing is due. */

import {fetchJson} from '../../core/api.js';
import {h} from '../../core/dom.js';
import {tryStyles} from '../../core/styles.js';
import {duePredictions, judgeStoredAnswer, unjudged} from '../progress/guesses.js';
import {MAX_PREDICTIONS, PRACTICE_ADDRESS, addressOf, fetchAskable, practiceToday} from './sequence.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Askable} from '../progress/guesses.js' */

/** @param {number} count of the predictions that are due @param {I18n} i18n @returns {string} '' if nothing is due */
function sentence(count, {t}) {
  const {daysToExam, skills} = practiceToday();
  if (count > MAX_PREDICTIONS) return t('review.first', {count: MAX_PREDICTIONS, of: count});
  if (count) return t(daysToExam ? 'review.both.exam' : skills ? 'review.both' : 'review.guesses', {count, skills});
  if (daysToExam) return t('review.exam', {count: daysToExam});
  return skills ? t('review.skills', {count: skills}) : '';
}

/** Looks up the answers that an earlier release stored, lesson by lesson, until a review is full. @param {Askable} askable */
async function judgeStoredAnswers(askable) {
  const open = unjudged(askable);
  for (const name of new Set(open.map(it => it.name))) {
    if (duePredictions(askable).length >= MAX_PREDICTIONS) return;
    const lesson = await fetchJson(`/api/lessons/${name}`).catch(() => null);
    if (!lesson) continue; // the next visit tries again
    for (const prediction of open.filter(it => it.name === name)) judgeStoredAnswer(prediction, lesson.steps);
  }
}

/** @param {I18n} i18n @param {{needsPredictions?: boolean}} [how] on the page that asks the skills itself
 * @returns {Promise<HTMLElement>} */
export async function reviewCard(i18n, {needsPredictions = false} = {}) {
  const [askable] = await Promise.all([fetchAskable(), i18n.more('review'), tryStyles('review')]);
  const card = h('a', {class: 'card review-card'});
  const draw = () => {
    const all = duePredictions(askable);
    const due = all.slice(0, MAX_PREDICTIONS);
    const text = needsPredictions && !due.length ? '' : sentence(all.length, i18n);
    card.hidden = !text;
    card.setAttribute('href', due.length ? addressOf(due[0], {number: 1, of: due.length}) : PRACTICE_ADDRESS);
    card.replaceChildren(
      h('span', {}, [h('b', {}, [i18n.t('review.title')]), ' ', text]),
      h('span', {'aria-hidden': 'true'}, ['→']),
    );
  };
  draw();
  i18n.subscribe(draw);
  addEventListener('pageshow', draw);
  document.addEventListener('visibilitychange', draw); // a phone keeps the tab open overnight
  judgeStoredAnswers(askable).then(draw);
  return card;
}
