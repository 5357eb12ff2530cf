/** How atomic commitment is drawn, 2PC and 3PC alike. Their board and phases are in atomic-commit/board.js. */

import {roleWord} from '../../core/words.js';
import {board, operations} from './board.js';
import {crashLeader, cut, duringFaults, faultDuring, invitation, invitations} from '../invitations.js';
import {isReady, refusal, refusalLook, sayAccount, transferPill, transferring} from '../shared/transactions/money.js';
import {shelves} from './shelf.js';
import {situation} from './situations.js';
import {limits} from '../shared/transactions/situations.js';

/** @import {ClusterNow, Invitation, Lens} from '../../types.js' */
/** @typedef {Record<string, any>} State */

/** What fits into a cell. An election is its ballot. @type {Record<string, string>} */
const SHORT = {start: 'st', yes: 'yes', precommit: 'pre', preabort: 'pab', commit: 'com', abort: 'abo', end: 'end'};

/** What came of a transaction. @type {Record<string, string>} */
const DECIDED = {c: '✓', a: '✕'};

/** How that stands at a participant's rim: who decides differently is seen at once. @type {Record<string, import('../../types.js').NodeSign['sign']>} */
const OUTCOMES = {c: 'done', a: 'undone'};

/** What a participant is asked for. */
const ANSWERS = new Set(['Vote', 'Ack']);

/** The states of a participant in a transaction that say more than that it takes part. */
const STATES = new Set(['w', 'p', 'b', 'c', 'a']);

/**
 * @param {Lens} base
 * @param {Record<string, string>} tags a letter for each message
 * @param {string[]} asks messages that are answers, drawn hollow
 * @returns {Lens}
 */
