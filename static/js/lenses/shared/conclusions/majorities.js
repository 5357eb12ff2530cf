/**
 * The pigeonhole rule for a write whose leader or proposer is gone. Of the servers that can still form a majority, those that
 * lack the write are too few for one, or are all of them, or could form one but need not.
 */

import {say} from '../../conclusions/saying.js';
import {majorityIn} from '../leaders/situations.js';

/** @import {Fields, Sentence} from '../../../types.js' */
/** @import {Scene} from '../scene.js' */
/** @import {Band} from '../../../figure/story/types.js' */
/**
 * Whether a write survives, as long as nothing else fails or is repaired.
 * @typedef {object} Survival
 * @property {'yes'|'no'|'either'} truth
 * @property {'leader'|'overlap'|'unseen'|'unsent'|'race'|'replaced'|'winner-has'|'winner-lacks'|'proposer'} reason
 * @property {Assumption} [assumes] about timing. Without one, the truth holds whichever server is slow
 * @property {Fields} params the write and its name `entry`, the `nodes` that it reaches, the counts, and its leader `node`
 * @property {Sides} sides with all servers heard. If the write can end either way then, silence or a timer has only chosen one way
 */
/** The write's `leader` is not replaced; the `copies` in flight arrive before any election; a `candidate` is not slow.
 * @typedef {'leader'|'copies'|'candidate'} Assumption */
/** The servers that can form a majority, with and without the write. @typedef {{holders: string[], lacking: string[], need: number}} Sides */
/** How a run has left a write. @typedef {'yes'|'no'|'open'} Ending */

/** @param {Scene} scene @param {string[]} voters @param {string[]} nodes that have the write @returns {Sides} */
function sidesIn(scene, voters, nodes) {
  const {side, counts} = majorityIn(scene, voters);
  const holders = side.filter(id => nodes.includes(id));
  return {holders, lacking: side.filter(id => !nodes.includes(id)), need: counts.need};
}

/** @param {Sides} sides */
export const isRace = ({holders, lacking, need}) => holders.length > 0 && lacking.length >= need;

/** @param {Scene} scene in which a majority is left @param {string[]} voters
 * @param {Fields & {nodes: string[]}} write @param {boolean} isLed whether its leader is still at work
 * @param {string[]} [stored] those of its `nodes` that have it already @returns {Survival} */
export function survivalOf(scene, voters, write, isLed, stored = write.nodes) {
  const {holders, lacking, need} = sidesIn(scene, voters, write.nodes);
  const params = {...write, ...majorityIn(scene, voters).counts, lacking, voters: voters.length < scene.members.length};
  const facts = {params, sides: sidesIn(scene.withAllHeard, voters, write.nodes)};
  const isSafe = sidesIn(scene, voters, stored).lacking.length < need;
  if (isLed) return {...facts, truth: 'yes', reason: 'leader', assumes: isSafe ? undefined : 'leader'};
  if (lacking.length < need) return {...facts, truth: 'yes', reason: 'overlap', assumes: isSafe ? undefined : 'copies'};
  return holders.length ? {...facts, truth: 'either', reason: 'race'} : {...facts, truth: 'no', reason: 'unseen'};
}

/** Whether a majority is left, and no standing rule is in its way. @param {Scene} scene @param {string[]} voters */
export function hasFreeMajority(scene, voters) {
  const {side, isMajority} = majorityIn(scene, voters);
  return isMajority && side.every(id => scene.reachFreely(id, side).length === side.length);
}

/** The last sentence: how the write has ended, whether that was certain, and which fact decided. Null if the run contradicts
 * the rule, as it can where links lose messages at random.
 * @param {Survival} answer @param {Ending} ending @param {Band} [band] the majority that has decided @returns {Sentence|null} */
export function survivalInWords(answer, ending, band) {
  const {truth, params} = answer;
  const [key, more] = wordingOf(answer, ending, band?.members ?? []) ?? [];
  const isContrary = ending !== 'open' && truth !== 'either' && ending !== truth;
  return key && !isContrary
    ? say(`answer.${key}`, {...params, ...more, truth, ending, isLuck: truth === 'either'}, '', {band})
    : null;
}

/** @param {Survival} answer @param {Ending} ending @param {string[]} quorum @returns {[string, Fields?]|null} */
function wordingOf({truth, reason, params, sides, assumes}, ending, quorum) {
  const {nodes, need, of} = params;
  if (reason === 'leader') return ending === 'yes' && !quorum.length ? ['leader', {isAssumed: Boolean(assumes)}] : null;
  if (reason === 'replaced' || reason === 'unsent') return [reason];
  if (isRace(sides)) return ofRace(sides, ending, quorum);
  if (truth === 'no') return [ending === 'open' ? 'unseen.open' : 'unseen'];
  if (of - nodes.length < need) return ['overlap', {count: nodes.length}];
  return ['overlap.left', {holders: sides.holders, count: sides.holders.length + sides.lacking.length}];
}

/** @param {Sides} sides @param {Ending} ending @param {string[]} quorum @returns {[string, Fields]|null} */
function ofRace({holders}, ending, quorum) {
  const heard = holders.filter(id => quorum.includes(id));
  if (ending === 'open') return ['race.open', {holders}];
  if (ending === 'yes') return heard.length ? ['race.kept', {holders: heard}] : null;
  return quorum.length && !heard.length ? ['race.lost', {holders, quorum: quorum.toSorted()}] : null;
}
