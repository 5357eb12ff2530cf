/** A fault interrupts only what has no result yet. Otherwise that result would be told a second time. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import '../../static/js/figure/story/whole-library.js';
import {Experiment} from '../../static/js/figure/story/experiment.js';

function isInterrupted(result) {
  const lens = {conclusions: {order: () => result}};
  const view = {nodes: {}, messages: {}, network: {cut: []}};
  const order = Object.assign(new Experiment(lens, view, []), {asks: [{kind: 'order'}]});
  return Boolean(new Experiment(lens, view, [], order).interrupted);
}

test('an order is interrupted while it is open or waits for a repair', () => {
  assert.deepEqual([null, {next: 'restart'}, {next: ''}].map(isInterrupted), [true, true, false]);
});
