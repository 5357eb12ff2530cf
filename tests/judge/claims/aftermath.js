/** What stories say of a fault's aftermath: what a disk has kept, who is behind or blocked, and where an unanswered write is. */

import {same} from '../picture.js';
import {BEATS} from './beats.js';

const kinds = (pic, id, txn) => pic.state(id).log.filter(record => record.txn === txn).map(({kind}) => kind);
const hasOutcome = (pic, id, txn) => kinds(pic, id, txn).some(kind => /^(commit|abort)$/.test(kind));
const restarts = (claim, isSo) => (p, _, past) => ({
  'it has restarted': past.happened('restart').some(({node}) => node === p.node),
  [claim]: Boolean(isSo(past.began.state(p.node), p, past)),
});
const isBlocked = claimsOf => (p, pic) => ({...BEATS['commit.blocked'](p, pic), ...claimsOf(p, pic)});

const mentions = (value, {client, serial}) => JSON.stringify(value).includes(`"client":"${client}","serial":${serial}`);
const hasZxid = (log, text) => log.some(({zxid}) => `${Math.floor(zxid / 2 ** 32)}.${zxid % 2 ** 32}` === text);
const stamps = (s, key) => (s.store[key] ?? []).map(({stamp}) => stamp.at);

const endsNow = endsIn => (p, _, past, {from}) => ({
  'that request ends so now': endsIn(past, p).some(it => it.node === p.client && it.time === from && it.op?.serial === p.op.serial),
});
const successes = past => [...past.applied('answered').filter(it => it.result !== 'aborted'), ...past.applied('answer-to').filter(it => it.error === 'OK')];
const failures = past => [...past.applied('failed'), ...past.applied('answered').filter(it => it.result === 'aborted'), ...past.applied('answer-to').filter(it => it.error !== 'OK')];

