/** The plan on the desk: the present part, its time, and the ways to other screens. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {MINUTE, clock, titleOf} from './agenda.js';
import {storyboardButton} from './preview.js';

/** @typedef {import('./lead.js').LeadView} LeadView */

/** Minutes by which the class is behind its plan. @param {import('./wire.js').Progress} plan
 * @param {number} minutesBefore as planned @param {number} spentMs in this part */
const minutesLate = ({since, begun, minutes}, minutesBefore, spentMs) =>
  Math.trunc((since - begun) / MINUTE - minutesBefore + Math.max(0, spentMs / MINUTE - minutes));

/** @param {LeadView} view @param {import('./wire.js').Progress} plan @param {number} minutesBefore */
function timeOf({desk: {agenda, ctx}}, plan, minutesBefore) {
  const {t} = ctx.i18n;
  const {spent} = agenda;
  if (!plan.begun) return html`<span class="k-time">${t('class.plan.waits', {minutes: plan.minutes})}</span>`;
  const late = minutesLate(plan, minutesBefore, spent);
  const pace = t(`class.plan.${late > 0 ? 'late' : late < 0 ? 'early' : 'on-time'}`, {minutes: Math.abs(late)});
  return html`<span class="k-time ${late > 0 ? 'over' : ''}">${t('class.plan.time', {spent: clock(spent), minutes: plan.minutes})} · ${pace}</span>`;
}

/** The way back from the live cluster, unless the next press takes it anyway. @param {LeadView} view @param {string} label of
 * what the server would do next */
function returnButton(view, label) {
  const isNext = view.nextLabel === label && !view.desk.model.question;
  const key = view.desk.hasParts ? 'class.detour.plan' : 'class.live.back';
  return isNext ? nothing : view.button(key, () => view.press('return'));
}

/** @param {LeadView} view */
export function planCard(view) {
  const {desk} = view;
  const {agenda, ctx, model} = desk;
  const {plan} = agenda;
  const {lecture} = model.lead;
  if (lecture && model.everybody.isLive) return html`${returnButton(view, lecture.label)}${storyboardButton(view)}`;
  if (!plan || !lecture) return nothing;
  const {t} = ctx.i18n;
  const step = !model.everybody.detour && model.screen.step;
  const maySkip = lecture.hasNextPart && view.nextLabel !== 'class.plan.next';
  return html`<div class="k-plan">
      ${plan.of > 1 ? html`<h2 id="k-plan">${t('class.plan.part', {at: plan.at + 1, of: plan.of})}</h2>` : nothing}
      ${step ? html`<h2 id="k-lesson">${lecture.step ? t('class.step', lecture.step) : t('class.lesson')}</h2>` : nothing}
      ${plan.whole ? timeOf(view, plan, lecture.minutesBefore) : nothing}
      ${model.question || (agenda.teaches && (plan.begun || !plan.whole)) ? nothing : html`<p class="k-part">${titleOf({kind: plan.kind, title: lecture.title}, ctx.i18n)}</p>`}
      ${plan.begun || !plan.whole ? nothing : html`<p class="k-keys">${t('class.plan.key')}</p>`}</div>
    ${storyboardButton(view)}${maySkip ? view.button('class.plan.next', () => view.press('next-part')) : nothing}`;
}
