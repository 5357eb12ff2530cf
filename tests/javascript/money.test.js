import assert from 'node:assert/strict';
import {test} from 'node:test';
import {refusal, transferring} from '../../static/js/lenses/shared/transactions/money.js';

/** @param {any} A @param {boolean} [refusing] @returns {any} */
const cluster = (A, refusing = false) => ({
  client: 'c1',
  on: '',
  members: ['n1', 'n2'],
  state: (/** @type {string} */ id) => (id === 'n2' ? {accounts: {A}, refusing} : {accounts: {}}),
});

test('money goes back once the first account has too little', () => {
  assert.deepEqual(transferring().run(cluster(1000)), ['request c1 transfer 1000']);
  assert.deepEqual(transferring().run(cluster(999)), ['request c1 transfer -1000']);
  assert.deepEqual(transferring(a => a.available).run(cluster({available: 0})), ['request c1 transfer -1000']);
});

test('who will refuse already is not told again', () => {
  assert.deepEqual(refusal(cluster(0), 'n2'), ['tell n2 refuse']);
  assert.deepEqual(refusal(cluster(0, true), 'n2'), []);
});
