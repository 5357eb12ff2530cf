/** A diff, or code with lines that are pointed at. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @type {Record<string, string>} */
const KINDS = {'-': 'removed', '+': 'added', '!': 'saves', '…': 'gap'};

/** @param {import('./types.js').Hunk[]} hunks */
export const codeView = hunks =>
  hunks.map(
    ({file, lines}) => html`<figure class="lv-code">
      ${file ? html`<figcaption>${file}</figcaption>` : nothing}${lines.map(lineView)}
    </figure>`,
  );

/** The diff, folded, under a legend that says which lines are the protocol's.
 * @param {import('./types.js').Hunk[]} diff @param {{t: (key: string) => string}} i18n */
export const foldedChange = (diff, {t}) =>
  html`<details class="lv-change"><summary>${t('levels.code')}</summary>
    <p class="lv-legend"><span class="removed">- ${t('levels.compare.correct')}</span>
      <span class="added">+ ${t('levels.compare.changed')}</span></p>${codeView(diff)}</details>`;

/** A long line wraps under its own indentation. @param {[string, string]} line */
function lineView([mark, text]) {
  const code = text.trimStart();
  return html`<div class=${KINDS[mark] ?? ''}><span>${mark === '!' ? '▶' : mark}</span><code
    .style=${`--indent: ${text.length - code.length}`}>${code}</code></div>`;
}
