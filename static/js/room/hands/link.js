/** Tells the experiment of a shared link from its first action, and then hands the cluster to the reader. The room has
 * replayed the whole journal, so the stories are cut from its past. */

import {unpackJournal} from '../../core/link.js';
import {endOf} from '../../figure/story/motion.js';
import {toWire} from '../../figure/story/reporter.js';
import {playerOf} from '../actions/common.js';
import {keepActions} from '../actions/action-log.js';
import {isSameTab, tabOnScreen, turnTo} from './tabs.js';
import {cutTelling, playTelling} from './telling.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Beat} from '../../figure/story/types.js' */
/** @import {LoggedAction} from '../actions/action-log.js' */

/** @param {Ctx} ctx @param {string} packed the link's actions */
export async function tellLink(ctx, packed) {
  const {store, i18n, showing, lenses} = ctx;
  const linked = tabOnScreen(ctx);
  try {
    /** @type {LoggedAction[]} */ const actions = JSON.parse(await unpackJournal(packed));
    const kept = actions.filter(({seq, tab}) => seq >= store.oldest && seq < store.head && lenses.made.has(tab[0]));
    await playerOf(ctx);
    await showing.fetch([...new Set([...linked.names, ...kept.map(({tab}) => tab[0])])]);
    const telling = await cutTelling(ctx, kept, {looksAhead: true});
    const beats = [...telling.keys()];
    const last = beats[beats.length - 1];
    keepActions(store, kept);
    await holdRoom(ctx, last);
    await turnTo(ctx, telling.get(beats[0]) ?? linked);
    if (kept.length < actions.length) ctx.actions.notice(i18n.t('hands.link.trimmed'));
    const onEnd = () => {
      if (isSameTab(showing, telling.get(last))) turnTo(ctx, linked);
      ctx.actions.notice(i18n.t('hands.link.yours'));
    };
    playTelling(ctx, telling, {onEnd});
    playAfterwards(ctx);
  } catch {
    turnTo(ctx, linked);
    ctx.actions.notice(i18n.t('hands.link.untold')); // a link can hold anything
  }
}

/** The room waits until the telling is over or left. @param {Ctx} ctx */
async function playAfterwards({playhead}) {
  await new Promise(resolve => playhead.addView({draw: () => playhead.following && resolve(null)}));
  if (!playhead.arrangement) await playhead.transport('play');
}

/** Takes the paused room to the end of the last story, whose last sentence then stays. @param {Ctx} ctx @param {Beat} last */
function holdRoom({store, connection}, last) {
  const {head: after, branch} = store;
  const until = Math.max(store.now, endOf(last));
  return connection.send({type: 'tell', steps: [toWire(last, 1)], count: 1, after, seconds: 0, until, branch});
}
