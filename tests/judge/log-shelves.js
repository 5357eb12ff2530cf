/** What the shelves of Raft, Multi-Paxos and ZAB must say, by each server's recorded state. shelves.js runs these checks. */

import {broken} from './judge.js';

const zxidText = zxid => `${Math.floor(zxid / 2 ** 32)}.${zxid % 2 ** 32}`;
const spelled = op => (op ? `${op.key}=${op.value}` : 'no-op');
/** A second try has a mark behind its text. */
const says = (text, entry) => text.replace(/\u00a0\(2\)$/, '') === entry.text;

/** What a server has in a cell's place: its text, whether it knows of the commit, and its term or ballot. */
const PLACES = {
  raft(s, {key}) {
    const before = s.snapshot?.lastIncludedIndex ?? 0;
    const entry = s.log[key - before - 1];
    if (!entry) return {isCompacted: key <= before};
    return {text: spelled(entry.command), isKnown: key <= s.commitIndex, era: `term ${entry.term}`, term: entry.term};
  },
  'multi-paxos'(s, {key}) {
    if (key <= s.log.length || key in (s.chosen ?? {})) return {text: spelled(s.log[key - 1] ?? s.chosen?.[key]), isKnown: true};
    const {value, ballot} = s.accepted[key] ?? {};
    return ballot ? {text: spelled(value), isKnown: false, era: `#${ballot.round}.${ballot.node}`} : {};
  },
  /** A position has no number of its own, so `ofZabOrder` checks the places. */
  zab(s, {text, label, look}) {
    const txn = s.log.find(({zxid}) => zxidText(zxid) === text);
    if (!txn) return {isCompacted: look !== 'empty' && s.snapshot.zxid > 0};
    const isLabelled = txn.command.body ? label.includes(txn.command.body.path ?? '') || label.startsWith(`${txn.command.body.path.split('/').at(-1)}=`) : says(label, {text: spelled(txn.command)});
    return {text: isLabelled ? text : 'another label', isKnown: txn.zxid <= s.committed};
  },
};
PLACES.zookeeper = PLACES.zab;

const isZab = pic => PLACES[pic.lens.service] === PLACES.zab;
const isDown = (pic, id) => pic.view.nodes[id].status === 'crashed';
const isElected = s => s.role === 'leader' || s.role === 'leading';
const isFilled = ({look}) => look === 'solid' || look === 'pale';

