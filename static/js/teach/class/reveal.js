/** The lead's reveal: not by accident, with the right answer if the lead knows it, and not for good. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {inWords} from './model.js';
import {stillWorking, workingNote} from './moretime.js';

/** @import {Question} from './wire.js' */
/** @import {Desk} from './desk.js' */
/** @typedef {import('./lead.js').LeadView} LeadView */

/** The lead's count of answers can be this late. */
const LATE_COUNT_MS = 1000;

/** @param {Question} q */
const voteOf = q => `${q.id} ${q.round}`;

/** Nobody is here while the phones load the next part of a plan. @param {LeadView} view @param {Question} q */
function awaitsMost(view, q) {
  const {here, seats} = view.desk.model.everybody;
  return q.phase === 'open' && 2 * q.count < (here || Math.min(1, seats));
}

/** The key of the text that says why a press has not revealed it, or ''. @param {LeadView} view @param {Question} q */
export const warningOf = (view, q) =>
  view.warnedOf === voteOf(q) && awaitsMost(view, q) ? (q.count ? 'class.ask.few' : 'class.ask.nobody') : '';

/** In the question's card, for a page without a cluster shows no notices. @param {LeadView} view @param {Question} q */
export const revealWarning = (view, q) =>
  warningOf(view, q)
    ? html`<p class="k-note k-notes" data-announce>${view.desk.ctx.i18n.t(warningOf(view, q))}</p>`
    : workingNote(view);

/** @param {LeadView} view @param {Question} q @param {string} [usual] */
export const revealLabel = (view, q, usual = 'class.ask.reveal') =>
  q.phase === 'closed' && stillWorking(view.desk).length ? 'class.step.anyway' : usual;

/** What stepping does to a question that is not revealed yet. While most of those here have not answered, the first
 * press only says so. @param {LeadView} view @param {Question} q @returns {[string, () => any]} its label, and how it is done */
export function revealByStep(view, q) {
  const reveal = () => view.reveal(view.runDecides(q));
  if (!awaitsMost(view, q)) return [revealLabel(view, q, 'class.step.reveal'), reveal];
  if (view.warnedOf === voteOf(q)) return ['class.step.anyway', reveal];
  const warn = () => {
    view.warnedOf = voteOf(q);
    view.desk.draw();
    setTimeout(() => revealIfAnswered(view), LATE_COUNT_MS);
  };
  return ['class.step.reveal', warn];
}

/** The answers that a press has waited for were already on their way. @param {LeadView} view */
function revealIfAnswered(view) {
  const q = view.desk.model.question;
  if (q?.phase === 'open' && view.warnedOf === voteOf(q) && !awaitsMost(view, q)) view.goOn();
}

/** Opens a question again. A lesson returns to the moment before its answer. @param {LeadView} view @param {Question} q */
export async function askAgain(view, q) {
  const {course} = view.desk;
  const step = course?.steps.find(s => s.id === q.step);
  if (step) {
    if (!(await view.stepper.reach(step, false))) return;
    await course?.stand(step);
  }
  await view.stepper.reopen(q);
}

/** What is right may be told before the reveal or after, when the run has decided it.
 * @param {Desk} desk @param {Question} q @param {Question} [known] */
export function truthForm(desk, q, known) {
  const {t} = desk.ctx.i18n;
  if (q.phase !== 'revealed' || known?.truth || q.outcome) return nothing;
  const send = (/** @type {Event} */ e) => {
    e.preventDefault();
    const truth = String(new FormData(/** @type {HTMLFormElement} */ (e.target)).get('truth') ?? '');
    if (truth) desk.say('reveal', {truth});
  };
  const values =
    q.kind === 'choices'
      ? q.choices.map((/** @type {string} */ _, /** @type {number} */ i) => String(i))
      : q.kind === 'node'
        ? desk.model.everybody.nodes
        : q.kind === 'message'
          ? Object.keys(q.messages)
          : null;
  return html`<form class="k-row" @submit=${send}><label class="k-field"><span>${t('class.ask.truth')}</span>
    ${values ? html`<select name="truth" required><option value="">–</option>${values.map((/** @type {string} */ v) => html`<option value=${v}>${inWords(q, v)}</option>`)}</select>` : html`<input name="truth" required inputmode="decimal">`}</label>
    <button class="button">${t('class.save')}</button></form>`;
}
