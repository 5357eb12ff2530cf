/** Whose settings hold in the quorum store when a client has given a key its own, and how far a request has come. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {READER, RIVAL, WRITER} from '../../static/js/core/roles.js';
import {focused, isLateRule, isPreparation, latestPolicy, settingsOf} from '../../static/js/lenses/quorum/policies.js';
import {requestsOf, shownKey} from '../../static/js/lenses/quorum/requests.js';
import {plainLens, sceneOf} from './hand-made-traces.js';

const OPTIONS = {n: 3, w: 2, r: 3};
const lens = plainLens('quorum', OPTIONS);
const POLICY = {key: 'tip', n: 2, sloppy: true};
const LATE = 'hold every Fetched n1 -> n2 on quorum';
const SERVER = {store: {tip: [{n: 2}], tax: [{n: 5}], x: [{}], y: [{}]}, hints: [{key: 'tip'}, {key: 'x'}]};

/** c1 has a policy and has asked at time 5. c2 has none, and asks at this time. */
const asked = (at, own) =>
  sceneOf(lens, [SERVER], {
    clients: {
      c1: {
        policy: POLICY,
        w: 1,
        route: 'n1',
        answers: [
          {key: 'tax', asked: 1, policy: {n: 5}},
          {key: 'tip', asked: 5, policy: {n: 1}},
        ],
        ...own,
      },
      c2: {route: 'n1', pending: {command: {key: 'x'}, at}},
    },
    network: {rules: [LATE, 'drop every * n1 -> n2']},
    flying: [
      ['Fetched', 'n1', 'n2', {}, {held: true}],
      ['Fetched', 'n1', 'n3'],
      ['StoreRequest', 'n1', 'n2', {}, {held: true}],
    ],
  });

test('a request only prepares if it gives a starting value, or is a writer’s read', () => {
  const put = (client, value, level) => isPreparation({client, op: 'put', value, level, policy: {n: 3}});
  assert.deepEqual(
    [put(WRITER, '0', 1), put(WRITER, '7', 3), put(WRITER, '7', 2), put(WRITER, '42', 3), put('c1', '0', 3)],
    [true, true, false, false, false],
  );
  assert.deepEqual(
    [WRITER, RIVAL, READER, 'c1'].map(client => isPreparation({client, op: 'get'})),
    [true, true, false, false],
  );
});

test('a late replica is made by holding its writes or its answers, on one link of the store', () => {
  const rules = [
    LATE,
    LATE.replace('Fetched', 'StoreRequest'),
    LATE.replace('hold', 'drop'),
    LATE.replace('n2', '*'),
    LATE.replace('quorum', 'raft'),
  ];
  assert.deepEqual(rules.map(isLateRule), [true, true, false, false, false]);
});

test('the client that has asked last decides, and W and R are at most its N', () => {
  const policy = (...given) => latestPolicy(asked(...given).view, lens);
  assert.deepEqual(policy(4), {...POLICY, w: 1, r: 2});
  assert.deepEqual(policy(4, {w: 0, r: 1}), {...POLICY, w: 2, r: 1});
  assert.equal(policy(6), undefined);
  assert.equal(policy(4, {pending: {command: {key: 'y'}, at: 7}}), undefined);
  assert.deepEqual(
    ['tip', 'tax', 'x', 'y'].map(key => settingsOf(asked(6), key)),
    [{...OPTIONS, ...POLICY}, {...OPTIONS, n: 5}, OPTIONS, OPTIONS],
  );
});

test('the scene in focus has one policy with its key and its clients, or all that has none', () => {
  const read = scene => ({
    routes: scene.clients.map(id => `${id} ${scene.view.nodes[id].services[lens.client].state.route}`),
    keys: Object.keys(scene.state('n1').store),
    hints: scene.state('n1').hints,
    rules: scene.view.network.rules.length,
    flying: scene.flying.map(m => `${m.type} ${m.dst}`),
    n: scene.lens.described.options.n,
  });
  const flying = ['Fetched n3', 'StoreRequest n2'];
  assert.deepEqual(read(focused(asked(4))), {
    routes: ['c1 any'],
    keys: ['tip'],
    hints: [{key: 'tip'}],
    rules: 1,
    flying,
    n: 2,
  });
  assert.deepEqual(read(focused(asked(6))), {
    routes: ['c2 n1'],
    keys: ['x', 'y'],
    hints: [{key: 'x'}],
    rules: 2,
    flying,
    n: 3,
  });
  const plain = asked(6, {policy: undefined});
  assert.equal(focused(plain), plain);
});

test('a request under way has those that its coordinator has heard, or that its reply names', () => {
  const reply = (fields, dst = 'c1') => [['QuorumReply', 'n1', dst, {serial: 2, ...fields}]];
  const ALL = ['n1', 'n2', 'n3'];
  for (const [op, work, flying, expected] of [
    ['put', {command: {client: 'c1', serial: 1}, quorum: ALL}, [], 'ask, 2, , 0'],
    ['put', {command: {client: 'c2', serial: 2}, quorum: ALL}, reply({status: 'ok'}, 'c2'), 'ask, 2, , 0'],
    ['put', {quorum: ['n3']}, [], 'collect, 2, n3, 0'],
    ['put', {quorum: ALL, answered: true}, [], 'reply, 2, n1,n2, 0'],
    ['put', {quorum: ALL, answered: true}, reply({status: 'failed'}), 'collect, 2, , 0 refused'],
    ['get', {answers: {n2: []}, quorum: []}, [], 'collect, 3, n2, 0'],
    ['get', {answers: {n2: [], n3: []}, quorum: ['n1'], phase: 'write-back'}, [], 'write-back, 3, n2,n3, 1'],
    ['get', {answers: {n2: [], n3: []}, quorum: ['n2'], answered: true}, [], 'reply, 3, n2, 0'],
    ['get', {}, reply({status: 'ok', quorum: ['n3']}), 'reply, 3, n3, 0'],
  ]) {
    const command = {client: 'c1', serial: 2, op, key: 'y'};
    const clients = {c1: {pending: {command, server: 'n1', at: 9}}, c2: {answers: [{asked: 3, key: 'z'}]}};
    const scene = sceneOf(lens, [{working: {1: {command, ...work}}}], {clients, flying});
    const [, {phase, level, quorum, copies, isRefused}] = requestsOf(scene);
    assert.deepEqual(
      [`${[phase, level, quorum, copies].join(', ')}${isRefused ? ' refused' : ''}`, shownKey(scene)],
      [expected, 'y'],
    );
  }
});
