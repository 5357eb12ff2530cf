/** The story of ZAB: an election, a write, and a server that comes back. */

import {endedBy} from '../../core/events.js';
import {comeback} from '../shared/leaders/comeback.js';
import {candidaciesOf, everyElection} from '../shared/leaders/elections.js';
import {cellsOf, lastCells, logIn} from '../shared/leaders/logs.js';
import {write} from '../shared/leaders/replication.js';
import {majority} from '../shared/leaders/situations.js';
import {zxidText} from '../shared/zxids.js';
import {cue, flying, helpersIn, slotsOf} from '../stories/cues.js';
import {rejoining} from './rejoining.js';
import {votersOf} from './situations.js';
import {decidingField} from './votes.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../figure/story/run.js' */

/** @type {import('../shared/leaders/replication.js').Replication} */
export const BROADCAST = {
  takes: 'propose',
  placeOf: ({zxid}) => Number(zxid),
  isCopy: ({type, fields}, {zxid}) => type === 'Proposal' && fields.txn.zxid === Number(zxid),
  isConfirmation: ({type, fields}, {zxid}) => type === 'Ack' && fields.zxid === Number(zxid),
  counts: ['acknowledged', 'follower'],
  commits: 'commit',
  covers: (data, {zxid}) => data.zxid === zxid,
  copies: 'zookeeper.proposes',
  reads: {'read-locally': 'read.local'},
  confirms: (run, taken, acks) => ({key: 'zab.acks', more: {cells: loggedBy(run, taken, acks)}}),
  params: ({zxid}) => ({zxid: zxidText(Number(zxid))}),
  announces: (run, commit, params, slots) =>
    cue(commit, 'commit', 'zookeeper.commits', params, {
      ...flying(run.wave(commit, 'Commit'), helpersIn(slots)),
      slots,
      isDetail: true,
    }),
};

/** A proposal in the logs of those that acknowledge it. @param {Run} run @param {Applied} taken @param {Sent[]} acks */
function loggedBy(run, {data}, acks) {
  const isIt = (/** @type {import('../../types.js').Cell} */ {name}) => name === zxidText(Number(data.zxid));
  return acks.flatMap(({src, time}) => cellsOf(src, logIn(run.sceneAt(time), src).filter(isIt)));
}

/** @param {Run} run @returns {Cue[]} */
export const story = run => [...elections(run), ...write(run, BROADCAST, votersOf(run.before)), ...repairs(run)];

/** Returns the cues in which a leader steps down, or a server gets the leader's history. @param {Run} run */
export function repairs(run) {
  const cues = comeback(run);
  return [...cues, ...rejoining(run, cues)];
}

/** @param {Run} run */
export const elections = run => [
  ...lastProposal(run),
  ...lostFollowers(run),
  ...everyElection(run, 'established', election, essential),
];

/** Returns the steps (cues) of an election that even a short story keeps: why the winner wins, how its history reaches
 * the others, and that it leads only after that.
 * @param {Cue[]} cues of an election */
const essential = cues =>
  ['beat.zab.better', 'beat.zab.syncs', 'conclusion.elected'].flatMap(start => {
    const steps = cues.filter(({key}) => key.startsWith(start));
    return steps.find(({key}) => key !== start) ?? steps.slice(0, 1);
  });

/** A crashed leader's proposal reaches one follower, because its other copies were dropped. It is told in place of a straggler.
 * @param {Run} run @returns {Cue[]} */
function lastProposal(run) {
  const {messages} = run.before.view;
  const copies = (/** @type {string} */ kind) =>
    run.events.flatMap(event => {
      const m = event.kind === kind && messages[endedBy(event)];
      return m && m.type === 'Proposal' && !run.sceneAt(run.began).up.includes(m.src) ? [{...m, time: event.time}] : [];
    });
  const [arrived, ...more] = copies('deliver');
  if (!arrived || more.length || !copies('drop').some(({time}) => time === run.began)) return [];
  const {src, dst: node, time, fields} = arrived;
  const zxid = zxidText(fields.txn.zxid);
  const entriesOf = (/** @type {string} */ id, /** @type {number} */ at) =>
    logIn(run.sceneAt(at), id).filter(({name}) => name === zxid);
  // It waits if it has overtaken an earlier packet.
  const logged = run.applied.find(it => it.node === node && it.time >= time && entriesOf(node, it.time).length);
  if (!logged || run.before.members.some(id => id !== src && id !== node && entriesOf(id, logged.time).length))
    return [];
  const lit = {cells: cellsOf(node, entriesOf(node, logged.time)), board: true};
  return cue(logged, 'copy', 'zab.only', {node, zxid, src: [src], cause: 'crashed'}, lit);
}

