import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';

import {conesOf} from '../../static/js/learn/practice/diagram/causes.js';
import {diagramOf, link, unlink} from '../../static/js/learn/practice/diagram/drafted.js';
import {Geometry, RADIUS} from '../../static/js/learn/practice/diagram/geometry.js';
import {readNumbers} from '../../static/js/learn/practice/numbers.js';

const rowsOf = (...lanes) =>
  lanes.map(lane => ({
    items: lane.split(', ').map(it => ({does: it.split(' ')[0], message: it.split(' ')[1] ?? ''})),
  }));
const written = rows => rows.map(({items}) => items.map(it => Object.values(it).join(' ').trim()).join(', '));

function diagram(...lanes) {
  const rows = rowsOf(...lanes);
  const {columns, arrows} = diagramOf(rows);
  const events = (items, r) => items.map((_, i) => ({id: `${r}/${i}`, at: columns[`${r}/${i}`]}));
  return {arrows, processes: rows.map(({items}, r) => ({events: events(items, r)}))};
}

const LARGE = diagram(
  'send a, send c, send d, receive e',
  'send b, receive c, receive d, local, receive f',
  'receive a, local, receive b, send e',
  'local, send f, local',
);
const withVectors = width =>
  new Geometry(LARGE, {
    width,
    head: 40,
    notes: new Map(LARGE.processes.flatMap(it => it.events.map(({id}) => [id, 82]))),
  });

test('the past and the future follow lanes and messages, and nothing else', () => {
  const {past, future} = conesOf(diagram('send a, local', 'local, receive a, send b', 'local, receive b'), '1/1');
  assert.deepEqual([...past].sort(), ['0/0', '1/0']);
  assert.deepEqual([...future].sort(), ['1/2', '2/1']);
});

test('sixteen vector times fit a phone and a laptop, and cover no event and no other time', () => {
  for (const [width, isDown] of [
    [348, true],
    [1040, false],
  ]) {
    const geometry = withVectors(width);
    assert.equal(geometry.isDown, isDown);
    for (const [i, a] of geometry.taken.entries()) {
      assert.ok(a.x - a.width / 2 >= 0 && a.x + a.width / 2 <= width);
      for (const b of geometry.taken.slice(i + 1))
        assert.ok(
          Math.abs(a.x - b.x) + 0.1 >= (a.width + b.width) / 2 ||
            Math.abs(a.y - b.y) + 0.1 >= (a.height + b.height) / 2,
        );
    }
  }
});

test('an arrow goes around an event that it does not end at', () => {
  const geometry = new Geometry(diagram('send a', 'local, local', 'local, local, receive a'), {
    width: 900,
    head: 40,
    notes: new Map(),
  });
  const [x, y] = geometry.dots['1/1'];
  assert.ok(geometry.arrows[0].every(it => Math.hypot(it[0] - x, it[1] - y) > RADIUS));
});

test('a cut has exactly its events before it', () => {
  const geometry = withVectors(348);
  for (const counts of [
    [0, 5, 2, 3],
    [4, 0, 0, 1],
  ]) {
    const before = geometry.crossings(counts).map((time, lane) => geometry.times[lane].filter(it => it < time).length);
    assert.deepEqual(before, counts);
  }
});

test('a draft with a cycle is still drawn', () => {
  assert.equal(Object.keys(diagramOf(rowsOf('receive a, send b', 'receive b, send a')).columns).length, 4);
});

test('a second arrow from a send makes a broadcast, which ends with its last receipt', () => {
  const rows = rowsOf('local', 'local', 'local');
  const [a, b, c] = rows.map(it => it.items[0]);
  link(rows, a, b, false);
  link(rows, a, c, false);
  assert.deepEqual(written(rows), ['send m1', 'receive m1', 'receive m1']);
  unlink(rows, b);
  assert.deepEqual(written(rows), ['send m1', 'local', 'receive m1']);
  unlink(rows, c);
  assert.deepEqual(written(rows), ['local', 'local', 'local']);
});

test('an arrow from a receipt replaces it, unless an event can do both', () => {
  for (const [canDoBoth, lanes] of [
    [false, ['local', 'send m1', 'receive m1']],
    [true, ['send m1', 'receive m1 m2', 'receive m2']],
  ]) {
    const rows = rowsOf('send m1', 'receive m1', 'local');
    link(rows, rows[1].items[0], rows[2].items[0], canDoBoth);
    assert.deepEqual(written(rows), lanes);
  }
});

test('numbers are read as on the server', () => {
  const spellings = JSON.parse(readFileSync(new URL('../learn/practice/numbers.json', import.meta.url), 'utf8'));
  for (const [text, count, numbers] of spellings) assert.deepEqual(readNumbers(text, count), numbers, text);
});

const ROOM = {width: 348, head: 40, notes: new Map()};

test('time runs the same way in all frames of a run', () => {
  const small = diagram('send a', 'receive a');
  assert.ok(!new Geometry(small, ROOM).isDown);
  assert.ok(new Geometry(small, {...ROOM, run: [LARGE]}).isDown);
});

test('a cut at one instant is straight, also between close columns', () => {
  const geometry = new Geometry(diagram('send a', 'receive a'), {...ROOM, run: [LARGE]});
  assert.equal(new Set(geometry.crossings([1, 0])).size, 1);
});

test('the name of a span lies on its lane, between its events', () => {
  const geometry = withVectors(348);
  const {x, y} = geometry.onSpan({start: '1/3', end: '1/4'}, 20);
  assert.equal(x, geometry.dots['1/3'][0]);
  assert.ok(Math.abs(y - geometry.dots['1/3'][1] - 2 * RADIUS) < RADIUS / 2);
});
