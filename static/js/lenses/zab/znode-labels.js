/** Chooses the words over the cells of ZooKeeper's log, so that clients' writes stand out and can be recognised. */

/** @import {Fields} from '../../types.js' */
/** @import {Cell} from '../shared/shelf-types.js' */

/** Matches a znode below another, and captures its name if that is short. */
const SHORT_CHILD = /^\/.+\/([^/]{1,4})$/;
/** Matches data that can be printed over a cell. */
const SHORT_TEXT = /^[ -~]{1,7}$/;

/** Whether a command opens or closes a session. @param {Fields|null|undefined} op */
export const isOfSession = op => Boolean(op?.body?.txn?.endsWith('Session'));

/** Returns a cell with the label for its command. A session's entry has none. A created znode whose path would lose its parents
 * reads like any other write, such as “en=Hello”. An entry that the story is about keeps the words that its sentences use.
 * @param {Cell} cell @param {Fields|null|undefined} op @returns {Cell} */
export function withZnodeLabel(cell, op) {
  if (!op?.body || cell.decides || !['ink', 'muted'].includes(cell.tone ?? 'ink')) return cell;
  if (isOfSession(op)) return {...cell, label: ''};
  const {txn, path, data} = op.body;
  const name = txn === 'create' && typeof data === 'string' && SHORT_CHILD.exec(path)?.[1];
  const value = name ? atob(data) : '';
  if (SHORT_TEXT.test(value)) return {...cell, label: `${name}=${value}`, shortLabel: value};
  return cell.label?.startsWith('/') ? {...cell, shortLabel: cell.label.slice(1)} : cell;
}
