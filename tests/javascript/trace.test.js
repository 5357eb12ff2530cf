/** From the trace to pictures, without the pictures: reducer, history, store and live clock. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';

import {LiveClock} from '../../static/js/core/clock.js';
import {bodyOf} from '../../static/js/core/events.js';
import {History} from '../../static/js/core/history.js';
import {decodeEvent, reduce} from '../../static/js/core/reduce.js';
import {Store} from '../../static/js/core/store.js';
import {requestsBefore} from '../../static/js/room/zookeeper/journey.js';
import {ROOT, told} from './told.js';

const events = told.events.map(decodeEvent);
const first = told.views[0];
const pause = (ms = 0) => new Promise(done => setTimeout(done, ms));
const base = seq => ({seq, time: seq * 10, nodes: {}, messages: {}, network: {}, laws: {}});
const row = seq => [seq, seq * 10, 'command', '', '', 0, [''], [], []];
const rows = (after, count) => Array.from({length: count}, (_, i) => row(after + 1 + i));

test("reducing gives the simulator's own view after every command", () => {
  const kinds = new Set(events.map(e => e.kind));
  for (const kind of [
    'send',
    'deliver',
    'drop',
    'hold',
    'reschedule',
    'crash',
    'restart',
    'pause',
    'resume',
    'save',
    'saved',
    'clock',
    'byzantine',
    'network',
    'command',
    'timeout',
    'join',
    'leave',
  ])
    assert.ok(kinds.has(kind), kind);
  let view = first;
  for (const event of events) {
    view = reduce(view, event);
    const there = told.views.find(v => v.seq === view.seq);
    if (there) assert.deepEqual({...JSON.parse(JSON.stringify(view)), time: there.time}, there);
  }
  assert.equal(view.seq, told.views.at(-1).seq);
});

test('views are never changed in place', () => {
  const freeze = o => {
    if (o && typeof o === 'object' && !Object.isFrozen(o)) Object.values(Object.freeze(o)).forEach(freeze);
    return o;
  };
  const last = events.reduce((view, event) => freeze(reduce(view, event)), freeze(structuredClone(first)));
  assert.equal(last.seq, events.at(-1).seq);
});

test('any moment of the history is the moment of a straight replay', () => {
  const history = new History();
  history.reset(first);
  history.append(events);
  const straight = [first];
  for (const event of events) straight.push(reduce(straight.at(-1), event));
  for (let i = 0; i < 400; i++) {
    const at = (i * 7919) % straight.length;
    assert.deepEqual(history.view(first.seq + at), straight[at]);
    const {time} = straight[at];
    const last = straight.findLastIndex(v => v.time <= time) + first.seq;
    if (at) assert.equal(history.locate(time).seq, last);
  }
});

test('what is shown stays the same however far somebody looks ahead of it', () => {
  const history = new History();
  history.reset(first);
  history.append(events);
  const at = events.find(({kind, seq}) => kind === 'send' && seq % 32 > 8).seq;
  const view = history.view(at);
  for (let seq = at + 1; seq <= history.head; seq++) history.view(seq);
  assert.equal(history.view(at), view);
  const message = view.messages[at];
  const again = new History();
  again.reset(first);
  again.append(events);
  assert.notEqual(again.view(at), view);
  assert.equal(again.view(at).messages[at], message, 'so its figure flies on');
});

test('the history refuses holes, skips what it holds and stays bounded', () => {
  const history = new History();
  history.reset(base(40000));
  const event = seq => decodeEvent(row(seq));
  assert.equal(history.append([event(40002)]), false);
  assert.equal(history.append([event(40001), event(40002)]), true);
  assert.equal(history.append([event(40002), event(40003)]), true);
  assert.deepEqual(history.locate(200000), {seq: 20000, exact: false});
  history.insert(base(20000), rows(20000, 10));
  assert.equal(history.event(20005).seq, 20005);
  assert.deepEqual(history.locate(200055), {seq: 20005, exact: true});
  assert.deepEqual(
    history.range(20009, 40002).map(e => e.seq),
    [20009, 20010, 40001, 40002],
  );
  for (let k = 0; k < 80; k++) history.insert(base(k * 100), rows(k * 100, 100));
  assert.ok(history.chunks.length <= 48);
  assert.equal(history.tail.base.seq, 40000);
});

test('the live clock neither jumps nor stutters nor runs ahead', () => {
  // Batches every 50 ms, up to 40 ms late, one missing: the clock keeps its pace and stays behind.
  const clock = new LiveClock();
  const speed = 0.02,
    rate = speed * 1000;
  let shown = 0,
    known = 0,
    seed = 1;
  const late = () => ((seed = (seed * 16807) % 2147483647) / 2147483647) * 40;
  const batches = [];
  for (let t = 0; t < 10000; t += 50) if (t !== 5000) batches.push([t + late(), t * rate]);
  for (let wall = 0; wall < 10000; wall += 1000 / 60) {
    while (batches.length && batches[0][0] <= wall) {
      known = Math.max(known, batches.shift()[1]);
      clock.observe(known, wall, true, speed);
    }
    const next = clock.advance(shown, wall, 1000 / 60, known);
    const pace = (next - shown) / ((1000 / 60) * rate);
    if (wall > 1500) assert.ok(pace > 0.6 && pace < 1.5, `${pace} at ${wall}`);
    assert.ok(next <= known);
    shown = next;
  }
  const behind = (known - shown) / rate;
  assert.ok(behind > 100 && behind < 260, String(behind));
});

/** What a room says first, which stands after that event. */
const welcome = ({seq, oldest, recent = [], playing = false}) => ({
  type: 'welcome',
  room: {id: 'r', services: {}},
  you: {},
  people: {},
  branches: [{id: 'b1', parent: null, oldest}],
  branch: 'b1',
  view: base(seq),
  recent,
  oldest,
  now: seq * 10,
  transport: {playing, speed: 1, now: seq * 10},
});

