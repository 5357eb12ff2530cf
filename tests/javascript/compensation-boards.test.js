/** The boards and the situations of sagas and of TCC. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import saga from '../../static/js/lenses/saga/board.js';
import {partIn} from '../../static/js/lenses/shared/compensation/lens.js';
import * as situations from '../../static/js/lenses/shared/compensation/situations.js';
import tcc from '../../static/js/lenses/tcc/board.js';
import {Written, keysOf, plainLens, sceneOf} from './hand-made-traces.js';
import {i18n, momentOf} from './hand-made.js';

const SAGA = plainLens('saga', {balance: 1000});
const TCC = plainLens('tcc');
const bare = {...i18n, t: (key, params) => i18n.t(key.replace(/^board\.(?=saga|tcc)/, ''), params).replace('()', '')};
const txn = 't1';

const stepping = (phase, statuses, [A, B] = [1000, 1000]) => [
  {sagas: phase ? {t1: {phase, at: 2, amount: 100}} : {}},
  ...[{A}, {B}].map((accounts, i) => ({
    accounts,
    steps: statuses[i] ? {t1: {status: statuses[i], before: accounts}} : {},
  })),
];

/** A participant has reserved unless its Cancel came first. */
const fenced = (phase, rows) => [
  {transactions: phase ? {t1: {phase, amount: 100}} : {}},
  ...['A', 'B'].map((name, i) => ({
    accounts: {[name]: {available: 900, reserved: !i && rows[i] === 'tried' ? 100 : 0}},
    fence: rows[i] ? {t1: rows[i]} : {},
    statement: rows[i] && rows[i] !== 'suspended' ? {t1: ['try']} : {},
  })),
];

const phasesOf = (kind, lens, states) => {
  const [{steps, at, failed, setback}] = kind.operations(momentOf(lens, states, {i18n: bare}));
  return `${steps.join(', ')} at ${at}${setback === 0 ? ' back' : ''}${failed ? ' failed' : ''}`;
};

test('a saga goes forward, or back over the steps that were taken', () => {
  for (const [phase, statuses, phases] of [
    ['forward', ['done'], 'step.forward(1 2 2), end.open at 0'],
    ['releasing', ['done', 'done'], 'step.forward(2 2 3), end.complete at 2'],
    ['', ['done', 'done'], 'step.forward(2 2 3), end.complete at 2'],
    ['backward', ['done', 'refused'], 'step.failed(1 2 2), step.backward(0 1), end.undone at 1 back'],
    ['', ['compensated', 'refused'], 'step.failed(1 2 2), step.backward(1 1), end.undone at 3 back failed'],
    ['', ['kept', 'refused'], 'step.failed(1 2 2), step.backward(0 1), end.half at 3 back failed'],
    ['', ['refused'], 'step.failed(0 2 1), end.nothing at 2 back failed'],
  ])
    assert.equal(phasesOf(saga, SAGA, stepping(phase, statuses)), phases);
});

test('TCC counts reservations and second calls, and a forgotten transfer that only some have ended is mixed', () => {
  for (const [phase, rows, phases] of [
    ['trying', ['tried'], 'step.try(1 2), call.trying, end.trying at 0'],
    ['confirming', ['committed', 'tried'], 'step.try(2 2), step.confirming(1 2), end.confirming at 1'],
    ['cancelling', ['tried', 'suspended'], 'step.try(1 2), step.cancelling(1 2), end.cancelling at 1 back'],
    ['', ['committed', 'committed'], 'step.try(2 2), step.confirming(2 2), end.confirming at 3'],
    ['', ['rolled-back', 'suspended'], 'step.try(1 2), step.cancelling(2 2), end.cancelling at 3 back failed'],
    ['', ['committed', 'rolled-back'], 'step.try(2 2), step.confirming(1 2), end.mixed at 3 failed'],
  ])
    assert.equal(phasesOf(tcc, TCC, fenced(phase, rows)), phases);
});

