/** The moves that show what W + R > N does not prevent, and the presses on the quorum store's board. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Scene} from '../../static/js/lenses/shared/scene.js';
import {play, setLevels} from '../../static/js/room/actions/replicas.js';
import {liveAddress} from '../../static/js/room/playground/addresses.js';
import {beginnings, isUnderWay, nextTry} from '../../static/js/room/playground/limits.js';
import {roomWith} from './pressing.js';

/** The key x has its first replica on n1. */
const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const LENS = {service: 'quorum', client: 'side', described: {options: {n: 3, w: 2, r: 2}}};
const {failed, siblings, sloppy} = beginnings(SERVERS);
const between = (some, others) =>
  some.flatMap(a =>
    others.flatMap(b => [
      [a, b],
      [b, a],
    ]),
  );
const APART = between(SERVERS.slice(0, 2), SERVERS.slice(2));

/** `values` has one letter for each server. */
function factsOf({settings}, values, {cut = [], members = SERVERS, ...more} = {}) {
  const nodes = Object.fromEntries(members.map(id => [id, {status: 'up', services: {quorum: {state: {}}}}]));
  const versionsAt = id => [{value: values[SERVERS.indexOf(id)]}];
  return {
    scene: new Scene({nodes, messages: {}, network: {cut, rules: []}}, LENS),
    settings: {key: 'x', ...settings},
    policy: settings,
    replicas: SERVERS.slice(0, settings.n),
    newest: [{}],
    versionsAt,
    homesAt: () => [],
    wouldBeStale: ids => ids.every(id => versionsAt(id)[0].value === '0'),
    ...more,
  };
}

