/** The keys of the questions about leaders, Paxos and transactions, on both sides of each majority. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import twoPhase from '../../static/js/lenses/2pc.js';
import {outcome, prediction as ofCommit} from '../../static/js/lenses/atomic-commit/predictions.js';
import paxos from '../../static/js/lenses/paxos.js';
import {prediction as ofPaxos} from '../../static/js/lenses/paxos/predictions.js';
import raft from '../../static/js/lenses/raft.js';
import {prediction as ofRaft} from '../../static/js/lenses/raft/predictions.js';
import {circumstancesOf} from '../../static/js/lenses/shared/predictions/circumstances.js';
import {survival} from '../../static/js/lenses/shared/predictions/survival.js';
import zab from '../../static/js/lenses/zab.js';
import {prediction as ofZooKeeper} from '../../static/js/lenses/zookeeper/predictions.js';
import {keyOf, lensOf, momentOf} from './hand-made.js';

/** A whole cluster to which `more` happens. */
const experiment = (lens, states, more, rest) => ({
  before: momentOf(lens, states),
  scene: momentOf(lens, states, more),
  faults: [{kind: 'crash'}],
  asks: [],
  ...rest,
});
const ASKS = {asks: [{}], faults: []};

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const follower = (...terms) => ({role: 'follower', leaderId: 'n1', currentTerm: 2, log: terms.map(term => ({term}))});
const LEADER = {...follower(1), role: 'leader'};
const FIVE = [LEADER, ...Array(4).fill(follower(1))];

test('a leader stays while it is on the side of a majority, and nothing is asked where timing decides', () => {
  for (const [more, key] of [
    [{down: ['n4', 'n5']}, 'leader: same-leader, same-leader'],
    [{down: ['n3', 'n4', 'n5']}, 'leader: no-leader, minority'],
    [{down: ['n1', 'n2']}, 'leader: new-leader, new-leader'],
    [{sides: 'n1 n2|n3 n4 n5'}, 'leader: new-leader, new-leader'],
    [{sides: 'n1 n2|n3 n4 n5', down: ['n5']}, 'leader: no-leader, minority'],
    [{network: {cut: [['n1', 'n2']]}}, null],
    [{network: {manual: true}}, null],
    [{nodes: {n2: {status: 'paused'}}}, null],
    [{nodes: {n2: {clock: 2}}}, null],
    [{nodes: {n2: {trap: true}}}, null],
  ])
    assert.equal(keyOf(ofRaft(experiment(RAFT, FIVE, more))), key, JSON.stringify(more));
  assert.equal(keyOf(ofRaft(experiment(RAFT, FIVE, {}, {faults: [{kind: 'restart'}]}))), 'majority: yes, majority');
  const unsettled = FIVE.with(1, {...follower(1), leaderId: 'n3'});
  assert.equal(keyOf(ofRaft(experiment(RAFT, unsettled, {down: ['n5']}))), 'majority: yes, majority');
  assert.equal(
    keyOf(ofRaft(experiment(RAFT, FIVE.slice(0, 4), {sides: 'n1 n2|n3 n4'}))),
    'leader: no-leader, minority',
  );
});

test('the oldest log can win an election only if a majority has none that is newer', () => {
  const key = (logs, flying) =>
    keyOf(ofRaft(experiment(RAFT, [LEADER, ...logs.map(it => follower(...it))], {down: ['n1'], flying})));
  const [yes, no, other] = [
    'electable: yes, electable.yes',
    'electable: no, electable.no',
    'leader: new-leader, new-leader',
  ];
  assert.equal(key([[1, 1], [1], [1], [1]]), yes);
  assert.equal(key([[1, 1], [1, 1], [1], [1]]), no);
  assert.equal(key([[2], [1, 1], [1, 1], [1, 1]]), yes);
  assert.equal(key([[1, 1], [1]], [['AppendEntries', 'n1', 'n3', {entries: []}]]), no);
  assert.equal(key([[1, 1], [1]], [['AppendEntries', 'n1', 'n3', {entries: [{}]}]]), other);
  assert.equal(key([[1, 1], [1]], [['RequestVote', 'n1', 'n3']]), other);
});

test('a leader confirms a write only with a majority, and a client of a follower needs any majority', () => {
  for (const [server, more, key, op = 'put'] of [
    ['n1', {down: ['n4', 'n5']}, 'confirms: yes, confirms.yes'],
    ['n1', {down: ['n3', 'n4', 'n5']}, 'confirms: no, confirms.no'],
    ['n1', {sides: 'n1 n2|n3 n4 n5'}, 'confirms: no, confirms.no'],
    ['n1', {sides: 'n1 n2 n3|n4 n5'}, 'write: yes, write.yes'],
    ['n2', {sides: 'n1 n2|n3 n4 n5'}, 'write: yes, write.yes'],
    ['n2', {down: ['n3', 'n4', 'n5']}, 'write: no, minority'],
    ['n1', {}, null, 'get'],
  ]) {
    const flying = [['ClientRequest', 'c1', server, {command: {serial: 1}}]];
    const asked = experiment(RAFT, FIVE, {...more, flying}, {...ASKS, request: {serial: 1, op: {op}}});
    assert.equal(keyOf(ofRaft(asked)), key, JSON.stringify([server, more]));
  }
});

