/** What comes of an experiment where a leader needs a majority: in Raft, Multi-Paxos and ZAB. */

import {leaders} from '../../../core/leaders.js';
import {
  afterOrder,
  noAnswer,
  nothingRuns,
  plainAnswer,
  present,
  say,
  stuck,
  whatWorks,
} from '../../conclusions/saying.js';
import {absent, withSlots} from '../../situations/telling.js';
import {isEqual} from '../../stories/cues.js';
import {entryInWords, survivalOfEntry} from './answer.js';
import {briefElection} from './brief-election.js';
import {entryFates, undecidedEntry} from './entries.js';
import {
  canCommit,
  committedKey,
  countingVoters,
  followingOf,
  impliesMajority,
  lackOfMajority,
  majority,
  saysChosen,
  tellLack,
  withoutSome,
} from './situations.js';

/** @import {Conclusions, Sentence} from '../../../types.js' */
/** @typedef {import('../../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {import('../scene.js').Scene} Scene */
/** @typedef {Record<string, any>} State */
/**
 * @typedef {object} Kind
 * @property {import('./answer.js').Copying} copying
 * @property {string} election the outcome that says, side by side, how it elects
 * @property {(leader: State) => string} elected the key of an election's conclusion
 * @property {(scene: Scene, leader?: string) => string[]} voters
 * @property {(leader: State) => any} era the term, ballot or epoch in which it leads
 * @property {(s: State, leader: State, inbox: Scene['flying']) => boolean} isInStep whether a follower has all that its leader has committed
 * @property {(scene: Scene, src: string, dst: string) => boolean} [isBroken] whether a connection has lost a message, and will time out
 * @property {(s: State, leader: State) => boolean} [hasSurplus] whether a follower's log goes on after its leader's
 * @property {(scene: Scene) => Sentence|null} [twoMemberships] that two leaders disagree about who votes
 * @property {(scene: Scene) => Sentence|null} [decided] what was decided unnoticed before the majority was lost
 * @property {(scene: Scene) => Sentence|null} [withoutMajority] what else stops then
 */

/** A sentence that counts voters. @param {Scene} scene @param {Parameters<typeof say>} sentence */
const count = (scene, ...sentence) => countingVoters(scene, say(...sentence));

/** @param {Kind} kind @returns {Partial<Conclusions>} */
export const withLeader = kind => ({
  question: experiment => opening(experiment, kind),
  election: (run, won, cues) => briefElection(kind.copying.log, run, won, cues),
  fault: experiment => afterFault(experiment, kind),
  order: experiment => (experiment.isTimeout ? afterTimeout(experiment, kind) : afterOrder(experiment)),
  request: experiment => answer(experiment, kind),
  obstacle: experiment => obstacle(experiment, kind),
  impasse: ({scene, lens}) =>
    leaderOf(scene, kind)
      ? null
      : (deafLeader(scene) ?? present(say('no-leader'), lacksOneMajority(scene, ...leaders(scene.view, lens)))),
  stake: run => entryFates(kind.copying.log, run),
  undecided: run => undecidedEntry(kind.copying.log, run),
  answer: (experiment, run) => survivalOfEntry(kind.copying, experiment, run),
  inWords: (found, run) => entryInWords(kind.copying, found, run),
});

/** Whether a server's messages reach others, while none of theirs reach it. @param {Scene} scene @param {string} id */
function isDeaf({up, cut}, id) {
  const others = up.filter(it => it !== id);
  return others.every(it => cut.has(`${it} ${id}`)) && others.some(it => !cut.has(`${id} ${it}`));
}

/** That the others go on following a leader that cannot hear them; or null. @param {Scene} scene */
export function deafLeader(scene) {
  const old = leaders(scene.view, scene.lens).find(id => isDeaf(scene, id));
  const isFollowed = old && scene.up.every(id => id === old || scene.state(id).leaderId === old);
  return isFollowed ? say('deaf.leads', {old}, 'heal', {needsRepair: true}) : null;
}

