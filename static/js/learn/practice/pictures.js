/** Draws the pictures of a question that are no board: bars, listings and diagrams. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {eraLook} from '../../lenses/values.js';

/** @typedef {import('./types.js').Text} Text */
/** A cut as an answer, with its key after the verdict. @typedef {{counts?: number[], key?: number[], move?: (counts: number[]) => void}} Cut */
/** What a picture is drawn with. `part` draws one part: as a button if it selects an option, and with its marks.
 * `asks` is the label of the field that is answered in the picture, and `labelOf` that of the option that a part selects.
 * A diagram also has its blanks and its cut, whether the answer is known so that it can be explored, and the other frames of its run.
 * @typedef {{comma: string, blankAt?: (id: string) => {width: number, template: unknown}|undefined, cut?: Cut, isChosen?: (id?: string) => boolean, explores?: boolean,
 *   diagrams?: import('./types.js').Diagram[], t: (key: string, params?: any) => string, say: (text?: Text) => string, selects: (id: string) => boolean,
 *   asks: string, labelOf: (id: string) => string, isMarked: (id?: string) => boolean,
 *   part: (id: string|undefined, classes: string, content: any, style?: string) => any}} Pen */

/** The colour of a term, a ballot or a zxid's epoch, as on the stage. @param {string|number} [value] */
export const fillOf = value => `--fill: var(--era-${eraLook(Number.parseInt(String(value), 10))});`;

/** @param {string} words */
export const spoken = words => html`<span class="hidden">${words}</span>`;

/** For a run, in which nothing is selected. @param {import('../../types.js').I18n} i18n
 * @param {string[]} [flagged] the parts that show what a wrong rule breaks @returns {Pen} */
export const plainPen = (i18n, flagged = []) => ({
  t: i18n.t,
  comma: i18n.comma,
  say: text => text?.[i18n.lang()] ?? '',
  selects: () => false,
  asks: '',
  labelOf: () => '',
  isMarked: (id = '') => flagged.includes(id),
  part: (id = '', classes, content, style = '') =>
    html`<span class="${classes} ${flagged.includes(id) ? 'flagged' : ''}" .style=${style}>${content}</span>`,
});

/** Cells that are only looked at. @param {import('./types.js').Cell[]} cells */
export const strip = cells =>
  html`<span class="pq-cells" aria-hidden="true">${cells.map(cell => html`<span class="pq-cell" .style=${fillOf(cell.color)}>${cell.text}</span>`)}</span>`;

/** A history as a list, by the times of the calls. Each item says what the bars show at a glance: which others it overlaps.
 * @param {import('./types.js').Bars} picture @param {Pen} pen */
function listBars({lanes}, {t, say, isMarked}) {
  const all = lanes
    .flatMap(({label, bars}) => bars.map(bar => ({...bar, client: say(label), name: say(bar.said ?? bar.text)})))
    .sort((a, b) => a.start - b.start);
  const item = (/** @type {typeof all[number]} */ bar) => {
    const {id, client, name, start, end, order} = bar;
    const others = all.flatMap((it, i) =>
      it !== bar && it.start < (end ?? Infinity) && start < (it.end ?? Infinity) ? [i + 1] : [],
    );
    return html`<li>${t(end === null ? 'practice.bar.open' : 'practice.bar', {client, name, start, end})}
      ${t(others.length ? 'practice.bar.overlaps' : 'practice.bar.alone', {others})}
      ${order ? t('practice.said.order', {number: order}) : nothing} ${isMarked(id) ? t('practice.said.marked') : nothing}</li>`;
  };
  return html`<ol class="hidden" aria-label=${t('practice.bars')}>${all.map(item)}</ol>`;
}

/** @param {import('./types.js').Bars} picture @param {Pen} pen */
function drawBars(picture, pen) {
  const {lanes} = picture;
  const {t, say, part} = pen;
  const bars = lanes.flatMap(lane => lane.bars);
  const first = Math.min(...bars.map(bar => bar.start));
  const last = Math.max(...bars.map(bar => bar.end ?? bar.start + 2));
  const percent = (/** @type {number} */ span) => `${(100 * span) / Math.max(1, last - first)}%`;
  const drawBar = (/** @type {import('./types.js').Bar} */ {id, text, start, end, color, order, effect = start}) => [
    part(
      id,
      `pq-bar ${end === null ? 'open' : ''}`,
      say(text),
      `${fillOf(color)} left: ${percent(start - first)}; width: ${percent((end ?? last) - start)}`,
    ),
    order ? html`<span class="pq-order" .style=${`left: ${percent(effect - first)}`}>${order}</span>` : nothing,
  ];
  return html`<div class="pq-bars" aria-hidden="true" .style=${`--bars: ${Math.max(...lanes.map(lane => lane.bars.length))}`}>
    ${lanes.map(lane => html`<b class="pq-label">${say(lane.label)}</b><div class="pq-lane">${lane.bars.map(drawBar)}</div>`)}
    <span class="pq-axis">${t('practice.time')} →</span></div>${listBars(picture, pen)}`;
}

/** @param {import('./types.js').Listings} picture @param {Pen} pen */
function drawListings({listings}, {t, say, part, isMarked}) {
  const drawLine = (/** @type {import('./types.js').Line} */ {id, text, order}) =>
    html`<li>${part(id, 'pq-line', say(text))}
      ${order ? html`<span class="pq-order" aria-hidden="true">${order}</span>${spoken(t('practice.said.order', {number: order}))}` : nothing}
      ${isMarked(id) ? spoken(t('practice.said.marked')) : nothing}</li>`;
  return html`<div class="pq-listings">${listings.map(
    ({title, lines}) => html`<div><b>${say(title)}</b><ol>${lines.map(drawLine)}</ol></div>`,
  )}</div>`;
}

/** Few questions have one, so its element is loaded late. @param {import('./types.js').Diagram} diagram @param {Pen} pen
 * @param {import('./diagram/view.js').Ends} [ends] */
export function drawDiagram(diagram, pen, ends) {
  import('./diagram/view.js');
  return html`<pq-diagram .shown=${{diagram, pen, ends}}></pq-diagram>`;
}

/** @type {Record<string, (picture: any, pen: Pen) => any>} */
const DRAW = {bars: drawBars, listings: drawListings, diagram: drawDiagram};

/** Of a picture for which the board stands, there is only the caption. @param {import('./types.js').Picture} picture @param {Pen} pen */
export const drawPicture = (picture, pen) =>
  html`${DRAW[picture.type] ? html`<div class="pq-picture">${DRAW[picture.type](picture, pen)}</div>` : nothing}
    ${picture.caption ? html`<p class="pq-note">${pen.say(picture.caption)}</p>` : nothing}`;
