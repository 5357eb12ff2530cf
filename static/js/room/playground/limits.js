/** Four things that W + R > N does not prevent, as moves to try. The next move follows from the cluster alone, so it is
 * also right after Undo, a reload, or a visitor's own moves. */

import {WRITER, roleOf} from '../../core/roles.js';
import {preference, replicasInRow} from '../../lenses/quorum/versions.js';
import {allSets, coordinatorOf} from '../../figure/row/sets.js';

/** @import {Facts} from '../../figure/row/facts.js' */
/** @import {Move} from './commands.js' */
/** `name` is that of its button. @typedef {Move & {name: string}} Try */

/** The moves need at least this many servers. A stand-in needs one more. */
export const FEWEST_SERVERS = 3;

/** The moves that begin one, whatever has happened before. @param {string[]} ids the servers @returns {Record<string, Try>} */
export function beginnings(ids) {
  const n = ids.length;
  const half = Math.floor(n / 2);
  /** @type {(w: number, r: number) => Move['settings']} */
  const strict = (w, r) => ({n, w, r, sloppy: false, readRepair: false});
  const [few, sides] = [ids.slice(0, n - half - 1), [ids.slice(0, half), ids.slice(half)]];
  const settings = {n: 3, w: 2, r: 2, sloppy: true, readRepair: false};
  return {
    failed: {name: 'try-failed', settings: strict(half + 1, half + 1), resets: true, sides: [], write: few},
    siblings: {name: 'try-siblings', settings: strict(half, n - half + 1), sides, write: sides[0]},
    ...(n > FEWEST_SERVERS && {sloppy: {name: 'try-sloppy', settings, resets: true, sides: []}}),
  };
}

/** @param {Facts} facts @returns {Try} */
export function nextTry(facts) {
  const {failed, siblings, sloppy} = beginnings(facts.scene.members);
  if (!facts.policy) return failed;
  if (facts.policy.sloppy) return withStandIn(facts) ?? failed;
  if (facts.read?.versions?.length > 1) return sloppy ?? failed;
  if (facts.isOlder && !facts.missed) return siblings;
  return afterFailedWrite(facts) ?? withTwoWriters(facts) ?? failed;
}

/** Whether one has been begun, so that its next move is the natural next press. @param {Facts} facts */
export const isUnderWay = facts => facts.scene.members.length >= FEWEST_SERVERS && !nextTry(facts).resets;

/** @param {Facts} facts @param {number} size */
const possibleSets = ({scene, replicas}, size) =>
  allSets(scene, replicas, size).filter(ids => coordinatorOf(scene, ids));

/** @param {Facts} facts @param {string[]} ids @param {string} value */
const holds = (facts, ids, value) => ids.some(id => facts.versionsAt(id).some(it => it.value === value));

/** @param {Facts} facts @returns {Try|undefined} */
function afterFailedWrite(facts) {
  const {lastWrite, read, settings} = facts;
  if (lastWrite?.outcome !== 'failed') return undefined;
  const isSeen = read?.result === lastWrite.value;
  const ids = possibleSets(facts, settings.r).find(it => holds(facts, it, lastWrite.value) !== isSeen);
  return ids && {name: isSeen ? 'try-older' : 'then-read-failed', read: ids};
}

/** @param {Facts} facts @returns {Try|undefined} */
function withTwoWriters(facts) {
  const {scene, replicas, lastWrite, newest, settings} = facts;
  if (newest.length > 1) {
    const read = allSets(scene, replicas, settings.r).find(ids => newest.every(it => holds(facts, ids, it.value)));
    return read && {name: 'then-read-both', sides: [], read};
  }
  if (lastWrite?.outcome !== 'ok' || roleOf(lastWrite.client) !== WRITER) return undefined;
  const write = possibleSets(facts, settings.w).findLast(([id]) => !holds(facts, scene.reach(id), lastWrite.value));
  return write && {name: 'then-rival', write, isRival: true};
}

/** @param {Facts} facts @returns {Try|undefined} */
function withStandIn(facts) {
  const {scene, replicas, lastWrite, read, settings} = facts;
  if (scene.cut.size && scene.members.some(id => facts.homesAt(id).length)) {
    const stale = !read && possibleSets(facts, settings.r).find(ids => facts.wouldBeStale(ids));
    return stale ? {name: 'then-read-behind', read: stale} : {name: 'then-hand-home', sides: []};
  }
  if (lastWrite?.quorum.some(id => !replicas.includes(id))) return undefined;
  if (settings.n !== 3) return beginnings(scene.members).sloppy;
  const apart = replicasInRow({key: settings.key, n: 2}, scene.members);
  const sides = [apart, scene.members.filter(id => !apart.includes(id))];
  const third = preference(settings.key, scene.members)[2];
  return {name: 'then-stand-in', settings: {w: 2, r: 2}, sides, write: [third]};
}
