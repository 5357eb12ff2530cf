/** What can happen to a leader who needs a majority, whatever the protocol: two at once, one cut off, nobody with a majority. */

import {CALM, TROUBLE, TURN, cutOffClients, stuckIn, tell} from '../../situations/telling.js';

/** @typedef {import('../scene.js').Scene} Scene */

/**
 * @param {Scene} scene @param {string[]} leaders those who believe that they lead, the longest-serving first
 * @param {string[]} voters of whom a majority decides @param {string} [alone] the key for a leader when no side has a majority
 */
export function leadership(scene, leaders, voters, alone = 'leader.alone') {
  const of = voters.length,
    need = majority(voters);
  const reach = (/** @type {string} */ id) => scene.reach(id, voters).length;
  if (leaders.length > 1)
    return countingVoters(scene, rivals(leaders[0], leaders[leaders.length - 1], reach, of, need));
  const lack = lackOfMajority(scene, voters);
  const [leader] = leaders;
  if (leader && reach(leader) < need) {
    return countingVoters(
      scene,
      tell(lack ? alone : 'leader.left', {leader, have: reach(leader), of, need}, TROUBLE, leader),
    );
  }
  if (!lack) return null;
  if (!scene.up.length) return tell('rest.none', {}, TROUBLE);
  const [asks] = scene.waiting;
  return asks && lack.count.have
    ? tell(`${lack.key}.waits`, {...lack.count, client: asks.client}, TROUBLE)
    : tellLack(lack, voters);
}

/** @param {NonNullable<ReturnType<typeof lackOfMajority>>} lack @param {string[]} voters */
export const tellLack = ({key, count}, voters) =>
  count.have ? tell(key, count, TROUBLE) : tell('majority.none', {nodes: voters}, TROUBLE);

/** The most voters that one of them reaches, and whether they are a majority. @param {Scene} scene @param {string[]} [voters] */
export function majorityIn(scene, voters = scene.members) {
  const sides = voters.filter(id => scene.up.includes(id)).map(id => scene.reach(id, voters));
  const [side = []] = sides.sort((a, b) => b.length - a.length);
  const counts = {have: side.length, of: voters.length, need: majority(voters)};
  return {side, isMajority: counts.have >= counts.need, counts};
}

/** What still works where a write needs a majority of these voters. @param {Scene} scene @param {string[]} [voters] */
export function majorityLimits(scene, voters = scene.members) {
  if (!impliesMajority({op: 'put'}, scene.lens)) return null;
  const lack = lackOfMajority(scene, voters);
  if (lack) return stuckIn(tellLack(lack, voters));
  const electable = scene.up.filter(id => voters.includes(id) && scene.reach(id, voters).length >= majority(voters));
  return cutOffClients(
    scene,
    electable.flatMap(id => scene.reach(id)),
  );
}

/** Where some servers do not vote, a sentence calls what it counts voters: `{voters:voters|servers}`. A link counts
 * only if it works in both directions, which a sentence says where that matters: `{isOneWay:…|…}`.
 * @template {{params: import('../../../types.js').Fields}|null} T @param {Scene} scene @param {T} sentence @returns {T} */
export function countingVoters(scene, sentence) {
  if (!sentence?.params.of) return sentence;
  const params = {...sentence.params};
  if (params.of < scene.members.length) params.voters = true;
  if (scene.hasOneWayCut) params.isOneWay = true;
  return {...sentence, params};
}

/** @param {Scene} scene @param {string} protocol @param {string} leader */
export const leaderGone = ({view}, protocol, leader) =>
  tell(
    `${protocol}.leader-gone`,
    {leader, ...(view.nodes[leader]?.status === 'paused' && {isPaused: true})},
    TURN,
    leader,
  );

/** Nobody leads or stands: the leader is gone, or there has been none. @param {Scene} scene @param {string} protocol */
export function leaderless(scene, protocol) {
  const gone = scene.up.map(id => scene.state(id).leaderId).find(id => id && !scene.up.includes(id));
  return gone ? leaderGone(scene, protocol, gone) : tell(`${protocol}.nobody`, {}, CALM);
}

/** Why no voter reaches a majority: too few run, or they are cut off from each other. Null if one does.
 * @param {Scene} scene @param {string[]} voters */
export function lackOfMajority(scene, voters) {
  const {isMajority, counts} = majorityIn(scene, voters);
  if (isMajority) return null;
  const running = voters.filter(id => scene.up.includes(id)).length;
  const isCut = running >= counts.need;
  return {isCut, key: isCut ? 'majority.cut' : 'majority.crashed', count: isCut ? counts : {...counts, have: running}};
}

/** The voters that a leader does not reach, and the count of those that it does.
 * @param {Scene} scene @param {string} leader @param {string[]} voters */
