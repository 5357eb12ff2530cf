/** The stories of Raft and Multi-Paxos: an election, a write, and a server that comes back. ZAB shares the last two. */

import {entryAt} from '../boards/logs.js';
import {votersOf} from '../../raft/situations.js';
import {comeback} from './comeback.js';
import {answerTo, cue, isSameRequest, requestIn} from '../../stories/cues.js';
import {ballotElection, everyElection, raftElection} from './elections.js';
import {cellsOf, logIn} from './logs.js';
import {write} from './replication.js';

export {candidaciesOf, promising} from './elections.js';
export {replication} from './replication.js';
export {comeback, write};

/** @import {Fields} from '../../../types.js' */
/** @import {Cue} from '../../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../../figure/story/run.js' */
/** @import {Replication, Wording} from './replication.js' */

/** @type {Replication} */
const RAFT = {
  takes: 'accept-command',
  isCopy: ({fields}, {op}) => fields.entries?.some((/** @type {Fields} */ e) => isSameRequest(e.command, op)),
  isConfirmation: ({fields}, {index}) => fields.success && fields.matchIndex >= index,
  counts: ['append-confirmed', 'peer'],
  commits: 'commit',
  covers: (data, {index}) => data.index >= index,
  confirms: checking,
  isAnsweredByTaker: true,
  reads: {answer: 'read.logged', 'read-leased': 'read.leased', 'read-confirmed': 'read.confirmed'},
};

/** @type {Replication} */
const MULTI_PAXOS = {
  takes: 'assign-slot',
  isCopy: ({type, fields}, {slot}) => type === 'Accept' && fields.slot === slot,
  isConfirmation: ({type, fields}, {slot}) => type === 'Accepted' && fields.slot === slot,
  counts: ['acceptance-counted', 'acceptor'],
  commits: 'chosen',
  covers: (data, {slot}) => data.slot === slot,
  copies: 'multi-paxos.proposes',
  confirms: () => ({key: 'multi-paxos.accepts'}),
  params: ({slot}) => ({slot}),
};

/** @param {Run} run @returns {Cue[]} */
export function raft(run) {
  return [
    ...everyElection(run, 'become-leader', raftElection),
    ...run.all('commit').flatMap(commit => inherited(run, commit)),
    ...write(run, RAFT, votersOf(run.before, answerTo(run, requestIn(run))?.data.server)),
    ...comeback(run),
  ];
}

/** @param {Run} run @returns {Cue[]} */
export const multiPaxos = run => [
  ...everyElection(run, 'become-leader', ballotElection),
  ...write(run, MULTI_PAXOS, run.before.members),
  ...comeback(run),
  ...run
    .all('learned')
    .flatMap(learned => replaced(run, learned))
    .slice(0, 1),
];

/** The writes that a server had accepted for slots which have chosen other values.
 * @param {Run} run @param {Applied} learned @returns {Cue[]} */
function replaced(run, learned) {
  const {node, time} = learned;
  const [old, {log}] = [time - 1, time].map(at => run.sceneAt(at).state(node));
  return Object.entries(old.accepted)
    .map(([slot, {value}]) => ({node, slot: Number(slot), op: value}))
    .filter(({slot}) => slot > old.log.length && slot <= log.length)
    .filter(({slot, op}) => op?.op === 'put' && !isSameRequest(log[slot - 1], op))
    .flatMap(it => cue(learned, 'repair', 'multi-paxos.replaced', it, {cells: [[node, `${it.slot}`]], board: true}));
}

/** Copies never commit an entry of an earlier term: the leader's own entry after it does (Raft, §5.4.2 and figure 8). That is
 * told where no server knew of a commit before, because there was none or because all have restarted.
 * @param {Run} run @param {Applied} commit @returns {Cue[]} */
function inherited(run, commit) {
  const {node: leader, time, data} = commit;
  const before = run.sceneAt(time - 1);
  const known = Math.max(0, ...before.up.map(id => before.state(id).commitIndex));
  const entries = logIn(run.sceneAt(time), leader).filter(({index}) => index > known && index <= data.index);
  const old = entries.filter(({era, label}) => era < data.term && !/^[∅{]|\?$/.test(label)); // no no-op, membership or read
  if (!old.length || entries.at(-1)?.era !== data.term) return [];
  const value = old[old.length - 1].label;
  return cue(commit, 'commit', 'raft.inherits', {leader, value}, {cells: cellsOf(leader, entries), board: true});
}

/** The consistency check, with the entries that it compares (Raft, §5.3). The first entry of a log has none before it, and
 * a follower with a seeded bug does not check.
 * @param {Run} run @param {Applied} taken @param {Sent[]} confirmations @returns {Wording|undefined} */
function checking(run, {node, data}, confirmations) {
  const before = data.index - 1;
  const termOf = (/** @type {string} */ id, /** @type {number} */ time) => entryAt(run.sceneAt(time), id, before)?.era;
  const isChecked = confirmations.every(({src, time}) => termOf(src, time) === termOf(node, time));
  if (!before || !isChecked) return undefined;
  const nodes = [node, ...confirmations.map(({src}) => src)];
  return {key: 'raft.checks', more: {cells: [...new Set(nodes)].map(id => [id, String(before)])}};
}