export function commitLens(base, tags, asks) {
  const note = `note.${base.service}`;
  /** @param {import('../../types.js').Here} [here] */
  const isWriting = here => Boolean(here?.view.nodes[here.id].services[base.service]?.busyUntil);
  const faults = tags.PreCommit
    ? [crashAfterVotes, cutAtPreCommit, crashAfterPreCommit]
    : [duringFaults(refuse), cut, crashAfterVotes];
  return {
    ...base,
    story: (run, shipped) => shipped.commit(run),
    conclusions: shipped => shipped.commit,
    prediction: (experiment, shipped) => shipped.commit(experiment),
    situation,
    limits,
    board,
    shelves,
    operations,
    decides: true,
    stateAbout: (s, {txn}) => ({...s, followed: txn}),
    role: s =>
      s.role === 'participant' && STATES.has(s.states?.[latestTransaction(s)])
        ? s.states[latestTransaction(s)]
        : s.role,
    /** A vote is sent only once it is on disk. Beside "blocked" stands the state of the transaction that blocks. */
    roleAmong(s, here) {
      if (s.blocked) return roleWord(here, this, {...s, followed: undefined});
      const isUnsaved = this.role(s) === 'w' && isWriting(here);
      return isUnsaved ? here.i18n.t('board.commit.saved.writing') : roleWord(here, this, s);
    },
    standing: s => (s.role === 'coordinator' ? 'leads' : s.election ? 'looks' : 'follows'),
    majority: () => 0,
    /** A crash can still undo a decision that is being written. */
    centre(s, _i18n, here) {
      const txn = latestTransaction(s);
      return isWriting(here) && s.log.at(-1)?.txn === txn ? '' : (DECIDED[s.states?.[txn]] ?? '');
    },
    ring: (_s, timers) => ['vote', 'ack', 'collect', 'decision', 'lock'].find(name => timers[name]) ?? '',
    rings: timer => timer !== 'resend',

    entries: s => s.log ?? [],
    /** Its text calls `commit` records on disk, but `forced` already counts those that are being written. */
    countLog: (s, here) => ({entries: s.log?.length ?? 0, commit: isWriting(here) ? undefined : s.forced}),
    cell: (r, i, s) => ({
      index: i + 1,
      era: 0,
      name: r.txn,
      label: SHORT[r.kind] ?? `#${r.ballot}`,
      longLabel: SHORT[r.kind] && r.kind,
      committed: i < s.forced,
      durable: i < s.forced,
    }),

    /** The checkpoint is listed once there is one. */
    fields: ({checkpoint, ...fields}) => (checkpoint ? {...fields, checkpoint} : fields),

    /** The balance, for lessons that show values only (figure/valuesonly.js). It moves with the commit, not with the vote. */
    holding(s, here) {
      const [[account, amount] = []] = Object.entries(s.accounts ?? {});
      if (account === undefined) return null;
      const label = this.say('account', account, here?.i18n);
      const yes = s.log?.find((/** @type {any} */ r) => r.kind === 'yes' && s.inDoubt?.includes(r.txn));
      const [change] = yes?.updates ?? [];
      const [value, becomes] = change ? [String(change.before), `→ ${change.after}`] : [String(amount), ''];
      return {
        label,
        value,
        locked: s.locks?.[account] ? becomes || true : false,
        title:
          change && here && yes.txn !== latestTransaction(s)
            ? here.i18n.t('board.commit.balance.other', {label, ...change, txn: yes.txn})
            : `${label} ${value} ${becomes}`.trim(),
      };
    },
    waitsFor: (s, here) => silentCoordinator(base, s, here),
    signs(s, {i18n}) {
      /** @type {import('../../types.js').NodeSign[]} */
      const signs = Object.entries(s.locks ?? {}).map(([account, txn]) => ({
        sign: 'lock',
        title: i18n.t(`${note}.locked`, {account, txn}),
      }));
      const txn = latestTransaction(s);
      const sign = s.role === 'coordinator' ? undefined : OUTCOMES[s.states?.[txn]];
      // Its role says the outcome, but beside another transaction's lock not whose it is.
      const title = signs.length ? i18n.t('board.commit.outcome.of', {txn, isDone: sign === 'done'}) : '';
      if (sign) signs.push({sign, title});
      if (s.blocked)
        signs.push({
          sign: 'blocked',
          title: i18n.t(`${note}.blocked`, {txn: s.inDoubt?.[0] ?? txn, count: s.asked}),
        });
      if (s.refusing) signs.push({sign: 'refused', title: i18n.t(`${note}.refusing`)});
      return signs;
    },

    message(m) {
      const look = base.message(m);
      return {
        ...look,
        tag: tags[m.type] ?? look.tag,
        reply: look.reply || asks.includes(m.type),
        ...refusalLook(m, m.type !== 'Vote' || m.fields.yes),
      };
    },
    refuses: result => result !== 'committed',
    invitations: {...invitations([transfer, ...faults], transfer), areInterchangeable: true},

    messageKey: m => (m.type === 'Vote' ? `Vote.${m.fields.yes ? 'yes' : 'no'}` : base.messageKey(m)),
    messageParams: m => ({...base.messageParams(m), amount: Math.abs(m.fields.amount)}),
    pill: transferPill(base),
    say: sayAccount(base),
  };
}

const transfer = transferring();

/** Whether all have voted yes, and the coordinator has not decided yet. @param {import('../../types.js').ClusterNow} s */
function areVotesOnTheirWay(s) {
  const [txn] = Object.keys(s.state(s.leader).transactions ?? {});
  return Boolean(txn) && s.members.every(id => s.state(id).states?.[txn] === 'w');
}

/** What the coordinator writes to disk next is what the votes come to: it crashes before that, so nobody knows it. A transfer
 * that is under way is the one that it hits, unless that is decided. */
const crashAfterVotes = invitation(
  'crash-after-votes',
  'close',
  s => {
    if (areVotesOnTheirWay(s)) return [`crash ${s.leader}`];
    const asked = transfer.run(s);
    if (typeof asked === 'string') return asked;
    if (!s.leader) return 'actions.why.no-leader';
    return s.trapped.includes(s.leader) ? asked : [`crash ${s.leader} before save${s.on}`, ...asked];
  },
  {isReady: s => isReady(s) || areVotesOnTheirWay(s), hitsOpenRequest: true},
);

/** A fault at a certain point of the transfer that is under way, or else of a new one.
 * @param {string} name @param {(s: ClusterNow) => boolean} isThere @param {Invitation} fault
 * @param {Invitation['after']} after that point in a new transfer @returns {Invitation} */
