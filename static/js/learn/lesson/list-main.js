/** The course's contents: how far one has come in each lesson, and taking that along. */

import {saveFile} from '../../core/savefile.js';
import {BASE} from '../../core/base.js';
import {drawStills} from '../../figure/stills/small.js';
import {pickedFile, readOwnFile} from '../../core/textfile.js';
import {Bring} from './bring.js';
import {drawPath, pathOf} from './path-card.js';
import {leavePath} from './path.js';
import {isSolved} from './task.js';
import {loadProgress, progressAsFile} from '../progress/file.js';
import {challengeToContinue} from '../progress/games.js';
import {currentPlace, isPassed} from '../progress/paths.js';
import {progress} from '../progress/store.js';
import {warnOfLoss} from '../progress/warning.js';
import {queryAll, byId, startPage} from '../../pages/page.js';
import {startFolds} from '../../pages/unfold.js';
import {countSolved} from '../workbench/labs.js';

/** More than a browser stores, in any encoding. */
const MAX_FILE_MB = 50;

/** @type {any} */
let i18n;
let said = '';
/** What *Forget it* has removed, until the page is left. @type {import('../progress/released.js').Entries|null} */
let forgotten = null;
/** @type {Bring|null} */
let bring = null;

/** A lesson may have gained a challenge since the others were solved. @param {string} lesson @param {string[]} ids */
function challengesText(lesson, ids) {
  const solved = ids.filter(id => isSolved(lesson, id)).length;
  if (solved === ids.length) return i18n.t('lessons.state.solved');
  return solved ? i18n.t('lessons.state.solved-some', {solved, of: ids.length}) : '';
}

/** @param {HTMLElement} el */
function drawOne(el) {
  const {lesson = '', steps = '', challenges = ''} = el.dataset;
  const names = steps.split(' ');
  const mine = progress.of('lesson', lesson);
  const begun = Boolean(mine.at);
  const at = Math.max(0, names.indexOf(mine.at));
  const met = challengesText(lesson, challenges.split(' ').filter(Boolean));
  const words = !begun
    ? i18n.t('lessons.state.new')
    : mine.done
      ? i18n.t('lessons.state.done')
      : i18n.t('lessons.state.begun', {at: at + 1, of: names.length});
  el.classList.toggle('done', mine.done);
  /** @type {HTMLElement} */ (el.querySelector('.le-state')).style.setProperty(
    '--part',
    begun ? String(Math.min(1, (mine.far + 1 - mine.unread.length) / names.length)) : '0',
  );
  /** @type {HTMLElement} */ (el.querySelector('.le-word')).textContent = words + (met && mine.done ? ` · ${met}` : '');
  const link = /** @type {HTMLAnchorElement} */ (el.querySelector('h3 a'));
  link.href = `${BASE}/lessons/${lesson}${begun && !mine.done && at ? `#${mine.at}` : ''}`;
}

/** @param {HTMLElement} el */
function drawLab(el) {
  const {lab = '', steps = ''} = el.dataset;
  const of = steps.split(' ').length,
    done = countSolved({name: lab, steps: steps.split(' ')});
  el.classList.toggle('done', done === of);
  /** @type {HTMLElement} */ (el.querySelector('.le-state')).style.setProperty('--part', String(done / of));
  /** @type {HTMLElement} */ (el.querySelector('.le-word')).textContent = i18n.t(
    done ? 'lessons.labs.solved' : 'lessons.state.new',
    {done, of},
  );
}

/** @param {HTMLElement} card of a game */
const challengesOf = card => (card.dataset.game ?? '').split(' ');

/** A game is won when all its challenges are solved. @param {HTMLElement} el */
function drawGame(el) {
  const met = challengesOf(el).map(id => progress.of('challenge', id).solved);
  const isBegun = met.includes(true) || progress.of('game', challengesOf(el)[0].split('/')[0]).path.length > 0;
  const isWon = met.every(Boolean);
  const key = isWon ? 'lessons.game.won' : isBegun ? 'paths.continue' : 'lessons.game.play';
  el.classList.toggle('done', isWon);
  const link = /** @type {HTMLAnchorElement} */ (el.querySelector('.le-go'));
  link.textContent = i18n.t(key);
  link.search = isWon && el.id === 'build' ? 'win' : ''; // the card of Break it always shows its wins
}

/** The main button continues the game that was just played, or else the learner's path.
 * Without a card for that, it is a link to the next lesson. */
function drawMainButton() {
  const place = currentPlace(Object.fromEntries(queryAll('[data-stops]').map(it => [it.dataset.path, pathOf(it)])));
  const onCard = document.querySelector(`.le-ways [data-path="${place?.name}"] .le-go`);
  const lesson = place?.isLatest ? undefined : lessonBesidePaths(!place);
  const link = /** @type {HTMLAnchorElement|undefined} */ (lesson?.querySelector('h3 a'));
  const next = /** @type {HTMLAnchorElement} */ (byId('continue'));
  next.hidden = !link && Boolean(onCard || !place);
  next.href = link?.getAttribute('href') ?? place?.href ?? '';
  /** @type {HTMLElement} */ (next.querySelector('b')).textContent =
    link?.textContent ?? place?.next?.title[/** @type {'en'} */ (i18n.lang())] ?? '';
  const game = queryAll('[data-game]').find(card => challengesOf(card).includes(challengeToContinue()));
  const main = game?.querySelector('.le-go') ?? (next.hidden ? onCard : next);
  for (const button of queryAll('.le-go, #continue')) button.classList.toggle('primary', button === main);
}

