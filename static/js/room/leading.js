/** Tells the room whether this page leads, and shows the page's state as `data-state` on its root. */

import {isClaim} from '../core/claims.js';
import {tellsStories} from './actions/common.js';

/** @import {Ctx} from '../types.js' */

/** A page that is hidden or reads the past lets others go on without it. A teacher's page draws also while it is hidden.
 * @param {Ctx} ctx */
function wantsLead(ctx) {
  const {store, playhead, story, narrator} = ctx;
  const isAbsent = !playhead.following || (document.hidden && !document.body.dataset.seat);
  if (story?.waits || narrator?.lacksPlayer || (isAbsent && store.people.viewers > 1 && !store.isPrivate)) return false;
  return store.branch ? tellsStories(ctx) : playhead.wantsPace || Boolean(story?.led);
}

/** Before the page connects. @param {Ctx} ctx */
export function offerToLead(ctx) {
  const {store, playhead, connection, story} = ctx;
  const update = () => {
    const leads = wantsLead(ctx);
    if (leads === store.wantsLead || connection.state !== 'open') return;
    store.wantsLead = leads;
    connection.send({type: 'lead', leads}).catch(error => error.code === 'too-fast' && (store.wantsLead = !leads));
  };
  const draw = () => {
    const {dataset} = document.documentElement;
    if (dataset.state !== playhead.activity.name) dataset.state = playhead.activity.name;
    update();
  };
  store.wantsLead = wantsLead(ctx);
  playhead.activity.beforePlayer = () => {
    if (!store.isLed) return 'following';
    return store.transport.story || store.transport.arrangement || (isClaim(store) && !story?.led)
      ? 'waiting'
      : 'opening';
  };
  playhead.addView({everyFrame: true, draw});
  store.subscribe(what => what === 'people' && update());
  document.addEventListener('visibilitychange', update, {signal: ctx.signal});
}
