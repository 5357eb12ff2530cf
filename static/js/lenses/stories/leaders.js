/** The stories of Raft and Multi-Paxos: an election, a write, and a server that comes back. ZAB shares the last two. */

import {impliesMajority, majority} from '../situations/leaders.js';
import {votersOf} from '../situations/raft.js';
import {
  answerTo,
  arriving,
  asking,
  cue,
  flying,
  helpersIn,
  isEqual,
  isSameRequest,
  nodesOf,
  requestIn,
  slotsOf,
} from './cues.js';

/** @import {Fields} from '../../types.js' */
/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../figure/story/run.js' */
/**
 * How a protocol replicates one entry. An `entry` is the data of the rule with which the leader takes it.
 * @typedef {object} Replication
 * @property {string} takes that rule
 * @property {(m: Sent, entry: Fields) => boolean} isCopy
 * @property {(m: Sent, entry: Fields) => boolean} isConfirmation
 * @property {[rule: string, field: string]} counts the rule that counts a confirmation, and where it names its sender
 * @property {string} commits the rule that commits
 * @property {(data: Fields, entry: Fields) => boolean} covers whether the data of one of these two include the entry
 */

/** @type {Replication} */
const RAFT = {
  takes: 'accept-command',
  isCopy: ({fields}, {op}) => fields.entries?.some((/** @type {Fields} */ e) => isSameRequest(e.command, op)),
  isConfirmation: ({fields}, {index}) => fields.success && fields.matchIndex >= index,
  counts: ['append-confirmed', 'peer'],
  commits: 'commit',
  covers: (data, {index}) => data.index >= index,
};

/** @type {Replication} */
const MULTI_PAXOS = {
  takes: 'assign-slot',
  isCopy: ({type, fields}, {slot}) => type === 'Accept' && fields.slot === slot,
  isConfirmation: ({type, fields}, {slot}) => type === 'Accepted' && fields.slot === slot,
  counts: ['acceptance-counted', 'acceptor'],
  commits: 'chosen',
  covers: (data, {slot}) => data.slot === slot,
};

/** @param {Run} run @returns {Cue[]} */
export const raft = run => [...raftElection(run), ...write(run, RAFT, votersOf(run.before)), ...comeback(run)];

/** @param {Run} run @returns {Cue[]} */
export const multiPaxos = run => [
  ...ballotElection(run),
  ...write(run, MULTI_PAXOS, run.before.members),
  ...comeback(run),
];

/** The candidacies before a win, on the winner's side of the network. @param {Run} run @param {string} rule @param {Applied} won */
export const candidaciesOf = (run, rule, won) =>
  run.all(rule).filter(({node, time}) => time <= won.time && run.sceneAt(time).talk(node, won.node));

/** Follows the candidate that will win. @param {Run} run @returns {Cue[]} */
function raftElection(run) {
  const won = run.pick(run.all('become-leader'));
  if (!won) return [];
  const {node} = won,
    {term, quorum, of} = won.data;
  const candidacies = candidaciesOf(run, 'start-election', won);
  const inTerm = candidacies.filter(({data}) => data.term === term);
  const own = inTerm.find(it => it.node === node);
  const slots = slotsOf(
    'votes',
    node,
    quorum.length,
    run.by(node, 'vote-counted', own?.time, won.time),
    'voter',
    quorum,
  );
  const votes = run.sent.filter(({dst, fields}) => dst === node && fields.voteGranted && fields.term === term);
  const given = votes.filter(({type}) => type === 'RequestVoteReply');
  const rivals = nodesOf(inTerm.filter(it => it !== own && it.time <= given[0]?.time));
  const split = splitVote(run, candidacies, term);
  const requests = flying(run.wave(own, 'RequestVote'), helpersIn(slots));
  return [
    ...split,
    ...cue(own, 'candidate', split.length ? 'raft.asks.again' : 'raft.asks', {node, term}, {...requests, slots}),
    ...cue(
      given[0],
      'votes',
      rivals.length ? 'raft.votes.rivals' : 'raft.votes',
      {node, rivals},
      {...flying(given, helpersIn(slots)), slots},
    ),
    ...cue(won, 'leader', 'conclusion.elected.raft', {leader: node, need: quorum.length, of, era: term}, {slots}),
  ];
}

