/** What is going on in a ZooKeeper ensemble (ZAB), the most urgent first. */

import {
  countingVoters,
  leaderGone,
  leadership,
  majority,
  majorityLimits,
  withoutObservers,
  withoutSome,
} from '../shared/leaders/situations.js';
import {CALM, TURN, WORK, tell} from '../situations/telling.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {{id: string, s: Record<string, any>}} Server */

const COUNTERS = 2 ** 32;
/** So many of the latest committed transactions are still told of, to whoever has not read it. */
const STILL = 4;

export const votersOf = withoutObservers;

/** @param {Scene} scene @returns {(import('../../types.js').Told|null)[]} */
export const situation = scene => situations(scene).map(told => countingVoters(scene, told));

/** @param {Scene} scene */
export const limits = scene => countingVoters(scene, majorityLimits(scene, votersOf(scene)));

/** @param {Scene} scene */
function situations(scene) {
  const servers = scene.up.map(id => ({id, s: scene.state(id)}));
  const voters = votersOf(scene);
  const serving = servers
    .filter(({s}) => s.role === 'leading' && s.phase === 'broadcast')
    .sort((a, b) => a.s.currentEpoch - b.s.currentEpoch);
  const trouble = leadership(
    scene,
    serving.map(l => l.id),
    voters,
    'zab.alone',
  );
  if (trouble) return [trouble];
  const [leader] = serving;
  if (!leader) return beforeServing(scene, servers, voters);
  const done = (leader.s.log ?? []).filter((/** @type {any} */ t) => t.zxid <= leader.s.committed).slice(-STILL);
  return [
    joining(
      servers.filter(({id}) => scene.talk(id, leader.id)),
      leader,
    ),
    writing(scene, leader, voters),
    withoutSome(scene, leader.id, voters) ??
      tell('zab.steady', {leader: leader.id, epoch: leader.s.currentEpoch}, CALM, leader.id),
    ...done.reverse().map((/** @type {any} */ txn) => proposed(scene, leader, voters, txn.zxid)),
    syncing(scene, leader, voters),
    discovery(leader, voters),
  ];
}

/** @param {Scene} scene @param {Server[]} servers @param {string[]} voters */
function beforeServing(scene, servers, voters) {
  const elected = servers.find(({s}) => s.role === 'leading');
  if (!elected) return [silence(scene, servers), election(servers, voters), looking(servers, voters)];
  const begins = discovery(elected, voters);
  return elected.s.phase === 'discovery' ? [begins] : [syncing(scene, elected, voters), begins];
}

/** Who has connected to the one that is elected, itself among them. @param {Server} elected @param {string[]} voters */
function discovery({id, s}, voters) {
  const have = voters.filter(peer => peer === id || peer in (s.learners ?? {})).length;
  return tell(
    'zab.discovery',
    {leader: id, have, of: voters.length, need: majority(voters)},
    TURN,
    id,
    s.acceptedEpoch,
  );
}

/** Who has its history, and has said so on disk. @param {Scene} scene @param {Server} elected @param {string[]} voters */
function syncing(scene, {id, s}, voters) {
  const have = voters.filter(peer => scene.state(peer).currentEpoch === s.acceptedEpoch).length;
  return tell('zab.sync', {leader: id, have, of: voters.length, need: majority(voters)}, TURN, id, s.acceptedEpoch);
}

/** The followers have not noticed yet that their leader is gone. @param {Scene} scene @param {Server[]} servers */
function silence(scene, servers) {
  const gone = servers.find(({s}) => s.role === 'following' && s.leaderId && !scene.up.includes(s.leaderId))?.s
    .leaderId;
  return gone ? leaderGone(scene, 'zab', gone) : null;
}

/** Whom most of those who look for a leader vote for. @param {Server[]} servers @param {string[]} voters */
function election(servers, voters) {
  /** @type {Map<string, number>} */
  const votes = new Map();
  for (const {id, s} of servers)
    if (s.vote && voters.includes(id)) votes.set(s.vote.leader, (votes.get(s.vote.leader) ?? 0) + 1);
  const [best] = [...votes].sort((a, b) => b[1] - a[1]);
  if (!best || votes.size > 1 || best[1] < 2) return null;
  return tell('zab.agreed', {node: best[0], have: best[1], of: voters.length, need: majority(voters)}, TURN, best[0]);
}

/** @param {Server[]} servers @param {string[]} voters */
const looking = (servers, voters) =>
  servers.some(({s}) => s.role === 'looking' && s.vote)
    ? tell('zab.looking', {of: voters.length, need: majority(voters)}, TURN)
    : tell('zab.nobody', {}, CALM);

/** A server that comes back gets what it has missed. @param {Server[]} servers @param {Server} leader */
function joining(servers, leader) {
  const late = servers.find(({s}) => s.role === 'following' && s.leaderId === leader.id && s.phase !== 'broadcast');
  if (late)
    return tell(
      `zab.joins.${late.s.syncMode?.toLowerCase() || 'begins'}`,
      {node: late.id, leader: leader.id},
      TURN,
      late.id,
    );
  const lost = servers.find(({s}) => s.role === 'looking');
  return lost ? tell('zab.lost', {node: lost.id, leader: leader.id}, TURN, lost.id) : null;
}

/** The oldest proposal that is not committed yet. @param {Scene} scene @param {Server} leader @param {string[]} voters */
function writing(scene, leader, voters) {
  const txn = (leader.s.log ?? []).find((/** @type {any} */ t) => t.zxid > leader.s.committed);
  return txn ? proposed(scene, leader, voters, txn.zxid) : null;
}

/** A transaction, and how many logs have it. @param {Scene} scene @param {Server} leader @param {string[]} voters @param {number} zxid */
function proposed(scene, {id}, voters, zxid) {
  const has = (/** @type {Record<string, any>} */ s) =>
    (s.snapshot?.zxid ?? 0) >= zxid || s.log?.some((/** @type {any} */ t) => t.zxid === zxid);
  const have = voters.filter(peer => has(scene.state(peer))).length;
  const params = {leader: id, have, of: voters.length, need: majority(voters)};
  return tell('zab.writing', {...params, zxid: `${Math.floor(zxid / COUNTERS)}.${zxid % COUNTERS}`}, WORK, zxid, id);
}
