/** What a frame of the ring says of servers, clients and majorities, to the eye and to a screen reader. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import './document.js';
import {castOf} from '../../static/js/figure/ring/cast.js';
import {shotOf} from '../../static/js/figure/ring/shot.js';
import {cellInWords, serverOf, timeLeft} from '../../static/js/figure/ring/shot-servers.js';
import {shotInWords} from '../../static/js/figure/ring/shot-words.js';
import {unwalledCuts} from '../../static/js/figure/ring/walls.js';
import raft from '../../static/js/lenses/raft.js';
import {NO_PLOT, i18n, lensOf, textOf, viewOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const state = role => ({role, currentTerm: 2, log: []});
const THREE = ['leader', 'follower', 'follower'].map(state);
const withCast = scene => ({...scene, cast: castOf({playhead: {}, lens: RAFT, store: {range: () => []}}, scene)});
const sceneOf = (more, position, rest) =>
  withCast({
    ...{lens: RAFT, i18n, time: 100, players: {}, requests: {}, timingOut: [], names: {n1: 'n1', n2: 'n2', n3: 'n3'}},
    view: viewOf(RAFT, THREE, more),
    trace: {range: () => []},
    position: {...NO_PLOT, subject: [], cells: [], ...position},
    ...rest,
  });
const SHELF = {
  role: [],
  hasCrown: true,
  votes: 2,
  cells: [
    {text: 'x=1', look: 'solid'},
    {text: '', label: 'next', look: 'empty'},
  ],
};
const since = more => ({told: [{narration: {}, before: viewOf(RAFT, THREE, more)}]});

test('a server has a role only while it runs, a term until it crashes, and its conditions by their weight', () => {
  const unheard = {rules: ['drop every * n1 -> *']};
  for (const [n1, network, line, said] of [
    [{}, {}, '', 'n1, leader, era.term(2), x=1'],
    [{status: 'paused'}, {}, 'status.paused', 'n1, status.paused, era.term(2), x=1'],
    [{status: 'crashed', trap: true}, unheard, 'status.crashed', 'n1, status.crashed, x=1'],
    [{status: 'crashed', how: 'stopped'}, {}, 'status.stopped', 'n1, status.stopped, x=1'],
    [{byzantine: 'silent'}, {}, 'lie.silent', 'n1, leader, lie.silent, era.term(2), x=1'],
    [
      {trap: true, clock: 2},
      unheard,
      'tag.unheard · shelf.trap · clock(2)',
      'n1, leader, tag.unheard, shelf.trap, clock(2), era.term(2), x=1',
    ],
  ]) {
    const server = serverOf(sceneOf({nodes: {n1}, network}), 'n1', SHELF);
    assert.deepEqual([textOf(server.shelf.role), server.said], [line, said]);
  }
});

test('a screen reader hears a server’s player and flag, and its term only once', () => {
  const shelf = {role: [{text: 'role'}], flag: {label: 'wants', text: 'blue'}, cells: [{text: 'era.term(2)'}]};
  const server = serverOf(sceneOf({}, {}, {players: {n2: 'Ada'}}), 'n2', shelf);
  assert.deepEqual(
    [textOf(server.shelf.role), server.said],
    ['Ada · role', 'n2, Ada, follower, wants blue, era.term(2)'],
  );
});

test('a server has restarted only if it had crashed after the run began', () => {
  const line = n2 => textOf(serverOf(sceneOf({}, since({nodes: {n2}})), 'n2', SHELF).shelf.role);
  assert.deepEqual(
    [
      {status: 'crashed', since: 1},
      {status: 'crashed', since: 0},
      {status: 'paused', since: 1},
    ].map(line),
    ['status.restarted', '', ''],
  );
});

test('a crash takes a server’s crown, votes and light, and only a leader’s crown falls', () => {
  const marks = (id, status) => {
    const it = serverOf(sceneOf({nodes: {[id]: {status}}}, {...since(), subject: ['n1', 'n2']}), id, SHELF);
    return [it.shelf.hasCrown, it.shelf.votes, it.isSubject, it.hasFallenCrown];
  };
  assert.deepEqual(marks('n1', 'paused'), [true, 2, true, false]);
  assert.deepEqual(marks('n2', 'up'), [true, 2, false, false]);
  assert.deepEqual(marks('n1', 'crashed'), [false, undefined, false, true]);
  assert.deepEqual(marks('n2', 'crashed'), [false, undefined, false, false]);
});

test('a timer shows what is left, and nothing once it is marked to run out', () => {
  const n2 = {services: {raft: {state: state('follower'), timers: {election: [100, 500]}}}};
  const left = (rest, id = 'n2') => timeLeft(sceneOf({nodes: {n2}}, {}, rest), id);
  assert.deepEqual(
    [left(), left({time: 200}), left({time: 600}), left({timingOut: ['n2']}), left({}, 'n1')],
    [1, 0.75, 0, 0, null],
  );
});

test('a cell is read with its verdict, or as not final, and with what it has replaced', () => {
  const words = cell => cellInWords({text: 'x=1', ...cell}, i18n).filter(Boolean);
  assert.deepEqual(words({look: 'dashed', label: 'has', note: 'why'}), ['has x=1 (tag.not-final, why)']);
  assert.deepEqual(words({look: 'dashed', verdict: 'chosen'}), ['x=1 (chosen)']);
  assert.deepEqual(words({look: 'empty', note: 'why', discarded: {text: 'x=2', why: 'lost'}}), ['x=2 (lost)']);
});

test('a frame is read as its verdicts, holders, majority, remarks, waits and answers', () => {
  const stake = {text: 'x=1', tone: 'stake'};
  const cells = [
    {...stake, verdict: 'committed', note: 'had it'},
    stake,
    stake,
    {...stake, look: 'dashed'},
    {text: 'x=2', discarded: {text: 'x=1', why: 'lost'}},
  ];
  const shot = {
    servers: cells.map((cell, i) => ({id: `n${i + 1}`, shelf: {cells: [cell]}})),
    majority: {members: ['n1', 'n2'], count: '2 of 3', words: 'voted'},
    shelves: {
      imbalance: {text: 'missing'},
      remark: 'remark',
      waits: [
        {from: 'n2', to: 'n1', words: 'well?'},
        {from: 'n3', to: 'n1'},
      ],
    },
    clients: [
      {answer: [], said: 'idle'},
      {answer: [{}], said: 'answered'},
    ],
  };
  assert.deepEqual(shotInWords(shot, i18n), [
    'n1: x=1, committed, had it',
    'n5: x=1, lost',
    'n2, n3: x=1',
    'n4: x=1 (tag.not-final)',
    'n1, n2: 2 of 3 voted',
    'missing',
    'remark',
    'n2 → n1: well?',
    'answered',
  ]);
});

test('an open question hides every conclusion', () => {
  const cells = [{key: '1', text: 'x=1', decides: true, note: 'had it', verdict: 'committed'}];
  const shelves = () => ({servers: {n1: {role: [], cells}}, committed: 'committed', imbalance: {}, waits: []});
  const shot = isUnconcluded => shotOf(sceneOf({sides: 'n1|n2 n3'}, {}, {lens: {...RAFT, shelves, isUnconcluded}}));
  assert.deepEqual([shot(false).servers[0].shelf.cells, shot(false).majority.members], [cells, ['n2', 'n3']]);
  assert.deepEqual([shot(true).servers[0].shelf.cells, shot(true).majority], [[{key: '1', text: 'x=1'}], null]);
  assert.deepEqual(Object.values(shot(true).shelves).filter(Boolean), []);
});

test('a partition is a wall with its sides together, and any other cut is a link', () => {
  const parted = shotOf(
    sceneOf({
      sides: 'n1 n3|n2',
      network: {
        cut: [
          ['n1', 'n2'],
          ['n1', 'n3'],
        ],
      },
    }),
  );
  assert.deepEqual([parted.sides, unwalledCuts(parted)], [[['n1', 'n3'], ['n2']], [['n1', 'n3']]]);
  const whole = shotOf(sceneOf({network: {cut: [['n1', 'n2']]}}));
  assert.deepEqual([whole.sides, whole.cutLinks], [[], [['n1', 'n2']]]);
});
