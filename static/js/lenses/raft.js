/** How Raft is drawn: all that the pages know of Raft's fields, messages and rules by name. */

import {board, operations} from './raft/board.js';
import {refusalWords} from './raft/causes.js';
import {RAFT_LOG} from './raft/log.js';
import {cargo, shelves} from './raft/shelf.js';
import {interruptAppend} from './shared/interruptions.js';
import {limits, situation, compacted} from './raft/situations.js';
import {supporters} from './raft/supporters.js';
import {logStake} from './shared/leaders/stake.js';
import {candidateHue, commandText} from './values.js';

/** @typedef {import('../types.js').Message} Message */
/** @typedef {Record<string, any>} State */

/** The newest configuration that a server has. One that has crashed still has it in its log.
 * @param {import('../types.js').Fields[]} states @returns {{voters?: string[], oldVoters?: string[]}} */
function configurationIn(states) {
  const [newest] = states
    .filter(s => s.configuration?.voters?.length)
    .sort((a, b) => b.currentTerm - a.currentTerm || b.log.length - a.log.length);
  const logged = newest?.log.findLast((/** @type {any} */ entry) => entry.command?.voters)?.command;
  return logged ?? newest?.snapshot?.configuration ?? newest?.configuration ?? {};
}

/** @param {import('../types.js').Fields[]} states */
const votersIn = states => configurationIn(states).voters ?? [];

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  story: (run, shipped) => shipped.raft(run),
  conclusions: shipped => shipped.raft,
  prediction: (experiment, shipped) => shipped.raft(experiment),
  situation,
  invitations: {...base.invitations, whatIf: interruptAppend},
  board,
  shelves,
  hasLogShelves: true,
  cargo,
  supporters,
  stops: {RequestVoteReply: 'votes', AppendEntriesReply: 'stored'},
  stake: (moment, leads) => logStake(RAFT_LOG, moment, leads),
  operations,
  limits,
  compacted,

  centre: executedValue,
  /** Those who know no log yet are told what a server has stored, so its value is the last one on its disk. */
  plain: {
    centre(s) {
      const {command} = s.log?.findLast((/** @type {any} */ it) => it.command?.key && it.command.op !== 'get') ?? {};
      return command?.op === 'put' ? `${command.key}=${command.value}` : executedValue(s);
    },
  },

  facts(count, seed, i18n, {nodes}) {
    const {oldVoters} = configurationIn(Object.values(nodes).map(({services}) => services[base.service]?.state ?? {}));
    return oldVoters?.length ? i18n.t('board.raft.facts.joint', {count, seed}) : undefined;
  },
  voters: states => votersIn(states).length,
  isVoter: (id, states) => votersIn(states).includes(id) || !votersIn(states).length,
  /** A joint configuration needs a majority of the old voters too. */
  isQuorum(ids, states) {
    const {oldVoters = []} = configurationIn(states);
    return !oldVoters.length || 2 * oldVoters.filter(id => ids.includes(id)).length > oldVoters.length;
  },
  /** After a forced new cluster there can be two, so each leader's configuration counts too. */
  isOutsider(id, states) {
    const all = [states, ...states.filter(s => s.role === 'leader').map(s => [s])].map(configurationIn);
    const members = all.flatMap(({voters = [], oldVoters = []}) => [...voters, ...oldVoters]);
    return members.length > 0 && !members.includes(id);
  },

  ring: (s, timers) => (s.role !== 'leader' && timers.election ? 'election' : ''),
  rings: timer => timer === 'election',

  cell(entry, i, s) {
    const index = compacted(s) + i + 1;
    return {
      index,
      era: entry.term,
      label: commandText(entry.command),
      committed: index <= (s.commitIndex ?? 0),
      durable: true,
    };
  },
  marks: (s, peer) =>
    [
      ['match', s.matchIndex?.[peer]],
      ['next', s.nextIndex?.[peer]],
    ].flatMap(([key, index]) => (index === undefined ? [] : [{key, index}])),

  message: m => ({
    ...base.message(m),
    ...(isVoteReply(m) && m.dst ? {color: candidateHue(m.dst)} : {}),
    ...(isVoteRequest(m) && m.src ? {color: candidateHue(m.src)} : {}),
    small: isHeartbeat(m),
    idle: m.fields.entries?.every((/** @type {any} */ entry) => !entry.command),
  }),
  /** Votes wear their candidate's colour, which a word cannot. */
  wordColour: word => (/^(Request|Pre)Vote(Reply)?$/.test(word) ? 'message' : base.wordColour(word)),
  backs: s => s.votedFor ?? '',
  messageKey(m) {
    if (isHeartbeat(m)) return `${m.type}.heartbeat`;
    if (m.type === 'RequestVote' && !m.fields.lastLogIndex) return `${m.type}.empty`;
    if (isVoteReply(m)) return `Vote.${m.fields.voteGranted ? 'yes' : 'no'}`;
    return m.type === 'AppendEntriesReply' ? `${m.type}.${m.fields.success ? 'yes' : 'no'}` : base.messageKey(m);
  },
  messageParams: m => ({
    ...base.messageParams(m),
    count: m.fields.entries?.length ?? 0,
    index: m.fields.snapshot?.lastIncludedIndex,
  }),

  pill(m, i18n) {
    const {entries = [], term} = m.fields;
    const newest = entries.at(-1)?.command;
    const params = {what: commandText(newest), more: entries.length - 1};
    if (entries.length === 1) return i18n.t(`pill.raft.store.${entryKind(newest)}`, params);
    if (entryKind(newest) === 'command') return i18n.t('pill.raft.store.several', params);
    if (m.type === 'AppendEntriesReply' && m.isRoutine) return i18n.t('pill.raft.AppendEntriesReply.heartbeat');
    const reason = refusalWords(m, i18n);
    if (reason) return reason;
    if (m.type === 'PreVoteReply') return i18n.t(`pill.raft.PreVoteReply.${m.fields.voteGranted ? 'yes' : 'no'}`);
    if (m.type === 'AppendEntriesReply' && !m.fields.success && !m.fields.conflictIndex)
      return i18n.t('pill.raft.Vote.no', {term}); // the leader's term is over
    return base.pill.call(this, m, i18n);
  },

  /** The snapshot is listed once there is one, and the address once it has changed; a leader hears from none. */
  fields(fields) {
    const unsaid = [
      compacted(fields) ? '' : 'snapshot',
      fields.address ? '' : 'address',
      fields.role === 'leader' ? 'leaderAlive' : '',
    ];
    return Object.fromEntries(Object.entries(fields).filter(([name]) => !unsaid.includes(name)));
  },

  weight: (rule, data) =>
    rule === 'append-stored' && data?.count === 0 ? 0 : (WEIGHTS[rule] ?? base.weight(rule, data)),
});

