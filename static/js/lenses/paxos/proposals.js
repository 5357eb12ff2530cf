/** What comes of a proposal of Paxos, and of a fault that hits it. */

import {say, standingRules, whatWorks, whatWorksAndLags} from '../conclusions/saying.js';
import {compare, decreeOf, isSameBallot} from '../shared/ballot-order.js';
import {majority} from '../shared/leaders/situations.js';
import {nodesOf} from '../stories/cues.js';
import {acceptorsOf, isOutbid, latestIn, limits} from './situations.js';
import {stranded} from './stall.js';
import {isNewInstance, isOfEarlierInstance} from './story.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */
/** @typedef {import('../../types.js').Fields} Fields */

/** Whether the proposers that were told to propose have begun a new instance. @param {Experiment} experiment */
const isNew = ({asks: [{why}], before}) => isNewInstance(before, why.find(([rule]) => rule === 'prepare')?.[1].ballot);

/** A duel after a choice is about the next decree, and must say so. @param {Experiment} experiment */
const duelOf = experiment => (isNew(experiment) ? 'duel.next' : 'duel');

/** Who proposes what. @param {Experiment['scene']} scene @param {string[]} nodes */
function rivalsIn(scene, [first, second]) {
  return {first, wanted: scene.state(first).wanted, second, other: scene.state(second).wanted};
}

/** Whether either of two proposers could win: both reach a majority, no acceptor has accepted a value, and no network rule
 * is set. @param {Experiment['scene']} scene @param {string[]} nodes */
function isRace(scene, nodes) {
  const acceptors = acceptorsOf(scene);
  const isFree = latestIn(scene).acceptors.every(({s}) => !s.accepted) && !scene.view.network.rules.length;
  return isFree && nodes.every(node => scene.reach(node, acceptors).length >= majority(acceptors));
}

/** Returns the key and parameters of the text about two proposers that compete with different values just after an action,
 * or null if there are not exactly two. The text does not say which value is chosen. @param {Experiment} experiment */
export function duelIn(experiment) {
  const {after, asks, isTimeout} = experiment;
  const nodes = after.up.filter(id => after.state(id).phase !== 'idle' && after.state(id).wanted);
  const params = {...rivalsIn(after, nodes), isRace: isRace(after, nodes)};
  if (nodes.length !== 2 || params.wanted === params.other) return null;
  return {key: `paxos.${asks.length > 1 && !isTimeout ? duelOf(experiment) : 'duel'}`, params};
}

/** What is left of a proposal whose only proposer has crashed, once its messages have arrived.
 * @param {Experiment} experiment @param {string} node */
function orphaned({scene}, node) {
  const isInFlight = Object.values(scene.view.messages).some(m => m.src === node && m.service === scene.lens.service);
  if (scene.up.includes(node) || isInFlight) return null;
  const decree = Math.max(...scene.members.map(id => decreeOf(scene.state(id).promised)));
  const own = scene.members
    .flatMap(id => scene.state(id).accepted ?? [])
    .filter(({ballot}) => ballot.node === node && decreeOf(ballot) === decree)
    .sort((a, b) => compare(b.ballot, a.ballot));
  const have = own.filter(({ballot}) => isSameBallot(ballot, own[0].ballot)).length;
  const params = {node, value: own[0]?.value, have, of: scene.members.length};
  if (have >= majority(scene.members)) return say('paxos.orphan.chosen', params, 'overrule');
  return limits(scene)?.isStuck ? null : say('paxos.orphan', params, 'overrule');
}

/** The same once each of these proposers has crashed. @param {Experiment} experiment @param {string[]} nodes */
function allOrphaned(experiment, nodes) {
  const left = nodes.map(node => orphaned(experiment, node));
  if (left.includes(null)) return null;
  const chosen = left.find(it => it?.params.have >= majority(experiment.scene.members));
  return chosen ?? (nodes.length > 1 ? say('paxos.orphans', {nodes}, 'overrule') : left[0]);
}

/** It can complete a choice even without a running majority, because a crashed acceptor's acceptance counts.
 * @param {Experiment['scene']} scene */
const isAcceptArriving = ({view, lens}) =>
  Object.values(view.messages).some(m => m.service === lens.service && m.type === 'Accept' && !m.held);

/** The running learners that do not know the chosen value. @param {Experiment['scene']} scene */
function unaware(scene) {
  const {servers, value} = latestIn(scene);
  const nodes = servers.filter(({s}) => s.roles.includes('learner') && !s.learned).map(({id}) => id);
  return value && nodes.length ? say('paxos.unaware', {value, nodes}) : null;
}

/** That the latest instance has been abandoned. A chosen value would still be held by a majority, in whichever ballots.
 * @param {Experiment['scene']} scene */
