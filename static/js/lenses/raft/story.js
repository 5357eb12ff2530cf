/** The story of Raft: an election, a write, and a server that comes back. */

import {entryAt} from '../shared/boards/logs.js';
import {comeback} from '../shared/leaders/comeback.js';
import {candidacyOf, everyElection} from '../shared/leaders/elections.js';
import {cellsOf, logIn} from '../shared/leaders/logs.js';
import {write} from '../shared/leaders/replication.js';
import {answerTo, cue, flying, isSameRequest, requestIn} from '../stories/cues.js';
import {raftElection} from './election.js';
import {votersOf} from './situations.js';

/** @import {Fields} from '../../types.js' */
/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run, Sent} from '../../figure/story/run.js' */
/** @import {Replication, Wording} from '../shared/leaders/replication.js' */

/** @type {Replication} */
const RAFT = {
  takes: 'accept-command',
  placeOf: ({index}) => index,
  isCopy: ({fields}, {op}) => fields.entries?.some((/** @type {Fields} */ e) => isSameRequest(e.command, op)),
  isConfirmation: ({fields}, {index}) => fields.success && fields.matchIndex >= index,
  counts: ['append-confirmed', 'peer'],
  commits: 'commit',
  covers: (data, {index}) => data.index >= index,
  confirms: checking,
  isAnsweredByTaker: true,
  reads: {answer: 'read.logged', 'read-leased': 'read.leased', 'read-confirmed': 'read.confirmed'},
};

/** @param {Run} run @returns {Cue[]} */
export function story(run) {
  return [
    ...everyElection(run, 'become-leader', raftElection, splitAndCandidacy),
    ...handingOn(run),
    ...run.all('commit').flatMap(commit => inherited(run, commit)),
    ...write(run, RAFT, votersOf(run.before, answerTo(run, requestIn(run))?.data.server)),
    ...comeback(run),
  ];
}

/** Returns the cue for the winner's request for votes. If its sentence says that the winner tries again, the cue for the
 * split vote comes before it. @param {Cue[]} cues @param {Applied} won */
function splitAndCandidacy(cues, won) {
  const candidacy = candidacyOf(cues, won);
  const followsSplit = candidacy.some(({key}) => key.endsWith('.again'));
  return [...cues.filter(({phase}) => followsSplit && phase === 'split').slice(0, 1), ...candidacy];
}

/** Returns the uncommitted write of an earlier term that an AppendEntries carries together with the new leader's no-op, if
 * there is one. @param {Pick<Sent, 'fields'>} message @returns {Fields|undefined} */
function olderWriteIn({fields: {entries, term, prevLogIndex, leaderCommit}}) {
  if (!entries?.some((/** @type {Fields} */ it) => it.term === term && !it.command)) return undefined;
  return /** @type {Fields[]} */ (entries)
    .map((entry, i) => ({term: entry.term, op: entry.command, index: prevLogIndex + i + 1}))
    .findLast(it => it.term < term && it.op?.op === 'put' && it.index > leaderCommit);
}

/** Returns the cue for a new leader that copies an uncommitted write of an earlier term to the followers that lack it.
 * @param {Run} run @returns {Cue[]} */
function handingOn(run) {
  const copies = run.sent.filter(olderWriteIn);
  const [first] = copies;
  if (!first || run.before.flying.some(olderWriteIn)) return [];
  const wave = copies.filter(({src, time}) => src === first.src && time < first.arrives);
  return cue(
    first,
    'copy',
    'raft.hands-on',
    {leader: first.src, op: olderWriteIn(first)?.op},
    {...flying(wave), board: true, isMinor: !run.mayBeBrief},
  );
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
  const params = {leader, value: old[old.length - 1].label, term: data.term, isNoOp: entries.at(-1)?.label === '∅'};
  return cue(commit, 'commit', 'raft.inherits', params, {cells: cellsOf(leader, entries), board: true});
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
