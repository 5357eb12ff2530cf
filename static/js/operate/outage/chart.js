/** The share of elections that are over by a time: each of them is a point, and can be played. */

import {html, nothing, svg} from '../../../vendor/lit-html/lit-html.js';
import {roundTime, time} from '../../room/quorum/numbers.js';

/** @typedef {import('./figures.js').Curve} Curve */
/** @typedef {import('./figures.js').Outage} Outage */
/** @typedef {{timeout: [number, number], curve: number[], median: number}} Published */
/** @typedef {{x: (ms: number) => number, y: (share: number) => number, right: number, bottom: number, end: number}} Frame */

/** Points of a published curve, and the width of its name. */
const SHARES = 21,
  NAME = 92;
const HEIGHT = 330,
  LEFT = 46,
  TOP = 14,
  BOTTOM = 34;

/** In ms: where the axis begins, and where it ends at least. Each step is ten times the one before, and the axis stays while settings
 * change: so an answer that comes later is farther to the right. */
const BEGIN = 10,
  END = 100_000;

/** @param {number} width @param {number} worst @returns {Frame} */
export function frameOf(width, worst) {
  const end = Math.max(END, 10 ** Math.ceil(Math.log10(Math.max(worst, 1))));
  const [right, bottom] = [width - 14, HEIGHT - BOTTOM];
  const part = (/** @type {number} */ ms) => Math.log10(Math.max(ms, BEGIN) / BEGIN) / Math.log10(end / BEGIN);
  return {end, right, bottom, x: ms => LEFT + (right - LEFT) * part(ms), y: share => bottom - (bottom - TOP) * share};
}

/** @param {{width: number, led: Curve, answered: Curve, published: Published[], chosen: Outage|null, words: Record<string, string>}} what */
export function chart({width, led, answered, published, chosen, words}) {
  const frame = frameOf(width, answered.worst || led.worst);
  const marks = Array.from({length: Math.round(Math.log10(frame.end / BEGIN)) + 1}, (_, i) => BEGIN * 10 ** i);
  return html`<svg class="q-chart o-chart" viewBox="0 0 ${width} ${HEIGHT}" height=${HEIGHT} role="img" aria-label=${words.label}>
    ${[0, 0.5, 0.99].map(
      share => svg`<path class="q-grid" d="M${LEFT} ${frame.y(share)}H${frame.right}"></path>
      <text class="q-tick" x=${LEFT - 8} y=${frame.y(share) + 4} text-anchor="end">${share * 100} %</text>`,
    )}
    ${marks.map(ms => svg`<text class="q-tick" x=${frame.x(ms)} y=${HEIGHT - 12} text-anchor=${ms === frame.end ? 'end' : ms === BEGIN ? 'start' : 'middle'}>${roundTime(ms)}</text>`)}
    ${drawPublished(
      frame,
      published.filter(({curve}) => curve[18] < frame.end && frame.x(curve[18]) - frame.x(curve[2]) > 7),
      led,
      words.published,
    )}
    ${drawPoints(frame, led, 'led')}${drawPoints(frame, answered, 'answered')}
    ${drop(frame, answered, words.median)}
    ${chosen ? [ring(frame, led, chosen), ring(frame, answered, chosen)] : nothing}
  </svg>`;
}

/** A thousand points are one path: each a line without length, whose ends are round. @param {Frame} frame @param {Curve} curve @param {string} kind */
function drawPoints(frame, {points, never}, kind) {
  const of = points.length + never;
  return svg`<path class="o-dots ${kind}" d=${points.map(({ms}, i) => `M${frame.x(ms).toFixed(1)} ${frame.y((i + 1) / of).toFixed(1)}h0`).join('')}></path>`;
}

/** Each has its name where there is room beside it. @param {Frame} frame @param {Published[]} published @param {Curve} led @param {string} words */
function drawPublished(frame, published, led, words) {
  const last = SHARES - 1;
  const own = Array.from(
    {length: SHARES},
    (_, i) => led.points[Math.floor(((led.points.length - 1) * i) / last)]?.ms ?? frame.end,
  );
  /** @type {number[]} */
  const taken = [];
  const room = (/** @type {number[]} */ curve) => {
    const free = [18, 16, 14, 12, 10, 8, 6, 4, 2].find(
      i =>
        !taken.some(j => Math.abs(i - j) < 2) &&
        [own, ...published.map(one => one.curve)].every(
          other => other[i] <= curve[i] || frame.x(other[i]) - frame.x(curve[i]) > NAME,
        ),
    );
    if (free !== undefined) taken.push(free);
    return free;
  };
  return published.map(({timeout, curve}) => {
    const path = curve
      .map((ms, i) => `${i ? 'L' : 'M'}${frame.x(Math.min(ms, frame.end)).toFixed(1)} ${frame.y(i / last).toFixed(1)}`)
      .join('');
    const at = room(curve);
    return svg`<path class="o-published" d=${path}><title>${words} ${timeout.join('–')} ms</title></path>
      ${at === undefined ? nothing : svg`<text class="o-name" x=${frame.x(curve[at]) + 8} y=${frame.y(at / last) + 4}>${timeout.join('–')} ms</text>`}`;
  });
}

/** From the middle of the curve down to its time. @param {Frame} frame @param {Curve} curve @param {string} words */
function drop(frame, {median}, words) {
  if (!median) return nothing;
  const x = frame.x(median);
  const left = x > frame.right - 60;
  return svg`<path class="q-mark" d="M${x} ${frame.y(0.5)}V${frame.bottom}"></path>
    <text class="q-value" x=${x + (left ? -8 : 8)} y=${frame.bottom - 10} text-anchor=${left ? 'end' : 'start'}>${time(median)}</text><title>${words}</title>`;
}

/** @param {Frame} frame @param {Curve} curve @param {Outage} run */
function ring(frame, {points, never}, run) {
  const i = points.findIndex(point => point.run[0] === run[0] && point.run[1] === run[1]);
  return i < 0
    ? nothing
    : svg`<circle class="o-ring" cx=${frame.x(points[i].ms)} cy=${frame.y((i + 1) / (points.length + never))} r="7"></circle>`;
}

/** The point under the pointer, if one is near. @param {Frame} frame @param {Curve[]} curves @param {number} x @param {number} y @returns {Outage|null} */
export function pointAt(frame, curves, x, y) {
  let best = null,
    far = 26;
  for (const {points, never} of curves) {
    points.forEach(({ms, run}, i) => {
      const d = Math.hypot(frame.x(ms) - x, frame.y((i + 1) / (points.length + never)) - y);
      if (d < far) [best, far] = [run, d];
    });
  }
  return best;
}
