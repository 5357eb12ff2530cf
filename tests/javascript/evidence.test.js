/** Boards and nodes speak of the request that is followed, and keep what decides its outcome in sight. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';
import {catalogue} from '../judge/theatre.js';
import {I18n} from '../../static/js/core/i18n.js';
import {boardShapes} from '../../static/js/figure/board/draw.js';
import {summaryOf} from '../../static/js/figure/board/summary.js';
import {unconcluded} from '../../static/js/figure/unconcluded.js';
import twoPhases from '../../static/js/lenses/2pc.js';
import threePhases from '../../static/js/lenses/3pc.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import paxos from '../../static/js/lenses/paxos.js';
import quorum from '../../static/js/lenses/quorum.js';
import saga from '../../static/js/lenses/saga.js';
import {Scene} from '../../static/js/lenses/shared/scene.js';
import tcc from '../../static/js/lenses/tcc.js';
import {isDormant} from '../../static/js/room/actions/patient-clients.js';

const spoken = JSON.parse(readFileSync(new URL('../../static/i18n/en/later/access.json', import.meta.url), 'utf8'));
const i18n = new I18n('en', {load: async () => ({...catalogue('en'), ...spoken})});
await i18n.ready();

/** The board of the latest operation, and each node's state as the ring tells it. */
function shown(lens, states, {crashed = '', messages = {}} = {}) {
  const nodes = Object.entries(states).map(([id, state]) => {
    const client = !id.startsWith('n');
    const services = {[client ? lens.client : lens.service]: {state, timers: {}}};
    return [id, {client, status: id === crashed ? 'crashed' : 'up', since: 0, services}];
  });
  const view = {seq: 9, nodes: Object.fromEntries(nodes), messages, network: {cut: [], rules: []}};
  const moment = new Moment(view, lens, 0, i18n, {range: () => []});
  const board = lens.board(moment, lens.operations(moment).at(-1) ?? null);
  return {board, told: id => (board.about && lens.stateAbout?.(states[id], board.about)) || states[id]};
}

const storeOf = n => quorum({...baseLens('quorum', {options: {n, w: 2, r: 3}}), client: 'client-quorum'});
const version = (value, at = 1) => [{value, stamp: {node: 'n1', counter: at, at}, past: []}];
const put = (key, value) => ({
  op: 'put',
  key,
  value,
  serial: 1,
  outcome: 'ok',
  quorum: ['n1', 'n2'],
  asked: 1,
  answered: 2,
  versions: [],
});

test('a read that has failed has not met the write', () => {
  const store = {x: version('1')};
  const get = {op: 'get', key: 'x', client: 'c2', serial: 1};
  const remark = (c2, messages) =>
    shown(storeOf(3), {n1: {store}, n2: {store}, n3: {}, c1: {answers: [put('x', '1')]}, c2}, {messages}).board.remark;
  const over = outcome => remark({answers: [{...get, outcome, quorum: ['n1', 'n2'], asked: 3, versions: store.x}]});
  const onItsWay = status => {
    const reply = {
      type: 'QuorumReply',
      service: 'quorum',
      dst: 'c2',
      fields: {serial: 1, status, quorum: ['n1', 'n2']},
    };
    return remark({pending: {command: get, server: 'n2', at: 3}}, {1: reply});
  };
  for (const told of [over, onItsWay]) {
    assert.equal(told('ok').text, 'The two quorums overlap at n1, n2.');
    assert.equal(told('failed'), undefined);
  }
});

test('the read with which the playground turns to a key is not on the board', () => {
  const store = {x: version('1'), y: version('a')};
  const read = {op: 'get', key: 'x', serial: 1, outcome: 'ok', level: 3, quorum: ['n1', 'n2', 'n3'], asked: 3};
  const boardAfter = (client, key) => {
    const clients = {c1: {answers: [put('x', '1')]}, [client]: {answers: [{...read, key, versions: store[key]}]}};
    return shown(storeOf(3), {n1: {store}, n2: {store}, n3: {store}, ...clients}).board;
  };
  const marked = ({rows}, column) => rows.filter(({cells}) => cells[column]).map(({id}) => id);
  assert.deepEqual(marked(boardAfter('Reader', 'x'), 'r'), read.quorum);
  const same = boardAfter('Writer', 'x');
  assert.deepEqual([marked(same, 'w'), marked(same, 'r'), same.remark], [['n1', 'n2'], [], undefined]);
  const other = boardAfter('Writer', 'y');
  assert.deepEqual([other.about.key, marked(other, 'w')], ['y', []]);
});