test('the store fetches what it does not hold and finds a time in it', async () => {
  let fetched = 0;
  const fetchJson = async url => {
    if (url.includes('marks')) return [];
    fetched++;
    const first = Math.floor((Number(new URL(url, 'http://x').searchParams.get('seq')) - 1) / 100) * 100;
    return {branch: 'b1', base: base(first), events: rows(first, 100), complete: true};
  };
  const store = new Store({fetchJson});
  store.receive(welcome({seq: 5000, oldest: 1}));
  assert.equal(store.viewAt(1234), null);
  await pause();
  assert.equal(store.viewAt(1234).seq, 1234);
  let seq;
  for (let i = 0; i < 12; i++) {
    seq = store.seqAt(31415);
    store.viewAt(seq);
    await pause();
  }
  assert.equal(seq, 3141);
  assert.ok(fetched <= 5);
});

/** A room that has forgotten two thirds of its events, and forgets the oldest of the others just now. */
async function busy(recent = []) {
  const calls = new Set([40000, 90000, 90100, 110000]);
  const rowOf = seq =>
    calls.has(seq) ? [seq, seq * 10, 'send', 'k1', 'client-zookeeper', 0, ['n1', 'Call', {}], [], []] : row(seq);
  const asked = [];
  const oldest = 50000;
  const fetchJson = async url => {
    if (url.includes('marks')) return [...calls].map(seq => [seq + 50, (seq + 50) * 10, 'answer', 'k1']);
    const seq = Number(new URL(url, 'http://x').searchParams.get('seq'));
    asked.push(seq);
    if (seq < oldest + 1000) throw new Error('gone by now');
    const first = Math.floor((seq - 1) / 500) * 500;
    return {base: base(first), events: Array.from({length: 500}, (_, i) => rowOf(first + 1 + i))};
  };
  const store = new Store({fetchJson});
  store.receive(welcome({seq: 150000, oldest, recent: recent.map(rowOf), playing: true}));
  await pause();
  return {store, asked};
}

test('the beginning of a busy room is reckoned', async () => {
  const {store, asked} = await busy();
  store.oldestTime();
  while (!store.began.seq) await pause();
  assert.deepEqual([store.oldestTime(), store.oldestTime()], [500_000, 500_000]);
  assert.equal(asked.length, 1, 'once, and not for the oldest event');
});

test('what a picture tells of comes with it, and a step back still finds its moment', async () => {
  const {store, asked} = await busy([149_990, 150_000]);
  assert.deepEqual([store.event(150_000).seq, store.event(149_990).seq, asked.length], [150_000, 149_990, 0]);
  await store.ensure(149_990);
  assert.equal(store.viewAt(149_990).seq, 149_990);
});

test('requests are found however many events lie between them', async () => {
  const {store} = await busy();
  let found;
  for await (found of requestsBefore(store, 150000));
  assert.deepEqual(
    found.map(e => e.seq),
    [110_000, 90_100, 90_000],
  );
});

test('every event tells what the documentation says, in the same order, by the same names', () => {
  const text = readFileSync(`${ROOT}docs/reference/events.md`, 'utf8');
  const described = [...text.matchAll(/^\| `(\w+)` \| `\[(\w[^{}`]*)\]` \|/gm)];
  assert.ok(described.length > 12);
  for (const [, kind, names] of described) {
    const fields = names.split(', ');
    const said = bodyOf[kind]({body: fields.map((_, i) => i + 1)});
    const expected = Object.fromEntries(fields.map((name, i) => [name, i + 1]));
    const given = Object.fromEntries(Object.entries(said).filter(([, value]) => value !== undefined));
    assert.deepEqual(given, kind === 'send' ? {...expected, held: true} : expected, kind);
  }
});

test('a full history forgets what is old, and not what the picture has yet to show', () => {
  const history = new History();
  history.reset(base(0));
  for (let after = 0; after < 60_000; after += 1500) {
    history.append(rows(after, 1500).map(decodeEvent));
    for (const seq of [after + 1, after + 700, after + 1400]) assert.ok(history.view(seq), `${seq}`);
  }
});
