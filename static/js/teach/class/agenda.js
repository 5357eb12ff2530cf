/** The plan that the class follows, as everybody sees it; leadagenda.js has what only its lead sees. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {Stopwatch} from './stopwatch.js';

/** @import {Desk} from './desk.js' */

/** What a part without words of its own is called. */
const NAMED = {
  explore: 'class.plan.explore',
  voices: 'class.plan.voices',
  slide: 'class.plan.slide',
  break: 'class.plan.break',
};
export const MINUTE = 60_000;

/** In the page's language, or else in the one that it was written in. @param {Record<string, any>} texts
 * @param {import('../../types.js').Ctx['i18n']} i18n */
export const inLanguage = (texts, i18n) => texts[i18n.lang()] || Object.values(texts)[0];

/** @param {any} part of the plan @param {import('../../types.js').Ctx['i18n']} i18n */
export const titleOf = ({kind, title}, i18n) =>
  inLanguage(title, i18n) || i18n.t(NAMED[/** @type {'explore'} */ (kind)]);

/** Minutes and seconds. @param {number} ms */
export const clock = ms => `${Math.floor(ms / MINUTE)}:${String(Math.floor(ms / 1000) % 60).padStart(2, '0')}`;

/** @param {number} ms infinite for a student without a limit @param {import('../../types.js').Ctx['i18n']} i18n */
export const timeText = (ms, i18n) => (Number.isFinite(ms) ? clock(ms) : i18n.t('class.time.0'));

export class Agenda {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {Stopwatch|null} once a part has asked for it */ this.stopwatch = null;
  }

  /** Where the class is in its plan; null if that is empty, and on the live cluster. */
  get plan() {
    return this.desk.model.everybody?.plan ?? null;
  }

  /** The class goes through the steps of this page's lesson now. */
  get teaches() {
    return this.plan?.kind === 'lesson';
  }

  /** Milliseconds that the part has lasted, by the server's clock; none while the class waits for its first step. */
  get spent() {
    return this.plan?.begun ? Math.max(0, this.desk.model.serverTime - this.plan.since) : 0;
  }

  /** Milliseconds that the part lasts with that much time. A break is the same for all. @param {number} percent */
  totalWith(percent) {
    const factor = this.plan?.kind === 'explore' ? percent / 100 || Infinity : 1;
    return (this.plan?.minutes ?? 0) * MINUTE * factor;
  }

  /** @param {number} percent */
  leftWith(percent) {
    return Math.max(0, this.totalWith(percent) - this.spent);
  }

  /** Milliseconds that the part lasts for this page, */
  get total() {
    return this.totalWith(this.desk.model.percent);
  }

  /** and that are left of it. */
  get left() {
    return this.leftWith(this.desk.model.percent);
  }

  /** The break is over, though nobody has gone on. */
  get breakIsOver() {
    return this.plan?.kind === 'explore' && !this.left;
  }

  /** What the class does by itself in a break: on every screen, with the time that is left. */
  break() {
    const {plan, desk} = this;
    if (plan?.kind !== 'explore') return nothing;
    const {i18n} = desk.ctx;
    if (plan.stopwatch && this.stopwatch?.store !== desk.ctx.store) this.stopwatch = new Stopwatch(desk);
    return html`<section class="card k-card k-break"><p class="k-eyebrow">${i18n.t('class.plan.explore')} · <span class="k-left" role="timer">${timeText(this.left, i18n)}</span></p>
      <h2 class="k-question">${titleOf({kind: plan.kind, title: plan.text}, i18n)}</h2>${plan.stopwatch ? this.stopwatch?.template() : nothing}</section>`;
  }
}
