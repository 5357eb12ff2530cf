/** Leads a returning student to their courses, to their latest class, to today's review, and to their next lesson or game. */

import {fetchJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {deadlineText} from '../../core/dates.js';
import {h} from '../../core/dom.js';
import {tryStyles} from '../../core/styles.js';
import {challengeToContinue} from '../../learn/progress/games.js';
import {currentPlace} from '../../learn/progress/paths.js';
import {progress} from '../../learn/progress/store.js';
import {reviewCard} from '../../learn/review/card.js';
import {loadJoined, wordsOfJoined} from '../../pages/joined.js';

/** @typedef {import('../../core/i18n.js').I18n} I18n */
/** @typedef {Record<string, import('../../learn/progress/paths.js').Path>} Paths */
/** @typedef {import('../../pages/joined.js').JoinedClass} JoinedClass */
/** `open` counts the tasks to do, and `next` is the first date. @typedef {{title: string, url: string, open: number, next: number, live: string}} Course */

/** @param {string} href @param {string} title @param {string} text */
const card = (href, title, text) =>
  h('a', {class: 'card', href}, [
    h('span', {}, [h('b', {}, [title]), ' ', text]),
    h('span', {'aria-hidden': 'true'}, ['→']),
  ]);

/** @param {Course} course @param {I18n} i18n */
function courseCard({title, url, open, next, live}, i18n) {
  const key = live ? 'returning.live' : open ? 'returning.tasks' : 'returning.none';
  return card(url, title, i18n.t(key, {count: open, day: deadlineText(next, i18n)}));
}

/** @param {JoinedClass} joined @param {I18n} i18n */
function classCard(joined, i18n) {
  const {name, text} = wordsOfJoined(joined, i18n);
  return card(joined.url, name, text);
}

/** Whether the learner is in the middle of another lesson. @param {string} lesson */
const isElsewhere = lesson =>
  progress.names('lesson').some(it => it !== lesson && progress.of('lesson', it).at && !progress.of('lesson', it).done);

/** For a learner who is on no path, it leads to the contents. @param {Paths} paths @param {I18n} i18n */
function lessonCard(paths, i18n) {
  const place = currentPlace(paths);
  const title = i18n.t('returning.continue');
  if (place?.next && place.isBegun && (place.isLatest || !isElsewhere(place.next.lesson)))
    return card(place.href, title, place.next.title[i18n.lang()]);
  return card(`${BASE}/lessons`, title, i18n.t('returning.lessons'));
}

/** Each game's page knows where to go on. @param {I18n} i18n */
function gameCard(i18n) {
  const game = challengeToContinue().startsWith('build-it/') ? 'build-it' : 'break-it';
  return card(`${BASE}/lessons/${game}`, i18n.t('returning.continue'), i18n.t(`returning.${game}`));
}

const hasLessons = () => progress.names('lesson').some(name => progress.of('lesson', name).at);

/** @param {I18n} i18n @param {boolean} hasCourse @param {boolean} hasJoined a class */
export async function mountReturning(i18n, hasCourse, hasJoined) {
  const root = h('div', {class: 'h-returning'});
  /** @type {Course[]} */ let courses = [];
  /** @type {JoinedClass[]} */ let joined = [];
  /** @type {Paths} */ let paths = {};
  const draw = () => {
    const onward = [];
    if (challengeToContinue()) onward.push(gameCard(i18n));
    else if (hasLessons()) onward.push(lessonCard(paths, i18n));
    root.replaceChildren(
      ...courses.map(it => courseCard(it, i18n)),
      ...joined.map(it => classCard(it, i18n)),
      review,
      ...onward,
    );
  };
  const load = async () => {
    if (hasCourse) courses = await fetchJson('/api/courses').catch(() => courses);
    if (hasJoined) joined = (await loadJoined()).slice(0, 1);
    if (hasLessons()) paths = await fetchJson('/paths.json').catch(() => paths);
  };
  const [review] = await Promise.all([reviewCard(i18n), i18n.more('returning'), tryStyles('returning'), load()]);
  draw();
  const main = document.getElementById('content');
  main?.prepend(root);
  new ResizeObserver(() => main?.style.setProperty('--cards', `${root.offsetHeight}px`)).observe(root);
  i18n.subscribe(draw);
  addEventListener('pageshow', ({persisted}) => persisted && load().then(draw));
}
