/** The two accounts of 2PC and 3PC, from their participants' logs. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {booksOf} from '../../static/js/lenses/atomic-commit/accounts.js';

/** The log of a participant whose account changes by `change` in each transfer. An outcome of '' is still in doubt. */
function logOf(account, change, outcomes) {
  let balance = 5000;
  return outcomes.flatMap((kind, i) => {
    const vote = {kind: 'yes', txn: `t${i}`, updates: [{account, before: balance, after: balance + change}]};
    if (kind === 'commit') balance += change;
    return kind ? [vote, {kind, txn: `t${i}`}] : [vote];
  });
}

function booksAfter(atA, atB) {
  const states = {n2: {log: logOf('A', -1000, atA)}, n3: {log: logOf('B', 1000, atB)}};
  const state = id => states[id];
  const moment = {lens: {described: {options: {balance: 5000}}}, view: {nodes: {n2: {}, n3: {}}}, state};
  const {accounts, missing, open} = booksOf({moment, participants: ['n2', 'n3']}, state);
  return [...accounts.map(it => it.balance), missing, open?.gap];
}

test('the balances, the money that is missing, and the gap that an open transfer explains', () => {
  for (const [atA, atB, books] of [
    [[''], [''], [5000, 5000, 0, 0]],
    [['abort'], ['abort'], [5000, 5000, 0, undefined]],
    [['commit'], [''], [4000, 5000, 0, 1000]],
    [[''], ['commit'], [5000, 6000, 0, -1000]],
    [['commit'], ['abort'], [4000, 5000, 1000, undefined]],
    [['abort'], ['commit'], [5000, 6000, -1000, undefined]],
  ])
    assert.deepEqual(booksAfter(atA, atB), books, `${atA} and ${atB}`);
});

test('every committed transfer counts', () => {
  const outcomes = ['commit', 'abort', 'commit'];
  assert.deepEqual(booksAfter(outcomes, outcomes), [3000, 7000, 0, undefined]);
});
