/** A student's seat in homework: joining, the name that the teacher sees, and the personal link. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {SeatLink} from '../class/seatlink.js';
import {postJson} from '../../core/api.js';
import {complain} from '../../pages/page.js';
import {checkRequiredOnSubmit} from '../required.js';
import {onSubmit, fieldText} from './page.js';

export class Seat {
  /** @param {import('./student-main.js').StudentPage} page */
  constructor(page) {
    this.page = page;
    checkRequiredOnSubmit();
    this.link = new SeatLink(page, 'seat/link');
    /** The refusal of a name that another student has. */
    this.taken = '';
    this.isRenaming = false;
    this.isJoining = false;
  }

  /** @param {string} name @param {boolean} unique a name that is taken makes no second seat */
  async join(name, unique) {
    const {page} = this;
    if (!navigator.cookieEnabled) return complain(page.i18n.t('join.cookies'));
    if (this.isJoining) return;
    this.isJoining = true;
    this.taken = '';
    const joining = postJson('/api/join', {id: page.id, name, lang: page.i18n.lang(), unique}).then(
      () => page.load(),
      error => {
        if (error.code !== 'class-name-taken') throw error;
        this.taken = error.message;
      },
    );
    await page.reportErrors(joining);
    this.isJoining = false;
    if (page.skill) page.questions.view.focus();
  }

  /** @param {string} name */
  async rename(name) {
    const {page} = this;
    await page.post('homework/name', {name});
    page.homework = await page.get('homework');
    this.isRenaming = false;
  }

  /** @param {string} name */
  nameField(name) {
    return html`<label class="a-field a-wide">${this.page.i18n.t('assignment.name')}
      <input name="name" aria-required="true" pattern=".*\\S.*" maxlength="24" autocomplete="name" value=${name}></label>`;
  }

  joinForm() {
    const {t} = this.page.i18n;
    const submit = onSubmit((form, e) => this.join(fieldText(form, 'name'), e.submitter?.id !== 'namesake'));
    return html`<form class="card a-card a-join" @submit=${submit}>
      <div class="a-row">${this.nameField('')}<button class="button primary">${t('assignment.start')}</button></div>
      ${
        this.taken
          ? html`<div data-announce><p><b>${this.taken}</b> ${t('assignment.returning')}</p>
            <button class="button" id="namesake">${t('join.namesake')}</button></div>`
          : html`<p class="a-note">${t('assignment.returning')}</p>`
      }</form>`;
  }

  /** @param {string} name @param {boolean} isOpen */
  nameLine(name, isOpen) {
    const {page} = this;
    const {t} = page.i18n;
    const edit = () => {
      this.isRenaming = true;
      page.draw();
      /** @type {HTMLInputElement} */ (page.root.querySelector('[name="name"]')).select();
    };
    const save = onSubmit(form => page.reportErrors(this.rename(fieldText(form, 'name'))));
    return this.isRenaming
      ? html`<form class="a-row a-join" @submit=${save}>${this.nameField(name)}<button class="button">${t('class.save')}</button></form>`
      : html`<p class="a-you">${t('assignment.you', {name})}
        ${isOpen && !page.about.inCourse ? html`<button type="button" class="quiet" data-focus @click=${edit}>${t('assignment.rename')}</button>` : nothing}</p>`;
  }
}
