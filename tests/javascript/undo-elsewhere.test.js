/** Undo of an action that was taken on another tab of the room. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {takeBack} from '../../static/js/room/hands/undo.js';
import {roomWith} from './pressing.js';

async function undoneFrom(tab) {
  const {ctx} = roomWith({'store.actions': [{id: 'a1', seq: 10, time: 10, marks: [], tab}]});
  const done = [];
  ctx.showing.choose = (...chosen) => done.push(chosen);
  ctx.actions.notice = words => done.push(words);
  await takeBack(ctx);
  return done;
}

test('Undo returns to the protocol and the picture of its action, and says so', async () => {
  assert.deepEqual(await undoneFrom(['raft', '']), []);
  assert.deepEqual(await undoneFrom(['paxos', '']), [['paxos', ''], 'hands.undone.here']);
  assert.deepEqual(await undoneFrom(['raft', 'tree']), [['raft', 'tree'], 'hands.undone.here']);
});
