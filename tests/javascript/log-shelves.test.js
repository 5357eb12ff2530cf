/** What the shelves of Raft and Multi-Paxos say of each server’s role and log. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import multiPaxos from '../../static/js/lenses/multi-paxos.js';
import raft from '../../static/js/lenses/raft.js';
import {NO_PLOT, eachShelf, lensOf, momentOf, textOf, viewOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const put = (value, serial = value) => ({op: 'put', key: 'x', value, client: 'c1', serial});
const [A, B, C] = [
  [1, 1],
  [1, 2],
  [2, 3],
].map(([term, value]) => ({term, command: put(value)}));
const server = (role, currentTerm, log = [], commitIndex = 0, more = {}) => ({
  role,
  currentTerm,
  log,
  commitIndex,
  ...more,
});
const shelves = (states, more, plot) => RAFT.shelves(momentOf(RAFT, states, more), {...NO_PLOT, ...plot});
const roles = (...args) => eachShelf(shelves(...args), it => textOf(it.role));
const told = (narration, before) => ({told: [{narration, before}]});

test('a follower shows its term only while a running leader has another', () => {
  const states = [server('leader', 2), server('follower', 2), server('follower', 1), server('follower', 3)];
  assert.deepEqual(roles(states), ['leader · era.term(2)', '', 'era.term(1)', 'era.term(3)']);
  assert.deepEqual(roles(states, {down: ['n1']}), ['', '', '', '']);
  assert.deepEqual(roles([server('candidate', 2), server('follower', 1), {}]), ['candidate · era.term(2)', '', '']);
  assert.deepEqual(roles([server('leader', 1), server('leader', 2), server('follower', 2)]).at(-1), 'era.term(2)');
  const learning = server('follower', 1, [], 0, {configuration: {learners: ['n2']}});
  assert.deepEqual(roles([learning, learning]), ['', 'shelf.learner']);
});

test('a leader has the crown, a candidate its votes, and a follower that has lost has neither', () => {
  const states = ['leader', 'candidate', 'follower'].map(role => server(role, 2, [], 0, {votes: ['n1', 'n2']}));
  const marks = eachShelf(shelves(states), it => [it.hasCrown, it.votes]);
  assert.deepEqual(marks, [
    [true, undefined],
    [false, 2],
    [false, undefined],
  ]);
});

test('an entry is filled up to its server’s commit index, and has its term where a neighbour’s differs', () => {
  const shown = shelves([server('leader', 2, [A, C], 2), server('follower', 2, [A, B], 1), server('follower', 2, [A])]);
  const first = {key: '1', text: 'x=1', look: 'pale', tone: 'ink'};
  const empty = key => ({key, text: '', look: 'empty'});
  assert.deepEqual(
    eachShelf(shown, it => it.cells.map(({foot, ...cell}) => cell)),
    [
      [first, {key: '2', text: 'x=3', look: 'pale', tone: 'ink'}, empty('3')],
      [first, {key: '2', text: 'x=2', look: 'dashed', tone: 'muted'}, empty('3')],
      [{...first, look: 'dashed', tone: 'muted'}, empty('2'), empty('3')],
    ],
  );
  assert.deepEqual(
    eachShelf(shown, it => it.cells.map(cell => cell.foot ?? '').join()),
    [',era.term(2),', ',era.term(1),', ',,'],
  );
  assert.equal(shown.hasEarlier, false);
});

test('a snapshot stands for its entries, and a log that ends before the shelf says where', () => {
  const compacted = server('leader', 1, [B], 4, {snapshot: {lastIncludedIndex: 3}});
  const shown = shelves([
    compacted,
    server('follower', 1, [A, B]),
    server('follower', 1, [A, B, A]),
    server('follower', 1),
  ]);
  assert.deepEqual(
    eachShelf(shown, ({cells}) => cells.map(it => it.text || it.foot || it.key)),
    [
      ['shelf.snapshot', 'x=2', '5'],
      ['3', 'shelf.ends(board.index(2 2))', '5'],
      ['x=1', '4', '5'],
      ['3', 'shelf.empty', '5'],
    ],
  );
  assert.equal(shown.hasEarlier, true);
});

/** n1 has stored B, and crashes. */
function afterCrash(before, states) {
  const opening = viewOf(RAFT, before);
  const colours = {ofWrite: ({value}) => ({2: 'stake', 3: 'purple'})[value]};
  const shown = shelves(states, {down: ['n1']}, {opening, colours, named: {place: 2}});
  return eachShelf(shown, ({cells: [, {key, foot, ...cell}]}) => cell);
}

test('the new leader says that it had the followed entry, and is the one to say that it is committed', () => {
  const before = [server('leader', 1, [A, B], 1), server('follower', 1, [A, B], 1), server('follower', 1, [A, B], 1)];
  const entry = {text: 'x=2', tone: 'stake', look: 'solid'};
  const states = [
    server('follower', 1, [A, B]),
    server('follower', 2, [A, B, C], 3),
    server('leader', 2, [A, B, C], 3),
  ];
  assert.deepEqual(afterCrash(before, states), [
    {...entry, look: 'dashed'},
    entry,
    {...entry, decides: true, note: 'shelf.had', verdict: 'shelf.committed'},
  ]);
  assert.equal(afterCrash(before.with(2, server('leader', 1, [A, B], 2)), states)[0].look, 'solid');
});

