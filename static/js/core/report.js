/** *Report a mistake*: a dialog with a prepared text, which the reader completes and then sends or copies. */

import {html, nothing, render} from '../../vendor/lit-html/lit-html.js';
import {COPY_KEYS, copy} from './clipboard.js';
import {openDialog} from './dialog.js';
import {I18n, loadCatalogue} from './i18n.js';
import {isMail, publicLink, reportText, sendingAddress} from './report-text.js';
import {makeSheet} from './sheet.js';

const {version = '', reportsTo = ''} = document.documentElement.dataset;

let isOpening = false;

/** @param {'en'|'zh'} lang @param {string} sentence
 * @param {string|Promise<string>} link replays the moment; without one, the report says so */
export async function openReport(lang, sentence, link) {
  if (isOpening) return;
  isOpening = true;
  const i18n = new I18n(lang, {load: () => loadCatalogue(lang, 'report')});
  const [address, dialog] = await Promise.all([
    Promise.resolve(link).catch(() => ''),
    i18n.ready().then(() => makeSheet('report', ['report'])),
  ]).finally(() => (isOpening = false));
  const text = reportText({sentence, lang, version, link: address && publicLink(address, lang)}, i18n.t);
  new ReportDialog(dialog, i18n.t, text).open();
}

class ReportDialog {
  /** The key of what came of copying, or ''. */
  said = '';

  /** @param {HTMLDialogElement} dialog @param {I18n['t']} t @param {string} text */
  constructor(dialog, t, text) {
    this.dialog = dialog;
    this.t = t;
    this.text = text;
  }

  get field() {
    return /** @type {HTMLTextAreaElement} */ (this.dialog.querySelector('textarea'));
  }

  open() {
    const {dialog, text} = this;
    dialog.setAttribute('aria-label', this.t('report.title'));
    dialog.addEventListener('close', () => dialog.remove());
    this.draw();
    this.field.value = text;
    this.field.setSelectionRange(text.indexOf('\n'), text.indexOf('\n'));
    openDialog(dialog);
  }

  onInput() {
    this.text = this.field.value;
    this.said = '';
    this.draw();
  }

  async copy() {
    this.said = (await copy(this.text, this.field)) ? 'report.copied' : 'report.select';
    this.draw();
  }

  /** A text that no address can carry goes by the clipboard. The dialog stays, in case the browser refuses that.
   * @param {Event} e */
  copyLongText(e) {
    e.stopPropagation();
    this.copy();
  }

  sendLink() {
    const {t} = this;
    const address = sendingAddress(reportsTo, this.text);
    const {host, pathname} = new URL(reportsTo);
    return html`<a class="button primary" target="_blank" rel="noreferrer" href=${address || sendingAddress(reportsTo, t('report.paste'))}
      @click=${address ? nothing : (/** @type {Event} */ e) => this.copyLongText(e)}>${isMail(reportsTo) ? t('report.mail', {to: pathname}) : t('report.web', {to: host})}</a>`;
  }

  draw() {
    const {t, said} = this;
    render(
      html`<header><h2>${t('report.title')}</h2>
        <button type="button" class="quiet" aria-label=${t('report.close')} @click=${() => this.dialog.close()}>✕</button></header>
      <p>${t(reportsTo ? 'report.lead.send' : 'report.lead.copy')}</p>
      <textarea data-focus rows="9" aria-label=${t('report.field')} @input=${() => this.onInput()}></textarea>
      <p class="report-buttons">${reportsTo ? this.sendLink() : nothing}
        <button type="button" class="button ${reportsTo ? '' : 'primary'}" @click=${() => this.copy()}>${t('report.copy')}</button>
        <span data-announce>${said && t(said, {keys: COPY_KEYS})}</span></p>`,
      this.dialog,
    );
  }
}
