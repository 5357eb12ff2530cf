/**
 * A living picture of a room: the room's own stage and caption, on a connection that only watches.
 * When the room stands still, its last stretch is played again, so that there is always something to see.
 */

import {BASE} from '../../core/base.js';
import {Actions} from '../../core/actions.js';
import {Connection} from '../../core/connection.js';
import {Lenses} from '../lenses.js';
import {teachWords} from '../../core/words.js';
import {Narrator} from '../narrator/narrator.js';
import {Asking} from '../asking.js';
import {Caption} from '../caption.js';
import {makeContext} from '../recording.js';
import {Stage} from '../stage/stage.js';

/** How much of the past is played again, at most, in virtual microseconds. */
const AGAIN = 900_000;

/** @param {string} room @param {import('../../types.js').Ctx['i18n']} i18n @param {Lenses} lenses @param {string} token of whoever drives
 * @param {string[]} services those that are shown, none for all @param {() => string} [wanted] the private branch to join */
export function watch(room, i18n, lenses = new Lenses(), token = '', services = [], wanted = undefined) {
  const ctx = makeContext(i18n, lenses);
  const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
  ctx.connection = new Connection({
    url: `${scheme}//${location.host}${BASE}/ws/rooms/${room}`,
    store: ctx.store,
    token: () => token,
    lang: () => i18n.lang(),
    services,
    wanted,
  });
  ctx.actions = new Actions(ctx, []);
  teachWords(ctx);
  return ctx;
}

/** @param {import('../../types.js').Ctx} ctx @param {{stage: HTMLElement, caption: HTMLElement, text: HTMLElement}} roots `text` is for screen readers
 * @param {() => void} shown called when there is a picture
 * @param {string} [service] of the room's, the one to show: the first, where there is no such */
export function mountLive(ctx, roots, shown, service = '') {
  let mounted = false;
  ctx.store.subscribe(what => {
    if (what !== 'snapshot' || mounted) return;
    mounted = true;
    ctx.lenses.describe(ctx.store.services);
    ctx.lens = ctx.lenses.of(service);
    const stage = new Stage(roots.stage, ctx);
    ctx.playhead.addView(stage);
    const caption = new Caption(roots.caption, ctx, new Narrator(ctx));
    ctx.playhead.addView(caption);
    roots.text.replaceChildren(stage.board.textApart());
    new Asking(roots.stage, ctx.i18n, () => [{stage, words: caption.plain.textContent}]);
    shown();
  });
  ctx.playhead.addView(replay(ctx));
  ctx.connection.open();
}

/** Watches for a room that stands still, and plays its last stretch over and over. @param {import('../../types.js').Ctx} ctx */
function replay(ctx) {
  const {playhead, store} = ctx;
  return {
    everyFrame: true,
    draw() {
      const standing = !store.transport.playing && store.now > 0;
      if (standing && playhead.following) again(playhead, store);
      else if (standing && playhead.shown.seq >= store.head) setTimeout(() => again(playhead, store), 1200);
      else if (!standing && !playhead.following) playhead.follow();
    },
  };
}

/** @param {import('../../types.js').Ctx['playhead']} playhead @param {import('../../types.js').Ctx['store']} store */
async function again(playhead, store) {
  if (store.transport.playing || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  const time = Math.max(store.oldestTime(), store.now - AGAIN);
  await playhead.seek({time});
  await new Promise(requestAnimationFrame); // until that is shown, there is nothing ahead to play
  playhead.localSpeed = 0.02;
  playhead.play();
}
