/** When a comparison gets a fresh cluster, and which presses it repeats there. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {compareAfresh} from '../../static/js/room/actions/compare.js';
import {lastPresses} from '../../static/js/room/actions/last-presses.js';
import {changed} from './changed.js';

const server = () => ({status: 'up', services: {}});
const viewOf = changes => {
  const services = {'raft-client': {state: {serial: 2}}, 'zab-client': {state: {serial: 2}}};
  const nodes = {n1: server(), n2: server(), c1: {client: true, status: 'up', services}};
  return changed({nodes, network: {cut: [], groups: [], rules: []}}, changes);
};
const CRASHED = {'nodes.n1.status': 'crashed'};

test("a comparison starts over if it would be unfair, but never deletes one's own data", async () => {
  const joined = since => ({'nodes.k1': {joined: true, since, services: {'raft-client': {state: {serial: 5}}}}});
  const alone = {'store.isPrivate': true, 'store.branches': [{forkTime: 0}, {private: true, forkTime: 100}]};
  for (const [inView, inRoom, startsOver] of [
    [{}, {}, false],
    [CRASHED, {}, true],
    [{'nodes.c1.services.zab-client.state.serial': 3}, {}, true],
    [joined(0), {}, false],
    [CRASHED, {'actions.enabled': () => 'actions.why.offline'}, false],
    [CRASHED, {'lenses.names': ['zookeeper']}, true],
    [{...CRASHED, 'nodes.c1.services.zookeeper-client.state.connection': 1}, {'lenses.names': ['zookeeper']}, false],
    [{...CRASHED, ...joined(100)}, {}, true],
    [{...CRASHED, ...joined(100)}, alone, false],
    [{...CRASHED, ...joined(99)}, alone, true],
  ]) {
    const ran = [];
    const showing = {names: ['raft'], picture: 'logs', showPair: names => (showing.names = names), fetchLenses() {}};
    const ctx = {
      showing,
      playhead: {activity: {inTurn: work => work(), during: work => work()}},
      actions: {enabled: () => true, runNow: (...args) => ran.push(args)},
      lenses: {names: [], of: name => ({client: `${name}-client`, invitations: {}})},
      store: {branches: [], viewAt: () => viewOf(inView)},
    };
    await compareAfresh(changed(ctx, inRoom), ['raft', 'zab']);
    assert.deepEqual(ran, startsOver ? [['branch.startOver', {names: ['raft'], picture: 'logs'}]] : []);
    assert.deepEqual(showing.names, ['raft', 'zab']);
  }
});

const [write, cut] = [{name: 'write'}, {name: 'cut'}];
const LENSES = ['raft', 'zab'].map(service => ({
  service,
  invitations: {areInterchangeable: true, ask: write, calm: [write, cut]},
}));
const SENDS = [
  ['n1', 'n2'],
  ['n1', 'c1'],
  ['n2', 'n1'],
  ['n1', 'n2'],
].map(([node, dst], i) => sendOf(i + 1, node, dst));
const pressed = (name, more) => ({
  seq: 0,
  time: 0,
  tab: ['raft'],
  id: '',
  marks: [{kind: 'press', target: name}],
  origin: {settled: 50},
  ...more,
});
const byHand = (text, time = 50) => ({
  seq: 4,
  time,
  tab: ['raft'],
  id: '',
  marks: [{kind: 'command', commands: [text]}],
});

function sendOf(seq, node, dst) {
  return {seq, kind: 'send', service: 'raft', node, body: [dst]};
}

test('the last button is repeated with the faults that met it, and a request with the fault before it', async () => {
  for (const [actions, changes, expected] of [
    [[pressed('cut'), pressed('write')], {}, ['write']],
    [[pressed('cut'), pressed('still')], {}, ['cut', 'write']],
    [[pressed('cut'), pressed('still'), pressed('still')], {}, ['cut', 'write']],
    [[pressed('cut'), pressed('write', {tab: ['paxos']})], {}, ['cut']],
    [[pressed('cut'), pressed('write', {left: 'b1'})], {}, []],
    [[pressed('write'), byHand('restart n1', 10)], {}, ['write']],
    [[pressed('write'), byHand('crash n1', 49)], {}, ['write, crash n1, n1 2']],
    [[pressed('write'), byHand('cut n1 n2', 49)], {}, ['write, cut n1 n2, 3']],
    [[pressed('write'), byHand('crash n1')], {}, ['crash n1']],
    [[pressed('cut'), byHand('pause n2')], CRASHED, ['cut', 'pause n2']],
    [[byHand('drop #3')], {}, ['drop * n2 -> n1 on raft if any, drop * n2 -> n1 on zab if any']],
  ]) {
    const history = {range: (from, to) => SENDS.slice(from - 1, to)};
    const store = {actions, history, ensureRange() {}, event: seq => SENDS[seq - 1], viewAt: () => viewOf(changes)};
    const words = ({invitation, faults, moment}) =>
      [invitation?.name, ...faults, moment && `${moment.sender} ${moment.count}`.trim()].filter(Boolean).join(', ');
    assert.deepEqual((await lastPresses(store, LENSES)).map(words), expected);
  }
});
