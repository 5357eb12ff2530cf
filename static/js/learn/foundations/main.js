/** Foundations of the course: scenes that are played, and scenes that one reckons with. */

import {measuredLoad, answersByClient} from './counted.js';
import {Disks} from './disks.js';
import {Apples, Pigeons} from './holes.js';
import {Nines} from './nines.js';
import {Outcomes} from './outcomes.js';
import {Player} from '../../figure/player/player.js';
import {Scale} from './scale.js';
import {Scaling} from './scaling.js';
import {showScenes, speakScenes} from '../../figure/player/scenes.js';
import {mountPage, queryAll} from '../../pages/page.js';

/** @type {Record<string, typeof import('./parts.js').Sketch>} */
const SKETCHES = {scale: Scale, pigeons: Pigeons, apples: Apples, disks: Disks, nines: Nines, scaling: Scaling};

/** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n */
function playerOf(root, i18n) {
  const choices = JSON.parse(root.dataset.play ?? '');
  const {facts} = root.dataset;
  return facts === 'outcomes'
    ? new Outcomes(root, i18n, choices)
    : new Player(root, i18n, choices, facts === 'measures' ? measuredLoad : answersByClient);
}

mountPage(({i18n, playhead}) => {
  const sketches = queryAll('[data-sketch]').map(root => new SKETCHES[root.dataset.sketch ?? ''](root, i18n));
  const players = queryAll('[data-play]').map(root => playerOf(root, i18n));
  showScenes(players, playhead);
  return () => {
    for (const sketch of sketches) sketch.draw();
    speakScenes(players);
  };
});
