/** HDFS with two NameNodes, n1 and n2, and three JournalNodes: who may write, and what is durable. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {board, operations} from '../../static/js/lenses/hdfs/board.js';
import {lackOf, limits, situation} from '../../static/js/lenses/hdfs/situations.js';
import {keysOf, plainLens} from './hand-made-traces.js';
import {momentOf} from './hand-made.js';

const lens = plainLens('hdfs');
const edits = count => Array.from({length: count}, (_, i) => ({txid: i + 1, op: 'mkdir', path: `/${i + 1}`}));
const ACTIVE = {role: 'active', epoch: 1, synced: 2, edits: edits(3), segment: {first: 2, last: 3}};
const WRITING = {
  ...ACTIVE,
  call: 'Journal',
  replies: {n3: {}, n4: {error: 'no'}},
  retryCache: {c1: {serial: 1, txid: 3}},
};
const STANDBY = {role: 'standby', synced: 0};
const journal = (last, lastPromisedEpoch = 1, more = {}) => ({
  role: 'journalnode',
  lastPromisedEpoch,
  lastWriterEpoch: 1,
  writing: true,
  edits: edits(last),
  segments: [
    {first: 1, last: 1, finalized: true},
    {first: 2, last},
  ],
  ...more,
});
const JOURNALS = [journal(3), journal(2), journal(2)];
const at = (first, journals = JOURNALS, more = {}, second = STANDBY) =>
  momentOf(lens, [first, second, ...journals], more);
const promised = (...epochs) => epochs.map(epoch => journal(2, epoch));

test('an edit is solid once it is synced or its segment is finalized, and the line follows the last durable one', () => {
  const recovered = journal(2, 3, {accepted: [{first: 2, epoch: 3}]});
  const {rows, line} = board(at(ACTIVE, JOURNALS.with(2, recovered)), null);
  assert.deepEqual(
    rows.map(({cells}) =>
      Object.values(cells)
        .map(({look, colour}) => `${look} ${colour}`)
        .join(', '),
    ),
    [
      'solid era-0, solid era-1, dashed era-1',
      '',
      'solid era-0, dashed era-1, dashed era-1',
      'solid era-0, dashed era-1',
      'solid era-0, dashed era-3',
    ],
  );
  assert.deepEqual([line.after, board(at(STANDBY), null).line.after], ['2', '1']);
});

test('a writer is fenced once a majority has promised a later epoch', () => {
  const note = (first, ...epochs) => board(at(first, promised(...epochs)), null).rows[0].note?.sub;
  assert.deepEqual(
    [note(ACTIVE, 1, 1, 2), note(ACTIVE, 1, 3, 2), note({...STANDBY, epoch: 1}, 2, 2, 2)],
    [undefined, 'hdfs.fenced.why(3)', undefined],
  );
});

test('a write counts the JournalNodes that have said yes, and fails without a majority that would', () => {
  const write = (first, journals, down) => {
    const clients = {c1: {pending: {op: 'mkdir', key: '/3', serial: 1}}};
    const {steps, at: phase, failed} = operations(at(first, journals, {clients, down})).find(it => it.client);
    return [phase, failed, steps[1]];
  };
  const copies = 'hdfs.copies(n1 1 2)';
  assert.deepEqual(write(WRITING, JOURNALS, ['n5']), [1, false, copies]);
  assert.deepEqual(write(WRITING, JOURNALS, ['n4', 'n5']), [1, true, copies]);
  assert.deepEqual(write(WRITING, promised(1, 2, 2)), [1, true, copies]);
  const durable = 'hdfs.durable(c1)';
  assert.deepEqual(
    [write({...WRITING, synced: 3}), write(ACTIVE), write(STANDBY)],
    [
      [2, false, durable],
      [0, false, durable],
      [0, true, durable],
    ],
  );
  const takeover = call => operations(at({...STANDBY, epoch: 1, call}))[0].at;
  assert.deepEqual(['NewEpoch', 'FinalizeLogSegment', 'GetEdits', 'Journal'].map(takeover), [0, 1, 2, 3]);
});

test('the situation needs a majority of JournalNodes, and then says who is active', () => {
  const told = (...given) =>
    [situation(at(...given))].flat().map(it => [...keysOf(it), it.params.have ?? it.params.old].join(' ').trim())[0];
  const synced = {...ACTIVE, synced: 3};
  assert.equal(told(ACTIVE, JOURNALS, {down: ['n5']}), 'hdfs.writing 1');
  assert.equal(told(ACTIVE, JOURNALS, {down: ['n4', 'n5']}), 'hdfs.journals 1');
  assert.equal(told({...ACTIVE, epoch: 2}, JOURNALS, {}, ACTIVE), 'hdfs.two n2');
  assert.deepEqual(
    [[], ['n2'], ['n1'], ['n1', 'n2']].map(down => told(synced, JOURNALS, {down})),
    ['hdfs.steady', 'hdfs.alone', 'hdfs.gone', 'hdfs.nobody'],
  );
});

test('writes go on while a NameNode reaches a majority in sync, or a standby has its controller', () => {
  const limit = (journals, ...down) => keysOf(limits(at(ACTIVE, journals, {down}))).join();
  const [behind, restarted] = [journal(1), journal(2, 1, {writing: false})];
  assert.equal(limit([journal(2), journal(2), behind], 'n2'), '');
  assert.equal(limit([journal(2), restarted, behind], 'n2'), 'hdfs.out-of-sync');
  assert.equal(limit(JOURNALS, 'n4', 'n5'), 'hdfs.no-journals');
  assert.equal(limit(JOURNALS, 'n1', 'n2'), 'hdfs.no-namenode');
  assert.equal(limit(JOURNALS, 'n1'), 'hdfs.no-failover.controller');
  const lack = (namenode, down, cut = []) => {
    const services = {[lens.client]: {state: {}}, 'client-zookeeper': {state: {queue: [['zkfc', [namenode]]]}}};
    return lackOf(at(ACTIVE, JOURNALS, {down, clients: {z1: {}}, nodes: {z1: {services}}, network: {cut}}), 'n2');
  };
  assert.deepEqual(
    [lack('n2', ['n1']), lack('n1', ['n1']), lack('n2', ['n1'], [['z1', 'n2']]), lack('n2', ['n1', 'n3', 'n4'])],
    ['', 'controller', 'link', 'majority'],
  );
});
