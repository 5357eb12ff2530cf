/** Where the boards of Multi-Paxos, PBFT, Kafka and proof of work call an entry safe, and one step before. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import kafka from '../../static/js/lenses/kafka.js';
import {placeOf} from '../../static/js/lenses/kafka/board.js';
import {partitionOf} from '../../static/js/lenses/kafka/partition.js';
import multiPaxos from '../../static/js/lenses/multi-paxos.js';
import pbft from '../../static/js/lenses/pbft.js';
import proofOfWork from '../../static/js/lenses/proof-of-work.js';
import {lensOf, momentOf} from './hand-made.js';

const PUT = {op: 'put', key: 'x', value: 1, client: 'c1', serial: 1};
const looks = ({rows}) =>
  rows.map(({cells}) =>
    Object.values(cells)
      .map(it => it.look)
      .join(' '),
  );

const MULTI = lensOf('multi-paxos', multiPaxos);
const [LOW, BALLOT, HIGH] = [1, 2, 3].map(round => ({round, node: 'n1'}));
const node = (role, more) => ({
  role,
  ballot: BALLOT,
  promised: BALLOT,
  promises: {},
  proposals: {},
  acceptances: {},
  log: [],
  chosen: {},
  accepted: {},
  ...more,
});
const accepted = ballot => ({accepted: {1: {ballot, value: PUT}}});

test('a slot is chosen when a majority has accepted it in the leader’s ballot', () => {
  const leader = node('leader', {...accepted(BALLOT), proposals: {1: PUT}, acceptances: {1: ['n1']}});
  const shown = (ballot, down) => {
    const moment = momentOf(MULTI, [leader, node('follower', accepted(ballot)), node('follower')], {
      down,
      clients: {c1: {pending: PUT}},
    });
    const write = MULTI.operations(moment).find(it => it.client);
    return [write.steps[write.at], write.failed, MULTI.board(moment, write).remark.tone];
  };
  assert.deepEqual(shown(BALLOT, ['n3']), ['multi-paxos.step.acceptances(1 2)', false, 'good']);
  assert.deepEqual(shown(LOW, ['n2', 'n3']), ['multi-paxos.step.acceptances(1 2)', true, 'muted']);
});

test('a candidate fails without a majority that has promised nothing higher, and a promise lights what it reports', () => {
  const states = [
    node('candidate', {promises: {n1: {}}}),
    node('follower', accepted(LOW)),
    node('follower', {promised: HIGH}),
    node('follower', {promised: LOW}),
  ];
  const election = down => MULTI.operations(momentOf(MULTI, states, {down}))[0];
  assert.deepEqual([election().failed, election(['n4']).failed], [false, true]);
  const {rows} = MULTI.board(momentOf(MULTI, states), election());
  assert.deepEqual(
    rows.map(({note, cells}) => [note?.tone, cells[1]?.lit]),
    [
      [undefined, undefined],
      ['good', true],
      ['bad', undefined],
      [undefined, undefined],
    ],
  );
});

const PBFT = lensOf('pbft', pbft);
const orderOf = value => ({view: 0, digest: `d${value}`, request: {command: {...PUT, value}}});
const replica = more => ({
  role: 'backup',
  view: 0,
  executed: 0,
  stable: {n: 0},
  log: {1: orderOf(1)},
  prepared: {},
  ...more,
});
const prepared = (value, more) => replica({prepared: {1: {prePrepare: orderOf(value)}}, ...more});

test('a number is committed with 2f + 1 commits for its own digest', () => {
  const commits = (...digests) => prepared(1, {commits: {1: {...digests}}});
  const states = [replica({log: {}}), replica(), commits('d1', 'd1', 'd2'), commits('d1', 'd1', 'd1')];
  assert.deepEqual(looks(PBFT.board(momentOf(PBFT, states), null)), ['', 'dashed', 'hollow', 'solid']);
});

test('only honest replicas make a fork', () => {
  const states = [prepared(1, {executed: 1}), prepared(2, {executed: 1}), replica(), replica()];
  const remark = nodes => PBFT.board(momentOf(PBFT, states, {nodes}), null).remark?.text;
  assert.deepEqual([remark(), remark({n2: {byzantine: 'silent'}})], ['pbft.fork(1)', undefined]);
});

test('a request needs 2f + 1 to be ordered and prepared, and f + 1 to be executed and believed', () => {
  const [none, has, ready, done] = [
    replica({log: {}}),
    replica(),
    prepared(1),
    prepared(1, {executed: 1, sessions: {c1: {serial: 1}}}),
  ];
  const at = (states, replies) =>
    PBFT.operations(momentOf(PBFT, states, {clients: {c1: {pending: PUT, replies}}}))[0].at;
  const rows = [
    [none, none, none, none],
    [has, has, none, none],
    [ready, ready, has, none],
    [done, ready, ready, none],
    [done, done, ready, none],
  ];
  assert.deepEqual(
    rows.map(it => at(it)),
    [0, 1, 2, 3, 4],
  );
  assert.deepEqual([at(rows[4], {n1: 'a', n2: 'b'}), at(rows[4], {n1: 'a', n2: 'a'})], [4, 5]);
});

test('a view changes once 2f + 1 want it, and others join f + 1', () => {
  const [old, wants, entered] = [replica(), replica({view: 1, role: 'changing'}), replica({view: 1})];
  const phase = states => PBFT.operations(momentOf(PBFT, states)).map(it => `${it.at} ${it.failed}`)[0];
  const rows = [
    [wants, old, old, old],
    [wants, wants, old, old],
    [wants, wants, wants, old],
    [entered, entered, wants, old],
    [entered, entered, entered, old],
  ];
  assert.deepEqual(rows.map(phase), ['0 true', '0 false', '1 false', '2 false', '3 false']);
});

const record = (serial, epoch = 0) => ({client: 'c1', serial, value: `v${serial}`, epoch});
const broker = (role, log, more) => ({
  role,
  log,
  flushed: 0,
  highWatermark: 1,
  checkpoint: 0,
  leader: 'n1',
  leaderEpoch: 1,
  isr: ['n1', 'n2'],
  version: 2,
  ...more,
});
const BROKERS = [
  broker('leader', [record(1), record(2, 1)], {followers: {n2: {endOffset: 1}}}),
  broker('follower', [record(1)]),
  broker('leader', [record(1), record(3)], {leader: 'n3', version: 1}),
  {},
];
const cluster = (options, more) => momentOf(lensOf('kafka', kafka, {options}), BROKERS, more);

test('Kafka’s records are safe below the high watermark, and doomed where the leader has another epoch', () => {
  const moment = cluster({});
  const board = moment.lens.board(moment, null);
  assert.deepEqual([looks(board), board.line.after], [['solid dashed', 'solid', 'solid doomed', ''], '0']);
  const partition = partitionOf(moment);
  assert.deepEqual(
    partition.brokers.map(id => placeOf(partition, id)),
    ['leader', 'in-sync', 'old-leader'],
  );
  assert.deepEqual([partition.deposed, partition.awaited(0), partition.awaited(1)], [['n3'], [], ['n2']]);
});

test('a partition stalls for an in-sync follower that can’t fetch, and is too small only below its minimum', () => {
  const stalling = more => partitionOf(cluster({}, more)).stalling.join();
  assert.deepEqual([{}, {down: ['n2']}, {down: ['n3']}, {sides: 'n1|n2'}].map(stalling), ['', 'n2', '', 'n2']);
  assert.deepEqual(
    [2, 3].map(minInsyncReplicas => partitionOf(cluster({minInsyncReplicas})).isBelowMinimum),
    [false, true],
  );
  assert.deepEqual(
    [false, true].map(uncleanLeaderElection => partitionOf(cluster({uncleanLeaderElection})).electable.join()),
    ['n1,n2', 'n1,n2,n3'],
  );
});

test('an acknowledged record is lost if the leader lacks it, or without a leader every broker', () => {
  const lost = (result, down) => {
    const answers = [1, 3].map(serial => ({op: 'produce', serial, result}));
    return partitionOf(cluster({}, {down, clients: {c1: {answers}}})).lost.map(it => it.serial);
  };
  assert.deepEqual([lost('ok'), lost('REQUEST_TIMED_OUT'), lost('ok', ['n1'])], [[3], [], []]);
});

test('a block is confirmed at the wanted depth, and hollow while it is hidden', () => {
  const lens = lensOf('proof-of-work', proofOfWork, {options: {confirmations: 2}});
  const chain = [0, 1, 2, 3].map(height => ({height, id: `b${height}`, miner: 'n1', payments: []}));
  const states = [
    {chain, hidden: 0},
    {chain, hidden: 1},
  ];
  assert.deepEqual(looks(lens.board(momentOf(lens, states), null)), ['solid solid dashed', 'solid solid hollow']);
});
