/** The answer about a value of Paxos that some acceptors have, and that a fault or a rival's proposal puts at stake. */

import {say} from '../conclusions/saying.js';
import {compare, decreeOf, isSameBallot} from '../shared/ballot-order.js';
import {holdersOf, ranked} from '../shared/conclusions/majorities.js';
import {inFlight, isPlain, trapped, withClientsConnected} from '../shared/conclusions/plain.js';
import {afterArrival, survivalOf} from '../shared/conclusions/survival.js';
import {survivalInWords} from '../shared/conclusions/wording.js';
import {majorityIn} from '../shared/leaders/situations.js';
import {duelIn} from './proposals.js';
import {latestIn} from './situations.js';
import {VALUES} from './tones.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */
/** @import {Scene} from '../shared/scene.js' */
/** @import {Histories} from '../shared/conclusions/majorities.js' */
/** @import {Survival} from '../shared/conclusions/survival.js' */

/** How the majority rule (majorities.js) reads the acceptors of Paxos. A write is identified by its `value` and `decree`.
 * @type {Histories} */
export const ACCEPTORS = {
  era: 'ballot',
  historyOf({accepted}, {value, decree}) {
    const {ballot, value: own} = accepted && decreeOf(accepted.ballot) === decree ? accepted : {ballot: {}, value: ''};
    return {rank: [ballot.round ?? 0, ballot.node ?? ''], has: own === value};
  },
  receive(s, {type, fields}) {
    if (!['Prepare', 'Accept'].includes(type) || compare(fields.ballot, s.promised) < 0) return s;
    return {...s, promised: fields.ballot, accepted: type === 'Accept' ? fields : s.accepted};
  },
  backers: s => (s.phase === 'prepare' ? Object.keys(s.promises) : []),
};

/** Whether all servers have all roles, and nothing hidden is about to happen. The Accepts of a server that writes to its disk are
 * not in the picture yet. @param {Scene} scene */
export function isUsual(scene) {
  const {proposers, acceptors, learners, distinguishedProposer} = scene.lens.described.options;
  const hasRoles = proposers || acceptors || learners || distinguishedProposer;
  return !hasRoles && !trapped(scene).length && !scene.up.some(id => scene.isWriting(id));
}

/** A proposer that has crashed may be the only one that has begun it. @param {Scene} scene */
export const latestDecree = scene => Math.max(...scene.members.map(id => decreeOf(scene.state(id).promised)));

/** Returns the proposals that the acceptors of the latest instance will have accepted once the messages in flight have
 * arrived, the highest ballot first. @param {Scene} scene @returns {{id: string, ballot: any, value: string}[]} */
function reportsIn(scene) {
  const [decree, stateOf] = [latestDecree(scene), afterArrival(ACCEPTORS, scene)];
  const reports = ranked(ACCEPTORS, {decree}, scene.members, stateOf).filter(({rank: [round]}) => round);
  return reports.reverse().map(({id}) => ({id, ...stateOf(id).accepted}));
}

/** The proposals that are under way or about to begin. @param {Scene} scene @returns {{node: string, value: string}[]} */
const proposalsIn = scene => [
  ...scene.up.filter(id => scene.state(id).phase !== 'idle').map(node => ({node, value: scene.state(node).wanted})),
  ...inFlight(scene, 'ClientRequest').map(m => ({node: m.dst, value: m.fields.command.value})),
];

/** Predicts whether a value survives the action. The value is the one with the highest ballot among the servers that formed
 * a majority before or after the action. Returns null if there is nothing to predict, for example because a server of the
 * majority has already learned the chosen value. @param {Experiment} experiment @returns {Survival|null} */