/** Why a leader steps down although a majority is in its reach. @param {Run} run @returns {Cue[]} */
function lostFollowers(run) {
  const [end] = run.all('quorum-lost');
  if (!end) return [];
  const leader = end.node;
  const [first] = run.all('leader-silent', 'learner-lost', 'quorum-lost');
  const [early, late] = [first, end].map(({time}) => run.sceneAt(time - 1));
  const voters = votersOf(late);
  const reached = late.reach(leader, voters);
  if (reached.length < majority(voters)) return [];
  const stalled = reached.filter(id => hasGap(early, id, leader) || hasGap(early, leader, id));
  if (stalled.length) return cue({time: first.time - 1}, 'timeout', 'zab.gaps', {leader, nodes: stalled});
  const nodes = reached.filter(id => id !== leader && late.state(id).leaderId !== leader);
  return nodes.length ? cue({time: end.time - 1}, 'timeout', 'zab.deserted', {leader, nodes}) : [];
}

/** Whether a server holds packets back until an earlier one comes. @param {Run['before']} scene @param {string} id @param {string} sender */
const hasGap = (scene, id, sender) => scene.state(id).links[sender]?.held.length > 0;

/** Observers look for the leader too, but have no vote. @param {Run} run @param {string} rule @param {Applied} won */
const ofVoters = (run, rule, won) =>
  candidaciesOf(run, rule, won).filter(({node}) => votersOf(run.before).includes(node));

/** Fast leader election, then the new epoch. @param {Run} run @param {Applied} won @returns {Cue[]} */
function election(run, won) {
  const {node: leader} = won,
    {epoch, quorum, of} = won.data;
  const failed = failedElection(run, won);
  const looks = ofVoters(run, 'look-for-leader', won).find(({time}) => time > (failed?.time ?? -1));
  const stepsDown = run.all('quorum-lost').some(({time}) => looks && time >= looks.time && time < won.time); // that has its own beat
  const better = comparison(run, won, looks?.time ?? 0);
  const absent = absentFavourite(run, won);
  const syncs = run.by(leader, 'epoch-quorum', 0, won.time).at(-1);
  const counted = run.by(leader, 'leader-acknowledged', syncs?.time, won.time);
  const slots = slotsOf('synced', leader, quorum.length, counted, 'voter', quorum);
  const history = {...flying(run.wave(syncs, 'NewLeader'), helpersIn(slots)), slots};
  return [
    ...cue(failed, 'votes', 'zab.in-vain', {old: failed?.data.leader}, {subject: failed?.data.quorum, board: true}),
    ...(stepsDown ? [] : candidacy(run, won, better)),
    ...better,
    ...(absent.length ? absent : voted(run, won)),
    ...cue(syncs, 'sync', 'zab.syncs', {leader, epoch}, history),
    ...cue(won, 'leader', 'conclusion.elected.zab', {leader, need: quorum.length, of, era: epoch}, {slots}),
  ];
}

/** Returns the cue in which the winner votes for itself. Any other server would change its vote while that sentence stands.
 * @param {Run} run @param {Applied} won @param {Cue[]} better the comparisons that follow @returns {Cue[]} */
function candidacy(run, won, better) {
  const {node} = won;
  const looks = ofVoters(run, 'look-for-leader', won).findLast(it => it.node === node);
  if (!looks || !keepsVote(run, looks, won)) return [];
  const votes = flying(run.wave(looks, 'Notification'), [better[0]?.params.node]);
  const zxid = zxidText(run.sceneAt(looks.time).state(node).lastProcessed);
  return cue(looks, 'candidate', 'zab.looks', {node, zxid}, {...votes, isDetail: better.length > 0});
}

