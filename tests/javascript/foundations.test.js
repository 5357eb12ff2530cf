/** Foundations of the course: what is computed, against counting by hand. */

import assert from 'node:assert/strict';
import test from 'node:test';

import './document.js';
import {decodeEvent} from '../../static/js/core/reduce.js';
import {decode, encode, times} from '../../static/js/learn/foundations/erasure.js';
import {spreadEvenly, fullest, unluckiest} from '../../static/js/learn/foundations/holes.js';
import {
  amdahl,
  anyLost,
  availability,
  chainDown,
  copiesLost,
  fastest,
  gunther,
  nines,
  odds,
  stripeLost,
} from '../../static/js/learn/foundations/measures.js';
import {operations, tally} from '../../static/js/learn/foundations/tally.js';
import {near, subsets} from './near.js';
import {told} from './told.js';

/** Of two elements of the field of 256, by shifting and adding, without tables. */
function productInField(a, b) {
  let total = 0;
  for (; b; b >>= 1) {
    if (b & 1) total ^= a;
    a = (a << 1) ^ (a & 0x80 ? 0x11d : 0);
  }
  return total;
}

test('the field of 256 multiplies as it should', () => {
  for (let a = 0; a < 256; a++) for (let b = 0; b < 256; b++) assert.equal(times(a, b), productInField(a, b));
});

test('any six of nine give the word back and five do not', () => {
  const word = [...Buffer.from('QUORUM')];
  const pieces = encode(word, 3);
  for (const lost of subsets(9)) {
    const back = decode(
      pieces.map((piece, i) => (lost.includes(i) ? null : piece)),
      6,
    );
    assert.deepEqual(back, lost.length <= 3 ? word : null);
  }
});

/** That so many of `disks` die, over all ways in which they may. @param {(dead: number) => boolean} wanted */
function chance(disks, p, wanted) {
  const fates = subsets(disks).filter(dead => wanted(dead.length));
  return fates.reduce((sum, dead) => sum + p ** dead.length * (1 - p) ** (disks - dead.length), 0);
}

test('what is lost, counted over all ways in which disks die', () => {
  for (const [k, m, p] of [
    [6, 3, 0.1],
    [4, 2, 0.02],
    [1, 2, 0.3],
    [5, 0, 0.25],
    [10, 6, 0.4],
  ]) {
    near(
      stripeLost(k, m, p),
      chance(k + m, p, dead => dead > m),
    );
    near(
      copiesLost(m + 1, p),
      chance(m + 1, p, dead => dead > m),
    );
    near(
      anyLost(k, p),
      chance(k, p, dead => dead > 0),
    );
  }
});

test('tiny chances keep their digits', () => {
  near(anyLost(6, 1e-15), 6e-15);
  near(stripeLost(6, 3, 1e-4), 126e-16, 1e-3);
});

test('pigeons and apples, against all ways to put them', () => {
  for (let pigeons = 0; pigeons <= 5; pigeons++)
    for (let holes = 1; holes <= 3; holes++) {
      const most = Array.from({length: holes ** pigeons}, (_, way) => {
        const filled = Array(holes).fill(0);
        for (let i = 0; i < pigeons; i++, way = Math.floor(way / holes)) filled[way % holes]++;
        return Math.max(...filled);
      });
      assert.equal(fullest(pigeons, holes), Math.min(...most));
      const put = spreadEvenly(pigeons, holes);
      assert.deepEqual(
        [put.reduce((a, b) => a + b, 0), put.length, Math.max(...put)],
        [pigeons, holes, Math.ceil(pigeons / holes)],
      );
    }
  for (let n = 1; n <= 6; n++)
    for (let w = 1; w <= n; w++)
      for (let r = 1; r <= n; r++) {
        const {write, read} = unluckiest(n, w, r);
        const least = Math.min(
          ...subsets(n)
            .filter(asked => asked.length === r)
            .map(asked => asked.filter(i => i < w).length),
        );
        assert.deepEqual([write.size, read.size, [...write].filter(i => read.has(i)).length], [w, r, least]);
      }
});

test('scalability by Amdahl and by Gunther', () => {
  for (const n of [1, 7, 64]) near(gunther(n, 0.05, 0), amdahl(n, 0.05));
  near(amdahl(2, 0.5), 4 / 3);
  for (const [s, k] of [
    [0.05, 0.0005],
    [0.02, 0.001],
    [0, 0.0001],
  ]) {
    const curve = Array.from({length: 400}, (_, i) => gunther(i + 1, s, k));
    assert.ok(Math.abs(fastest(s, k) - 1 - curve.indexOf(Math.max(...curve))) <= 1);
  }
  assert.equal(fastest(0.1, 0), Infinity);
});

test('availability in a row and side by side', () => {
  near(
    1 - chainDown(0.1, 1, 3),
    chance(3, 0.1, down => down === 0),
  );
  near(
    1 - chainDown(0.1, 3, 1),
    chance(3, 0.1, down => down < 3),
  );
  near(availability(99, 1), 0.99);
  near(nines(0.001), 3);
});

test('what is very likely or very rare is not rounded to a certainty', () => {
  near(chainDown(1e-6, 4, 30) * 1e24, 30);
  assert.deepEqual(
    [anyLost(20, 0.5), anyLost(1000, 0.5), 1].map(p => odds(p).text),
    ['99.999905 %', '> 99.99999999 %', '100 %'],
  );
});

test('throughput, latency and concurrency are those of the run', () => {
  // Counted again here from what the simulator explained; and Little's law holds of them.
  const now = 1_200_000,
    start = 180_000;
  for (const {events, done, waiting} of told) {
    const got = tally(operations(events.map(decodeEvent)), now, start);
    assert.deepEqual([got.answered, got.waiting], [done.length, waiting.length]);
    const late = done.filter(([, to]) => to > start);
    near(got.throughput, (late.length / (now - start)) * 1e6);
    near(got.latency, late.reduce((sum, [from, to]) => sum + to - from, 0) / late.length);
    const spans = [...done, ...waiting.map(from => [from, now])];
    const busy = spans.reduce((sum, [from, to]) => sum + Math.max(0, Math.min(to, now) - Math.max(from, start)), 0);
    near(got.concurrency, busy / (now - start), 0.01);
    near((got.throughput * got.latency) / 1e6, got.concurrency, 0.12);
  }
});
