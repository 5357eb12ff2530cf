/**
 * What the beats of stories claim. Each is held against every frame for which its sentence stands, not only the one on which it
 * rests. `pic` is the frame; `past` has the events up to it, the frame in which the beat began, the one `before()`
 * that, and the beats that were `told` earlier.
 */

import {PLAYGROUND} from './playground.js';
import {majority, same} from '../picture.js';
import {voters} from './leaders.js';
import {isKeptFrom} from './raft.js';

const equal = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const isOp = (a, b) => a?.client === b.client && a?.serial === b.serial;
const leads = (pic, id) => pic.runs(id) && pic.lens.standing(pic.state(id)) === 'leads';
const holds = (s, op) => JSON.stringify([s.log, s.accepted, s.proposals]).includes(`"client":"${op.client}","serial":${op.serial}`);
const votersNear = (pic, id) => pic.near(id).filter(other => voters(pic).includes(other)).length;
const noOneLeads = pic => !pic.up.some(id => leads(pic, id) && votersNear(pic, id) >= majority(voters(pic).length));
const stateOf = (pic, id, txn) => pic.state(id).states?.[txn];
const hasCommitted = (pic, id, txn) => (pic.state(id).log ? hasRecord(pic, id, 'commit', txn) : pic.state(id).fence?.[txn] === 'committed');
const participants = pic => pic.members.slice(1);
/** As a text that sorts by time. Of two writes at one time, the later name wins. */
const newest = (pic, id, key) => (pic.state(id).store?.[key] ?? []).map(({stamp: {at, ...rest}}) => `${String(at).padStart(16)} ${Object.values(rest)}`).sort().at(-1) ?? '';

