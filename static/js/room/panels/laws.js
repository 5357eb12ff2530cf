/** The Laws tab: what must never happen, judged after every event; and the known bug in force, if there is one. */

import {bodyOf} from '../../core/events.js';
import {lawsOnStage} from '../../core/laws.js';
import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {serviceName} from '../../core/words.js';
import {withTerms} from '../../core/terms.js';
import {colouredPieces} from './codelines.js';
import {moment, valueText} from '../../figure/format.js';
import {mutantsInForce} from './mutants.js';
import {tokenize} from './python.js';
import {definitionsOf} from './source.js';
import {whileVisible} from './visible.js';
import {eventLink} from './eventlink.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** The laws whose definitions are open. @typedef {{laws: Set<string>, redraw: () => void}} Opened */

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountLaws(root, ctx) {
  root.classList.add('p-panel', 'p-laws');
  /** @type {Opened} */ const opened = {laws: new Set(), redraw: () => draw()};
  const draw = whileVisible(root, shown => shown.view && render(panel(ctx, shown, opened), root));
  return {draw};
}

/** @param {Ctx} ctx @param {Shown} shown @param {Opened} opened */
function panel(ctx, shown, opened) {
  const laws = lawsOf(ctx, shown);
  const broken = laws.filter(([, seq]) => seq > 0).length;
  const {t} = ctx.i18n;
  const summary = broken ? t('panels.laws.broken', {count: broken}) : t('panels.laws.hold', {count: laws.length});
  return html`<p class="p-lead ${broken ? 'bad' : 'good'}">${summary}</p>${mutantsInForce(ctx)}
    <ul class="p-lawlist" role="list">${spokenOf(ctx, laws).map(([id, seq]) => lawItem(ctx, id, seq, opened))}</ul>`;
}

/** The broken ones first, then those that a lesson speaks of.
 * @param {Ctx} ctx @param {Shown} shown @returns {[id: string, seq: number][]} */
function lawsOf(ctx, shown) {
  const laws = Object.entries(lawsOnStage(ctx, shown.view));
  const place = (/** @type {[string, number]} */ [id, seq]) => seq || (ctx.playhead.taught.includes(id) ? 1e12 : 1e13);
  return laws.sort((a, b) => place(a) - place(b));
}

/** A lesson that breaks laws lists only those. @param {Ctx} ctx @param {[id: string, seq: number][]} laws */
function spokenOf({direction, playhead: {taught}}, laws) {
  return direction && taught.length ? laws.filter(([id, seq]) => seq || taught.includes(id)) : laws;
}

/** Outside its questions, a lesson states only the laws that this step has broken. A lecture only names them.
 * @param {Ctx} ctx @param {number} seq */
const isStated = ({direction}, seq) =>
  !direction?.hasPanel || (!direction.isLecture && (direction.asks || seq > (direction.since ?? 0)));

/** @param {Ctx} ctx @param {string} id @param {number} seq @param {Opened} opened */
function lawItem(ctx, id, seq, opened) {
  const {t} = ctx.i18n;
  const [name, service] = Object.entries(ctx.store.services).find(([, s]) => s.laws.includes(id)) ?? ['', undefined];
  const section = [ctx.lenses.names.length > 1 && name ? serviceName(ctx, name) : '', service?.sections?.[id] ?? '']
    .filter(Boolean)
    .join(' ');
  const window = service?.windows?.[id];
  const verdict = [t('panels.laws.holds'), section, window && lookback(ctx, window)].filter(Boolean).join(' · ');
  const mark = html`<span class="p-law-mark" aria-hidden="true">${seq ? '✕' : '✓'}</span>`;
  if (!isStated(ctx, seq))
    return html`<li class="p-law ${seq ? 'bad' : ''}">${mark}<div><h3>${t(`law.${id}`)}</h3>
      <span class="hidden">${t(seq ? 'panels.laws.brokenat' : 'panels.laws.holds', {seq})}</span></div></li>`;
  return html`<li class="p-law ${seq ? 'bad' : ''}">${mark}
    <div><h3>${t(`law.${id}`)}</h3><p>${withTerms(t(`law.${id}.text`), ctx.i18n)}</p>
      ${seq ? violation(ctx, id, seq) : html`<p class="p-verdict">${verdict}</p>`}
      ${definition(ctx, name, id, opened)}</div></li>`;
}

