/** What the board of 2PC shows of a participant's disk: money moves with the commit, not with the vote. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {catalogue} from '../judge/theatre.js';
import {I18n} from '../../static/js/core/i18n.js';
import commit from '../../static/js/lenses/2pc.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';

const lens = commit(baseLens('2pc', {options: {balance: 5000}}));
const i18n = new I18n('en', {load: async () => catalogue('en')});
await i18n.ready();

const yes = {kind: 'yes', txn: 't1', updates: [{account: 'A', before: 5000, after: 4000}]};
const voted = {log: [yes], forced: 1, locks: {A: 't1'}, inDoubt: ['t1'], states: {t1: 'w'}};
const node = (state, status = 'up') => ({status, since: 0, services: {'2pc': {state, timers: {alarm: [0, 1e7]}}}});

/** As somebody sees it who has just come, and knows no events. */
function boardOf(n2) {
  const view = {seq: 9, nodes: {n1: node({log: []}, 'crashed'), n2}, messages: {}, network: {cut: []}};
  const moment = new Moment(view, lens, 3_200_000, i18n, {range: () => []});
  return lens.board(moment, lens.operations(moment)[0]);
}

function diskOf(n2) {
  const {text, sub} = boardOf(n2).rows[1].cells.disk;
  return [text, sub];
}

test('until the commit, a balance is the old one, with what it would become', () => {
  assert.deepEqual(diskOf(node(voted)), ['5000 → 4000?', 'voted yes']);
  assert.deepEqual(diskOf(node({log: [yes]}, 'crashed')), ['5000 → 4000?', 'voted yes']);
});

test('after it, the balance is the new one', () => {
  assert.deepEqual(diskOf(node({log: [yes, {kind: 'commit', txn: 't1'}], forced: 2})), ['4000', 'committed']);
});

test('an abort that is not forced is not on the disk', () => {
  assert.deepEqual(diskOf(node({log: [yes, {kind: 'abort', txn: 't1'}], forced: 1})), ['5000 → 4000?', 'not updated']);
});

test('a long wait is told from the state, without messages', () => {
  const {lanes, rows, remark, hasGap} = boardOf(node({...voted, blocked: true}));
  assert.deepEqual([hasGap, lanes.rounds.map(({out, back}) => ({...out, ...back}))], [true, [{}]]);
  assert.deepEqual(
    lanes.spans.map(({id, look}) => `${id} ${look}`),
    ['n1 down', 'n2 blocked'],
  );
  assert.deepEqual([rows[1].sub, remark.tone], ['blocked 3 s', 'bad']);
});

test('no message speaks of a negative amount', () => {
  const said = (type, fields) => lens.pill({type, fields}, i18n);
  assert.equal(said('Prepare', {txn: 't1', amount: -100}), 'prepare: move 100?');
  assert.equal(said('ClientRequest', {command: {op: 'transfer', value: '-100'}}), 'move 100 B → A');
});

test('where only values are shown, a balance moves with the commit, too', () => {
  const {value, locked, title} = lens.holding({...voted, accounts: {A: 4000}});
  assert.deepEqual([value, locked, title], ['5000', '→ 4000', 'A 5000 → 4000']);
  assert.equal(lens.holding({accounts: {book: 0}}, {i18n}).title, 'ledger 0');
});

test('a lens without a board shows who is in the critical section', () => {
  const own = {...baseLens('2pc', {}), inside: () => [{id: 'n2', era: 1, hue: 'vote'}]};
  const view = {seq: 9, nodes: {n1: node({}), n2: node({})}, messages: {}, network: {cut: []}};
  const {rows} = own.board(new Moment(view, own, 0, i18n, {range: () => []}), null);
  assert.deepEqual(
    rows.map(({cells}) => cells['critical section'].text),
    ['–', '✓'],
  );
});
