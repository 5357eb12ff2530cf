/** Links to runs play in a dialog, and those of corrections below their text, so that readers keep their place (templates/_play.html). */

import {openDialog} from '../../core/dialog.js';
import {attempt, byId, queryAll} from '../../pages/page.js';
import {toggleRun} from '../../pages/run-frame.js';

/** @typedef {import('../../core/i18n.js').I18n} I18n */
/** @typedef {import('./prediction.js').Asked} Asked */

const dialog = /** @type {HTMLDialogElement} */ (byId('run'));
/** @type {import('./excerpt-player.js').ExcerptPlayer|undefined} */
let player;

/** The previous run stays hidden until this one has loaded. @param {DOMStringMap} run @param {I18n} i18n @param {Asked} [asked] */
async function play({play: name = '', untilMs, victim = ''}, i18n, asked) {
  byId('player').setAttribute('aria-busy', 'true');
  byId('prediction').hidden = !asked;
  const [{ExcerptPlayer}, {Prediction}] = await Promise.all([import('./excerpt-player.js'), import('./prediction.js')]);
  player ??= new ExcerptPlayer(byId('player'), i18n, [{name, title: {}}]);
  player.untilUs = untilMs ? Number(untilMs) * 1000 : Infinity;
  player.victim = victim;
  player.prediction = asked && new Prediction(byId('prediction'), asked, player);
  await player.prediction?.followReview();
  player.touched = true;
  player.isWanted = dialog.open;
  await player.load(name);
}

/** @param {HTMLElement} link @param {I18n} i18n @param {Asked} [asked] */
function openRun(link, i18n, asked) {
  byId('run-title').textContent = link.querySelector('.hidden')?.textContent ?? '';
  openDialog(dialog);
  attempt(() => play(link.dataset, i18n, asked), i18n);
}

/** @param {I18n} i18n */
function openPrediction(i18n) {
  const [rules] = queryAll('[data-prediction]');
  if (!rules) return;
  /** @type {Asked} */ const asked = JSON.parse(rules.dataset.prediction ?? '');
  openRun(queryAll(`#rule-${asked.rule} [data-play]`)[0], i18n, asked);
}

/** @param {HTMLElement} link @param {I18n} i18n */
function playOnClick(link, i18n) {
  link.setAttribute('aria-haspopup', 'dialog');
  link.addEventListener('click', event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    openRun(link, i18n);
  });
}

/** @param {import('../../pages/page.js').PageCtx} ctx */
export function mountRuns({i18n, playhead}) {
  for (const link of queryAll('[data-play]')) playOnClick(link, i18n);
  for (const link of /** @type {HTMLAnchorElement[]} */ (queryAll('[data-plays]'))) {
    link.setAttribute('aria-expanded', 'false');
    link.addEventListener('click', click => toggleRun(click, link, link));
  }
  dialog.addEventListener('close', () => player?.hold());
  playhead.changed = what => player?.ctx?.playhead.changed(what);
  if (location.hash === '#predict') openPrediction(i18n);
}
