/** What the lanes and phases of 2PC and 3PC claim. The first node coordinates. */

import {keepsCauses} from './causes.js';
import {fits, mailOf as allMail} from './mail.js';
import {hasTrueOrder} from './order.js';

const REQUESTS = {
  prepare: 'Prepare',
  canCommit: 'CanCommit',
  preCommit: 'PreCommit',
  preAbort: 'PreAbort',
  commit: 'Commit',
  doCommit: 'DoCommit',
  abort: 'Abort',
};
const isAck = m => m.type === 'Ack' && 'ballot' in m;
const isDone = m => m.type === 'Done' || (m.type === 'Ack' && !isAck(m));
const isVote = m => m.type === 'Vote';
const REPLIES = {prepare: isVote, canCommit: isVote, vote: isVote, preCommit: isAck, preAbort: isAck, ack: isAck, commit: isDone, doCommit: isDone, abort: isDone};
const QUESTIONS = {out: ['DecisionRequest', 'StateRequest'], back: ['Uncertain', 'StateReply']};
const LANES = {
  isOn: (m, {title}, side) =>
    title === 'outcome?' ? QUESTIONS[side].includes(m.type) : side === 'out' ? m.type === REQUESTS[title] : REPLIES[title]?.(m),
  rulesOf: {
    'time-out': ['timeout-commits', 'timeout-aborts', 'votes-missing', 'acks-missing'],
    'by hand': ['heuristic-commit', 'heuristic-abort'],
    queued: ['waits-for-lock'],
    locked: ['vote-yes', 'recovered-in-doubt', 'prepared-to-abort'],
    ready: ['prepared', 'recovered-in-doubt'],
    blocked: ['blocked', 'no-quorum'],
  },
};
const SAVED = {
  'voted yes': 'yes',
  'not updated': 'yes',
  'all said yes': 'precommit',
  'pre-commit': 'precommit',
  'will abort': 'preabort',
  committed: 'commit',
  aborted: 'abort',
};

const mailOf = (events, txn) => allMail(events).filter(m => m.txn === txn);
const logged = (s, txn, kind) => s.log.some(r => r.txn === txn && r.kind === kind);

function isRoundTrue({title, out, back}, mail) {
  const isSent = ([id, mark]) =>
    mail.some(m => m.type === REQUESTS[title] && (mark.sign === 'to' ? m.dst === id && fits(mark, m) : m.src === id));
  const isVoted = ([id, mark]) =>
    mark.sign === 'to' || mail.some(m => m.type === 'Vote' && m.src === id && m.yes === (mark.sign === 'yes') && fits(mark, m));
  const isVoting = REPLIES[title] === isVote;
  return (!REQUESTS[title] || Object.entries(out).every(isSent)) && (!isVoting || Object.entries(back).every(isVoted));
}

/** The bar that reaches furthest is what is so now, and a lock is held only after a yes. */
function isLaneTrue(id, {board: {lanes}, state, view, events}) {
  const s = state(id);
  const bars = lanes.spans.filter(span => span.id === id);
  const look = bars.at(-1)?.look;
  if (view.nodes[id].status === 'crashed') return !lanes.txn || look === 'down';
  if (s.states[lanes.txn] === 'q') return look === 'queued';
  if (Object.values(s.locks).includes(lanes.txn))
    return s.blocked ? look === 'blocked' : look === (s.states[lanes.txn] === 'p' ? 'ready' : 'locked');
  if (s.inDoubt.includes(lanes.txn) && look === 'locked') return false;
  const did = rule => events.some(e => e.node === id && (e.kind === rule || e.why.some(([one]) => one === rule)));
  return bars.every(bar => did({down: 'crash', queued: 'waits-for-lock'}[bar.look] ?? 'vote-yes'));
}