test('replicas show the key of the board, and shards their own', () => {
  const x = version('new');
  const states = {n1: {store: {x, y: version('a')}}, n2: {store: {x}}, n3: {}, c1: {answers: [put('y', 'a')]}};
  const values = lens => ['n1', 'n2'].map(id => lens.centre(shown(lens, states).told(id)));
  assert.deepEqual(values(storeOf(3)), ['y=a', '']);
  assert.deepEqual(values(storeOf(1)), ['y=a', 'x=new']);
});

test('without a board to follow, a replica shows the key that was written last', () => {
  const centre = store => storeOf(3).centre({store});
  assert.equal(centre({x: version('new', 1), y: version('a', 2)}), 'y=a');
  assert.equal(centre({x: version('new', 3), y: version('a', 2)}), 'x=new');
  assert.equal(centre({}), '');
});

const log = ['t1', 't2'].map(txn => ({kind: 'commit', txn}));
const committed = [{log}, {log, states: {t1: 'c', t2: 'c'}}, {log: [log[0]], states: {t1: 'c'}}];
const done = {status: 'done'};
for (const [service, make, [n1, n2, n3]] of [
  ['tcc', tcc, [{}, {fence: {t1: 'rolled-back', t2: 'committed'}}, {fence: {t1: 'committed'}}]],
  ['saga', saga, [{}, {steps: {t2: done, t1: {status: 'refused'}}}, {steps: {t1: done}}]],
  ['2pc', twoPhases, committed],
  ['3pc', threePhases, committed],
])
  test(`${service}: a node that has not heard of a transfer has no sign of the previous one`, () => {
    const lens = make(baseLens(service, {options: {}}));
    const {told} = shown(lens, {n1: {...n1, role: 'coordinator'}, n2, n3});
    const signs = id => lens.signs(told(id), {i18n}).map(({sign}) => sign);
    assert.deepEqual([signs('n2'), signs('n3')], [['done'], []]);
  });

test('in one line, a disk that is pre-committed differs from one that has voted yes', () => {
  const yes = account => ({kind: 'yes', txn: 't1', updates: [{account, before: 5000, after: 4000}]});
  const n2 = {log: [yes('A'), {kind: 'precommit', txn: 't1'}], forced: 2};
  const {board} = shown(threePhases(baseLens('3pc', {options: {}})), {n1: {}, n2, n3: {log: [yes('B')], forced: 1}});
  assert.deepEqual(
    board.rows.slice(1).map(({cells}) => cells.disk.brief),
    ['5000 pre-commit', '5000 → 4000?'],
  );
});

test('a participant has not voted while its vote is being written', () => {
  const lens = twoPhases(baseLens('2pc', {options: {}, words: '2pc'}));
  const state = {role: 'participant', states: {t1: 'w'}, log: [{kind: 'yes', txn: 't1'}], forced: 1};
  const roleWhile = busyUntil =>
    lens.roleAmong(state, {view: {nodes: {n2: {services: {'2pc': {state, busyUntil}}}}}, id: 'n2', i18n});
  assert.deepEqual([roleWhile(9), roleWhile(0)], ['writing', 'voted yes']);
});

const at = (state, busyUntil = 0) => ({view: {nodes: {n1: {services: {'2pc': {state, busyUntil}}}}}, id: 'n1', i18n});

test('a decision that is being written has no tick, and is not counted as on disk', () => {
  const lens = twoPhases(baseLens('2pc', {options: {}, words: '2pc'}));
  const s = {role: 'coordinator', states: {t1: 'c'}, log: [{kind: 'commit', txn: 't1'}], forced: 1};
  const labelAt = here => [lens.centre(s, i18n, here), lens.countLog(s, here).commit];
  assert.deepEqual(labelAt(at(s, 9)), ['', undefined]);
  assert.deepEqual(labelAt(at(s)), ['✓', 1]);
});

