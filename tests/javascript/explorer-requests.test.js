/** Which request each of the explorer's forms makes, and what it refuses. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';

const {Forms} = await import('../../static/js/room/zookeeper/forms.js');

const OPEN = [{perms: 31, scheme: 'world', id: 'anyone'}];
const READ = [{perms: 1, scheme: 'world', id: 'anyone'}];
const NODE = {data: btoa('hi'), acl: READ, stat: {czxid: 1, version: 3, aversion: 2, cversion: 9}};
const ROWS = [
  {path: '/a', text: 'hi', kind: 'persistent', acl: READ, version: 3},
  {path: '/a/b', data: null, kind: 'ttl', ttl: 5, acl: OPEN, version: 0},
];

/** The requests that the form makes at `/a`, or its problem. */
async function submitted(id, fields, znodes = ROWS) {
  let sent;
  const forms = new Forms({
    ctx: {i18n: {t: key => key.replace('zk.form.', '')}},
    root: {querySelector() {}},
    source: {},
    again() {},
    committedZnode: async () => NODE,
    exportOf: async () => ({znodes}),
    perform: async (_, ...requests) => void (sent = requests),
  });
  forms.open(id, '/a', NODE);
  Object.assign(forms.form.fields, fields);
  await forms.submit();
  return sent ?? forms.form.problem;
}

test("each kind of znode is created with ZooKeeper's operation and flags", async () => {
  for (const [kind, op, ...both] of [
    ['persistent', 'create', 0, 2],
    ['ephemeral', 'create', 1, 3],
    ['ttl', 'createTTL', 5, 6],
    ['container', 'createContainer', 4, 4], // the box may have been ticked before the form hid it
  ])
    for (const [i, flags] of both.entries())
      assert.deepEqual(await submitted('create', {name: 'b', text: 'x', kind, sequential: i > 0}), [
        {op, path: '/a/b', data: btoa('x'), acl: OPEN, flags, ...(kind === 'ttl' && {ttl: 60_000})},
      ]);
});

test('a name may be typed as a path, and a TTL is a whole number that ZooKeeper takes', async () => {
  for (const [fields, expected] of [
    ...['b', '/b', '/a/b'].map(name => [{name}, '/a/b']),
    [{name: '/ab'}, '/a/ab'],
    ...['', '.', '..', 'b/c', 'b\u007f'].map(name => [{name}, 'badname']),
    ...[1, 2 ** 40 - 1].map(ttl => [{name: 'b', kind: 'ttl', ttl}, '/a/b']),
    ...[0, 1.5, 2 ** 40].map(ttl => [{name: 'b', kind: 'ttl', ttl}, 'badttl']),
  ]) {
    const done = await submitted('create', fields);
    assert.equal(done[0].path ?? done, expected, JSON.stringify(fields));
  }
});

test('a change names the version that it has seen, and data may be typed in three ways', async () => {
  const set = data => [{op: 'setData', path: '/a', data, version: 3}];
  for (const [id, fields, expected] of [
    ['edit', {}, set(btoa('hi'))],
    ['edit', {null: true}, set(null)],
    ['edit', {face: 'hex', text: '00 ff'}, set('AP8=')],
    ['edit', {face: 'base64', text: 'AP\n8='}, set('AP8=')],
    ['edit', {face: 'base64', text: '*'}, 'unreadable'],
    ['delete', {}, [{op: 'delete', path: '/a', version: 3}]],
    ['acl', {}, [{op: 'setACL', path: '/a', acl: READ, version: 2}]],
    ['watch', {}, [{op: 'getData', watch: true, path: '/a'}]],
    ['watch', {kind: 'child'}, [{op: 'getChildren', watch: true, path: '/a'}]],
  ])
    assert.deepEqual(await submitted(id, fields), expected);
});

const multi = (...operations) => [{op: 'multi', operations}];
const copies = to => [
  {op: 'create', path: to, data: btoa('hi'), acl: READ, flags: 0},
  {op: 'createTTL', path: `${to}/b`, data: null, acl: OPEN, flags: 5, ttl: 5},
];

test('a subtree is created from the top and deleted from below, and a rename deletes only what it has copied', async () => {
  const removals = (...versions) => ['/a/b', '/a'].map((path, i) => ({op: 'delete', path, version: versions[i]}));
  assert.deepEqual(await submitted('deleteall'), multi(...removals(-1, -1)));
  assert.deepEqual(await submitted('copy'), multi(...copies('/a-copy')));
  assert.deepEqual(await submitted('rename', {name: '/ab'}), multi(...copies('/ab'), ...removals(0, 3)));
  for (const [name, problem] of Object.entries({b: 'badpath', '/b/': 'badpath', '/a': 'inside', '/a/c': 'inside'}))
    assert.equal(await submitted('rename', {name}), problem);
  assert.equal(await submitted('rename', {name: '/b'}, [{...ROWS[0], withheld: true}]), 'withheld');
});
