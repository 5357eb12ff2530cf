/** What a teacher's pages share: drawing, one dialog, and requests whose refusals appear where they were asked for. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {announce, skipShown} from '../../core/announcer.js';
import {sentenceOf} from '../../core/api.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {focusDialog, openDialog} from '../../core/dialog.js';
import {pressButtonsOnce} from '../../learn/lesson/double-press.js';
import {byId, mountPage} from '../../pages/page.js';
import {focusOn, keepingFocus} from '../focus.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Link, Texts} from './wire.js' */
/** @typedef {{title: string, body: () => unknown, isWide?: boolean, isGuarded?: () => boolean}} Sheet what the dialog
 * shows. While it is guarded, Escape does not discard what was typed */

export class TeacherPage {
  /** @param {I18n} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    this.t = i18n.t;
    this.root = byId('teacher');
    pressButtonsOnce(this.root);
    this.dialog = document.body.appendChild(
      Object.assign(document.createElement('dialog'), {className: 'card tc-dialog'}),
    );
    this.dialog.setAttribute('aria-labelledby', 'dialog-title');
    this.dialog.addEventListener('close', () => this.dialog.open || this.close());
    this.dialog.addEventListener('cancel', e => this.sheet?.isGuarded?.() && e.preventDefault());
    /** @type {Sheet|null} */ this.sheet = null;
    this.problem = {place: '', text: ''};
    this.done = {place: '', text: ''};
    this.isBusy = false;
    /** The place of a press that came while other work was being done. */
    this.tooEarlyAt = '';
    this.copied = {url: '', label: ''};
    /** The form that has been typed in since it was last saved. @type {Element|null} */ this.unsavedForm = null;
    addEventListener('input', e => this.onTyping(/** @type {Element} */ (e.target).closest('form:not(#editor)')));
    addEventListener('beforeunload', e => this.unsavedForm?.isConnected && !this.isBusy && e.preventDefault());
  }

  /** "Saved" must not stand beside a field that has changed since. @param {Element|null} form */
  onTyping(form) {
    this.unsavedForm = form ?? this.unsavedForm;
    if (!form || !this.done.text) return;
    this.done = {place: '', text: ''};
    this.draw();
  }

  /** Reads the page's address and loads what it shows. */
  async start() {}

  /** Loads what the page shows again. */
  async load() {}

  /** @returns {unknown} */
  template() {
    return nothing;
  }

  draw() {
    keepingFocus(this.root, () => render(this.template(), this.root));
    if (this.sheet) keepingFocus(this.dialog, () => render(this.dialogTemplate(), this.dialog));
  }

  /** Does what the teacher asked for. A second press meanwhile is ignored.
   * @param {() => Promise<unknown>} work @param {string} [place] of the `problemAt` that shows a refusal
   * @returns {Promise<boolean>} whether it succeeded */
  async run(work, place = this.sheet ? 'dialog' : 'page') {
    if (this.isBusy) return this.refuseEarly(place);
    this.isBusy = true;
    this.problem = {place, text: ''};
    this.done = {place: '', text: ''};
    document.body.classList.add('tc-busy');
    try {
      await work();
      this.unsavedForm = null;
    } catch (error) {
      this.problem.text = sentenceOf(error, this.i18n);
    }
    this.isBusy = false;
    this.tooEarlyAt = '';
    document.body.classList.remove('tc-busy');
    this.draw();
    if (this.problem.text) document.querySelector('.h-problem:not(:empty)')?.scrollIntoView({block: 'nearest'});
    return !this.problem.text;
  }

  /** Says why a press does nothing, unless it repeats the one that is being carried out. @param {string} place */
  refuseEarly(place) {
    if (place === this.problem.place) return false;
    this.tooEarlyAt = place;
    this.draw();
    return false;
  }

  /** Makes a change, shows the page as it then is, and announces `done`.
   * @param {() => Promise<unknown>} request @param {string} done @param {string} [place] */
  async change(request, done, place) {
    const succeeded = await this.run(async () => {
      await request();
      await this.load();
      this.done = {place: place ?? '', text: done};
    }, place);
    if (succeeded) announce(done);
    return succeeded;
  }

  /** @param {string} place */
  problemAt(place) {
    if (place && place === this.tooEarlyAt) return html`<p class="h-problem" data-announce>${this.t('teach.busy')}</p>`;
    const {text} = this.problem;
    return text && place === this.problem.place ? html`<p class="h-problem" data-announce>${text}</p>` : nothing;
  }

  /** For a form that looks the same after its change: says that it was made, or why not. @param {string} place */
  outcomeAt(place) {
    return place === this.done.place ? html`<p class="tc-done">${this.done.text}</p>` : this.problemAt(place);
  }

  /** @param {string} selector of what takes the focus once it is drawn */
  drawAndFocus(selector) {
    this.draw();
    focusOn((this.sheet ? this.dialog : this.root).querySelector(selector));
  }

  /** @param {Sheet} sheet */
  open(sheet) {
    this.sheet = sheet;
    this.problem = {place: '', text: ''};
    this.done = {place: '', text: ''};
    this.dialog.classList.toggle('tc-wide', Boolean(sheet.isWide));
    render(nothing, this.dialog); // fields must not keep what was typed for the sheet before
    render(this.dialogTemplate(), this.dialog);
    if (this.dialog.open) focusDialog(this.dialog);
    else openDialog(this.dialog);
    this.dialog.scrollTo(0, 0);
  }

  close() {
    this.sheet = null;
    this.dialog.close();
    render(nothing, this.dialog);
    this.draw();
    if (document.activeElement === document.body) focusOn(this.root, {preventScroll: true});
  }

  dialogTemplate() {
    return html`<header><h2 id="dialog-title">${this.sheet?.title}</h2>
        <button type="button" class="round" aria-label=${this.t('teach.close')} @click=${() => this.close()}>×</button></header>
      ${this.sheet?.body()}${this.problemAt('dialog')}`;
  }

  /** Asks before what can't be undone. The dialog closes after `action`, unless that has opened another.
   * @param {{title: string, text: string, label: string, action: () => Promise<boolean>, more?: unknown}} question */
  confirm({title, text, label, action, more = nothing}) {
    const act = async () => {
      if ((await action()) && this.sheet === sheet) this.close();
    };
    const sheet = {
      title,
      body: () => html`<p>${text}</p><div class="tc-row">${this.button(label, act, 'tc-danger')}
        ${this.button('teach.cancel', () => this.close())}${more}</div>`,
    };
    this.open(sheet);
  }

  /** @param {string} label a key of the catalogues @param {() => unknown} action @param {string} [classes]
   * @param {string} [subject] tells a screen reader which of several equal buttons it is */
  button(label, action, classes = '', subject = '') {
    const text = this.t(label);
    return html`<button type="button" class="button ${classes}" aria-label=${subject ? `${text}: ${subject}` : nothing} @click=${action}>${text}</button>`;
  }

  /** @param {string} url @param {string} label of the field */
  copyField(url, label) {
    const copyUrl = async (/** @type {Event} */ e) => {
      const field = /** @type {HTMLElement} */ (e.target).previousElementSibling;
      this.copied = {url, label: (await copy(url, field)) ? 'teach.copied' : 'teach.copy.press'};
      announce(this.t(this.copied.label, {keys: COPY_KEYS}));
      this.draw();
    };
    const selectAll = (/** @type {Event} */ e) => /** @type {HTMLInputElement} */ (e.target).select();
    return html`<div class="tc-row tc-copy"><input readonly .value=${url} aria-label=${label} @focus=${selectAll}>
      <button type="button" class="button" @click=${copyUrl}>${this.t(this.copied.url === url ? this.copied.label : 'teach.copy', {keys: COPY_KEYS})}</button></div>`;
  }

  /** A link with its QR code. @param {Link} link @param {string} label @param {unknown} beside */
  linkBox({url, qr}, label, beside) {
    return html`<div class="tc-link"><img src=${qr} alt=${this.t('teach.qr', {label})} width="160" height="160">
      <div class="tc-stack">${this.copyField(url, label)}${beside}</div></div>`;
  }

  /** @param {Texts} texts in one language or both */
  say(texts) {
    return texts[this.i18n.lang()] || Object.values(texts).find(Boolean) || '';
  }
}