test('ZooKeeper’s observers count for nothing, and nothing is asked of a client or a healthy ensemble', () => {
  const states = ['leading', 'following', 'following', 'following', 'following'].map(role => ({
    role,
    phase: 'broadcast',
    leaderId: 'n1',
  }));
  const key = (options, down, rest) =>
    keyOf(ofZooKeeper(experiment(lensOf('zab', zab, {options}), states, {down}, rest)));
  const observers = ['n4', 'n5'];
  assert.equal(key({observers}, ['n3', 'n4', 'n5']), 'leader: same-leader, same-leader.voters');
  assert.equal(key({observers}, ['n2', 'n3']), 'leader: no-leader, minority.voters');
  assert.equal(key({}, [], {faults: [{kind: 'crash', node: 'c1'}]}), null);
  assert.equal(key({}, ['n4', 'n5'], ASKS), null);
  assert.equal(key({}, ['n1'], ASKS), 'majority: yes, majority');
  assert.equal(key({}, ['n3', 'n4', 'n5'], ASKS), 'majority: no, minority');
});

test('a question names who has restarted, who is down, and the smaller side', () => {
  const facts = (more, before) =>
    circumstancesOf({...experiment(RAFT, FIVE, more), before: momentOf(RAFT, FIVE, before)}, {params: {of: 5}});
  assert.deepEqual(facts({}), [{key: 'up', params: {of: 5}}]);
  assert.deepEqual(facts({down: ['n2'], sides: 'n1 n2 n3|n4 n5'}, {down: ['n1', 'n2']}), [
    {key: 'restarted', params: {nodes: ['n1']}},
    {key: 'down', params: {nodes: ['n2'], of: 5}},
    {key: 'parted', params: {nodes: ['n4', 'n5']}},
  ]);
  assert.deepEqual(facts({network: {cut: [['n3', 'n1']]}}), [{key: 'cut', params: {links: ['n1–n3']}}]);
});

const PAXOS = lensOf('paxos', paxos);
const IDLE = {phase: 'idle', promised: {round: 0, node: ''}, accepted: null};
const holder = (value, round = 1) => ({
  ...IDLE,
  promised: {round, node: 'n1'},
  accepted: {ballot: {round, node: 'n1'}, value},
});
const wanting = wanted => ({...IDLE, phase: 'prepare', wanted});

test('a proposal gets the chosen value, its own if it is alone, and none without a majority', () => {
  for (const [states, more, key] of [
    [[wanting('navy'), IDLE, IDLE], {down: ['n3']}, 'value: first, free'],
    [[wanting('navy'), IDLE, IDLE], {down: ['n2', 'n3']}, 'value: no-value, minority'],
    [[wanting('navy'), IDLE, IDLE], {sides: 'n1|n2 n3'}, null],
    [[wanting('navy'), wanting('blue'), IDLE], {}, 'value: either, either'],
    [[wanting('navy'), wanting('blue'), wanting('purple')], {}, null],
    [[wanting('navy'), holder('blue'), holder('blue')], {}, 'value: first, chosen'],
    [[wanting('blue'), holder('navy'), holder('navy')], {}, 'value: second, chosen'],
    [[wanting('navy'), {...IDLE, learned: 'blue'}, IDLE], {}, 'value: first, chosen'],
    [[wanting('navy'), holder('blue'), holder('blue', 2)], {}, null],
    [[wanting('navy'), holder('blue'), IDLE], {}, null],
    [[wanting('navy'), IDLE, IDLE], {flying: [['Accept', 'n1', 'n2']]}, null],
  ])
    assert.equal(keyOf(ofPaxos(experiment(PAXOS, states, more, ASKS))), key, JSON.stringify([states, more]));
});

test('after a fault, a value must be adopted only if every majority that is left reports it as the highest', () => {
  for (const [states, more, key] of [
    [[holder('blue'), holder('blue'), IDLE], {down: ['n1']}, 'replaced: no, chosen'],
    [[holder('blue'), IDLE, IDLE], {down: ['n3']}, 'adopts: yes, adopts.yes'],
    [[holder('blue'), IDLE, IDLE], {}, 'adopts: no, adopts.none'],
    [[holder('blue', 2), holder('navy'), IDLE], {down: ['n1']}, 'adopts: no, adopts.other'],
    [[holder('blue'), IDLE, IDLE], {down: ['n2', 'n3']}, 'proposal: no, minority'],
    [[wanting('navy'), IDLE, IDLE], {down: ['n3']}, 'wins: yes, wins.yes'],
    [[wanting('navy'), IDLE, IDLE], {sides: 'n1|n2 n3'}, 'wins: no, wins.no'],
    [[wanting('navy'), IDLE, IDLE], {down: ['n1']}, 'proposal: yes, orphan'],
    [[wanting('navy'), wanting('blue'), IDLE], {down: ['n3']}, 'proposal: yes, majority'],
  ])
    assert.equal(keyOf(ofPaxos(experiment(PAXOS, states, more))), key, JSON.stringify([states, more]));
});