function undecided(scene) {
  const acceptors = acceptorsOf(scene);
  const states = acceptors.map(id => scene.state(id));
  const decree = Math.max(...states.map(s => decreeOf(s.promised)));
  const accepted = states.filter(s => s.accepted && decreeOf(s.accepted.ballot) === decree);
  const isIdle =
    !scene.flying.length && !scene.waiting.length && scene.up.every(id => scene.state(id).phase === 'idle');
  const isOpen = states.some(s => s.promised) && accepted.length < majority(acceptors) && !latestIn(scene).value;
  return isIdle && isOpen && isChoiceFinal(scene) ? say('paxos.undecided') : null;
}

/** What still works. After a repair, or a fault that has hit the news of a choice, also who does not know it.
 * @param {Experiment} experiment */
function whatIsLeft(experiment) {
  const {before, scene} = experiment;
  const missed = before.flying.some(({type}) => type === 'Chosen') && unaware(scene);
  if (missed) return [whatWorks(experiment), {...missed, isStatus: true}];
  return whatWorksAndLags(experiment, at => unaware(at) ?? undecided(at));
}

/** Whether another proposer that can hear the winner is still working on its own ballot. A duel is over only when the loser
 * has learned the chosen value. @param {Experiment['scene']} scene @param {string} winner @param {string[]} proposers */
const isRivalAtWork = (scene, winner, proposers) =>
  scene.up.includes(winner) &&
  scene.reachFreely(winner, proposers).some(id => id !== winner && scene.state(id).phase !== 'idle');

/** A choice is not final with a seeded bug, or where erased disks have already broken a law. @param {Experiment['scene']} scene */
const isChoiceFinal = ({lens: {described}, view}) => !described.mutant && !described.laws.some(law => view.laws[law]);

/** @type {Conclusions} */
export const ofProposals = {
  recovered(scene, node) {
    const {value} = latestIn(scene).servers.find(({id}) => id === node)?.s.accepted ?? {};
    return value && !scene.lens.described.mutant ? say('ask.restart.accepted', {node, value}) : null;
  },
  question(experiment) {
    const {request, asks} = experiment;
    if (request) return say('ask.propose', {...request, value: request.op.value});
    if (asks.length > 1) return say(`ask.${duelOf(experiment)}`, rivalsIn(experiment.after, nodesOf(asks)));
    if (!asks.length) return null;
    const [{node}] = asks;
    return isNew(experiment)
      ? say('ask.decree', {node})
      : say('ask.wants', {node, value: experiment.after.state(node).wanted});
  },
  order(experiment) {
    const {asks, scene} = experiment;
    const hasLearned = (/** @type {any} */ value) =>
      asks.some(({node}) => scene.state(node).phase === 'idle' && scene.state(node).learned === value);
    const chosen = experiment
      .all('chosen')
      .find(({node, data}) => asks.some(ask => ask.node === node) || hasLearned(data.value))?.data;
    if (!chosen)
      return allOrphaned(
        experiment,
        asks.map(({node}) => node),
      );
    if (!isChoiceFinal(scene)) return say('paxos.learned', chosen, 'overrule');
    if (isRivalAtWork(scene, chosen.ballot.node, nodesOf(asks))) return null;
    if (asks.length < 2)
      return say(isNew(experiment) ? 'paxos.decree' : 'paxos.final', chosen, 'overrule', {outcome: 'majority'});
    return say(
      `paxos.${duelOf(experiment)}`,
      {...chosen, ...rivalsIn(experiment.after, nodesOf(asks)), isRace: isRace(experiment.after, nodesOf(asks))},
      'overrule',
    );
  },
  fault(experiment) {
    const {before, scene, interrupted} = experiment;
    const [node, ...rivals] = before.up.filter(id => before.state(id).phase !== 'idle');
    if (limits(scene)?.isStuck) return isAcceptArriving(scene) ? null : whatWorks(experiment);
    const isAlone = node && !rivals.length;
    if (isAlone && !scene.up.includes(node) && !interrupted && !isOutbid(before, node))
      return orphaned(experiment, node);
    const isProposing = scene.up.some(id => scene.state(id).phase !== 'idle');
    const hindrance = isProposing && (stranded(experiment) ?? standingRules(scene));
    if (hindrance) return hindrance;
    const isRetryDue =
      isAlone && isProposing && scene.state(node).wanted && experiment.isRepair && limits(before)?.isStuck;
    return isRetryDue ? null : whatIsLeft(experiment);
  },
  request(experiment) {
    const {request, answer} = experiment;
    if (!request || !answer) return null;
    const params = {client: request.client, wanted: request.op.value, value: answer.data.result};
    const {scene} = experiment,
      {server} = answer.data;
    const decreeAt = (/** @type {string} */ id) => decreeOf(scene.state(id).promised);
    if (scene.members.some(id => decreeAt(id) > decreeAt(server))) return say('paxos.earlier', {...params, server});
    if (isOfEarlierInstance(scene, params.value)) return say('paxos.late', params);
    if (params.value !== params.wanted && isChoiceFinal(scene)) return say('paxos.other', params, 'duel');
    return say('paxos.chosen', params, 'overrule', {outcome: 'majority'});
  },
};
