/** Draws the pictures of a question that are no board: bars and listings. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @typedef {import('./types.js').Text} Text */
/** What a picture is drawn with. `part` draws one part: as a button if it selects an option, and with its marks.
 * @typedef {{t: (key: string, params?: any) => string, say: (text?: Text) => string, selects: (id: string) => boolean,
 *   part: (id: string|undefined, classes: string, content: any, style?: string) => any}} Pen */

/** How many colours the terms cycle through, as on the stage. */
const COLORS = 11;

/** @param {number} [color] */
const fill = color => `--fill: var(--era-${color ? 1 + ((color - 1) % COLORS) : 0});`;

/** @param {string} words */
export const spoken = words => html`<span class="hidden">${words}</span>`;

/** Cells that are only looked at. @param {import('./types.js').Cell[]} cells */
export const strip = cells =>
  html`<span class="pq-cells" aria-hidden="true">${cells.map(cell => html`<span class="pq-cell" .style=${fill(cell.color)}>${cell.text}</span>`)}</span>`;

/** @param {import('./types.js').Bars} picture @param {Pen} pen */
function drawBars({lanes}, {t, say, part}) {
  const bars = lanes.flatMap(lane => lane.bars);
  const first = Math.min(...bars.map(bar => bar.start));
  const last = Math.max(...bars.map(bar => bar.end ?? bar.start + 2));
  const percent = (/** @type {number} */ span) => `${(100 * span) / Math.max(1, last - first)}%`;
  const drawBar = (/** @type {import('./types.js').Bar} */ {id, text, start, end, color}) =>
    part(
      id,
      `pq-bar ${end === null ? 'open' : ''}`,
      html`${say(text)}${spoken(`, ${t(end === null ? 'practice.bar.open' : 'practice.bar', {start, end})}. `)}`,
      `${fill(color)} left: ${percent(start - first)}; width: ${percent((end ?? last) - start)}`,
    );
  return html`<div class="pq-bars" .style=${`--bars: ${Math.max(...lanes.map(lane => lane.bars.length))}`}>
    ${lanes.map(lane => html`<b class="pq-label">${say(lane.label)}</b><div class="pq-lane">${lane.bars.map(drawBar)}</div>`)}
    <span class="pq-axis" aria-hidden="true">${t('practice.time')} →</span></div>`;
}

/** @param {import('./types.js').Listings} picture @param {Pen} pen */
const drawListings = ({listings}, {say, part}) =>
  html`<div class="pq-listings">${listings.map(
    ({title, lines}) =>
      html`<div><b>${say(title)}</b><ol>${lines.map(line => html`<li>${part(line.id, 'pq-line', say(line.text))}</li>`)}</ol></div>`,
  )}</div>`;

/** @type {Record<string, (picture: any, pen: Pen) => any>} */
const DRAW = {bars: drawBars, listings: drawListings};

/** Of a picture for which the board stands, there is only the caption. @param {import('./types.js').Picture} picture @param {Pen} pen */
export const drawPicture = (picture, pen) =>
  html`${DRAW[picture.type] ? html`<div class="pq-picture">${DRAW[picture.type](picture, pen)}</div>` : nothing}
    ${picture.caption ? html`<p class="pq-note">${pen.say(picture.caption)}</p>` : nothing}`;
