/** The played scenes of a page: each is fetched when it comes near, and begins when it is seen. */

import {watch, whenNear} from '../../core/sight.js';

/** @typedef {import('./player.js').Player} Player */

const NEAR_PX = 400;

/** @param {Player[]} players @param {import('../../pages/page.js').PageCtx['playhead']} playhead the page's own, which hears of another theme or size */
export function showScenes(players, playhead) {
  for (const player of players) {
    whenNear(player.root, NEAR_PX, () => player.load().catch(() => {})); // the words stand without it
    watch(player.root, {threshold: 0.55}, seen => player.see(seen));
  }
  playhead.changed = what => players.forEach(player => player.ctx?.playhead.changed(what));
}

/** In the page's language. @param {Pick<Player, 'speak'|'ctx'>[]} players */
export function speakScenes(players) {
  for (const player of players) {
    player.speak();
    player.ctx?.playhead.changed({all: true, lang: true});
  }
}