/** @param {Experiment} experiment @param {Kind} kind */
function opening(experiment, kind) {
  const {faults, before, scene, asks} = experiment;
  const asked = oldLeaderAsked(experiment, kind);
  if (asked) return say('ask.old-leader', asked);
  const leader = leaderOf(before, kind);
  if (asks.length || !leader || leaderOf(scene, kind)) return null;
  if (faults[0].kind === 'crash' && faults[0].node === leader) return leaderCrash(experiment, leader);
  const voters = kind.voters(scene);
  if (
    faults[0].kind !== 'network' ||
    scene.hasOneWayCut ||
    scene.unheard.length ||
    !voters.includes(leader) ||
    noMajority(scene, kind)
  )
    return null;
  return count(scene, 'ask.cut-off', {leader, have: scene.reach(leader, voters).length, of: voters.length});
}

/** In ZAB, a crash can take some copies of a proposal along. @param {Experiment} experiment @param {string} leader */
function leaderCrash({mishaps}, leader) {
  const lost = mishaps.filter(
    ({verb, message}) => verb === 'drop' && message.type === 'Proposal' && message.src === leader,
  );
  if (!lost.length) return say('ask.leader', {leader});
  const nodes = [...new Set(lost.map(({message}) => message.dst))];
  return say('ask.leader.proposal', {leader, nodes, lostIds: lost.map(({id}) => id)});
}

/** Null while it is open who leads. @param {Experiment} experiment @param {Kind} kind */
function afterFault(experiment, kind) {
  const {scene, before} = experiment;
  const lack = noMajority(scene, kind);
  if (lack) return present(kind.decided?.(scene), lack, kind.withoutMajority?.(scene));
  const leader = settledLeader(experiment, kind);
  if (!leader) return null;
  const [was, is] = [before.state(leader), scene.state(leader)];
  const hasLed = before.up.includes(leader) && scene.lens.standing(was) === 'leads';
  return hasLed && isEqual(kind.era(was), kind.era(is))
    ? sameLeader(experiment, kind, leader)
    : newLeader(experiment, kind, leader);
}

/** A timer that runs out early can change the leader, as a fault can. @param {Experiment} experiment @param {Kind} kind */
function afterTimeout(experiment, kind) {
  const isDue = experiment.elapsed >= ELECTION_US || experiment.all('become-leader', 'established').length > 0;
  return isDue ? afterFault(experiment, kind) : null;
}

/** @param {Experiment} experiment @param {Kind} kind */
function answer(experiment, kind) {
  const {request, answer: end, scene, lens} = experiment;
  if (!request || !end || !impliesMajority(request.op, lens)) return plainAnswer(experiment);
  const {server} = end.data;
  const voters = kind.voters(scene, server);
  const params = {...request, server, of: voters.length, need: majority(voters), isChosen: saysChosen(lens)};
  return say(committedKey(scene, server, request, voters), params, '', {outcome: 'majority'});
}

/** The limit that keeps a request from its answer, or null. @param {Experiment} experiment @param {Kind} kind */
function obstacle(experiment, kind) {
  const {scene, request, asks, isTimeout} = experiment;
  if (isTimeout) return null;
  const lack = noMajority(scene, kind) ?? lacksOneMajority(scene, leaderOf(scene, kind));
  if (lack && request) return present(noAnswer(request), kind.decided?.(scene), lack);
  if (lack) return [say('no-service', {client: asks[0].node}, '', {needsRepair: true}), lack];
  const asked = oldLeaderAsked(experiment, kind);
  if (!asked) return stuck(experiment);
  const leads = leaders(scene.view, scene.lens).includes(asked.old);
  const hasMovedOn = scene.waiting.some(({client, s}) => client === asked.client && s.server !== asked.old);
  if (leads && hasMovedOn) return null;
  if (isDeaf(scene, asked.old)) return say('deaf.asked', {old: asked.old, client: asked.client}, 'heal');
  return count(scene, leads ? 'old-leader.leads' : 'old-leader.gave-up', asked, 'heal');
}

