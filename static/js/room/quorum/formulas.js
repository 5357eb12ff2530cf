/** Quorums in closed form: N replicas of a key, W of which must store a write, R of which must answer a read. */

/** @param {number} n @param {number} k */
export function choose(n, k) {
  if (k < 0 || k > n) return 0;
  let ways = 1;
  for (let i = 1; i <= k; i++) ways = (ways * (n - k + i)) / i;
  return Math.round(ways);
}

/** At least how many replicas every read has in common with every completed write; below zero, how many are missing for one.
 * @param {number} n @param {number} w @param {number} r */
export const overlap = (n, w, r) => w + r - n;

/** That from `least` to `most` of `n` nodes are down, each with probability `p`. What can happen never underflows to 0.
 * @param {number} n @param {number} least @param {number} most @param {number} p */
function downBetween(n, least, most, p) {
  let sum = p > 0 && p < 1 ? Number.MIN_VALUE : 0;
  for (let i = least; i <= most; i++) sum += choose(n, i) * p ** i * (1 - p) ** (n - i);
  return Math.min(1, sum);
}

/** That at least `level` of `n` nodes are up, each of which is down with probability `p`.
 * @param {number} n @param {number} level @param {number} p */
export const available = (n, level, p) => downBetween(n, 0, n - level, p);

/** That fewer are up. `1 - available(…)` would round a small probability to 0.
 * @param {number} n @param {number} level @param {number} p */
export const unavailable = (n, level, p) => downBetween(n, n - level + 1, n, p);

/** That a read of R random replicas sees none of the last `k` writes, when each is on W random replicas and spreads no further.
 * @param {number} n @param {number} w @param {number} r @param {number} [k] */
export const probabilityOfMissing = (n, w, r, k = 1) => (choose(n - w, r) / choose(n, r)) ** k;

/** How many nodes may be down: reads go on, writes go on, and a completed write is kept. @param {number} n @param {number} w @param {number} r */
export const mayFail = (n, w, r) => ({reads: n - r, writes: n - w, data: w - 1});

/** Minutes a year of 365 days in which it is down. @param {number} down the share of time */
export const minutesAYear = down => down * 365 * 24 * 60;

/** The settings that courses compare. @type {Record<string, (n: number) => {w: number, r: number}>} */
export const CLASSICS = {
  majority: n => ({w: Math.floor(n / 2) + 1, r: Math.floor(n / 2) + 1}),
  'read-one': n => ({w: n, r: 1}),
  'write-one': n => ({w: 1, r: n}),
  fast: () => ({w: 1, r: 1}),
};