function isDiskTrue({id, cells: {disk}}, {board: {lanes}, state, up}) {
  const s = state(id);
  if (`${disk.text} ${disk.sub}`.includes('writing')) return true;
  const saved = s.log.slice(0, s.forced || (up.includes(id) ? 0 : undefined));
  const last = saved.findLast(r => r.txn === lanes.txn && !['start', 'end', 'elected'].includes(r.kind));
  if ((SAVED[disk.text] ?? SAVED[disk.sub]) !== last?.kind) return false;
  const [balance] = Object.values(s.accounts);
  const isSettled = !s.inDoubt.some(txn => txn !== lanes.txn) && s.forced === s.log.length;
  if (balance === undefined || !isSettled) return true;
  return s.inDoubt.length ? disk.text.endsWith(` → ${balance}?`) : disk.text === String(balance);
}

function isPhaseTrue({key: txn, steps, at, failed}, {state, members: [coordinator, ...others], events}) {
  const mail = mailOf(events, txn);
  const senders = (...types) => new Set(mail.filter(m => types.includes(m.type) && m.yes !== false).map(m => m.src)).size;
  const who = kind => [coordinator, ...others].filter(id => logged(state(id), txn, kind));
  const doubting = others.filter(id => state(id).inDoubt.includes(txn));
  const counted = state(coordinator).transactions[txn];
  const [, what, have, of] = /^(\w+): (\d+) of (\d+)/.exec(steps[at] ?? '') ?? [];
  if (steps.includes('Decision: commit') && !logged(state(coordinator), txn, 'commit')) return false;
  if (steps.includes('Blocked') !== doubting.some(id => state(id).blocked)) return false;
  const [, voted, heard] = steps.map(step => /^(\d+) voted yes, (\d+) counted/.exec(step)).find(Boolean) ?? [];
  const delivered = new Set(mail.filter(m => m.type === 'Vote' && m.yes && m.end === 'deliver').map(m => m.src)).size;
  if (voted && (Number(heard) > delivered || Number(voted) > who('yes').length)) return false;
  if (at === steps.length) {
    const end = who('commit').length ? (who('abort').length ? 'Outcomes differ' : 'Committed') : 'Aborted';
    return steps.at(-1) === end && failed === (end !== 'Committed') && (end === 'Outcomes differ' || !doubting.length);
  }
  if (!what) return true;
  const [least, most] = {
    Votes: [counted?.yes.length, senders('Vote')],
    canCommit: [counted?.yes.length, senders('Vote')],
    preCommit: [counted?.prepared.length, senders('Ack')],
    Informed: [0, who('commit').length + who('abort').length],
  }[what] ?? [counted?.acked.length, senders('Ack', 'Done')];
  return Number(of) === others.length && Number(have) >= (least ?? 0) && Number(have) <= most;
}

/** The crash of a node that is down stands behind each decision that had reached everybody marked, and before each that
 * was sent later. */
function isCrashInOrder(id, {board: {lanes}, events}) {
  const crash = events.findLast(e => e.kind === 'crash' && e.node === id).seq;
  const {from, to} = lanes.spans.findLast(span => span.id === id) ?? {};
  if (from === undefined) return false;
  const sends = events.filter(e => e.kind === 'send' && e.body[2].txn === lanes.txn);
  const decided = node =>
    events.find(e => e.node === node && e.why.some(([rule, {txn}]) => txn === lanes.txn && /^(committed|aborted)/.test(rule)));
  return lanes.rounds.every(({title, out}, i) => {
    const told = Object.keys(out).filter(node => out[node].sign === 'to' && !out[node].fate);
    if (!['commit', 'doCommit', 'abort'].includes(title) || !told.length) return true;
    if (told.every(node => decided(node)?.seq < crash)) return from > 2 * i && to >= from;
    const first = sends.find(e => e.body[1] === REQUESTS[title]);
    return !(first?.seq > crash && told.every(node => decided(node)?.seq > crash)) || from <= 2 * i;
  });
}

