/** The comparison: questions that lead to one protocol, and the same formulas for another n. */

import {Ask} from './ask.js';
import {Maps} from '../../check/map/maps.js';
import {queryAll, byId, startPage} from '../../pages/page.js';
import {startFolds} from '../../pages/unfold.js';

/** How many of n must answer, as `Costs.answers` says. @type {Record<string, (n: number) => number>} */
const ANSWERS = {
  all: n => n,
  majority: n => Math.floor(n / 2) + 1,
  honest: n => Math.floor((n + Math.floor((n - 1) / 3)) / 2) + 1,
};

/** @param {number} n */
function reckon(n) {
  byId('n-is').textContent = String(n);
  for (const el of queryAll('[data-times]')) {
    const {times, less, plus, power, each} = el.dataset;
    el.textContent = String(
      Number(times) * (each === '1' ? n : 1) * (n - Number(less)) ** Number(power ?? 1) + Number(plus),
    );
  }
  for (const el of queryAll('[data-quorum]')) el.textContent = String(ANSWERS[el.dataset.quorum ?? 'majority'](n));
  for (const el of queryAll('[data-share]')) el.textContent = String(Math.floor((n - 1) / Number(el.dataset.share)));
}

const slider = /** @type {HTMLInputElement} */ (byId('n'));
slider.addEventListener('input', () => reckon(slider.valueAsNumber));
/** @type {Ask|null} */
let ask = null;
/** @type {Maps|null} */
let maps = null;
startPage(({i18n, playhead}) => {
  ask ??= new Ask(i18n);
  maps ??= new Maps(byId('maps'), i18n);
  playhead.changed = what => {
    for (const player of [ask?.player, maps?.walk]) player?.ctx?.playhead.changed(what);
  };
  ask.draw();
  maps.draw();
});
startFolds();
