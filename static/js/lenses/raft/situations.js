/** What is going on in Raft, the most urgent first. */

import {leaders} from '../../core/leaders.js';
import {
  countingVoters,
  leaderless,
  leadership,
  majority,
  majorityLimits,
  withoutSome,
} from '../shared/leaders/situations.js';
import {CALM, TROUBLE, TURN, WORK, tell} from '../situations/telling.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {import('../../types.js').Told} Told */
/** @typedef {{id: string, s: Record<string, any>}} Server */

/** So many of the latest committed entries are still told of, to whoever has not read it. */
const STILL = 4;

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export const situation = scene => situations(scene).map(told => countingVoters(scene, told));

/** While servers disagree about the membership, timing decides whose majority counts. @param {Scene} scene */
export function limits(scene) {
  const known = scene.up
    .map(id => scene.state(id))
    .filter(s => lastIndex(s) && s.configuration)
    .map(s => s.configuration);
  const isChanging = known.some(
    ({voters, oldVoters}) => oldVoters?.length || String(voters) !== String(known[0].voters),
  );
  return isChanging ? null : countingVoters(scene, majorityLimits(scene, votersOf(scene)));
}

/** @param {Scene} scene */
function situations(scene) {
  const servers = scene.up.map(id => ({id, s: scene.state(id)}));
  const leading = servers.filter(({s}) => s.role === 'leader').sort((a, b) => a.s.currentTerm - b.s.currentTerm);
  const voters = votersOf(scene);
  const candidates = servers.filter(({s}) => STANDS.has(s.role)).sort((a, b) => b.s.votes.length - a.s.votes.length);
  const trouble =
    twoMemberships(scene) ??
    leadership(
      scene,
      leading.map(l => l.id),
      voters,
    );
  if (trouble) return [trouble];
  const [leader] = leading;
  if (!leader) return [candidates.length ? election(candidates, voters) : null, leaderless(scene, 'raft')];
  return [
    outsiders(scene, leader, candidates, voters),
    change(leader),
    lagging(scene, leader, voters),
    writing(scene, leader, voters),
    candidates.some(({id}) => voters.includes(id)) ? null : tellSteadyLeader(scene, leader, voters),
    ...Array.from({length: STILL}, (_, before) => tellCopies(scene, leader, voters, leader.s.commitIndex - before)),
    beginning(scene, leader, voters),
  ];
}

/** Two leaders that disagree about the voters, as after a forced recovery. Both may be able to commit. @param {Scene} scene */
export function twoMemberships(scene) {
  const [fresh, ...others] = leaders(scene.view, scene.lens).filter(id => scene.up.includes(id));
  const votersAt = (/** @type {string} */ id) => String(scene.state(id).configuration?.voters);
  const old = others.find(id => votersAt(id) !== votersAt(fresh));
  return old ? tell('raft.two-memberships', {old, fresh}, TROUBLE, old, fresh) : null;
}

/** The conclusion of an election that this server has won. @param {Record<string, any>} s */
export const electedKey = s => (s.configuration?.oldVoters?.length ? 'elected.raft.joint' : 'elected.raft');

const STANDS = new Set(['candidate', 'pre-candidate']);

/** Who votes, by the configuration of the latest leader, or else of the server with the newest log.
 * @param {Scene} scene @param {string} [preferred] of several leaders, the one that counts @returns {string[]} */
export function votersOf(scene, preferred = '') {
  const all = leaders(scene.view, scene.lens).filter(id => scene.up.includes(id));
  const leading = all.includes(preferred) ? [preferred] : all;
  const byLog = scene.up.filter(id => scene.state(id).log).sort((a, b) => compareLogs(scene.state(b), scene.state(a)));
  const known = [...leading, ...byLog].map(id => scene.state(id).configuration?.voters);
  /** @type {string[]} */ const voters = known.find(some => some?.length) ?? scene.members;
  const isOnlyOutsiders = scene.up.length > 0 && !voters.some(id => scene.up.includes(id));
  return (isOnlyOutsiders && savedVoters(scene)) || voters;
}

/** The voters in the newest log on any disk. A server that was never added knows only the first ones.
 * @param {Scene} scene @returns {string[]|undefined} */
function savedVoters(scene) {
  const states = scene.members.map(id => scene.state(id)).filter(s => s.log);
  const [newest] = states.sort((a, b) => compareLogs(b, a));
  const change = newest?.log.findLast((/** @type {any} */ entry) => entry.command?.voters);
  return (change?.command ?? newest?.snapshot?.configuration)?.voters;
}

/** @param {Server[]} candidates the one with most votes first
 * @param {string[]} usual the voters, where a candidate has no configuration of its own */
function election(candidates, usual) {
  const [{id: node, s}] = candidates;
  const voters = s.configuration?.voters?.length ? s.configuration.voters : usual;
  const params = {node, term: s.currentTerm, have: s.votes.length, need: majority(voters), of: voters.length};
  if (s.configuration?.oldVoters?.length) return tell('raft.election.joint', {node}, TURN, node);
  if (candidates.length > 1) return tell('raft.rivals', {...params, nodes: candidates.map(c => c.id)}, TROUBLE);
  if (s.role === 'pre-candidate') return tell('raft.pre-vote', {...params, term: s.currentTerm + 1}, TURN, node);
  return tell('raft.election', params, TURN, node, s.currentTerm);
}