test('an account is dashed while its transfer is open, and the remark says what others can see or use', () => {
  const accounts = (kind, lens, states) => {
    const {rows, remark} = kind.board(momentOf(lens, states, {i18n: bare}), null);
    return [
      ...rows.slice(1).map(({cells: {account}}) => `${account.text} ${account.sub ?? '–'} ${account.look}`),
      remark?.text,
    ];
  };
  const [ofSaga, ofTcc] = [
    (...it) => accounts(saga, SAGA, stepping(...it)),
    (...it) => accounts(tcc, TCC, fenced(...it)),
  ];
  assert.deepEqual(ofSaga('forward', ['done'], [900, 1000]), [
    '900 status.done dashed',
    '1000 – hollow',
    'between(1900 2000)',
  ]);
  assert.deepEqual(ofSaga('', ['done', 'done'], [900, 1100]), [
    '900 status.done solid',
    '1100 status.done solid',
    undefined,
  ]);
  assert.deepEqual(ofSaga('', ['kept', 'refused'], [1100, 1000]), [
    '1100 status.kept doomed',
    '1000 status.refused hollow',
    'between(2100 2000)',
  ]);
  assert.deepEqual(ofTcc('trying', ['tried', 'tried']), [
    '900 reserved(100) dashed',
    '900 agreed dashed',
    'free(A 900)',
  ]);
  assert.deepEqual(ofTcc('', ['rolled-back']), ['900 row.rolled-back solid', '900 – hollow', undefined]);
});

test('the last three transfers that nobody has forgotten can be followed, and all that are open', () => {
  const names = (forgotten, open) => {
    const fence = {t7: 'committed', t8: 'committed', t9: 'committed', t10: 'committed'};
    const states = [{transactions: open}, {fence: {t6: 'committed'}}, {fence, forgotten}];
    return tcc
      .operations(momentOf(TCC, states))
      .map(({key}) => key)
      .join();
  };
  assert.equal(names(0, {}), 't8,t9,t10');
  assert.equal(names(8, {}), 't9,t10');
  assert.equal(names(9, {t2: {phase: 'trying'}}), 't2,t10');
  assert.deepEqual(
    [undefined, 't1', 't3'].map(followed => partIn({followed}, {t1: 'a', t2: 'b'})),
    ['b', 'a', undefined],
  );
});

test('a request is followed before its transfer has begun, once the previous one is over', () => {
  const keys = (phase, ...events) => {
    const more = {clients: {c1: {pending: {serial: 2}}}, events};
    return tcc.operations(momentOf(TCC, fenced(phase, ['committed', 'committed']), more)).map(({key}) => key);
  };
  assert.deepEqual(keys('', ['n1', 'begin'], ['c1', 'issue']), ['t1', 'c1/2']);
  assert.deepEqual(keys('', ['c1', 'issue'], ['n1', 'begin']), ['t1']);
  assert.deepEqual(keys('confirming', ['n1', 'begin'], ['c1', 'issue']), ['t1']);
});

const marksIn = marks =>
  Object.entries(marks).map(([id, {sign, word, fate}]) => [id, sign, word, fate].filter(Boolean).join(' '));
const roundsOf = ({rounds}) =>
  rounds.map(({title, out, back}) => [title, ...marksIn(out), ...marksIn(back)].join(', '));
const barsOf = ({spans}) => spans.map(({id, look, from, to, text, isOver}) => [id, look, from, to, text, isOver]);

function begun(service) {
  const trace = new Written(service);
  trace.add('deliver', 'n1', [0], [['begin', {txn}]]);
  return trace;
}

test('a saga’s bar lasts from a step to its compensation, and a refusal says whether money was short', () => {
  const trace = begun('saga');
  trace.pass('n1', 'n2', 'Step', {txn, number: 1, amount: 100}, ['step', {txn}]);
  trace.pass('n2', 'n1', 'Stepped', {txn, number: 1, ok: true});
  trace.pass('n1', 'n3', 'Step', {txn, number: 2, amount: 100});
  trace.pass('n3', 'n1', 'Stepped', {txn, number: 2, ok: false});
  const lanes = (from, ...given) =>
    saga.board(from.moment(SAGA, stepping(...given), {i18n: bare}), {about: {txn}}).lanes;
  const open = lanes(trace, 'backward', ['done', 'refused']);
  assert.deepEqual([open.present, barsOf(open)], [1, [['n2', 'locked', 0, 3.9, '−100', false]]]);
  trace.pass('n1', 'n2', 'Compensate', {txn, number: 1}, ['compensate', {txn}]);
  const over = lanes(trace, '', ['compensated', 'refused']);
  assert.deepEqual([over.present, barsOf(over)], [-1, [['n2', 'locked', 0, 4, '−100', true]]]);
  assert.deepEqual(roundsOf(over), [
    'round.step(1), n1 from, n2 to, n2 yes, n1 to',
    'round.step(2), n1 from, n3 to, n3 no status.refused(1000), n1 to',
    'round.undo(1), n1 from, n2 to',
  ]);
  const refused = begun('saga');
  refused.pass('n1', 'n2', 'Step', {txn, number: 1, amount: 100});
  refused.pass('n2', 'n1', 'Stepped', {txn, number: 1, ok: false});
  assert.deepEqual(
    [99, 100].flatMap(A => roundsOf(lanes(refused, '', ['refused'], [A, 0]))),
    [
      'round.step(1), n1 from, n2 to, n2 no short(99), n1 to',
      'round.step(1), n1 from, n2 to, n2 no status.refused(100), n1 to',
    ],
  );
});

