/** Which log entry a story is about, and what becomes of it. Raft stands for the three protocols with a leader. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {COPYING, RAFT_LOG} from '../../static/js/lenses/raft/log.js';
import {survivalInWords} from '../../static/js/lenses/shared/conclusions/wording.js';
import {survivalOfEntry} from '../../static/js/lenses/shared/leaders/answer.js';
import {entryAtStake, entryFates, fateOf, undecidedEntry} from '../../static/js/lenses/shared/leaders/entries.js';
import {Holdings} from '../../static/js/lenses/shared/leaders/holdings.js';
import {lastCells, logIn, without} from '../../static/js/lenses/shared/leaders/logs.js';
import {logStake} from '../../static/js/lenses/shared/leaders/stake.js';
import {cluster, leader, lens, put, server} from './hand-made-raft.js';
import {applying, keysOf} from './hand-made-traces.js';
import {i18n} from './hand-made.js';

const EMPTY = server();
const HAS = server('1a');
const A = {place: 1, era: 1, op: put('a')};
const COMPACTED = server('', 1, {snapshot: {lastIncludedIndex: 1, lastIncludedTerm: 1}});
const WON = ['n2', 'become-leader', {quorum: ['n2', 'n3']}, 5];

/** A run that has its last scene from time 5 on. */
const runOf = (before, after, ...rules) => ({
  before,
  lens,
  began: 0,
  end: 9,
  sceneAt: time => (time < 5 ? before : after),
  all: applying(...rules),
});

test('an entry is lost once another is committed in its place, or a later term before it', () => {
  const fate = (entry, ...states) => fateOf(RAFT_LOG, cluster(states), entry);
  assert.equal(fate(A, HAS, server('2b')), 'open');
  assert.equal(fate(A, server('1a', 1), COMPACTED), 'kept');
  assert.equal(fate(A, HAS, server('2b', 1)), 'lost');
  assert.equal(fate(A, EMPTY, server('2b', 1)), 'gone');
  assert.equal(fate(A, HAS, COMPACTED), undefined);
  assert.equal(fate({place: 2, era: 1}, server('1a 1b'), server('2c', 1)), 'lost');
  assert.equal(fate({place: 2, era: 1}, server('1a 1b'), server('1a', 1)), 'open');
});

test('the latest write is at stake, unless an open one of another term on other servers competes with it', () => {
  const stake = (...states) => entryAtStake(RAFT_LOG, cluster(states))?.op.value;
  assert.equal(stake(EMPTY), undefined);
  assert.equal(stake(server('1a 1b'), HAS), 'b');
  assert.equal(stake(server('1a 1b'), server('2c')), 'b');
  assert.equal(stake(HAS, server('1a 2c')), 'c');
  assert.equal(stake(HAS, server('2c', 1)), 'c');
});

test('a loss is told once, and a survival only after an election or without an answer', () => {
  const told = (before, after, rules = [], more = {}) =>
    entryFates(RAFT_LOG, runOf(cluster(before), cluster(after, more), ...rules))
      .map(it => `${keysOf(it)} ${it.params.entry}${it.params.isOverwritten ? ' overwritten' : ''}`)
      .join();
  const [kept, other] = [server('1a', 1), server('2b', 1)];
  assert.equal(told([HAS, EMPTY], [HAS, other]), 'entry.lost x=a');
  assert.equal(told([HAS, EMPTY], [other, other]), 'entry.lost x=a overwritten');
  assert.equal(told([server('1a 1c'), other], [other, other]), 'entry.lost x=a overwritten,entry.discarded x=c');
  assert.equal(told([HAS, other], [HAS, other]), '');
  assert.equal(told([HAS, EMPTY], [HAS, server('2a', 1)]), 'entry.resent x=a');
  assert.equal(told([HAS, HAS], [kept, kept]), '');
  assert.equal(told([HAS, HAS], [kept, kept], [WON]), 'entry.kept x=a');
  assert.equal(told([HAS, HAS], [HAS, HAS], [WON]), 'entry.open x=a');
  assert.equal(told([kept, HAS], [kept, kept], [WON]), '');
  assert.equal(told([kept, HAS, HAS], [kept, kept, kept], [WON]), 'entry.kept x=a');
  const waiting = {clients: {c1: {pending: put('a')}}};
  assert.equal(told([HAS, HAS], [kept, kept], [], waiting), 'entry.kept x=a');
  assert.equal(told([kept, HAS], [kept, kept], [], waiting), '');
});