/** Returns the cue for the moment at which the winner has a majority of votes, but is not yet established as leader.
 * @param {Run} run @param {Applied} won @returns {Cue[]} */
function voted(run, {node: leader, time}) {
  const over = run.by(leader, 'election-over', 0, time).at(-1);
  const members = over?.data.leader === leader ? over.data.quorum : [];
  if (members.length < Math.max(2, majority(votersOf(run.before)))) return [];
  const band = {label: 'beat.slots.votes', node: leader, members};
  return cue(over, 'votes', 'zab.voted', {leader}, {band, isMinor: true});
}

/** Why a server in the winner's reach has lost, although it still leads or would win the comparison.
 * @param {Run} run @param {Applied} won @returns {Cue[]} */
function absentFavourite(run, {node: leader, time}) {
  const over = run.by(leader, 'election-over', 0, time).at(-1);
  if (!over) return [];
  const scene = run.sceneAt(over.time - 1);
  const rivals = scene.reach(leader, votersOf(scene));
  const leading = rivals.find(id => scene.state(id).role === 'leading');
  const node = leading ?? rivals.find(id => decidingField(scene, id, leader));
  return node ? cue(over, 'votes', leading ? 'zab.absent' : 'zab.too-late', {node, leader}) : [];
}

/** A vote can outlive its candidate and win. The later winner has then followed a server that it does not reach.
 * @param {Run} run @param {Applied} won */
const failedElection = (run, won) =>
  ofVoters(run, 'election-over', won).findLast(
    ({node, time, data}) => node === won.node && !run.sceneAt(time).reach(node).includes(data.leader),
  );

/** Returns up to two cues in which a server changes its vote to the winner, each with the deciding field: epoch, last zxid
 * or id. The first is about a voter with an older history, and the second about one with the same. If there is such a tie,
 * the first is told only of a voter with a higher id than the winner.
 * @param {Run} run @param {Applied} won @param {number} since @returns {Cue[]} */
function comparison(run, won, since) {
  const {node: leader} = won;
  const reasonOf = (/** @type {{node: string, time: number}} */ {node, time}) => {
    const {currentEpoch, lastProcessed, vote} = run.sceneAt(time).state(node);
    if (vote.peerEpoch > currentEpoch) return '.epoch';
    if (vote.zxid <= lastProcessed) return '';
    return zxidText(vote.zxid) === `${currentEpoch}.0` ? '.start' : '.zxid'; // no write has that zxid
  };
  const voters = votersOf(run.before);
  const moves = run.sent
    .filter(m => m.type === 'Notification' && m.fields.leader === leader && m.time >= since && m.time <= won.time)
    .map(({src, time}) => ({node: src, time}))
    .filter(({node, time}) => node !== leader && voters.includes(node) && isNewVote(run, node, time, leader))
    .filter(move => keepsVote(run, move, won));
  const behind = moves.filter(reasonOf);
  const larger = behind.find(({node}) => voters.indexOf(node) > voters.indexOf(leader));
  const tied = moves.find(move => !reasonOf(move) && move.time !== larger?.time);
  const older = larger ?? (tied ? undefined : behind.at(0));
  return [older, tied].flatMap(moved => {
    if (!moved) return [];
    const {node, time} = moved;
    const cells = lastCells(run.sceneAt(time), [leader, node]);
    const more = {cells, subject: [leader], board: true, isMinor: Boolean(older) && moved === tied};
    return cue(moved, 'votes', `zab.better${reasonOf(moved)}`, {node, leader}, more);
  });
}

/** Whether a server votes for nobody but the winner from a time on, so that a sentence about its vote stays true.
 * @param {Run} run @param {{node: string, time: number}} since @param {Applied} won */
const keepsVote = (run, {node, time}, won) =>
  run.sent
    .filter(m => m.type === 'Notification' && m.src === node && m.time > time && m.time <= won.time)
    .every(({fields}) => fields.leader === won.node);

/** Whether a server that looks for a leader changes its vote to this one. @param {Run} run @param {string} node
 * @param {number} time @param {string} leader */
function isNewVote(run, node, time, leader) {
  const [was, is] = [time - 1, time].map(at => run.sceneAt(at).state(node));
  return is.role === 'looking' && is.vote?.leader === leader && was.vote?.leader !== leader;
}
