/** *Add to my plan*: the story that the class has just seen becomes an experiment in the teacher's stored plan. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {BASE} from '../../core/base.js';
import {linkIn} from '../../core/experiment-link.js';
import {isAsPlanned} from './experiment.js';

/** @import {LeadView} from './lead.js' */

const EXPERIMENT_MINUTES = 3;
/** The key of the stored plan that the class follows, if that is this teacher's. */
const {ownPlan = ''} = document.body.dataset;

export class AddToPlan {
  /** @param {LeadView} view */
  constructor(view) {
    this.view = view;
    /** The record of the story that was added last. @type {unknown} */ this.added = null;
  }

  template() {
    const {desk, predicting} = this.view;
    const record = predicting?.isAtEnd && !isAsPlanned(desk) && predicting.watched.record;
    if (!record) return nothing;
    const {t} = desk.ctx.i18n;
    if (record === this.added)
      return html`<p class="k-row"><span data-announce>${t('class.keep.done')}</span>
        <a href="${BASE}/plan#${ownPlan}" target="_blank">${t('class.keep.edit')}</a></p>`;
    const add = () => this.view.once(() => desk.reportErrors(this.add(record)));
    return html`<p class="k-row">${this.view.button('class.keep', add)}</p>`;
  }

  /** Without a stored plan, a new tab asks to which one. @param {Promise<{title: Record<string, string>, link: string}>} record */
  async add(record) {
    const {desk} = this.view;
    const {link} = await record;
    const moment = linkIn(link)?.packed;
    if (!moment) return desk.ctx.actions.notice(desk.ctx.i18n.t('class.keep.long'));
    if (!ownPlan) return void open(`${BASE}/plans#e=${moment}`, '_blank');
    const {change, load} = await import('../plans/storage.js');
    const base = await load(ownPlan);
    const part = {kind: 'experiment', minutes: EXPERIMENT_MINUTES, moment};
    await change(ownPlan, {...base, parts: [...base.parts, part]}, base);
    this.added = record;
    desk.draw();
  }
}
