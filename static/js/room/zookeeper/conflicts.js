/** Whether a znode is still the one that a form was opened for. ZooKeeper checks only a version, and a znode that was
 * deleted and created again begins with version 0 too. Only its `czxid` differs, so the page compares that itself. */

/** @import {Fields} from '../../types.js' */

/** The forms that overwrite or delete a znode, each with the field of the stat that must not have changed. A rename and
 * *Delete all below* take the znode with whatever data it has by then. @type {Record<string, string>} */
export const GUARDED_BY = {edit: 'version', delete: 'version', acl: 'aversion', rename: 'czxid', deleteall: 'czxid'};

/** Returns the sentence about what somebody else has done to a form's znode, or null if there is no conflict.
 * @param {string} form its id @param {Fields} seen the znode as the user knows it @param {Fields|null} now
 * @returns {{key: string, params?: Fields}|null} */
export function conflictOf(form, seen, now) {
  const field = GUARDED_BY[form];
  if (!field) return null;
  if (!now) return {key: 'zk.form.gone'};
  if (now.stat.czxid !== seen.stat.czxid) return {key: 'zk.form.replaced'};
  if (now.stat[field] === seen.stat[field]) return null;
  const key = field === 'aversion' ? 'zk.form.changed.acl' : 'zk.form.changed';
  return {key, params: {was: seen.stat[field], now: now.stat[field]}};
}
