import assert from 'node:assert/strict';
import {test} from 'node:test';
import {messagesOf} from '../../static/js/learn/practice/wording.js';

test('a line of messages names no pair that has no arrow', () => {
  const sent = ['ab', 'ac', 'ba', 'ca'].map(it => [...it]);
  const frame = {board: {columns: [], rows: []}, sent, says: sent.map(() => ({en: 'hello'}))};
  const lines = messagesOf(/** @type {any} */ (frame), /** @type {any} */ ({lang: () => 'en'}));
  assert.deepEqual(
    lines.map(it => `${it.from} → ${it.to}`),
    ['a → b,c', 'b,c → a'],
  );
});