test('without a majority a write stays undecided, and may be decided if a majority has stored it', () => {
  const told = (states, down) =>
    keysOf(undecidedEntry(RAFT_LOG, runOf(cluster(states), cluster(states, {down})))).join();
  assert.equal(told([leader('1a'), EMPTY, EMPTY], ['n2', 'n3']), 'undecided');
  assert.equal(told([leader('1a'), HAS, EMPTY], ['n2', 'n3']), 'undecided.stored');
  assert.equal(told([leader('1a'), HAS, EMPTY], ['n3']), '');
  assert.equal(told([leader('1a', 1), HAS, EMPTY], ['n2', 'n3']), '');
});

const answerTo = (states, more) =>
  survivalOfEntry(COPYING, {before: cluster(states), after: cluster(states, more), faults: [{}], timers: []});
const CRASH = {down: ['n1']};
const RACE = [leader('1a'), HAS, EMPTY, EMPTY, EMPTY];

test('a write survives its leader if every majority that is left is led by a log that has it', () => {
  const copy = (more, dst = 'n2') => ({
    ...CRASH,
    flying: [['AppendEntries', 'n1', dst, {term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: HAS.log}, more]],
  });
  const alone = [leader('1a'), EMPTY, EMPTY];
  for (const [states, more, expected] of [
    [[leader('1a'), HAS, EMPTY], CRASH, 'yes overlap'],
    [alone, CRASH, 'no unseen'],
    [RACE, CRASH, 'either race'],
    [[leader('1a'), HAS, server('2b')], CRASH, 'no beaten'],
    [[leader('1a'), HAS, HAS], {down: ['n3']}, 'yes leader'],
    [[leader('1a'), EMPTY, EMPTY, EMPTY, EMPTY], {down: ['n5']}, 'yes leader leader'],
    [[leader('1a'), HAS, server('1a', 0, {currentTerm: 2})], {}, 'yes overlap'],
    [alone, copy({arrives: 75_100}), 'yes overlap copies'],
    [alone, copy({arrives: 75_101}), 'unknown'],
    [alone, copy({arrives: 200, held: true}), 'no unseen'],
    [[leader('1a'), HAS, EMPTY], {...CRASH, nodes: {n2: {clock: 2}}}, 'unknown'],
    [[leader('1a'), HAS, EMPTY], {down: ['n1', 'n2']}, null],
    [[leader('1a', 1), server('1a', 1), HAS], CRASH, null],
    [[leader('1a', 1), HAS, HAS], {}, null],
  ]) {
    const found = answerTo(states, more);
    assert.equal(found && [found.truth, found.reason, found.assumes].filter(Boolean).join(' '), expected);
  }
  const {nodes, keeping, losing} = answerTo(RACE, CRASH).params;
  assert.deepEqual(
    [nodes, keeping.includes('n2'), keeping.length, losing],
    [['n1', 'n2'], true, 3, ['n3', 'n4', 'n5']],
  );
});

test('the last sentence names the last winner, and calls an ending luck only in a race', () => {
  const words = (states, ending, ...winners) => {
    const scene = cluster(states, CRASH);
    const wins = winners.map(node => ({node, time: 5, data: {quorum: [node]}}));
    const said = survivalInWords(COPYING, answerTo(states, CRASH), runOf(scene, scene), ending, {wins, label: ''});
    return said && `${keysOf(said)} ${said.params.decider}${said.params.isLuck ? ' by luck' : ''}`;
  };
  assert.equal(words(RACE, 'yes', 'n2'), 'answer.race.kept n2 by luck');
  assert.equal(words(RACE, 'no', 'n2', 'n3', 'n4'), 'answer.race.lost n4 by luck');
  assert.equal(words(RACE, 'yes'), null);
  assert.equal(words([leader('1a'), HAS, EMPTY], 'yes', 'n2'), 'answer.overlap n2');
  assert.equal(words([leader('1a'), HAS, EMPTY], 'no', 'n3'), 'answer.race.lost n3');
  assert.equal(words([leader('1a'), HAS, server('2b'), EMPTY, EMPTY], 'no', 'n3'), 'answer.race.beaten n3 by luck');
});

