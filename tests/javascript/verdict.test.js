/** The verdict under a lesson's lanes, on the textbook's histories. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {stepsOf} from '../../static/js/figure/history/client-model.js';
import {verdictOf} from '../../static/js/figure/history/verdict.js';

/** Each line is "client put|get key value from to". "-" is the initial value; `to` is "open" or "failed" without an answer. */
function history(...lines) {
  const parsed = lines.map(line => line.split(' '));
  return stepsOf(
    parsed.map(([client, op, key, value, from, to], serial) => {
      const source = parsed.findIndex(it => it[1] === 'put' && it[2] === key && it[3] === value);
      return {
        ...{client, serial, op, key, value, asked: Number(from), answered: Number(to) || Number(from) + 1},
        outcome: {open: undefined, failed: 'failed', ok: 'ok'}[Number(to) ? 'ok' : to],
        versions: source < 0 ? [] : [{client: parsed[source][0], serial: source}],
      };
    }),
  );
}

const forbidden = (steps, model) => verdictOf(steps, model)?.forbidden?.number;

test('a later read of the older value is not linearizable, but has a sequential order', () => {
  const steps = history('c1 put x new 0 9', 'c2 get x new 1 2', 'c3 get x - 2 3');
  assert.equal(forbidden(steps, 'linearizable'), 2);
  assert.deepEqual(
    verdictOf(steps, 'sequential').order.map(it => it.process),
    ['c3', 'c1', 'c2'],
  );
});

test('reads that overlap may disagree', () => {
  assert.ok(verdictOf(history('c1 put x new 0 9', 'c2 get x new 1 3', 'c3 get x - 2 4'), 'linearizable').order);
});

test('a write without an answer may take effect late, or never', () => {
  assert.equal(verdictOf(history('c1 put x a 0 open', 'c2 get x - 5 6'), 'linearizable'), null);
  assert.ok(verdictOf(history('c1 put x a 0 failed', 'c2 get x - 5 6', 'c2 get x a 7 8'), 'linearizable').order);
  assert.equal(forbidden(history('c1 put x a 0 failed', 'c1 get x - 5 6'), 'read-your-writes'), undefined);
});

test('two readers with opposite orders break sequential consistency, and not causal consistency', () => {
  const reads = ['c3 get y a 2 3', 'c4 get y b 2 3', 'c3 get y b 3 4', 'c4 get y a 3 4'];
  const steps = history('c1 put y a 0 1', 'c2 put y b 0 1', ...reads);
  assert.equal(forbidden(steps, 'sequential'), 5);
  assert.equal(forbidden(steps, 'causal'), undefined);
});

test('a reply without its post is not causal, unless its author had not read the post', () => {
  const later = ['c2 put reply b 2 3', 'c3 get reply b 4 5', 'c3 get post - 5 6'];
  assert.equal(forbidden(history('c1 put post a 0 1', 'c2 get post a 0 2', ...later), 'causal'), 4);
  assert.equal(forbidden(history('c1 put post a 0 1', ...later), 'causal'), undefined);
});

test('the session guarantees speak only of the same client and key', () => {
  assert.equal(forbidden(history('c1 put x a 0 1', 'c1 put x b 1 2', 'c1 get x a 2 3'), 'read-your-writes'), 2);
  assert.equal(forbidden(history('c1 put x a 0 1', 'c2 get x - 2 3', 'c1 get y - 2 3'), 'read-your-writes'), undefined);
  assert.equal(forbidden(history('c1 put x a 0 1', 'c2 get x a 1 2', 'c2 get x - 2 3'), 'monotonic-reads'), 2);
  assert.equal(forbidden(history('c1 put x a 0 1', 'c3 get x a 1 2', 'c2 get x - 2 3'), 'monotonic-reads'), undefined);
});