const node = (state, more) => ({log: [], states: state ? {t1: state} : {}, ...more});
const DOUBTER = node('w', {inDoubt: ['t1']});
const commitLens = options => lensOf('2pc', twoPhase, {options});

test('a transfer needs every node, and one in doubt needs somebody who knows', () => {
  for (const [states, more, key, cooperative] of [
    [[node(), node(), node()], {}, 'commits: yes, commits.yes'],
    [[node(), node(), node()], {down: ['n3']}, 'commits: no, commits.no'],
    [[node(), node(), node()], {sides: 'n1 n2|n3'}, 'commits: no, commits.no'],
    [[node(), node('', {refusing: true}), node()], {}, null],
    [[node('w'), node(), node()], {down: ['n3']}, null],
    [[node(), node(), node()], {down: ['n3'], nodes: {n2: {trap: true}}}, null],
    [[node(), node(), node()], {down: ['n3'], network: {manual: true}}, null],
    [[node('c'), DOUBTER, node('c')], {}, 'learns: yes, learns.coordinator'],
    [[node('c'), DOUBTER, DOUBTER], {sides: 'n1 n2|n3'}, 'learns: no, learns.no'],
    [[node('c'), DOUBTER, node('c')], {down: ['n1']}, 'learns: no, learns.no'],
    [[node('c'), DOUBTER, node('c')], {down: ['n1']}, 'consults: yes, learns.peer', true],
    [[node('w'), DOUBTER, node()], {down: ['n1']}, 'consults: yes, learns.unvoted', true],
    [[node('c'), DOUBTER, DOUBTER], {down: ['n1']}, 'consults: no, consults.no', true],
    [[node('c'), DOUBTER, DOUBTER], {down: ['n1'], flying: [['Commit', 'n1', 'n2']]}, 'commits: no, commits.no'],
  ])
    assert.equal(
      keyOf(ofCommit(experiment(commitLens({cooperative}), states, more))),
      key,
      JSON.stringify([states, more]),
    );
});

test('the question about a transfer’s outcome says how far it has come, and only 3PC can split', () => {
  const ask = (options, progress, down) => {
    const scene = momentOf(commitLens(options), [node(), node(), node()], {down});
    return outcome({params: {}, progress: {txn: 't1', counted: [], refusing: [], ...progress}}, {scene});
  };
  const facts = (...args) => ask(...args).circumstances.map(({key, params}) => `${key} ${Object.values(params)}`);
  const voted = {stage: 'w', states: {n2: 'w', n3: 'w'}};
  assert.deepEqual(facts({}, {...voted, counted: ['n2']}), ['yes n2,n3', 'uncounted n3']);
  assert.deepEqual(facts({}, {...voted, counted: ['n2', 'n3']}), ['yes n2,n3', 'counted ']);
  assert.deepEqual(facts({}, voted, ['n1']), ['yes n2,n3']);
  assert.deepEqual(facts({}, {stage: 'p', states: {n2: 'p', n3: 'w'}}), ['unprepared n3']);
  assert.deepEqual(
    ['c', 'a'].map(stage => facts({}, {stage, states: {n2: stage, n3: stage}})),
    [['logged.commit n1'], ['logged.abort n1']],
  );
  assert.deepEqual(
    [{}, {termination: 'course'}].map(it => ask(it, voted).choices.join()),
    ['commit,abort,blocked', 'commit,abort,blocked,split'],
  );
});

test('the question whether a write survives has all three choices, and names the timing that it assumes', () => {
  const racing = [
    ['Accept', 'n1', 'n2'],
    ['Prepare', 'n3', 'n2'],
  ];
  for (const [answer, params, flying, said] of [
    [{truth: 'yes', reason: 'majority'}, {}, [], 'yes any entry'],
    [{reason: 'open', assumes: 'leader'}, {node: 'n1', newer: ['n2']}, [], 'either leader entry,newer,led'],
    [{truth: 'no', reason: 'replaced'}, {node: 'n1', newer: ['n2']}, [], 'no any stale'],
    [
      {truth: 'yes', reason: 'winner', assumes: 'leader'},
      {node: 'n1', value: 'blue'},
      [],
      'yes proposer reaches,first',
    ],
    [{truth: 'no', reason: 'unsent', assumes: 'copies'}, {value: 'blue'}, racing.slice(1), 'no copies unaccepted'],
    [{reason: 'open', assumes: 'copies'}, {node: 'n1', value: 'blue'}, racing, 'either any reaches,proposed'],
  ]) {
    const {
      truth,
      choices,
      circumstances,
      params: {timing},
    } = survival({...answer, params: {newer: [], ...params}}, momentOf(PAXOS, [IDLE], {flying}));
    assert.equal(`${truth} ${timing.phrase.split('.')[2]} ${circumstances.map(it => it.key)}`, said);
    assert.deepEqual(choices, ['yes', 'no', 'either']);
  }
});
