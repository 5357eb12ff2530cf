/** Where the large buttons stand during faults, and which client and server their requests take. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {
  crashLeader,
  cut,
  invitation,
  invitations,
  write,
  writeToOldLeader,
} from '../../static/js/lenses/invitations.js';
import {policyOf} from '../../static/js/room/actions/detour.js';
import {
  isDormant,
  toRunningServer,
  waitsInVain,
  withoutLongWait,
} from '../../static/js/room/actions/patient-clients.js';
import {NEEDS_REPAIR, rowOf} from '../../static/js/room/actions/places.js';
import {changed} from './changed.js';

globalThis.document = {body: {dataset: {}}};

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const own = (name, worksDuringFaults) => invitation(name, '', () => [name], {worksDuringFaults});

/** n1 leads, unless it is down. */
function nowOf({crashed = [], paused = [], ...more} = {}) {
  const up = SERVERS.filter(id => ![...crashed, ...paused].includes(id));
  const leader = up.includes('n1') ? 'n1' : '';
  const none = {starts: [], slow: [], liars: [], clients: {}, state: () => ({})};
  return {
    ...none,
    members: SERVERS,
    up,
    crashable: up,
    crashed,
    paused,
    leader,
    client: 'c1',
    number: 7,
    on: '',
    ...more,
  };
}

test("a fault's button becomes its repair, and the others keep their places", () => {
  const usual = [write, cut, crashLeader];
  const [hindered, full] = [
    [...usual, own('race')],
    [...usual, own('read', true)],
  ];
  for (const [calm, faults, expected] of [
    [[...full, own('fifth')], {}, 'write cut crash-leader read'],
    [usual, {leader: ''}, 'write cut crash-one'],
    [usual, {crashed: ['n5']}, 'still cut restart crash-more'],
    [usual, {crashed: ['n5', 'n4']}, 'still cut restart-all crash-more'],
    [usual, {isCut: true}, 'still heal crash-leader'],
    [usual, {isCut: true, cutOff: 'n1'}, 'still heal crash-leader old-leader'],
    [usual, {isCut: true, crashed: ['n5']}, 'still heal restart crash-more'],
    [usual, {paused: ['n5']}, 'still cut crash-leader resume'],
    [hindered, {isCut: true}, 'still heal crash-leader (race)'],
    [hindered, {paused: ['n5']}, 'still cut crash-leader resume'],
    [full, {paused: ['n5']}, 'still cut resume read'],
    [full, {isCut: true, cutOff: 'n1'}, 'still heal crash-leader old-leader'],
    [[write, own('cut-half'), own('crash-a'), own('crash-b')], {isCut: true}, 'still heal (crash-a) crash-one'],
    [[write, own('cut-half'), crashLeader], {paused: ['n5']}, 'still cut crash-leader resume'],
    [[write, cut, own('a', true), own('b', true)], {crashed: ['n5']}, 'still cut a b'],
    [
      [write, cut, own('a', true), own('b', true)],
      {crashed: ['n5'], members: ['n1', 'n5'], up: ['n1']},
      'still cut a restart',
    ],
    [usual, {slow: ['n2']}, 'quicken'],
  ]) {
    const now = nowOf(faults);
    const row = rowOf({...invitations(calm), oldLeader: writeToOldLeader, slowed: [own('quicken')]}, now);
    const names = row.map(({name, run}) => (run(now) === NEEDS_REPAIR ? `(${name})` : name));
    assert.equal(names.join(' '), expected, JSON.stringify(faults));
  }
});

const LENS = {
  service: 'raft',
  client: 'side',
  standing: state => state.role,
  era: () => 1,
  majority: size => Math.floor(size / 2) + 1,
  described: {operations: {get: {}}},
  invitations: {...invitations([write, cut, crashLeader]), oldLeader: writeToOldLeader},
};
const client = (state = {}, timers = {}) => ({client: true, status: 'up', services: {side: {state, timers}}});
/** It has asked at 0.6 s, and it is now 1 s. */
const waiting = (retriesAt = 5_000_001) => client({pending: {key: 'k'}}, {retry: [600_000, retriesAt]});

function viewOf(clients, changes) {
  const server = id => [id, {status: 'up', services: {raft: {state: {role: id === 'n1' ? 'leads' : 'follows'}}}}];
  const nodes = {...Object.fromEntries(SERVERS.map(server)), ...clients};
  return changed({time: 1_000_000, nodes, messages: {}, network: {cut: [], groups: [], rules: []}}, changes);
}

test('a client waits in vain if its retry is over 4 s away and nothing of its own is in flight', () => {
  const flying = more => ({'messages.7': {service: 'raft', src: 'n1', dst: 'c1', ...more}});
  for (const [c1, changes, leastUs, expected] of [
    [waiting(), {}, 400_000, [true, true]],
    [waiting(), {}, 400_001, [true, false]],
    [waiting(5_000_000), {}, 0, [false, false]],
    [client({}, {retry: [0, 9e9]}), {}, 0, [false, false]],
    [client({pending: {}}, {timeout: [0, 9e9]}), {}, 0, [true, false]],
    [waiting(), {'nodes.c1.status': 'paused'}, 0, [true, false]],
    [waiting(), flying(), 0, [true, false]],
    [waiting(), flying({service: 'side', src: 'c1', dst: 'n1'}), 0, [true, false]],
    [waiting(), flying({held: true}), 0, [true, true]],
    [waiting(), flying({service: 'zab'}), 0, [true, true]],
    [waiting(), flying({dst: 'n2'}), 0, [true, true]],
  ]) {
    const view = viewOf({c1}, changes);
    assert.deepEqual([isDormant(view, LENS, 'c1'), waitsInVain(view, LENS, 'c1', leastUs)], expected);
  }
});

