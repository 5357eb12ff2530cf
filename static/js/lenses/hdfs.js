/** How HDFS is drawn: the active NameNode leads, JournalNodes have a log, and everybody wears the epoch that counts for it. */

import {board, editWords, keeps, operations} from './hdfs/board.js';
import {crashLeader, duringFaults, invitation, invitations, requestInvitation} from './invitations.js';
import {controlledBy, limits, situation} from './hdfs/situations.js';
import {clientOf, znodesOf} from './zookeeper/situations.js';

/** @typedef {Record<string, any>} State */

/** The client that owns the znode by which a NameNode is active, as the server knows that has heard most.
 * @param {import('../types.js').View} view */
function lockHolder(view) {
  const servers = Object.values(view.nodes)
    .filter(node => node.status === 'up' && node.services.zookeeper)
    .map(node => node.services.zookeeper.state);
  const [best] = servers.sort((a, b) => (b.lastProcessed ?? 0) - (a.lastProcessed ?? 0));
  const lock = best ? znodesOf(best).find(({path}) => path.endsWith('/ActiveStandbyElectorLock')) : undefined;
  return lock ? clientOf(view, 'client-zookeeper', lock.owner) : '';
}

/** @type {import('../types.js').MakeLens} */
export default base => ({
  ...base,
  conclusions: shipped => shipped.hdfs,
  story: (run, shipped) => shipped.hdfs(run, shipped.plain(run)),
  situation,
  board,
  operations,
  limits,
  majority: () => 0,
  facts(count, seed, i18n) {
    const namenodes = Number(base.described.options?.namenodes ?? 2);
    return i18n.t('note.hdfs.facts', {namenodes, journalnodes: count - namenodes, seed});
  },
  standing: s => (s.role === 'active' ? 'leads' : 'follows'),
  era: s => Number((keeps(s) ? s.lastPromisedEpoch : s.epoch) ?? 0),
  eraShort(s) {
    return this.era(s) ? String(this.era(s)) : '';
  },
  eraText(s, i18n) {
    return this.era(s) ? i18n.t('stage.era.epoch', {era: this.era(s)}) : '';
  },
  rings: timer => timer === 'journal',

  entries: s => s.edits ?? null,
  countLog: s => (keeps(s) ? {entries: s.edits.length} : null),
  cell(edit, _i, s) {
    const within = (s.segments ?? []).some(
      (/** @type {State} */ one) => one.finalized && one.first <= edit.txid && edit.txid <= one.last,
    );
    return {
      index: edit.txid,
      era: 0,
      label: SEGMENTS[edit.op]?.(edit.txid) ?? `${edit.op === 'delete' ? '−' : '+'}${edit.path}`,
      committed: keeps(s) ? within : edit.txid <= s.synced,
      durable: keeps(s),
    };
  },
  /** A padlock on the NameNode whose controller has ZooKeeper's lock. */
  signs(s, {view, id, i18n}) {
    const holder = keeps(s) ? '' : lockHolder(view);
    return holder && controlledBy(view, holder) === id
      ? [{sign: 'lock', title: i18n.t('board.hdfs.lock', {holder})}]
      : [];
  },

  message(m) {
    const look = base.message(m);
    const quiet = m.fields.method === 'monitorHealth' || (m.type === 'HaReply' && !m.fields.call);
    return {
      ...look,
      tag: TAGS[m.type] ?? CALLS[m.fields.method] ?? look.tag,
      ok: look.ok && !m.fields.error,
      small: quiet,
    };
  },
  pill(m, i18n) {
    const {type, fields} = m;
    if (fields.result === 'true') return i18n.t('pill.client.ClientReply.ok.bare');
    const edit = fields.edits?.at(-1);
    const kind = type === 'JournalReply' ? replyKind(fields) : fields.method;
    const key = `pill.hdfs.${kind ? `${type}.${kind}` : type}`;
    const edits = edit && {what: editWords(edit, i18n), txid: edit.txid};
    return i18n.has(key) ? i18n.t(key, {...fields, ...fields.segment, ...edits}) : base.pill(m, i18n);
  },
  messageKey: m => (m.type === 'JournalReply' && m.fields.error ? 'JournalReply.error' : base.messageKey(m)),

  /** Under a failover controller: which NameNode is its own. */
  told(_s, {view, id}) {
    const namenode = controlledBy(view, id);
    return namenode ? {kind: '', label: '', note: `zkfc ${namenode}`} : null;
  },
  /** “JournalNode” is no message. */
  wordPattern: /((?!))/,

  weight: rule => WEIGHTS[rule] ?? base.weight(rule),
  startOrder: s => (s.role === 'stopped' ? 'start-namenode' : ''),
  invitations: invitations([mkdir, duringFaults(pauseActive), crashActive], mkdir),
});

/** What a JournalNode's reply says beyond yes. Before it has an epoch, a NameNode only asks for the promised one. @param {State} reply */
const replyKind = ({error, segment, edits, epoch, lastPromisedEpoch}) =>
  error || (segment ? 'segment' : edits ? 'edits' : epoch ? '' : lastPromisedEpoch ? 'promised' : 'none');

const crashActive = invitation('crash-active', 'close', crashLeader.run);
const pauseActive = invitation('pause-active', 'close', s =>
  s.leader ? [`pause ${s.leader}`] : 'actions.why.no-leader',
);
const ask = requestInvitation('mkdir', s => `mkdir /dir${s.number}`);
/** Without ZooKeeper, no failover controller makes a NameNode active: an operator does. */
const mkdir = {
  ...ask,
  run: (/** @type {import('../types.js').ClusterNow} */ s) => {
    const asked = ask.run(s);
    const standby = s.leader || s.on ? '' : s.up.find(id => s.state(id).role === 'standby');
    return typeof asked === 'string' || !standby ? asked : [`tell ${standby} transition-to-active`, ...asked];
  },
};

/** Where a segment of the log begins and ends, by the number that names it. @type {Record<string, (txid: number) => string>} */
const SEGMENTS = {'start-segment': txid => `[${txid}`, 'end-segment': txid => `${txid}]`};
/** @type {Record<string, string>} */
const TAGS = {
  GetJournalState: '?',
  NewEpoch: 'E',
  PrepareRecovery: 'P',
  AcceptRecovery: 'A',
  FinalizeLogSegment: 'F',
  StartLogSegment: 'S',
  Journal: 'J',
  GetEdits: 'G',
};
/** @type {Record<string, string>} */
const CALLS = {monitorHealth: '', transitionToActive: 'A', transitionToStandby: 'S', sshfence: '✕'};
/** @type {Record<string, number>} */
const WEIGHTS = {
  active: 5,
  'new-epoch': 4,
  killed: 5,
  exit: 5,
  'old-epoch': 4,
  durable: 3,
  read: 3,
  recover: 4,
  transition: 3,
  calls: 0,
  'call-answered': 0,
  write: 1,
  edit: 2,
  'not-active': 2,
  issue: 2,
  standby: 3,
  answered: 3,
};