const asks = ({client, server}, pic, past) => ({
  'the client has sent it there': past.sent(m => m.src === client && m.dst === server),
  'it still waits': Boolean(pic.asks(client).pending),
});
const elected = ({leader, need, of}, pic) => ({'it leads': leads(pic, leader), 'that is a majority': need === majority(of)});
const isCandidate = ({node, term}, pic, {began = pic} = {}) => ({
  'it is a candidate in that term': pic.state(node).role === 'candidate' && pic.state(node).currentTerm === term,
  'no other had voted for it': began.count((s, id) => id !== node && s.votedFor === node && s.currentTerm === term) === 0,
});
const lastEntry = ({log, snapshot}) => ({term: log.at(-1)?.term ?? snapshot?.lastIncludedTerm ?? 0, index: (snapshot?.lastIncludedIndex ?? 0) + log.length});
const isNewer = (a, b) => (a.term - b.term || a.index - b.index) > 0;
const getsVotes = ({node}, pic, {began}) => ({
  'it is a candidate, or has won by these votes': began.state(node).role === 'candidate' && pic.state(node).role !== 'follower' && pic.state(node).currentTerm === began.state(node).currentTerm,
  'another has voted for it': pic.count((s, id) => id !== node && s.votedFor === node) > 0,
  'no voter has a newer log': pic.running.every(({s}) => s.votedFor !== node || s.currentTerm !== pic.state(node).currentTerm || !isNewer(lastEntry(s), lastEntry(pic.state(node)))),
});
const byBallot = ({ballot: a}, {ballot: b}) => a.round - b.round || a.node.localeCompare(b.node);
const highestReport = s => Object.values(s.promises ?? {}).filter(Boolean).sort(byBallot).at(-1);
const movesVote = reason => ({node, leader}, pic, past) => {
  const {currentEpoch, lastProcessed, vote} = past.began.state(node);
  const decisive = vote.peerEpoch > currentEpoch ? 'epoch' : vote.zxid > lastProcessed ? 'zxid' : 'id';
  return {
    'a vote has moved': vote.leader === leader && past.before().state(node).vote?.leader !== leader,
    'it still votes so': !pic.runs(node) || pic.state(node).vote.leader === leader,
    'that has decided': decisive === reason,
  };
};
/** A follower has been synchronised by this rule, which `isSo` checks further. */
const rejoins = (rule, isSo) => ({node, leader, zxid}, _, past) => {
  const offer = past.applied(rule).findLast(it => it.node === leader && it.learner === node);
  const s = past.began.state(node);
  return {
    'it serves under that leader': s.phase === 'broadcast' && s.leaderId === leader,
    'that was sent': Boolean(offer) && Number(offer.zxid) === zxidOf(zxid) && isSo(offer),
    'it has committed that': s.committed >= zxidOf(zxid) || zxid.endsWith('.0'),
  };
};
const proposes = ({leader, zxid}, pic, past) => ({'it has proposed that zxid': past.sent(m => m.src === leader && m.type === 'Proposal' && m.fields.txn.zxid === zxidOf(zxid)), 'it leads': leads(pic, leader)});
const calls = ({client, server}, pic, past, {message}) => ({
  'it is with that server, or has called it': pic.asks(client).server === server || past.sent(m => m.id === message),
  'its call goes there': !past.sent(m => m.id === message && (m.src !== client || m.dst !== server || m.type !== 'Call')),
});
const callsTo = op => (p, pic, past, beat) => ({...calls(p, pic, past, beat), [`it asks to ${op}`]: !past.sent(m => m.id === beat.message && m.fields.operation.op !== op)});
const zxidOf = (text = '') => text.split('.').reduce((epoch, counter) => epoch * 2 ** 32 + Number(counter), 0);
/** An answer is told when it arrives, or not at all. */
const hasJustHeard = ({client}, _, past, {from}) => ({'the answer arrives now': past.applied('answered', 'answer-to').some(it => it.node === client && it.time === from)});
const wasTold = (past, key, isIt = () => true) => past.told.some(beat => key.test(beat.key) && isIt(beat));
/** The candidacies since the previous beat, among those that a node hears. */
const candidaciesSince = (past, pic, node) => past.applied('start-election').filter(it => it.time > past.told.at(-1)?.from && pic.near(node).includes(it.node));
const isElectable = (pic, node) => pic.near(node, voters(pic)).filter(id => !isNewer(lastEntry(pic.state(id)), lastEntry(pic.state(node)))).length >= majority(voters(pic).length);
const isFirstTry = (p, pic, past) => ({
  ...isCandidate(p, pic, past),
  'no split vote was passed over': candidaciesSince(past, pic, p.node).filter(({node, term}) => term === p.term - 1 && isElectable(pic, node)).length < 2 || past.applied('become-leader').some(({term}) => term === p.term - 1),
});
const getsFairVotes = (p, pic, past, {from, cells}) => ({
  ...getsVotes(p, pic, past),
  'its last entry is lit': !pic.lens.board || !past.began.state(p.node).log.length || cells?.some(([id, index]) => id === p.node && Number(index) === lastEntry(past.began.state(id)).index),
  'no rival’s refusal was passed over': wasTold(past, /raft\.refuses/) || !past.applied('vote-denied-log').some(it => it.candidate !== p.node && it.term === pic.state(p.node).currentTerm && it.time < from && it.time >= past.told[0]?.from && pic.near(p.node).includes(it.candidate)),
});
const refuses = isSameTerm => ({voter, node}, _, past) => {
  const [theirs, mine] = [node, voter].map(id => lastEntry(past.began.state(id)));
  return {'it has refused': past.sent(m => m.src === voter && m.dst === node && m.fields.voteGranted === false), 'its log is newer': isNewer(mine, theirs), 'for that reason': (mine.term === theirs.term) === isSameTerm};
};
const noneLeadsTerm = ({term}, pic) => ({'none leads that term': pic.count(s => s.role === 'leader' && s.currentTerm === term) === 0});
/** A log's entries by their column on the board. */
const columnsOf = ({lens, all}, id) => {
  const {s} = all.find(one => one.id === id);
  const offset = lens.logOffset?.(s, all.map(one => one.s)) ?? 0;
  const cells = lens.entries(s).map((entry, i) => lens.cell(entry, i, s)).filter(({label}) => label);
  return new Map(cells.map(cell => [String(cell.index + offset), cell]));
};
const failsCheck = hasEntry => ({node, leader, index}, pic) => {
  const [mine, theirs] = [node, leader].map(id => columnsOf(pic, id).get(String(index)));
  return {'it has an entry there, or lacks it': Boolean(mine) === hasEntry, 'that is not the leader’s': !mine || mine.era !== theirs?.era};
};
const nameOf = ({name, label}) => name ?? label.replace('∅', 'no-op');
const deletes = ({node, lost = []}, pic, past) => {
  const has = [...columnsOf(past.began, node).values()];
  const gone = [...columnsOf(past.before(), node).values()].filter(old => !has.some(it => nameOf(it) === nameOf(old) && it.era === old.era && it.index === old.index));
  return {
    'no request is committed behind its back': pic.clients.every(id => pic.asks(id).answers?.length === past.began.asks(id).answers?.length),
    'it has lost those, and kept the rest': gone.length > 0 && equal([lost[0], lost.at(-1)], [gone[0], gone.at(-1)].map(nameOf)),
  };
};
const decreeOf = ballot => ballot?.decree ?? 0;
const isNewInstance = (node, past) => {
  const own = past.began.state(node);
  const isOlder = ({accepted}) => accepted && decreeOf(accepted.ballot) === decreeOf(own.ballot) && byBallot(accepted, own) < 0;
  return {'the instance is new': decreeOf(own.ballot) > 0 && past.before().count(isOlder) === 0};
};
const prepares = ({node, ballot}, _, past) => ({'it has asked': past.sent(m => m.src === node && m.type === 'Prepare' && equal(m.fields.ballot, ballot))});
/** What was accepted during this story has had a beat. */
const isAccountedFor = (value, ballot, past) => wasTold(past, /paxos\.(accepts|free|adopt)/, beat => beat.params.value === value) || !past.applied('accept').some(it => equal(it.ballot, ballot) && it.time > past.told[0]?.from) || past.applied('accept').some(it => equal(it.ballot, ballot) && it.time <= past.told[0].from);
const reports = ({node, value}, _, past, {message}) => ({
  'its promise has it': past.sent(m => m.id === message && m.src === node && m.fields.accepted?.value === value),
  'that acceptance was told': past.sent(m => m.id === message && isAccountedFor(value, m.fields.accepted?.ballot, past)),
});
const hasAccepted = (past, value, ballot, node) => past.applied('accept').some(it => it.value === value && equal(it.ballot, ballot) && it.node === (node ?? it.node));
const isOnDisk = (pic, id, kind, txn) => pic.state(id).log.slice(0, pic.runs(id) ? pic.state(id).forced : undefined).some(record => record.kind === kind && record.txn === txn);
const hasRecord = (pic, id, kind, txn) => pic.state(id).log.some(record => record.kind === kind && record.txn === txn);
const votesYes = (_, __, past, {txn}) => ({'one has voted yes': past.sent(m => m.type === 'Vote' && m.fields.yes && m.fields.txn === txn)});
/** The replicas of the latest read's answer, those of the last write before it, and whether R + W > N. */
function quorumsOf(pic, past, {from, client}) {
  const read = past.applied('read-quorum').findLast(it => it.time === from && it.client === client);
  const asked = past.began.asks(read.client).pending;
  const answers = pic.clients.flatMap(id => past.began.asks(id).answers ?? []);
  const write = answers.filter(it => it.op === 'put' && it.outcome === 'ok' && it.key === asked.command.key && it.answered <= asked.at).sort((a, b) => a.answered - b.answered).at(-1);
  const n = Math.max(read.of, write.policy?.n ?? pic.lens.described.options.n);
  return {write, n, level: write.level, shared: read.quorum.filter(id => write.quorum.includes(id)), isStrict: read.quorum.length + write.level > n};
}
const overlaps = (mustMeet, meets) => ({nodes, w, n: said}, pic, past, beat) => {
  const {level, n, shared, isStrict} = quorumsOf(pic, past, beat);
  return {'the write used that W': w === level, 'that is the larger N': said === n, 'R + W compares so with N': isStrict === mustMeet, 'they share those': shared.length > 0 === meets && nodes.every(id => shared.includes(id))};
};
const decides = (state, type) => ({coordinator}, pic, past, {txn}) => ({
  'it has sent that': past.sent(m => m.src === coordinator && type.test(m.type) && m.fields.txn === txn),
  'it has not decided otherwise': (stateOf(pic, coordinator, txn) ?? state) === state,
});
const allYes = (past, pic, txn) => participants(pic).every(id => past.sent(m => m.src === id && m.type === 'Vote' && m.fields.yes && m.fields.txn === txn));
const ended = state => ({txn}, pic) => ({
  'a participant has': participants(pic).some(id => stateOf(pic, id, txn) === state),
  'none that runs is in doubt or has done the opposite': pic.up.slice(1).every(id => [state, undefined].includes(stateOf(pic, id, txn))),
});
const timedOut = state => ({nodes}, pic, _past, {txn}) => ({'they have': nodes.every(id => !pic.runs(id) || stateOf(pic, id, txn) === state)});
const lacksMajority = ({have, need}, pic) => ({'no more can talk': pic.most(voters(pic)) === have, 'that is too few': have < need});
const isCutOff = ({old, leader = old, have}, pic) => ({'it reaches that many': votersNear(pic, leader) === have, 'that is too few': have < majority(voters(pic).length)});
const answered = ({client}, pic) => ({'the client has its answer': pic.asks(client).answers?.length > 0});

