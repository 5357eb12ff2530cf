/** How far the learner has come on a path (app/learn/lessons/paths.py). */

import {BASE} from '../../core/base.js';
import {progress} from './store.js';

/** `last` is the index of the last step that the path shows.
 * @typedef {{lesson: string, title: Record<'en'|'zh', string>, minutes: number, last: number, without: string[]}} Stop */
/** @typedef {Stop[]} Path */

/** Paths share lessons, so their progress alone cannot say which path is followed. @param {string} path @param {string} lesson */
export const rememberStop = (path, lesson) =>
  progress.note('latest', 'place', {path, lesson, challenge: '', at: Date.now()});

/** The name of the path that was followed last, or ''. */
export const latestPath = () => progress.of('latest', 'place').path;

/** @param {Stop} stop */
export function isPassed({lesson, last}) {
  const {done, far, unread} = progress.of('lesson', lesson);
  return done || (far >= last && !unread.some(index => index < last));
}

const isVisited = (/** @type {Stop} */ stop) => isPassed(stop) || Boolean(progress.of('lesson', stop.lesson).at);

/** `next` is the first open stop from the one that was visited last, so that skipped lessons come at the end.
 * @param {string} name @param {Path} stops */
export function placeOn(name, stops) {
  const latest = progress.of('latest', 'place');
  const from = stops.findIndex(it => latest.path === name && latest.lesson === it.lesson && isVisited(it));
  const left = stops.filter(stop => !isPassed(stop));
  const next = left.find(stop => stops.indexOf(stop) >= from) ?? left.at(0);
  const at = next ? progress.of('lesson', next.lesson).at : '';
  const hash = at && !next?.without.includes(at) ? `#${at}` : '';
  const href = `${BASE}/lessons/${(next ?? stops[0]).lesson}?path=${name}${hash}`;
  return {name, left, next, href, isBegun: stops.some(isVisited), isLatest: from >= 0};
}

/** The place on the path that was followed last, or else on the short path, unless that is finished too.
 * @param {Record<string, Path>} paths */
export function currentPlace(paths) {
  const places = Object.entries(paths).map(([name, path]) => placeOn(name, path));
  const open = places.filter(it => it.next);
  return open.find(it => it.isLatest) ?? open.find(it => it.name === 'short');
}