export const AFTERMATH = {
  'commit.ready': ({nodes, src}, pic, past, {txn}) => ({
    'they have it': nodes.every(id => past.applied('prepared').some(it => it.node === id && it.txn === txn)),
    'its sender is down': !pic.runs(src[0]),
  }),
  'earlier.answered': endsNow((past, {result}) => past.applied('answered').filter(it => it.result === result)),
  'earlier.ended': endsNow((past, {isDone}) => (isDone ? successes : failures)(past)),
  'transfer.promised': ({client, txn, coordinator}, pic, past) => ({
    'it has been told so': successes(past).some(({node}) => node === client),
    'that is still open': txn in (pic.state(coordinator).sagas ?? pic.state(coordinator).transactions),
  }),
  'earlier.transfer': (p, pic, past, beat) => ({
    ...AFTERMATH['earlier.ended'](p, pic, past, beat),
    'that is its transfer': past.applied('begin').every(({txn, client}) => txn !== p.txn || client === p.client),
  }),
  'earlier.unanswered': endsNow(past => past.applied('timed-out', 'client-connects')),
  'zab.truncates': (p, pic, past) => ({
    ...BEATS.truncates(p, pic, past),
    'its leader lacks that': !hasZxid(past.began.state(past.began.state(p.node).leaderId).log ?? [], p.lost.at(-1)),
  }),
  'quorum.repaired.late': ({replica, key, value}, _, {began, applied}) => ({
    'it has that value': began.state(replica).store[key].some(it => it.value === value),
    'a read has had its quorum': applied('read-quorum').some(({time}) => time <= began.view.time),
  }),
  'commit.unreported': ({client, txn, nodes}, pic) => ({
    'it waits for that transfer': pic.all.some(({s}) => s.log.some(it => it.txn === txn && it.client === client && it.serial === pic.asks(client).pending?.serial)),
    'they have committed it': nodes.every(id => kinds(pic, id, txn).includes('commit')),
  }),
  'ask.restart.raft': restarts('it follows, in a term that it knew', s => s.role === 'follower' && s.currentTerm > 0),
  'ask.restart.accepted': restarts('it has that value', (s, {value}) => s.accepted?.value === value && s.promised.round),
  'ask.restart.copy': restarts('it has that value', (s, {key, value}) => same(s.store[key].map(it => it.value), [value])),
  'ask.restart.in-doubt': restarts('it is locked for a vote without an outcome', (s, {node}, {began}) =>
    Object.values(s.locks).some(txn => kinds(began, node, txn).includes('yes') && !hasOutcome(began, node, txn)),
  ),
  'rejoined.surplus': ({node, leader}, pic) => ({
    ...BEATS.rejoined({leader, nodes: [node]}, pic),
    'the leader lacks its last entry': !JSON.stringify(pic.state(leader).log.slice(pic.state(node).log.length - 1)).includes(JSON.stringify(pic.state(node).log.at(-1))),
  }),
  'paxos.stranded'({nodes}, pic) {
    const acceptors = pic.option('acceptors') ?? pic.members;
    return {'each proposes to a minority': nodes.every(id => pic.state(id).phase !== 'idle' && 2 * pic.near(id, acceptors).length <= acceptors.length)};
  },
  'paxos.stranded.chosen': (p, pic) => ({...AFTERMATH['paxos.stranded'](p, pic), ...AFTERMATH['paxos.unaware'](p, pic)}),
  'ask.restart.prepared': restarts('it has preCommit and no outcome', (_, {node, txn}, {began}) => kinds(began, node, txn).includes('precommit') && !hasOutcome(began, node, txn)),
  'quorum.time-out.unstored': ({client, serial}, _, {began, applied}) => ({
    'it has timed out': applied('timed-out').some(({node}) => node === client),
    'none has it': !began.count(s => Object.values(s.store).flat().some(it => it.client === client && it.serial === serial)),
  }),
  'quorum.beside': ({client, node, key, value}, _, {began}) => ({
    'it has both': began.state(node).store[key].some((it, _, all) => it.value === value && all.some(own => own !== it && own.client === client)),
  }),
  'quorum.silent': ({node, nodes}, _, past) => ({
    'it fails without them': past.sent(m => m.src === node && m.fields.status === 'failed' && nodes.every(id => !m.fields.quorum?.includes(id))),
  }),
  'quorum.resumed': ({node, key, value}, _, past) => ({'it has stored that': past.applied('stored').some(it => it.node === node && it.key === key && it.value === value)}),
  'quorum.inversion': ({key, value}, pic) => ({
    'a read has returned it': Object.keys(pic.view.nodes).some(id => pic.view.nodes[id].client && pic.asks(id).answers?.some(it => it.op === 'get' && it.key === key && it.versions.some(one => one.value === value))),
  }),
  'still-held': ({src, dst}, pic) => ({'it is held': Object.values(pic.view.messages).some(m => m.src === src && m.dst === dst && m.held)}),
  'multi-paxos.unreported': ({node, op, slot}, _, {began}) => ({
    'no promise has it': !mentions(began.state(node).promises, op),
    'only a minority has it': began.count(s => mentions(s.accepted[slot] ?? null, op)) * 2 <= began.members.length,
    'no server knows it as chosen': !began.count(s => mentions([s.log, s.chosen], op)),
  }),
  'multi-paxos.replaced': ({node, op, slot}, pic) => ({
    'that slot has another value': pic.state(node).log.length >= slot && !mentions(pic.state(node).log[slot - 1], op),
  }),
  'paxos.earlier': ({client, server, value}, _, {began, applied}) => ({
    'that is its answer': applied('answered').some(it => it.node === client && it.server === server && it.result === value),
    'another is in a later instance': began.count(s => s.promised.decree > (began.state(server).promised.decree ?? 0)) > 0,
  }),
  'paxos.late': ({client, value}, _, {began, applied}) => ({
    'that is its answer': applied('answered').some(it => it.node === client && it.result === value),
    'an earlier instance chose it': applied('chosen').every(it => it.value !== value || began.count(s => s.promised.decree > (it.ballot.decree ?? 0))),
  }),
  'quorum.time-out.stored': ({client, nodes, op}, _, {began, applied}) => ({
    'it has timed out': applied('timed-out').some(({node}) => node === client),
    'they have it': nodes.every(id => began.state(id).store[op.key].some(({value}) => value === op.value)),
  }),
  'quorum.behind': ({nodes, key, value}, pic) => ({
    'they lack it': nodes.every(id => !pic.state(id).store[key]?.some(it => it.value === value)),
    'another has it, and it is no older': pic.running.some(({s}) => s.store[key]?.some(it => it.value === value && nodes.every(id => stamps(pic.state(id), key).every(own => own <= it.stamp.at)))),
  }),
  'paxos.unaware': ({nodes, value}, pic) => ({
    'an acceptor has it': pic.count(s => s.accepted?.value === value) > 0,
    'they have not learned it in the latest instance': nodes.every(id => !pic.state(id).learned || pic.count(s => s.promised.decree > (pic.state(id).promised.decree ?? 0))),
  }),
  'commit.blocked.peer': isBlocked(({peer, nodes, txn}, pic) => ({
    'it has an outcome, or has not voted': hasOutcome(pic, peer, txn) || !kinds(pic, peer, txn).length,
    'it is within reach': pic.near(peer, nodes).length > 0,
    'peers are not asked': !pic.option('cooperative'),
  })),
  'commit.blocked.committed': isBlocked(({committed, txn}, pic) => ({'they have': committed.every(id => kinds(pic, id, txn).includes('commit'))})),
  'commit.blocked.restarted': isBlocked(({nodes, txn}, pic) => ({
    'they have restarted': nodes.every(id => pic.view.nodes[id].since > 0),
    'none within reach has the outcome': !nodes.flatMap(id => pic.near(id)).some(id => hasOutcome(pic, id, txn)),
  })),
  'commit.blocked.minority': isBlocked(({nodes}, pic) => ({
    'a majority is required': pic.option('termination') === 'quorum',
    'they have none': nodes.every(id => 2 * pic.near(id, pic.members.slice(1)).length < pic.members.length),
  })),
  'commit.aborted.some': (p, pic) => ({
    ...BEATS['commit.aborted'](p, pic),
    'they are down, and have no outcome': p.nodes.every(id => !pic.runs(id) && !hasOutcome(pic, id, p.txn)),
  }),
  'multi-paxos.chosen': (p, pic) => ({'a majority has it': 2 * pic.count(s => mentions([s.accepted, s.log], p.op)) > pic.members.length}),
};