/** If a request was sent to a node that is cut off from the majority, and leads or has led: who asked whom.
 * @param {Experiment} experiment @param {Kind} kind */
export function oldLeaderAsked({scene, before, asks, cutOff}, kind) {
  const old = asks[0]?.why.find(([rule]) => rule === 'issue' || (rule === 'client-connects' && asks.length > 1))?.[1]
    .server;
  if (!scene.up.includes(old) || kind.twoMemberships?.(scene)) return null;
  if (old !== cutOff && !leaders(scene.view, scene.lens).includes(old)) return null;
  const voters = scene.state(old).configuration?.voters ?? kind.voters(scene);
  const [had, have] = [before, scene].map(at => at.reach(old, voters).length);
  const need = majority(voters);
  return had < need && have < need ? {client: asks[0].node, old, have, need, of: voters.length} : null;
}

/** That one of these leaders reaches only one of the two majorities of joint consensus.
 * @param {Scene} scene @param {...string} servers */
function lacksOneMajority(scene, ...servers) {
  for (const leader of servers) {
    const {voters, oldVoters = []} = scene.state(leader).configuration ?? {};
    const short = oldVoters.length
      ? [oldVoters, voters].filter(group => !electable(scene, group, [leader]).length)
      : [];
    if (short.length === 1)
      return say('joint.stuck', {leader, nodes: short[0], isNew: short[0] === voters}, '', {needsRepair: true});
  }
  return null;
}

/** The running servers that reach a majority of these voters. @param {Scene} scene @param {string[]} voters */
const electable = (scene, voters, servers = voters) =>
  servers.filter(id => scene.up.includes(id) && scene.reach(id, voters).length >= majority(voters));

/** The node that leads a majority, or ''. @param {Scene} scene @param {Kind} kind */
export function leaderOf(scene, kind) {
  return electable(scene, kind.voters(scene), leaders(scene.view, scene.lens))[0] ?? '';
}

/** @param {Scene} scene @param {Kind} kind */
function noMajority(scene, kind) {
  const voters = kind.voters(scene);
  const lack = lackOfMajority(scene, voters);
  if (!lack || !scene.up.length) return lack && nothingRuns();
  const joint = lacksOneMajority(scene, ...leaders(scene.view, scene.lens));
  if (joint) return joint;
  if (!lack.count.have) return {...tellLack(lack, voters), needsRepair: true};
  const down = voters.length < scene.members.length ? 'majority.down.voters' : 'majority.down';
  return say(lack.isCut ? 'majority.cut' : down, {...lack.count, nodes: voters}, '', {needsRepair: true});
}

/** The voters that a repair has brought back into a leader's reach. @param {Experiment} experiment @param {Kind} kind @param {string} leader */
const returnedTo = ({scene, before}, kind, leader) =>
  scene.reach(leader, kind.voters(scene)).filter(id => id !== leader && !before.reach(leader).includes(id));

/** The leader, once no voter in its reach has a later term and those that have returned follow it; or ''.
 * @param {Experiment} experiment @param {Kind} kind */
function settledLeader(experiment, kind) {
  const {scene, lens} = experiment;
  const leader = leaderOf(scene, kind);
  if (!leader) return '';
  const s = scene.state(leader);
  if (scene.reach(leader, kind.voters(scene)).some(id => lens.era(scene.state(id)) > lens.era(s))) return '';
  const follows = (/** @type {string} */ id) => {
    if (scene.state(id).leaderId !== leader) return false;
    if (kind.isBroken?.(scene, leader, id) || kind.isBroken?.(scene, id, leader)) return false;
    const inbox = scene.flying.filter(({dst, held}) => dst === id && !held);
    return kind.isInStep(scene.state(id), s, inbox);
  };
  return returnedTo(experiment, kind, leader).every(follows) ? leader : '';
}

