/** What this tab knows of an arrangement beyond its marks, which the room keeps. It outlasts a reload. */

import {inTab} from '../../core/keeping.js';
import {moment} from '../actions/common.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Mark} from '../../core/wire.js' */

const KEY = 'quorumscope.touches';

/** @param {Ctx} ctx @param {Mark[][]} earlier the arrangement before each touch */
export function keepTouches(ctx, earlier) {
  const {store, playhead} = ctx;
  const at = playhead.following ? undefined : moment(ctx); // a story's own position is in its bookmark
  inTab.write(KEY, earlier.length ? {room: store.room.id, earlier, at} : null);
}

export const forgetTouches = () => inTab.write(KEY, null);

/** Goes back to the past moment to which the waiting marks belong, if they do.
 * @param {Ctx} ctx @returns {Mark[][]} the arrangement before each touch */
export function restoreTouches({store, playhead}) {
  const {room, earlier, at} = inTab.readJson(KEY) ?? {};
  if (!playhead.arrangement || room !== store.room.id) return [];
  if (at && at.seq <= store.head) playhead.seek({seq: at.seq}).then(() => playhead.stop(at));
  return earlier;
}
