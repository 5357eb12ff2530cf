/** What the panels compute before they draw. */

import assert from 'node:assert/strict';
import {readdirSync, readFileSync} from 'node:fs';
import test from 'node:test';

import {I18n} from '../../static/js/core/i18n.js';
import {changedRows, lastEventAt} from '../../static/js/room/panels/changes.js';
import {EventWindow} from '../../static/js/room/panels/eventwindow.js';
import {keepsEvent, pastMessages} from '../../static/js/room/panels/filters.js';
import {laneNames, moment, span} from '../../static/js/figure/format.js';
import {momentIn, momentUrl, packedIn, packJournal, unpackJournal} from '../../static/js/core/link.js';
import {marksOf} from '../../static/js/room/panels/logs.js';
import {tokenize} from '../../static/js/room/panels/python.js';
import {jsonOf} from '../../static/js/figure/zookeeper-values.js';
import {event} from './event.js';
import {ROOT} from './told.js';

const joined = source =>
  tokenize(source)
    .map(line => line.map(p => p.text).join(''))
    .join('\n');

test('the pieces of Python join to the source', () => {
  const odd = [
    'def f(self, x="a#b"):',
    '    # say "why"',
    "    r'''two",
    "lines'''",
    '    return 0x1F + é @ "open',
  ].join('\n');
  assert.equal(joined(odd), odd);
  for (const name of readdirSync(`${ROOT}protocols`, {recursive: true, encoding: 'utf8'}).filter(name =>
    name.endsWith('.py'),
  )) {
    const source = readFileSync(`${ROOT}protocols/${name}`, 'utf8');
    assert.equal(joined(source), source, name);
  }
});

test('Python is coloured by what it is', () => {
  const pieces = tokenize('def grant(self): # why\n    return f"x{1}" if 12 else None')
    .flat()
    .filter(p => p.kind);
  assert.deepEqual(
    pieces.map(p => [p.text, p.kind]),
    [
      ['def', 'kw'],
      ['grant', 'def'],
      ['self', 'self'],
      ['# why', 'com'],
      ['return', 'kw'],
      ['f"x{1}"', 'str'],
      ['if', 'kw'],
      ['12', 'num'],
      ['else', 'kw'],
      ['None', 'kw'],
    ],
  );
});

test('a diagram has lines for a few clients and the chosen one', () => {
  const names = ['n1', 'n2', ...Array.from({length: 12}, (_, i) => `k${i + 1}`)];
  const view = {nodes: Object.fromEntries(names.map(n => [n, {client: n[0] === 'k'}]))};
  assert.deepEqual(laneNames(view, 'n1'), names.slice(0, 10));
  assert.deepEqual(laneNames(view, 'k12'), [...names.slice(0, 9), 'k12']);
});

