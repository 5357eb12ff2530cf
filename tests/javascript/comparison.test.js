/** Side by side, one action on a settled cluster is compared by the outcomes that its conclusions name. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {compare} from '../../static/js/figure/story/comparison.js';

const side = (sentence, limits = null) => ({
  lens: {client: 'client', limits: () => limits, standing: () => 'follows', invitations: {calm: []}},
  story: {conclusion: sentence ? [{params: {}, ...sentence}] : [], end: 0, beats: []},
});

function compared(sides, pending = null) {
  const nodes = {
    n1: {status: 'up', services: {}},
    n2: {status: 'crashed', services: {}},
    c1: {status: 'up', client: true, services: {client: {state: {pending}}}},
  };
  return compare(sides, {began: 0, events: [], before: {nodes, network: {cut: [], rules: []}}});
}

const [blocked, aborts] = [side({outcome: 'blocked'}), side({outcome: 'aborts'})];

test('it says what differs, or that nothing does', () => {
  assert.equal(compared([blocked, aborts]).key, 'comparison.differ');
  assert.equal(compared([aborts, aborts]).key, 'comparison.same');
});

test('an action that has concerned one side is compared with nothing', () => {
  assert.equal(compared([blocked, side(null)]), undefined);
});

test('nor is one in the middle of a request', () => {
  assert.equal(compared([blocked, aborts], {op: 'put'}), undefined);
});

test('after any other conclusion, the lens says what still works', () => {
  const outcomeWith = limits => compared([side({}, limits), blocked])?.params.outcome.phrase;
  assert.equal(outcomeWith({isStuck: true}), 'comparison.outcome.stuck');
  assert.equal(outcomeWith({isImpaired: true}), 'comparison.outcome.impaired');
  assert.equal(outcomeWith({weight: 0}), 'comparison.outcome.works');
  assert.equal(outcomeWith(null), undefined, 'a node is missing, and the lens cannot tell');
});
