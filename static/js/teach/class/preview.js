/** The words that the next press shows, on the desk, and the way to all other screens. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson, postJson} from '../../core/api.js';
import {cardContent} from '../storyboard/card.js';
import {LECTURE, deskOffer} from './story-press.js';

/** @typedef {import('./lead.js').LeadView} LeadView */

/** The next sentence of a story that this page leads. @param {import('./desk.js').Desk} desk */
function nextBeat({ctx: {lens, playhead}}) {
  const {player} = playhead;
  const narration = player?.state.beats[player.index + 1]?.narrations?.[lens.service];
  return player && narration && html`<p class="sb-words">${player.textOf(lens.service, narration)}</p>`;
}

/** @param {LeadView} view */
function content(view) {
  const {ctx, model} = view.desk;
  const {action, key} = deskOffer(view);
  const card = model.lead.lecture?.next;
  return action === LECTURE ? card && cardContent(card, ctx.i18n) : key === 'story.go' && nextBeat(view.desk);
}

/** A desk may be mirrored on the wall, so a screen that gives an answer away is folded. @param {LeadView} view */
export function preview(view) {
  const {ctx, model} = view.desk;
  const {reveals, next} = model.lead.lecture ?? {};
  const shown = content(view);
  if (!shown) return nothing;
  if (reveals || next?.kind === 'solution')
    return html`<details class="k-card k-preview"><summary>${ctx.i18n.t('class.preview.answer')}</summary>${shown}</details>`;
  return html`<section class="k-card k-preview" data-kind=${next?.kind ?? nothing} aria-labelledby="k-preview"><h2 id="k-preview">${ctx.i18n.t('class.preview')}</h2>${shown}</section>`;
}

/** @param {LeadView} view */
export function storyboardButton(view) {
  const {desk} = view;
  const address = `/api/classes/${desk.id}/storyboard`;
  const open = async () => {
    const {openStoryboard} = await import('../storyboard/storyboard.js');
    const {ended} = desk.model.everybody;
    await openStoryboard(desk.ctx.i18n, {
      load: edit => (edit ? postJson(address, edit) : fetchJson(address)),
      changes: ended ? 'none' : 'class',
      jump: ended ? undefined : id => view.press('jump', id),
    });
  };
  return desk.hasParts ? view.button('class.storyboard', () => desk.reportErrors(open())) : nothing;
}
