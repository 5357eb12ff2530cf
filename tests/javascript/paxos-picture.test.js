/** What the shelves and the board of Paxos say is promised, accepted and chosen. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import paxos from '../../static/js/lenses/paxos.js';
import {compare} from '../../static/js/lenses/shared/ballot-order.js';
import {NO_PLOT, eachShelf, lensOf, momentOf, textOf, viewOf} from './hand-made.js';

const PAXOS = lensOf('paxos', paxos);
const [FIRST, SECOND] = [
  {round: 1, node: 'n1'},
  {round: 2, node: 'n3'},
];
const BLUE = {ballot: FIRST, value: 'blue'};
const IDLE = {
  phase: 'idle',
  ballot: {round: 0, node: ''},
  promised: {round: 0, node: ''},
  accepted: null,
  learned: null,
  value: null,
  wanted: null,
  promises: {},
  acceptances: [],
};
const HOLDER = {...IDLE, promised: FIRST, accepted: BLUE};
const heard = (...ids) => ids.map(acceptor => ({acceptor, ...BLUE}));
const proposer = (...ids) => ({
  ...HOLDER,
  phase: 'accept',
  ballot: FIRST,
  value: 'blue',
  wanted: 'blue',
  promises: {n1: null, n2: null},
  acceptances: heard(...ids),
});
const shelves = (states, more, plot, lens = PAXOS) => lens.shelves(momentOf(lens, states, more), {...NO_PLOT, ...plot});
const values = (...args) =>
  eachShelf(shelves(...args), ({cells: [, it]}) => [it.look, it.verdict, it.foot].filter(Boolean).join(' '));
const CHOSEN = 'solid paxos.chosen.short';

test('ballots are ordered by instance, then round, then node', () => {
  const ballots = [FIRST, {round: 1, node: 'n2'}, {round: 2, node: 'n1'}, {decree: 1, round: 1, node: 'n1'}];
  for (const [i, a] of ballots.entries())
    for (const [j, b] of ballots.entries()) assert.equal(Math.sign(compare(a, b)), Math.sign(i - j));
});

test('a value is drawn as chosen when its proposer has heard a majority, and not one acceptance earlier', () => {
  assert.deepEqual(values([proposer('n1'), HOLDER, IDLE]), ['dashed', 'dashed', 'empty']);
  assert.deepEqual(values([proposer('n1', 'n2'), HOLDER, IDLE]), [CHOSEN, 'solid', 'empty']);
  assert.deepEqual(values([proposer('n1', 'n2'), HOLDER, HOLDER, IDLE]), ['dashed', 'dashed', 'dashed', 'empty']);
  assert.deepEqual(values([proposer('n1', 'n2', 'n3'), HOLDER, HOLDER, IDLE]), [CHOSEN, 'solid', 'solid', 'empty']);
  const rival = {...IDLE, promised: SECOND, accepted: {ballot: SECOND, value: 'blue'}};
  assert.deepEqual(values([proposer('n1', 'n2'), HOLDER, rival]), [CHOSEN, 'solid', 'dashed']);
});

test('a server that has learned a value shows it, and a running one bears the verdict', () => {
  const knows = {...HOLDER, learned: 'blue'};
  assert.deepEqual(values([knows, knows, {...IDLE, learned: 'blue'}], {down: ['n1']}), [
    'solid',
    CHOSEN,
    'empty paxos.knows(blue)',
  ]);
  assert.deepEqual(values([{...HOLDER, learned: 'navy'}, IDLE, IDLE])[0], 'dashed paxos.knows(navy)');
  const roles = plot => eachShelf(shelves([knows, knows, HOLDER], {down: ['n1']}, plot), it => textOf(it.role));
  assert.deepEqual(
    [roles(), roles({topics: ['state']})],
    [
      ['', '', ''],
      ['', 'paxos.knows(blue)', ''],
    ],
  );
});

test('a value of an earlier instance is pale, and both instances are named', () => {
  const states = [{...HOLDER, learned: 'blue'}, HOLDER, {...IDLE, promised: {...SECOND, decree: 1}}];
  assert.deepEqual(values(states), ['pale', 'dashed', 'empty']);
  assert.deepEqual(
    eachShelf(shelves(states), it => textOf(it.role)),
    ['paxos.decree.short(1)', 'paxos.decree.short(1)', ''],
  );
  assert.deepEqual([shelves(states).remark, shelves([HOLDER]).remark], ['paxos.decree(2)', undefined]);
});

test('only acceptors count towards the majority, and the others show what they have learned', () => {
  const lens = lensOf('paxos', paxos, {options: {acceptors: ['n1', 'n2', 'n3'], proposers: ['n1']}});
  const states = [proposer('n1', 'n2'), HOLDER, IDLE, {...IDLE, learned: 'blue'}, IDLE];
  assert.deepEqual(values(states, {}, {}, lens), [CHOSEN, 'solid', 'empty', 'solid', 'empty']);
  assert.deepEqual(
    eachShelf(shelves(states, {}, {}, lens), it => textOf(it.role)),
    ['', 'acceptor · learner', 'acceptor · learner', 'learner', 'learner'],
  );
});

test('a proposer’s flag has its proposal, and its count is that of the present phase', () => {
  const asking = {phase: 'prepare', value: null};
  for (const [change, flag] of [
    [asking, ['paxos.want', '1.n1 blue', undefined, 2]],
    [{...asking, wanted: null}, ['paxos.asks', '1.n1', undefined, 2]],
    [{}, ['paxos.propose', '1.n1 blue', undefined, 1]],
    [{wanted: 'navy'}, ['paxos.propose', '1.n1 blue', 'navy', 1]],
    [{acceptances: [{...BLUE, acceptor: 'n2', ballot: SECOND}]}, ['paxos.propose', '1.n1 blue', undefined, 0]],
    [{phase: 'backing-off'}, ['paxos.outbid', '1.n1 blue', undefined, 0]],
    [{phase: 'idle', learned: 'blue'}, ['paxos.propose.past', '1.n1 blue', undefined, 1]],
    [{phase: 'idle', learned: 'navy'}, ['paxos.propose.past', '1.n1 blue', undefined, 0]],
  ]) {
    const {
      flag: {label, text, dropped},
      votes,
    } = shelves([{...proposer('n1'), ...change}, IDLE, IDLE]).servers.n1;
    assert.deepEqual([label, text, dropped?.text, votes], flag, JSON.stringify(change));
  }
});

test('a ballot that was over when the story began has no flag', () => {
  const hasFlag = earlier => 'flag' in shelves([proposer('n1')], {}, {opening: viewOf(PAXOS, [earlier])}).servers.n1;
  const earlier = [IDLE, proposer(), {...proposer(), phase: 'idle'}, {...IDLE, round: 1}];
  assert.deepEqual(
    earlier.map(it => hasFlag({round: 0, ...it})),
    [true, true, false, false],
  );
});

test('a promise is outlined while its refusal flies', () => {
  const flying = [
    ['Nack', 'n1', 'n2'],
    ['Promise', 'n2', 'n1'],
  ];
  const shown = shelves([{...HOLDER, promised: SECOND}, HOLDER, IDLE], {flying});
  assert.deepEqual(
    eachShelf(shown, ({cells: [it]}) => [it.text, it.look, it.decides]),
    [
      ['2.n3', 'bare', true],
      ['1.n1', 'bare', undefined],
      ['', 'empty', undefined],
    ],
  );
});

const ADOPTER = {
  ...IDLE,
  phase: 'accept',
  ballot: SECOND,
  promised: SECOND,
  wanted: 'navy',
  value: 'blue',
  promises: {n2: BLUE, n3: null},
};

test('the acceptor whose report binds a proposer keeps its note, and its outline until it accepts again', () => {
  const notes = accepted =>
    eachShelf(shelves([HOLDER, {...IDLE, promised: SECOND, accepted}, ADOPTER]), ({cells: [, it]}) => [
      it.note,
      Boolean(it.decides),
    ]);
  const none = [undefined, false];
  assert.deepEqual(notes(BLUE), [none, ['paxos.had(1.n1 blue)', true], none]);
  assert.deepEqual(notes({...BLUE, ballot: SECOND}), [none, ['paxos.had(1.n1 blue)', false], none]);
});

test('only an Accept carries a proposal', () => {
  const cell = {key: 'accepted', text: '1.n1 blue', look: 'dashed', tone: 'blue'};
  assert.deepEqual(
    ['Accept', 'Accepted'].map(type => PAXOS.cargo({type, fields: BLUE})),
    [{cell}, null],
  );
});

const board = (states, more) => PAXOS.board(momentOf(PAXOS, states, more), null);

test('the board calls a value chosen once a majority has accepted it in one ballot, whoever knows that', () => {
  const feet = states => board(states).columns.map(({foot}) => [foot.text, foot.sub].join(' ').trim());
  const knows = {...HOLDER, learned: 'blue'};
  const again = {...IDLE, promised: SECOND, accepted: {...BLUE, ballot: SECOND}};
  assert.deepEqual(feet([HOLDER, IDLE, IDLE]), ['paxos.proposed(blue)']);
  assert.deepEqual(feet([HOLDER, again, IDLE]), ['paxos.proposed(blue)', 'paxos.proposed(blue)']);
  assert.deepEqual(feet([HOLDER, HOLDER, IDLE]), ['paxos.chosen(blue) paxos.known.nobody']);
  assert.deepEqual(feet([knows, knows, knows]), ['paxos.chosen(blue) paxos.known.all']);
  assert.deepEqual(feet([knows, knows, knows, HOLDER]), ['paxos.chosen(blue) paxos.known.named(n1,n2,n3)']);
  assert.deepEqual(feet([knows, knows, knows, knows, HOLDER]), ['paxos.chosen(blue) paxos.known.but(n5)']);
});

test('each acceptor’s cell says what it did in each ballot, or what it would do', () => {
  const {rows, spoken} = board([proposer('n1'), {...HOLDER, promised: SECOND}, ADOPTER]);
  assert.deepEqual(
    rows.map(({cells}) => Object.values(cells).map(it => it.text)),
    [
      ['paxos.accepted(blue)', 'paxos.silent'],
      ['paxos.accepted(blue)', 'paxos.reports(blue)'],
      ['paxos.would-refuse', 'paxos.promised'],
    ],
  );
  assert.deepEqual(spoken, ['paxos.bound-instead(n3 n2 blue navy)']);
});

test('a ballot’s phases advance with what its proposer has heard', () => {
  const asking = {...IDLE, phase: 'prepare', ballot: FIRST, promised: FIRST};
  for (const [states, phase] of [
    [
      [asking, IDLE, IDLE],
      [0, false, 'paxos.step.promises(0 2)', 'paxos.step.acceptances(0 2)'],
    ],
    [
      [{...asking, promises: {n2: null}}, IDLE, IDLE],
      [1, false, 'paxos.step.promises(1 2)', 'paxos.step.acceptances(0 2)'],
    ],
    [
      [proposer('n1'), HOLDER, IDLE],
      [3, false, 'paxos.step.promises(2 2)', 'paxos.step.acceptances(1 2)'],
    ],
    [
      [{...proposer('n1'), phase: 'backing-off'}, HOLDER, IDLE],
      [3, true, 'paxos.step.promises(2 2)', 'paxos.step.acceptances(1 2)'],
    ],
    [
      [proposer('n1', 'n2'), HOLDER, IDLE],
      [5, false, 'paxos.step.promises(2 2)', 'paxos.step.acceptances(2 2)'],
    ],
  ]) {
    const [{at, failed, steps}] = PAXOS.operations(momentOf(PAXOS, states));
    assert.deepEqual([at, failed, steps[1], steps[3]], phase);
  }
});