test("a request goes to the leader, or else to a running server, if its client's own one is of no use", () => {
  const ask = 'request c1 put x 7';
  for (const [server, crashed, cuts, end] of [
    ['n2', [], [], ''],
    ['n2', ['n2'], [], ' at n1'],
    ['', ['n1'], [], ' at n2'],
    ['n3', ['n1'], [], ''],
    ['n2', [], [['c1', 'n2']], ' at n1'],
    ['n2', [], [['n2', 'n1']], ' at n1'],
    ['n1', [], [['n1', 'c1']], ' at n2'],
  ]) {
    const view = viewOf({c1: client({server})}, {'network.cut': cuts});
    assert.equal(toRunningServer(ask, nowOf({view, crashed}), LENS), ask + end);
  }
  const now = nowOf({view: viewOf({c1: client(), c2: waiting()}), crashed: ['n1'], on: ' on raft'});
  for (const [text, expected] of [
    [`${ask} on raft`, [`${ask} at n2 on raft`]],
    [`${ask} at n1 on raft`],
    [`${ask} on zab`],
    ['request c2 get x on raft', ['timeout c2 retry on side', 'request c2 get x on raft']],
    ['pause c2 on raft'],
  ])
    assert.deepEqual(withoutLongWait(text, now, LENS), expected ?? [text]);
});

const ctxOf = changes =>
  changed({store: {services: {}}, showing: {}, playhead: {activity: {isWaiting: true}}}, changes);
const TRY_IT = {story: {}, 'showing.ofLesson': true};
const PATIENT = {'store.services.side.options.patient': ['c1']};

test('while a client waits, another one asks; no more than three patient ones join', () => {
  const apart = {'network.groups': [['n1'], ['n2']]};
  for (const [place, clients, changes, expected] of [
    [{}, {c1: waiting(), c2: client()}, {}, 'c1'],
    [TRY_IT, {c1: waiting(), c2: client()}, {}, 'c2'],
    [TRY_IT, {c1: waiting(), c2: waiting()}, {}, 'c1'],
    [TRY_IT, {c1: waiting(2e6), c2: client()}, {}, 'c1'],
    [TRY_IT, {c1: waiting(2e6), c2: client()}, apart, 'c2'],
    [TRY_IT, {}, {}, 'c1'],
    [PATIENT, {Ann: client(), c1: waiting(), c2: client()}, {}, 'c2'],
    [PATIENT, {c1: waiting()}, {}, 'c2'],
    [PATIENT, {c1: waiting()}, {time: 999_999, 'nodes.c1.services.side.state.server': 'n1'}, 'c1'],
    [PATIENT, {c1: waiting(), c9: waiting()}, {}, 'c10'],
    [PATIENT, {c1: waiting(), c2: waiting(), c3: waiting()}, {}, 'c1'],
    [PATIENT, {Ann: client()}, {}, ''],
  ]) {
    const chosen = policyOf(ctxOf(place), [LENS]).clientOf(Object.keys(clients), viewOf(clients, changes), [LENS]);
    assert.equal(chosen, expected, JSON.stringify([place, Object.keys(clients), changes]));
  }
});

test('a new client joins before its request, and only the tab that asks', () => {
  const now = nowOf({view: viewOf({c1: waiting()}), client: 'c2', on: ' on raft'});
  const ask = 'request c2 get x on raft';
  const sent = (place, texts) => policyOf(ctxOf(place), [LENS]).commandsOf(texts, now, LENS);
  assert.deepEqual(sent(PATIENT, [ask]), ['join c2 on raft', ask]);
  assert.deepEqual(sent({...PATIENT, 'showing.pair': true}, [ask]), ['join c2', ask]);
  assert.deepEqual(sent(TRY_IT, ['join c2', ask]), ['join c2', ask]);
  assert.deepEqual(sent(TRY_IT, ['crash n1']), ['crash n1']);
});

test("a lesson's room reads the key in use, and at an old leader by a free client on its side", () => {
  const commands = (clients, more, cuts = []) => {
    const states = Object.fromEntries(Object.entries(clients).map(([id, it]) => [id, it.services.side.state]));
    const now = nowOf({view: viewOf(clients, {'network.cut': cuts}), clients: states, ...more});
    return policyOf(ctxOf(TRY_IT), [LENS])
      .invitationsOf(LENS, now)
      .calm.slice(2)
      .flatMap(it => it.run(now));
  };
  const answered = client({answers: [{key: 'a'}, {key: 'b'}]});
  assert.deepEqual(commands({c1: client()}), ['crash n1', 'request c1 get x']);
  assert.deepEqual(commands({c0: waiting(), c1: answered}), ['crash n1', 'request c1 get b']);
  assert.deepEqual(commands({c1: waiting(), c2: answered}, {cutOff: 'n1'}), [
    'request c2 get b at n1',
    'request c1 get k',
  ]);
  assert.deepEqual(commands({c1: answered}, {cutOff: 'n1'}, [['c1', 'n1']]), [
    'join c2',
    'request c2 get b at n1',
    'request c1 get b',
  ]);
});
