/** What Raft’s board, phases and a lesson’s slots count, and when they say that nothing can come of it. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import raft from '../../static/js/lenses/raft.js';
import {slotsOf} from '../../static/js/lenses/shipped/slots.js';
import {lensOf, momentOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const PUT = {op: 'put', key: 'x', value: 1, client: 'c1', serial: 1};
const [OLD, NEW] = [1, 2].map(term => ({term, command: PUT}));
const server = (role, log = [], more = {}) => ({role, currentTerm: 2, log, commitIndex: 0, ...more});
const FOLLOWER = server('follower');
const WAITING = {clients: {c1: {pending: PUT}}};
const five = (...first) => [...first, ...Array(5 - first.length).fill(FOLLOWER)];

function write(states, more) {
  const moment = momentOf(RAFT, states, {...WAITING, ...more});
  const followed = RAFT.operations(moment).find(it => it.client);
  return {...followed, board: RAFT.board(moment, followed), slots: slotsOf(moment, followed)};
}

test('a write’s phase counts the copies that its leader knows of, and the board those that there are', () => {
  const {at, failed, steps, board, slots} = write(
    five(
      server('leader', [NEW], {matchIndex: {n2: 1, n3: 0}}),
      server('follower', [NEW]),
      server('follower', [NEW]),
      server('follower', [OLD]),
    ),
  );
  assert.deepEqual([at, failed, steps[1]], [1, false, 'raft.confirmed(n1 2 3)']);
  assert.deepEqual(board.columns[0].foot, {text: 'raft.copies(3)'});
  assert.deepEqual(slots, {
    label: 'beat.slots.copies',
    node: 'n1',
    need: 3,
    names: ['n1', 'n2'],
    entry: {place: 1, era: 2},
  });
});

test('copies of an earlier term’s entry are not counted (§5.4.2)', () => {
  const {steps, board, slots} = write(five(server('leader', [OLD], {matchIndex: {n2: 1, n3: 1}})));
  assert.deepEqual(
    [steps[1], board.remark.text, board.columns[0].foot, slots],
    ['raft.confirmed.old(2)', 'raft.copies.old', undefined, null],
  );
});

test('under joint consensus the old voters are counted once the new ones are enough', () => {
  const configuration = {voters: ['n1', 'n2', 'n3'], oldVoters: ['n1', 'n4', 'n5']};
  const count = matchIndex => write(five(server('leader', [NEW], {configuration, matchIndex}))).steps[1];
  assert.deepEqual(
    [count({n4: 1}), count({n2: 1})],
    ['raft.confirmed.joint(false 1 2)', 'raft.confirmed.joint(true 1 2)'],
  );
});

test('a write is stuck unless its leader reaches a majority that is in no later term', () => {
  const states = five(server('leader', [NEW]));
  const later = states.with(1, {...FOLLOWER, currentTerm: 3});
  const down = ['n4', 'n5'];
  assert.deepEqual(
    [write(states, {down}), write(later, {down}), write(states, {sides: 'n1 n2|n3 n4 n5'})].map(it => it.failed),
    [false, true, true],
  );
});

test('a write is asked for, stored, committed and answered', () => {
  const committed = five(server('leader', [NEW], {commitIndex: 1}));
  const stages = [write(five(server('leader'))), write(committed), write(committed, {clients: {c1: {answers: [PUT]}}})];
  assert.deepEqual(
    stages.map(it => it.at),
    [0, 3, 4],
  );
});

test('the line follows the last commit, and an entry is doomed once another is committed at its index', () => {
  const board = (commitIndex, more) =>
    RAFT.board(
      momentOf(
        RAFT,
        [
          server('leader', [OLD, NEW], {commitIndex}),
          server('follower', [OLD, OLD]),
          server('leader', [OLD, NEW], {currentTerm: 1}),
        ],
        more,
      ),
      null,
    );
  const looks = ({rows, line}) => [line?.after, ...rows.map(({cells}) => cells[2].look)];
  assert.deepEqual(looks(board(1)), ['1', 'dashed', 'dashed', 'dashed']);
  assert.deepEqual(looks(board(2)), ['2', 'solid', 'doomed', 'dashed']);
  assert.equal(
    board(0, {
      events: [
        ['n1', 'commit', {index: 1, term: 1}],
        ['n1', 'commit', {index: 2, term: 2}],
      ],
    }).line.after,
    '2',
  );
  assert.equal(board(0, {events: [['n1', 'commit', {index: 2, term: 3}]]}).line, undefined);
  assert.deepEqual(
    board(0).rows.map(it => it.title),
    [undefined, undefined, 'raft.old'],
  );
});

const CANDIDATE = server('candidate', [], {votes: ['n1', 'n2'], votedFor: 'n1'});

test('a candidacy is hopeless without a majority in reach, or against a leader of its term', () => {
  const election = (states, more) => RAFT.operations(momentOf(RAFT, states, more)).at(-1);
  assert.deepEqual(election(five(CANDIDATE)).steps[1], 'raft.votes(n1 2 3 false false)');
  for (const [states, more, key, failed] of [
    [five(CANDIDATE), {down: ['n4', 'n5']}, 'election 2 n1', false],
    [five(CANDIDATE), {down: ['n3', 'n4', 'n5']}, 'election 2 n1', true],
    [five(CANDIDATE, server('leader')), {}, 'election 2 n1', true],
    [five({...CANDIDATE, role: 'pre-candidate'}, server('leader')), {}, 'election 3 n1', false],
    [five({...CANDIDATE, currentTerm: 9}, CANDIDATE), {sides: 'n1|n2 n3 n4 n5'}, 'election 2 n2', false],
    [five(), {down: ['n4', 'n5']}, 'timers', false],
    [five(), {down: ['n3', 'n4', 'n5']}, 'timers', true],
  ])
    assert.deepEqual((it => [it.key, it.failed])(election(states, more)), [key, failed], JSON.stringify(more));
});

test('each voter’s note is its vote in the candidate’s term, or its latest reason since the candidacy', () => {
  const voter = {...FOLLOWER, votedFor: 'n1'};
  const about = {candidate: 'n1'};
  const events = [
    ['n5', 'vote-denied-log', about],
    ['n1', 'start-election'],
    ['n4', 'vote-denied-term', about],
    ['n4', 'vote-denied-log', about],
  ];
  const moment = momentOf(RAFT, five(CANDIDATE, voter, voter, FOLLOWER, {...voter, currentTerm: 1}), {
    events,
    flying: [['RequestVoteReply', 'n3', 'n1']],
  });
  const followed = RAFT.operations(moment).at(-1);
  assert.deepEqual(
    RAFT.board(moment, followed).rows.map(({note}) => note && [note.text, note.tone]),
    [
      ['raft.vote.own(2)', undefined],
      ['raft.vote.yes(n1)', 'good'],
      ['raft.vote.yes(n1)', 'muted'],
      ['raft.vote.newer-log(n1)', 'bad'],
      undefined,
    ],
  );
  assert.deepEqual(slotsOf(moment, followed), {label: 'beat.slots.votes', node: 'n1', need: 3, names: ['n1', 'n2']});
});

test('an earlier request of the same client, or another client’s, is not the one that it waits for', () => {
  const others = [{serial: 0}, {client: 'c2'}].map(change => ({term: 2, command: {...PUT, ...change}}));
  assert.equal(write(five(server('leader', others))).at, 0);
});

test('a leader’s own entry is open until it is committed, and stuck without a majority', () => {
  const entry = (commitIndex, down) => {
    const {at, failed} = RAFT.operations(
      momentOf(RAFT, five(server('leader', [OLD, {term: 2}], {commitIndex})), {down}),
    ).find(it => it.key === 'entry 2 2');
    return [at, failed];
  };
  const most = ['n3', 'n4', 'n5'];
  assert.deepEqual(
    [entry(1), entry(1, most), entry(2, most)],
    [
      [1, false],
      [1, true],
      [3, false],
    ],
  );
});

test('in a lesson, a running server says what it has dropped since the step began', () => {
  const moment = momentOf(
    RAFT,
    [[NEW], [OLD], [NEW]].map(log => server('follower', log)),
    {down: ['n3']},
  );
  moment.start = momentOf(RAFT, Array(3).fill(server('follower', [OLD])));
  assert.deepEqual(
    RAFT.board(moment, null).rows.map(it => it.note?.text),
    ['board.dropped(x=1)', undefined, undefined],
  );
});