test('tags follow what was asked for, else what was open, else what a running server lacked', () => {
  const stake = (opening, now = opening, named = {}, more = {}) => {
    const moment = Object.assign(cluster(now, more), {i18n});
    const found = logStake(RAFT_LOG, moment, {named, opening: cluster(opening, more).view, earlier: []});
    return (
      found &&
      `${found.entry.op.value}${found.entry.era}: ${Object.entries(found.tags)
        .map(([id, {look}]) => `${id} ${look}`)
        .join(', ')}`
    );
  };
  const [kept, both] = [server('1a', 1), server('1a 1b', 2)];
  assert.equal(stake([kept, kept]), null);
  assert.equal(stake([kept, EMPTY]), 'a1: n1 final');
  assert.equal(stake([kept, EMPTY], undefined, {}, {down: ['n2']}), null);
  assert.equal(stake([kept, EMPTY], undefined, {}, {clients: {c1: {pending: put('z')}}}), null);
  assert.equal(stake([HAS, EMPTY], [server('1a 1b'), HAS]), 'b1: n1 stored');
  assert.equal(stake([HAS, EMPTY], [kept, HAS]), 'a1: n1 final, n2 stored');
  assert.equal(stake([HAS, HAS], [kept, COMPACTED]), 'a1: n1 final, n2 final');
  assert.equal(stake([HAS, EMPTY], [HAS, server('2a')]), 'a2: n2 stored');
  assert.equal(stake([both, both], undefined, {op: put('a')}), 'a1: n1 final, n2 final');
  assert.equal(stake([HAS, server('2b')], undefined, {place: 1}), 'a1: n1 stored');
});

test('a crashed server’s longer log does not say where the next entry goes', () => {
  const kind = {log: RAFT_LOG, entry: ({index, era}) => ({identity: `${index} ${era}`})};
  const logs = more => new Holdings(cluster([server('1a 1b 1c'), server('1a 2d'), COMPACTED], more), kind);
  const highest = more => logs(more).highest;
  assert.deepEqual(
    [{}, CRASH, {nodes: {n1: {status: 'paused'}}}, {down: ['n1', 'n2', 'n3']}].map(highest),
    [3, 2, 3, 3],
  );
  assert.deepEqual(
    logs()
      .column(2)
      .map(it => [it.op.value, it.isCopyOf({place: 2, era: 2})]),
    [
      ['b', false],
      ['d', true],
    ],
  );
  assert.deepEqual(
    [logs().isCompacted('n3', 1), logs().isCompacted('n3', 2), logs().isCompacted('n1', 1)],
    [true, false, false],
  );
  assert.deepEqual(
    ['3 1', '2 2', '1 1', '3 2'].map(identity => logs().find({identity})),
    [3, 2, 1, 0],
  );
});

test('an entry is the same in another term, but not in another place', () => {
  const scene = cluster([server('1a 1b 1c'), server('2a 2c'), EMPTY]);
  assert.deepEqual(
    without(logIn(scene, 'n1'), logIn(scene, 'n2')).map(it => it.column),
    ['2', '3'],
  );
  assert.deepEqual(lastCells(scene, ['n2', 'n1', 'n2', 'n3']), [
    ['n2', '2'],
    ['n1', '3'],
  ]);
});

test('a leader that alone has a write is relied on only if no timer runs out within an election’s time', () => {
  const reason = due => {
    const scene = cluster([leader('1a'), EMPTY, EMPTY, EMPTY, EMPTY]);
    scene.view.nodes.n2.services.raft.timers.election = [0, due];
    return survivalOfEntry(COPYING, {before: scene, after: scene, faults: [{}], timers: []}).reason;
  };
  assert.deepEqual([75_099, 75_100].map(reason), ['race', 'leader']);
});
