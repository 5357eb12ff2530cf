/** The turns of the story that the timeline names. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {repeatsPartition} from '../../static/js/core/moments.js';

test('a partition is named when the sides of the servers change', () => {
  const groups = [[], [['n1'], ['n2']], [['n1'], ['n2']], [['n1', 'c1'], ['n2']], [['n1', 'n3'], ['n2']]];
  const history = {view: seq => groups[seq] && {network: {groups: groups[seq]}, nodes: {c1: {client: true}}}};
  const repeated = [1, 2, 3, 4, 5].map(seq => repeatsPartition({mark: 'partition', seq}, {history}));
  assert.deepEqual(repeated, [false, true, true, false, false]);
});
