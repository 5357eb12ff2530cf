/**
 * Back across actions. At the first sentence of a story, Back shows the last sentence of the action before it. That story is
 * replayed on this page alone, and its end leads to the next one, and at last to the room's own story or to the present.
 */

import {loggedActions} from '../actions/action-log.js';
import {cutTelling, playTelling} from './telling.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Beat} from '../../figure/story/types.js' */
/** @import {LoggedAction} from '../actions/action-log.js' */

/** Shows an earlier action's story at its last sentence that is not on screen already. @param {Ctx} ctx @param {LoggedAction} action */
export async function goBackTo(ctx, action) {
  const {player} = ctx.playhead;
  const shown = player?.isOnThisTab ? sentencesOf(player.beat) : '';
  const telling = await cutTelling(ctx, [action], {next: actionAfter(ctx, action)});
  const index = [...telling.keys()].findLastIndex(beat => sentencesOf(beat) !== shown);
  if (telling.size) play(ctx, action, telling, {index: Math.max(0, index), isBack: true});
}

/** @param {Beat} [beat] */
const sentencesOf = beat =>
  Object.values(beat?.narrations ?? {})
    .map(({key, from}) => `${key} ${from}`)
    .join();

/** @param {Ctx} ctx @param {LoggedAction} action */
const actionAfter = ({store}, {seq}) => loggedActions(store).find(it => it.origin && it.seq > seq);

/** @param {Ctx} ctx @param {LoggedAction} action @param {import('./telling.js').Telling} telling
 * @param {{index: number, isBack: boolean}} position */
function play(ctx, action, telling, position) {
  const onEnd = () => goOnAfter(ctx, action).catch(() => returnToRoom(ctx));
  playTelling(ctx, telling, {...position, origin: action.origin, stays: true, onEnd});
}

/** @param {Ctx} ctx @param {LoggedAction} action whose story has just ended */
async function goOnAfter(ctx, action) {
  const {roomPlayer} = ctx.playhead;
  const next = actionAfter(ctx, action);
  const isRoomsStory = roomPlayer?.hasOwnStory && (!next || roomPlayer.origin?.since === next.origin?.since);
  if (!next || isRoomsStory) {
    if (isRoomsStory) roomPlayer.startAgain();
    return returnToRoom(ctx);
  }
  const telling = await cutTelling(ctx, [next], {next: actionAfter(ctx, next)});
  if (telling.size) play(ctx, next, telling, {index: 0, isBack: Boolean(ctx.playhead.arrangement)});
  else await goOnAfter(ctx, next);
}

/** Ends the replay, and shows the room again. The room's clock restarts, unless *Pause* is still in force. @param {Ctx} ctx */
function returnToRoom({playhead}) {
  playhead.follow();
  if (playhead.mayDrive && !playhead.playing && !playhead.arrangement) playhead.transport('play');
}
