import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Browsing, browsingOf} from '../../static/js/figure/tree/browsing.js';
import {matchesOf} from '../../static/js/figure/tree/search.js';
import {versionOf, znodeAt} from '../../static/js/figure/tree/znodes.js';
import {commandsIn} from '../../static/js/room/zookeeper/transcript.js';

const after = (time, path) => ({recent: [{kind: 'created', time, paths: [path]}]});

test('a story opens its path, and closes no other', () => {
  const browsing = new Browsing();
  browsing.folds.set('/a', false);
  browsing.follow(after(1, '/a/b'), 0);
  browsing.follow(after(2, '/c/d'), 0);
  assert.deepEqual(browsing.wanted.at(-1), '/c/d');
  assert.ok(browsing.folds.isOpen({path: '/a', children: 5000}));
});

test('Start over forgets what a visitor has made of the tree, and Undo does not, even back to time 0', () => {
  const branches = [
    {id: 'b1', parent: null},
    {id: 'b2', parent: 'b1'},
  ];
  const pinnedAfter = (branch, now) => {
    let notify;
    const store = {branch, now, branches, subscribe: listener => (notify = listener)};
    const browsing = Object.assign(browsingOf({selection: {set() {}}, store}), {pinned: 'c1'});
    notify('snapshot');
    return browsing.pinned;
  };
  assert.equal(pinnedAfter('b1', 0), '');
  assert.equal(pinnedAfter('b1', 500), 'c1');
  assert.equal(pinnedAfter('b2', 0), 'c1');
});

test('a busy client never takes the view from a visitor, but a new story does', () => {
  const browsing = new Browsing();
  browsing.folds.set('/a', false);
  browsing.hold(0);
  for (let second = 1; second < 60; second++) browsing.follow(after(second, '/a/b'), 1000 * second);
  assert.deepEqual([browsing.wanted, browsing.folds.isOpen({path: '/a'})], [[], false]);
  browsing.follow(after(80, '/a/c'), 80_000);
  assert.equal(browsing.wanted.at(-1), '/a/c');
});

test('a folder does not close as it grows', () => {
  const {folds} = new Browsing();
  const seen = [
    ['/a', 1],
    ['/a', 500],
    ['/b', 500],
  ];
  assert.deepEqual(
    seen.map(([path, children]) => folds.isOpen({path, children})),
    [true, true, false],
  );
});

test('a search finds names, or paths if it has a slash', () => {
  const {znodes} = versionOf(
    0,
    ['/Apps', '/Apps/x', '/b', '/b/app'].map(path => znodeAt(path)),
  );
  assert.deepEqual(matchesOf(znodes, 'app'), ['/b/app', '/Apps']);
  assert.deepEqual(matchesOf(znodes, ' /b/ '), ['/b', '/b/app']);
});

test('of a transcript, only the commands run', () => {
  for (const [text, commands] of [
    ['ls /\n\n get /a', ['ls /', 'get /a']],
    ['[zk: [::1]:2181(CONNECTED) 0] get /a\ndelete /a\n[zk: localhost:2181(CONNECTED) 1]', ['get /a']],
    ['ls /\n[zk_test, zookeeper]\n[zkshell: 9] get /a', ['ls /', 'get /a']],
    ['[zkshell: 8] ls /\n[zk]\n[zk, zookeeper]', ['ls /']],
    ['[zk] ls /\ncreate /a\nquit', ['ls /', 'create /a', 'quit']],
    ['[zk] ls /\n[a]\ncreate /b x\nCreated /b\n[zk] help\nquit', ['ls /', 'create /b x', 'help']],
    ['$ bin/zkCli.sh\nWATCHER::\n[zk] ls /', ['ls /']],
  ])
    assert.deepEqual(commandsIn(text).commands, commands);
});

const QUEUE = [0, 1, 2].map(n => `/election/n-000000000${n}`);
/** A tree with /config, and a queue of these ephemeral znodes. */
const treeOf = paths =>
  versionOf(9, [
    ...['/', '/config', '/election'].map(path => znodeAt(path)),
    ...paths.map((path, i) => znodeAt(path, {owner: i + 1, czxid: i + 1})),
  ]);

test('a story about a znode of a queue also shows the next one, before and after its deletion', () => {
  for (const left of [QUEUE, QUEUE.slice(1)]) {
    const browsing = new Browsing();
    browsing.follow({...after(1, QUEUE[0]), tree: treeOf(left)}, 1);
    assert.deepEqual([...new Set(browsing.wanted)], [QUEUE[1], QUEUE[0]]);
  }
});

test('a visitor who arrives between stories sees what clients use, until the first touch', () => {
  const model = {recent: [], tree: treeOf(QUEUE), watches: [{path: '/config'}]};
  const browsing = new Browsing();
  browsing.follow(model, 1);
  assert.deepEqual(browsing.wanted, ['/config', ...QUEUE]);
  browsing.hold(2);
  browsing.follow(model, 3);
  assert.deepEqual(browsing.wanted, []);
});
