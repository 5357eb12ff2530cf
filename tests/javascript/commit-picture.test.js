/** What the shelves and the board of 2PC and 3PC say of each node’s state, its cause, and its money. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import twoPhase from '../../static/js/lenses/2pc.js';
import {board, operations} from '../../static/js/lenses/atomic-commit/board.js';
import {shelves} from '../../static/js/lenses/atomic-commit/shelf.js';
import {transactionAtStake, transactionNames} from '../../static/js/lenses/atomic-commit/transaction.js';
import {NO_PLOT, eachShelf, lensOf, momentOf} from './hand-made.js';

const TWO = lensOf('2pc', twoPhase, {options: {balance: 100}});
const THREE = lensOf('3pc', twoPhase, {options: {balance: 100}, messages: ['PreCommit']});

/** A node with these records of t1, which moves 40 from A to B. */
function node(account, kinds, more) {
  const updates = [{account, before: 100, after: account === 'A' ? 60 : 140}];
  const log = kinds
    .split(' ')
    .filter(Boolean)
    .map(kind => ({kind, txn: 't1', ...(kind === 'yes' && {updates})}));
  return {log, forced: log.length, states: {}, ...more};
}
const [boss, a, b] = ['', 'A', 'B'].map(
  account =>
    (kinds = '', more = {}) =>
      node(account, kinds, more),
);
const DOUBT = {locks: {A: 't1'}, inDoubt: ['t1']};
const happened = (...events) => ({
  events: [['n1', 'begin'], ...events].map(([id, rule, data]) => [id, rule, {txn: 't1', ...data}]),
});
const shown = (states, more, lens = TWO) => shelves(momentOf(lens, states, more), {...NO_PLOT, named: {txn: 't1'}});
const words = ({cells: [{text, label, note}]}) =>
  [text, label, note]
    .filter(Boolean)
    .join(', ')
    .replace(/commit\.(state|cause)\./g, '');

test('a participant’s state is its latest record, and its label the rule that has led to it', () => {
  for (const [state, more, said] of [
    [a(), {}, 'idle'],
    [a('', {refusing: true}), {}, 'idle, refusing'],
    [a('', {locks: {A: 't0'}}), {}, 'locked, earlier'],
    [a('yes', DOUBT), {}, 'locked, yes'],
    [a('yes'), {}, 'waiting, yes'],
    [a('yes'), {down: ['n2']}, 'locked, yes'],
    [a('yes precommit'), {}, 'precommit, got-precommit'],
    [a('yes precommit preabort', {election: {}}), {}, 'preabort, took-over'],
    [a('yes commit'), happened(['n2', 'committed', {by: 'n1'}], ['n3', 'committed', {by: 'n2'}]), 'commit, told(n1)'],
    [a('yes precommit commit'), happened(['n2', 'timeout-commits']), 'commit, got-precommit'],
    [a('yes abort'), happened(['n2', 'timeout-aborts']), 'abort, no-precommit'],
    [a('abort'), happened(['n2', 'vote-no-balance']), 'abort, no.balance'],
    [{log: [{kind: 'abort', txn: 't1', byHand: true}]}, {}, 'abort, by-hand'],
  ])
    assert.equal(words(shown([boss(), state, b()], more).servers.n2), said);
});

test('a coordinator’s state has the answers that it has counted, also after a crash', () => {
  const counted = happened(['n1', 'vote-counted', {have: 1}], ['n1', 'vote-counted', {have: 2}]);
  for (const [state, more, said] of [
    [boss(), {}, 'idle, no-record'],
    [boss('start'), {}, 'undecided, asking'],
    [boss(), {down: ['n1']}, 'undecided, no-commit-record'],
    [boss('start', {transactions: {t1: {yes: ['n2']}}}), {}, 'undecided, votes(1 2)'],
    [boss(), {...counted, down: ['n1']}, 'undecided, votes(2 2)'],
    [boss('precommit'), {}, 'precommit, sent-precommit'],
    [boss('precommit', {transactions: {t1: {prepared: ['n2']}}}), {}, 'precommit, acks(1 2)'],
    [boss('commit'), counted, 'commit, votes(2 2)'],
    [boss('abort'), happened(['n1', 'vote-refused', {voter: 'n3'}]), 'abort, refused(n3)'],
    [boss(), happened(['n1', 'no-information']), 'answers-abort, no-record'],
  ]) {
    const {n1} = shown([state, a(), b()], more).servers;
    assert.deepEqual([words(n1), n1.hasCrown], [said, !more.down]);
  }
});

test('only the participant whose silence has caused an abort is blamed', () => {
  const notes = (kind, rule) =>
    eachShelf(
      shown([boss(kind), a('yes'), b('yes')], happened(['n1', rule, {missing: ['n3']}])),
      it => it.cells[0].note ?? '',
    ).join();
  assert.deepEqual(
    [notes('abort', 'votes-missing'), notes('abort', 'acks-missing'), notes('commit', 'acks-missing')],
    [',,commit.vote-missing', ',,commit.ack-missing', ',,'],
  );
});

