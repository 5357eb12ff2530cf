/** A band, a rim, a fallen crown, a cross and the note “restarted” end with their facts. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import {messageOf} from '../../static/js/core/reduce.js';
import {timingOf, tripsOf} from '../../static/js/figure/ring/flights-chosen.js';
import {isOfHealedCut, withoutCrossedArrows} from '../../static/js/figure/ring/flights-crosses.js';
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

test('a band of followers takes in a server that has joined since', () => {
  const server = role => ({role, phase: 'broadcast', vote: {leader: 'n1'}, leaderAcks: ['n1', 'n2']});
  const states = ['leading', 'following', 'following'].map(server);
  const {members} = majorityOf(sceneOf(lensOf('zab', zab), states, toldOf([counts('synced')])));
  assert.deepEqual(members, ['n1', 'n2', 'n3']);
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
  assert.equal(serverOf(sceneOf(RAFT, LED, toldOf([VOTES])), 'n1', {role: [], cells: [], votes: 3}).shelf.votes, 2);
});

const after = (...views) => views.map(before => ({narration: {}, before}));
const crashedAt = since => ({nodes: {n1: {status: 'crashed', since}}});

test('a crown falls only from a server that led when it crashed in this story', () => {
  const [led, deposed] = [LED, LED.with(0, follower())].map(states => viewOf(RAFT, states));
  const hasCrown = (opening, beforeCrash) => {
    const events = [10, 50, 50].map((time, i) => ({kind: 'crash', node: 'n1', time, seq: i + 1}));
    const trace = {range: () => (beforeCrash ? events : []), viewAt: seq => (seq === 1 ? beforeCrash : null)};
    const scene = {...sceneOf(RAFT, LED, after(opening), crashedAt(50)), trace};
    return serverOf(scene, 'n1', {role: [], cells: []}).hasFallenCrown;
  };
  assert.equal(hasCrown(deposed, led), true);
  assert.equal(hasCrown(led, deposed), false);
  assert.equal(hasCrown(viewOf(RAFT, LED, crashedAt(50))), false);
});

test('a server is “restarted” until it is elected', () => {
  const line = own => textOf(first(LED.with(0, own), after(viewOf(RAFT, LED, crashedAt(1)))).shelf.role);
  assert.deepEqual([follower(), leader()].map(line), ['status.restarted', '']);
});

test('a cross and an arrow never share a route', () => {
  const flight = (id, link, more) => ({id, m: {src: link[0], dst: link[1]}, ...more});
  const arrow = (id, link) => flight(id, link, {state: 'arrived', hasWake: true});
  const cross = (id, link, isTold) => flight(id, link, {state: 'lost', isDoomed: true, hasWake: isTold});
  for (const [name, flights, worded, kept] of [
    ['sent again', [cross(1, 'ab', true), arrow(2, 'ab')], 0, [2]],
    ['lost afterwards', [arrow(1, 'ab'), cross(2, 'ab')], 0, [2]],
    ['the arrow has the words', [arrow(1, 'ab'), cross(2, 'ab')], 1, [1]],
    ['the cross has the words', [cross(1, 'ab', true), arrow(2, 'ab')], 1, [1]],
    ['a lost reply', [arrow(1, 'ab'), cross(2, 'ba')], 0, [1]],
    ['another link', [arrow(1, 'ab'), cross(2, 'ac')], 0, [1, 2]],
  ]) {
    const drawn = withoutCrossedArrows(flights, worded);
    assert.deepEqual(
      drawn.map(it => it.hasWake && it.id),
      kept,
      name,
    );
  }
});

test('a cross ends with its sentence, or when its message gets through, and a crashed bystander gets none', () => {
  const event = (kind, seq, time, node, body) => ({kind, seq, time, node, body, service: 'raft', why: []});
  const send = (seq, time) => event('send', seq, time, 'n1', ['n2', 'RequestVote', {}, time + 10]);
  const end = (kind, seq, time) => event(kind, seq, time, 'n2', [seq - 1]);
  const lost = [send(1, 10), end('drop', 2, 20)];
  const crossesIn = (events, from, then) => {
    const view = viewOf(RAFT, LED);
    const narration = {from, to: 100, params: {}, subject: []};
    const beat = {start: 0, narrations: {raft: narration}, segments: []};
    const player = {beat, index: 0, restsAt: 100, state: {beats: [beat], index: 0}, pace: () => 'read'};
    const store = {
      ...{oldest: 1, seqAt: () => 0, viewAt: () => ({...viewOf(RAFT, LED, then), messages: {1: messageOf(events[0])}})},
      ...{event: seq => events[seq - 1], range: (first, last) => events.slice(first - 1, last)},
    };
    const ctx = {lens: RAFT, store, playhead: {directed: true, player}, narrator: {narrationOf: () => narration}};
    const shown = {view, time: 100, seq: events.length};
    return tripsOf(ctx, shown, timingOf(ctx, shown)).trips.length;
  };
  assert.equal(crossesIn(lost, 20), 1);
  assert.equal(crossesIn(lost, 21), 0);
  assert.equal(crossesIn([...lost, send(3, 30), end('deliver', 4, 40)], 20), 0);
  assert.equal(crossesIn(lost, 20, {down: ['n2']}), 0);
});

test('a cross ends with the cut that has caused it, unless the sentence is about its message', () => {
  const [cut, whole] = [[['n1', 'n2']], []].map(links => ({network: {cut: links}}));
  const ends = (sent, now, role = 'other') => {
    const trip = {m: {id: 1, src: 'n1', dst: 'n2'}, end: {kind: 'drop', seq: 2}, role};
    return isOfHealedCut(trip, {viewAt: seq => (seq === 1 ? sent : now)}, now);
  };
  assert.deepEqual(
    [ends(cut, whole), ends(cut, cut), ends(whole, whole), ends(cut, whole, 'told')],
    [true, false, false, false],
  );
});
