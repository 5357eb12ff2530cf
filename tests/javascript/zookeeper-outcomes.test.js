/** What a story says has come of a ZooKeeper client’s write, or of its wish for the lock. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import zab from '../../static/js/lenses/zab.js';
import {earlierWrites} from '../../static/js/lenses/zookeeper/earlier-writes.js';
import {ofRequests} from '../../static/js/lenses/zookeeper/outcomes.js';
import {watchesInUse} from '../../static/js/lenses/zookeeper/watches.js';
import {lensOf, momentOf} from './hand-made.js';

const LENS = lensOf('zookeeper', zab);
const ASKED = ['client-asks', {request: 'create /a'}];
const answer = (error = 'OK', zxid = 5) => ['answer-to', {request: 'create /a', error, zxid}];
const logged = (txn, more) => [{zxid: 5, command: {session: 1, cxid: 3, body: {txn, path: '/a', ...more}}}];
const applied = rules => rules.map(([rule, data = {}, node = 'c1'], i) => ({rule, data, node, time: i + 1}));

/** The conclusion after c1 has applied these rules. */
function conclusion(rules, {leader, client, earlier, first = ASKED} = {}) {
  const scene = (server, c1) =>
    momentOf(LENS, [{role: 'leading', phase: 'broadcast', log: [], committed: 0, ...server}], {
      clients: {c1: {session: 1, xid: 2, phase: 'connected', ...c1}},
    });
  const after = scene(leader, client);
  const said = ofRequests.order({
    ...{before: scene({}, earlier), after, scene: after, asks: [{node: 'c1', why: [first]}]},
    all: rule => applied([first, ...rules]).filter(it => it.rule === rule),
    clientIn: ({view}, id) => view.nodes[id].services.client.state,
  });
  return (
    said &&
    [said.key.replace('conclusion.zookeeper.', ''), said.params.error ?? said.params.isDone ?? []].flat().join(' ')
  );
}

test('a write ends with its own answer, which an error in the log overrules', () => {
  assert.equal(conclusion([]), null);
  assert.equal(conclusion([answer()], {leader: {log: logged('create')}}), 'created');
  assert.equal(conclusion([answer()], {leader: {log: logged('setData')}}), 'changed');
  assert.equal(conclusion([answer()], {leader: {log: logged('error', {code: -110})}}), 'refused NodeExists');
  assert.equal(conclusion([answer('NoAuth')]), 'refused NoAuth');
  assert.equal(conclusion([[...answer(), 'c2']]), null);
  assert.equal(conclusion([['session-expired']]), 'expired');
});

test('answers to earlier requests are not its own, unless a broken connection has lost those', () => {
  const earlier = {requests: [{}]};
  assert.equal(conclusion([answer()], {earlier}), null);
  assert.equal(conclusion([answer(), answer('NoAuth')], {earlier}), 'refused NoAuth');
  assert.equal(conclusion([['server-silent'], answer('NoAuth')], {earlier}), 'refused NoAuth');
  assert.equal(conclusion([answer()], {earlier: {unsent: [{}]}}), null);
});

test('a write without an answer has taken effect if the leader has committed it', () => {
  for (const [more, said] of [
    [{leader: {log: logged('create'), committed: 5}}, 'lost.change true'],
    [{leader: {log: logged('create'), committed: 4}}, null],
    [{leader: {log: logged('error'), committed: 5}}, 'lost.change false'],
    [{leader: {log: logged('create'), committed: 5}, earlier: {xid: 3}}, 'lost.change false'],
    [{leader: {log: logged('create'), committed: 5}, client: {session: 2}}, 'lost.change false'],
    [{}, 'lost.change false'],
    [{leader: {snapshot: {zxid: 5}}}, 'unknown'],
    [{leader: {phase: 'synchronization'}}, null],
    [{client: {phase: 'connecting'}}, null],
    [{client: {unsent: [{}]}}, null],
  ])
    assert.equal(conclusion([['server-hung-up']], more), said, JSON.stringify(more));
});

test('a lock is had, waited for, or has failed, as its own client’s program says', () => {
  const said = (...rules) => conclusion(rules, {first: ['program-begins', {name: 'lock'}]});
  const [waits, has] = ['c1 waits for c2', 'c1 has the lock /lock'].map(text => ['says', {text}]);
  assert.deepEqual([said(waits), said(waits, has), said([...has, 'c2'])], ['in-line', 'locked', null]);
  assert.deepEqual(
    [said(['program-ends', {name: 'lock', error: 'NoAuth'}]), said(['program-ends', {name: 'lock'}])],
    ['failed NoAuth', null],
  );
});

test('earlier writes are answered in order, and a new connection loses those that were sent', () => {
  const [a, b, c] = ['/a', '/b', '/c'].map(path => ({operation: {op: 'create', path}}));
  const asked = {asks: [{node: 'c1'}], applied: [], clientIn: () => ({requests: [a, b], unsent: [c]})};
  const told = (...rules) =>
    earlierWrites(asked, {began: 0, applied: applied(rules)}).map(({params}) => `${params.op} ${params.isDone}`);
  assert.deepEqual(told(answer(), ['client-connects'], ['session-established'], answer('NoAuth')), [
    'create /a true',
    'create /b undefined',
    'create /c false',
  ]);
  assert.deepEqual(told(['session-expired'], ['client-connects']), []);
});

test('a program’s watch on a missing znode is shown only while it waits for it, and a shell’s always', () => {
  const state = {
    watched: {data: ['/c'], exist: ['/b', '/a'], child: ['/c']},
    tasks: {1: {waits: {paths: ['/b', '/d']}}},
  };
  assert.deepEqual(watchesInUse({...state, output: [{text: 'c1 waits'}]}), ['/b', '/c']);
  assert.deepEqual(watchesInUse({...state, output: [{text: '[zk: 0] stat -w /a'}]}), ['/a', '/b', '/c']);
});

test('a shell’s line that has asked for no write changes nothing, once it is over', () => {
  const said = client =>
    conclusion([], {
      first: ['program-begins', {name: 'zk'}],
      earlier: {shell: {count: 1}},
      client: {shell: {count: 2}, ...client},
    });
  assert.deepEqual([{}, {shell: {count: 1}}, {typing: true}, {lines: ['ls /']}].map(said), [
    'unchanged',
    null,
    null,
    null,
  ]);
});