/** Takes the token of a private link out of the address, and so out of the history. @param {string} name */
export function takeToken(name) {
  const token = new URLSearchParams(location.hash.slice(1)).get(name);
  if (token) history.replaceState(null, '', location.pathname + location.search);
  return token;
}

/** A listener that hands the fields of a submitted form to `work`.
 * @param {(fields: Record<string, string>, form: HTMLFormElement) => unknown} work */
export const onSubmit = work => (/** @type {Event} */ e) => {
  e.preventDefault();
  const form = /** @type {HTMLFormElement} */ (e.target);
  work(Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)])), form);
};

/** A listener that hands a field's value to `work`. @param {(value: string) => unknown} work */
export const onValue = work => (/** @type {Event} */ e) => work(/** @type {HTMLInputElement} */ (e.target).value);

/** @param {new (i18n: I18n) => TeacherPage} Page */
export function startTeacherPage(Page) {
  // A private link that is pasted into this tab changes only the fragment.
  addEventListener('hashchange', () => location.hash.includes('=') && location.reload());
  mountPage(({i18n}) => {
    const page = new Page(i18n);
    i18n.subscribe(() => page.draw());
    page.run(() => page.start()).then(succeeded => succeeded && skipShown());
    addEventListener('pageshow', e => e.persisted && page.run(() => page.load()));
  });
}
