/** What a class can be about (templates/_lti.html): found by its title, or by the link of one's own plan or lesson. */

import {attempt, byId, queryAll} from '../../pages/page.js';
import {knownLessons, load as loadLesson} from '../../learn/lesson/own.js';
import {load as loadPlan, knownPlans} from '../plans/storage.js';
import {h} from '../../core/dom.js';

/** In both languages, or in one. @typedef {Record<string, string>} Title */

const LESSON = /\/lessons\/([\w-]+)/;
const PLAN = /\/plan#([\w-]+)/;

/** @param {Title} title @param {Record<string, string>} what is chosen with it @param {string} lang */
export function offerOwn(title, what, lang) {
  const {en = title.zh, zh = title.en} = title;
  const words = h('span', {'data-en': en, 'data-zh': zh}, [lang === 'zh' ? zh : en]);
  const button = h('button', {class: 'button'}, [words, ' →']);
  Object.assign(button.dataset, what);
  byId('own').prepend(h('li', {}, [button]));
  return button;
}

/** What this browser knows of: nothing, where it is in another page's frame. @param {string} lang */
function offerKnown(lang) {
  for (const {name, title} of knownLessons().reverse())
    offerOwn(title, {lesson: name, title: JSON.stringify(title)}, lang);
  for (const {key, title} of knownPlans().reverse()) offerOwn(title, {key}, lang);
}

/** Offers what the link leads to. @param {string} text @param {string} lang @returns {Promise<string>} its title; without a link, the text */
async function offerLinkedLesson(text, lang) {
  const lesson = LESSON.exec(text)?.[1],
    key = PLAN.exec(text)?.[1];
  if (!lesson && !key) return text;
  const offered = queryAll('div > .j-lessons button').find(({dataset}) =>
    key ? dataset.key === key : dataset.lesson === lesson,
  );
  if (offered) return offered.querySelector('span')?.textContent ?? '';
  const {title} = key ? await loadPlan(key) : await loadLesson(lesson ?? '');
  return (
    offerOwn(title, key ? {key} : {lesson: lesson ?? '', title: JSON.stringify(title)}, lang).querySelector('span')
      ?.textContent ?? ''
  );
}

/** Only what has these words in its title, in either language; what has none of them left is not shown. @param {string} text */
function show(text) {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  for (const item of queryAll('div > .j-lessons li')) {
    const {en, zh} = /** @type {HTMLElement} */ (item.querySelector('[data-en]')).dataset;
    item.hidden = !words.every(word => `${en} ${zh}`.toLowerCase().includes(word));
  }
  const lists = queryAll('div:has(> .j-lessons)');
  for (const list of lists) list.hidden = !list.querySelector('li:not([hidden])');
  byId('nothing').hidden = lists.some(list => !list.hidden);
}

/** @param {import('../../types.js').Ctx['i18n']} i18n */
export function mountOffer(i18n) {
  const find = /** @type {HTMLInputElement} */ (byId('find'));
  const showFound = async () => show(await offerLinkedLesson(find.value, i18n.lang()));
  offerKnown(i18n.lang());
  show('');
  find.addEventListener('input', () => attempt(showFound, i18n));
  find.addEventListener('keydown', e => e.key === 'Enter' && e.preventDefault()); // which would choose the first
}