/** The latest term before the winner's in which several candidates got in each other's way (Raft, §5.2).
 * @param {Run} run @param {Applied[]} candidacies @param {number} winning its term @returns {Cue[]} */
function splitVote(run, candidacies, winning) {
  const inTerm = (/** @type {number} */ term) => candidacies.filter(({data}) => data.term === term);
  const isSplit = (/** @type {number} */ term) =>
    term < winning && inTerm(term).length > 1 && !run.all('become-leader').some(({data}) => data.term === term);
  const term = candidacies.map(({data}) => data.term).findLast(isSplit);
  if (!term) return [];
  const rivals = inTerm(term);
  const [first, last] = [rivals[0], rivals[rivals.length - 1]];
  const need = majority(votersOf(run.before));
  const over = (candidacies.find(({data}) => data.term > term)?.time ?? run.end) - 1;
  const slots = slotsOf('votes', first.node, need, run.by(first.node, 'vote-counted', first.time, over), 'voter', [
    first.node,
  ]);
  const counted = run.all('vote-counted', 'vote-refused').findLast(({time}) => time > last.time && time < over);
  return [
    ...cue(
      last,
      'candidate',
      'raft.rivals',
      {nodes: nodesOf(rivals), term},
      {...flying(run.wave(last, 'RequestVote')), slots, isMinor: true},
    ),
    ...cue(counted, 'split', 'raft.split', {need, term}, {slots, timers: true, to: over}),
  ];
}

/** @param {Run} run @returns {Cue[]} */
function ballotElection(run) {
  const won = run.pick(run.all('become-leader'));
  if (!won) return [];
  const {node} = won,
    {ballot, quorum, of} = won.data;
  const own = run.all('prepare').find(({data}) => isEqual(data.ballot, ballot));
  const counted = run.by(node, 'promise-counted', own?.time, won.time);
  const slots = slotsOf('promises', node, quorum.length, counted, 'acceptor', quorum);
  return [
    ...cue(
      own,
      'candidate',
      'multi-paxos.asks',
      {node, ballot},
      {...flying(run.wave(own, 'Prepare'), helpersIn(slots)), slots},
    ),
    ...promising(run, ballot, slots),
    ...cue(
      won,
      'leader',
      'conclusion.elected.multi-paxos',
      {leader: node, need: quorum.length, of, era: ballot},
      {slots},
    ),
  ];
}

/** The promises for a ballot. @param {Run} run @param {any} ballot @param {import('../../figure/story/types.js').Slots} slots */
export function promising(run, ballot, slots) {
  const promises = run.sent.filter(({type, fields}) => type === 'Promise' && isEqual(fields.ballot, ballot));
  const more = {...flying(promises, helpersIn(slots)), slots, isMinor: true};
  return cue(promises[0], 'promise', 'promises', {node: slots.node, ballot}, more);
}

/** A client's request, through the last leader that takes it. @param {Run} run @param {Replication} kind
 * @param {string[]} voters @returns {Cue[]} */
export function write(run, kind, voters) {
  const op = requestIn(run);
  if (!op) return [];
  const {client, serial} = op;
  const answer = answerTo(run, op);
  const server = answer?.data.server;
  const taken = run
    .all(kind.takes)
    .findLast(({data, time}) => isSameRequest(data.op, op) && time <= (answer?.time ?? run.end));
  const isTakenThere = taken && (!answer || kind !== RAFT || taken.node === server);
  const asked = asking(run, op, 'ask', {op}, isTakenThere ? taken.time : answer?.time);
  const answered = cue(answer, 'result', 'conclusion.answered', {...answer?.data, client});
  if (op.op !== 'put') return [...asked, ...answered];
  const {cues, commit, slots} = replication(run, kind, taken, op, voters);
  const reply = run.sent.findLast(
    m => m.src === server && m.dst === client && m.fields.serial === serial && m.time <= (answer?.time ?? 0),
  );
  const params = {server, client, op, need: majority(voters), of: voters.length};
  const replying = {message: reply?.id, to: answer?.time, slots: commit && slots};
  const result = impliesMajority(op, run.lens)
    ? cue(reply ?? answer, 'commit', 'conclusion.committed', params, replying)
    : answered;
  return [...asked, ...[...cues, ...result].map(one => ({...one, client, board: true}))];
}

