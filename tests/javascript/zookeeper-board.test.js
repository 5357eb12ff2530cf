/** What ZooKeeper's lens says of requests, queues and the end of a session. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {operations} from '../../static/js/lenses/zookeeper/board.js';
import {ofSessions} from '../../static/js/lenses/zookeeper/sessions.js';
import {heldBy, ownerOf, situation, standingOf, znodesOf} from '../../static/js/lenses/zookeeper/situations.js';
import {Written, firstOf, keysOf, plainLens, sceneOf} from './hand-made-traces.js';
import {viewOf} from './hand-made.js';

const lens = plainLens('zookeeper');
const asking = (xid, op) => ({xid, operation: {op, path: '/a'}});
const LOG = [5, 6].map(zxid => ({
  zxid,
  command: {session: 7, cxid: zxid - 4, body: {txn: 'create', path: `/${zxid}`}},
}));

function requests(client, {trace = new Written('zookeeper'), ...more} = {}) {
  const leader = {role: 'leading', phase: 'broadcast', currentEpoch: 0, log: LOG, committed: 5};
  const states = [{...leader, leaderId: 'n1'}, {log: []}, {log: []}];
  const own = {...lens, standing: s => (s.role === 'leading' ? 'leads' : 'follows')};
  const moment = trace.moment(own, states, {clients: {z1: {session: 7, server: 'n2', ...client}}, ...more});
  return operations(moment)
    .filter(it => it.client)
    .map(({key, title, at, failed}) => `${key} ${title} at ${at}${failed ? ' failed' : ''}`);
}

test('a client shows its first write, and a read only if that is first in line', () => {
  const reply = (dst, xid) => ({flying: [['Reply', 'n2', dst, {xid}]]});
  const [read, write] = [{requests: [asking(3, 'getData')]}, {requests: [asking(2, 'setData')]}];
  assert.deepEqual(
    [{}, reply('z1', 2), reply('z2', 3), reply('z1', 3)].flatMap(more => requests(read, more)),
    [0, 0, 0, 1].map(at => `z1 3 get /a at ${at}`),
  );
  assert.deepEqual(
    [{}, reply('z1', 3), reply('z2', 2), reply('z1', 2)].flatMap(more => requests(write, more)),
    [1, 1, 1, 4].map(at => `z1 2 set /a at ${at}`),
  );
  assert.deepEqual(requests({...write, session: 8}), ['z1 2 set /a at 0']);
  assert.deepEqual(requests({...write, unsent: [asking(3, 'getData'), asking(4, 'delete')]}), ['z1 2 set /a at 1']);
  assert.deepEqual(requests({...read, unsent: [asking(4, 'delete')]}), ['z1 4 delete /a at 0', 'z1 3 get /a at 0']);
  assert.deepEqual(requests(read, {down: ['z1']}), []);
});

test('the last write stays, and the last read until another answer or an election', () => {
  const trace = new Written('zookeeper');
  const call = (xid, op, data, error = 0) => {
    trace.pass('z1', 'n2', 'Call', asking(xid, op));
    trace.pass('n2', 'z1', 'Reply', {xid, error}, ['answer-to', {request: `${op} /a`, error: 'OK', ...data}]);
    return requests({}, {trace});
  };
  assert.deepEqual(call(1, 'create', {zxid: '0x5'}), ['z1 1 create /5 at 5']);
  assert.deepEqual(call(2, 'create', {zxid: '0x6', error: 'NodeExists'}), ['z1 2 create /6 at 5 failed']);
  assert.deepEqual(call(3, 'getData', {}).slice(1), ['z1 3 get /a at 3']);
  assert.deepEqual(call(4, 'exists', {}, -101).slice(1), ['z1 4 exists /a at 3 failed']);
  trace.add('timer', 'n1', [], [['established', {}]]);
  assert.deepEqual(requests({}, {trace}), ['z1 2 create /6 at 5 failed']);
  assert.deepEqual(call(5, 'delete', {zxid: '0x7'}), []);
});

const CLIENTS = {z1: {session: 1}, z2: {session: 2}, z3: {session: 3}};
const create = (path, owner) => ({txn: 'create', path, owner});
const server = (bodies, lastProcessed = bodies.length) => ({
  lastProcessed,
  log: bodies.map((body, i) => ({zxid: i + 1, command: {body}})),
});
const line = (...names) => names.map((name, i) => create(`${name}000000000${i}`, i + 1));

test('the lowest number holds a lock, with the readers that directly follow a reader', () => {
  const lock = line('/lock/c-', '/lock/b-', '/lock/a-');
  for (const [state, held] of [
    [server(lock.toReversed()), 'lock,,'],
    [server([...lock, {txn: 'delete', path: lock[0].path}]), ',lock,'],
    [server([...lock, {txn: 'delete', path: lock[0].path}], 3), 'lock,,'],
    [
      server([
        {txn: 'multi', bodies: lock},
        {txn: 'closeSession', paths: [lock[0].path, lock[1].path]},
      ]),
      ',,lock',
    ],
    [server([{...lock[0], owner: 0}, create('/lock/plain', 3), lock[1]]), ',lock,'],
    [server(line('/r/a-read-', '/r/b-read-', '/r/c-write-')), 'lock,lock,'],
    [server(line('/r/a-read-', '/r/b-write-', '/r/c-read-')), 'lock,,'],
    [server(line('/r/a-write-', '/r/b-read-', '/r/c-read-')), 'lock,,'],
    [server(line('/r/__rlock__', '/r/__rlock__', '/r/__rlock__')), 'lock,lock,lock'],
    [server(line('/e/candidate-', '/e/candidate-')), 'master,,'],
    [server(line('/master/__lock__')), ',,'],
    [server(line('/lock/a-server-')), ',,'],
    [server(line('/blocks/a-')), ',,'],
  ]) {
    const view = viewOf(lens, [state], {clients: CLIENTS});
    assert.equal(
      Object.keys(CLIENTS)
        .map(id => heldBy(id, state, view, lens.client))
        .join(),
      held,
    );
  }
});

test('the most recent running server says who holds and who is ahead, and a crashed client stays an owner', () => {
  const lock = line('/lock/a-', '/lock/b-');
  const newer = server([...lock, {txn: 'delete', path: lock[0].path}]);
  const states = [
    {...newer, lastProcessed: 2},
    {...newer, clients: {z9: {session: 9}}},
  ];
  const view = down => viewOf(lens, states, {clients: CLIENTS, down});
  const standing = down => standingOf('z2', [lock[1].path, lock[0].path], view(down), lens);
  assert.deepEqual([[], ['n2'], ['n1', 'n2']].map(standing), [
    {holds: 'lock', ahead: undefined},
    {holds: '', ahead: 'z1'},
    {},
  ]);
  assert.deepEqual(
    [2, 9, 8].map(session => ownerOf(view(), lens.client, session)),
    ['z2', 'z9', ''],
  );
  assert.deepEqual(
    states.map(s => znodesOf(s).length),
    [2, 1],
  );
});

test('a story waits for the session of one crashed client, if that ends within three seconds', () => {
  const question = (timeout, session, ...nodes) => {
    const view = viewOf(lens, []);
    const scene = {view, lens, members: [], up: [], state: () => ({})};
    const faults = nodes.map(node => ({kind: 'crash', node}));
    return keysOf(
      ofSessions.question({faults, asks: [], before: scene, scene, clientIn: () => ({session, timeout})}),
    ).join();
  };
  assert.equal(question(3_000_000, 7, 'z1'), 'ask.session');
  assert.equal(question(3_000_001, 7, 'z1'), '');
  assert.equal(question(3_000_000, 0, 'z1'), '');
  assert.equal(question(3_000_000, 7, 'z1', 'z2'), '');
});

test('the situation says who has a lock, with whom, and who is next', () => {
  const told = (names, clients = CLIENTS) => {
    const all = situation(sceneOf(lens, [server(line(...names))], {clients}));
    return firstOf(all, 'client', 'next', 'count');
  };
  assert.equal(told(['/lock/a-']), 'zookeeper.lock z1');
  assert.equal(told(['/lock/a-', '/lock/b-', '/lock/c-']), 'zookeeper.lock.waits z1 z2 2');
  assert.equal(told(['/r/a-read-', '/r/b-read-', '/r/c-write-']), 'zookeeper.lock.shared z1 1');
  assert.equal(told(['/lock/a-', '/lock/b-'], {z2: CLIENTS.z2}), 'zookeeper.lock.lost z2');
});
