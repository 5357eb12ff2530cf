/** Two settings in one table. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {available, probabilityOfMissing, unavailable} from './formulas.js';
import {percent, time} from './numbers.js';

/** A setting, and its trials if they are done.
 * @typedef {import('./settings.js').Settings & {summary: import('./wars.js').Summary|null}} Column */

/** @type {Record<string, (column: Column) => string|number|null>} */
const ROWS = {
  'quorum.compare.stale': ({n, w, r}) => percent(probabilityOfMissing(n, w, r)),
  'quorum.compare.writes': ({n, w}) => n - w,
  'quorum.compare.reads': ({n, r}) => n - r,
  'quorum.compare.available.writes': ({n, w, p}) => percent(available(n, w, p), unavailable(n, w, p)),
  'quorum.compare.available.reads': ({n, r, p}) => percent(available(n, r, p), unavailable(n, r, p)),
  'quorum.compare.write-time': ({summary}) => summary && time(summary.writes[0]),
  'quorum.compare.read-time': ({summary}) => summary && time(summary.reads[0]),
};

/** @param {Column[]} columns @param {import('../../types.js').I18n['t']} t */
export const comparison = (columns, t) => html`<table class="card q-table">
  <thead><tr><th scope="col">N, W, R</th>${columns.map(({n, w, r}) => html`<th scope="col">${n}, ${w}, ${r}</th>`)}</tr></thead>
  <tbody>${Object.entries(ROWS).map(
    ([key, figure]) =>
      html`<tr><th scope="row">${t(key)}</th>${columns.map(it => html`<td>${figure(it) ?? '–'}</td>`)}</tr>`,
  )}</tbody></table>`;