/** @type {Record<string, number>} */
const WEIGHTS = {
  'commit-not-own-term': 4,
  'append-truncated': 4,
  'quorum-lost': 4,
  'start-pre-vote': 3,
  'accept-command': 3,
  'back-up': 3,
  'append-denied-log': 3,
  'vote-denied-log': 3,
  'vote-granted': 3,
  'vote-denied-already-voted': 3,
  'vote-ignored-leader-alive': 3,
  'take-snapshot': 3,
  'install-snapshot': 4,
  'send-snapshot': 3,
  'append-configuration': 4,
  'use-configuration': 3,
  'leave-joint': 4,
  'removed-steps-down': 4,
  'remove-dead': 5,
  'dead-kept': 4,
  'take-back': 5,
  promote: 5,
  moves: 4,
  'catch-up': 3,
  'caught-up': 3,
  'catch-up-failed': 4,
  'transfer-begins': 4,
  'send-timeout-now': 3,
  'timeout-now': 4,
  'transfer-aborted': 4,
  'request-refused': 3,
  'read-index': 3,
  'read-confirmed': 4,
  'read-leased': 4,
  'read-waits': 3,
  'lease-renewed': 0,
  'append-confirmed': 1,
  apply: 1,
  'election-timeout': 1,
  'vote-reply-ignored': 1,
  'quorum-checked': 0,
  'timer-goes-on': 0,
};

/** @param {any} command */
const entryKind = command =>
  !command ? 'noop' : command.voters ? 'members' : command.op === 'get' ? 'read' : 'command';

/** @param {Message} m */
const isHeartbeat = m => m.type === 'AppendEntries' && !m.fields.entries?.length;

/** @param {Message} m */
const isVoteRequest = m => m.type === 'RequestVote' || m.type === 'PreVote';

/** @param {Message} m */
const isVoteReply = m => m.type === 'RequestVoteReply' || m.type === 'PreVoteReply';

/** What the state machine answered last: the key that the newest applied command touched. @param {any} s */
function executedValue(s) {
  for (let i = s.lastApplied ?? 0; i > compacted(s); i--) {
    const command = s.log[i - 1 - compacted(s)]?.command;
    if (command?.key && command.op !== 'get') return `${command.key}=${s.data?.[command.key] ?? '–'}`;
  }
  const [key] = compacted(s) ? Object.keys(s.data ?? {}).slice(-1) : [];
  return key ? `${key}=${s.data[key]}` : '';
}
