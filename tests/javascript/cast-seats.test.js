/** Who sits where in a run with partitions. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {seatingFor, seatingOf} from '../../static/js/figure/ring/cast-seats.js';

const ORDER = {servers: ['n1', 'n2', 'n3', 'n4', 'n5'], clients: ['c1', 'c2']};
const groupsOf = text => (text ? text.split(' | ').map(side => side.split(' ')) : []);
const spelled = ({servers, clients}) => [...servers, ...clients].join(' ');
const seated = (layout, planned, made) => spelled(seatingFor(ORDER, planned.map(groupsOf), made.map(groupsOf))[layout]);

test('servers keep their seats wherever a wall can pass between them', () => {
  for (const [layout, partition, expected] of [
    ['corners', 'n1 n5 | n2 n3 n4', 'n1 n2 n3 n4 n5 c1 c2'],
    ['corners', 'n3 n4 | n1 n2 n5 c1 c2', 'n1 n2 n3 n4 n5 c1 c2'],
    ['corners', 'n1 n2 c1 c2 | n3 n4 n5', 'n1 n2 n3 n4 n5 c1 c2'],
    ['corners', 'n1 n2 c1 | n3 n4 n5 c2', 'n1 n2 n3 n4 n5 c2 c1'],
    ['corners', 'n1 n2 n3 n4 n5 c1 | c2', 'n1 n2 n3 n4 n5 c1 c2'],
    ['corners', 'n1 n3 n5 | n2 n3 n4', 'n1 n2 n3 n4 n5 c1 c2'],
    ['corners', 'n1 n3 | n2 n4 n5', 'n1 n3 n2 n4 n5 c1 c2'],
    ['stacked', 'n1 n2 c1 | n3 n4 n5 c2', 'n1 n2 n3 n4 n5 c1 c2'],
    ['stacked', 'n1 n2 c2 | n3 n4 n5 c1', 'n1 n2 n3 n4 n5 c2 c1'],
    ['rows', 'n1 n2 c2 | n3 n4 n5 c1', 'n1 n2 n3 n4 n5 c1 c2'],
    ['rows', 'n1 n5 | n2 n3 n4', 'n1 n5 n2 n3 n4 c1 c2'],
  ])
    assert.equal(seated(layout, [], [partition]), expected, `${layout}: ${partition}`);
});

test('servers that had to regroup stay so when the partition heals', () => {
  assert.equal(seated('corners', [], ['n1 n3 | n2 n4 n5', '']), 'n1 n3 n2 n4 n5 c1 c2');
});

test('a prepared run has one order, before, between and after its partitions', () => {
  const planned = ['n1 n4 c1 | n2 n3 n5 c2', '', 'n1 n4 n5 | n2 n3', ''];
  for (const layout of ['corners', 'stacked', 'rows']) {
    const orders = [0, 1, 2, 3, 4].map(count => seated(layout, planned, planned.slice(0, count)));
    assert.equal(new Set(orders).size, 1, `${layout}: ${orders}`);
  }
});

test('the partitions to come are known from a class’s step, a script, or a recording', () => {
  const groups = groupsOf('n1 n3 | n2 n4');
  const nodes = Object.fromEntries(['n1', 'n2', 'n3', 'n4'].map(id => [id, {services: {raft: {}}}]));
  const viewWith = (seq, them) => ({seq, nodes, network: {groups: them}});
  const order = (store, direction) => {
    const ctx = {direction, store: {range: () => [], ...store}};
    return seatingOf(ctx, {lens: {service: 'raft'}, view: viewWith(1, [])}, []).corners.servers.join(' ');
  };
  assert.equal(order({}), 'n1 n2 n3 n4');
  for (const known of [
    order({}, {partitions: [groups]}),
    order({room: {config: {script: [{}, {do: ['crash n1', 'partition n1 n3 | n2 n4']}]}}}),
    order({isRecording: true, head: 9, viewAt: seq => viewWith(seq, groups)}),
  ])
    assert.equal(known, 'n1 n3 n2 n4');
});
