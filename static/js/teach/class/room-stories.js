/** Starts the stories of the desk's room that no press of the lead's starts: one that a reload has interrupted, a driving
 * student's, and that of a claim (a *Show me…* demonstration), once for each branch. The page waits until they have begun. */

import {isClaim} from '../../core/claims.js';
import {loggedActions} from '../../room/actions/action-log.js';
import {playerOf} from '../../room/actions/common.js';
import {adoptStudentsStories, letRun} from './pacing.js';

/** @param {import('./desk.js').Desk} desk that has just entered a room */
export function startStories(desk) {
  const {ctx, model} = desk;
  const {store, playhead, connection, signal} = ctx;
  let branch = '';
  const tellClaim = () => {
    const isDue = isClaim(store) && model.everybody.isLive && playhead.mayDrive && branch !== store.branch;
    if (!isDue || connection.state !== 'open') return;
    branch = store.branch;
    if (store.transport.story || loggedActions(store).length) return;
    desk.during(async () => {
      const starting = store.isLed && letRun(desk); // a led branch stands even so, which saves a round trip
      await playhead.roomPlayer?.ask('upcoming');
      await (starting || (playhead.roomPlayer?.hasOwnStory && letRun(desk)));
    });
  };
  const start = async () => {
    const player = await playerOf(ctx).catch(() => null); // the room runs without stories
    if (!player) return;
    adoptStudentsStories(desk, player);
    store.subscribe(what => what === 'snapshot' && tellClaim(), signal);
    for (const source of [connection, model]) source.subscribe(tellClaim, signal);
    tellClaim();
  };
  const {isLive, detour} = model.everybody;
  if (isLive || detour || store.transport.story) playhead.activity.during(start);
  else start();
}
