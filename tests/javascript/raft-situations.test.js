/** What Raft's lens says is going on, and how it explains a confirmed write. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {doLogsConflict, limits, situation, votersOf} from '../../static/js/lenses/raft/situations.js';
import {committedKey, impliesMajority} from '../../static/js/lenses/shared/leaders/situations.js';
import {cluster, leader, put, server} from './hand-made-raft.js';
import {keysOf} from './hand-made-traces.js';

const EMPTY = server();
const LED = [leader(), EMPTY, EMPTY];
const standing = (currentTerm, role = 'candidate') => server('', 0, {role, currentTerm, votes: ['n3']});
const compacted = (lastIncludedIndex, more) =>
  server('', lastIncludedIndex, {snapshot: {lastIncludedIndex, lastIncludedTerm: 1}, ...more});
const voting = (voters, oldVoters) => ({configuration: {voters, oldVoters}});

function first(states, more) {
  const {key, params} = situation(cluster(states, more)).find(Boolean);
  return [...keysOf({key}), params.node, params.have, params.count].filter(it => it !== undefined).join(' ');
}

test('trouble with a majority comes first', () => {
  const two = [leader(), leader('', 0, {currentTerm: 2}), EMPTY];
  for (const [states, more, told] of [
    [LED, {}, 'raft.steady'],
    [LED, {down: ['n3']}, 'leader.without 2'],
    [LED, {down: ['n3'], network: {rules: ['hold every * n2 -> n1']}}, 'leader.remains 2'],
    [LED, {down: ['n2', 'n3']}, 'leader.alone 1'],
    [LED, {sides: 'n1|n2 n3'}, 'leader.left 1'],
    [LED, {down: ['n1', 'n2']}, 'majority.crashed 1'],
    [LED, {down: ['n1'], sides: 'n1 n2|n3'}, 'majority.cut 1'],
    [LED, {down: ['n1', 'n2'], clients: {c1: {pending: put('a')}}}, 'majority.crashed.waits 1'],
    [LED, {down: ['n1']}, 'raft.nobody'],
    [LED.with(1, {...EMPTY, leaderId: 'n1'}), {down: ['n1']}, 'raft.leader-gone'],
    [two, {sides: 'n1 n3|n2'}, 'leaders.meet'],
    [two, {sides: 'n1|n2 n3'}, 'leaders.two'],
    [two, {sides: 'n1|n2|n3'}, 'leaders.powerless'],
    [two.with(0, leader('', 0, voting(['n1']))), {}, 'raft.two-memberships'],
  ])
    assert.equal(first(states, more), told);
});

test('a candidate is told with its votes, and as a challenge only with a later term and a majority in reach', () => {
  for (const [states, more, told] of [
    [[EMPTY, EMPTY, standing(2)], {}, 'raft.election n3 1'],
    [[standing(2), EMPTY, {...standing(2), votes: ['n2', 'n3']}], {}, 'raft.rivals n3 2'],
    [[EMPTY, EMPTY, standing(1, 'pre-candidate')], {}, 'raft.pre-vote n3 1'],
    [LED.with(2, standing(1)), {}, 'raft.beaten n3'],
    [LED.with(2, standing(2)), {down: ['n2']}, 'raft.challenge n3'],
    [LED.with(2, standing(1, 'pre-candidate')), {}, 'raft.asks n3'],
    [LED.with(2, standing(2)), {sides: 'n1 n2|n3'}, 'raft.outsider n3 1'],
  ])
    assert.equal(first(states, more), told);
});

test('the oldest open entry of the leader’s term is counted, and a follower lags from two entries on', () => {
  const full = server('1a 1b 1c');
  for (const [states, told] of [
    [[leader('1a 1b'), server('1a'), EMPTY], 'raft.writing 2'],
    [[leader('1a 2b'), server('1a 1c'), server('1a')], 'raft.writing 1'],
    [[leader('1a', 0, {currentTerm: 2}), EMPTY, EMPTY], 'raft.older'],
    [[leader('1a 1b 1c', 3), full, server('1a 1b')], 'raft.steady'],
    [[leader('1a 1b 1c', 3), full, server('1a')], 'raft.lagging n3 2'],
    [[leader('1a 1b 1c', 3), server('1a'), EMPTY], 'raft.lagging n3 3'],
    [[compacted(3, {role: 'leader'}), full, server('1a')], 'raft.snapshot n3 2'],
    [[{...compacted(1), ...leader('1b 1c', 3)}, full, server('1a')], 'raft.lagging n3 2'],
  ])
    assert.equal(first(states), told);
  const conflicts = [server('1a'), server('2a'), server('1a 2b 2c'), compacted(2)].map(s =>
    doLogsConflict(server('1a 1b'), s),
  );
  assert.deepEqual(conflicts, [false, true, true, false]);
});

test('the leader says who votes, else the newest log, and no limit is claimed while they differ', () => {
  const states = [leader('1a', 0, voting(['n1'])), server('1a 1b', 0, voting(['n2'])), server('2c', 0, voting(['n3']))];
  assert.deepEqual(
    [[], ['n1'], ['n1', 'n3']].map(down => votersOf(cluster(states, {down}))),
    [['n1'], ['n3'], ['n2']],
  );
  const apart = all => keysOf(limits(cluster(all, {sides: 'n1|n2|n3'})));
  const same = [server('1a'), server('1a'), server('1a')];
  assert.deepEqual([apart(same), apart(same.with(2, states[2]))], [['majority.cut'], []]);
});

test('a confirmed write is explained by its term, and by what has become of its leader', () => {
  const key = (own, more) => committedKey(cluster([own, EMPTY, EMPTY], more), 'n1', put('b'));
  assert.equal(key(leader('1a 2b'), {down: ['n3']}), 'committed');
  assert.equal(key(leader('1b 2a')), 'committed.earlier');
  assert.equal(key(leader('1b'), {down: ['n1']}), 'committed.sent');
  assert.equal(key(leader('1b'), {down: ['n2', 'n3']}), 'committed.in-time');
  const implies = (op, described) => impliesMajority({op}, {described});
  assert.deepEqual(
    [
      implies('put', {}),
      implies('get', {}),
      implies('put', {mutant: 'bug'}),
      implies('put', {options: {acknowledge: 'leader'}}),
    ],
    [true, false, false, false],
  );
});
