/** How the story of a transfer ends, in 2PC, 3PC, TCC and a saga. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {conclusions as ofCommit} from '../../static/js/lenses/atomic-commit/conclusions.js';
import {conclusions as ofSaga} from '../../static/js/lenses/saga/conclusions.js';
import {transactionOf} from '../../static/js/lenses/shared/transactions/conclusions.js';
import {limits} from '../../static/js/lenses/shared/transactions/situations.js';
import {conclusions as ofTcc} from '../../static/js/lenses/tcc/conclusions.js';
import {applying, keysOf, plainLens, sceneOf} from './hand-made-traces.js';

const txn = 't1';
const request = {client: 'c1', serial: 1, op: {}};
const BEGUN = [
  ['c1', 'issue', {op: request}, 5],
  ['n1', 'begin', {txn, client: 'c1'}, 6],
];

/** `was` and `is` are the states of the servers, and how the cluster differs. */
function experiment(service, is, {was = is, result, rules = [], options, ...more} = {}) {
  const lens = {...plainLens(service, options), limits};
  const [before, scene] = [was, is].map(given => sceneOf(lens, ...given));
  const answer = result && {node: 'c1', data: {result}};
  return {
    lens,
    before,
    scene,
    request,
    answer,
    asks: [{node: 'c1'}],
    faults: [],
    elapsed: 0,
    all: applying(...BEGUN, ...rules),
    ...more,
  };
}

const record = (...kinds) => kinds.map(kind => ({txn, kind}));
const NODES = {
  C: {states: {t1: 'c'}, log: record('yes', 'commit')},
  A: {states: {t1: 'a'}, log: record('yes', 'abort')},
  W: {states: {t1: 'w'}, log: record('yes'), inDoubt: [txn]},
  B: {states: {t1: 'w'}, log: record('yes'), inDoubt: [txn], blocked: true},
  '-': {states: {}, log: []},
};
const nodes = letters => [...letters].map(letter => NODES[letter]);
const GONE = {down: ['n1']};

test('a request’s transaction is the last that was begun for its client since it asked', () => {
  const found = (...rules) =>
    transactionOf({request, scene: sceneOf(plainLens('2pc'), []), all: applying(BEGUN[0], ...rules)});
  const begin = (name, client, time) => ['n1', 'begin', {txn: name, client}, time];
  assert.equal(found(begin('t1', 'c1', 4), begin('t2', 'c2', 6)), '');
  assert.equal(found(begin('t1', 'c1', 5), begin('t2', 'c1', 6)), 't2');
});

test('a commit is concluded when no participant in reach is in doubt, or all of those are blocked', () => {
  const alone = rule => ({rules: [['n2', rule, {txn}]]});
  for (const [letters, faults, more, told] of [
    ['CCC', {}, {}, ''],
    ['CCW', {}, {result: 'committed'}, ''],
    ['CCC', {}, {result: 'committed'}, 'committed'],
    ['AAA', {}, {result: 'aborted'}, 'aborted'],
    ['CCW', {down: ['n3']}, {result: 'committed'}, 'committed.some'],
    ['CCA', {down: ['n3']}, {result: 'committed'}, 'mixed'],
    ['-CA', {}, {result: 'aborted'}, 'mixed.forgotten'],
    ['CCB', {sides: 'n1 n2|n3'}, {result: 'committed'}, 'blocked.committed,blocked'],
    ['-BW', GONE, {}, ''],
    ['-BB', GONE, {}, 'blocked'],
    ['CCB', GONE, {}, 'blocked.peer,blocked'],
    ['CCB', GONE, {options: {cooperative: true}}, ''],
    ['CCC', GONE, {}, 'learned.committed'],
    ['-AW', {down: ['n1', 'n3']}, {}, 'aborted.some'],
    ['-A-', {down: ['n1', 'n3']}, {}, 'learned.aborted'],
    ['-CC', GONE, alone('timeout-commits'), 'alone.committed'],
    ['-AA', GONE, alone('terminated-abort'), 'terminated.aborted'],
    ['-BB', {down: ['n1', 'n3']}, {options: {termination: 'quorum'}}, 'blocked.minority'],
    ['-BB', GONE, {options: {termination: 'quorum'}}, ''],
    ['---', GONE, {elapsed: 200_000}, ''],
    ['---', GONE, {elapsed: 200_001}, 'transfer.no-coordinator'],
  ])
    assert.equal(
      keysOf(ofCommit.request(experiment('2pc', [nodes(letters), faults], more)))
        .join()
        .replaceAll('commit.', ''),
      told,
      letters,
    );
});

test('a transfer is unreported if some have committed it and none has aborted it', () => {
  const coordinator = {log: [{txn, kind: 'begin', ...request}]};
  const holders = letters =>
    ofCommit.unreported(sceneOf(plainLens('2pc'), [coordinator, ...nodes(letters)]), request)?.params.nodes;
  assert.deepEqual(['CW', 'CA', 'WW'].map(holders), [['n2'], undefined, undefined]);
});

const fenced = (phase, ...rows) => [{transactions: phase ? {t1: {phase}} : {}}, ...rows.map(t1 => ({fence: {t1}}))];

test('TCC is concluded when its coordinator has forgotten the transfer, or cannot go on', () => {
  const open = fenced('confirming', 'committed', 'tried');
  for (const [is, more, told] of [
    [[open], {result: 'committed'}, ''],
    [[open, {down: ['n3']}], {result: 'committed'}, 'transfer.promised'],
    [[fenced('', 'committed', 'committed')], {result: 'committed'}, 'tcc.done'],
    [
      [fenced('', 'rolled-back', 'suspended')],
      {result: 'aborted', rules: [['n1', 'one-failed', {txn, participant: 'n3'}]]},
      'tcc.cancelled',
    ],
    [
      [fenced('', 'rolled-back', 'suspended')],
      {result: 'aborted', rules: [['n1', 'one-failed', {txn: 't2', participant: 'n3'}]]},
      'commit.aborted',
    ],
    [[open, GONE], {}, 'tcc.half-way'],
    [[open, {...GONE, flying: [['Confirm', 'n1', 'n3']]}], {}, ''],
    [[open, {...GONE, flying: [['Confirm', 'n1', 'n3', {}, {held: true}]]}], {}, 'tcc.half-way'],
    [[fenced('confirming', 'committed', 'committed'), GONE], {}, 'tcc.done'],
    [[fenced('cancelling', 'rolled-back', 'suspended'), GONE], {}, 'commit.aborted'],
  ])
    assert.equal(keysOf(ofTcc.request(experiment('tcc', is, more))).join(), told);
});

test('a restarted coordinator finishes what it had decided, and a saga is undone only after a first step', () => {
  const resumed = (phase, now = '') =>
    keysOf(ofTcc.fault(experiment('tcc', [fenced(now)], {was: [fenced(phase), GONE]}))).join();
  assert.deepEqual(
    [resumed('confirming'), resumed('cancelling'), resumed('confirming', 'confirming')],
    ['resumed.done', 'resumed.undone', ''],
  );
  const failed = number =>
    keysOf(
      ofSaga.request(
        experiment('saga', [[{sagas: {}}]], {result: 'aborted', rules: [['n1', 'failed', {txn, number}]]}),
      ),
    );
  assert.deepEqual([1, 2].flatMap(failed), ['saga.refused', 'saga.undone']);
});
