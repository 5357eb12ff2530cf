/** The tree that a page computes from a server's log. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {
  EMPTY,
  queueAt,
  shownData,
  versionAt,
  withEntry,
  znodeAt,
  znodesOf,
} from '../../static/js/figure/tree/znodes.js';

const OPEN = [{perms: 31, scheme: 'world'}];
const create = (path, more) => ({txn: 'create', path, data: 'YQ==', owner: 0, creates: 1, acl: OPEN, ...more});
const after = (...bodies) => bodies.reduce((tree, body, i) => withEntry(tree, {zxid: i + 1, command: {body}}), EMPTY);

test('a znode has the data, the version and the zxids of its transactions', () => {
  const last = after(create('/a'), {txn: 'setData', path: '/a', data: 'Yg==', version: 1}, create('/a/b'));
  const created = znodeAt('/a', {data: 'YQ==', czxid: 1, mzxid: 1, pzxid: 1});
  const changed = {...created, data: 'Yg==', version: 1, mzxid: 2};
  assert.deepEqual(znodesOf(last).get('/a'), {...changed, children: 1, creates: 1, pzxid: 3});
  assert.deepEqual(znodesOf(versionAt(last, 2)).get('/a'), changed);
  assert.deepEqual(znodesOf(versionAt(last, 1)).get('/a'), created);
});

test('a deletion and the end of a session take children from their parent', () => {
  const three = {txn: 'multi', bodies: ['/a/x', '/a/y', '/a/z'].map(path => create(path))};
  const znodes = znodesOf(
    after(create('/a'), three, {txn: 'delete', path: '/a/x'}, {txn: 'closeSession', paths: ['/a/y']}),
  );
  assert.deepEqual(
    [...znodes.keys()].filter(path => path.startsWith('/a')),
    ['/a', '/a/z'],
  );
  assert.deepEqual([znodes.get('/a').children, znodes.get('/a').pzxid], [1, 4]);
});

test('data is shown only while everybody may read it', () => {
  const shown = (...acls) => {
    const [first, ...later] = acls;
    const changes = later.map(acl => ({txn: 'setACL', path: '/a', acl}));
    return shownData(znodesOf(after(create('/a', {acl: first}), ...changes)).get('/a'));
  };
  const [digest, writeOnly] = [[{perms: 31, scheme: 'digest'}], [{perms: 2, scheme: 'world'}]];
  assert.deepEqual([shown(OPEN), shown(digest, OPEN)], ['YQ==', 'YQ==']);
  assert.deepEqual([shown(digest), shown(writeOnly), shown(OPEN, digest)], ['', '', '']);
});

test('a queue has the ephemeral sequential children, by number and not by name', () => {
  const owned = ['/l/a0000000002', '/l/b0000000001', '/l/plain', '/m/c0000000000'].map(path =>
    create(path, {owner: 7}),
  );
  const queue = queueAt(znodesOf(after(...owned, create('/l/d0000000000'))), '/l');
  assert.deepEqual(
    queue.map(it => it.path),
    ['/l/b0000000001', '/l/a0000000002'],
  );
});
