/** What is going on in the quorum store, in atomic commitment and in Kafka. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import * as commit from '../../static/js/lenses/atomic-commit/situations.js';
import {conclusions as ofKafka} from '../../static/js/lenses/kafka/conclusions.js';
import {operations} from '../../static/js/lenses/kafka/phases.js';
import * as kafka from '../../static/js/lenses/kafka/situations.js';
import {conclusions as ofStore} from '../../static/js/lenses/quorum/conclusions.js';
import * as store from '../../static/js/lenses/quorum/situations.js';
import {applying, firstOf, keysOf, plainLens} from './hand-made-traces.js';
import {momentOf} from './hand-made.js';

const at = (states, more, options) => momentOf(plainLens('any', options), states, more);

const version = serial => ({
  value: `v${serial}`,
  client: 'c1',
  serial,
  past: [['n1', serial - 1]],
  stamp: {at: serial, node: 'n1', counter: serial},
});
const holding = (...serials) => serials.map(serial => ({store: {x: [version(serial)]}}));

test('a read can be stale while the copies and R together are at most N', () => {
  const told = (states, r, more) => firstOf(store.situation(at(states, more, {n: 3, w: 2, r})), 'nodes', 'have');
  assert.equal(told(holding(2, 2, 2), 1), 'quorum.steady');
  assert.equal(told(holding(2, 2, 1), 1), 'quorum.stale n3 2');
  assert.equal(told(holding(2, 2, 1), 2), 'quorum.overlap n3 2');
  assert.equal(told(holding(2, 1, 1), 2, {down: ['n1']}), 'quorum.away n1');
  const [first, ...others] = holding(2, 1, 1);
  const writing = quorum => [
    {...first, working: {1: {need: 2, quorum, command: {...version(2), op: 'put', key: 'x'}}}},
    ...others,
  ];
  const down = ['n2', 'n3'];
  assert.equal(told(writing(['n1']), 2, {down: ['n3']}), 'quorum.writes 1');
  assert.equal(told(writing(['n1']), 2, {down}), 'quorum.short 1');
  assert.equal(told(writing(['n2']), 2, {down}), 'quorum.writes 1');
  assert.equal(told(writing(['n1']), 2, {down, flying: [['Stored', 'n2', 'n1']]}), 'quorum.writes 1');
});

test('a failed write may be kept and read, and a later read may go back behind an earlier one', () => {
  const ending = (outcome, ...earlier) => {
    const last = {
      client: 'c1',
      serial: 9,
      key: 'x',
      op: 'get',
      outcome: 'ok',
      quorum: [],
      asked: 5,
      answered: 6,
      versions: [],
      ...outcome,
    };
    const state = {answers: [...earlier, last]};
    const scene = at(holding(2, 1, 1), {clients: {c1: state}}, {n: 3});
    const request = {client: 'c1', serial: last.serial, op: {op: last.op, value: `v${last.serial}`}};
    return keysOf(ofStore.request({request, scene, lens: scene.lens, clientIn: () => state}))
      .join()
      .replaceAll('quorum.', '');
  };
  const put = (outcome, serial) => ({op: 'put', outcome, serial, quorum: []});
  assert.deepEqual(
    [put('ok', 2), put('failed', 2), put('failed', 3), put('time-out', 2), put('time-out', 3)].map(it => ending(it)),
    ['written', 'write-failed,kept', 'write-failed', 'time-out.stored', 'time-out.unstored'],
  );
  const [old, newer] = [{versions: [version(1)]}, {versions: [version(2)]}];
  assert.deepEqual(
    [{}, {outcome: 'failed'}, old, {versions: [version(1), version(2)]}].map(it => ending(it)),
    ['empty', 'read-failed', 'read', 'siblings'],
  );
  assert.deepEqual([ending(newer, put('failed', 2)), ending(newer, put('ok', 2))], ['read-failed-write', 'read']);
  const read = answered => ({op: 'get', key: 'x', outcome: 'ok', answered, ...newer});
  assert.deepEqual([ending(old, read(5)), ending(old, read(6))], ['read,inversion', 'read']);
});

const txn = 't1';
const node = (state, kind, more) => ({
  states: state ? {t1: state} : {},
  log: kind ? [{txn, kind}] : [],
  locks: {},
  ...more,
});
const NODES = {
  V: node('w', '', {transactions: {t1: {yes: []}}}),
  W: node('w', 'yes', {inDoubt: [txn]}),
  B: node('w', 'yes', {inDoubt: [txn], blocked: true}),
  C: node('c', 'commit'),
  A: node('a', 'abort'),
  '-': node(),
};

test('a transaction is told by its votes, its doubts and who knows its decision', () => {
  const vote = more => ({flying: [['Vote', 'n2', 'n1', {}, more]]});
  for (const [letters, more, told] of [
    ['---', {}, 'idle'],
    ['VW-', vote(), 'voting 1'],
    ['VW-', vote({held: true}), 'silent n2'],
    ['V--', {down: ['n3']}, 'silent n3'],
    ['V-A', {}, 'refused n3 1'],
    ['CCW', {}, 'telling n1 2'],
    ['AWW', {}, 'undoing n1 1'],
    ['-AW', {}, 'forgotten 1'],
    ['CWW', {down: ['n1']}, 'doubt n2 n3'],
    ['CBW', {down: ['n1']}, 'blocked n2 n3'],
    ['CCW', {sides: 'n1 n2|n3'}, 'doubt.cut n3'],
    ['CCW', {down: ['n3']}, 'committed.some n3'],
    ['CCA', {}, 'mixed'],
    ['CCC', {}, 'committed'],
    ['AA-', {}, 'aborted'],
  ]) {
    const states = [...letters].map(letter => NODES[letter]);
    assert.equal(firstOf(commit.situation(at(states, more)), 'node', 'nodes', 'have'), `commit.${told}`);
  }
});

const RECORD = {client: 'c1', serial: 1, epoch: 1, value: 'a'};
const broker = (role, more) => ({
  role,
  leader: 'n1',
  leaderEpoch: 1,
  isr: ['n1', 'n2'],
  version: 2,
  log: [],
  highWatermark: 0,
  followers: {},
  session: {id: 1},
  ...more,
});
const WRITING = [broker('leader', {controls: 1, log: [RECORD]}), broker('follower'), {}];
const COMMITTED = WRITING.with(0, {...WRITING[0], highWatermark: 1});
const all = more => [broker('leader', {controls: 1, ...more}), broker('follower', more), {}];

test('Kafka’s partition is told by what keeps its leader from committing', () => {
  const offline = [broker('follower', {leader: '', isr: ['n1']}), broker('follower', {version: 1}), {}];
  for (const [states, more, options, told] of [
    [WRITING, {}, {}, 'writing 1'],
    [COMMITTED, {}, {}, 'steady n1'],
    [WRITING, {down: ['n2']}, {}, 'stalled n1 n2'],
    [WRITING, {down: ['n2', 'n3']}, {}, 'blocked n1 n2'],
    [COMMITTED, {down: ['n3']}, {}, 'frozen n1'],
    [COMMITTED, {sides: 'n1|n2 n3'}, {}, 'cut-off n1'],
    [COMMITTED, {down: ['n1']}, {}, 'gone n1'],
    [COMMITTED, {down: ['n1', 'n3']}, {}, 'no-election'],
    [COMMITTED, {down: ['n1', 'n2']}, {}, 'no-broker'],
    [COMMITTED.with(1, broker('leader', {leader: 'n2', version: 3})), {}, {}, 'two n2'],
    [all({isr: ['n1']}), {}, {}, 'without n1 n2'],
    [all({isr: ['n1']}), {}, {minInsyncReplicas: 2}, 'too-few n1'],
    [offline, {down: ['n1']}, {}, 'offline n1'],
    [offline, {down: ['n1']}, {uncleanLeaderElection: true}, 'electing'],
  ])
    assert.equal(firstOf(kafka.situation(at(states, more, options)), 'node', 'nodes', 'have'), `kafka.${told}`);
});

test('a write waits for the in-sync replicas only with acks=all, and a fault is concluded once they are right', () => {
  const write = (states, key, down) => {
    const clients = {c1: {server: 'n1', pending: {op: 'produce', key, serial: 1}}};
    const {steps, at: phase, failed} = operations(at(states, {clients, down})).find(it => it.client);
    return `${phase} of ${steps.length}${failed ? ' failed' : ''}`;
  };
  assert.deepEqual(
    [
      write(all(), 'all'),
      write(WRITING, 'all'),
      write(COMMITTED, 'all'),
      write(WRITING, '1'),
      write(WRITING, 'all', ['n1']),
    ],
    ['0 of 4', '1 of 4', '3 of 4', '2 of 3', '0 of 4 failed'],
  );
  const ending = (was, is, down, ...rules) =>
    keysOf(ofKafka.fault({before: at(was), scene: at(is, {down}), all: applying(...rules)})).join();
  const [both, alone] = [all(), all({isr: ['n1']})];
  assert.deepEqual(
    [ending(both, both, ['n2']), ending(both, alone, ['n2']), ending(alone, alone, [])],
    ['', 'kafka.left', ''],
  );
  assert.deepEqual(
    [ending(alone, both, []), ending(alone, both, [], ['n2', 'truncate'])],
    ['kafka.joined', 'kafka.joined.cut'],
  );
  assert.equal(ending(both, alone, ['n2'], ['n1', 'elect-unclean', {broker: 'n1'}]), 'kafka.elected.unclean');
});

test('a deposed leader without ZooKeeper goes on committing while all its in-sync replicas follow it', () => {
  const limit = follower => {
    const states = [broker('leader'), broker('follower', follower), broker('follower', {leader: 'n3', version: 3}), {}];
    return keysOf(kafka.limits(at(states, {down: ['n4']}))).join();
  };
  assert.deepEqual([limit(), limit({leaderEpoch: 2})], ['kafka.unaware', 'kafka.no-election']);
});