function answer(experiment) {
  const {after: scene, faults, timers, lens} = experiment;
  const {side, isMajority, counts} = majorityIn(scene);
  const decree = latestDecree(scene);
  const isKnown = side.some(id => decreeOf(scene.state(id).promised) === decree && scene.state(id).learned);
  if (!isUsual(scene) || lens.described.mutant || !isMajority || isKnown) return null;
  const reports = reportsIn(scene);
  if (!reports.length) return ofUnaccepted(experiment, decree);
  const heard = [...side, ...majorityIn(experiment.before).side];
  const {value, ballot} = reports.find(({id}) => heard.includes(id)) ?? reports[0];
  const proposals = proposalsIn(scene);
  const isChosen = reports.filter(it => isSameBallot(it.ballot, ballot)).length >= counts.need;
  const isAtWork = (/** @type {string} */ id) =>
    side.includes(id) && scene.state(id).phase === 'accept' && isSameBallot(scene.state(id).ballot, ballot);
  const rivals = proposals.filter(
    it => !isChosen && it.value !== value && side.includes(it.node) && !isAtWork(it.node),
  );
  if (!faults.length && !timers.length && !rivals.length) return null;
  const proposer = proposals.length === 1 ? rivals[0]?.node : undefined;
  const facts = {
    isUsual: isPlain(withClientsConnected(scene), scene.view.network.rules),
    isLed: proposals.length === 1 && isAtWork(ballot.node),
  };
  const found = survivalOf(ACCEPTORS, experiment, {value, decree, entry: value, node: ballot.node, proposer}, facts);
  return withProposer({...found, rivals: on => rivalsOf(scene, found, on)}, scene);
}

/** Turns the prediction “either” into “yes” if the competing proposer has itself accepted the value, and no server has a
 * different value with a higher ballot. A proposer always counts its own promise, so it must then adopt the value.
 * @param {Survival} found @param {Scene} scene @returns {Survival} */
function withProposer(found, scene) {
  const {truth, params, ranking} = found;
  const place = ranking.servers.findIndex(({id}) => id === params.proposer);
  if (truth !== 'either' || place < 0 || !ranking.servers.slice(place).every(({has}) => has)) return found;
  const isStored = ACCEPTORS.historyOf(scene.state(params.proposer), params).has;
  return {...found, truth: 'yes', reason: 'proposer', assumes: isStored ? undefined : 'copies'};
}

/** Returns the commands that make a rival propose another value. The rival is the server with the oldest accepted
 * ballot, because that server never has to be silenced to force an outcome. Its Prepare is delayed to the acceptors
 * that the first value has not reached yet, so that it does not overtake that value.
 * @param {Scene} scene @param {Survival} found @param {string} on the end of a command that names the service */
function rivalsOf(scene, {free: {servers}, params}, on) {
  const [{id: server}] = servers;
  const used = [params.value, ...scene.members.map(id => scene.state(id).accepted?.value)];
  const proposal = `tell ${server} propose ${VALUES.find(it => !used.includes(it))}${on}`;
  const awaiting = servers.filter(
    ({id, has}) => has && id !== server && !holdersOf(ACCEPTORS, scene, params).includes(id),
  );
  return [[proposal, ...awaiting.map(({id}) => `delay Prepare ${server} -> ${id}${on} 20ms`)]];
}

/** Returns the prediction while no acceptor has accepted a value, or null. If two proposers compete in phase 1, the winner
 * cannot be predicted. If the only proposer has crashed in phase 1, its value is lost.
 * @param {Experiment} experiment @param {number} decree @returns {Survival|null} */
function ofUnaccepted(experiment, decree) {
  const {before, after: scene, faults} = experiment;
  const about = (/** @type {{node: string, value: string}} */ {node, value}) =>
    survivalOf(ACCEPTORS, experiment, {value, decree, entry: value, node}, {isUsual: false, isLed: false});
  const duel = duelIn(experiment);
  if (duel) return {...about({node: duel.params.first, value: duel.params.wanted}), reason: 'duel', duel};
  const [lone, ...others] = proposalsIn(before);
  const isOrphan = lone?.value && before.state(lone.node).wanted && scene.view.nodes[lone.node].status === 'crashed';
  if (!faults.length || !isOrphan || others.length || inFlight(scene, 'Accept', 'ClientRequest').length) return null;
  return isPlain(scene, scene.view.network.rules) ? {...about(lone), truth: 'no', reason: 'unsent'} : null;
}

/** @param {Survival} found @param {import('../../figure/story/run.js').Run} run */
function inWords(found, run) {
  const scene = run.sceneAt(run.end);
  const isCurrent = scene.up.some(id => decreeOf(scene.state(id).promised) === found.params.decree);
  const value = isCurrent ? latestIn(scene).value : undefined;
  const ending = !value ? 'open' : value === found.params.value ? 'yes' : 'no';
  if (found.duel) return value ? say(found.duel.key, {...found.duel.params, value, ending}) : null;
  const wins = run.all('adopt', 'free').filter(({data}) => data.value === value);
  return survivalInWords(ACCEPTORS, found, run, ending, {wins: wins.slice(0, 1), label: 'beat.slots.promises'});
}

export const ofValues = {answer, inWords};
