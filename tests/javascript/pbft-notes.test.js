/** What PBFT's lens says beside its logs: the counts, the lies, the limits and the conclusions. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {board} from '../../static/js/lenses/pbft/board.js';
import {conclusions} from '../../static/js/lenses/pbft/conclusions.js';
import {limits, need, situation} from '../../static/js/lenses/pbft/situations.js';
import pbft from '../../static/js/lenses/pbft.js';
import {Written, applying, keysOf, sceneOf} from './hand-made-traces.js';
import {lensOf} from './hand-made.js';

const lens = lensOf('pbft', pbft);
const order = (n, value) => ({n, view: 0, digest: `d${value}`, request: {command: {op: 'put', key: 'x', value}}});
const FIRST = order(1, 1);
const IDLE = {view: 0, executed: 0, role: 'backup', stable: {n: 0}, log: {}};
const ORDERED = {...IDLE, log: {1: FIRST}};
const PREPARED = {...ORDERED, prepared: {1: {prePrepare: FIRST}}};
const DONE = {...PREPARED, executed: 1, data: {x: 1, y: 2}};
const lying = (...ids) => ({nodes: Object.fromEntries(ids.map(id => [id, {byzantine: 'alters'}]))});
const SILENT = {nodes: {n1: {byzantine: 'silent'}}};

test('two quorums share a correct replica', () => {
  assert.deepEqual([need(4, 1), need(5, 1), need(6, 1), need(7, 2), need(3, 0)], [3, 4, 4, 5, 2]);
});

test('a replica needs 2f prepares and then 2f + 1 commits, all for its own digest', () => {
  const heard = {1: {n2: 'd1', n3: {digest: 'd1'}, n4: 'd9'}};
  const states = [
    {...ORDERED, prepares: {1: {n2: 'd1', n4: 'd9'}}, commits: heard},
    {...PREPARED, commits: heard},
    DONE,
    DONE,
  ];
  const {rows} = board(new Written('pbft').moment(lens, states, {down: ['n4']}), {about: {n: 1}});
  assert.deepEqual(
    rows.map(({note}) => note),
    [
      {text: 'pbft.heard.pre-prepared(1 2)', sub: 'pbft.needs(1 2)'},
      {text: 'pbft.heard.prepared(2 3)', sub: 'pbft.needs(2 3)'},
      {text: '', sub: 'board.holds(x=1)'},
      undefined,
    ],
  );
});

test('a liar’s note has the last thing that it said against its own log, and to whom', () => {
  const trace = new Written('pbft');
  const note = own =>
    board(trace.moment(lens, [{...ORDERED, ...own}, IDLE, IDLE, IDLE], lying('n1')), null).rows[0].note;
  const unseen = {text: 'pbft.lie.alters', tone: 'bad'};
  trace.send('n1', 'n2', 'PrePrepare', FIRST);
  trace.send('n2', 'n3', 'PrePrepare', order(1, 7));
  trace.send('n1', 'n2', 'Checkpoint', order(1, 7));
  assert.deepEqual(note(), unseen);
  trace.send('n1', 'n2', 'PrePrepare', order(1, 7));
  for (const dst of ['n4', 'n3', 'n4']) trace.send('n1', dst, 'PrePrepare', order(1, 8));
  assert.deepEqual(note(), {text: 'pbft.told(n3, n4 2)', sub: 'pbft.claim(x=8 1)', tone: 'bad'});
  assert.deepEqual([note({view: 1}), note({stable: {n: 1}})], [unseen, unseen]);
});

test('the silent and the absent leave too few, and liars count as faulty too', () => {
  const limit = more => {
    const found = limits(sceneOf(lens, [IDLE, IDLE, IDLE, IDLE], more));
    return found && [...keysOf(found), found.params, Boolean(found.isStuck)];
  };
  const few = ['pbft.few', {have: 2, of: 4, need: 3}, true];
  assert.deepEqual([limit(), limit(SILENT), limit(lying('n1'))], [null, null, null]);
  assert.deepEqual(limit({down: ['n4']}), ['pbft.without', {have: 3, of: 4, need: 3, nodes: ['n4']}, false]);
  assert.deepEqual([limit({down: ['n4'], ...SILENT}), limit({sides: 'n1 n2|n3 n4'})], [few, few]);
  assert.deepEqual(limit({down: ['n4'], ...lying('n2')}), ['pbft.faulty', {nodes: ['n2', 'n4'], of: 4}, false]);
});

test('the situation follows a request among the honest replicas, and a view until one has entered it', () => {
  const changing = {...IDLE, role: 'changing', view: 1};
  for (const [states, more, told] of [
    [[IDLE, IDLE, IDLE, IDLE], {}, 'steady'],
    [[ORDERED, IDLE, IDLE, IDLE], {}, 'unheard, steady'],
    [[ORDERED, IDLE, IDLE, IDLE], {flying: [['PrePrepare', 'n1', 'n2', FIRST]]}, 'proposed 0, steady'],
    [[PREPARED, ORDERED, IDLE, IDLE], {}, 'proposed 1, steady'],
    [[PREPARED, PREPARED, PREPARED, PREPARED], {}, 'committing 0, proposed 4, steady'],
    [[DONE, PREPARED, ORDERED, IDLE], {}, 'committing 1, proposed 2, steady'],
    [[DONE, DONE, ORDERED, IDLE], {}, 'steady, committing 2, proposed 2'],
    [[DONE, DONE, DONE, IDLE], lying('n4'), 'lying, committing 3, proposed 3'],
    [[IDLE, IDLE, IDLE, IDLE], lying('n3', 'n4'), 'too-many'],
    [[changing, IDLE, IDLE, IDLE], SILENT, 'silent, lying'],
    [[IDLE, IDLE, changing, changing], {}, 'changing 2'],
    [[IDLE, {...changing, role: 'primary'}, changing, changing], {}, 'steady'],
    [[IDLE, IDLE, changing, changing], {down: ['n1', 'n2']}, 'few 2'],
  ]) {
    const found = situation(sceneOf(lens, states, more)).filter(Boolean);
    assert.equal(found.map(({key, params}) => `${key.split('.').at(-1)} ${params.have ?? ''}`.trim()).join(', '), told);
  }
});

test('an answer can be trusted with f liars, and not with one more', () => {
  const ending = (op, more, ...rules) => {
    const scene = sceneOf(lens, [DONE, DONE, DONE, DONE], more);
    return keysOf(
      conclusions.request({request: {}, answer: {data: {op: {op}, result: '1'}}, scene, lens, all: applying(...rules)}),
    ).join();
  };
  assert.equal(ending('put'), 'pbft.executed');
  assert.equal(ending('put', lying('n4')), 'pbft.despite');
  assert.equal(ending('get', lying('n4')), 'pbft.read');
  assert.equal(ending('get', lying('n3', 'n4')), 'pbft.deceivable');
  assert.equal(ending('put', SILENT, ['n2', 'new-view', {view: 1}]), 'pbft.replaced');
});

test('only those that want the latest view count for it, and a liar beside a crash is trouble', () => {
  const changing = view => ({...IDLE, role: 'changing', view});
  const told = (states, more) => situation(sceneOf(lens, states, more)).find(Boolean);
  assert.deepEqual(told([IDLE, changing(1), changing(2), changing(2)]).params, {
    nodes: ['n3', 'n4'],
    view: 2,
    primary: 'n3',
    have: 2,
    need: 3,
  });
  assert.deepEqual(keysOf(told([IDLE, IDLE, IDLE, IDLE], {down: ['n4'], ...lying('n2')})), ['pbft.faulty']);
});
