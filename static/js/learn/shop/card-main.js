/** The card of *Break it*: what the visitor did to each protocol, and the ways on from there. */

import {homeAddress} from '../../core/base.js';
import {copy} from '../../core/clipboard.js';
import {orElse} from '../../core/keeping.js';
import {byId, enable, mountPage, queryAll} from '../../pages/page.js';
import {progress} from '../progress/store.js';
import {pageAddress} from './address.js';
import {pictureOf} from './picture.js';
import {finalsAt} from './record.js';
import {piecesOf} from './sentence.js';

/** @import {I18n} from '../../types.js' */

const tiles = queryAll('[data-round]');

/** @param {HTMLElement} tile */
const stepsOf = tile => (tile.dataset.challenges ?? '').split(' ');

/** @param {HTMLElement} tile */
const openStepsOf = tile => stepsOf(tile).filter(id => !progress.of('challenge', `${tile.dataset.round}/${id}`).solved);

/** @param {HTMLElement} tile */
const isDone = tile => !openStepsOf(tile).length;

/** @param {HTMLElement} tile @param {string} selector */
const partOf = (tile, selector) => /** @type {HTMLAnchorElement} */ (tile.querySelector(selector));

/** The first of them shows best what the visitor did: a win, then a promise broken without the rule. @param {HTMLElement} tile */
function finalsOf(tile) {
  const {round: lesson = ''} = tile.dataset;
  const solved = stepsOf(tile).filter(step => !openStepsOf(tile).includes(step));
  const finals = solved.flatMap(step => finalsAt(lesson, step));
  return ['won', 'broken', 'held'].flatMap(kind => finals.filter(it => it.kind === kind));
}

/** The picture leads to the run that it shows. @param {HTMLElement} tile @param {I18n} i18n */
function drawTile(tile, i18n) {
  const {round: lesson = '', opening = '', earlier = ''} = tile.dataset;
  const finals = finalsOf(tile),
    [final] = finals,
    broken = finals.find(it => it.struck),
    earlierRun = progress.of('run', earlier).address;
  const start = {lesson, step: openStepsOf(tile)[0] ?? stepsOf(tile)[0], moves: [], struck: false};
  // The scene may come from a damaged file.
  const won =
    final && orElse(() => pictureOf(final.scene, i18n, {stamp: {kind: final.kind, words: final.stamp}}), null);
  tile.classList.toggle('done', isDone(tile));
  partOf(tile, '.r-picture').replaceChildren(won ?? pictureOf(JSON.parse(opening), i18n));
  partOf(tile, '.r-picture').href = pageAddress({...start, ...final});
  partOf(tile, '.r-play').href = pageAddress(start);
  partOf(tile, '.r-play').textContent = i18n.t(isDone(tile) ? 'rounds.again' : 'rounds.play');
  partOf(tile, '.r-struck').hidden = !broken;
  partOf(tile, '.r-struck').href = pageAddress(broken ?? start);
  partOf(tile, '.r-struck').textContent = i18n.t('rounds.struck', {result: broken?.stamp?.[i18n.lang()] ?? ''});
  for (const line of tile.querySelectorAll('p'))
    if (line.dataset.t)
      line.replaceChildren(...piecesOf(i18n.t(line.dataset.t)).flatMap(it => [it, document.createElement('wbr')]));
  partOf(tile, '.r-run').hidden = !earlierRun;
  if (earlierRun) partOf(tile, '.r-run').href = earlierRun;
}

/** The main button leads to the first round that is left, and after the last round to *Build it*. @param {I18n} i18n */
function draw(i18n) {
  for (const tile of tiles) drawTile(tile, i18n);
  const done = tiles.filter(isDone).length,
    next = tiles.findIndex(tile => !isDone(tile)),
    hasFinished = isDone(tiles[tiles.length - 1]);
  const score = !done ? 'rounds.score.none' : next < 0 ? 'rounds.score.all' : 'rounds.score';
  byId('score').textContent = i18n.t(score, {done, of: tiles.length});
  const button = /** @type {HTMLAnchorElement} */ (byId('continue'));
  button.hidden = hasFinished;
  button.textContent = i18n.t(done ? 'rounds.continue' : 'rounds.begin', {number: next + 1});
  if (next >= 0) button.href = partOf(tiles[next], '.r-play').href;
  byId('build').classList.toggle('primary', hasFinished);
  byId('moral').hidden = !hasFinished;
}

/** The link leads to the front page, so that a friend begins with round 1. @param {I18n} i18n */
async function share(i18n) {
  const text = i18n.t('rounds.share.text'),
    url = `${homeAddress()}/?lang=${i18n.lang()}`;
  const copied = await copy(`${text}\n${url}`, null);
  byId('said').textContent = `${i18n.t(copied ? 'rounds.share.copied' : 'rounds.share.select')} ${text} ${url}`;
}

mountPage(({i18n}) => {
  byId('share').addEventListener('click', () => share(i18n));
  enable(byId('share'));
  addEventListener('pageshow', () => draw(i18n));
  return () => draw(i18n);
});