/** The first lesson that was begun, and neither finished nor passed on a path. @param {boolean} orNew else a new one */
function lessonBesidePaths(orNew) {
  const stops = queryAll('[data-stops]').flatMap(pathOf);
  const passed = stops.filter(isPassed).map(stop => stop.lesson);
  const left = queryAll('[data-lesson]:not(.done)').filter(el => !passed.includes(el.dataset.lesson ?? ''));
  return left.find(el => progress.of('lesson', el.dataset.lesson ?? '').at) ?? (orNew ? left.at(0) : undefined);
}

/** @param {ParentNode} within @param {string} selector */
const countDone = (within, selector) => ({
  done: within.querySelectorAll(`${selector}.done`).length,
  of: within.querySelectorAll(selector).length,
});

/** @param {HTMLElement} el */
function drawPart(el) {
  const text = i18n.t('lessons.part.done', countDone(el, '[data-lesson]'));
  /** @type {HTMLElement} */ (el.querySelector('.le-left')).textContent = text;
}

function drawSum() {
  const [lessons, games] = ['[data-lesson]', '[data-game]'].map(selector => countDone(document, selector));
  const won = games.of ? i18n.t('lessons.progress.games', games) + i18n.gap : '';
  byId('sum').textContent = won + i18n.t('lessons.progress.text', lessons);
  const bar = /** @type {HTMLProgressElement} */ (byId('bar'));
  bar.max = Math.max(1, lessons.of + games.of);
  bar.value = lessons.done + games.done;
}

function draw() {
  queryAll('[data-lab]').forEach(drawLab);
  queryAll('[data-lesson]').forEach(drawOne);
  for (const card of queryAll('[data-stops]')) drawPath(card, i18n);
  queryAll('[data-part]').forEach(drawPart);
  queryAll('[data-game]').forEach(drawGame);
  drawMainButton();
  drawSum();
  byId('said').textContent = said;
  byId('forget').textContent = i18n.t(forgotten ? 'lessons.progress.undo' : 'lessons.progress.forget');
  warnOfLoss(byId('loss'), i18n);
  bring?.draw();
}

function save() {
  saveFile(new Blob([progressAsFile()], {type: 'application/json'}), 'quorumscope-progress.json');
}

function forgetOrUndo() {
  const entries = progress.entries();
  if (forgotten) progress.add(forgotten);
  else progress.forget();
  forgotten = forgotten ? null : entries;
  said = i18n.t(forgotten ? 'lessons.progress.forgotten' : 'lessons.progress.restored');
  draw();
}

/** @param {ReturnType<typeof progress['add']>} loaded */
function loadedText({kinds, skipped}) {
  const counted = (/** @type {string} */ kind) =>
    i18n.t(`lessons.progress.has.${kind}`, {count: kinds.filter(it => it === kind).length});
  const unsaved = progress.countUnsaved();
  const sentences = [];
  if (kinds.length) sentences.push(i18n.t('lessons.progress.loaded', {what: [...new Set(kinds)].map(counted)}));
  if (skipped) sentences.push(i18n.t('lessons.progress.skipped', {count: skipped}));
  if (unsaved) sentences.push(i18n.t('lessons.progress.unsaved', {count: unsaved}));
  return sentences.join(i18n.gap);
}

/** @param {File} file @returns {Promise<string>} what came of it */
async function loadFile(file) {
  if (file.size > MAX_FILE_MB * 1_000_000) return i18n.t('lessons.progress.large', {limit: MAX_FILE_MB});
  const loaded = loadProgress(await readOwnFile(file));
  if (typeof loaded === 'string') return i18n.t(`lessons.progress.${loaded}`);
  if (loaded.kinds.length) forgotten = null;
  return loadedText(loaded);
}

/** @param {Event} e */
async function load(e) {
  const file = pickedFile(e);
  if (!file) return;
  try {
    said = await loadFile(file);
  } catch (error) {
    said = /** @type {import('../../core/unreadable.js').Unreadable} */ (error).textIn(i18n);
  }
  draw();
}

startPage(ctx => {
  const first = !i18n;
  i18n = ctx.i18n;
  said = '';
  if (first) {
    drawStills();
    byId('export').addEventListener('click', save);
    byId('import').addEventListener('change', load);
    byId('forget').addEventListener('click', forgetOrUndo);
    for (const id of ['export', 'import', 'forget']) byId(id).removeAttribute('disabled');
    const place = document.getElementById('bring');
    bring = place && new Bring(place, i18n);
    addEventListener('pageshow', draw); // back from a lesson
    addEventListener('click', leavePath); // the links of a path name it again
  }
  draw();
  if (first) startFolds();
});
