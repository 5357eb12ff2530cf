/** What can be done in a room, and with which keys. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {roomActions} from '../../static/js/room/actions/all.js';
import {nodeActions} from '../../static/js/room/actions/node.js';

test('each key does one thing, and the help shows no key that does nothing', () => {
  const keys = roomActions.flatMap(action => action.keys ?? []);
  assert.deepEqual(
    keys.filter((key, i) => keys.indexOf(key) < i),
    [],
  );
  assert.deepEqual(
    roomActions.filter(action => action.shortcut && !action.keys?.length).map(({id}) => id),
    [],
  );
});

test('an action with a key does not wait for the menus to be fetched', () => {
  for (const action of nodeActions.filter(({keys}) => keys)) assert.ok(roomActions.includes(action), action.id);
});
