/** Predictions for the protocols that have a leader: Raft, Multi-Paxos, ZAB and ZooKeeper. */

import {leaders} from '../../../core/leaders.js';
import {inFlight} from '../conclusions/plain.js';
import {byMajority, yesOrNo} from '../predictions/cluster.js';
import {isUsual} from './answer.js';
import {majorityIn, withoutObservers} from './situations.js';

/** @import {Experiment} from '../../../figure/story/experiment.js' */
/** @import {Scene} from '../scene.js' */
/** @import {Prediction} from '../predictions/cluster.js' */

/** The scene without its observers. @param {Scene} scene @returns {Scene} */
function amongVoters(scene) {
  const members = withoutObservers(scene);
  return Object.assign(Object.create(scene), {members, up: scene.up.filter(id => members.includes(id))});
}

/** Where there are observers, the question is only about who leads, and its reason counts the voters.
 * @param {Experiment} experiment @returns {Prediction|null} */
export function withObservers({before, scene, faults, asks}) {
  if (asks.length) return null;
  const prediction = afterFault({before: amongVoters(before), scene: amongVoters(scene), faults});
  return {...prediction, reason: `${prediction.reason}.voters`};
}

/** @param {Scene} scene */
export const hasObservers = scene => withoutObservers(scene).length < scene.members.length;

/** The leader, if the network is whole and all others that run follow it in its term. @param {Scene} scene */
export function settledLeader(scene) {
  const {lens} = scene;
  const [leader] = leaders(scene.view, lens);
  const follows = (/** @type {string} */ id) =>
    lens.standing(scene.state(id)) === 'follows' &&
    scene.state(id).leaderId === leader &&
    (scene.state(id).phase ?? 'broadcast') === 'broadcast';
  return leader && !scene.cut.size && scene.up.every(id => id === leader || follows(id)) ? leader : '';
}

/** A repair can bring back a server with a later term, and then timing decides whether the leader stays.
 * @param {Pick<Experiment, 'before'|'scene'|'faults'>} experiment @returns {Prediction} */
export function afterFault({before, scene, faults}) {
  const {side, isMajority, counts} = majorityIn(scene);
  const node = faults.every(({kind}) => kind === 'crash' || kind === 'network') && settledLeader(before);
  if (!node) return byMajority('majority', scene);
  const truth = !isMajority ? 'no-leader' : side.includes(node) ? 'same-leader' : 'new-leader';
  const choices = ['same-leader', 'new-leader', 'no-leader'];
  return {key: 'leader', params: {...counts, node}, choices, truth, reason: isMajority ? truth : 'minority'};
}

/** A client goes on to other servers, so only a question about one leader is about that leader's side.
 * @param {Experiment} experiment @returns {Prediction|null} */
function afterRequest({scene, request}) {
  const [sent] = inFlight(scene, 'ClientRequest').filter(m => m.fields.command.serial === request?.serial);
  if (!sent || request?.op.op === 'get') return null;
  const {isMajority, counts} = majorityIn(scene);
  const have = scene.reach(sent.dst).length;
  if (leaders(scene.view, scene.lens).includes(sent.dst) && have < counts.need)
    return yesOrNo('confirms', false, {...counts, have, node: sent.dst});
  return settledLeader(scene) === sent.dst
    ? yesOrNo('confirms', isMajority, {...counts, node: sent.dst})
    : byMajority('write', scene, 'write.yes');
}

/** @param {Experiment} experiment */
export function led(experiment) {
  if (!isUsual(experiment.scene)) return null;
  if (hasObservers(experiment.scene)) return withObservers(experiment);
  return experiment.asks.length ? afterRequest(experiment) : afterFault(experiment);
}
