/** How HDFS is drawn: the active NameNode leads, JournalNodes have a log, and everybody wears the epoch that counts for it. */

import {requestInvitation, invitation, invitations} from './invitations.js';
import {situation} from './situations/hdfs.js';
import {clientOf, znodesOf} from './situations/zookeeper.js';

/** @typedef {Record<string, any>} State */

/** @param {State} s */
const keeps = s => s.role === 'journalnode';
/** The number of its last edit. @param {State} s */
const lastTxid = s => s.edits?.at(-1)?.txid ?? 0;

/** The NameNode whose failover controller runs at a client, or ''. @param {import('../types.js').View} view @param {string} id @returns {string} */
function controllerOf(view, id) {
  const programs = Object.values(view.nodes[id]?.services['client-zookeeper']?.state.tasks ?? {});
  return programs.find((/** @type {State} */ task) => task.name === 'zkfc')?.args[1] ?? '';
}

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
  situation,
  needsLeader: true,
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
  centre: s => (s.role === 'stopped' ? '✕' : String(lastTxid(s))),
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
  /** What kind of node it is, its last edit, and a padlock with the controller that has ZooKeeper's lock for it. */
  holding(s, {view, id}) {
    if (s.role === 'stopped') return null;
    const kind = keeps(s) ? 'JournalNode' : 'NameNode';
    const holder = keeps(s) ? '' : lockHolder(view);
    const locked = holder && controllerOf(view, holder) === id ? holder : '';
    return {label: kind, value: String(lastTxid(s)), locked, title: [kind, locked].filter(Boolean).join(', ')};
  },
  lines: (s, {i18n}) => (s.role === 'active' ? [{label: i18n.t('note.hdfs.synced'), value: String(s.synced)}] : []),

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
  messageKey: m => (m.type === 'JournalReply' && m.fields.error ? 'JournalReply.error' : base.messageKey(m)),

  /** Under a failover controller: which NameNode is its own. */
  told(_s, {view, id}) {
    const namenode = controllerOf(view, id);
    return namenode ? {kind: '', label: '', note: `zkfc ${namenode}`} : null;
  },
  /** “JournalNode” is no message. */
  wordPattern: /((?!))/,

  weight: rule => WEIGHTS[rule] ?? base.weight(rule),
  startOrder: s => (s.role === 'stopped' ? 'start-namenode' : ''),
  invitations: invitations([crashActive, pauseActive, mkdir], mkdir),
});

const crashActive = invitation('crash-active', 'close', s =>
  s.leader ? [`crash ${s.leader}`] : 'actions.why.no-leader',
);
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