test('an overwritten entry is discarded, and lost once another is committed in its place', () => {
  const before = [server('leader', 1, [A, B], 1), server('follower', 1, [A, B], 1), server('follower', 1, [A], 1)];
  const cells = commit =>
    afterCrash(before, [
      server('follower', 1, [A, B]),
      server('follower', 2, [A, C], 1),
      server('leader', 2, [A, C], commit),
    ]);
  const rival = {text: 'x=3', look: 'dashed', tone: 'purple'};
  assert.deepEqual(cells(1).slice(1), [
    {...rival, discarded: {text: 'x=2', tone: 'stake', why: 'shelf.discarded'}},
    {...rival, note: 'shelf.lacked(x=2)'},
  ]);
  assert.equal(cells(2)[1].discarded.why, 'shelf.lost');
  assert.deepEqual(cells(2)[2], {...rival, look: 'solid', note: 'shelf.lacked(x=2)'});
});

test('only the cells that a sentence points at are outlined', () => {
  const shown = shelves([server('leader', 1, [A, B]), server('follower', 1, [A, B])], {}, told({cells: [['n2', '1']]}));
  assert.deepEqual(
    eachShelf(shown, ({cells}) => cells.filter(it => it.decides).map(it => it.key)),
    [[], ['1']],
  );
});

test('an AppendEntries carries the newest of its entries that the sender still has', () => {
  const moment = momentOf(RAFT, [server('leader', 2, [A, B, C], 1)]);
  const carried = (prevLogIndex, entries) =>
    RAFT.cargo({src: 'n1', fields: {prevLogIndex, entries}}, RAFT.shelves(moment, NO_PLOT), moment)?.cell.text;
  assert.deepEqual(
    [carried(0, [A, B]), carried(2, [C]), carried(2, [B]), carried(3, [])],
    ['x=2', 'x=3', undefined, undefined],
  );
});

const MULTI = lensOf('multi-paxos', multiPaxos, {groups: [['', ['role', 'promised']]]});
const ballot = {round: 2, node: 'n1'};
const acceptor = (role, more) => ({
  role,
  ballot,
  promised: ballot,
  promises: {n1: {}, n2: {}},
  log: [],
  chosen: {},
  accepted: {},
  ...more,
});

test('a slot of Multi-Paxos is filled if its server knows it chosen, also behind a hole', () => {
  const accepted = {2: {ballot, value: put(2)}};
  const states = [
    acceptor('leader', {log: [put(1)], accepted}),
    acceptor('candidate', {chosen: {2: put(2)}}),
    acceptor('follower'),
  ];
  const moment = momentOf(MULTI, states);
  const shown = MULTI.shelves(moment, NO_PLOT);
  assert.deepEqual(
    eachShelf(shown, it => [textOf(it.role), it.votes, ...it.cells.map(({text, look}) => `${text} ${look}`)]),
    [
      ['leader · multi-paxos.ballot(2.n1)', undefined, 'x=1 pale', 'x=2 dashed', ' empty'],
      ['candidate · multi-paxos.ballot(2.n1)', 2, 'multi-paxos.hole bare', 'x=2 pale', ' empty'],
      ['multi-paxos.promised(2.n1)', undefined, ' empty', ' empty', ' empty'],
    ],
  );
  for (const [type, fields, key] of [
    ['Accept', {slot: 2, value: put(2)}, '2'],
    ['Accept', {slot: 1, value: put(2)}, undefined],
    ['Accept', {slot: 2, value: {...put(2), again: true}}, undefined],
    ['Promise', {accepted}, '2'],
    ['Learn', {first: 1, values: [put(1)]}, '1'],
    ['Accepted', {slot: 2, value: put(2)}, undefined],
  ])
    assert.equal(MULTI.cargo({type, src: 'n1', fields}, shown, moment)?.cell.key, key, type);
});

test('a snapshot that a sentence points at shows its values', () => {
  const states = [server('leader', 1, [], 3, {snapshot: {lastIncludedIndex: 3, data: {x: '3', y: '7'}}})];
  const notes = plot => shelves(states, {}, plot).servers.n1.cells.flatMap(it => it.note ?? []);
  assert.deepEqual(notes(told({cells: [['n1', '3']]})), ['x=3, y=7']);
  assert.deepEqual(notes({}), []);
});

test('a removed no-op is not struck out beside a write at stake', () => {
  const before = [server('leader', 1, [A, B, {term: 1, command: null}], 1), server('follower', 1, [A], 1)];
  const after = [server('follower', 2, [A, C], 1), server('leader', 2, [A, C], 1)];
  const opening = viewOf(RAFT, before);
  const {cells} = shelves(after, {}, {...told({}, opening), opening, named: {op: B.command}}).servers.n1;
  assert.deepEqual(
    cells.flatMap(it => it.discarded?.text ?? []),
    ['x=2'],
  );
});