/** The copies of an entry, and their confirmations. @param {Run} run @param {Replication} kind @param {Applied|undefined} taken
 * @param {any} op as the sentences name it @param {string[]} voters @param {string} [key] of the first sentence */
export function replication(run, kind, taken, op, voters, key = 'copies') {
  if (!taken) return {cues: []};
  const {node: leader, data: entry, time} = taken;
  const own = (/** @type {string} */ rule) => run.by(leader, rule, time).filter(({data}) => kind.covers(data, entry));
  const [commit] = own(kind.commits);
  const [counts, field] = kind.counts;
  const slots = slotsOf('copies', leader, majority(voters), own(counts), field, [leader]);
  const copies = run.wave(taken, m => kind.isCopy(m, entry));
  const until = commit?.time ?? run.end;
  const confirmations = run.sent.filter(
    m => m.dst === leader && m.time > time && m.time <= until && kind.isConfirmation(m, entry),
  );
  const helpers = [...helpersIn(slots), ...confirmations.map(({src}) => src)];
  const cues = [
    ...cue(copies[0], 'copy', key, {leader, op}, {...flying(copies, helpers), slots}),
    ...cue(
      confirmations[0],
      'confirm',
      'confirmations',
      {leader},
      {...flying(confirmations, helpers), slots, isMinor: true},
    ),
  ];
  return {cues, commit, slots};
}

const TRUNCATES = ['append-truncated', 'truncate'],
  CATCHES_UP = ['append-stored', 'install-snapshot', 'learned', 'receive-diff', 'receive-snap'];

/** A leader gives up, and a server that was away gets the new leader's log. @param {Run} run @returns {Cue[]} */
export function comeback(run) {
  const {before, lens} = run;
  const leads = (/** @type {import('../situations/scene.js').Scene} */ scene, /** @type {string} */ id) =>
    scene.up.includes(id) && lens.standing(scene.state(id)) === 'leads';
  const old = before.up.filter(id => leads(before, id));
  const yields = run.applied.find(
    ({node, time, rule}) => old.includes(node) && rule !== 'recovered' && !leads(run.sceneAt(time), node),
  );
  const isAlone = yields && run.by(yields.node, 'quorum-lost', yields.time, yields.time).length > 0;
  const truncations = run.all(...TRUNCATES);
  const truncated = truncations.find(({node}) => old.includes(node)) ?? truncations.at(0);
  const sourceOf = (/** @type {Applied} */ {data}) => data.leader ?? data.source;
  const wasAway = (/** @type {Applied} */ it) => !before.reach(sourceOf(it)).includes(it.node) && it.data.count !== 0;
  const caught = truncated ? undefined : run.all(...CATCHES_UP).find(wasAway);
  const isAtOnce = yields && truncated?.node === yields.node && truncated.time === yields.time;
  const key = isAtOnce ? 'yields.truncates' : isAlone ? 'yields.alone' : 'yields';
  return [
    ...cue(yields, 'leader', key, {node: yields?.node}, {board: isAtOnce, cause: arriving(run, yields)}),
    ...cue(
      isAtOnce ? undefined : truncated,
      'repair',
      'truncates',
      {node: truncated?.node},
      {board: true, cause: arriving(run, truncated)},
    ),
    ...cue(
      caught,
      'repair',
      'catches-up',
      {node: caught?.node, leader: caught && sourceOf(caught)},
      {board: true, isMinor: true, cause: arriving(run, caught)},
    ),
  ];
}