/** Somebody stands although there is a leader. @param {Scene} scene @param {Server} leader @param {Server[]} candidates @param {string[]} voters */
function outsiders(scene, leader, candidates, voters) {
  const first = candidates.find(({id}) => voters.includes(id));
  if (!first) return null;
  const params = {node: first.id, leader: leader.id, term: first.s.currentTerm};
  const have = scene.reach(first.id, voters).length;
  const isAsking = first.s.role === 'pre-candidate';
  if (have < majority(voters))
    return tell(
      isAsking ? 'raft.outsider.pre-vote' : 'raft.outsider',
      {...params, have, of: voters.length},
      TURN,
      first.id,
    );
  if (isAsking) return tell('raft.asks', params, TURN, first.id);
  return tell(first.s.currentTerm > leader.s.currentTerm ? 'raft.challenge' : 'raft.beaten', params, TURN, first.id);
}

/** The members change, or the leader hands over. @param {Server} leader */
function change({id, s}) {
  if (s.transfer) return tell('raft.transfer', {leader: id, target: s.transfer}, TURN, id);
  if (s.configuration?.oldVoters?.length)
    return tell('raft.joint', {leader: id, old: s.configuration.oldVoters, fresh: s.configuration.voters}, TURN);
  return null;
}

/** The last index that the snapshot stands for: the log begins behind it. @param {Record<string, any>} s */
export const compacted = s => s.snapshot?.lastIncludedIndex ?? 0;
/** @param {Record<string, any>} s */
export const lastIndex = s => compacted(s) + (s.log?.length ?? 0);
/** @param {Record<string, any>} s */
const lastTerm = s => s.log.at(-1)?.term ?? s.snapshot?.lastIncludedTerm ?? 0;
/** Positive if the first server's log is more up to date (§5.4.1). @param {Record<string, any>} a @param {Record<string, any>} b */
export const compareLogs = (a, b) => lastTerm(a) - lastTerm(b) || lastIndex(a) - lastIndex(b);

/** A member was away, and lacks more than what is on its way to everybody; a spare server lacks nothing.
 * @param {Scene} scene @param {Server} leader @param {string[]} voters */
function lagging(scene, {id, s}, voters) {
  const behind = scene
    .reachFreely(id, [...voters, ...(s.configuration?.learners ?? [])])
    .filter(peer => lastIndex(scene.state(peer)) < s.commitIndex - 1);
  const [node] = behind.sort((a, b) => lastIndex(scene.state(a)) - lastIndex(scene.state(b)));
  if (!node) return null;
  const has = lastIndex(scene.state(node));
  return tell(
    has < compacted(s) ? 'raft.snapshot' : 'raft.lagging',
    {node, leader: id, count: s.commitIndex - has},
    TURN,
    node,
  );
}

/** The oldest entry that is not committed yet; at the start of a term, the one that commits those before it.
 * @param {Scene} scene @param {Server} leader @param {string[]} voters */
function writing(scene, leader, voters) {
  const {id, s} = leader;
  const open = s.log.slice(s.commitIndex - compacted(s));
  if (!open.length) return null;
  const own = open.findIndex((/** @type {any} */ entry) => entry.term === s.currentTerm);
  if (own < 0) return tell('raft.older', {leader: id, term: open.at(-1).term}, TURN, s.commitIndex + 1);
  return tellCopies(scene, leader, voters, s.commitIndex + 1 + own);
}

/** The leader's entry at an index, and how many logs have it: whoever looks sees them all, the leader hears of them later.
 * @param {Scene} scene @param {Server} leader @param {string[]} voters @param {number} index @returns {Told|null} */
function tellCopies(scene, {id, s}, voters, index) {
  const entry = s.log[index - 1 - compacted(s)];
  if (!entry) return null;
  const have = voters.filter(peer => hasEntry(scene.state(peer), index, entry.term)).length;
  const params = {leader: id, have, of: voters.length, need: majority(voters), term: entry.term};
  if (!entry.command) return entry.term === s.currentTerm ? tell('raft.begins', params, TURN, entry.term) : null;
  const {client, op, key} = entry.command;
  if (!client) return null;
  return op === 'get'
    ? tell('raft.reading', {...params, client, key}, WORK, index)
    : tell('raft.writing', {...params, client, op: entry.command}, WORK, index);
}

/** @param {Record<string, any>} s @param {number} index @param {number} term */
const hasEntry = (s, index, term) => compacted(s) >= index || s.log?.[index - 1 - compacted(s)]?.term === term;

/** Whether two logs have different entries at some index. @param {Record<string, any>} a @param {Record<string, any>} b */
export function doLogsConflict(a, b) {
  const [shorter, longer] = lastIndex(a) <= lastIndex(b) ? [a, b] : [b, a];
  return !hasEntry(longer, lastIndex(shorter), lastTerm(shorter));
}

/** The entry with which the term has begun. @param {Scene} scene @param {Server} leader @param {string[]} voters */
function beginning(scene, leader, voters) {
  const {s} = leader;
  const at = s.log.findIndex((/** @type {any} */ entry) => entry.term === s.currentTerm);
  return at < 0 || s.log[at].command ? null : tellCopies(scene, leader, voters, compacted(s) + at + 1);
}

/** @param {Scene} scene @param {Server} leader @param {string[]} voters */
function tellSteadyLeader(scene, {id, s}, voters) {
  const stranded = scene.waiting.find(
    ({s: asks}) => asks.server && asks.server !== id && !scene.up.includes(asks.server),
  );
  if (stranded) return tell('waits', {client: stranded.client, server: stranded.s.server}, WORK, stranded.client);
  const nodes = scene.reach(id, voters).filter(peer => peer !== id && scene.isRuled(id, peer, 'AppendEntries'));
  if (nodes.length) return tell('raft.unheard', {leader: id, term: s.currentTerm, nodes}, CALM, id, nodes);
  const key = voters.length === 1 ? 'raft.alone' : 'raft.steady';
  return withoutSome(scene, id, voters) ?? tell(key, {leader: id, term: s.currentTerm, of: voters.length}, CALM, id);
}
