/** Which znodes get a row and which are counted, and which colour a client gets. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {addressForReader, isLoopback} from '../../static/js/figure/tree/address.js';
import {usualHue, withHue} from '../../static/js/figure/tree/hues.js';
import {Folds, listingOf, rowNumberAt, rowNumberOf} from '../../static/js/figure/tree/listing.js';
import {rowsOf} from '../../static/js/figure/tree/rows.js';
import {versionOf, znodeAt} from '../../static/js/figure/tree/znodes.js';

const treeOf = (...paths) =>
  versionOf(
    9,
    ['/', ...paths].map((path, czxid) => {
      const children = paths.filter(it => (it.replace(/\/\w+$/, '') || '/') === path).length;
      return znodeAt(path, {czxid, children, owner: path === '/b/y' ? 7 : 0});
    }),
  );
const PATHS = ['/b', '/a', '/b/y', '/b/x', '/a/z'];
const modelOf = more => ({
  tree: treeOf(...PATHS),
  view: {nodes: {}},
  watches: [],
  recent: [],
  owners: {},
  sessions: {},
  ...more,
});
const WATCHED = {watches: [{path: '/c/d', client: 'z1', server: 'n1', session: 1}]};
const DELETED = {recent: [{paths: ['/gone'], who: [], write: {previous: treeOf(...PATHS, '/gone')}}]};
const read = rows =>
  rows
    .map(({path, depth, folded, state}) => `${depth}${path}${folded ? `+${folded}` : ''}${state ? ` ${state}` : ''}`)
    .join(' ');

test('a small picture keeps the chosen, the told and the owned znodes, in the order of their age', () => {
  const rows = (most, more, choice) => read(rowsOf(modelOf(more), most, choice));
  assert.equal(rows(6), '0/ 1/b 2/b/y 2/b/x 1/a 2/a/z');
  assert.equal(rows(3), '0/+1 1/b+1 2/b/y');
  assert.equal(rows(3, {}, {chosen: '/a'}), '0/+1 1/a 2/a/z');
  assert.equal(rows(3, {}, {unseated: [7]}), '0/ 1/b+2 1/a+1');
  assert.equal(
    rows(3, {
      recent: [
        {paths: ['/a/z'], who: []},
        {paths: ['/b/x'], who: []},
      ],
    }),
    '0/+1 1/b+1 2/b/x',
  );
  assert.equal(rows(2, DELETED), '0/+2 1/gone deleted');
  assert.equal(rows(3, WATCHED), '0/+2 1/c absent 2/c/d absent');
  assert.equal(rows(3, {...WATCHED, partialSince: 1}), '0/+2 1/c 2/c/d');
});

test('a listing has every znode or counts it at a folded ancestor, and finds rows by path and by height', () => {
  const folds = new Folds();
  folds.set('/a', false);
  const listing = listingOf(modelOf(WATCHED), folds, '', ({path}) => (path === '/b/x' ? ['note'] : []), 2);
  assert.equal(read(listing.rows), '0/ 1/b 2/b/y 2/b/x 1/a+1 1/c absent 2/c/d absent');
  assert.deepEqual(
    listing.rows.map(({height}) => height),
    [2, 2, 2.8, 3.15, 2, 2, 2],
  );
  assert.deepEqual(
    listing.rows.map(({isOpen}) => isOpen),
    [undefined, true, undefined, undefined, false, true, undefined],
  );
  assert.deepEqual(
    ['/b/x', '/a/z', '/none'].map(path => rowNumberOf(listing, path)),
    [3, 4, 0],
  );
  assert.deepEqual(
    [-1, 3.9, 4, 99].map(em => rowNumberAt(listing, em)),
    [0, 1, 2, 6],
  );
  assert.deepEqual(
    [20, 21].map(children => new Folds().isOpen({path: '/a', children})),
    [true, false],
  );
  folds.openAbove('/a/z');
  assert.deepEqual([folds.isOpen({path: '/a'}), folds.changes], [true, 2]);
});

test('a client keeps its colour unless somebody who is present has it', () => {
  const own = usualHue('c1');
  assert.equal(new Set(['c1', 'c2', 'c3', 'c4', 'k1', 'k2', 'z1', 'z2'].map(usualHue)).size, 8);
  assert.equal(withHue({c1: own, c8: own}, 'c1', ['c1']).c1, own);
  assert.notEqual(withHue({c8: own}, 'c1', ['c8']).c1, own);
});

test('an address has brackets only for IPv6, and loopback is known in all its spellings', () => {
  assert.deepEqual(
    [
      ['example.org', 1],
      ['::1', 2],
    ].map(addressForReader),
    ['example.org:1', '[::1]:2'],
  );
  assert.deepEqual(['127.0.0.1', '::1', '[::1]', 'localhost', '0.0.0.0'].map(isLoopback), [
    true,
    true,
    true,
    true,
    false,
  ]);
});
