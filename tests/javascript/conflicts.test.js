/** What the explorer's forms take for somebody else's change. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {conflictOf} from '../../static/js/room/zookeeper/conflicts.js';

const FORMS = ['edit', 'delete', 'acl', 'rename', 'deleteall', 'copy', 'create'];
const znode = change => ({stat: {czxid: 5, version: 0, aversion: 0, ...change}});
const stopped = now => FORMS.filter(form => conflictOf(form, znode(), now));

test('a znode that is gone, or was created again, stops each form that overwrites or deletes', () => {
  for (const now of [null, znode({czxid: 9})]) assert.deepEqual(stopped(now), FORMS.slice(0, 5));
});

test('a version stops only the forms that rely on it', () => {
  assert.deepEqual(stopped(znode()), []);
  assert.deepEqual(stopped(znode({version: 1})), ['edit', 'delete']);
  assert.deepEqual(stopped(znode({aversion: 1})), ['acl']);
});
