/** *More*: what concerns a plan as a whole, such as its link, its file and the classes that were taught from it. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {BASE, addressForOthers} from '../../core/base.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {saveFile} from '../../core/savefile.js';
import {translated} from '../storyboard/card.js';
import {numberField} from './fields.js';
import {withImages} from './images.js';
import {otherThan} from './languages.js';
import {addressOf, emptyPlan, forget, needsTeacher, remember, storePlan} from './storage.js';
import {taughtClasses} from './taught.js';

/** As in app/teach/classes/plan.py. */
const MAX_HOMEWORK_DAYS = 90;

export class PlanSettings {
  /** Those that were opened from this plan. @type {any[]} */ classes = [];
  /** The key of what is said after *Copy*. */
  copied = '';
  asksToDelete = false;

  /** @param {import('./edit-main.js').Editor} editor */
  constructor(editor) {
    this.editor = editor;
    this.i18n = editor.i18n;
  }

  /** A new plan's title is only the placeholder, and comes back when all is deleted. @param {string} lang @param {string} label */
  titleField(lang, label) {
    const {plan} = this.editor;
    const {title: untitled} = emptyPlan();
    const own = plan.title.en === untitled.en && plan.title.zh === untitled.zh ? {} : plan.title;
    const write = this.editor.edits(text => {
      const titles = Object.entries({...own, [lang]: text}).filter(([, it]) => it.trim());
      plan.title = titles.length ? Object.fromEntries(titles) : untitled;
    });
    return html`<input class="pl-title" type="text" maxlength="100" lang=${lang} aria-label=${label} placeholder=${translated(plan.title, this.i18n)}
      .value=${live(own[lang] ?? '')} @input=${write}>`;
  }

  template() {
    const {editor, i18n} = this;
    const {t} = i18n;
    const other = otherThan(i18n.lang());
    const setDays = (/** @type {number} */ days) => {
      editor.plan.home = days;
      editor.onChange();
    };
    const button = (/** @type {string} */ key, /** @type {() => Promise<unknown>} */ work) =>
      html`<button type="button" class="button" @click=${() => editor.runAndReport(work)}>${t(key)}</button>`;
    return html`${taughtClasses(this.classes, i18n)}${this.privateLink()}
      <label class="fs-field">${t(`plan.title.${other}`)}${this.titleField(other, t(`plan.title.${other}`))}</label>
      <label class="fs-field pl-home">${t('plan.home')}${numberField(t('plan.home'), editor.plan.home ?? 7, [0, MAX_HOMEWORK_DAYS], setDays)}</label>
      <div class="pl-tools pl-handout">${editor.handout.template()}</div>
      <div class="pl-tools">${button('plan.file', () => this.download())}${button('plan.copy', () => this.copyPlan())}${this.deletion()}</div>
      <p class="fs-help">${t('plan.keys')}</p><p class="fs-help">${t('plan.deck.text')}</p>`;
  }

  privateLink() {
    const {editor} = this;
    const {t} = this.i18n;
    if (needsTeacher(editor.key)) return html`<p class="fs-help">${t('plan.link.teacher')}</p>`;
    const link = addressForOthers(addressOf(editor.key));
    const copyLink = async () => {
      const isCopied = await copy(link, editor.root.querySelector('.pl-link input'));
      this.copied = isCopied ? 'plan.link.copied' : 'panels.copy.press';
      editor.draw();
    };
    return html`<div class="pl-link"><label class="fs-field">${t('plan.link')}<input type="text" readonly .value=${link} @focus=${(/** @type {any} */ e) => e.target.select()}></label>
        <button type="button" class="button" @click=${copyLink}>${t('class.link.copy')}</button></div>
      <p class="fs-help">${t('plan.sentence')} <b data-announce>${this.copied && t(this.copied, {keys: COPY_KEYS})}</b></p>`;
  }

  async download() {
    const {plan} = this.editor;
    const name = (plan.title.en || plan.title.zh || 'plan').replace(/[^\p{L}\p{N}]+/gu, '-');
    const text = `${JSON.stringify(await withImages(plan), null, 2)}\n`;
    saveFile(new Blob([text], {type: 'application/json'}), `${name}.json`);
  }

  async copyPlan() {
    const {editor} = this;
    await editor.save();
    location.href = addressOf(await storePlan(editor.plan));
    editor.draft?.discard();
  }

  deletion() {
    const {editor} = this;
    const {t} = this.i18n;
    const ask = (/** @type {boolean} */ asks) => () => {
      this.asksToDelete = asks;
      editor.draw();
    };
    if (!this.asksToDelete)
      return html`<button type="button" class="quiet" data-focus @click=${ask(true)}>${t('plan.delete')}</button>`;
    const remove = async () => {
      await forget(editor.key);
      remember(editor.key, null);
      editor.draft?.discard();
      location.href = `${BASE}/plans`;
    };
    return html`<span><span tabindex="-1" data-focus>${t('plan.delete.sure')}</span> <button type="button" class="button" @click=${() => editor.runAndReport(remove)}>${t('class.yes')}</button>
      <button type="button" class="quiet" @click=${ask(false)}>${t('class.cancel')}</button></span>`;
  }
}
