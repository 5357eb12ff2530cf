/** The verdicts on the boards of snapshots, mutual exclusion and the generals. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import * as generals from '../../static/js/lenses/byzantine-generals/board.js';
import * as exclusion from '../../static/js/lenses/ricart-agrawala/board.js';
import * as snapshot from '../../static/js/lenses/snapshot/board.js';
import {keysOnly, lensOf, momentOf} from './hand-made.js';

const at = (service, states, more) =>
  momentOf(
    lensOf(service, base => base),
    states,
    more,
  );

test('a snapshot is over when all have recorded and closed their channels, and must add up with the money on its way', () => {
  const part = (balance, way, open = []) => ({records: {1: {balance, channels: {other: way}, open}}});
  for (const [states, phase, tone] of [
    [[part(900, 0, ['n2']), {}], [0, false], undefined],
    [[part(900, 0), part(1000, 100, ['n1'])], [1, false], undefined],
    [[part(900, 0), part(1000, 100)], [3, false], 'good'],
    [[part(900, 0), part(1000, 0)], [3, true], 'bad'],
    [[part(1000, 0), part(1000, 100)], [3, true], 'bad'],
  ]) {
    const moment = at('snapshot', states);
    assert.deepEqual(
      [snapshot.operations(moment).flatMap(it => [it.at, it.failed]), snapshot.board(moment, null).remark?.tone],
      [phase, tone],
    );
  }
});

test('the lower number enters first, of equal ones the first node, and two inside are a fault', () => {
  const asks = (number, inside) => ({number, inside, replies: []});
  const remark = (...states) =>
    exclusion.board(at('ricart-agrawala', states), null).remark?.text.replace('ricart-agrawala.', '');
  assert.equal(remark(asks(2), asks(1)), 'older(n2)');
  assert.equal(remark(asks(1), asks(1)), 'tie(n1)');
  assert.equal(remark(asks(1, true), asks(2)), 'older(n1)');
  assert.equal(remark(asks(1), asks(2, true)), undefined);
  assert.equal(remark(asks(1, true), asks(2, true)), 'crowded(2)');
  const moment = at('ricart-agrawala', [{...asks(1, true), deferred: {n2: 2}}, {...asks(2), replies: ['n3']}, asks(0)]);
  assert.deepEqual(
    exclusion.operations(moment).map(it => it.at),
    [1, 0],
  );
  assert.deepEqual(exclusion.board(moment, null).lanes.rounds[1].back, {
    n1: {sign: 'defers', isAlone: true},
    n3: {sign: 'yes'},
  });
});

const general = (decision, more) => ({battle: 2, decision, ...more});

test('a battle is judged by the loyal generals’ decisions in it', () => {
  const verdict = (third, more) => {
    const moment = at('byzantine-generals', [general('attack'), general('attack'), third], {...more, i18n: keysOnly});
    return [
      generals.board(moment).remark?.text.replace('byzantine-generals.', ''),
      generals.operations(moment)[0].failed,
    ];
  };
  assert.deepEqual(verdict(general('attack')), ['all.attack', false]);
  assert.deepEqual(verdict(general('retreat')), ['split', true]);
  assert.deepEqual(verdict(general('retreat'), {nodes: {n3: {byzantine: 'lies'}}}), ['all.attack', false]);
  assert.deepEqual(verdict(general('retreat', {battle: 1})), [undefined, false]);
});

test('a lieutenant’s row has each order under its last sender, starred if the others’ reports outvote it', () => {
  const heard = {n1: 'attack', 'n1 n3': 'retreat', 'n1 n4': 'attack', 'n1 n4 n3': 'attack'};
  const reports = {n2: 'attack', n3: 'retreat', n4: 'retreat', n5: 'retreat'};
  const [, {cells, note}] = generals.board(
    at('byzantine-generals', [{}, general('retreat', {heard, reports}), {}, {}, {}]),
  ).rows;
  assert.deepEqual(
    Object.entries(cells).map(([from, {text, look}]) => `${from} ${text.replace(/^.*\.|\(\)/g, '')} ${look}`),
    ['n1 attack solid', 'n3 retreat solid', 'n4 retreat* hollow', 'n5 nothing dashed'],
  );
  assert.equal(note.sub, 'byzantine-generals.tally(3 4)');
});