function faultInTransfer(name, isThere, fault, after) {
  const inNew = faultDuring(name, transfer, fault, after);
  return {
    ...inNew,
    run: s => (isThere(s) ? fault : inNew).run(s),
    isReady: s => isReady(s) || isThere(s),
    hitsOpenRequest: true,
  };
}

/** The nodes that are ready to commit the transaction for which the coordinator has sent preCommit. @param {ClusterNow} s */
function readyNodes(s) {
  const {transactions = {}, states} = s.state(s.leader);
  const txn = Object.keys(transactions).find(one => states[one] === 'p');
  return txn ? s.members.filter(id => s.state(id).states?.[txn] === 'p') : [];
}

/** Leaves the coordinator with the holder of A alone. In a cluster of any size, A and B are then on different sides. */
const cutBetweenAccounts = invitation('cut', cut.icon, s => {
  const [holder, ...others] = s.members.filter(id => id !== s.leader);
  return s.leader && others.length ? [`partition ${s.leader} ${holder} | ${others.join(' ')}`] : cut.run(s);
});

const cutAtPreCommit = faultInTransfer(
  'cut-at-precommit',
  s => readyNodes(s).length === 1 && Object.values(s.view?.messages ?? {}).some(({type}) => type === 'PreCommit'),
  cutBetweenAccounts,
  () => ({message: 'PreCommit', count: 1}),
);

/** 2PC has one round less, so it would have committed by then. Beside it, its transfer begins one round later, and the
 * coordinator crashes when both are about to log their commit. @type {NonNullable<Invitation['beside']>} */
const crashBeforeBothCommit = other => ({
  run(s) {
    const [own, later] = [transfer.run(s), transfer.run(other.sees(s))];
    if (typeof own === 'string') return own;
    if (typeof later === 'string') return later;
    return [...own, `crash ${s.leader} before save${s.on},${other.lens.service}`, ...later];
  },
  after: s => ({message: 'PreCommit', count: s.members.length - 1, commands: 2}),
});
const crashAfterPreCommit = {
  ...faultInTransfer(
    'crash-after-precommit',
    s => readyNodes(s).length === s.members.length,
    crashLeader,
    s => ({message: 'Ack', count: s.members.length - 1}),
  ),
  beside: crashBeforeBothCommit,
};

const refuse = invitation(
  'refuse',
  'abort',
  s => {
    const asked = transfer.run(s);
    if (!s.up.includes(s.options.coordinator || s.members[0])) return 'actions.why.needs-repair';
    const isCutOff = (/** @type {string} */ id) =>
      s.view?.network.cut.some(link => link.includes(id) && link.includes(s.leader));
    const one = s.up.find(id => id !== s.leader && !isCutOff(id));
    if (typeof asked === 'string') return asked;
    return one ? [...refusal(s, one), ...asked] : 'actions.why.needs-repair';
  },
  {isReady},
);

/** The coordinator, if a node that has promised to commit cannot hear from it what has been decided. @param {Lens} base @param {State} s
 * @param {import('../../types.js').Here} here */
function silentCoordinator({service}, s, {view, id}) {
  if (s.role === 'coordinator' || !['w', 'p'].includes(s.states?.[latestTransaction(s)])) return '';
  const members = Object.keys(view.nodes).filter(name => !view.nodes[name].client);
  const leads = (/** @type {string} */ name) => view.nodes[name].services[service]?.state.role === 'coordinator';
  const first = members.find(name => leads(name) && view.nodes[name].status === 'up') ?? members[0];
  const isOnItsWay = Object.values(view.messages).some(m => m.src === id && m.dst === first && ANSWERS.has(m.type));
  if (isOnItsWay) return ''; // it does not wait before it has answered
  const isCut = view.network.cut.some(link => link.includes(id) && link.includes(first));
  return isCut || view.nodes[first].status !== 'up' ? first : '';
}

/** The transaction that a node is about: the one that the figure follows, else the one in doubt, else the last that it has heard of. @param {State} s @returns {string} */
function latestTransaction(s) {
  return s.followed ?? s.inDoubt?.[0] ?? Object.keys(s.states ?? {}).at(-1) ?? '';
}
