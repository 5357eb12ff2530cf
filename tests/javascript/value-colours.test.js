/** Each value of a story has one colour, in the picture and in the sentence. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {splitAtValues} from '../../static/js/figure/stage/value-words.js';
import {COLOURS} from '../../static/js/lenses/paxos/tones.js';
import raft from '../../static/js/lenses/raft.js';
import {colouredInTurn, logColours} from '../../static/js/lenses/shared/leaders/colours.js';
import {i18n, lensOf, momentOf, viewOf} from './hand-made.js';

const RAFT = lensOf('raft', raft, {groups: [['', ['role', 'currentTerm']]]});
const put = (value, more) => ({op: 'put', key: 'x', value, client: 'c1', serial: value, ...more});
const tonesOf = (colours, ops) => ops.map(op => colours.ofWrite(op) ?? '-').join(' ');

test('writes take the colours in turn, and later writes change none', () => {
  const [a, b, c, d] = [1, 2, 3, 4].map(value => ({op: put(value)}));
  for (const [writes, tones] of [
    [[a, b, c, d], 'stake purple blue stake'],
    [[a, b, c, {...d, awaited: [a.op]}], 'stake purple blue purple'],
    [[a, a, b], 'stake stake purple'],
    [[a, {op: put(1, {again: true})}], 'stake purple'],
    [[a, b, {op: put(1, {serial: 9})}], 'stake purple stake'],
  ])
    for (let count = 1; count <= writes.length; count++) {
      const ops = writes.slice(0, count).map(({op}) => op);
      assert.ok(tones.startsWith(tonesOf(colouredInTurn(writes.slice(0, count), i18n), ops)), tones);
    }
});

test('a story takes over the earlier writes that are still at stake', () => {
  const ops = [1, 2, 3, 4].map(value => put(value));
  const server = (commitIndex, ...values) => ({
    ...{role: 'follower', currentTerm: 3, commitIndex},
    log: values.map(value => ({term: value, command: put(value)})),
  });
  const sent = time => ({
    seq: 1,
    time,
    kind: 'send',
    service: RAFT.client,
    node: 'c1',
    body: ['n1', 'ClientRequest', {command: ops[3]}],
  });
  const [settled, split] = [
    [server(2, 1, 3), server(2, 1, 3)],
    [server(1, 1, 2), server(2, 1, 3)],
  ];
  const waiting = {clients: {c1: {pending: ops[2]}}};
  for (const [name, states, more, sends, tones] of [
    ['all is settled', settled, {}, [], '- - - -'],
    ['a write', settled, {}, [sent(100)], '- - - stake'],
    ['a server lags', [server(1, 1), server(2, 1, 3)], {}, [], '- - stake -'],
    ['a write while it lags', [server(1, 1), server(2, 1, 3)], {}, [sent(100)], '- - - stake'],
    ['rivals', split, {}, [], '- stake purple -'],
    ['a write beside an undecided one', split, {}, [sent(100)], '- stake - purple'],
    ['the undecided one has crashed', split, {down: ['n1']}, [sent(100)], '- - - stake'],
    ['two are undecided', [server(1, 1, 2, 3)], {clients: {c1: {pending: ops[1]}}}, [], '- stake purple -'],
    ['a client waits', settled, waiting, [sent(200)], '- - stake purple'],
  ]) {
    const viewAt = () => viewOf(RAFT, states, {clients: {c1: {}}});
    assert.equal(tonesOf(logColours(momentOf(RAFT, states, more), sends, viewAt), ops), tones, name);
  }
});

test('a sentence has the colour of each value that it spells in full', () => {
  const ops = [put(2), put(2, {again: true}), {session: 1, cxid: 1, body: {path: '/a'}}];
  const colours = colouredInTurn(
    ops.map(op => ({op})),
    i18n,
  );
  const marked = (text, palette = colours) =>
    splitAtValues(text, palette)
      .map(it => (it.tone ? `<${it.tone}>` : it.text))
      .join('');
  assert.equal(marked('x=2, x = 2 and x=2\u00a0(2).'), '<stake>, <stake> and <purple>.');
  assert.equal(marked('把x=2复制到 /a。'), '把<stake>复制到 <blue>。');
  for (const other of ['x=25', 'max=2', 'x=2.5', '/a/b', '/b/a', '/a-1']) assert.equal(marked(other), other);
  assert.equal(marked('purple, not red, is covered', COLOURS), '<purple>, not <ink>, is covered');
});

test('a znode’s write has its colour under its number and its zxid, and beside its client', () => {
  const create = (session, path) => ({session, cxid: 4, body: {path}});
  const writes = [1, 2, 3].map(session => ({op: create(session, '/q-')}));
  const colours = colouredInTurn(writes, i18n, [{zxid: 2 ** 32 + 7, command: create(2, '/q-0000000001')}]);
  assert.deepEqual(colours.names, ['/q#1', 'zxid 1.7']);
  assert.deepEqual(
    [colours.ofName('/q#1'), colours.ofName('zxid 1.7'), colours.ofName('/q#N', {session: 3, xid: 4})],
    ['purple', 'purple', 'blue'],
  );
});