test('a moment survives its link', async () => {
  const commands = Array.from({length: 3000}, (_, i) => [i, i * 1000, `crash n${i % 5}`]);
  const journal = `{"title":"分布式 ✓","big":9007199254740993,"commands":${JSON.stringify(commands)}}`;
  const url = momentUrl('http://x', await packJournal(journal));
  assert.equal(await unpackJournal(packedIn(new URL(url).hash)), journal);
  assert.match(url, /^http:\/\/x\/open#j=[\w-]+$/);
});

test('a link that was cut short is refused', async () => {
  for (const packed of ['', '!!!', 'AAAA', 'q1ZKz89RsgJTAA']) await assert.rejects(unpackJournal(packed));
});

test('a link that unpacks without end is cut off', async () => {
  const bomb = await packJournal('x'.repeat(9_000_000));
  await assert.rejects(unpackJournal(bomb), RangeError);
});

test('the explained events are kept with what people did', () => {
  const events = [
    event(1, 'send', 'n1'),
    event(2, 'deliver', 'n2', [], [['commit', {}]]),
    event(3, 'crash', 'n1'),
    event(4, 'save', 'n2'),
  ];
  const keep = (show, node) => events.filter(e => keepsEvent(e, {show, node})).map(e => e.seq);
  assert.deepEqual(
    [keep('all', ''), keep('rules', ''), keep('all', 'n2'), keep('rules', 'n1')],
    [[1, 2, 3, 4], [2, 3], [2, 4], [3]],
  );
});

test('past messages come newest first and filtered', () => {
  const events = [
    event(1, 'send', 'n1', ['n2', 'A', {}, 5]),
    event(2, 'send', 'n1', ['n3', 'V', {}, 5]),
    event(3, 'deliver', 'n2', [1, 'n1', 'A']),
    event(4, 'drop', '', [2, 'lost']),
    event(5, 'deliver', 'n9', [77, 'n1', 'A']),
  ];
  const find = (filter, limit = 9) =>
    pastMessages(events, seq => events[seq - 1], filter, limit).map(p => [p.id, p.end, p.reason, p.sent, p.at]);
  const lost = [2, 'drop', 'lost', 20, 40],
    delivered = [1, 'deliver', '', 10, 30];
  assert.deepEqual(find({type: '', node: ''}), [lost, delivered]);
  assert.deepEqual(find({type: 'A', node: ''}), [delivered]);
  assert.deepEqual(find({type: '', node: 'n3'}), [lost]);
  assert.deepEqual(find({type: '', node: ''}, 1), [lost]);
});

/** 100,000 events, every tenth of them explained, that count how often one was looked at. */
function long() {
  return {
    head: 100000,
    oldest: 1,
    asked: 0,
    event(seq) {
      this.asked++;
      return seq >= this.oldest && seq <= this.head
        ? event(seq, 'send', seq % 2 ? 'n1' : 'n2', [], seq % 10 ? [] : [['commit', {}]])
        : undefined;
    },
  };
}

test('the unfiltered list knows its rows without loading any', () => {
  const trace = long();
  const rows = new EventWindow(trace);
  trace.oldest = 501;
  assert.deepEqual(
    [rows.length, rows.seqAt(0), rows.rowOf(501), rows.rowOf(99999), rows.reach(700), trace.asked],
    [99500, 501, 0, 99498, 0, 0],
  );
});

test('the filtered list grows at both ends and starts afresh after a jump', () => {
  const trace = long();
  const rows = new EventWindow(trace);
  rows.filter = {show: 'rules', node: ''};
  rows.reach(50000);
  assert.deepEqual([rows.found[0], rows.found.at(-1), rows.seqAt(rows.rowOf(50000))], [49400, 50600, 50000]);
  assert.ok(trace.asked < 3000);
  assert.ok(rows.earlier() > 0 && rows.later() > 0);
  assert.ok(rows.found.every((seq, i, all) => !i || seq === all[i - 1] + 10));
  rows.reach(90000);
  assert.ok(rows.found[0] > 80000 && rows.length < 300);
});

test('changed fields are marked with what they were', () => {
  const e = event(
    9,
    'deliver',
    'n1',
    [],
    [],
    [
      ['commitIndex', 4],
      ['matchIndex', 'merge', {n2: 4}, []],
      ['log', 2, [{}]],
      ['@election', [1, 2]],
    ],
  );
  const rows = changedRows(
    e,
    {commitIndex: 3, matchIndex: {n2: 3, n3: 4}, log: [{}, {}]},
    {commitIndex: 4, matchIndex: {n2: 4, n3: 4}, log: [{}, {}, {}]},
    n => `${n} entries`,
  );
  assert.deepEqual(
    [...rows],
    [
      ['commitIndex', '3'],
      ['matchIndex[n2]', '3'],
      ['log', '2 entries'],
    ],
  );
  const events = [
    event(1, 'deliver', 'n1', [], [['commit', {}]]),
    event(2, 'send', 'n1'),
    event(3, 'deliver', 'n2', [], [['x', {}]]),
  ];
  assert.equal(lastEventAt(seq => events[seq - 1], 'n1', 'raft', 3).seq, 1);
});

test('the marks of a log are those of the latest leader that runs', () => {
  const lens = {
    service: 'raft',
    standing: s => (s.role === 'leader' ? 'leads' : 'follows'),
    era: s => s.term,
    marks: (s, peer) => [{key: 'match', index: s.matchIndex[peer] ?? 0}],
  };
  const node = (role, term, n, more = {}, status = 'up') => ({
    status,
    client: false,
    services: {raft: {state: {role, term, n, ...more}}},
  });
  const view = {
    nodes: {
      n1: node('leader', 2, 3, {matchIndex: {n2: 1}, nextIndex: {n2: 9}}, 'crashed'),
      n2: node('follower', 3, 2),
      n3: node('leader', 3, 4, {matchIndex: {n2: 2}, nextIndex: {n2: 5}}),
      c1: {status: 'up', client: true, services: {}},
    },
  };
  const shown = {view, lens, state: id => view.nodes[id].services.raft.state};
  const marks = ['n1', 'n2', 'n3'].map(id => marksOf(shown, id).map(mark => mark.index));
  assert.deepEqual(marks, [[0], [2], []]);
});

test('times are short and exact', () => {
  assert.deepEqual([850, 1500, 132_400, 999_900, 4_218_000].map(span), [
    '850 µs',
    '1.5 ms',
    '132 ms',
    '1.0 s',
    '4.2 s',
  ]);
  assert.equal(moment(4_218_499), '4.218 s');
});

test('nodes are listed as people count, and a crowd in short', () => {
  const i18n = Object.assign(new I18n('en'), {classify: name => (name === 'quorum' ? 'node' : '')});
  const parts = nodes =>
    i18n
      .reference('quorum', nodes)
      .map(p => p.text)
      .join('');
  const crowd = Array.from({length: 13}, (_, i) => `n${13 - i}`);
  assert.equal(parts(['n1', 'n10', 'n2']), 'n1, n2, n10');
  assert.equal(parts(crowd), 'n1, n2, n3, n4, …, n13');
  assert.equal(i18n.word('quorum', crowd), 'n1, n2, n3, n4, …, n13');
  assert.equal(i18n.word('steps', ['b', 'a']), 'b, a');
});

test('what is missing is none, a leader too', async () => {
  const texts = readdirSync(`${ROOT}static/i18n/en`)
    .filter(name => name.endsWith('.json'))
    .map(name => JSON.parse(readFileSync(`${ROOT}static/i18n/en/${name}`, 'utf8')));
  const i18n = new I18n('en', {load: async () => Object.assign({}, ...texts)});
  await i18n.ready();
  const missing = [
    ['accepted', null],
    ['slots', []],
    ['result', null],
    ['leader', null],
    ['value', ''],
  ];
  assert.deepEqual(
    missing.map(([name, value]) => i18n.word(name, value)),
    ['none', 'none', 'none', 'none', ''],
  );
});

test('JSON is laid out as it is written', () => {
  const text = '\ufeff{"id":12345678901234567890,"price":1.10, "none":[],"in":{"a":[1,{}]},"t":"a,\\"{b"}';
  assert.equal(
    jsonOf(text),
    `{
  "id": 12345678901234567890,
  "price": 1.10,
  "none": [],
  "in": {
    "a": [
      1,
      {}
    ]
  },
  "t": "a,\\"{b"
}`,
  );
  assert.equal(jsonOf('{1}') ?? null, null);
});

test('a link to a moment leads to an earlier one, before which less was commanded', async () => {
  const journal = {
    config: {seed: 7},
    commands: [
      [0, 0, 'crash n1'],
      [40, 900, 'crash n2'],
    ],
    seq: 90,
    time: 2000,
  };
  const url = momentUrl('http://x/base', await packJournal(JSON.stringify(journal)), '?open=panel');
  const earlier = await momentIn(url, {seq: 40, time: 950.5});
  assert.equal(earlier.split('#')[0], 'http://x/base/open?open=panel');
  const read = JSON.parse(await unpackJournal(packedIn(new URL(earlier).hash)));
  assert.deepEqual(read, {...journal, commands: [[0, 0, 'crash n1']], seq: 40, time: 951});
  for (const same of [
    [url, {seq: 90, time: 1}],
    ['/lessons/a#b', {seq: 1, time: 1}],
  ])
    assert.equal(await momentIn(...same), same[0]);
});
