/** Who the student is in this browser: joining, going on with another device, and leaving a shared computer. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {dateText} from '../../core/dates.js';
import {dropWaiting, waitingFor} from '../../learn/progress/handing.js';
import {complain} from '../../pages/page.js';
import {fieldText, onSubmit} from '../assign/page.js';
import {SeatLink} from '../class/seatlink.js';
import {focusOn} from '../focus.js';
import {checkRequiredOnSubmit} from '../required.js';

/** @import {Course} from '../../learn/progress/handing.js' */

const TAKEN = ['class-name-taken', 'course-number-taken'];

export class Membership {
  /** The refusal of a name or number that another student has. */
  taken = '';
  isJoining = false;
  isLeaving = false;

  /** @param {import('./main.js').CoursePage} page */
  constructor(page) {
    this.page = page;
    checkRequiredOnSubmit();
    this.link = new SeatLink(page, 'me/link', page.api);
  }

  /** @param {HTMLFormElement} form @param {boolean} unique a name or number that is taken makes no second student */
  async join(form, unique) {
    const {page} = this;
    if (!navigator.cookieEnabled) return complain(page.i18n.t('join.cookies'));
    if (this.isJoining) return;
    Object.assign(this, {isJoining: true, taken: ''});
    const joined = async () => {
      await page.load();
      await page.arrive();
      focusOn(page.root.querySelector('.s-you'));
    };
    const joining = page.post('join', {name: fieldText(form, 'name'), number: fieldText(form, 'number'), unique});
    await page.reportErrors(
      joining.then(joined, error => {
        if (!TAKEN.includes(error.code)) throw error;
        this.taken = error.message;
      }),
    );
    this.isJoining = false;
  }

  /** @param {Course} course */
  joinForm({locked, has_roster}) {
    const {t, gap} = this.page.i18n;
    const returning = html`<section class="s-returning"><h2>${t('mycourse.returning')}</h2><p class="a-note">${t('mycourse.returning.text')}</p></section>`;
    if (locked) return html`<p class="card a-card" data-focus>${t('mycourse.locked')}</p>${returning}`;
    const submit = onSubmit((form, e) => this.join(form, e.submitter?.id !== 'namesake'));
    const number = html`<label class="a-field">${t('mycourse.number')}
      <input name="number" maxlength="30" autocomplete="off" autocapitalize="characters" spellcheck="false"></label>`;
    const namesake = html`<div class="s-taken"><p data-announce><b>${this.taken}</b>${gap}${t('mycourse.taken')}</p>
      <button class="button" id="namesake">${t('mycourse.anyway')}</button></div>`;
    return html`<form class="card a-card s-join" @submit=${submit}><h2 data-focus>${t('mycourse.join')}</h2>
        <p class="a-note">${t('mycourse.join.text')}</p>
        <label class="a-field">${t('assignment.name')}
          <input name="name" aria-required="true" pattern=".*\\S.*" maxlength="60" autocomplete="name"></label>
        ${has_roster ? number : nothing}
        <button class="button primary large">${t('join.enter')}</button>${this.taken ? namesake : nothing}
      </form>${returning}`;
  }

  /** @param {HTMLFormElement} form */
  async leave(form) {
    const {page} = this;
    await page.load(); // hands in what waits
    await page.post('me/leave');
    dropWaiting(page.id);
    if (fieldText(form, 'forget')) (await import('../../learn/progress/store.js')).progress.forget();
    this.isLeaving = false;
    this.link.link = null;
    await page.load();
    announce(page.i18n.t('mycourse.left'));
  }

  /** @param {Course} course */
  devices({kept}) {
    const {page} = this;
    const {t} = page.i18n;
    const toggle = () => {
      this.isLeaving = !this.isLeaving;
      page.draw();
    };
    return html`<section class="s-part s-devices" aria-labelledby="devices"><h2 id="devices">${t('mycourse.devices')}</h2>
      ${this.link.template()}
      <div class="a-row"><button type="button" class="button" aria-expanded=${this.isLeaving} @click=${toggle}>${t('mycourse.leave')}</button></div>
      ${this.isLeaving ? this.leaveForm() : nothing}
      <p class="a-note">${kept ? t('mycourse.kept', {day: dateText(kept, page.i18n)}) : t('mycourse.stays')}</p></section>`;
  }

  leaveForm() {
    const {page} = this;
    const {t} = page.i18n;
    return html`<form class="card a-card" @submit=${onSubmit(form => page.reportErrors(this.leave(form)))}>
      <p>${t('mycourse.leave.text')}</p>
      ${waitingFor(page.id).length ? html`<p class="h-problem">${t('mycourse.leave.waiting')}</p>` : nothing}
      <label class="s-check"><input type="checkbox" name="forget"> ${t('mycourse.leave.forget')}</label>
      <div class="a-row"><button class="button primary">${t('mycourse.leave.go')}</button></div></form>`;
  }
}
