/** What is predicted and shown of the quorum store, at exactly W and R replicas and at one fewer. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {Facts} from '../../static/js/figure/row/facts.js';
import {modelOf} from '../../static/js/figure/row/model.js';
import {verdictOf} from '../../static/js/figure/row/verdict.js';
import quorum from '../../static/js/lenses/quorum.js';
import {board, operations} from '../../static/js/lenses/quorum/board.js';
import {prediction} from '../../static/js/lenses/quorum/predictions.js';
import {prospectOf} from '../../static/js/lenses/quorum/replicas.js';
import {missedBy, slowRule} from '../../static/js/lenses/quorum/versions.js';
import {i18n, keyOf, keysOnly, lensOf, momentOf} from './hand-made.js';

const version = (value, counter, node = 'n1') => ({
  value,
  client: 'c1',
  serial: counter,
  stamp: {node, counter, at: counter},
  past: [[node, counter - 1]],
});
const [OLD, NEW] = [version('old', 1), version('new', 2)];
const RIVAL = {...version('rival', 3, 'n2'), past: [['n1', 1]]};
const store = (versions, options, more) =>
  momentOf(
    lensOf('quorum', quorum, {options: {n: 3, w: 2, r: 2, ask: 'all', ...options}}),
    versions.map(it => ({store: it ? {x: [it].flat()} : {}})),
    more,
  );
const slow = id => ({network: {rules: [`hold ${slowRule(id)}`]}});

function keyFor(op, versions, level, {flying = [], ...more} = {}, options = {}) {
  const request = ['QuorumRequest', 'c1', 'n1', {command: {op, key: 'x'}, level}];
  return keyOf(prediction({scene: store(versions, options, {...more, flying: [request, ...flying]}), asks: [{}]}));
}

test('a read needs R replicas, and may be old if R old ones can answer before a new one', () => {
  for (const [versions, level, more, key] of [
    [[NEW, NEW, NEW], 2, {down: ['n3']}, 'read: new, new'],
    [[NEW, NEW, NEW], 3, {down: ['n3']}, 'read: fails, fails'],
    [[NEW, NEW, NEW], 0, {sides: 'n1|n2 n3'}, 'read: fails, fails'],
    [[OLD, NEW, NEW], 2, {}, 'read: new, new'],
    [[OLD, OLD, NEW], 2, {}, 'read: may-be-old, may-be-old'],
    [[OLD, OLD, NEW], 3, {}, 'read: new, new'],
    [[OLD, OLD, NEW], 2, {down: ['n3']}, 'read: may-be-old, only-old'],
    [[NEW, OLD, OLD], 2, {}, 'read: new, own-copy'],
    [[NEW, RIVAL, OLD], 2, {}, null],
    [[NEW, OLD, OLD], 2, {flying: [['StoreRequest', 'n1', 'n2']]}, null],
    [[NEW, NEW, OLD], 2, {...slow('n3'), flying: [['StoreRequest', 'n1', 'n3', {}, {held: true}]]}, 'read: new, new'],
    [[NEW, NEW, NEW], 2, {down: ['n1']}, null],
  ])
    assert.equal(
      keyFor('get', versions, level, more),
      key,
      JSON.stringify([versions.map(it => it.value), level, more]),
    );
  assert.equal(keyFor('get', [OLD, NEW, NEW], 0, {}, {r: 1}), 'read: may-be-old, may-be-old');
  for (const options of [{sloppy: true}, {writeBack: true}, {antiEntropy: '1s'}, {ask: 'r'}])
    assert.equal(keyFor('get', [NEW, NEW, NEW], 2, {}, options), null);
});

test('a write needs W replicas that are neither down nor held back', () => {
  const [yes, no] = ['stores: yes, stores.yes', 'stores: no, stores.no'];
  for (const [level, more, key] of [
    [2, {down: ['n3']}, yes],
    [3, {down: ['n3']}, no],
    [0, {down: ['n3']}, yes],
    [2, {sides: 'n1|n2 n3'}, no],
    [2, slow('n3'), yes],
    [3, slow('n3'), no],
    [3, slow('n1'), yes],
    [3, {network: {rules: ['drop every StoreRequest n1 -> n2']}}, null],
  ])
    assert.equal(keyFor('put', [OLD, OLD, OLD], level, more, {r: 3}), key, JSON.stringify([level, more]));
  const afterFault = more => keyOf(prediction({scene: store([OLD, OLD, OLD], {r: 1}, more), asks: []}));
  assert.equal(afterFault({sides: 'n1|n2 n3'}), 'writable: yes, stores.yes');
  assert.equal(afterFault({down: ['n1', 'n2']}), 'writable: no, stores.no');
});

test('a sloppy quorum asks one further node for each silent replica, and a thrifty read only R', () => {
  const counted = (settings, kind, down) => {
    const scene = store(Array(5).fill(OLD), {}, {down});
    const {nodes, succeeds} = prospectOf(scene, {n: 3, w: 3, r: 2, ...settings}, scene.members, kind, ['n3']);
    return `${nodes} ${succeeds}`;
  };
  assert.equal(counted({}, 'Store', ['n1']), 'n2,n3 false');
  assert.equal(counted({}, 'Fetch', ['n1']), 'n2,n3 true');
  assert.equal(counted({sloppy: true}, 'Store', ['n1']), 'n2,n3,n4 true');
  assert.equal(counted({sloppy: true}, 'Store', ['n1', 'n4']), 'n2,n3 false');
  assert.equal(counted({ask: 'r'}, 'Fetch', ['n1']), 'n3 false');
});

const WRITE = {
  op: 'put',
  key: 'x',
  value: 'new',
  serial: 2,
  asked: 10,
  answered: 20,
  outcome: 'ok',
  server: 'n1',
  level: 2,
  quorum: ['n1', 'n2'],
  versions: [NEW],
};
const read = (quorum, found, more) => ({
  op: 'get',
  key: 'x',
  serial: 1,
  asked: 20,
  answered: 30,
  outcome: 'ok',
  server: 'n3',
  level: quorum.length,
  quorum,
  versions: [found],
  result: found.value,
  ...more,
});
const asked = (writes, reads, versions = [NEW, NEW, OLD], options = {}) =>
  store(versions, options, {i18n: keysOnly, clients: {c1: {answers: writes}, c2: {answers: reads}}});

test('a read has missed only a write of its key that was confirmed before it began', () => {
  const isMissed = (write, more) => Boolean(missedBy({}, [{answers: [{...WRITE, ...write}]}], read(['n3'], OLD, more)));
  assert.equal(isMissed({}), true);
  for (const write of [{answered: 21}, {outcome: 'failed'}, {key: 'y'}]) assert.equal(isMissed(write), false);
  for (const more of [{outcome: 'failed'}, {versions: [NEW]}, {versions: [version('newer', 3)]}])
    assert.equal(isMissed({}, more), false);
});

test('the board marks who stored and who answered, and says whether they have met', () => {
  const shown = board(asked([WRITE], [read(['n2', 'n3'], NEW)]), null);
  assert.deepEqual(
    shown.rows.map(({cells: {holds, w, r}}) => [holds.text, holds.apples, w?.text, r?.text]),
    [
      ['x = new', ['fresh'], 'quorum.wrote', undefined],
      ['x = new', ['fresh'], 'quorum.wrote', 'quorum.answered'],
      ['x = old', ['stale'], undefined, 'quorum.answered'],
    ],
  );
  assert.deepEqual(shown.remark, {text: 'quorum.overlap', tone: 'good'});
  const stale = board(asked([WRITE], [read(['n3'], OLD)], undefined, {r: 1}), null);
  assert.deepEqual(stale.remark, {text: 'quorum.stale-read', sub: 'quorum.apart', tone: 'bad'});
});

test('the board warns unless W + R > N, and keeps both between 1 and N', () => {
  const shown = (w, r) => board(asked([], [], undefined, {w, r}), null);
  assert.deepEqual(
    [shown(1, 2), shown(1, 3)].map(it => it.remark?.text),
    ['quorum.may-miss', undefined],
  );
  const steps = (w, r) =>
    shown(w, r)
      .columns.slice(1)
      .map(({controls}) => controls.flatMap(it => it.move?.by ?? []));
  assert.deepEqual(
    [steps(1, 3), steps(2, 2)],
    [
      [[1], [-1]],
      [
        [-1, 1],
        [-1, 1],
      ],
    ],
  );
});

test('a request’s phases count up to its own level, and stop where it has failed', () => {
  const phases = write =>
    operations(
      store(
        [NEW, NEW, OLD],
        {},
        {
          clients: {
            c1: {
              answers: [
                {...WRITE, serial: 1},
                {...WRITE, ...write},
              ],
            },
          },
        },
      ),
    ).map(it => [it.steps[1], it.at, it.failed]);
  assert.deepEqual(phases({level: 1}), [['quorum.stored(1 1)', 3, false]]);
  assert.deepEqual(phases({level: 3, outcome: 'failed'}), [['quorum.stored(2 3)', 1, true]]);
  assert.deepEqual(phases({quorum: [], outcome: 'time-out'}), [['quorum.stored(0 2)', 0, true]]);
});

const row = (...args) => modelOf(new Facts(asked(...args)), keysOnly);
const clients = model =>
  model.clients.map(({id, at, title, sub, tone}) => [id, at, title, sub, tone].join(' ').replaceAll('quorum.row.', ''));

test('the row shows each copy, both requests, and where they overlap', () => {
  const model = row([WRITE], [read(['n2', 'n3'], NEW)]);
  assert.deepEqual(
    model.servers.map(it => `${it.value} ${it.version} ${it.tone}`),
    ['new v2 new', 'new v2 new', 'old v1 old'],
  );
  assert.deepEqual(clients(model), ['c1 0 put.ok confirmed new', 'c2 2 get.ok first read']);
  assert.deepEqual([model.overlap, model.formula], [['n2'], {n: 3, w: 2, r: 2, note: ''}]);
  const siblings = row([WRITE], [], [NEW, RIVAL, null]).servers;
  assert.deepEqual(
    siblings.map(it => `${it.value} ${it.version}${it.note} ${it.tone}`),
    ['new quorum.row.sibling new', 'rival quorum.row.sibling rival', '∅  old'],
  );
});

test('the row tells a stale read from one that is older than the last, or overtaken since', () => {
  const reader = (...args) => clients(row(...args))[1];
  assert.equal(reader([WRITE], [read(['n3'], OLD)]), 'c2 2 get.stale first bad');
  assert.equal(reader([WRITE], [read(['n3'], OLD)], [NEW, NEW, NEW]), 'c2 2 get.stale get.overtaken bad');
  const failed = {...WRITE, outcome: 'failed'};
  assert.equal(reader([failed], [read(['n3'], OLD)]), 'c2 2 get.ok first read');
  assert.equal(
    reader([failed], [read(['n1'], NEW), read(['n3'], OLD, {asked: 30, answered: 40})]),
    'c2 2 get.ok get.older bad',
  );
  assert.equal(
    reader([failed], [read(['n1'], NEW), read(['n3'], OLD, {asked: 29, answered: 40})]),
    'c2 2 get.ok first read',
  );
});

test('where W + R > N promises nothing, the formula says why', () => {
  const note = (write, options) =>
    row([{...WRITE, ...write}], [], undefined, options).formula.note.replace('quorum.row.note.', '');
  assert.deepEqual([note({outcome: 'failed'}), note({outcome: 'failed'}, {r: 1})], ['failed', '']);
  assert.deepEqual([note({}, {sloppy: true}), note({}, {sloppy: true, r: 1})], ['sloppy', '']);
  assert.equal(note({level: 1}), 'earlier');
});

test('the verdict counts the reads that miss the write, and promises only what the formula does', () => {
  const kind = (write, versions, options) =>
    verdictOf(new Facts(asked(write ? [{...WRITE, ...write}] : [], [], versions, options)), keysOnly).kind;
  const [some, all] = [
    [NEW, NEW, OLD],
    [NEW, NEW, NEW],
  ];
  for (const [write, versions, options, expected] of [
    [{}, some, {}, 'meets'],
    [{}, some, {r: 1}, 'misses'],
    [{}, all, {r: 1}, 'may-miss'],
    [{level: 1, quorum: ['n1']}, [NEW, OLD, OLD], {}, 'misses'],
    [{level: 1, quorum: ['n1']}, all, {}, 'none-now'],
    [{outcome: 'failed', quorum: ['n1']}, [NEW, OLD, OLD], {}, 'failed'],
    [{}, some, {sloppy: true}, 'sloppy'],
    [null, [OLD, OLD, OLD], {}, 'will-meet'],
  ])
    assert.equal(kind(write, versions, options), expected, JSON.stringify([write, options]));
});

test('a failed write is dashed, and has an empty tab for each answer that it lacks', () => {
  const {servers, clients} = row([{...WRITE, outcome: 'failed', quorum: ['n1']}], [], [NEW, OLD, OLD]);
  assert.deepEqual(
    servers.map(it => it.cells[0].look),
    ['dashed', 'pale', 'pale'],
  );
  assert.deepEqual([clients[0].request.state, clients[0].request.missing], ['failed', ['n2']]);
});

test('a key is missable while R replicas lack a confirmed write', () => {
  const isMissable = r => Boolean(new Facts(asked([WRITE], [], undefined, {r})).missable);
  assert.deepEqual([1, 2].map(isMissable), [true, false]);
});

test('the row’s servers say which is down, and its walls need no words while sides are neighbours', () => {
  const servers = more =>
    modelOf(new Facts(store([OLD, OLD, OLD], {}, more)), i18n).servers.map(it => it.isDown || it.side);
  assert.deepEqual(servers({down: ['n2'], sides: 'n1 n2|n3'}), ['', true, '']);
  assert.deepEqual(
    servers({sides: 'n1 n3|n2'}),
    [1, 2, 1].map(side => `quorum.row.side(${side})`),
  );
});
