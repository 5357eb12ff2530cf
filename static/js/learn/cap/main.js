/** CAP and BASE: the same clients, two stores on the same machines, and a network that breaks. */

import {watch} from '../../core/sight.js';
import {Hand} from './hand.js';
import {makeLedgerView} from './ledgerview.js';
import {Player} from '../../figure/player/player.js';
import {byId, mountPage} from '../../pages/page.js';
import {speakScenes} from '../../figure/player/scenes.js';

mountPage(({i18n, playhead}) => {
  const root = byId('played');
  const shown = new Player(root, i18n, JSON.parse(root.dataset.play ?? ''), makeLedgerView);
  const own = new Hand(byId('hand'), i18n);
  shown.load().catch(() => {}); // the words stand without it
  watch(/** @type {Element} */ (root.querySelector('.f-frame')), {threshold: 0.3}, seen => shown.see(seen));
  playhead.changed = what => [shown, own].forEach(drawn => drawn.ctx?.playhead.changed(what));
  return () => speakScenes([shown, own]);
});
