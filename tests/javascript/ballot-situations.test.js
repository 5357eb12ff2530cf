/** What is going on in Paxos, Multi-Paxos and ZAB, and what their logs say of an entry. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {COPYING as OF_SLOTS, SLOTS} from '../../static/js/lenses/multi-paxos/log.js';
import * as multiPaxos from '../../static/js/lenses/multi-paxos/situations.js';
import * as paxos from '../../static/js/lenses/paxos/situations.js';
import {COPYING as OF_ZAB, ZAB_LOG} from '../../static/js/lenses/zab/log.js';
import * as zab from '../../static/js/lenses/zab/situations.js';
import {firstOf, plainLens, sceneOf} from './hand-made-traces.js';

const at = (states, more, options) => sceneOf(plainLens('any', options), states, more);
const ballot = (round, node = 'n1') => ({round, node});

test('Paxos counts the acceptors of one ballot, and a value stays chosen without a majority', () => {
  const node = (round, value, more) => ({
    roles: ['learner'],
    promised: ballot(round),
    accepted: value && {ballot: ballot(round), value},
    ...more,
  });
  const proposer = (phase, round, more) =>
    node(round, null, {phase, ballot: ballot(round), wanted: 'A', value: 'A', ...more});
  const knows = node(1, 'A', {learned: 'A'});
  for (const [states, down, told] of [
    [[node(1), node(1), node(1)], [], 'idle'],
    [[proposer('prepare', 2), node(2), node(1)], [], 'prepare 2'],
    [[proposer('accept', 2), node(2, 'A'), node(1, 'A')], [], 'accept 1 A'],
    [[proposer('accept', 2, {value: 'B'}), node(2), node(1, 'B')], [], 'adopted 0 B'],
    [[proposer('prepare', 1), proposer('prepare', 2), node(1)], [], 'two'],
    [[proposer('prepare', 3), proposer('prepare', 2), node(1)], [], 'duel'],
    [[node(1, 'A'), node(2, 'A'), node(1)], [], 'left A'],
    [[node(1, 'A'), node(1, 'A'), node(1)], [], 'chosen 0 A'],
    [[knows, knows, node(1)], [], 'chosen 2 A'],
    [[knows, knows, knows], [], 'settled A'],
    [[node(1, 'A'), node(1, 'A'), node(1)], ['n1', 'n2'], 'stays 1 A'],
    [[node(1, 'A'), node(1), node(1)], ['n1', 'n2'], 'crashed 1'],
  ])
    assert.equal(firstOf(paxos.situation(at(states, {down})), 'have', 'value'), `paxos.${told}`);
  const isOutbid = (...rounds) =>
    paxos.isOutbid(at([proposer('prepare', 2), ...rounds.map(round => node(round))]), 'n1');
  assert.deepEqual([isOutbid(3, 2), isOutbid(3, 3)], [false, true]);
});

const op = serial => ({op: 'put', client: 'c1', serial});
const acceptor = (more, role = 'follower') => ({
  role,
  log: [],
  chosen: {},
  accepted: {},
  proposals: {},
  ballot: ballot(2),
  promised: ballot(2),
  ...more,
});
const accepting = (slot, value) => acceptor({accepted: {[slot]: {ballot: ballot(2), value}}});

test('Multi-Paxos tells the first slot that is not chosen, and a follower that lacks two', () => {
  const log = [op(1), op(2), op(3)];
  const leader = more => acceptor(more, 'leader');
  for (const [states, told] of [
    [
      [
        leader({log: [op(1)], proposals: {1: op(1), 2: op(2), 3: op(3), 4: op(4)}, chosen: {2: op(2)}}),
        accepting(3, op(3)),
        accepting(3, op(9)),
      ],
      'writing 3 1',
    ],
    [[leader({proposals: {1: null}})], 'hole 1'],
    [[leader({log}), acceptor({log}), accepting(2, op(2))], 'steady'],
    [[leader({log}), acceptor({log}), accepting(1, op(1))], 'lagging n3 2'],
    [[acceptor({}, 'candidate'), acceptor(), acceptor({promised: ballot(2, 'n3')})], 'election n1 2'],
    [[acceptor({}, 'candidate'), acceptor({ballot: ballot(1)}, 'candidate'), acceptor()], 'rivals n1 3'],
  ])
    assert.equal(firstOf(multiPaxos.situation(at(states)), 'slot', 'node', 'have', 'count'), `multi-paxos.${told}`);
});

test('a slot’s chosen value outranks any ballot, and an Accept is stored unless more is promised', () => {
  const entry = {place: 1, op: op(1)};
  const states = [
    accepting(1, op(1)),
    acceptor({log: [op(1)]}),
    acceptor({log: [{...op(1), again: true}]}),
    acceptor({chosen: {1: null}}),
  ];
  assert.deepEqual(
    states.map(s => [SLOTS.verdictOf(s, entry), SLOTS.historyOf(s, entry).has, SLOTS.historyOf(s, entry).rank[0]]),
    [
      ['open', true, 2],
      ['kept', true, Infinity],
      ['lost', false, Infinity],
      ['open', false, Infinity],
    ],
  );
  const stores = (type, round) =>
    1 in OF_SLOTS.receive(acceptor(), {type, fields: {ballot: ballot(round), slot: 1}}).accepted;
  assert.deepEqual([stores('Accept', 1), stores('Accept', 2), stores('Prepare', 3)], [false, true, false]);
});

const zxid = (epoch, counter) => epoch * 2 ** 32 + counter;
const logOf = (...counters) => counters.map(counter => ({zxid: zxid(1, counter)}));
const peer = (role, more) => ({
  role,
  phase: 'broadcast',
  leaderId: 'n1',
  currentEpoch: 1,
  acceptedEpoch: 1,
  committed: zxid(1, 1),
  log: logOf(1),
  ...more,
});

test('ZAB tells each phase with the voters that have passed it', () => {
  const [leader, follower] = [more => peer('leading', more), more => peer('following', more)];
  const voting = name => peer('looking', {vote: {leader: name}});
  for (const [states, more, told] of [
    [[voting('n3'), voting('n2'), voting('n3')], {}, 'looking'],
    [[voting('n3'), peer('looking'), voting('n3')], {}, 'agreed n3 2'],
    [[leader({phase: 'discovery', learners: {n3: {}}}), follower(), follower()], {}, 'discovery 2'],
    [[leader({phase: 'synchronization', acceptedEpoch: 2}), follower({currentEpoch: 2}), follower()], {}, 'sync 1'],
    [[leader(), follower(), follower()], {}, 'steady'],
    [[leader({log: logOf(1, 2, 3)}), follower({log: logOf(1, 2)}), follower()], {}, 'writing 2 1.2'],
    [[leader(), follower(), follower({phase: 'synchronization', syncMode: 'DIFF'})], {}, 'joins.diff n3'],
    [[leader(), follower(), voting('n3')], {}, 'lost n3'],
    [[leader(), follower(), follower()], {down: ['n1']}, 'leader-gone'],
    [[leader(), follower(), follower()], {down: ['n2', 'n3']}, 'alone 1'],
  ])
    assert.equal(firstOf(zab.situation(at(states, more)), 'node', 'have', 'zxid'), `zab.${told}`);
  const isStuck = down => Boolean(zab.limits(at([{}, {}, {}], {down}, {observers: ['n3']}))?.isStuck);
  assert.deepEqual([['n3'], ['n2']].map(isStuck), [false, true]);
});

test('a proposal is lost where a later epoch serves without it, and only the next packet of a link counts', () => {
  const place = zxid(1, 2);
  for (const [state, verdict] of [
    [{log: logOf(1, 2)}, 'open'],
    [{log: logOf(1, 2), committed: place}, 'kept'],
    [{}, 'open'],
    [{currentEpoch: 2}, 'lost'],
    [{currentEpoch: 2, phase: 'synchronization'}, 'open'],
    [{snapshot: {zxid: place}}, 'kept'],
    [{snapshot: {zxid: place}, phase: 'synchronization'}, 'open'],
    [{snapshot: {zxid: zxid(2, 1)}}, 'compacted'],
  ])
    assert.equal(ZAB_LOG.verdictOf(peer('following', state), {place, era: 1}), verdict);
  const length = (type, more) => {
    const fields = {connection: 1, number: 5, epoch: 1, txn: {zxid: zxid(1, 3)}, zxid: zxid(1, 1), ...more};
    const state = peer('following', {log: logOf(1, 2), links: {n1: {connection: 1, received: 4}}});
    return OF_ZAB.receive(state, {type, src: 'n1', fields}, at([{}])).log.length;
  };
  assert.deepEqual(
    [{}, {number: 6}, {connection: 2}, {epoch: 2}].map(more => length('Proposal', more)),
    [3, 2, 2, 2],
  );
  assert.equal(length('Trunc'), 1);
});
