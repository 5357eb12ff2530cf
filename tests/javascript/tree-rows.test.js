/** Which znodes get a row and which are counted. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {addressForReader, isLoopback} from '../../static/js/figure/tree/address.js';
import {Folds, listingOf, rowNumberAt, rowNumberOf, stack} from '../../static/js/figure/tree/listing.js';
import {placesOf} from '../../static/js/figure/tree/places.js';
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
  trips: [],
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
  const listing = listingOf(modelOf(WATCHED), folds, '', ({path}) => (path === '/b/x' ? ['note'] : []));
  stack(listing, {beside: new Map(), bench: []}, {rowEm: 2, seatEm: 2.8, hasSide: true});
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

test('children are listed by age, or by name', () => {
  const folds = new Folds();
  const paths = () =>
    listingOf(modelOf(), folds, '', () => [])
      .rows.map(({path}) => path)
      .join(' ');
  assert.equal(paths(), '/ /b /b/y /b/x /a /a/z');
  folds.toggleOrder();
  assert.equal(paths(), '/ /a /a/z /b /b/x /b/y');
});

test('an owner stands first beside its znode, others under it while there is room, and the rest on the bench', () => {
  const wish = (name, owned, ...paths) => ({client: {name}, owned, paths});
  const wishes = [
    wish('c1', 0, '/a'),
    wish('c2', 0, '/a', '/b'),
    wish('c3', 2, '/folded', '/a'),
    wish('c4', 0, '/', '/a'),
  ];
  const {beside, bench} = placesOf(wishes, path => path !== '/folded', 2);
  const names = clients => clients.map(({name}) => name).join(' ');
  assert.deepEqual([beside.get('/a'), beside.get('/b'), bench].map(names), ['c3 c1', 'c2', 'c4']);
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
