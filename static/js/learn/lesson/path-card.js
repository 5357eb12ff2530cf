/** A path on a page of contents: its button, what is left, and a tick for each lesson that is passed. */

import {isPassed, placeOn} from '../progress/paths.js';

/** @param {HTMLElement} card @returns {import('../progress/paths.js').Path} */
export const pathOf = card => JSON.parse(card.dataset.stops ?? '[]');

/** @param {HTMLElement} card @param {import('../../core/i18n.js').I18n} i18n @param {ParentNode} list has the lessons' links */
export function drawPath(card, i18n, list = card) {
  const path = pathOf(card);
  for (const stop of path) list.querySelector(`[data-stop="${stop.lesson}"]`)?.classList.toggle('done', isPassed(stop));
  const {left, next, href, isBegun} = placeOn(card.dataset.path ?? '', path);
  const minutes = Math.round(left.reduce((sum, stop) => sum + stop.minutes, 0));
  const homework = next ? undefined : card.dataset.homework;
  const [open, finished] = [isBegun ? 'continue' : 'begin', homework ? 'homework' : 'again'];
  const state = next ? open : finished;
  const go = /** @type {HTMLAnchorElement} */ (card.querySelector('.le-go'));
  go.href = homework ?? href;
  go.textContent = i18n.t(`paths.${state}`);
  const facts = {count: left.length, minutes, title: next?.title[i18n.lang()]};
  /** @type {HTMLElement} */ (card.querySelector('.le-left')).textContent = i18n.t(`paths.${state}.text`, facts);
}
