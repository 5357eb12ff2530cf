/** What the tree says of servers and of the clients in a lock’s queue, and what a class can predict of them. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {clientsIn} from '../../static/js/figure/tree/clients.js';
import {beliefOf, knowledgeOf, leaderIn, timeLeft} from '../../static/js/figure/tree/ensemble.js';
import {predictionIn} from '../../static/js/figure/tree/prediction.js';
import {dataText, shortName} from '../../static/js/figure/tree/spelling.js';
import {describeClient, describeZnode, isCutOff, standingOf} from '../../static/js/figure/tree/words.js';
import {versionOf, znodeAt} from '../../static/js/figure/tree/znodes.js';
import {Scene} from '../../static/js/lenses/shared/scene.js';
import {i18n, keyOf, viewOf} from './hand-made.js';

const LENS = {service: 'zookeeper', client: 'zk', described: {}};
const pathOf = session => `/lock/lock-000000000${session}`;
const program = (session, ...lines) => ({
  ...{session, phase: 'connected', server: 'n1', wakes: {}},
  tasks: {1: {name: 'lock', identity: {session}}},
  output: lines.map(text => ({task: 1, text})),
});
const HAS = 'c1 has the lock /lock';
const WAITS = 'c2 waits for c1';
const CHAIN = [2, 3].map(session => ({client: `c${session}`, session, kind: 'data', path: pathOf(session - 1)}));
const HERD = CHAIN.map(it => ({...it, kind: 'child', path: '/lock'}));

/** c1 has the lock, and c2 and c3 wait for it. */
function modelOf({clients, watches = CHAIN, queue = [1, 2, 3], ...more} = {}) {
  const server = {role: 'leading', phase: 'broadcast', clients: [1, 2, 3].map(asked => ({asked})), deadlines: {}};
  const all = {c1: program(1, HAS), c2: program(2, WAITS), c3: program(3, WAITS), ...clients};
  return {
    ...{side: 'zk', recent: [], unheard: [], watches, sessions: {1: 1000, 2: 1000, 3: 1000}},
    view: viewOf(LENS, [server], {clients: all, ...more}),
    owners: {1: {name: 'c1'}, 2: {name: 'c2'}, 3: {name: 'c3'}},
    tree: versionOf(
      3,
      queue.map(owner => znodeAt(pathOf(owner), {owner, czxid: owner})),
    ),
  };
}

test('the leader is the running one of the latest epoch that serves', () => {
  const server = (role, currentEpoch, phase = 'broadcast') => ({role, currentEpoch, phase});
  const states = [
    server('leading', 1),
    server('leading', 2),
    server('leading', 3, 'discovery'),
    server('leading', 4),
    server('following', 5),
  ];
  const view = viewOf(LENS, states, {down: ['n4']});
  assert.deepEqual(
    Object.keys(view.nodes).map(id => standingOf({view}, id)),
    ['serves', 'leads', 'looks', 'crashed', 'serves'],
  );
  assert.equal(leaderIn(viewOf(LENS, states.slice(2, 3))), '');
});

test('a session’s time runs by the leader’s clock, and stands without a leader', () => {
  const leader = {role: 'leading', phase: 'broadcast', deadlines: {7: 1000}};
  const left = n1 => timeLeft(viewOf(LENS, [leader], {nodes: {n1: {ahead: 0, turned: 0, ...n1}}}), 7, 400);
  assert.deepEqual([{}, {ahead: 100}, {clock: 2, turned: 100}, {ahead: 700}, {status: 'paused'}].map(left), [
    600,
    500,
    300,
    0,
    null,
  ]);
});

test('a program believes its last line, until it asks to release or has another session', () => {
  const holder = program(1, WAITS, HAS);
  const releasing = {...holder, tasks: {1: {...holder.tasks[1], waits: {operation: {}}}}};
  const states = [holder, program(1, HAS, WAITS), program(1, 'c1 is the master'), releasing, {...holder, session: 2}];
  assert.deepEqual(states.map(beliefOf), ['lock', 'waits', 'master', '', '']);
  const lines = ['online: a', ...[1, 2, 3].map(n => `c1 runs with v${n}, version ${n}`), 'online: a, b'];
  assert.deepEqual(knowledgeOf(program(1, ...lines)), {settings: ['v2', 'v3'], online: 'a, b'});
});