test('a Try that comes after its Cancel gets a round of its own, and reserves nothing', () => {
  const trace = begun('tcc');
  const [fast, slow] = ['n2', 'n3'].map(id => trace.send('n1', id, 'Try', {txn, amount: 100}));
  trace.deliver(fast, ['reserve', {txn}]);
  trace.pass('n2', 'n1', 'Tried', {txn, ok: true}, ['counted', {txn}]);
  const lanes = (...given) => tcc.board(trace.moment(TCC, fenced(...given), {i18n: bare}), {about: {txn}}).lanes;
  const trying = lanes('trying', ['tried']);
  assert.deepEqual(roundsOf(trying), ['Try, n1 from, n2 to, n3 to flying, n2 yes, n1 to', 'call.trying']);
  assert.deepEqual(barsOf(trying), [['n2', 'locked', 0, 1.9, 'reserved(100)', false]]);
  for (const id of ['n2', 'n3']) trace.pass('n1', id, 'Cancel', {txn}, ['cancel', {txn}]);
  trace.deliver(slow);
  const over = lanes('', ['rolled-back', 'suspended']);
  assert.deepEqual(roundsOf(over), [
    'Try, n1 from, n2 to, n2 yes, n1 to',
    'call.cancelling, n1 from, n2 to, n3 to',
    'late, n3 to refused',
  ]);
  assert.deepEqual(barsOf(over), [['n2', 'locked', 0, 2, 'reserved(100)', true]]);
});

test('a crash interrupts a reservation’s bar, and a lost Try is marked', () => {
  const trace = begun('tcc');
  trace.pass('n1', 'n2', 'Try', {txn, amount: 100}, ['reserve', {txn}]);
  trace.drop(trace.send('n1', 'n3', 'Try', {txn, amount: 100}));
  for (const kind of ['crash', 'restart']) trace.add(kind, 'n2');
  const {lanes, hasGap} = tcc.board(trace.moment(TCC, fenced('trying', ['tried']), {i18n: bare}), null);
  const [before, after, down] = lanes.spans;
  assert.deepEqual([hasGap, roundsOf(lanes)[0]], [false, 'Try, n1 from, n2 to, n3 to lost']);
  assert.deepEqual([before.from, before.to, down.look, after.from, after.to], [0, down.from, 'down', down.to, 1.9]);
  assert.equal(tcc.board(trace.moment(TCC, fenced('trying', ['tried']), {missing: 1}), null).hasGap, true);
});

test('TCC tells how many have ended, and a coordinator is missed only by a reservation that nothing ends', () => {
  const told = (phase, rows, more) =>
    situations
      .tcc(sceneOf(TCC, fenced(phase, rows), more))
      .map(it => `${keysOf(it)} ${it.params.have ?? ''}`.trim())
      .join();
  assert.equal(told('', []), 'tcc.idle');
  assert.equal(told('trying', ['tried']), 'tcc.trying 1');
  assert.equal(told('confirming', ['tried', 'tried']), 'tcc.confirming 0');
  assert.equal(told('cancelling', ['rolled-back', 'tried']), 'tcc.cancelling 1');
  assert.equal(told('', ['rolled-back', 'suspended']), 'tcc.idle,tcc.cancelled 2');
  assert.equal(told('', ['committed', 'committed']), 'tcc.idle,tcc.confirming 2');
  const gone = (...flying) => told('confirming', ['committed', 'tried'], {down: ['n1'], flying});
  assert.deepEqual(
    [gone(), gone(['Confirm', 'n1', 'n2']), gone(['Confirm', 'n1', 'n3'])],
    ['tcc.gone', 'tcc.gone', 'rest.down'],
  );
});

test('a saga tells whose step it is', () => {
  const told = (phase, down) => situations.saga(sceneOf(SAGA, stepping(phase, ['done']), {down}));
  assert.deepEqual(told('forward').params, {txn, number: 2, of: 2, node: 'n3'});
  assert.deepEqual(keysOf([told(''), told('releasing'), told('backward'), told('forward', ['n1']), told('', ['n1'])]), [
    'saga.idle',
    'saga.releasing',
    'saga.backward',
    'saga.gone',
    'rest.down',
  ]);
});
