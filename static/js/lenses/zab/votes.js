/** Compares the candidates of a ZAB election, and chooses the one comparison that a picture shows. */

import {zxidText} from '../shared/zxids.js';
import {votersOf} from './situations.js';

/** @import {Fields} from '../../types.js' */
/** @import {Scene} from '../shared/scene.js' */
/** The fields by which an election compares candidates, in the order of comparison.
 * @typedef {{epoch: number, zxid: number, myid: number}} Merits */
/** A candidate has won a voter's vote. `values` are those of the deciding `field`, such as “1.7 > 1.6”.
 * @typedef {{candidate: string, voter: string, field: keyof Merits, values: string}} WonVote */

const MERITS = /** @type {const} */ (['epoch', 'zxid', 'myid']);

/** @param {Scene} scene @param {string} id @returns {Merits} */
export function meritsOf(scene, id) {
  const {currentEpoch, lastProcessed, log, snapshot} = scene.state(id);
  const zxid = Math.max(lastProcessed ?? 0, log?.at(-1)?.zxid ?? 0, snapshot?.zxid ?? 0);
  return {epoch: currentEpoch, zxid, myid: scene.members.indexOf(id) + 1};
}

/** Returns the field by which the server `one` beats `other`, or undefined if it does not beat it.
 * @param {Scene} scene @param {string} one @param {string} other */
export function decidingField(scene, one, other) {
  const [a, b] = [meritsOf(scene, one), meritsOf(scene, other)];
  const field = MERITS.find(name => a[name] !== b[name]);
  return field && a[field] > b[field] ? field : undefined;
}

/** Whether a server still counts as voting. It does until its leader begins to synchronise it. @param {Fields} s */
export const isVoting = ({role, phase}) => role === 'looking' || phase === 'discovery';

/** Returns the voting servers that a server reaches, itself included. @param {Scene} scene @param {string} id */
const votingNear = (scene, id) => scene.reach(id, votersOf(scene)).filter(other => isVoting(scene.state(other)));

/** Returns the votes that a candidate has won from others. The most telling comes first: that of a voter with a larger myid,
 * and otherwise that of the runner-up. @param {Scene} scene @param {string} candidate @returns {WonVote[]} */
export function votesWonBy(scene, candidate) {
  const backers = votingNear(scene, candidate).filter(id => scene.state(id).vote?.leader === candidate);
  if (!backers.includes(candidate)) return [];
  const isLarger = (/** @type {string} */ id) => Number(meritsOf(scene, id).myid > meritsOf(scene, candidate).myid);
  backers.sort((a, b) => isLarger(b) - isLarger(a) || (decidingField(scene, a, b) ? -1 : 1));
  return backers.flatMap(voter => {
    const field = decidingField(scene, candidate, voter);
    if (!field) return [];
    const values = [candidate, voter].map(id => meritsOf(scene, id)[field]).map(field === 'zxid' ? zxidText : String);
    return [{candidate, voter, field, values: values.join(' > ')}];
  });
}

/** Returns the won vote to show for a sentence that names some servers, if there is one. Its candidate is named, or is the best
 * in its reach, so that the picture does not follow votes that are about to change again.
 * @param {Scene} scene @param {string[]} named @returns {WonVote|undefined} */
export function tellingVote(scene, named) {
  const isBest = (/** @type {string} */ id) => !votingNear(scene, id).some(other => decidingField(scene, other, id));
  const candidates = [...scene.up.filter(isBest), ...named.filter(id => scene.up.includes(id))];
  const won = candidates.flatMap(id => votesWonBy(scene, id));
  return won.find(({voter}) => named.includes(voter)) ?? won.at(0);
}