/** How far back a law looks. @param {Ctx} ctx @param {[number, string, boolean]} window */
function lookback({i18n: {t}}, [count, unit, isFixed]) {
  const items = t(`panels.laws.window.${unit}`);
  return isFixed ? t('panels.laws.lookback.fixed', {items}) : t('panels.laws.lookback', {count, items});
}

/** The law's plain definition, which is fetched when it is first opened.
 * @param {Ctx} ctx @param {string} service @param {string} id @param {Opened} opened */
function definition(ctx, service, id, opened) {
  const {t} = ctx.i18n;
  const toggle = (/** @type {Event} */ event) => {
    if (/** @type {HTMLDetailsElement} */ (event.target).open) opened.laws.add(id);
    else opened.laws.delete(id);
    opened.redraw();
  };
  const isOpen = opened.laws.has(id);
  const window = ctx.store.services[service]?.windows?.[id];
  const limit = window && t(window[2] ? 'panels.laws.limit.fixed' : 'panels.laws.limit');
  return html`<details class="p-definition" .open=${isOpen} @toggle=${toggle}>
    <summary>${t('panels.laws.definition')}</summary>
    ${isOpen ? definitionCode(ctx, service, id, opened.redraw) : nothing}
    ${limit ? html`<p class="p-verdict">${limit}</p>` : nothing}</details>`;
}

/** @param {Ctx} ctx @param {string} service @param {string} id @param {() => void} loaded */
function definitionCode(ctx, service, id, loaded) {
  const {t} = ctx.i18n;
  const source = definitionsOf(ctx.i18n.wordsOf(service), loaded);
  if (typeof source === 'string') return html`<p>${t(`panels.code.${source}`)}</p>`;
  const code = source[id];
  if (!code) return html`<p>${t('panels.laws.definition.none')}</p>`;
  return html`<div class="p-code" role="group" aria-label=${t(`law.${id}`)}>${tokenize(code.trimEnd()).map(wrappedLine)}</div>`;
}

/** A line that wraps below its own indentation, because the panel is narrow. @param {import('./python.js').Piece[]} pieces */
function wrappedLine([first, ...rest]) {
  if (!first) return html`<div class="p-wrapped"></div>`;
  const text = first.text.trimStart();
  const indent = ' '.repeat((first.text.length - text.length) / 2);
  return html`<div class="p-wrapped"><span>${indent}</span><code>${colouredPieces([{...first, text}, ...rest])}</code></div>`;
}

/** @param {Ctx} ctx @param {string} id @param {number} seq */
function violation(ctx, id, seq) {
  const {t} = ctx.i18n;
  const event = ctx.store.event(seq);
  const again = ctx.playhead.again[id]; // the trace tells only of the first time
  const data = event?.kind === 'violation' ? bodyOf.violation(event).data : again?.seq === seq ? again.data : null;
  return html`<p class="p-verdict">${eventLink(ctx, seq, 'panels.laws.brokenat')}
      ${event ? ` · ${moment(event.time)}` : nothing}</p>
    ${data ? html`<p class="p-broken">${t(`law.${id}.broken`, data)}</p>${facts(ctx, data)}` : nothing}`;
}

/** @param {Ctx} ctx @param {Record<string, any>} data */
function facts(ctx, data) {
  const entries = (/** @type {number} */ count) => ctx.i18n.t('panels.entries', {count});
  return html`<dl class="p-fields">${Object.entries(data).map(
    ([key, value]) => html`<div><dt>${key}</dt><dd>${valueText(value, entries)}</dd></div>`,
  )}</dl>`;
}
