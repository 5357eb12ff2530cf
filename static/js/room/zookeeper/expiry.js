/** The time that a TTL znode has left, and the press that skips to its end. */

import {failAsOffline} from '../../core/refused.js';
import {branchOff, playerOf} from '../actions/common.js';

/** @import {Ctx, Fields} from '../../types.js' */

/** The time of day at which every run begins (protocols/zookeeper/database.py). */
const EPOCH_MS = 1_767_225_600_000;
/** The room computes all that it skips, so a znode with more time left is not waited for. */
export const MAX_SKIP_MS = 60_000;
/** One leap stays within the room's look-ahead. */
const LEAP_US = 1_500_000;

/** The virtual time, in µs, after which the leader may delete a znode; undefined without a TTL, or while it has children.
 * @param {Fields} node as the route `znodes` describes it */
export const expiryOf = ({ttl, numChildren, stat}) =>
  ttl && !numChildren ? (stat.mtime + ttl - EPOCH_MS) * 1000 : undefined;

/** Takes the room to a znode's expiry, and on to the leader's next check if that deletes it.
 * @param {Ctx} ctx @param {string} path @param {number} expiry */
export async function skipToExpiry(ctx, path, expiry) {
  const {store, playhead} = ctx;
  if (!playhead.mayDrive) await branchOff(ctx);
  const player = await playerOf(ctx).catch(failAsOffline);
  if (!playhead.following) playhead.follow();
  if (!playhead.playing) await playhead.play();
  while (store.now < expiry) {
    const from = store.now;
    const to = Math.min(expiry, from + LEAP_US);
    if (!(await player.leapTo(({time}) => time >= to))) return; // something else was pressed
    if (store.now === from) break;
  }
  const isProposed = (/** @type {Fields} */ {fields}) => fields.txn?.command?.body?.path === path;
  if (await player.leapTo(({messages}) => Object.values(messages).some(isProposed))) player.cancel();
}