function ofCell(cell, id, pic, past) {
  const placeIn = (moment, node = id, it = cell) => PLACES[pic.lens.service](moment.state(node), it);
  const entry = placeIn(pic);
  const isSnapshot = cell.text === 'snap' || cell.foot === 'snapshot';
  const gone = cell.discarded && {...cell, text: cell.discarded.text, label: ''};
  const had = moment =>
    isZab(pic) ? moment.state(id).log.some(({zxid}) => zxidText(zxid) === gone.text) : says(gone.text, placeIn(moment));
  const isKnownBy = moment => moment.servers.some(node => placeIn(moment, node).isKnown && placeIn(moment, node).text === entry.text);
  const isReplaced = () => (isZab(pic) ? !had(pic) : past.some(moment => ['text', 'term'].some(it => placeIn(moment)[it] !== entry[it])));
  const era = /^(term |#)/.test(cell.foot ?? '') && cell.foot;
  return broken(`${id}'s cell ${cell.key}`, {
    'it has its entry': entry.text ? says(cell.text, entry) : isSnapshot === Boolean(entry.isCompacted),
    'without an entry it is empty, or a hole': entry.text || isSnapshot || cell.look === 'empty' || cell.text === 'hole',
    'it is filled if the server knows of the commit': !entry.text || isDown(pic, id) || isFilled(cell) === entry.isKnown,
    'on a crashed server, only a committed entry is filled': !entry.text || !isFilled(cell) || [pic, ...past].some(isKnownBy),
    'only a value at stake is solid': cell.look !== 'solid' || ['stake', 'purple', 'blue'].includes(cell.tone),
    'its era is true': !era || era === entry.era,
    'a verdict is on a server that knows of the commit': !cell.verdict || (!isDown(pic, id) && (entry.isKnown || isSnapshot)),
    'what is struck out was there, and is gone': !gone || (past.some(had) && isReplaced()),
    'a new leader had it': cell.note !== 'had it' || (isElected(pic.state(id)) && cell.decides && Boolean(entry.text)),
    'in Raft, it is of an earlier term': cell.note !== 'had it' || !(entry.term >= pic.state(id).currentTerm),
    'a new leader lacked it': !cell.note?.startsWith('lacked') || (isElected(pic.state(id)) && !cell.decides),
    'a promise has reported it': cell.note !== 'reported it' || pic.all.some(({s}) => s.promises?.[id]?.[cell.key]),
  });
}

/** A shelf has neighbouring entries of the log except across a fold, and empty cells only after its end. */
function ofZabOrder({cells}, id, pic) {
  const names = pic.state(id).log.map(({zxid}) => zxidText(zxid));
  const places = cells.map(({text}) => names.indexOf(text));
  const next = i => (places[i] + 1 < names.length ? places[i] + 1 : -1);
  return broken(`${id}'s shelf`, {'it is a part of the log': places.every((place, i) => !i || cells[i].isAfterFold || places[i - 1] < 0 || place === next(i - 1))});
}

/** Whether a server's log goes on after the last cell. */
function isBeyond(pic, id, cells) {
  const s = pic.state(id);
  const {key, text} = cells.at(-1);
  if (!isZab(pic)) return Boolean(PLACES[pic.lens.service](s, {key: Number(key) + 1}).text);
  return s.log.slice(0, -1).some(({zxid}) => zxidText(zxid) === text);
}

/** What a server would vote with. */
function meritsOf(pic, id) {
  const {currentEpoch, lastProcessed, log, snapshot, role} = pic.state(id);
  const logged = Math.max(log.at(-1)?.zxid ?? 0, snapshot.zxid, lastProcessed ?? 0);
  return {epoch: currentEpoch, zxid: role === 'looking' && !isDown(pic, id) ? lastProcessed : logged, myid: Number(id.slice(1))};
}

function ofElection({cells: [zxid, myid, vote]}, id, pic) {
  const s = pic.state(id);
  const own = meritsOf(pic, id);
  const isVoting = !isDown(pic, id) && (s.role === 'looking' || s.phase === 'discovery');
  const backers = pic.all.filter(({s}) => s.vote?.leader === id).map(it => meritsOf(pic, it.id));
  return broken(`${id}'s election`, {
    'it has its last zxid': zxid.text === zxidText(own.zxid),
    'it has its myid': myid.text === `${own.myid}`,
    'it has its vote': vote.text === ((isVoting && s.vote?.leader) || ''),
    'an outlined zxid has won a vote': !zxid.decides || backers.some(it => it.epoch === own.epoch && it.zxid < own.zxid),
    'an outlined myid has broken a tie': !myid.decides || backers.some(it => it.epoch === own.epoch && it.zxid === own.zxid && it.myid < own.myid),
  });
}

/** With empty logs, the shelves show why a larger myid does not lead. */
function ofLatecomers({cells: [myid, leader]}, id, pic) {
  const s = pic.state(id);
  return broken(`${id}'s myid`, {
    'its log is empty': !s.log.length,
    'it has its myid and its leader': myid.text === id.slice(1) && leader.text === ((!isDown(pic, id) && s.leaderId) || ''),
    'a latecomer has a larger one than its leader': !myid.note || Number(myid.text) > Number(s.leaderId.slice(1)),
  });
}

function ofStanding({role, hasCrown = false, votes = 0}, id, pic) {
  if (isDown(pic, id)) return broken(id, {'a crashed server has no role': !role.length && !hasCrown && !votes});
  const s = pic.state(id);
  const words = role.map(({text}) => text).join('');
  const ballot = (s.role === 'leader' || s.role === 'candidate' ? s.ballot : s.promised) ?? {};
  const era = s.currentTerm ?? s.currentEpoch ?? `${ballot.round}.${ballot.node}`;
  const voted = /^voted for (\S+)$/.exec(words)?.[1];
  const named = !voted && /\d\S*$/.exec(words)?.[0];
  const counted = s.promises ? Object.keys(s.promises) : isZab(pic) ? Object.values(s.votes).filter(it => it.leader === id) : s.votes;
  const phase = isZab(pic) ? {discovery: 'discovery', synchronization: 'syncing'}[s.phase] : undefined;
  const hasOtherEpoch = isZab(pic) && pic.running.some(it => it.s.currentEpoch !== era) && !phase;
  return broken(id, {
    'its role is named': isZab(pic) ? words.startsWith(s.role.toUpperCase()) : /leader|candidate/.exec(words)?.[0] === /leader|candidate/.exec(s.role)?.[0],
    'its era is true': !named || named === `${era}`,
    'its vote is true': !voted || voted === s.votedFor,
    'its phase is named, unless its epoch decides an election': /discovery|syncing/.exec(words)?.[0] === phase || (s.phase === 'discovery' && named),
    'its epoch is named where epochs differ': !hasOtherEpoch || named,
    'its promise is named': !ballot.round || named,
    'it has the crown once it leads': hasCrown === (s.role === 'leader' || (s.role === 'leading' && s.phase === 'broadcast')),
    'its rim has the votes that it has counted': s.role === 'candidate' ? votes === counted.length : !votes || votes === counted.length,
  });
}

function ofCargo({message: {type, src, fields}, cargo}, shelves, pic) {
  if (!cargo) return [];
  const {key, text} = cargo.cell;
  const carried = {
    AppendEntries: () => fields.entries[key - fields.prevLogIndex - 1] && spelled(fields.entries[key - fields.prevLogIndex - 1].command),
    Accept: () => Number(key) === fields.slot && spelled(fields.value),
    Promise: () => spelled(fields.accepted[key].value),
    Learn: () => spelled(fields.values[key - fields.first]),
    Proposal: () => zxidText(fields.txn.zxid),
    Notification: () => fields.leader,
  };
  return broken(`the cargo of ${type}`, {
    'it is in the message': says(text, {text: carried[type]?.()}),
    'it has a place on the shelves': shelves.servers[src].cells.some(cell => cell.key === key) && pic.servers.includes(src),
  });
}

export function untrue(shelves, pic, {past, cargoes}) {
  const all = Object.entries(shelves.servers);
  const keys = all.map(([, {cells}]) => cells.map(({key}) => key).join());
  const isElection = keys[0] === 'zxid,myid,vote';
  if (keys[0] === 'myid,leader') return all.flatMap(([id, shelf]) => [...ofStanding(shelf, id, pic), ...ofLatecomers(shelf, id, pic)]);
  const ofLog = (shelf, id) => [
    ...[...shelf.cells, ...shelf.log].flatMap(cell => ofCell(cell, id, pic, past)),
    ...(isZab(pic) ? ofZabOrder(shelf, id, pic) : []),
    ...broken(`${id}'s shelf`, {
      'it is a part of its whole log': shelf.cells.every(({key, text}) => shelf.log.some(it => it.key === key && it.text === text)),
      'a fold is marked': [shelf.cells, shelf.log].every(row => row.every((it, i) => Boolean(it.isAfterFold) === it.key - row[i - 1]?.key > 1)),
      'its newest entry is not beyond the cells': !isBeyond(pic, id, shelf.cells),
      'if it is empty, it says where the log ends': !shelves.hasEarlier || shelf.cells.some(it => it.text || it.foot || it.note || it.discarded),
    }),
  ];
  const isLeaderless = isZab(pic) && !pic.running.some(({s}) => s.role === 'leading');
  const lookers = pic.running.filter(({s}) => s.role === 'looking').map(({id}) => id);
  return [
    ...broken('the shelves', {
      'all have the same three keys': new Set(keys).size === 1 && keys[0].split(',').length === 3,
      'they show an election that can be won': !isLeaderless || isElection || 2 * pic.most(lookers) <= pic.servers.length,
    }),
    ...all.flatMap(([id, shelf]) => [...ofStanding(shelf, id, pic), ...(isElection ? ofElection(shelf, id, pic) : ofLog(shelf, id))]),
    ...cargoes.flatMap(it => ofCargo(it, shelves, pic)),
  ];
}

const everyCell = change => shelves => {
  for (const {cells} of Object.values(shelves.servers)) for (const cell of cells) Object.assign(cell, change(cell));
};

export const BUGS = {
  'filled too early': everyCell(({look}) => look === 'dashed' && {look: 'pale'}),
  'wrong term': everyCell(({foot}) => foot?.startsWith('term') && {foot: 'term 99'}),
  'struck out while it is there': everyCell(({text, look}) => look === 'dashed' && {discarded: {text}}),
  'everybody had it': everyCell(({tone}) => tone === 'stake' && {note: 'had it', decides: true}),
  'myid always decides': everyCell(({key}) => key === 'myid' && {decides: true}),
  'crowned before synchronising'({servers}, pic) {
    for (const {id, s} of pic.running) servers[id].hasCrown = s.role === 'leading';
  },
  'wrong cargo'(_shelves, _pic, cargoes) {
    for (const {cargo} of cargoes) if (cargo) cargo.cell.text = 'y=0';
  },
};
