/** What ZAB's and ZooKeeper's lenses say where the judge's runs do not lead: real servers' logs, long paths, failed writes. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';

import {I18n} from '../../static/js/core/i18n.js';
import {labelsOf} from '../../static/js/figure/tree/words.js';
import {EMPTY} from '../../static/js/figure/tree/znodes.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {ofRequests as conclusions} from '../../static/js/lenses/zookeeper/outcomes.js';
import {requestText, shortPath} from '../../static/js/lenses/shared/znode-requests.js';
import zab from '../../static/js/lenses/zab.js';
import zookeeper from '../../static/js/lenses/zookeeper.js';

const read = name => JSON.parse(readFileSync(new URL(`../../static/i18n/en/${name}.json`, import.meta.url), 'utf8'));
const i18n = new I18n('en', {load: async () => ({...read('stage'), ...read('zab'), ...read('zookeeper')})});
await i18n.ready();

const zxid = (epoch, counter) => epoch * 2 ** 32 + counter;
const lens = zab(baseLens('zab', {groups: []}));

function momentOf(...states) {
  const nodes = Object.fromEntries(
    states.map((state, i) => [`n${i + 1}`, {status: 'up', services: {zab: {state, timers: {}}}}]),
  );
  return new Moment({seq: 1, nodes, messages: {}, network: {cut: [], groups: []}}, lens, 0, i18n, {range: () => []});
}

function looking(id, currentEpoch, lastProcessed, vote) {
  return {role: 'looking', phase: 'election', currentEpoch, lastProcessed, vote, votes: {[id]: vote}};
}

test('each vote has the reason that decided it', () => {
  const vote = {leader: 'n4', peerEpoch: 2, zxid: zxid(2, 3)};
  const last = [zxid(1, 9), zxid(2, 1), zxid(2, 3), zxid(2, 3)];
  const moment = momentOf(...last.map((own, i) => looking(`n${i + 1}`, i ? 2 : 1, own, vote)));
  assert.deepEqual(
    lens.board(moment, null).rows.map(({note}) => note.sub),
    ['epoch 2 > 1', 'zxid 2.3 > 2.1', 'tie: higher myid', 'last zxid 2.3'],
  );
});

test('of real servers, whose logs give no zxids, only the votes are told', () => {
  const vote = {leader: 'n2', peerEpoch: 0, zxid: 0, round: null, state: 'looking'};
  const moment = momentOf(looking('n1', 0, null, vote), {role: 'looking', vote, votes: {}, round: null}, {});
  const [election] = lens.operations(moment);
  const {rows} = lens.board(moment, election);
  assert.equal(election.steps[0], 'Election: 1 of 2 for n2');
  assert.deepEqual(
    rows.map(({note, earlier}) => [note?.text, note?.sub, earlier]),
    [
      ['votes for n2', '', ''],
      [undefined, undefined, ''],
      [undefined, undefined, ''],
    ],
  );
  assert.equal(lens.pill({type: 'Notification', fields: vote}, i18n), 'vote for n2');
});

test('what an established leader lacks is doomed, but not what lies before its log', () => {
  const log = (...zxids) => zxids.map(one => ({zxid: one, command: {op: 'put', key: 'x', value: '1'}}));
  const leader = {
    role: 'leading',
    phase: 'broadcast',
    currentEpoch: 2,
    snapshot: {zxid: zxid(1, 2)},
    log: log(zxid(1, 2)),
  };
  const old = {role: 'looking', currentEpoch: 1, log: log(zxid(1, 1), zxid(1, 2), zxid(1, 3))};
  const [ahead, {cells}] = lens.board(momentOf(leader, old, {}), null).rows;
  assert.deepEqual([ahead.cells[1].text, ahead.cells[2].sub], ['snapshot', cells[2].sub]);
  assert.deepEqual(
    Object.values(cells).map(({look}) => look),
    ['dashed', 'dashed', 'doomed'],
  );
});

test('messages say what they carry, however long the path', () => {
  const zk = zookeeper(baseLens('zookeeper', {groups: []}));
  const pill = (type, fields) => zk.pill({type, fields}, i18n);
  assert.equal(pill('Call', {operation: {op: 'create2', path: '/app'}}), 'create /app');
  assert.equal(pill('Trunc', {zxid: zxid(1, 1)}), 'cut after 1.1');
  assert.equal(pill('AckEpoch', {lastZxid: zxid(1, 2)}), 'accepted; I have 1.2');
  assert.equal(pill('AckEpoch', {lastZxid: 0}), 'accepted; I have nothing');
  assert.equal(pill('Reply', {error: -110}), 'failed: NodeExists');
  const paths = ['/lock/n-0000000012', '/lock/c2-1-lock-0000000003', '/services/payments/a', `/${'😀'.repeat(30)}`];
  assert.deepEqual(paths.map(shortPath), ['/lock/n#12', 'lock#3', '…/a', `…${'😀'.repeat(10)}`]);
  for (const time of ['/b-1767225600000', '/b-1700000000000', '/b-1767225600'])
    assert.doesNotMatch(shortPath(time), /#/);
  const sequential = path => requestText({op: 'create', flags: 2, path}, {has: () => false});
  assert.deepEqual(['/hello-', '/lock/100000186001-1-lock-', '/q/'].map(sequential), [
    'create /hello#N',
    'create lock#N',
    'create /q/#N',
  ]);
});

test('any write ends in a conclusion, and so does a line that asks for none', () => {
  const conclude = (order, error, client = {}) => {
    const data = {request: 'setData /a', error, zxid: '0x100000001'};
    const asked = {'client-asks': [{node: 'z1', data}], 'answer-to': [{node: 'z1', data}]};
    const experiment = {
      asks: [{node: 'z1', body: [order], why: []}],
      all: rule => (error && asked[rule]) || [],
      clientIn: at => ({...client, shell: {count: at === experiment.scene ? 1 : 0}}),
      scene: momentOf({}, {}, {}),
      before: momentOf({}, {}, {}),
    };
    return conclusions.order(experiment)?.key.split('.').at(-1);
  };
  assert.equal(conclude('zk set /a 1', 'OK'), 'changed');
  assert.equal(conclude('zk set /a 1', 'NO_NODE'), 'refused');
  assert.equal(conclude('zk set', ''), 'unchanged');
  assert.equal(conclude('zk set /a 1', '', {lines: ['set /a 1']}), undefined);
});

test('a read is asked of one server, which answers from its own copy', () => {
  const zk = zookeeper(baseLens('zookeeper', {groups: []}));
  const asked = {xid: 4, operation: {op: 'getData', path: '/a'}};
  const event = (seq, kind, node, body, why = []) => ({seq, kind, node, body, why, service: 'zookeeper'});
  const call = event(1, 'send', 'c1', ['n2', 'Call', asked]);
  const answer = error => [
    call,
    event(2, 'send', 'n2', ['c1', 'Reply', {xid: 4, error}]),
    event(3, 'deliver', 'c1', [2, 'n2', 'Reply'], [['answer-to', {request: 'getData /a'}]]),
  ];
  const strips = (requests, events, messages = {}) => {
    const nodes = {c1: {client: true, status: 'up', services: {[zk.client]: {state: {server: 'n2', requests}}}}};
    const moment = new Moment({seq: events.length, nodes, messages, network: {cut: []}}, zk, 0, i18n, {
      range: () => events,
    });
    return zk.operations(moment).map(({key, title, steps, at}) => [key, title, steps[at] ?? steps.at(-1), at]);
  };
  const reply = {service: 'zookeeper', type: 'Reply', dst: 'c1', fields: {xid: 4}};
  assert.deepEqual(strips([asked], [call]), [['c1 4', 'get /a', 'c1 asks n2', 0]]);
  assert.deepEqual(strips([asked], [call], {2: reply}), [['c1 4', 'get /a', 'Read from its own copy', 1]]);
  assert.deepEqual(strips([], answer(0)), [['c1 4', 'get /a', 'Answered', 3]]);
  assert.deepEqual(strips([], answer(-101)), [['c1 4', 'get /a', 'Failed: NoNode', 3]]);
  assert.deepEqual(strips([], [...answer(0), event(4, 'deliver', 'n1', [], [['established', {}]])]), []);
});

test('the result of the button that creates a znode is not that of another write by its client', () => {
  const used = (request, error) => ({node: 'c1', data: {request, error}});
  const writes = [used('create /stage', 'NodeExists'), used('create /hello-', 'NoAuth')];
  const experiment = {
    asks: [{node: 'c1', why: [['client-asks', writes[1].data]]}],
    scene: {members: [], up: []},
    clientIn: () => ({}),
    all: rule => (['client-asks', 'answer-to'].includes(rule) ? writes : []),
  };
  assert.equal(conclusions.order(experiment).params.request, 'create /hello-');
});

test('what follows a snapshot stands after the older log of a server that does not know what is committed', () => {
  const log = (...zxids) => zxids.map(one => ({zxid: one, command: {op: 'put', key: 'x', value: '1'}}));
  const after = (last, ...zxids) => ({snapshot: {zxid: last}, log: log(...zxids)});
  const old = {log: log(zxid(1, 1), zxid(1, 2))};
  const titles = (...states) => lens.board(momentOf(old, ...states), null).columns.map(({title}) => title);
  const newest = after(zxid(5, 1), zxid(6, 1));
  assert.deepEqual(titles(newest), ['epoch 1', 'epoch 1', 'epoch 6']);
  assert.deepEqual(titles(newest, after(zxid(1, 2), zxid(5, 1), zxid(6, 1))).slice(2), ['epoch 5', 'epoch 6']);
  const diverged = after(zxid(1, 1), zxid(5, 1), zxid(6, 1));
  assert.deepEqual(titles(newest, diverged), ['epoch 1', 'epochs 1, 5', 'epoch 6']);
});

test("a server's label says what it counts", () => {
  const {centre} = zookeeper(baseLens('zookeeper', {groups: []}));
  assert.equal(centre({role: 'following', tree: {znodes: 4}}, i18n), '4 znodes');
});

test('a commit keeps its line when all who knew of it have crashed', () => {
  const log = [1, 2, 3].map(counter => ({zxid: zxid(1, counter), command: null}));
  const moment = momentOf(...[0, zxid(1, 1), zxid(1, 1)].map(committed => ({log, committed})));
  moment.trace = {range: () => [{seq: 1, why: [], patch: [['committed', zxid(1, 2)]]}]};
  assert.equal(lens.board(moment, null).line.after, '2');
});

test('a holder whose znode somebody has deleted only thinks that it has the lock', () => {
  const [belief] = labelsOf(
    {view: {network: {}}, tree: EMPTY},
    {session: 7, belief: 'lock'},
    0,
    {t: key => key},
    false,
  );
  assert.equal(belief, 'tree.belief.lock.wrongly');
});
