/** Where a leader with a seeded bug counts a copy that does not exist, the figure shows no majority. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {decodeEvent, reduce} from '../../static/js/core/reduce.js';
import {countsOf} from '../../static/js/figure/ring/counted.js';
import {direct} from '../../static/js/figure/story/director.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {Scene} from '../../static/js/lenses/shared/scene.js';
import raftLens from '../../static/js/lenses/raft.js';
import {told} from './told.js';

const {raft} = told.services;
const lens = raftLens(baseLens('raft', raft, told.services[raft.client]));
const events = told.events.map(decodeEvent).filter(({kind}) => kind !== 'say');
const between = (from, to) => events.filter(({time}) => time >= from && time < to);
const viewAt = time => between(0, time).reduce(reduce, told.view);
/** In µs: c4 writes c = 1, which only n1 and n5 store; n1 has committed it; c4 has its answer, and n1 has crashed. */
const [ASKED, COMMITTED, CRASHED] = [185_000, 225_000, 231_500];

test('the slots of copies fill only with servers that have the entry', () => {
  const stretch = {before: viewAt(ASKED), events: between(ASKED, COMMITTED), began: ASKED, end: COMMITTED};
  const beat = direct(lens, stretch).beats.findLast(({slots}) => slots);
  const [count] = countsOf(beat, COMMITTED);
  assert.deepEqual(lens.supporters(new Scene(viewAt(COMMITTED), lens), count), ['n1', 'n5']);
});

test('the phases of the write say how many were counted, and how many have it', () => {
  const i18n = {t: (key, params) => ({key, ...params}), has: () => false};
  const copiesOf = (client, time) => {
    const moment = new Moment(viewAt(time), lens, time, i18n);
    Object.defineProperty(moment, 'events', {value: between(0, time)});
    return lens.operations(moment).find(it => it.client === client).steps[1];
  };
  const few = {key: 'board.raft.stored.few', counted: 3, count: 2};
  assert.deepEqual([copiesOf('c4', COMMITTED), copiesOf('c4', CRASHED)], [few, few]);
  assert.deepEqual(copiesOf('c3', COMMITTED), {key: 'board.raft.stored'});
});
