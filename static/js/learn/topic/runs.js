/** Links to runs play in a dialog, so that readers keep their place (templates/_play.html). */

import {openDialog} from '../../core/dialog.js';
import {attempt, byId, queryAll} from '../../pages/page.js';

/** @typedef {import('../../core/i18n.js').I18n} I18n */

const dialog = /** @type {HTMLDialogElement} */ (byId('run'));
/** @type {import('./excerpt-player.js').ExcerptPlayer|undefined} */
let player;

/** The previous run stays hidden until this one has loaded. @param {DOMStringMap} run @param {I18n} i18n */
async function play({play: name = '', untilMs}, i18n) {
  byId('player').setAttribute('aria-busy', 'true');
  const {ExcerptPlayer} = await import('./excerpt-player.js');
  player ??= new ExcerptPlayer(byId('player'), i18n, [{name, title: {}}]);
  player.untilUs = untilMs ? Number(untilMs) * 1000 : Infinity;
  player.touched = true;
  player.isWanted = dialog.open;
  await player.load(name);
}

/** @param {HTMLElement} link @param {I18n} i18n */
function playOnClick(link, i18n) {
  link.setAttribute('aria-haspopup', 'dialog');
  link.addEventListener('click', event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    byId('run-title').textContent = link.querySelector('.hidden')?.textContent ?? '';
    byId('run-text').textContent = link.closest('.tp-without')?.querySelector('[data-en]')?.textContent ?? '';
    openDialog(dialog);
    attempt(() => play(link.dataset, i18n), i18n);
  });
}

/** @param {import('../../pages/page.js').PageCtx} ctx */
export function mountRuns({i18n, playhead}) {
  for (const link of queryAll('[data-play]')) playOnClick(link, i18n);
  dialog.addEventListener('close', () => player?.hold());
  playhead.changed = what => player?.ctx?.playhead.changed(what);
}
