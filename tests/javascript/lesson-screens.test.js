/** The order of a lesson's screens, what it records on the way, and which protocols a stage shows. */

import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';

import {Showing} from '../../static/js/core/showing.js';
import {Navigation} from '../../static/js/learn/lesson/navigation.js';
import {progress} from '../../static/js/learn/progress/store.js';
import {emptyStorages} from './storages.js';

beforeEach(emptyStorages);
globalThis.location = new URL('https://site.example/');
globalThis.history = {replaceState: (_, __, to) => (globalThis.location = new URL(to, location))};
globalThis.document = {body: {dataset: {}, classList: {toggle() {}}}};

const WHY = {en: ['Because']};
const PREDICT = {
  answer: 'yes',
  choices: [
    {id: 'yes', why: WHY},
    {id: 'no', why: WHY},
  ],
};
const STEPS = [{id: 'a', predict: PREDICT, challenge: {}}, {id: 'b'}, {id: 'c'}, {id: 'd'}];

/** A learner at the end of a step, without a picture. */
function learner(name = 'raft', without = []) {
  return Object.assign(Object.create(Navigation.prototype), {
    lesson: {name, steps: STEPS},
    without,
    at: 0,
    sequel: '',
    player: {index: 0, isLast: true, hasMoved: true},
    playerChanged() {},
    onChange() {},
    go(at) {
      Object.assign(this, {at, sequel: ''});
    },
  });
}

test('after a step come the mistake, the explanation and the challenge, and Back passes the same screens', () => {
  const walk = (it, ...presses) =>
    presses.map(press => {
      it[press]();
      return it.sequel || it.step.id;
    });
  const it = learner('raft', ['b', 'd']);
  it.choose('no');
  assert.deepEqual(walk(it, ...Array(6).fill('next')), [
    'mistake',
    'explanation',
    'challenge',
    'c',
    'ending',
    'ending',
  ]);
  assert.deepEqual(walk(it, ...Array(5).fill('back')), ['c', 'challenge', 'explanation', 'mistake', 'a']);
  it.choose('yes');
  assert.deepEqual(it.sequels, ['explanation', 'challenge']);
});

test("a lesson takes a new answer, and the exam's task only the first, which does not settle it", () => {
  for (const [name, expected] of [
    ['raft', ['yes', false, ['a']]],
    ['exam-one', ['no', true, []]],
  ]) {
    const it = learner(name);
    for (const choice of ['no', 'yes', 'unknown']) it.choose(choice);
    assert.deepEqual([it.answer, it.isAsked, Object.keys(progress.of('lesson', name).again)], expected);
  }
});

test('a lesson is done when every step was opened and the last one played, and continues at what was skipped', () => {
  const it = learner();
  progress.note('lesson', 'raft', {answers: {a: 'no', b: 'gone'}});
  for (const [at, hasMoved, expected] of [
    [0, false, ['a', 0, [], false]],
    [2, false, ['c', 2, [1], false]],
    [3, false, ['b', 3, [1, 3], false]],
    [3, true, ['b', 3, [1], false]],
    [0, true, ['a', 3, [1], false]],
    [1, false, ['b', 3, [], true]],
  ]) {
    Object.assign(it, {at, player: {isLast: true, hasMoved}}).note();
    const record = progress.of('lesson', 'raft');
    assert.deepEqual([record.at, record.far, record.unread, record.done], expected);
  }
  assert.deepEqual(progress.of('lesson', 'raft').answers, {a: 'no'});
});

test('a path that leaves out the last step does not finish the lesson', () => {
  const it = learner('raft', ['b', 'd']);
  for (const at of [0, 2]) Object.assign(it, {at}).note();
  const {unread, done} = progress.of('lesson', 'raft');
  assert.deepEqual([unread, done], [[], false]);
});

function showing(query) {
  globalThis.location = new URL(`https://site.example/?${query}`);
  const names = ['2pc', 'raft', 'zookeeper', 'quorum'];
  const ctx = {
    lens: {},
    lenses: {names, made: new Set(names), of: service => ({service, client: `${service}-client`})},
    connection: {send: async () => {}},
    playhead: {changed() {}},
    layers: {accompany() {}, set() {}, restore() {}},
  };
  const it = Object.assign(new Showing(ctx), {fetch() {}});
  it.settle();
  return it;
}

test('an address shows up to two protocols, also by the names of their tabs', () => {
  for (const [query, expected] of [
    ['', ['2pc', '', '']],
    ['show=NWR,quorum,Raft,2pc', ['quorum,raft', '', '']],
    ['show=other,zab', ['zookeeper', '', 'other']],
    ['show=znodes', ['zookeeper', 'tree', '']],
    ['show=raft&picture=tree', ['raft', '', '']],
  ]) {
    const {names, picture, unknown} = showing(query);
    assert.deepEqual([names.join(), picture, unknown], expected);
  }
});

test('a pair keeps its first protocol at a choice, and the one in focus when it ends', () => {
  const it = showing('show=raft');
  for (const [change, query, focus] of [
    [() => it.toggle(), 'raft,zookeeper', 'raft'],
    [() => it.choose('quorum'), 'raft,quorum', 'quorum'],
    [() => it.focus('2pc'), 'raft,quorum', 'quorum'],
    [() => it.toggle(), 'quorum', 'quorum'],
    [() => it.toggle(), 'quorum,2pc', 'quorum'],
    [() => it.choose('zookeeper', 'tree'), 'zookeeper&picture=tree', 'zookeeper'],
    [() => it.choose('raft'), 'raft', 'raft'],
  ]) {
    change();
    assert.deepEqual([location.search, it.ctx.lens.service], [`?show=${query}`, focus]);
  }
  assert.deepEqual(it.ctx.playhead.services, ['raft', 'raft-client']);
});
