/** A band, a rim, a fallen crown and the note “restarted” end with their facts. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import {majorityOf} from '../../static/js/figure/ring/shot-majority.js';
import {serverOf} from '../../static/js/figure/ring/shot-servers.js';
import multiPaxos from '../../static/js/lenses/multi-paxos.js';
import paxos from '../../static/js/lenses/paxos.js';
import raft from '../../static/js/lenses/raft.js';
import zab from '../../static/js/lenses/zab.js';
import {NO_PLOT, i18n, lensOf, textOf, viewOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const sceneOf = (lens, states, told, more) => ({
  ...{lens, i18n, time: 100, players: {}, timingOut: [], names: {}},
  view: viewOf(lens, states, more),
  position: {...NO_PLOT, subject: [], cells: [], told},
});
/** A sentence in which n1 counts itself, and n2 from the time `at` on. */
const counts = (label, {at = 100, ...more} = {}) => ({
  slots: {label: `beat.slots.${label}`, node: 'n1', need: 2, names: Object.entries({n1: 0, n2: at}), ...more},
});
const toldOf = narrations => narrations.map(narration => ({narration}));
const bandOf = (lens, states, narrations, more) =>
  majorityOf(sceneOf(lens, states, toldOf(narrations), more))?.words.replace(/^band\.|\(.*/g, '');

const follower = (currentTerm = 2, log = [{term: 2}]) => ({role: 'follower', currentTerm, log, commitIndex: 0});
const leader = (term = 2, votes = ['n1', 'n2']) => ({...follower(term), role: 'leader', votes});
const LED = [leader(), follower(), follower()];
const [VOTES, COPIES] = [counts('votes'), counts('copies', {entry: {place: 1, era: 2}})];
const ENDING = {band: {label: 'beat.slots.votes', node: 'n1', members: ['n1', 'n2']}};

test('in Raft, a band ends with its leader’s term, or with its entry', () => {
  const compacted = {...follower(2, []), snapshot: {lastIncludedIndex: 4, lastIncludedTerm: 2}};
  for (const [name, words, states, narrations, more] of [
    ['elected', 'votes', LED, [VOTES, {}]],
    ['a vote is on its way', undefined, LED, [counts('votes', {at: 101})]],
    ['the leader has crashed', undefined, LED, [VOTES], {down: ['n1']}],
    ['a voter has crashed', 'votes', LED, [VOTES], {down: ['n2']}],
    ['the leader has stepped down', undefined, LED.with(0, follower()), [VOTES, {}]],
    ['a voter is in a later term', undefined, LED.with(1, follower(3)), [VOTES, {}]],
    ['an outsider is in a later term', 'votes', LED.with(2, follower(3)), [VOTES, {}]],
    ['others have elected it again', undefined, LED.with(0, leader(5, ['n1', 'n3'])), [ENDING]],
    ['another election is counted', undefined, LED, [VOTES, counts('votes', {node: 'n3', at: 101})]],
    ['copies are on their way', 'votes', LED, [VOTES, counts('copies', {at: 101})]],
    ['stored', 'copies', LED, [VOTES, COPIES, {}]],
    ['stored on a crashed leader’s disk', 'copies', LED, [COPIES], {down: ['n1']}],
    ['stored in a snapshot', 'copies', LED.with(1, compacted), [COPIES]],
    ['overwritten', undefined, LED.with(1, follower(2, [{term: 1}])), [VOTES, COPIES]],
    ['an earlier episode of a claim', undefined, LED, [VOTES, {event: 1}]],
    ['a transaction’s votes', undefined, LED, [counts('yes')]],
    ['left', 'majority', LED, [counts('majority')]],
    ['left, a sentence ago', undefined, LED, [counts('majority'), {}]],
    ['left, and then crashed', undefined, LED, [counts('majority')], {down: ['n2']}],
    ['the larger side', 'side', LED, [], {sides: 'n1|n2 n3'}],
    ['too few on that side', undefined, LED, [], {sides: 'n1|n2 n3', down: ['n3']}],
  ])
    assert.equal(bandOf(RAFT, states, narrations, more), words, name);
});

test('in Paxos and Multi-Paxos, a higher ballot ends a promise, and another value an acceptance', () => {
  const [one, two] = [1, 2].map(round => ({round, node: `n${round}`}));
  const op = serial => ({client: 'c1', serial});
  const single = (ballot, value) => ({promised: ballot, accepted: {ballot, value}});
  const multi = (ballot, value) => ({promised: ballot, accepted: {1: {ballot, value}}, log: [], chosen: {}});
  for (const [lens, acceptor, [value, other]] of [
    [lensOf('paxos', paxos), single, ['blue', 'red']],
    [lensOf('multi-paxos', multiPaxos), multi, [op(1), op(2)]],
  ]) {
    const proposer = {...acceptor(one, value), ballot: one, promises: {n1: null, n2: null}};
    const told = [counts('promises'), counts('acceptances', {entry: {place: 1, op: value}})];
    const bands = second => told.map(it => bandOf(lens, [proposer, second, acceptor(one, value)], [it]));
    assert.deepEqual(bands(acceptor(one, value)), ['promises', 'acceptances']);
    assert.deepEqual(bands(acceptor(two, value)), [undefined, 'acceptances']);
    assert.deepEqual(bands(acceptor(two, other)), [undefined, undefined]);
  }
});

test('in ZAB, a server that looks again follows nobody', () => {
  const server = (role, vote) => ({role, vote: {leader: vote}, leaderAcks: ['n1', 'n2']});
  const bands = second =>
    ['votes', 'synced'].map(it => bandOf(lensOf('zab', zab), [server('leading', 'n1'), second, {}], [counts(it)]));
  assert.deepEqual(bands(server('following', 'n1')), ['votes', 'synced']);
  assert.deepEqual(bands(server('looking', 'n1')), ['votes', undefined]);
  assert.deepEqual(bands(server('looking', 'n2')), [undefined, undefined]);
});

const first = (states, told, more) => serverOf(sceneOf(RAFT, states, told, more), 'n1', {role: [], cells: []});

test('a leader’s rim agrees with its band, and otherwise shows its latest count', () => {
  const waiting = counts('copies', {at: 101});
  for (const [states, narrations, votes] of [
    [LED, [], undefined],
    [LED, [waiting], 1],
    [LED, [VOTES, waiting], 2],
    [LED, [counts('copies', {node: 'n2'})], undefined],
    [LED, [counts('majority')], undefined],
    [LED.with(0, follower()), [COPIES], undefined],
  ])
    assert.equal(first(states, toldOf(narrations)).shelf.votes, votes, JSON.stringify(narrations));
});

const after = (...views) => views.map(before => ({narration: {}, before}));
const crashedAt = since => ({nodes: {n1: {status: 'crashed', since}}});

test('a crown falls only from a server that led when it crashed', () => {
  const [led, deposed] = [LED, LED.with(0, follower())].map(states => viewOf(RAFT, states));
  const down = since => viewOf(RAFT, LED, crashedAt(since));
  const hasCrown = (told, term = 2) => first(LED.with(0, follower(term)), told, crashedAt(50)).hasFallenCrown;
  assert.equal(hasCrown(after(led, down(50))), true);
  assert.equal(hasCrown(after(led, deposed)), false);
  assert.equal(hasCrown(after(led), 3), false);
  assert.equal(hasCrown(after(led, down(10))), false);
});

test('a server is “restarted” until it is elected', () => {
  const line = own => textOf(first(LED.with(0, own), after(viewOf(RAFT, LED, crashedAt(1)))).shelf.role);
  assert.deepEqual([follower(), leader()].map(line), ['status.restarted', '']);
});
