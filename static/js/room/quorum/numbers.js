/** Figures as people read them. */

/** A probability that is nearer than this to 0 or 1 is given as a bound. */
const SMALLEST_SHOWN = 1e-10;

/** A probability; near certainty or impossibility, to the second figure that matters. Only a certainty is 0 % or 100 %.
 * @param {number} p @param {number} [opposite] `1 - p`, if the caller knows it more precisely @returns {string} */
export function percent(p, opposite = 1 - p) {
  if (opposite <= 0) return '100 %';
  if (p <= 0) return '0 %';
  if (p < SMALLEST_SHOWN) return `< ${percent(SMALLEST_SHOWN)}`;
  if (opposite < SMALLEST_SHOWN) return `> ${percent(1 - SMALLEST_SHOWN, SMALLEST_SHOWN)}`;
  const rare = Math.min(p, opposite);
  const digits = rare >= 0.1 ? 1 : Math.ceil(-Math.log10(rare * 100)) + 1;
  return `${(p * 100).toFixed(digits).replace(/\.?0+$/, '')} %`;
}

/** A share of random trials. What none of them has shown may still happen, with a probability below 3 / trials at 95 %
 * confidence. @param {number} share @param {number} trials */
export function percentOfTrials(share, trials) {
  if (share * trials < 0.5) return `< ${percent(3 / trials)}`;
  return (1 - share) * trials < 0.5 ? `> ${percent(1 - 3 / trials)}` : percent(share);
}

/** With two decimals, or with more if those would make it 0. @param {number} ms */
const hundredths = ms => (ms > 0 && ms < 0.01 ? String(Number(ms.toPrecision(2))) : ms.toFixed(2));

/** A time in milliseconds, in the unit that keeps it short. @param {number} ms */
export function time(ms) {
  if (ms >= 100_000) return `${Math.round(ms / 1000)} s`;
  if (ms >= 10_000) return `${(ms / 1000).toFixed(1)} s`;
  if (ms >= 1000) return `${(ms / 1000).toFixed(2)} s`;
  return `${ms >= 100 ? Math.round(ms) : ms >= 10 ? ms.toFixed(1) : ms ? hundredths(ms) : '0'} ms`;
}

/** The same without zeros at its end. @param {number} ms */
export const roundTime = ms => time(ms).replace(/\.0+ |(\.\d*?)0+ /, '$1 ');

/** As the published table writes milliseconds. @param {number} ms */
export const bareMilliseconds = ms => (ms >= 1000 ? ms.toFixed(0) : ms >= 100 ? ms.toFixed(1) : hundredths(ms));

/** How long a year it is not there: a text's key and its number. @param {number} minutes */
export function outage(minutes) {
  if (minutes >= 2 * 24 * 60) return {unit: 'days', count: (minutes / (24 * 60)).toFixed(1)};
  if (minutes >= 120) return {unit: 'hours', count: (minutes / 60).toFixed(1)};
  if (minutes >= 1) return {unit: 'minutes', count: minutes.toFixed(minutes < 10 ? 1 : 0)};
  if (!minutes) return {unit: 'never', count: ''};
  if (minutes * 60 < 0.001) return {unit: 'hardly', count: ''};
  return {unit: 'seconds', count: (minutes * 60).toFixed(minutes * 60 < 1 ? 3 : 0)};
}
