/** Whoever has no node predicts what comes of the messages that wait for those who have one. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {ballotOf, wayText} from './teams.js';

/** @import {Ballot} from './wire.js' */
/** @import {Desk} from './desk.js' */
/** @import {Message} from '../../types.js' */

/** What anybody can foresee: not which rule is broken, but that one is. @param {string[]} names @param {import('../../types.js').Ctx['i18n']} i18n */
function predictableWays(names, i18n) {
  const known = names.filter(way => i18n.has(`class.play.${way}`));
  return [...known, 'ignore', ...(known.length < names.length ? ['break-rule'] : [])];
}

/** @param {Desk} desk @param {import('./playing.js').Playing} page */
export function predictions(desk, page) {
  const {model, ctx} = desk;
  const {i18n} = ctx;
  const {t} = i18n;
  const {players, ballots} = model.everybody;
  if (!model.you) return nothing;
  const {said, predicted, foresaw} = model.you;
  const view = desk.head();
  const waiting = page.waiting(view, (/** @type {string} */ node) => node in players);
  const yours = (/** @type {Message} */ m) => (ballotOf(model, m.dst, m.id) ? (said[m.id] ?? '') : '');
  const next = waiting.find((/** @type {Message} */ m) => !yours(m)) ?? waiting.at(-1);
  const known = ballots.findLast(b => b.way && said[b.message]);
  return html`<section class="card k-card k-play" aria-labelledby="k-predict"><h2 id="k-predict">${next ? t('class.predict', {node: next.dst}) : t('class.predict.title')}</h2>
    ${next ? ask(next) : nothing}${known ? outcome(known) : nothing}${next ? nothing : html`<p class="k-note">${t('class.predict.none')}</p>`}
    ${predicted ? html`<p class="k-note">${t('class.predict.score', {count: foresaw, of: predicted})}</p>` : nothing}</section>`;

  /** @param {Message} m */
  function ask(m) {
    const own = yours(m);
    return html`<p data-announce="story"><span class="hidden">${t('class.predict', {node: m.dst})} </span><b>${t('class.play.from', {type: m.type, node: m.src})}</b> <span class="k-fields">${ctx.lenses.of(m.service).describeMessage(m, i18n)}</span></p>${page.stateToAnswer(view, m.dst)}
      <div class="k-row">${predictableWays(model.everybody.ways[m.service][m.type], i18n).map(way => html`<button type="button" class="button" aria-pressed=${String(way === own)} @click=${() => desk.act(way, m.id)}>${wayText(way, i18n)}</button>`)}</div>
      ${own ? html`<p class="k-own" data-announce>${t('class.predict.yours', {node: m.dst})}</p>` : nothing}`;
  }

  /** @param {Ballot} ballot */
  function outcome({node, message, way, right, verdict}) {
    const foreseen = said[message] === right;
    return html`<p class="k-verdict ${foreseen ? 'right' : ''}" data-announce>${t(foreseen ? 'class.predict.right' : 'class.predict.wrong', {node, value: wayText(way, i18n), yours: wayText(said[message], i18n)})}</p>
      ${page.judged(verdict && {...verdict, node})}`;
  }
}