test('a client is described by its machine, its belief and its session', () => {
  for (const [more, said] of [
    [{}, 'belief.lock, session.at(n1)'],
    [{queue: [2, 3]}, 'belief.lock.wrongly, session.at(n1)'],
    [{nodes: {c1: {status: 'paused'}}}, 'server.paused, belief.lock, session.silent'],
    [{sides: 'c1|n1'}, 'belief.lock, session.cut, session.silent'],
    [{network: {slow: [['c1', 'n1', 5]]}}, 'belief.lock, session.slow'],
    [{clients: {c1: {phase: 'connecting', server: 'n1'}}}, 'session.connecting'],
    [{clients: {c1: program(9)}}, 'server.crashed, belief.former, session.silent'],
  ]) {
    const model = modelOf(more);
    assert.equal(
      describeClient(
        model,
        clientsIn(model).find(it => it.session === 1),
        i18n,
      ),
      `client(c1), ${said}`,
    );
  }
  const expired = {...modelOf(), sessions: {2: 1000, 3: 1000}};
  assert.equal(
    describeClient(expired, clientsIn(expired)[0], i18n),
    'client(c1), belief.lock.wrongly, session.expired',
  );
});

test('a client is cut off only from all servers that serve', () => {
  const isOff = (sides, down) =>
    isCutOff({view: viewOf(LENS, Array(2).fill({phase: 'broadcast'}), {sides, down})}, 'c1');
  assert.deepEqual(
    [isOff('c1|n1 n2'), isOff('c1 n2|n1'), isOff('c1 n2|n1', ['n2']), isOff(undefined, ['n1', 'n2'])],
    [true, false, true, false],
  );
});

test('a znode is read with its data, owner and watches, but never with protected data', () => {
  const said = more =>
    describeZnode(modelOf(), {path: pathOf(1), client: 'c1', data: btoa('hi'), notes: [], ...more}, i18n);
  assert.equal(said({}), `${pathOf(1)}, “hi”, znode.owner(c1), c2 watch.data`);
  assert.equal(
    said({protected: true, state: 'deleted'}),
    `${pathOf(1)}, znode.deleted, znode.protected, znode.owner(c1), c2 watch.data`,
  );
  const data = ['a'.repeat(24), 'a'.repeat(25), '\0\x01\x02\x03', '\0\x01\x02\x03\x04', '~sealed~x'];
  assert.deepEqual(
    data.map(it => dataText(btoa(it))),
    [`“${data[0]}”`, `“${data[0]}…”`, '0x00010203', '0x00010203…', '•••'],
  );
  assert.equal(shortName('_c_0123456789ab-lock-0000000007'), '…lock-0000000007');
});

test('a holder’s crash frees the lock only after expiry, and a leaver wakes one in a chain and all in a herd', () => {
  for (const [kind, node, more, key] of [
    ['crash', 'c1', {}, 'tree.lock: tree.after-expiry, tree.lock'],
    ['crash', 'c1', {watches: HERD}, 'tree.notified.herd: tree.all, tree.notified'],
    ['crash', 'c2', {}, 'tree.notified: tree.one, tree.notified'],
    ['crash', 'c3', {}, 'tree.notified: tree.nobody, tree.notified'],
    ['order', 'c1', {}, 'tree.notified: tree.one, tree.notified'],
    ['order', 'c2', {}, null],
    ['crash', 'c1', {queue: [1]}, null],
    ['crash', 'c2', {queue: [1, 2]}, null],
    ['crash', 'c1', {queue: [1, 2]}, 'tree.lock: tree.after-expiry, tree.lock'],
    ['crash', 'c2', {watches: [{...CHAIN[1], client: 'c1'}]}, null],
    ['crash', 'c1', {clients: {c3: {...program(3, WAITS), requests: [{}]}}}, null],
    ['crash', 'c2', {clients: {c1: {...program(1, HAS), wakes: {1: 2099}}}}, null],
    ['crash', 'c2', {clients: {c1: {...program(1, HAS), wakes: {1: 2100}}}}, 'tree.notified: tree.one, tree.notified'],
  ]) {
    const model = modelOf(more);
    const before = new Scene(model.view, LENS);
    const clientIn = scene => ({wakes: scene === before ? {1: 0} : {}});
    const experiment = {isRelevant: true, before, faults: [{kind, node}], asks: [], clientIn};
    assert.equal(keyOf(predictionIn(model, experiment)), key, JSON.stringify([kind, node, more]));
  }
});