const votesNo = (...rules) => ({node}, _, past, {txn}) => ({
  'it has voted no': past.sent(m => m.src === node && m.type === 'Vote' && !m.fields.yes && m.fields.txn === txn),
  'that is why': past.applied(...rules).some(it => it.node === node && it.txn === txn),
});
const abortsBecause = isReason => (p, pic, past, beat) => ({...decides('a', /^Abort$/)(p, pic, past, beat), 'that is why': isReason(p, pic, past)});
const isAborted = ({txn}, pic) => ({'it names a transaction': Boolean(txn), 'none has committed': !pic.members.some(id => hasCommitted(pic, id, txn))});

function inherits({leader, value}, _, past) {
  const {commitIndex, currentTerm} = past.began.state(leader);
  const fresh = [...columnsOf(past.began, leader).values()].filter(({index}) => index > past.before().state(leader).commitIndex && index <= commitIndex);
  return {'it has committed an entry of its term': fresh.at(-1)?.era === currentTerm, 'and with it that older one': fresh.some(it => it.label === value && it.era < currentTerm)};
}
const callsNameNode = method => ({controller, node}, _, past) => ({'it has called that': past.sent(m => m.src === controller && m.dst === node && m.fields.method === method)});
const reconnects = ({client, server}, pic, past) => ({
  'it is connected there': past.began.asks(client).server === server && past.began.asks(client).phase === 'connected',
  'its session is the same': pic.asks(client).session === past.before().asks(client).session,
});
function ownsZnode({log, lastProcessed}, session) {
  const bodies = log.filter(({zxid}) => zxid <= lastProcessed).map(({command}) => command?.body ?? {});
  return bodies.some(({owner, path}) => owner === session && !bodies.some(it => it.txn === 'delete' && it.path === path));
}

const resends = (hadIt, added) => ({client, node, value}, _, past) => {
  const {serial} = past.began.state(node).log.findLast(it => it.client === client && it.value === value);
  const [had, has] = [past.before(), past.began].map(pic => pic.state(node).log.filter(it => isOp(it, {client, serial})).length);
  return {'it had the record, or lacked it': had > 0 === hadIt, 'it has added so many': has - had === added};
};