test('a record that is still being written is not on the shelf', () => {
  const n2 = {services: {'2pc': {state: a('yes commit', DOUBT), timers: {}, busyUntil: 200}}};
  const all = shown([boss('commit'), {}, b()], {nodes: {n2}});
  assert.deepEqual([words(all.servers.n2), all.waits], ['locked, yes', []]);
});

test('coins are locked and due at the vote, move with the commit, and are missing after a split', () => {
  const money = (first, second) => {
    const {
      servers: {n2, n3},
      imbalance,
    } = shown([boss(), a(first), b(second)]);
    return [...[n2, n3].map(({coins}) => coins.map(coin => coin[0]).join('')), imbalance?.text];
  };
  assert.deepEqual(money('yes', 'yes'), ['oooll', 'ooooodd', undefined]);
  assert.deepEqual(money('yes commit', 'yes'), ['ooo', 'ooooodd', undefined]);
  assert.deepEqual(money('yes commit', 'yes commit'), ['ooo', 'ooooooo', undefined]);
  assert.deepEqual(money('yes commit', 'yes abort'), ['ooo', 'ooooomm', 'money.lost(40)']);
  assert.deepEqual(money('yes abort', 'yes commit'), ['ooooo', 'ooooooo', 'money.extra(40)']);
});

test('in 2PC whoever is in doubt waits for the coordinator, in 3PC only who is blocked', () => {
  const states = [boss(), a('yes', DOUBT), b('yes', {...DOUBT, blocked: true})];
  const waiting = (lens, down) =>
    shown(states, {down}, {...lens, waitsFor: () => true}).waits.map(it => `${it.from} ${it.to}`);
  assert.deepEqual([waiting(TWO), waiting(TWO, ['n3']), waiting(THREE)], [['n2 n1', 'n3 n1'], ['n2 n1'], ['n3 n1']]);
});

test('the latest transaction is shown, unless an earlier one blocks a participant that lacks its coordinator', () => {
  const log = ['t9', 't10', 't1.1'].map(txn => ({kind: 'abort', txn}));
  const states = [{log, states: {}}, a('yes', {...DOUBT, blocked: true}), b()];
  const atStake = more => transactionAtStake(momentOf(TWO, states, more), transactionNames(momentOf(TWO, states)));
  assert.deepEqual(transactionNames(momentOf(TWO, states)), ['t1', 't9', 't10', 't1.1']);
  assert.deepEqual(
    [atStake(), atStake({down: ['n1']}), atStake({sides: 'n1 n3|n2'}), atStake({down: ['n1', 'n2']})],
    ['t1.1', 't1', 't1', 't1.1'],
  );
});

test('the board shows what is on each disk, and remarks on a split or a block', () => {
  const disks = states => {
    const {rows, remark} = board(momentOf(TWO, states), null);
    return [...rows.map(({cells: {disk}}) => `${disk.text} ${disk.look}`), remark?.text];
  };
  assert.deepEqual(disks([boss('commit'), a('yes commit'), b('yes', {blocked: true})]), [
    'commit.saved.commit solid',
    '60 solid',
    '100 → 140? dashed',
    'commit.blocked',
  ]);
  assert.deepEqual(disks([boss('commit', {forced: 0}), a('yes commit'), b('yes abort')]), [
    'commit.saved.undecided hollow',
    '60 solid',
    '100 solid',
    'commit.mixed',
  ]);
  assert.deepEqual(disks([boss('precommit'), a('yes commit', {forced: 1}), b()]), [
    'commit.saved.all-yes dashed',
    '100 → 60? dashed',
    '100 hollow',
    undefined,
  ]);
});

test('a transfer is over when nobody doubts or is waited for, and is good only if all have committed', () => {
  const counting = (kinds, state, table) => boss(kinds, {states: {t1: state}, transactions: {t1: table}});
  for (const [states, phase, failed] of [
    [[counting('start', 'w', {}), a(), b()], 'step.prepare', false],
    [[counting('start', 'w', {yes: ['n2']}), a('yes'), b('yes')], 'step.votes.arrived(1 1 2)', false],
    [[boss(), a('yes', {blocked: true}), b('yes')], 'step.blocked', true],
    [[counting('commit', 'c', {acked: ['n2']}), a('yes commit'), b('yes commit')], 'step.acks(1 2)', false],
    [[boss('commit'), a('yes commit'), b('yes')], 'step.told(1 2)', false],
    [[boss('commit'), a('yes commit'), b('yes commit')], 'after step.commit.over(2 2)', false],
    [[boss('abort'), a('yes abort'), b('abort')], 'after step.abort.over(2 2)', true],
    [[boss('commit'), a('yes commit'), b('yes abort')], 'after step.mixed', true],
  ]) {
    const [{steps, at, failed: hasFailed}] = operations(momentOf(TWO, states, happened()));
    assert.deepEqual(
      [(steps[at] ?? `after ${steps.at(-1)}`).replace('commit.step', 'step'), hasFailed],
      [phase, failed],
    );
  }
});
