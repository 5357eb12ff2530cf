/** What a lesson's direction adds to the figure, and takes from it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {directionOf} from '../../static/js/figure/beats.js';
import {layout} from '../../static/js/figure/stage/layout.js';
import {seatClients, strays} from '../../static/js/figure/stage/links.js';
import {lastingLosses, measureOfClient} from '../../static/js/figure/stage/measures.js';
import {clientModel, nodeModel} from '../../static/js/figure/stage/model.js';
import {clearOf} from '../../static/js/figure/stage/tracks.js';
import {asTaught} from '../../static/js/figure/taught.js';
import twoPhases from '../../static/js/lenses/2pc.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {lastOutput} from '../../static/js/lenses/output.js';
import raft from '../../static/js/lenses/raft.js';
import zookeeper from '../../static/js/lenses/zookeeper.js';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
const i18n = {
  t: (key, params) => [key, ...Object.values(params ?? {})].join(' '),
  has: () => false,
  span: us => `${us / 1000} ms`,
};
const selection = {get: () => ({})};
const focusOn = name => ({focus: [['measure', [name]]], since: 0});
const up = (service, state) => ({status: 'up', clock: 1, services: {[service]: {state, timers: {}}}});

test('a client says how long its request has taken, only where a step asks for times', () => {
  const of = (seq, time, why = []) => ({seq, time, why, node: 'c1', service: 'client'});
  const events = [of(1, 10_000, [['issue', {}]]), of(2, 10_000), of(3, 90_000), of(4, 120_000)];
  const viewAt = seq => ({seq, nodes: {c1: up('client', {pending: seq < 3})}});
  const ctx = {i18n, lens: {client: 'client'}, store: {viewAt, range: (from, to) => events.slice(from - 1, to)}};
  const said = (seq, time, direction) => measureOfClient({...ctx, direction}, viewAt(seq), 'c1', time);
  assert.equal(said(2, 40_000, focusOn('times')), 'stage.client.so-far 30 ms');
  assert.equal(said(4, 500_000, focusOn('times')), 'stage.client.took 80 ms');
  assert.equal(said(4, 500_000, focusOn('votes')), '');
});

test('losses last from the beginning of their step', () => {
  const events = ['drop', 'send', 'drop'].map((kind, i) => ({seq: i + 1, kind, service: 'raft'}));
  const ctx = {lens: raft(baseLens('raft', {})), store: {range: (from, to) => events.slice(from - 1, to)}};
  assert.deepEqual(lastingLosses({...ctx, direction: {...focusOn('losses'), since: 1}}, 3), [events[2]]);
  assert.deepEqual(lastingLosses(ctx, 3), []);
});

test('a participant is labelled by the transaction that the board follows', () => {
  const ctx = {lens: twoPhases(baseLens('2pc', {})), i18n, selection};
  const view = {nodes: {n2: up('2pc', {role: 'participant', states: {t1: 'c', t2: 'a'}})}};
  const signs = about => nodeModel(ctx, view, 'n2', 0, {}, [], about).signs.map(({sign}) => sign);
  assert.deepEqual([undefined, {txn: 't1'}, {txn: 't3'}].map(signs), [['undone'], ['done'], []]);
});

test('a client of ZooKeeper is labelled with what it printed last', () => {
  const last = (...lines) =>
    lastOutput(
      lines.map(text => ({text})),
      'c1',
    );
  const typed = command => `[zk: n1(CONNECTED) 3] ${command}`;
  assert.equal(last(typed('get /a'), 'old'), 'get /a → old');
  assert.equal(last(typed('ls /'), '[a, b]'), 'ls / → [a, b]');
  assert.equal(last(typed('get /a'), 'old', typed('set /a 2')), 'set /a 2');
  assert.equal(last(typed('create /a'), 'Node already exists: /a'), 'Node already exists: /a');
  assert.equal(last(typed('stat /a'), 'dataVersion = 2', 'numChildren = 0'), 'dataVersion = 2');
  assert.equal(last('WATCHER::', 'WatchedEvent state:SyncConnected type:NodeDeleted path:/a'), 'NodeDeleted /a');
  assert.equal(last('c1 waits for 100000186001-1-lock-0000000002'), 'waits for #2');
  assert.equal(last('WatchedEvent state:SyncConnected type:None path:null'), '');
});

test('a watch says its kind, unless it is on the data', () => {
  const lens = zookeeper(baseLens('zookeeper', {client: 'zk'}));
  const view = {nodes: {c1: up('zk', {watched: {data: ['/a'], child: ['/b'], exist: ['/c']}})}};
  assert.equal(
    clientModel({lens, i18n, selection}, view, 'c1', 0).watching,
    'stage.client.watches /a, stage.client.watches.child /b, stage.client.watches.exist /c',
  );
});

test('clients sit on their own sides of the partition that a lesson will make', () => {
  const groups = [
    ['n1', 'n2', 'c1'],
    ['n3', 'n4', 'n5', 'c2'],
  ];
  const box = layout(560, 410, FIVE, ['c1', 'c2'], {alone: false});
  const store = {head: 1, range: () => [{seq: 1, kind: 'network'}], viewAt: () => ({network: {groups}})};
  assert.deepEqual(
    [box, seatClients(box, store)].map(one => strays(one, groups).length),
    [2, 0],
  );
});

test('beside a hidden board, labels have two lines, and the ring stays; a low client finds room over itself', () => {
  const [short, tall] = [false, true].map(it => layout(573, 375, FIVE, ['c1', 'c2', 'c3'], {alone: false, tall: it}));
  assert.deepEqual(
    [tall.ring, tall.cy, short.nodes.n1.label.lines, tall.nodes.n1.label.lines],
    [short.ring, short.cy, 1, 2],
  );
  const {label} = short.clients.c3;
  assert.ok(label.right - label.left > 5 * short.type);
});

test('a standing dot makes way for words', () => {
  const dot = {x: 50, y: 0, r: 5, l: {x1: 0, y1: 0, x2: 100, y2: 0, ux: 1, uy: 0}};
  assert.deepEqual(clearOf([], dot), {x: 50, y: 0});
  assert.deepEqual(clearOf([{x: 48, y: 0, w: 20, h: 16}], dot), {x: 66, y: 0});
});

test('what would give an answer away is hidden', () => {
  const step = {start: {seq: 0}, focus: [], hide: ['timers'], concealed: ['board']};
  assert.deepEqual(
    [true, false].map(asks => directionOf(step, step, [], false, asks).hide),
    [['timers', 'board'], ['timers']],
  );
  const lens = {board: () => ({kind: 'logs', rows: [{cells: {1: {look: 'doomed'}}}], remark: {text: 'to be cut'}})};
  const {rows, remark} = asTaught(() => ({hide: ['fates']}))(lens).board();
  assert.deepEqual([rows[0].cells[1].look, remark], ['dashed', undefined]);
  assert.ok(asTaught(() => ({hide: []}))(lens).board().remark);
});
