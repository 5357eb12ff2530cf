/** What a board leaves out where it has too little room. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {withDigest, withoutCompactedColumns} from '../../static/js/figure/board/folds.js';
import {foldedLanes} from '../../static/js/figure/board/lane-folds.js';
import {entryText, indicesOf, unlistedOf} from '../../static/js/lenses/shared/boards/logs.js';
import {i18n} from './hand-made.js';

const round = (key, n2) => ({key, out: {n1: {sign: 'from'}}, back: {n2}});
const YES = {sign: 'yes'};
const ALONE = {key: 'alone', out: {}, back: {n2: {sign: 'no', isAlone: true}}};
const lanes = (trouble, more) => ({
  txn: 't1',
  present: 0,
  rounds: [
    round('first', YES),
    round('trouble', trouble),
    ALONE,
    round('older', YES),
    round('newer', YES),
    round('last', YES),
  ],
  spans: [
    {from: 0.5, to: 1.9},
    {from: 3, to: 11},
  ],
  ...more,
});

test('a transaction keeps its present and last round, its first trouble and a lone decision, and then the newest', () => {
  const kept = (...given) =>
    foldedLanes(...given)
      .rounds.map(({key}) => key)
      .join();
  for (const trouble of [{sign: 'no'}, {...YES, fate: 'lost'}, {...YES, fate: 'late'}])
    assert.equal(kept(lanes(trouble), 3), 'first,trouble,last');
  assert.equal(kept(lanes({sign: 'no'}), 5), 'first,trouble,alone,newer,last');
  assert.equal(kept(lanes({...YES, fate: 'flying'}), 3), 'first,alone,last');
  assert.equal(kept(lanes({sign: 'no'}, {txn: ''}), 3), 'older,newer,last');
});

test('bars and marks move to the seam where their rounds are left out', () => {
  const {present, spans, tucked, folds} = foldedLanes(lanes(YES), 2);
  assert.deepEqual(
    {present, spans, tucked, folds},
    {
      present: 0,
      spans: [
        {from: 0.5, to: 1.5},
        {from: 1.5, to: 3},
      ],
      tucked: [{key: 'alone', place: 1.5, marks: ALONE.back}],
      folds: [1.5],
    },
  );
  const newest = at => foldedLanes(lanes(YES, {txn: '', present: at}), 2);
  assert.deepEqual([newest(0).present, newest(5).present, newest(5).folds, newest(5).tucked], [-1, 1, [-1], []]);
});

test('a column goes if it only makes every snapshot wider, and nothing names it', () => {
  const snapshot = {isCompacted: true};
  const rows = [
    {cells: {1: snapshot, 2: snapshot, 3: snapshot}, unlisted: [4, 1]},
    {cells: {1: snapshot, 2: snapshot, 3: {}}},
  ];
  const left = first => withoutCompactedColumns({columns: [{key: '1', ...first}, {key: '2'}, {key: '3'}], rows});
  assert.deepEqual(
    [{}, {lit: true}, {named: true}].map(it => left(it).columns.length),
    [2, 3, 3],
  );
  assert.deepEqual(
    left({}).rows.map(row => row.unlisted),
    [
      [5, 1],
      [1, 0],
    ],
  );
});

test('a digest comes first as soon as one of its sources is folded', () => {
  const columns = [{key: 'a', isNeeded: true}, {key: 'b'}];
  const board = {columns, rows: [{id: 'n1', cells: {}}], digest: {sources: ['a', 'b'], cells: {n1: {text: 'both'}}}};
  assert.equal(withDigest(board, columns), board);
  const folded = withDigest(board, columns.slice(1));
  assert.deepEqual(
    folded.columns.map(({key, isNeeded}) => [key, isNeeded]),
    [
      ['digest', true],
      ['a', false],
      ['b', false],
    ],
  );
  assert.deepEqual(folded.rows[0].cells, {digest: {text: 'both'}});
});

test('a log shows its latest positions as far as the lit one allows, and counts the others', () => {
  const shown = (highest, lit, upTo = Infinity) => indicesOf({upTo, mostColumns: 3}, highest, lit).join();
  assert.deepEqual(
    [shown(0, 0), shown(9, 0), shown(9, 2), shown(1, 2), shown(9, 0, 5)],
    ['1', '7,8,9', '2,3,4', '1,2', '3,4,5'],
  );
  assert.deepEqual(
    [2, 5, 8].map(last => unlistedOf(last, [4, 5, 6])),
    [
      [2, 0],
      [3, 0],
      [3, 2],
    ],
  );
  const text = value => entryText({op: 'put', key: 'x', value}, i18n);
  assert.deepEqual(['12345678', '123456789'].map(text), ['x=12345678', 'x=1234…789']);
});