export function followingOf(scene, leader, voters) {
  const reached = scene.reach(leader, voters);
  const nodes = voters.filter(id => !reached.includes(id));
  return {leader, nodes, have: reached.length, of: voters.length, need: majority(voters)};
}

/** Whether a leader is sure to commit. While the membership changes, it needs the old voters too.
 * @param {Scene} scene @param {string} leader @param {string[]} voters */
export function canCommit(scene, leader, voters) {
  const groups = [voters, scene.state(leader).configuration?.oldVoters ?? []].filter(group => group.length);
  return groups.every(group => scene.reachFreely(leader, group).length >= majority(group));
}

/** That a leader goes on without some voters, if it does. @param {Scene} scene @param {string} leader @param {string[]} voters */
export function withoutSome(scene, leader, voters) {
  const params = followingOf(scene, leader, voters);
  const key = canCommit(scene, leader, voters) ? 'leader.without' : 'leader.remains';
  return params.nodes.length ? countingVoters(scene, tell(key, params, CALM, leader, params.nodes.join())) : null;
}

/** @param {string} old @param {string} fresh @param {(id: string) => number} reach @param {number} of @param {number} need */
function rivals(old, fresh, reach, of, need) {
  const few = reach(old),
    many = reach(fresh);
  const key = few >= need ? 'leaders.meet' : many >= need ? 'leaders.two' : 'leaders.powerless';
  return tell(key, {old, fresh, few, many, of, need}, TROUBLE, old, fresh);
}

/** Then no timer runs out, even if they are too few to commit. @param {Scene} scene @param {{id: string}[]} leaders */
export const allHearALeader = (scene, leaders) => scene.up.every(id => leaders.some(one => scene.talk(one.id, id)));

/** The voters of a protocol whose membership is fixed. @param {Scene} scene */
export const withoutObservers = ({members, lens}) =>
  members.filter(id => !lens.described.options?.observers?.includes(id));

/** @param {string[]} voters */
export const majority = voters => Math.floor(voters.length / 2) + 1;

/** Whether a protocol says “accepted” and “chosen” for “stored” and “committed”. @param {{service: string}} lens */
export const saysChosen = ({service}) => service === 'multi-paxos';

/** The conclusion of a write whose answer comes from this server. Raft does not commit an entry of an earlier term by counting
 * its copies (§5.4.2). @param {Scene} scene @param {string} server @param {import('../../../types.js').Fields} [request]
 * @param {string[]} [voters] */
export function committedKey(scene, server, {client, serial} = {}, voters = scene.members) {
  if (scene.view.nodes[server]?.status === 'crashed') return 'committed.sent';
  const {log = [], currentTerm} = scene.state(server);
  const entry =
    client && log.find((/** @type {any} */ it) => it?.command?.client === client && it.command.serial === serial);
  if (entry && entry.term < currentTerm) return 'committed.earlier';
  if (entry && isStoredJointly(scene, log, entry)) return 'committed.joint';
  const leads = scene.up.includes(server) && scene.lens.standing(scene.state(server)) === 'leads';
  if (leads && scene.reach(server, voters).length < majority(voters)) return 'committed.in-time';
  const commands = log.map((/** @type {any} */ it) => it?.command ?? it); // Multi-Paxos's log has bare commands
  const first = client && commands.find((/** @type {any} */ it) => it?.client === client && it.serial === serial);
  return first?.again ? 'committed.second-try' : 'committed';
}

/** Whether an entry was logged under joint consensus, and both majorities have it.
 * @param {Scene} scene @param {import('../../../types.js').Fields[]} log @param {import('../../../types.js').Fields} entry */
function isStoredJointly(scene, log, entry) {
  const {voters, oldVoters} = log.slice(0, log.indexOf(entry)).findLast(it => it?.command?.voters)?.command ?? {};
  const {client, serial} = entry.command;
  const hasIt = (/** @type {string} */ id) =>
    scene
      .state(id)
      .log?.some((/** @type {any} */ {command}) => command?.client === client && command.serial === serial);
  return oldVoters?.length > 0 && [voters, oldVoters].every(group => group.filter(hasIt).length >= majority(group));
}

/** The conclusion that repeats an answer. @param {import('../../../types.js').Fields} answer */
export const answeredKey = ({op, result}) =>
  op?.op !== 'get' ? 'answered' : result ? 'answered.read' : 'answered.nothing';

/** Whether the answer to this request means that a majority has stored it. With a seeded bug, the leader's count can be wrong,
 * and an option lets it answer without counting.
 * @param {import('../../../types.js').Fields} op @param {import('../../../types.js').Lens} lens */
export const impliesMajority = ({op}, {described}) =>
  op === 'put' && !described.mutant && described.options?.acknowledge !== 'leader';
