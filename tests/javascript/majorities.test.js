/** Whose messages must be dropped to give a write a certain ending. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {silencesFor} from '../../static/js/lenses/shared/conclusions/majorities.js';

/** Five servers from the oldest history to the newest, of which those in `holders` have the write. */
const ranking = (...holders) => ({
  servers: ['n1', 'n2', 'n3', 'n4', 'n5'].map(id => ({id, rank: [], has: holders.includes(id)})),
  need: 3,
});

test('without a leader, only those who would decide otherwise are silenced', () => {
  assert.deepEqual(silencesFor(ranking('n4', 'n5'), false), ['n4', 'n5']);
  assert.deepEqual(silencesFor(ranking('n4', 'n5'), true), ['n3']);
});

test('the leader is silenced too, or there would be no election', () => {
  assert.deepEqual(silencesFor(ranking('n4', 'n5'), false, 'n5'), ['n4', 'n5']);
  assert.deepEqual(silencesFor(ranking('n5'), false, 'n5'), ['n5']);
  assert.deepEqual(silencesFor(ranking('n5'), true, 'n1'), ['n1', 'n4']);
});

test('no silence loses a write that every majority has', () => {
  assert.equal(silencesFor(ranking('n3', 'n4', 'n5'), false), null);
});