/** By key, without its first part. */
export const BEATS = {
  ask: asks,
  'ask.redirected': asks,
  'ask.again': asks,
  'paxos.ask': asks,
  'paxos.ask.forgotten': (p, pic, past) => ({...asks(p, pic, past), 'it does not know the outcome': !pic.state(p.server).learned, 'it knew it': Boolean(past.before().state(p.server).learned)}),
  'paxos.knows': ({server, value}, pic) => ({'it has learned that': pic.state(server).learned === value}),
  'quorum.ask': asks,
  'commit.ask': asks,
  'straggler.crashed': outlived,
  'straggler.stopped': outlived,
  'straggler.back': (p, pic, past, beat) => ({...straggles(p, pic, past, beat), 'it has restarted since': past.began.view.nodes[p.dst[0]].since >= past.began.view.messages[beat.message]?.sent}),
  'straggler.late': straggles,
  'raft.inherits': inherits,
  'commit.retry': ({client}, _, past, {txn, from}) => ({'it has asked before': past.began.asks(client).attempts > 1, 'that transaction begins now': past.applied('begin').some(it => it.txn === txn && it.client === client && it.time === from)}),
  'zookeeper.reconnects': reconnects,
  'zookeeper.reconnects.several': ({clients}, _, past) => ({'their sessions go on': clients.every(id => past.applied('session-goes-on').some(({client}) => client === id))}),
  'zookeeper.reconnects.lock': (p, pic, past) => ({...reconnects(p, pic, past), 'it has made a znode that is still there': ownsZnode(past.began.state(p.server), past.began.asks(p.client).session)}),
  'ask.crash': ({nodes}, pic) => ({'they are down': nodes.every(id => !pic.runs(id))}),
  'ask.coordinator': ({coordinator}, pic) => ({'it is down': !pic.runs(coordinator)}),
  'ask.leader': ({leader}, pic) => ({'it is down': !pic.runs(leader), 'no other leads': noOneLeads(pic)}),
  'ask.leader.proposal': ({leader, nodes, lostIds}, pic, past) => ({
    'it is down': !pic.runs(leader),
    'its proposal to each is gone': nodes.every(id => past.sent(m => lostIds.includes(m.id) && m.type === 'Proposal' && m.src === leader && m.dst === id && !pic.view.messages[m.id])),
  }),
  'ask.cut-off': (p, pic) => ({...isCutOff(p, pic), 'no other leads': noOneLeads(pic)}),
  'ask.cut': (_, pic) => ({'a link is cut': pic.cut.size > 0}),
  'ask.cut.some': (_, pic) => ({'a link is cut': pic.cut.size > 0}),
  'ask.cut.link': ({src, dst}, pic) => ({'it is cut': !pic.near(src).includes(dst)}),
  'ask.cut.side': ({nodes}, pic) => ({'they hear no other': nodes.every(id => !pic.runs(id) || pic.near(id).every(other => nodes.includes(other)))}),
  'ask.heal': (_, pic) => ({'no link is cut': pic.cut.size === 0}),
  'ask.start': ({nodes}, pic) => ({'they run': nodes.every(id => pic.runs(id))}),
  'ask.restart': ({nodes}, pic) => ({'they run': nodes.every(id => pic.runs(id))}),
  'ask.in-doubt': ({coordinator}, pic) => ({'it runs': pic.runs(coordinator)}),

  'raft.asks': isFirstTry,
  'raft.asks.again': ({node, term}, pic) => ({'it is a candidate in that term': pic.state(node).role === 'candidate' && pic.state(node).currentTerm === term}), // its votes may have no beat
  'raft.race': (_, pic, past, {from, to}) => ({
    'a timer runs': pic.up.some(id => pic.view.nodes[id].services[pic.lens.service].timers.election),
    'none runs out before the picture rests': !past.applied('start-election', 'start-pre-vote').some(({time}) => time >= from && time <= to),
  }),
  'raft.votes': getsFairVotes,
  'raft.votes.rivals': (p, pic, past, beat) => ({...getsFairVotes(p, pic, past, beat), 'the rivals have asked': p.rivals.every(id => past.sent(m => m.src === id && m.type === 'RequestVote'))}),
  'raft.rivals': ({nodes, term}, pic, past) => ({'each has asked': nodes.every(id => past.sent(m => m.src === id && m.type === 'RequestVote' && m.fields.term === term)), 'none leads': noOneLeads(pic)}),
  'raft.votes.unchecked': ({node}, _, past) => ({'a log is newer': past.began.count(s => isNewer(lastEntry(s), lastEntry(past.began.state(node)))) > 0}),
  'raft.refuses.shorter': refuses(true),
  'raft.refuses.older': refuses(false),
  'raft.split': (p, pic, past) => ({...noneLeadsTerm(p, pic), 'each could have won alone': p.nodes.every(id => isElectable(past.began, id))}),
  'raft.votes.plain': getsVotes,
  'raft.split.again': (p, pic, past) => ({...noneLeadsTerm(p, pic), 'a split was told': wasTold(past, /raft\.split/)}),
  'raft.checks': (p, _, past, {cells}) => ({
    ...BEATS.confirmations(p, _, past),
    'the first to store it has the leader’s entry before': new Set(cells.slice(0, 2).map(([id, index]) => columnsOf(past.began, id).get(index)?.era)).size === 1,
  }),
  'raft.check.lacks': failsCheck(false),
  'raft.check.differs': failsCheck(true),
  'raft.steps-back': ({leader, node}, _, past, {from}) => ({'it has': past.applied('back-up').some(it => it.node === leader && it.peer === node && it.time === from)}),
  'multi-paxos.promises': (...all) => BEATS.promises(...all),
  'multi-paxos.again': ({node, slot}, _, past) => ({
    'a promise has reported that slot': Object.values(past.began.state(node).promises).some(slots => slots[slot]),
    'it proposes what was reported': Object.values(past.began.state(node).promises).some(slots => equal(slots[slot]?.value, past.began.state(node).proposals[slot])),
  }),
  'multi-paxos.proposes': ({leader, op}, pic, past, {from}) => ({'it has it': holds(pic.state(leader), op), 'it has not asked for promises': !past.applied('prepare').some(it => it.node === leader && it.time === from)}),
  'multi-paxos.accepts': (...all) => BEATS.confirmations(...all),
  'multi-paxos.asks': ({node, ballot}, pic) => ({'that is its ballot': equal(pic.state(node).ballot, ballot), 'it does not lead yet': !leads(pic, node)}),
  promises: ({ballot}, _, past) => ({'one has promised': past.sent(m => m.type === 'Promise' && equal(m.fields.ballot, ballot))}),
  'zab.looks': ({node}, pic, past) => ({'it votes for itself': !pic.runs(node) || pic.state(node).vote?.leader === node, 'no election is over': !pic.running.some(({id, s}) => s.role === 'leading' && s.phase === 'broadcast' && pic.near(id).includes(node) && s.currentEpoch > past.began.state(node).currentEpoch && !leads(past.before(), id))}),
  'zab.only': ({node, zxid, src}, pic) => ({'no other follower has it': pic.servers.every(id => src.includes(id) || pic.state(id).log.some(txn => txn.zxid === zxidOf(zxid)) === (id === node))}),
  'zab.deserted': ({leader, nodes}, _, {began}) => ({'none follows it': nodes.every(id => began.state(id).leaderId !== leader)}),
  'zab.gaps': ({leader, nodes}, _, {began}) => ({'packets wait at one end': nodes.every(id => [began.state(id).links[leader], began.state(leader).links[id]].some(link => link?.held.length))}),
  'zab.in-vain': ({old}, pic, past) => ({'a server that does not reach it has elected it': past.applied('election-over').some(it => it.leader === old && !(pic.runs(old) && pic.near(it.node, [old]).length))}),
  'zab.absent': ({node, leader}, _, {began}) => ({'both count on followers': [node, leader].every(id => began.state(id).role === 'leading')}),
  'zab.too-late'({node, leader}, _, past) {
    const [mine, theirs] = [node, leader].map(id => past.before().state(id));
    return {'its history is no older': mine.currentEpoch > theirs.currentEpoch || mine.lastProcessed >= theirs.lastProcessed, 'its vote is not counted': theirs.votes[node]?.leader !== node};
  },
  'zab.better': movesVote('id'),
  'zab.better.zxid': movesVote('zxid'),
  'zab.better.start': (p, pic, past, beat) => ({
    ...movesVote('zxid')(p, pic, past, beat),
    'both have synchronised in an epoch without writes': [p.node, p.leader].map(id => past.began.state(id)).every((s, _, [{currentEpoch}]) => s.currentEpoch === currentEpoch && !s.log.some(({zxid}) => zxid > currentEpoch * 2 ** 32)),
  }),
  'zab.better.epoch': movesVote('epoch'),
  'zab.gives-up': ({node, leader}, _, past) => ({'its leader has been silent': past.applied('leader-silent').some(it => it.node === node && it.leader === leader)}),
  'zab.rejoins.diff': rejoins('send-diff', ({count}) => count > 0),
  'zab.rejoins.snap': rejoins('send-snap', () => true),
  'zab.rejoins.commit': rejoins('send-diff', ({count}) => count === 0),
  'zab.rejoins.level': rejoins('send-diff', ({count}) => count === 0),
  'zab.acks': ({zxid}, pic, past) => ({'one has logged it, and answered': past.sent(m => m.type === 'Ack' && m.fields.zxid === zxidOf(zxid) && past.began.state(m.src).log.some(txn => txn.zxid === m.fields.zxid))}),
  'zab.syncs': ({leader, epoch}, pic, {began}) => ({'that is its epoch': pic.state(leader).acceptedEpoch === epoch, 'it sends before it serves': began.state(leader).role === 'leading' && began.state(leader).phase !== 'broadcast'}),
  'elected.raft': elected,
  'elected.multi-paxos': elected,
  'elected.zab': elected,
  'elected.two': (p, pic) => ({...isCutOff(p, pic), 'two lead': leads(pic, p.old) && pic.up.filter(id => leads(pic, id)).length > 1}),
  'elected.cut-off': isCutOff,
  'old-leader.leads': isCutOff,
  'old-leader.gave-up': (p, pic) => ({...isCutOff(p, pic), 'it does not lead': !leads(pic, p.old)}),
  'majority.down': ({have, need}, pic) => ({'that many run': pic.up.length === have, 'that is too few': have < need}),
  'majority.down.voters': ({nodes}, pic) => ({'these vote, or are the last that a log names': [voters(pic), ...pic.all.map(({s}) => s.log?.findLast(entry => entry.command?.voters)?.command.voters ?? [])].some(group => same(nodes, group)), 'too few of them run': nodes.filter(id => pic.runs(id)).length < majority(nodes.length), 'too few voters run': voters(pic).filter(id => pic.runs(id)).length < majority(voters(pic).length)}),
  'majority.cut': lacksMajority,
  'still-leads': ({leader, have}, pic) => ({'it leads': leads(pic, leader), 'it reaches that many voters': pic.near(leader).filter(id => voters(pic).includes(id)).length === have}),
  rejoined: ({leader, nodes}, pic) => ({'it leads': leads(pic, leader), 'they follow it': nodes.every(id => pic.state(id).leaderId === leader)}),
  yields: ({node}, pic, past, {from}) => ({
    'it does not lead': !leads(pic, node),
    'it had no other reason': !past.applied('quorum-lost', 'removed-steps-down').some(it => it.node === node && it.time === from),
  }),
  'yields.disturbed': (p, pic, past, beat) => ({
    ...BEATS.yields(p, pic, past, beat),
    'that is its term': past.began.state(p.node).currentTerm === p.term,
    'no later leader has left an entry': !past.began.count(s => lastEntry(s).term > past.before().state(p.node).currentTerm),
  }),
  'yields.removed': ({node}, pic, past) => ({'it does not lead': !leads(pic, node), 'it is no voter': !past.began.state(node).configuration.voters.includes(node)}),
  'yields.alone': ({node}, pic) => ({'it does not lead': !leads(pic, node)}),
  truncates: deletes,
  'truncates.committed': (p, pic, past, {from}) => ({
    ...deletes(p, pic, past),
    'it had committed the first': past.applied('append-truncated').some(it => it.node === p.node && it.time === from && it.index <= past.before().state(p.node).commitIndex),
  }),
  'yields.truncates': (p, pic, past, beat) => ({...BEATS.yields(p, pic, past, beat), ...deletes(p, pic, past)}),
  'catches-up': ({node, leader}, pic, past, {from, cells = []}) => ({
    'that one leads': leads(past.began, leader),
    'it hears the leader': pic.near(node).includes(leader) || pic.unheard.includes(node),
    'what it gets is lit': cells.length > 0 || past.applied('install-snapshot', 'receive-snap').some(it => it.node === node && it.time === from),
    'it lacked what is lit': cells.every(([id, column]) => columnsOf(past.before(), id).get(column)?.label !== columnsOf(past.began, id).get(column)?.label),
  }),
  copies: ({leader, op}, pic) => ({'it has it': holds(pic.state(leader), op)}),
  confirmations: ({leader}, _, past) => ({'one has answered': past.sent(m => m.dst === leader && /^(AppendEntriesReply|Accepted|Ack)$/.test(m.type))}),
  'committed.joint'({server, op}, pic) {
    const {voters, oldVoters} = pic.state(server).log.findLast(entry => entry.command?.oldVoters?.length).command;
    return {'both majorities have it': [voters, oldVoters].every(group => group.filter(id => holds(pic.state(id), op)).length >= majority(group.length))};
  },
  'committed.in-time': (p, pic) => ({...BEATS.committed(p, pic), 'it no longer reaches all': pic.near(p.server, pic.members).length < pic.members.length}),
  'committed.second-try': (p, pic) => ({
    ...BEATS.committed(p, pic),
    'it is a second try': Boolean(p.op.again),
    'the server has not committed the first': !pic.state(p.server).log.slice(0, pic.state(p.server).commitIndex).some(it => {
      const {client, serial, again} = it?.command ?? it ?? {};
      return client === p.op.client && serial === p.op.serial && !again;
    }),
  }),
  'committed.sent': ({server}, pic) => ({'it is down': !pic.runs(server)}),
  committed: ({op, need}, pic) => ({'a majority has it': pic.count(s => holds(s, op) || s.snapshot?.lastIncludedIndex > 0 || s.snapshot?.sessions?.[op.client]?.serial >= op.serial) >= need}),
  'kafka.retry.known': resends(true, 0),
  'kafka.retry.twice': resends(true, 1),
  'kafka.retry.missing': resends(false, 1),
  waits: ({client, op}, pic) => ({'it waits for that': Boolean(pic.asks(client).pending) && pic.asks(client).serial === op.serial}),
  'no-answer': ({client}, pic) => ({'it waits': Boolean(pic.asks(client).pending)}),

  'zookeeper.tries': ({client, server}, pic, past) => ({'it has tried': past.sent(m => m.src === client && m.dst === server && m.type === 'Connect'), 'it has no session there': pic.asks(client).server !== server || pic.asks(client).phase !== 'connected'}),
  'zookeeper.created': hasJustHeard,
  'zookeeper.changed': hasJustHeard,
  'zookeeper.returns-late': ({client}, _, past) => ({'it hears so': past.applied('session-expired').some(({node}) => node === client)}),
  'zookeeper.in-time'({zxid}, _, {began}) {
    const [epoch, counter] = zxid.split('.').map(Number);
    return {'a majority has it': began.count(s => (s.log.at(-1) ?? s.snapshot).zxid >= epoch * 2 ** 32 + counter) >= majority(voters(began).length)};
  },
  'zookeeper.expires': ({leader, client}, pic) => ({'it is a client': !pic.servers.includes(client), 'it has logged the end': pic.state(leader).log.some(txn => txn.command?.body.txn === 'closeSession')}),
  'zookeeper.lost.change'({client, isDone}, _, {began}) {
    const {session, xid} = began.asks(client);
    const isIt = ({command}) => command.session === session && command.cxid === xid && command.body.txn !== 'error';
    return {'its last request has ended so': began.running.some(({s}) => s.phase === 'broadcast' && s.log.some(it => isIt(it) && it.zxid <= s.lastProcessed)) === isDone};
  },
  'hdfs.asks': callsNameNode('transitionToStandby'),
  'hdfs.kills': callsNameNode('sshfence'),
  'hdfs.activates': callsNameNode('transitionToActive'),
  'zookeeper.abandoned': (p, pic, past) => ({...BEATS['zookeeper.deletes'](p, pic), 'it has expired': past.applied('session-expires').length > 0}),
  'zookeeper.deletes': ({count}, pic) => ({'a server has applied that': pic.count(s => s.log.some(({zxid, command}) => command?.body.txn === 'closeSession' && command.body.paths.length === count && zxid <= s.lastProcessed)) > 0}),
  'zookeeper.notifies': ({client, server}, _, past) => ({'it has': past.sent(m => m.src === server && m.dst === client && m.type === 'WatchedEvent')}),
  'zookeeper.asks': calls,
  'zookeeper.asks.numbered': callsTo('create'),
  'zookeeper.asks.lock': callsTo('create'),
  'zookeeper.asks.unlock': callsTo('delete'),
  'zookeeper.forwarded': proposes,
  'zookeeper.proposes': proposes,
  'zookeeper.commits': ({leader, need}, pic, past) => ({'a majority has what it has committed': pic.count(s => s.log.at(-1)?.zxid >= past.began.state(leader).committed) >= need}),

  'paxos.accepts': ({node, value, ballot}, _, past) => ({'it has': hasAccepted(past, value, ballot, node)}),
  'paxos.reports': reports,
  'paxos.reports.majority': (p, pic, past, beat) => ({...reports(p, pic, past, beat), 'a majority has accepted it in that ballot': past.began.count(s => equal(s.accepted?.ballot, p.ballot)) >= beat.slots.need}),
  'paxos.reports.own': ({node, value, ballot}, pic, past) => ({'its own promise has it': equal(pic.state(node).promises[node], {ballot, value}), 'that acceptance was told': isAccountedFor(value, ballot, past)}),
  'paxos.reports.two': ({value, ballot, other, lower}, _, past) => ({'they differ, the higher first': value !== other && byBallot({ballot}, {ballot: lower}) > 0, 'both acceptances were told': isAccountedFor(value, ballot, past) && isAccountedFor(other, lower, past)}),
  'paxos.retries': prepares,
  'paxos.outbid.retries': (p, pic, past) => ({...prepares(p, pic, past), 'it was outbid': past.applied('abandon').some(it => it.node === p.node)}),
  'paxos.prepares': prepares,
  'paxos.prepares.inquires': (p, pic, past) => ({...prepares(p, pic, past), 'it neither knows nor wants a value': !past.began.state(p.node).learned && !past.began.state(p.node).wanted}),
  'paxos.prepares.wants': (p, pic, past) => ({...prepares(p, pic, past), 'it wants that': past.began.state(p.node).wanted === p.value}),
  'paxos.prepares.next': (p, pic, past) => ({...BEATS['paxos.prepares.wants'](p, pic, past), ...isNewInstance(p.node, past)}),
  'paxos.other': hasJustHeard,
  'paxos.duel': ({first, second}, _, past) => ({'both have asked': [first, second].every(id => past.sent(m => m.src === id && m.type === 'Prepare'))}),
  'paxos.outbid': ({node}, _, past) => ({'it was refused, or has promised to another itself': past.sent(m => (m.dst === node && m.type === 'Nack') || (m.src === node && m.dst !== node && m.type === 'Promise'))}),
  'paxos.outbid.often': ({count}, _, past) => ({'they were refused': count > 1 && past.sent(m => m.type === 'Nack')}),
  'paxos.free': ({node, value}, _, past) => ({'it proposes that': past.sent(m => m.src === node && m.type === 'Accept' && m.fields.value === value)}),
  'paxos.adopt': ({node, value}, _, past) => ({'a promise has it': past.sent(m => m.type === 'Promise' && m.dst === node && m.fields.accepted?.value === value) || past.began.state(node).accepted?.value === value, 'no report has a higher ballot': (highestReport(past.began.state(node))?.value ?? value) === value}),
  'paxos.adopt.lower': ({node, value}, _, past) => ({'another has a higher ballot': highestReport(past.began.state(node)).value !== value}),
  'paxos.duel.next': (p, pic, past, {key}) => ({...BEATS['paxos.duel'](p, pic, past), ...(key.startsWith('beat.') && isNewInstance(p.first, past))}),
  'paxos.orphan': ({node}, pic) => ({'it is down': !pic.runs(node)}),
  'paxos.orphan.chosen': ({node, value, have}, pic) => ({'it is down': !pic.runs(node), 'that many have accepted it in one ballot': pic.all.some(({s: {accepted}}) => accepted?.value === value && pic.count(s => equal(s.accepted, accepted)) === have)}),
  'paxos.chosen': ({value, need = 1}, pic) => ({'a majority has accepted it': pic.count(s => s.accepted?.value === value) >= need}),

  'quorum.copies': ({node, count}, _, past) => ({'it has sent copies, unless it is the only replica': past.applied('coordinates-write').some(it => count === 1 && equal(it.replicas, [node])) || past.sent(m => m.src === node && m.type === 'StoreRequest')}),
  'quorum.copies.slow': ({slow}, pic) => ({'a copy is held': slow.every(id => Object.values(pic.view.messages).some(m => m.held && m.dst === id))}),
  'quorum.stored': ({need}, pic, _, {slots}) => ({'that many have a value': slots.names.filter(([id]) => Object.keys(pic.state(id).store).length).length >= need}),
  'quorum.stored.stand-ins': ({node, nodes, need}, _, past) => ({
    'they are in its quorum': past.applied('write-quorum').some(it => it.node === node && it.quorum.length >= need && nodes.every(id => it.quorum.includes(id))),
    'the quorum is sloppy': past.began.option('sloppy'),
  }),
  'quorum.fetches': ({node}, _, past) => ({'it has asked': past.sent(m => m.src === node && m.type === 'FetchRequest')}),
  'quorum.newest': ({nodes, need}) => ({'that many have answered': nodes.length === need}),
  'quorum.further': ({nodes, need}) => ({'more have answered': nodes.length > need}),
  'quorum.meets': overlaps(true, true),
  'quorum.meets.luck': overlaps(false, true),
  'quorum.copied'({nodes, key}, pic, past, beat) {
    const {write, shared} = quorumsOf(pic, past, beat);
    const has = id => past.began.state(id).store[key]?.some(it => it.value === write.value || it.stamp.at >= write.asked);
    return {'the quorums are apart': !shared.length, 'a reader has that write, or a later one': nodes.some(has)};
  },
  'quorum.apart': overlaps(false, false),
  'quorum.apart.larger-n': overlaps(false, false),
  'quorum.meets.luck.larger-n': overlaps(false, true),
  'quorum.missed': ({nodes, key}, pic) => ({'they still lack it': nodes.every(id => pic.members.some(other => newest(pic, other, key) > newest(pic, id, key)))}),
  'quorum.repaired.itself': ({replica, isLate}, pic, past) => ({'it has answered': !isLate || past.applied('read-quorum').some(it => it.node === replica), 'it has a value': Object.keys(pic.state(replica).store).length > 0}),
  'quorum.repaired': ({replica}, pic) => ({'it has a value': Object.keys(pic.state(replica).store).length > 0}),
  'quorum.written': hasJustHeard,
  'quorum.read': hasJustHeard,
  'quorum.stale': answered,
  ...PLAYGROUND,

  'commit.prepare': (_, __, past, {txn}) => ({'it has asked': past.sent(m => /^(Prepare|CanCommit)$/.test(m.type) && m.fields.txn === txn)}),
  'commit.yes': (p, pic, past, beat) => ({...votesYes(p, pic, past, beat), 'each yes is on its disk': !past.sent(m => m.type === 'Vote' && m.fields.yes && m.fields.txn === beat.txn && !isOnDisk(pic, m.src, 'yes', beat.txn))}),
  'commit.yes.unsaved': votesYes,
  'commit.no': votesNo('vote-no-refused'),
  'commit.no.balance': votesNo('vote-no-balance'),
  'commit.no.locked': votesNo('lock-timeout', 'missed-decision'),
  'commit.about': ({txn}, pic, past) => ({'there is such a transfer': pic.members.some(id => stateOf(pic, id, txn)) || past.sent(m => m.fields.txn === txn)}),
  'commit.precommit': (_, pic, past, {txn}) => ({'all have voted yes': allYes(past, pic, txn)}),
  'commit.acks': (_, pic, past, {txn}) => ({'each has': participants(pic).every(id => past.sent(m => m.type === 'PreCommit' && m.dst === id && m.fields.txn === txn) || hasRecord(pic, id, 'precommit', txn)) && past.sent(m => m.type === 'Ack' && m.fields.txn === txn)}),
  'commit.acks.some': ({nodes}, pic, _, {txn}) => ({'they have it': nodes.every(id => hasRecord(pic, id, 'precommit', txn))}),
  'commit.abort.unacked': abortsBecause(({nodes, txn}, _, past) => past.applied('acks-missing').some(it => it.txn === txn && String(it.missing) === String(nodes))),
  'commit.commit.votes': (p, pic, past, beat) => ({...decides('c', /^Commit$/)(p, pic, past, beat), 'all have voted yes': allYes(past, pic, beat.txn), 'it is on its disk': isOnDisk(past.began, p.coordinator, 'commit', beat.txn)}),
  'commit.commit.unsaved': ({coordinator}, _, past, {txn}) => ({'it is not on its disk': !isOnDisk(past.began, coordinator, 'commit', txn)}),
  'commit.commit.acked': (p, pic, past, beat) => ({
    ...decides('c', /^DoCommit$/)(p, pic, past, beat),
    'it had no other reason': !past.applied('total-failure', 'decided-without', 'acks-missing').some(it => it.txn === beat.txn),
  }),
  'commit.commit.recovered': (p, pic, past, beat) => ({...decides('c', /^DoCommit$/)(p, pic, past, beat), 'all were down': past.applied('total-failure').some(it => it.txn === beat.txn)}),
  'commit.informs': ({peer, node, isDone}, _, past, {txn}) => ({'it has sent that': past.sent(m => m.src === peer && m.dst === node && m.fields.txn === txn && (isDone ? /^(Do)?Commit$/ : /^Abort$/).test(m.type))}),
  'commit.commit.silent': decides('c', /^DoCommit$/),
  'commit.commit.stored': decides('c', /Commit$/),
  'commit.abort.no': abortsBecause(({nodes, txn}, _, past) => nodes.every(id => past.sent(m => m.src === id && m.type === 'Vote' && !m.fields.yes && m.fields.txn === txn))),
  'commit.abort.silent': abortsBecause(({nodes, txn}, _, past) => past.applied('votes-missing').some(it => it.txn === txn && String(it.missing) === String(nodes))),
  'commit.abort.undecided': abortsBecause(({coordinator, txn}, pic) => !hasRecord(pic, coordinator, 'commit', txn)),
  'commit.abort.stored': decides('a', /^Abort$/),
  'commit.forgot': ({coordinator, txn}, _, {began}) => ({'it runs without a record': began.runs(coordinator) && !began.state(coordinator).log.some(it => it.txn === txn)}),
  'commit.takes-over': ({node, isDone}, _, past, {txn}) => ({'it has found that': past.applied(isDone ? 'terminate-commit' : 'terminate-abort').some(it => it.node === node && it.txn === txn && it.states.includes('p') === isDone)}),
  'commit.crash': ({coordinator}, pic) => ({'it is down': !pic.runs(coordinator)}),
  'commit.asks': ({node}, _, past) => ({'it has asked': past.sent(m => m.src === node && /^(Decision|State)Request$/.test(m.type))}),
  'commit.timeout-commits': timedOut('c'),
  'commit.timeout-aborts': timedOut('a'),
  'commit.timeout-commits.safe': (p, pic, past, beat) => ({...timedOut('c')(p, pic, past, beat), 'all had preCommit, and none has aborted': participants(pic).every(id => hasRecord(pic, id, 'precommit', beat.txn) && stateOf(pic, id, beat.txn) !== 'a')}),
  'commit.timeout-aborts.safe': (p, pic, past, beat) => ({...timedOut('a')(p, pic, past, beat), 'none had preCommit, and none has committed': !participants(pic).some(id => hasRecord(pic, id, 'precommit', beat.txn)) && !pic.members.some(id => hasCommitted(pic, id, beat.txn))}),
  'commit.terminated.committed': ended('c'),
  'commit.terminated.aborted': ended('a'),
  'commit.aborted': isAborted,
  'commit.stays-aborted': ({txn, coordinator}, pic) => ({'it is back': pic.runs(coordinator), 'all have aborted': participants(pic).every(id => stateOf(pic, id, txn) === 'a')}),
  'commit.committed': ({txn}, pic) => ({'all have': participants(pic).every(id => hasCommitted(pic, id, txn))}),
  'commit.committed.some': ({txn, nodes}, pic) => ({
    'a running node has': pic.up.some(id => hasCommitted(pic, id, txn)),
    'they are down, and have not': nodes.every(id => !pic.runs(id) && !hasCommitted(pic, id, txn)),
  }),
  'commit.alone.committed': ended('c'),
  'commit.alone.aborted': ended('a'),
  'commit.learned.committed': ended('c'),
  'commit.learned.aborted': ended('a'),
  'commit.blocked': ({txn, nodes}, pic) => ({'they are in doubt, and locked': nodes.every(id => pic.state(id).inDoubt.includes(txn) && Object.keys(pic.state(id).locks).length)}),
  'commit.mixed': ({txn, committed, aborted}, pic) => ({'they differ': [[committed, 'commit'], [aborted, 'abort']].every(([ids, kind]) => ids.every(id => hasRecord(pic, id, kind, txn)))}),
};

function straggles({src, dst}, _, {began}, {message}) {
  const shown = began.view.messages[message];
  return {'it is on its way there': src.includes(shown?.src) && dst.includes(shown.dst)};
}

function outlived(p, pic, past, beat) {
  const {messages, nodes} = past.began.view;
  const hasStopped = id => Object.values(messages).some(m => m.src === id && p.dst.includes(m.dst) && nodes[id].since >= m.sent);
  return {...straggles(p, pic, past, beat), 'each sender has stopped since': p.src.every(hasStopped)};
}