/** A reply that the coordinator has given up on must not look punctual. */
function areMissedRepliesOpen({board: {lanes}, events, members: [coordinator]}) {
  return Object.entries({'votes-missing': ['prepare', 'canCommit'], 'acks-missing': ['preCommit']}).every(([name, titles]) => {
    const [, {missing = []} = {}] = events.flatMap(e => e.why).find(([rule, {txn}]) => rule === name && txn === lanes.txn) ?? [];
    const round = lanes.rounds.find(({title, out}) => titles.includes(title) && out[coordinator]?.sign === 'from');
    return missing.every(id => !round?.back[id] || round.back[id].fate);
  });
}

/** A node has one clock if it has timed out, and else none. The clock's sign is what the node decided at that moment. */
function areTimeoutsMarked({board: {lanes}, events, members}) {
  const ownRules = e => e.why.flatMap(([rule, {txn}]) => (txn === lanes.txn ? rule : []));
  return members.every(id => {
    const first = events.find(e => e.node === id && ownRules(e).some(rule => LANES.rulesOf['time-out'].includes(rule)));
    const decided = ending => ownRules(first).some(rule => rule === ending || rule === `timeout-${ending}s`);
    const expected = first ? [decided('commit') ? 'yes' : decided('abort') ? 'no' : 'defers'] : [];
    return `${lanes.rounds.flatMap(({back}) => (back[id]?.isTimeout ? back[id].sign : []))}` === `${expected}`;
  });
}

export function unwatched(frame) {
  const down = frame.board.lanes.txn ? frame.members.filter(id => frame.view.nodes[id].status === 'crashed') : [];
  const {txn, rounds} = frame.board.lanes;
  const committed = id => ['yes', 'commit'].every(kind => frame.state(id).log?.some(record => record.txn === txn && record.kind === kind));
  const told = mailOf(frame.events, txn).filter(m => /^(Do)?Commit$/.test(m.type) && m.end === 'deliver' && committed(m.dst));
  return {
    'each crash stands in its order': down.every(id => isCrashInOrder(id, frame)),
    'each mark is a message that was sent': rounds.every(round => isRoundTrue(round, mailOf(frame.events, txn))),
    'a commit that has arrived has its round, or a gap is marked': frame.board.hasGap || told.every(m => rounds.some(({title, out}) => /^(do)?commit$/i.test(title) && out[m.dst])),
  };
}

export function ordered(frame) {
  const {txn, rounds} = frame.board.lanes;
  const mail = mailOf(frame.events, txn);
  const marked = (title, id) => rounds.some(round => round.title === title && round.out[id]?.sign === 'to' && !round.out[id].fate);
  return {
    'each mark is a message with that fate': rounds.every(round => isRoundTrue(round, mail)),
    'each request that has arrived is marked': Object.entries(REQUESTS).every(([title, type]) =>
      mail.every(m => m.type !== type || m.end !== 'deliver' || marked(title, m.dst) || mail.some(own => own.type === type && own.src === m.dst && own.seq < m.endSeq)),
    ),
    'each lane has the order of its server': hasTrueOrder(frame, LANES),
    'each time-out has its clock, and no other mark has one': areTimeoutsMarked(frame),
    'narrow lanes keep the time-outs and the first loss': keepsCauses(frame),
    'a reply that came after its time-out is not drawn as punctual': areMissedRepliesOpen(frame),
  };
}

export default function claims(frame) {
  const {board, members, operations} = frame;
  if (members.some(id => !frame.state(id).log)) return {};
  return {
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    ...ordered(frame),
    'a tick is a yes, or a commit without a message': board.lanes.rounds.every(({title, back}) =>
      Object.values(back).every(mark => mark.sign !== 'yes' || mark.isAlone || REPLIES[title] === isVote),
    ),
    ...unwatched(frame),
    'each lane ends in what is so': members.every(id => isLaneTrue(id, frame)),
    'each disk holds that': board.rows.every(row => isDiskTrue(row, frame)),
    'each transaction has come so far': operations.every(one => isPhaseTrue(one, frame)),
  };
}