test('a label about two transfers names both', () => {
  const lens = twoPhases(baseLens('2pc', {options: {}, words: '2pc'}));
  const log = [{kind: 'yes', txn: 't1', updates: [{before: 5, after: 6}]}];
  const own = {
    role: 'participant',
    states: {t1: 'w', t2: 'a'},
    inDoubt: ['t1'],
    locks: {B: 't1'},
    accounts: {B: 5},
    log,
  };
  const s = lens.stateAbout(own, {txn: 't2'});
  assert.match(lens.holding(s, at(s)).title, /t1/);
  assert.match(lens.signs(s, at(s)).find(({sign}) => sign === 'undone').title, /t2/);
  assert.equal(lens.roleAmong({...s, blocked: true}, at(s)), lens.roleAmong({...own, blocked: true}, at(s)));
});

test('a page that lacks earlier ballots does not say which one chose first', () => {
  const ballot = {round: 5, node: 'n1'};
  const s = {promised: ballot, accepted: {ballot, value: 'red'}};
  const {board} = shown(paxos(baseLens('paxos', {options: {}})), {n1: s, n2: s, n3: s});
  assert.equal(board.columns[0].foot.text, i18n.t('board.paxos.chosen.by-now', {value: 'red'}));
});

test('a client that gives up only much later is passed over for a new request', () => {
  const services = {'client-quorum': {state: {pending: {}}, timers: {timeout: [0, 10_000_000]}}};
  assert.ok(isDormant({time: 0, nodes: {c1: {services}}}, storeOf(3), 'c1'));
});

/** Ballot 5 of n1 collects promises. n2 has accepted blue in ballot 2, and n3, which is down, red in ballot 4. */
function afterThreeBallots(lens, decree = 0) {
  const ballot = {round: 5, node: 'n1', decree};
  const having = (value, ballot) => ({promised: ballot, accepted: {ballot, value}});
  const n1 = {promised: ballot, ballot, phase: 'prepare', wanted: 'blue', promises: {n1: null}};
  const [n2, n3] = [having('blue', {round: 2, node: 'n2'}), having('red', {round: 4, node: 'n3'})];
  return shown(lens, {n1, n2, n3}, {crashed: 'n3'}).board;
}

const titlesIn = (board, right) =>
  boardShapes(board, {left: 0, right, top: 0, bottom: 300}, 16, i18n).grid.columns.map(({column}) => column.title);

test('beside a question, no fold hides what an acceptor would report', () => {
  const lens = paxos(baseLens('paxos', {}));
  const board = afterThreeBallots(unconcluded(lens));
  assert.deepEqual(titlesIn(board, 900), ['ballot 2.n2', 'ballot 4.n3', 'ballot 5.n1']);
  assert.deepEqual(titlesIn(board, 340), ['last accepted']);
  assert.match(summaryOf(board, i18n).join(' '), /n2: .*last accepted: blue.*ballot 2.* n3: .*red.*ballot 4/);
  assert.deepEqual(titlesIn(afterThreeBallots(lens), 340), ['ballot 5.n1']);
  assert.deepEqual(titlesIn(afterThreeBallots(unconcluded(lens), 1), 340), ['ballot 5.n1']);
});

test('where no majority is fully connected, Paxos names who still reaches one', () => {
  const lens = paxos(baseLens('paxos', {}));
  const node = {status: 'up', services: {paxos: {state: {}, timers: {}}}};
  const cut = [
    ['n1', 'n3'],
    ['n3', 'n1'],
  ];
  const nodes = {n1: node, n2: node, n3: node, n4: {...node, status: 'crashed'}, n5: {...node, status: 'crashed'}};
  const {key, params} = lens.limits(new Scene({nodes, messages: {}, network: {cut, rules: []}}, lens));
  assert.deepEqual([key, params.nodes], ['situation.paxos.through', ['n2']]);
});
