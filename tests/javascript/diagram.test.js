/** The space-time diagram: its axis, and what is laid out on it. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {blockOf, Diagram, distanceTo, extent} from '../../static/js/room/panels/diagram.js';
import {roundUp, tickText, TimeScale} from '../../static/js/room/panels/timescale.js';
import {event} from './event.js';
import {near} from './near.js';

test('zooming keeps the moment under the pointer', () => {
  const scale = new TimeScale(1_000_000);
  scale.fit(40, 1000);
  scale.from = 500_000;
  const before = scale.time(340);
  scale.zoom(0.25, 340);
  assert.ok(Math.abs(scale.time(340) - before) < 1e-6);
  assert.equal(scale.span, 250_000);
  for (let i = 0; i < 99; i++) scale.zoom(0.1, 340);
  assert.equal(scale.span, 2000);
  for (let i = 0; i < 99; i++) scale.zoom(10, 340);
  assert.equal(scale.span, 60_000_000);
  assert.equal(Math.round(scale.x(scale.time(77))), 77);
});

test('the axis follows and is confined', () => {
  const scale = new TimeScale(1000);
  scale.fit(0, 100);
  const from = [500, 900, 50_000].map(time => {
    scale.follow(time);
    return scale.from;
  });
  assert.deepEqual(from, [0, 100, 49_500]);
  for (const [there, confined] of [
    [-500, 0],
    [99_999, 8700],
  ]) {
    scale.from = there;
    scale.confine(0, 9000);
    assert.equal(scale.from, confined);
  }
});

test('ticks are round and apart', () => {
  const scale = new TimeScale(1_000_000);
  scale.fit(0, 1000);
  assert.deepEqual(
    scale.ticks(),
    Array.from({length: 11}, (_, i) => 100_000 * i),
  );
  assert.deepEqual([1, 1.1, 7, 24, 99].map(roundUp), [1, 2, 10, 50, 100]);
  assert.deepEqual([tickText(1_500_000, 100_000), tickText(1500, 500)], ['1.5 s', '1.50 ms']);
});

/** @param {any[]} events */
function diagramOf(events) {
  const lens = {
    service: 'raft',
    standing: s => s.role ?? 'follows',
    era: s => s.term ?? 0,
    message: msg => ({tag: msg.type, color: 'vote', reply: false, ok: true, small: false}),
  };
  const view = seq => ({
    seq,
    time: seq * 10,
    messages: {},
    laws: {},
    network: {},
    nodes: {n1: {status: 'up', services: {raft: {state: {term: 1}, timers: {}}}}},
  });
  const trace = {
    events,
    oldest: 1,
    services: {raft: {landmarks: {commit: 'commit'}}},
    get head() {
      return this.events.length;
    },
    range(a, b) {
      return this.events.slice(a - 1, b);
    },
    viewAt: view,
    seqAt(time) {
      return Math.min(this.head, Math.floor(time / 10));
    },
  };
  return new Diagram(trace, {of: () => lens}, lens);
}

test('lines, points and lanes come from the events', () => {
  const diagram = diagramOf([
    event(1, 'send', 'n1', ['n2', 'V', {}, 45]),
    event(2, 'send', 'n1', ['n3', 'V', {}, 99]),
    event(
      3,
      'timeout',
      'n1',
      ['election'],
      [['commit', {}]],
      [
        ['role', 'looks'],
        ['term', 2],
      ],
    ),
    event(4, 'deliver', 'n2', [1, 'n1', 'V']),
    event(5, 'crash', 'n1'),
    event(6, 'drop', '', [2, 'lost']),
  ]);
  const [block] = diagram.blocksBetween(0, 1000);
  assert.deepEqual(
    block.lines.map(l => [l.id, l.dst, l.from, l.due]),
    [
      [1, 'n2', 10, 45],
      [2, 'n3', 20, 99],
    ],
  );
  const [arrived, lost] = block.lines.map(line => extent(line, diagram.ends.get(line.id), 60));
  assert.deepEqual(arrived, {time: 40, share: 1});
  assert.equal(lost.time, 60);
  near(lost.share, 40 / 79);
  for (const time of [99, 120]) assert.deepEqual(extent(block.lines[1], undefined, time), {time, share: 0.7}, 'held');
  assert.deepEqual(
    block.points.map(p => [p.seq, p.mark]),
    [
      [3, 'timeout'],
      [5, 'crash'],
    ],
  );
  assert.deepEqual(
    block.lanes.get('n1').map(s => [s.time, s.status, s.standing, s.era]),
    [
      [0, 'up', 'follows', 1],
      [30, 'up', 'looks', 2],
      [50, 'crashed', 'looks', 2],
    ],
  );
});

test('a block is laid out again only when it grew', () => {
  const events = [event(1, 'send', 'n1', ['n2', 'V', {}, 45])];
  const diagram = diagramOf(events);
  const first = diagram.block(0);
  assert.equal(diagram.block(0), first);
  events.push(event(2, 'deliver', 'n2', [1, 'n1', 'V']));
  assert.notEqual(diagram.block(0), first);
  assert.deepEqual([1, 512, 513].map(blockOf), [0, 0, 1]);
  assert.equal(diagram.block(7), undefined);
});

test('distance to a line is to its nearest point', () => {
  const s = {x1: 0, y1: 0, x2: 10, y2: 0};
  assert.deepEqual(
    [distanceTo(5, 3, s), distanceTo(-4, 3, s), distanceTo(13, 4, s), distanceTo(3, 4, {x1: 0, y1: 0, x2: 0, y2: 0})],
    [3, 5, 5, 5],
  );
});