/** @param {Experiment} experiment @param {Kind} kind @param {string} leader */
function newLeader(experiment, kind, leader) {
  const {scene, before, lens} = experiment;
  const [s, voters, old] = [scene.state(leader), kind.voters(scene), leaderOf(before, kind)];
  const params = {...followingOf(scene, leader, voters), old, era: kind.era(s)};
  const elected = say(kind.elected(s), params, '', {outcome: kind.election, isElection: true});
  const split = kind.twoMemberships?.(scene);
  if (split) return [elected, split];
  const have = scene.reach(old, voters).length;
  if (!scene.up.includes(old) || have >= majority(voters))
    return present(elected, majorityBack(experiment, kind, leader));
  if (isDeaf(scene, old)) return [elected, say('deaf', {old}, 'old-leader')];
  const leading = leaders(scene.view, lens);
  const key = leading.includes(old) ? 'elected.two' : 'elected.cut-off';
  return [elected, count(scene, key, {old, have, of: voters.length, leading}, 'old-leader')];
}

/** @param {Experiment} experiment @param {Kind} kind @param {string} leader */
function sameLeader(experiment, kind, leader) {
  const {scene, before} = experiment;
  const voters = kind.voters(scene);
  if (experiment.elapsed < challengeWithin(scene, before, leader, voters)) return null;
  const params = followingOf(scene, leader, voters);
  const outcome = 'keeps-leader';
  const nodes = returnedTo(experiment, kind, leader);
  const node = nodes.find(id => kind.hasSurplus?.(scene.state(id), scene.state(leader)));
  if (node) return say('rejoined.surplus', {leader, node}, '', {isStatus: true, outcome});
  if (nodes.length)
    return present(say('rejoined', {nodes, leader}, '', {outcome}), majorityBack(experiment, kind, leader));
  if (!params.nodes.length && !absent(scene).length) return whatWorks(experiment);
  const joint = lacksOneMajority(scene, leader);
  if (joint) return joint;
  if (!canCommit(scene, leader, voters)) return withoutSome(scene, leader, voters) ?? whatWorks(experiment);
  const stillLeads = count(scene, 'still-leads', params, '', {isStatus: true, outcome});
  return present(
    withSlots(stillLeads, 'majority', params.need, scene.reach(leader, voters), leader),
    scene.lens.limits?.(scene),
  );
}

/** That a repair has made commits possible again, or null. @param {Experiment} experiment @param {Kind} kind @param {string} leader */
function majorityBack({scene, before, restarted}, kind, leader) {
  const voters = kind.voters(scene);
  const wasLost = before.largest(voters.filter(id => !restarted.includes(id))) < majority(voters);
  return wasLost && canCommit(scene, leader, voters) ? say('elected.majority-back') : null;
}

/** In virtual µs: the election that a timer begins has ended by then. */
const ELECTION_US = 150_000;

/** In virtual µs: how long it can take until a voter that no longer hears the leader in time, but reaches a majority, has
 * tried to replace it. @param {Scene} scene @param {Scene} before @param {string} leader @param {string[]} voters */
function challengeWithin(scene, before, leader, voters) {
  const {lens, view} = scene;
  const waits = before.reach(leader, voters).map(id => {
    const {state, timers} = before.view.nodes[id].services[lens.service];
    const [since = 0, due = 0] = timers[lens.ring(state, timers)] ?? [];
    const isLate = view.network.slow?.some(([src, dst, us]) => src === leader && dst === id && us > due - since);
    const isMute = id !== leader && view.nodes[leader].byzantine === 'silent';
    const isDeaf = scene.up.includes(id) && (isLate || isMute || !scene.talk(leader, id));
    return isDeaf && scene.reach(id, voters).length >= majority(voters) ? 2 * (due - since) + ELECTION_US : 0;
  });
  return Math.max(0, ...waits);
}
