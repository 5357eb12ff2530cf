/** Joining a class: a code, a nickname, and a seat that this browser keeps. */

import {announce} from '../core/announcer.js';
import {fetchJson, postJson, sentenceOf} from '../core/api.js';
import {leaveFor} from '../core/leaving.js';
import {queryAll, byId, startPage} from '../pages/page.js';
import {checkRequiredOnSubmit} from './required.js';

const form = /** @type {HTMLFormElement} */ (byId('join'));
const name = /** @type {HTMLInputElement} */ (byId('name'));
const code = /** @type {HTMLInputElement|null} */ (document.getElementById('code'));
/** A class's code has one character less. */
const COURSE_CODE_LENGTH = 7;

/** A course knows its students, and its own page asks a newcomer for a real name. */
const isCourseCode = () => code?.value.replace(/\s/g, '').length === COURSE_CODE_LENGTH;
const showNickname = () => document.querySelector('.j-name')?.toggleAttribute('hidden', isCourseCode());

/** @param {string[]} words */
const randomWord = words => words[Math.floor(Math.random() * words.length)];

/** A nickname in the page's language. @param {import('../types.js').Ctx['i18n']} i18n */
const inventNickname = i18n =>
  [randomWord(i18n.t('class.nick.first').split(' ')), randomWord(i18n.t('class.nick.second').split(' '))].join(
    i18n.lang() === 'zh' ? '' : ' ',
  );

/** A seat is a cookie: a browser that takes none would be sent back here from the class. */
function takesCookies() {
  byId('cookies').hidden = navigator.cookieEnabled;
  return navigator.cookieEnabled;
}

/** Whoever has the name may be this student on another device. @param {string} sentence */
function sayNameIsTaken(sentence) {
  byId('taken-name').textContent = sentence;
  byId('taken').hidden = false;
  byId('taken').scrollIntoView({block: 'nearest'});
}

/** @param {any} error @param {import('../types.js').Ctx['i18n']} i18n */
function sayProblem(error, i18n) {
  byId('problem').textContent = sentenceOf(error, i18n, 'join.unreachable');
  byId('problem').scrollIntoView({block: 'nearest'});
}

/** @param {import('../types.js').Ctx['i18n']} i18n @param {boolean} unique a name that is taken makes no second seat */
async function join(i18n, unique) {
  if (!takesCookies()) return;
  byId('taken').hidden = true;
  byId('problem').textContent = '';
  const body = {
    code: code?.value ?? '',
    id: form.dataset.id ?? '',
    name: name.value,
    lang: i18n.lang(),
    unique,
  };
  const button = /** @type {HTMLButtonElement} */ (byId('enter'));
  if (button.ariaDisabled) return;
  button.ariaDisabled = 'true';
  try {
    const joining = isCourseCode() ? postJson('/api/join/course', {code: body.code}) : postJson('/api/join', body);
    await leaveFor((await joining).url);
  } catch (error) {
    const refused = /** @type {any} */ (error);
    if (refused.code === 'class-name-taken') sayNameIsTaken(refused.message);
    else sayProblem(refused, i18n);
  }
  button.ariaDisabled = null;
}

/** A class on a lesson: whoever opens it leads it. @param {string} lesson @param {import('../types.js').Ctx['i18n']} i18n */
async function openClassOnLesson(lesson, i18n) {
  if (!takesCookies()) return byId('cookies').scrollIntoView({block: 'center'});
  try {
    const {url, token} = await fetchJson('/api/classes', {method: 'POST', body: JSON.stringify({lesson})});
    location.href = `${url}/lead#lead=${encodeURIComponent(token)}`;
  } catch (error) {
    sayProblem(error, i18n);
  }
}

/** What a class can be about; lessons that visitors have brought are in no list but this browser's.
 * @param {HTMLElement} list @param {import('../types.js').Ctx['i18n']} i18n */
async function offer(list, i18n) {
  const {knownLessons: known} = await import('../learn/lesson/own.js');
  const lessons = await fetchJson('/api/classes/lessons').catch(() => []);
  const buttons = [...known(), ...lessons].map(({name: lesson, title}) => {
    const button = Object.assign(document.createElement('button'), {type: 'button', className: 'button'});
    const words = document.createElement('span');
    const [any] = Object.values(title);
    Object.assign(words.dataset, {en: title.en || any, zh: title.zh || any});
    words.textContent = words.dataset[i18n.lang()] ?? '';
    button.append(words, ' →');
    button.addEventListener('click', () => openClassOnLesson(lesson, i18n));
    const item = document.createElement('li');
    item.append(button);
    return item;
  });
  list.replaceChildren(...buttons);
}

/** The list is long, and most people come to join: it comes when it is opened. @param {import('../types.js').Ctx['i18n']} i18n */
function mountChoice(i18n) {
  const choice = /** @type {HTMLDetailsElement|null} */ (document.getElementById('choose'));
  const list = /** @type {HTMLElement|null} */ (document.querySelector('.j-lessons'));
  if (!choice || !list) return;
  choice.addEventListener('toggle', () => {
    if (choice.open && !list.childElementCount) offer(list, i18n);
  });
}

let suggested = '';
let listening = false;

startPage(ctx => {
  const {i18n} = ctx;
  if (name.value === suggested) name.value = suggested = inventNickname(i18n);
  if (listening) return;
  listening = true;
  checkRequiredOnSubmit();
  byId('another').addEventListener('click', () => {
    byId('taken').hidden = true;
    name.value = suggested = inventNickname(i18n);
    announce(suggested);
  });
  form.addEventListener('submit', e => {
    e.preventDefault();
    join(i18n, name.value !== suggested); // an invented nickname is taken only by chance
  });
  showNickname();
  form.addEventListener('input', () => {
    showNickname();
    byId('taken').hidden = true;
  });
  byId('namesake').addEventListener('click', () => join(i18n, false));
  takesCookies();
  mountChoice(i18n);
  if (byId('courses')) import('./student/courses.js').then(({offerCourses}) => offerCourses(byId('courses'), i18n));
  if (byId('joined')) import('./student/classes.js').then(({offerClasses}) => offerClasses(byId('joined'), i18n));
  for (const button of /** @type {HTMLButtonElement[]} */ (queryAll('button[disabled]'))) button.disabled = false; // from now on they answer
});
