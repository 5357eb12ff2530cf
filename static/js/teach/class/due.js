/** The last wall of a course's class: what students have to do next. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {deadlineText} from '../../core/dates.js';
import {poll} from '../polling.js';

/** The teacher may set work while the wall is still on. */
const REFRESH_MS = 15_000;

export class Due {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {{assignments: {title: string, due: number}[], reading: string}|null} */ this.work = null;
    this.load();
    poll(() => this.load(), REFRESH_MS);
  }

  async load() {
    this.work = await fetchJson(`/api/classes/${this.desk.id}/due`).catch(() => this.work);
    this.desk.draw();
  }

  template() {
    if (!this.work) return nothing;
    const {i18n} = this.desk.ctx;
    const {assignments, reading} = this.work;
    const item = (/** @type {string} */ title, /** @type {string} */ text) => html`<li><b>${title}</b> ${text}</li>`;
    return html`<section class="k-due"><h2 class="k-eyebrow">${i18n.t(assignments.length || reading ? 'class.to-due' : 'class.due.none')}</h2>
      <ul role="list">${assignments.map(it => item(it.title, deadlineText(it.due, i18n)))}${reading ? item(i18n.t('class.due.reading'), reading) : nothing}</ul></section>`;
  }
}