test('a write that fails reaches too few, and each half of the siblings has enough', () => {
  const strict = {n: 5, sloppy: false, readRepair: false};
  assert.deepEqual([failed.settings, failed.write], [{...strict, w: 3, r: 3}, ['n1', 'n2']]);
  assert.deepEqual(
    [siblings.settings, siblings.sides],
    [
      {...strict, w: 2, r: 4},
      [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    ],
  );
  assert.deepEqual(sloppy.settings, {n: 3, w: 2, r: 2, sloppy: true, readRepair: false});
});

test('a failed write is read, then not read, and then the siblings begin', () => {
  const lastWrite = {outcome: 'failed', value: 'a'};
  for (const [more, expected] of [
    [{policy: null, lastWrite}, failed],
    [{}, failed],
    [{lastWrite}, {name: 'then-read-failed', read: ['n1', 'n2', 'n3']}],
    [
      {lastWrite, read: {result: 'a'}},
      {name: 'try-older', read: ['n3', 'n4', 'n5']},
    ],
    [{lastWrite, cut: APART}, failed],
    [{lastWrite, isOlder: true}, siblings],
    [{isOlder: true, missed: {}}, failed],
  ])
    assert.deepEqual(nextTry(factsOf(failed, 'aa000', more)), expected);
});

test('a rival writes on the other side, a read finds both, and then the sloppy quorum begins', () => {
  const lastWrite = {outcome: 'ok', value: 'a', client: 'Writer2'};
  const newest = [{value: 'a'}, {value: 'b'}];
  for (const [values, more, expected] of [
    ['aa000', {lastWrite}, {name: 'then-rival', write: ['n4', 'n5'], isRival: true}],
    ['aa000', {lastWrite, cut: []}, failed],
    ['aa000', {lastWrite: {...lastWrite, client: 'Rival'}}, failed],
    ['aa000', {lastWrite: {...lastWrite, outcome: ''}}, failed],
    ['aa00b', {newest}, {name: 'then-read-both', sides: [], read: ['n1', 'n2', 'n3', 'n5']}],
    ['aa0bb', {newest, read: {versions: newest}}, sloppy],
    ['aa000', {read: {versions: [{}]}}, failed],
  ])
    assert.deepEqual(nextTry(factsOf(siblings, values, {cut: APART, ...more})), expected);
});

test('a stand-in takes a write, the replicas behind the cut miss it, and it is handed home', () => {
  const standIn = {name: 'then-stand-in', settings: {w: 2, r: 2}, sides: siblings.sides, write: ['n3']};
  const hinted = {cut: APART, homesAt: id => (id === 'n4' ? ['n1'] : []), lastWrite: {quorum: ['n3', 'n4']}};
  for (const [more, expected] of [
    [{}, standIn],
    [{cut: APART, lastWrite: {quorum: ['n1', 'n2']}}, standIn],
    [{settings: {n: 4}}, sloppy],
    [hinted, {name: 'then-read-behind', read: ['n1', 'n2']}],
    [
      {...hinted, read: {}},
      {name: 'then-hand-home', sides: []},
    ],
    [{...hinted, cut: []}, failed],
  ])
    assert.deepEqual(nextTry(factsOf(sloppy, '00aa0', more)), expected);
});

test('only a begun one among three or more servers is under way, and a link leads to no larger cluster', () => {
  const begun = [{}, {isOlder: true}, {isOlder: true, members: SERVERS.slice(3)}];
  assert.deepEqual(
    begun.map(more => isUnderWay(factsOf(failed, '00000', more))),
    [false, true, false],
  );
  const link = (n, room) => liveAddress({n, w: 3, r: 2}, room).replace(/^.*?(?=\/(live|rooms)\b)/, '');
  assert.deepEqual(
    [link(5, 'live'), link(3, 'r 1'), link(6, 'live'), link(3, '')],
    ['/live?show=quorum&nwr=5,3,2', '/rooms/r%201?show=quorum&nwr=3,3,2', '', ''],
  );
});

const OLD = {value: '4', stamp: {node: 'n1', counter: 1}, past: []};
const slow = id => `every StoreRequest * -> ${id} on quorum`;

function boardOf({stored = [OLD], seen = stored, levels, down, network, messages = [], other = {}} = {}) {
  const store = stored.length ? {x: stored} : {};
  const server = id => [id, {status: id === down ? 'crashed' : 'up', services: {quorum: {state: {store}}}}];
  const client = state => ({client: true, status: 'up', services: {side: {state: {route: '', ...state}}}});
  const nodes = {
    ...Object.fromEntries(SERVERS.slice(0, 3).map(server)),
    c1: client({seen: {x: seen}, ...levels}),
    c2: client(other),
  };
  const view = {nodes, messages, network: {cut: [], rules: [], ...network}};
  const listeners = new Set();
  const room = roomWith({
    'playhead.playing': true,
    'playhead.shown': {view, live: true},
    'store.viewAt': () => view,
    'store.subscribe': listener => listeners.add(listener) && (() => listeners.delete(listener)),
    'lenses.of': () => LENS,
  });
  const join = id => {
    nodes[id] = client();
    for (const listener of listeners) listener();
  };
  return {...room, join};
}

async function commandsOf(move, board) {
  const {ctx, log} = boardOf(board);
  await play(ctx, {key: 'x', ...move});
  return log.join('; ').replaceAll(/(?<=at n\d|levels \d \d) on quorum/g, '');
}

test('a slow replica is left with an old value, and the new one is no sibling', async () => {
  const put = 'request c1 put x 8 at';
  for (const [board, expected] of [
    [{}, `hold ${slow('n1')}; ${put} n2`],
    [{down: 'n2'}, `hold ${slow('n1')}; ${put} n3`],
    [{network: {rules: [`hold ${slow('n1')}`, `hold ${slow('n2')}`]}}, `${put} n3`],
    [{stored: []}, `hold ${slow('n1')}; request c1 put x 4 at n1; request c1 put x 6 at n2`],
    [{seen: []}, `hold ${slow('n1')}; request c1 get x at n2; ${put} n2`],
    [{other: {pending: {}}}, `hold ${slow('n1')}; request c1 get x at n2; ${put} n2`],
  ])
    assert.equal(await commandsOf({verb: 'slow', node: 'n1'}, board), expected);
});

test('a replica that is quick again gets the held copies that can reach it', async () => {
  const held = (id, src, dst = 'n1') => ({id, src, dst, held: true, type: 'StoreRequest'});
  const messages = [held(1, 'n2'), held(2, 'n3'), held(3, 'n2', 'n3')];
  const network = {
    rules: [`hold ${slow('n1')}`],
    cut: [
      ['n3', 'n1'],
      ['n1', 'n2'],
    ],
  };
  assert.equal(await commandsOf({verb: 'quick', node: 'n1'}, {messages, network}), `allow ${slow('n1')}; deliver #1`);
  assert.equal(await commandsOf({verb: 'read', node: 'n3'}), 'request c1 get x at n3');
});

test('W and R stay between 1 and N, and every client is told the latest once', async () => {
  for (const [name, by, levels, told] of [
    ['w', 1, {}, '3 2'],
    ['r', -1, {}, '2 1'],
    ['w', 1, {w: 3}, '3 2'],
    ['r', -1, {r: 1}, '2 1'],
  ])
    assert.equal(
      await commandsOf({verb: 'step', name, by}, {levels}),
      `tell c1 levels ${told}; tell c2 levels ${told}`,
    );
  const {ctx, log, join} = boardOf();
  ctx.connection.command = async text => log.push(text);
  await setLevels(ctx, {w: 1, r: 1});
  await setLevels(ctx, {w: 3, r: 1});
  log.length = 0;
  join('c3');
  join('c4');
  ctx.playhead.shown.live = false;
  join('c5');
  assert.deepEqual(
    log.map(it => it.replace(' on quorum', '')),
    ['tell c3 levels 3 1', 'tell c4 levels 3 1'],
  );
});
