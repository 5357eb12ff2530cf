/** The first and the last sentence of a story where a leader needs a majority, and those that all protocols share. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {stuck, whatWorks} from '../../static/js/lenses/conclusions/saying.js';
import {conclusions} from '../../static/js/lenses/raft/conclusions.js';
import {ofNetwork, ofSilence} from '../../static/js/lenses/shared/conclusions/network.js';
import {allVote, isPlain} from '../../static/js/lenses/shared/conclusions/plain.js';
import {absent, cutOffClients} from '../../static/js/lenses/situations/telling.js';
import {cluster, leader, lens, put, server} from './hand-made-raft.js';
import {applying, keysOf, plainLens, sceneOf} from './hand-made-traces.js';

const following = (leaderId, currentTerm) => server('', 0, {leaderId, currentTerm});
const leading = (leaderId, currentTerm, more) => leader('', 0, {leaderId, currentTerm, ...more});
const LED = [leading('n1', 1), following('n1', 1), following('n1', 1)];
const SUCCEEDED = [LED[0], leading('n2', 2), following('n2', 2)];
const APART = {sides: 'n1|n2 n3'};
const cutting = links => ({network: {cut: links.split(', ').map(link => link.split(' '))}});
const DEAF = cutting('n2 n1, n3 n1');
const ruled = (...rules) => ({network: {rules}});

const experiment = (before, scene, more) => ({
  before,
  scene,
  lens,
  faults: [],
  asks: [],
  mishaps: [],
  restarted: [],
  elapsed: 0,
  all: applying(),
  ...more,
});

test('a fault is concluded once it is settled who leads', () => {
  const [old, , third] = LED;
  for (const [was, states, is, expected] of [
    [{}, LED, {down: ['n1']}, ''],
    [{}, LED, {down: ['n3']}, 'still-leads'],
    [{}, LED, {down: ['n2', 'n3']}, 'majority.down'],
    [{}, LED, {sides: 'n1|n2|n3'}, 'majority.cut'],
    [{}, LED, {down: ['n1', 'n2', 'n3']}, 'none'],
    [{}, [old, following('', 2), third], {down: ['n3']}, ''],
    [{}, [leading('n1', 2), following('n1', 2), third], {down: ['n3']}, 'elected.raft'],
    [{}, SUCCEEDED, {down: ['n1']}, 'elected.raft'],
    [{}, SUCCEEDED, APART, 'elected.raft,elected.two'],
    [{}, SUCCEEDED.with(0, following('', 1)), APART, 'elected.raft,elected.cut-off'],
    [{}, SUCCEEDED, DEAF, 'elected.raft,deaf'],
    [{down: ['n3']}, LED, {}, 'rejoined'],
    [{down: ['n3']}, LED.with(2, following('', 1)), {}, ''],
    [{down: ['n3']}, LED.with(0, leader('1a', 1)), {}, ''],
    [{down: ['n3']}, LED.with(2, server('1a', 0, {leaderId: 'n1'})), {}, 'rejoined.surplus'],
    [{down: ['n2', 'n3']}, LED, {down: ['n3']}, 'rejoined,elected.majority-back'],
  ]) {
    const keys = keysOf(conclusions.fault(experiment(cluster(LED, was), cluster(states, is))));
    assert.equal(keys.join(), expected, JSON.stringify([was, is]));
  }
});

test('a story waits for a follower that no longer hears its leader and can still reach a majority', () => {
  const before = cluster(LED);
  before.view.nodes.n3.services.raft.timers.election = [0, 200_000];
  const ends = (more, elapsed) => conclusions.fault(experiment(before, cluster(LED, more), {elapsed})) !== null;
  const link = cutting('n1 n3, n3 n1');
  assert.deepEqual([ends(link, 549_999), ends(link, 550_000), ends({sides: 'n1 n2|n3'}, 0)], [false, true, true]);
  const timeout = elapsed => conclusions.order(experiment(before, before, {isTimeout: true, elapsed})) !== null;
  assert.deepEqual([149_999, 150_000].map(timeout), [false, true]);
});

test('a story opens with the leader only if that is gone or cut off, and others can elect', () => {
  const opening = (kind, node, more) =>
    keysOf(conclusions.question(experiment(cluster(LED), cluster(LED, more), {faults: [{kind, node}]}))).join();
  assert.equal(opening('crash', 'n1', {down: ['n1']}), 'ask.leader');
  assert.equal(opening('crash', 'n2', {down: ['n2']}), '');
  assert.equal(opening('network', '', APART), 'ask.cut-off');
  for (const more of [{sides: 'n1 n2|n3'}, {sides: 'n1|n2|n3'}, DEAF]) assert.equal(opening('network', '', more), '');
});

test('a request is stopped by the lack of a majority, or by an old leader that had none before either', () => {
  const obstacle = (states, server, was, is = was) => {
    const asked = {request: {client: 'c1', op: put('a')}, asks: [{node: 'c1', why: [['issue', {server}]]}]};
    return keysOf(conclusions.obstacle(experiment(cluster(states, was), cluster(states, is), asked))).join();
  };
  assert.equal(obstacle(LED, 'n1', {down: ['n3']}), '');
  assert.equal(obstacle(LED, 'n1', {down: ['n2', 'n3']}), 'no-answer,majority.down');
  assert.equal(obstacle(SUCCEEDED, 'n1', APART), 'old-leader.leads');
  assert.equal(obstacle(SUCCEEDED, 'n1', {}, APART), '');
  assert.equal(obstacle(SUCCEEDED, 'n1', APART, {...APART, clients: {c1: {pending: put('a'), server: 'n2'}}}), '');
  assert.equal(obstacle(SUCCEEDED, 'n2', APART), '');
  assert.equal(obstacle(SUCCEEDED, 'n1', DEAF), 'deaf.asked');
  const impasse = (states, more) => keysOf(conclusions.impasse({scene: cluster(states, more), lens})).join();
  assert.deepEqual(
    [impasse(LED), impasse(LED, DEAF), impasse(LED, APART), impasse(LED.with(2, server()), DEAF)],
    ['', 'deaf.leads', 'no-leader', 'no-leader'],
  );
});

const ANY = plainLens('raft');
const four = more => sceneOf(ANY, [{}, {}, {}, {}], more);

test('a cut is called by its shape', () => {
  for (const [more, key, params = {}] of [
    [{}, 'heal'],
    [{sides: 'n1 n2 n4|n3'}, 'cut.side', {nodes: ['n3']}],
    [{sides: 'n1 n2|n3|n4'}, 'cut'],
    [cutting('n1 n2, n2 n1'), 'cut.link', {src: 'n1', dst: 'n2'}],
    [DEAF, 'cut.one-way', {src: ['n2', 'n3'], dst: ['n1']}],
    [cutting('n1 n2, n3 n4'), 'cut.some'],
    [cutting('n1 n2, n3 n4, n4 n3'), 'cut.some'],
    [cutting('n1 n2, n2 n1, n3 n4, n4 n3'), 'cut.some'],
  ])
    assert.deepEqual(ofNetwork(four(more)), {key: `conclusion.ask.${key}`, params, next: ''});
  const [none, one, two] = [[], ['n1'], ['n1', 'n2']].map(unheard => ({unheard}));
  const said = [ofSilence(none, one), ofSilence(two, one), ofSilence(one, one)];
  assert.deepEqual(
    said.map(it => it && `${keysOf(it)} ${it.params.nodes}`),
    ['ask.unheard n1', 'ask.heard n2', null],
  );
});

test('sides can be reasoned about only with crashes, clean cuts and silenced servers', () => {
  const slow = us => ({network: {slow: [['n1', 'n2', us]]}});
  const sound = [
    {},
    {down: ['n1']},
    {sides: 'n1|n2 n3 n4'},
    slow(50),
    ruled('drop every * n1 -> * on raft'),
    ruled('known'),
  ];
  const odd = [{status: 'paused'}, {byzantine: 'silent'}, {clock: 0.5}].map(n1 => ({nodes: {n1}}));
  const unsound = [
    ...odd,
    slow(51),
    cutting('n1 n2, n1 n3, n1 n4'),
    cutting('n1 n2, n2 n1'),
    {network: {manual: true}},
    ruled('drop every * n1 -> * on zab'),
  ];
  for (const more of [...sound, ...unsound])
    assert.equal(isPlain(four(more), ['known'], 50), sound.includes(more), JSON.stringify(more));
  const votes = (options, state = {}) => allVote(sceneOf(plainLens('raft', options), [state]));
  assert.deepEqual(
    [
      votes({}),
      votes({acknowledge: 'leader'}),
      votes({removeDeadAfter: 1}),
      votes({}, {configuration: {oldVoters: ['n1']}}),
    ],
    [true, false, false, false],
  );
});

test('what works is said of the largest group in which all hear each other', () => {
  assert.deepEqual(
    [{down: ['n2']}, {sides: 'n1|n2 n3 n4'}, DEAF].map(more => absent(four(more))),
    [['n2'], ['n1'], ['n1']],
  );
  const works = more => keysOf(whatWorks({scene: four(more), faults: []})).join();
  const rules = ['raft', 'zab'].map(service => ruled(`hold every Ack n1 -> n2 on ${service}`));
  assert.deepEqual([{}, {down: ['n1']}, {down: four().members}, ...rules].map(works), [
    'whole',
    'absent',
    'none',
    'rules',
    'whole',
  ]);
  const scene = four({clients: {c1: {}, c2: {}}, ...cutting('n1 c1')});
  const unserved = need => cutOffClients(scene, ['n1', 'n2'], need);
  assert.deepEqual([unserved(1), unserved(2).unserved], [null, ['c1']]);
  scene.lens = {...ANY, limits: () => unserved(2)};
  assert.deepEqual(
    ['c1', 'c2'].map(client => keysOf(stuck({scene, request: {client}}))),
    [['no-answer', 'unserved'], []],
  );
});
