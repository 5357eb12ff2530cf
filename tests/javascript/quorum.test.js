/** What N, W and R promise: formulas against counting, trials against formulas and the published table. */

import assert from 'node:assert/strict';
import test from 'node:test';

import {conclusions} from '../../static/js/lenses/quorum/conclusions.js';
import {preference} from '../../static/js/lenses/quorum/versions.js';
import {FITS, quantileIn, readDistribution} from '../../static/js/room/quorum/distributions.js';
import {
  available,
  minutesAYear,
  probabilityOfMissing,
  overlap,
  unavailable,
} from '../../static/js/room/quorum/formulas.js';
import {bareMilliseconds, outage, percent, percentOfTrials, time} from '../../static/js/room/quorum/numbers.js';
import {judged} from '../../static/js/room/quorum/tolerance.js';
import {BLOCK, outcomes, summary, Wars} from '../../static/js/room/quorum/wars.js';
import {near, subsets} from './near.js';
import {told} from './told.js';

test('the closed forms are those of counting', () => {
  // Every way in which W of N may be written and R asked, every set of nodes that may be down.
  const p = 0.2;
  for (let n = 1; n <= 5; n++)
    for (let w = 1; w <= n; w++)
      for (let r = 1; r <= n; r++) {
        const [written, asked] = [w, r].map(size => subsets(n).filter(set => set.length === size));
        const common = written.flatMap(a => asked.map(b => a.filter(i => b.includes(i)).length));
        const share = common.filter(both => !both).length / common.length;
        near(probabilityOfMissing(n, w, r), share);
        near(probabilityOfMissing(n, w, r, 3), share ** 3);
        const serving = subsets(n).filter(up => up.length >= r);
        near(
          available(n, r, p),
          serving.reduce((sum, up) => sum + (1 - p) ** up.length * p ** (n - up.length), 0),
        );
        assert.equal(Math.max(overlap(n, w, r), 0), Math.min(...common));
      }
});

test('trials without delay of the write are the closed form', () => {
  // Writes that reach W replicas at once and the others an hour later; every replica answers alike.
  const [slow, answer] = ['0ms..1h', '1ms..2ms'].map(readDistribution);
  const out = outcomes(100_000);
  const wars = new Wars({w: slow, a: readDistribution('0ms'), r: answer, s: answer, far: 0}, 7);
  for (let b = 0; b < 10; b++) wars.run({n: 5, w: 2, r: 2}, b, out, b * BLOCK);
  const share = probabilityOfMissing(5, 2, 2);
  assert.ok(Math.abs(1 - summary(out, 100_000).atOnce - share) < 4 * Math.sqrt((share * (1 - share)) / 100_000));
});

test('trials give the published table', () => {
  // Within the tolerances, or as near as so few trials can be.
  const all = outcomes(200_000);
  for (const [fit, rows] of Object.entries(told.published)) {
    const [w, a, r, s] = ['w', 'a', 'r', 's'].map(way => readDistribution(FITS[fit][way]));
    const wars = new Wars({w, a, r, s, far: FITS[fit].far}, 5);
    for (const [R, W, figures] of rows) {
      for (let b = 0; b < 20; b++) wars.run({n: 3, w: W, r: R}, b, all, b * BLOCK);
      const {tails} = summary(all, 200_000);
      for (const [i, what] of ['read', 'write', 't'].entries())
        assert.notEqual(
          judged(tails[what], figures[i], ...told.tolerances[what]).state,
          'bad',
          `${fit} R=${R} W=${W} ${what}`,
        );
    }
  }
});

test('the texts of distributions are those of the simulator', () => {
  // Both read the same texts and make the same times of the same chance.
  for (const [text, times] of Object.entries(told.distributions))
    times.forEach((time, i) => near(quantileIn(readDistribution(text), told.shares[i]), time));
});

test("the ring is the store's", () => {
  for (const {key, nodes} of told.ring) {
    assert.deepEqual(preference(key, ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7']), nodes);
  }
});

test('an outage that no clock would show is not said to last no time', () => {
  const inWords = [1, 0.01, 1e-9].map(minutes => Object.values(outage(minutes)).join(' '));
  assert.deepEqual(inWords, ['minutes 1.0', 'seconds 0.600', 'hardly ']);
});

test('only a certainty is 0 %, 100 % or never', () => {
  for (const p of [0, 1e-300, 1e-40, 1e-9, 0.0001, 0.001, 0.5, 0.999, 1 - 1e-15, 1])
    for (let n = 1; n <= 9; n++)
      for (let level = 1; level <= n; level++) {
        const down = unavailable(n, level, p);
        const words = percent(available(n, level, p), down);
        const said = [words === '100 %', outage(minutesAYear(down)).unit === 'never', words === '0 %'];
        assert.deepEqual(said, [p === 0, p === 0, p === 1], `${level} of ${n} at ${p}: ${words}`);
        assert.match(words, /^([<>] )?[\d.]+ %$/);
        near(available(n, level, p) + down, 1);
        if (n >= 4) assert.equal(percent(probabilityOfMissing(n, level, 4, 10)) === '0 %', level + 4 > n);
      }
});

test('small figures keep the digits that matter, or are bounds', () => {
  assert.deepEqual(
    [0.5, 0.1, 0.999702, 1e-9, 1e-21].map(p => percent(p)),
    ['50 %', '10 %', '99.97 %', '0.0000001 %', '< 0.00000001 %'],
  );
  assert.deepEqual(
    [0, 1e-5, 1].map(share => percentOfTrials(share, 100_000)),
    ['< 0.003 %', '0.001 %', '> 99.997 %'],
  );
  assert.deepEqual(
    [time(0), time(0.00123), bareMilliseconds(0), bareMilliseconds(0.004)],
    ['0 ms', '0.0012 ms', '0.00', '0.004'],
  );
});

test('a stale read is called stale, even if its value is from a write that failed', () => {
  const versions = [{client: 'c1', serial: 1, value: '4'}];
  const answers = [
    {serial: 1, op: 'put', outcome: 'failed', quorum: ['n1'], level: 2},
    {serial: 3, op: 'get', outcome: 'ok', quorum: ['n1'], level: 1, versions},
  ];
  const keyOf = isStale => {
    const lens = {client: 'side', isStale: () => isStale};
    const scene = {lens, clients: ['c1'], view: {nodes: {c1: {services: {side: {state: {answers}}}}}}};
    return conclusions.request({request: {client: 'c1', serial: 3}, scene, lens, clientIn: () => ({answers})}).key;
  };
  assert.equal(keyOf(true), 'conclusion.quorum.stale');
  assert.equal(keyOf(false), 'conclusion.quorum.read-failed-write');
});
