/** Which watches the tree shows after each answer and notification, as ZooKeeper's Programmer's Guide has them. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import * as watches from '../../static/js/figure/tree/watches.js';

const {ADD_MODE, CHILDREN_CHANGED, DATA_CHANGED, NODE_CREATED, NODE_DELETED, NO_NODE, WATCHER_TYPE} = watches;
const KINDS = ['data', 'child', 'persistent', 'recursive'];
const LINK = {server: 'n1', client: 'c1', session: 1};
const NO_AUTH = -102;

test('each event ends the watches of its kinds, on its own path only', () => {
  const endedBy = (event, path = '/a') => KINDS.filter(kind => watches.isEndedBy({path: '/a', kind}, event, path));
  assert.deepEqual(endedBy(NODE_CREATED), ['data']);
  assert.deepEqual(endedBy(NODE_DELETED), ['data', 'child']);
  assert.deepEqual(endedBy(DATA_CHANGED), ['data']);
  assert.deepEqual(endedBy(CHILDREN_CHANGED), ['child']);
  assert.deepEqual(endedBy(NODE_DELETED, '/a/b'), []);
});

test('a request leaves a watch if it succeeds, and `exists` also on a missing znode', () => {
  for (const [operation, error, kinds] of [
    [{op: 'getData', watch: true}, 0, ['data']],
    [{op: 'getData', watch: false}, 0, []],
    [{op: 'getData', watch: true}, NO_NODE, []],
    [{op: 'exists', watch: true}, NO_NODE, ['data']],
    [{op: 'exists', watch: true}, NO_AUTH, []],
    [{op: 'getChildren2', watch: true}, 0, ['child']],
    [{op: 'addWatch', mode: ADD_MODE.persistent}, 0, ['persistent']],
    [{op: 'addWatch', mode: ADD_MODE.recursive}, 0, ['recursive']],
    [{op: 'setWatches2', exist: ['/a'], child: ['/a']}, 0, ['data', 'child']],
  ]) {
    const left = kinds.map(kind => ({path: '/a', kind}));
    assert.deepEqual(watches.leftBy({path: '/a', ...operation}, error), left, JSON.stringify([operation, error]));
  }
});

test('a watch is set once for each connection, and removed only from its own', () => {
  const get = {op: 'getData', path: '/a', watch: true};
  const links = [LINK, LINK, {...LINK, client: 'c2'}, {...LINK, server: 'n2'}];
  const set = links.reduce((all, link) => watches.afterAnswer(all, link, get, 0), []);
  const afterRemoving = (kind, error = 0) =>
    watches.afterAnswer(set, LINK, {op: 'removeWatches', path: '/a', kind}, error).map(it => it.client + it.server);
  assert.deepEqual(afterRemoving(WATCHER_TYPE.child), ['c1n1', 'c2n1', 'c1n2']);
  assert.deepEqual(afterRemoving(WATCHER_TYPE.data, NO_NODE), ['c1n1', 'c2n1', 'c1n2']);
  assert.deepEqual(afterRemoving(WATCHER_TYPE.data), ['c2n1', 'c1n2']);
  assert.deepEqual(afterRemoving(WATCHER_TYPE.any), ['c2n1', 'c1n2']);
});

test('a recursive watch covers what is below its path, and a persistent one only the path', () => {
  const covered = (kind, path) => ['/a', '/a/b', '/ab'].filter(it => watches.covers({kind, path}, it));
  assert.deepEqual(covered('recursive', '/a'), ['/a', '/a/b']);
  assert.deepEqual(covered('recursive', '/'), ['/a', '/a/b', '/ab']);
  assert.deepEqual(covered('persistent', '/a'), ['/a']);
  assert.deepEqual(covered('data', '/a'), []);
});

test('a watch that fires while it is set again is not set', () => {
  const again = {data: ['/a', '/b'], exist: ['/a'], child: ['/a']};
  const after = event => watches.withoutMissed(again, {event, path: '/a'});
  assert.deepEqual(after(NODE_CREATED), {...again, exist: []});
  assert.deepEqual(after(NODE_DELETED), {...again, data: ['/b'], child: []});
});
