/** The dialog *Import*: it reads a backup, shows what would change, and sends that as one multi. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {sentenceOf} from '../../core/api.js';
import {openDialog} from '../../core/dialog.js';
import {tryStyles} from '../../core/styles.js';
import {pickedFile, readTextFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {SERVICE, join, nameOf} from '../../figure/zookeeper-values.js';
import {MAX_REQUEST_BYTES} from './creating.js';
import {MAX_FILE_BYTES, readBackup} from './import-formats.js';
import {MODES, planImport, wantedZnodes} from './import-plan.js';
import {noteList, stepList, summaryOf} from './import-preview.js';
import {firstConflict, importRequest, isChange} from './import-request.js';
import {fetchTree} from './import-tree.js';

/** @import {Explorer} from './explorer.js' */
/** @import {Backup} from './import-formats.js' */
/** @import {Choices, Step} from './import-plan.js' */
/** @import {ImportRequest} from './import-request.js' */

/** @typedef {{steps: Step[]} & ImportRequest} Preview */

const TYPING_PAUSE_MS = 400;
const FIRST_ROWS = 50;

/** @param {Explorer} explorer @param {string} selected the znode whose button was pressed */
export async function openImport(explorer, selected) {
  await Promise.all([explorer.ctx.i18n.more('znode-import'), tryStyles('znode-import')]);
  if (!document.querySelector('.zi-dialog')) new ImportDialog(explorer, selected).show();
}

class ImportDialog {
  /** @param {Explorer} explorer @param {string} selected */
  constructor(explorer, selected) {
    this.explorer = explorer;
    this.selected = selected;
    this.t = explorer.ctx.i18n.t;
    this.element = Object.assign(document.createElement('dialog'), {className: 'card sheet zi-dialog'});
    this.element.setAttribute('aria-label', this.t('zk.import.title'));
    this.element.addEventListener('keydown', e => this.key(e));
    this.element.addEventListener('close', () => this.element.open || this.element.remove());
    this.fileName = '';
    this.pasted = '';
    /** @type {Backup|null} */ this.backup = null;
    /** @type {Choices} */ this.choices = {mode: 'add', source: '/', target: '/', hasEphemerals: false};
    /** @type {Preview|null} */ this.preview = null;
    this.rowLimit = FIRST_ROWS;
    this.problem = '';
    /** Counts what the user has changed. Work for an earlier number is dropped. */
    this.revision = 0;
    this.isBusy = false;
  }

  show() {
    this.draw();
    document.body.append(this.element);
    openDialog(this.element);
  }

  close() {
    this.element.close();
    this.element.remove();
  }

  /** The room's keys rest meanwhile. In the text box Enter starts a new line, so Ctrl+Enter submits. @param {KeyboardEvent} e */
  key(e) {
    e.stopPropagation();
    if (e.key !== 'Enter' || !(e.ctrlKey || e.metaKey)) return;
    e.preventDefault();
    this.submit();
  }

  // --- reading and comparing -----------------------------------------------------------------------------------

  /** Makes the preview anew. @param {() => Promise<string>|string} [read] gives the text of another backup
   * @param {number} [delayMs] @returns {Promise<Preview|null>} null after a problem, or if the user has gone on */
  async update(read, delayMs = 0) {
    const revision = ++this.revision;
    const isCurrent = () => revision === this.revision;
    Object.assign(this, {isBusy: true, problem: '', ...(read && {backup: null, preview: null})});
    this.draw();
    /** @type {Preview|null} */ let preview = null;
    let problem = '';
    try {
      if (delayMs) await new Promise(resolve => setTimeout(resolve, delayMs));
      const text = read && isCurrent() ? await read() : '';
      if (!isCurrent()) return null;
      if (read && (text.trim() || this.fileName)) this.use(readBackup(text));
      preview = this.backup && (await this.compare(this.backup, this.choices));
    } catch (error) {
      problem = sentenceOf(error, this.explorer.ctx.i18n, 'zk.ports.unreachable');
    }
    if (!isCurrent()) return null;
    Object.assign(this, {preview, problem, isBusy: false});
    this.draw();
    return preview;
  }

  /** @param {Backup} backup */
  use(backup) {
    this.backup = backup;
    this.choices = {...this.choices, source: backup.root, target: backup.root};
    this.rowLimit = FIRST_ROWS;
  }

  /** @param {Backup} backup @param {Choices} choices @returns {Promise<Preview>} */
  async compare(backup, choices) {
    const wanted = wantedZnodes(backup, choices);
    const tree = await fetchTree(this.explorer, choices, wanted);
    const steps = planImport(backup, choices, wanted, tree);
    const maxData = this.explorer.ctx.store.room.config.options?.[SERVICE]?.maxData ?? MAX_REQUEST_BYTES;
    return {steps, ...importRequest(steps, tree, Number(maxData))};
  }

  /** @param {File|undefined} file */
  pick(file) {
    if (!file) return;
    Object.assign(this, {fileName: file.name, pasted: ''});
    this.update(() => {
      if (file.size > MAX_FILE_BYTES) throw new Unreadable('import-file-size', {most: MAX_FILE_BYTES / 1e6});
      return readTextFile(file);
    });
  }

  /** @param {string} text */
  paste(text) {
    Object.assign(this, {fileName: '', pasted: text});
    this.update(() => text, TYPING_PAUSE_MS);
  }

  /** @param {Partial<Choices>} changed @param {number} [delayMs] */
  choose(changed, delayMs = 0) {
    this.choices = {...this.choices, ...changed};
    this.update(undefined, delayMs);
  }

  /** A part that was to go back to its own place still does. @param {string} source */
  choosePart(source) {
    const isInPlace = this.choices.source === this.choices.target;
    this.choose({source, ...(isInPlace && {target: source})}, TYPING_PAUSE_MS);
  }

  // --- importing -----------------------------------------------------------------------------------------------

  get mayImport() {
    return !this.isBusy && Boolean(this.preview?.operations.length);
  }

  /** Compares once more, and sends only what the user has seen. After a failure the dialog returns. */
  async submit() {
    const {preview: seen, explorer, t} = this;
    if (!seen || !this.mayImport) return;
    const fresh = await this.update();
    if (!fresh || !this.element.open) return;
    const path = firstConflict(seen.steps, fresh.steps);
    if (path) return this.complain(t('zk.import.conflict', {path}));
    this.close();
    const what = t('zk.import.into', {path: this.choices.target});
    const {error, said} = await explorer.perform(what, {op: 'multi', operations: fresh.operations});
    if (error === 0 || document.querySelector('dialog[open]')) return;
    const updated = this.update();
    this.show();
    await updated;
    this.complain(t(error ? 'zk.import.failed' : 'zk.import.unknown', {reason: said}));
  }

  /** @param {string} problem */
  complain(problem) {
    this.problem = problem;
    this.draw();
  }

  // --- drawing -------------------------------------------------------------------------------------------------

  draw() {
    const {t, backup, preview, problem} = this;
    const submit = (/** @type {Event} */ e) => {
      e.preventDefault();
      this.submit();
    };
    const showMore = () => {
      this.rowLimit *= 4;
      this.draw();
      /** @type {HTMLElement|null} */ (this.element.querySelector('.zi-steps'))?.focus();
    };
    const count = preview?.steps.filter(isChange).length ?? 0;
    const deletes = preview?.steps.some(it => it.action === 'delete' || it.action === 'replace');
    render(
      html`<form novalidate @submit=${submit}>
        <header><h2>${t('zk.import.title')}</h2><button type="button" class="quiet plain" aria-label=${t('stage.close')} @click=${() => this.close()}>✕</button></header>
        <div class="zi-body" aria-busy=${this.isBusy}>${this.input()}${backup ? this.options(backup) : nothing}
          ${preview ? [noteList(t, preview.notes), stepList(t, preview.steps, this.rowLimit, showMore)] : nothing}</div>
        <footer>${problem ? html`<p class="zi-problem" data-announce>${problem}</p>` : nothing}
          ${preview ? html`<p class="zi-summary" data-announce>${summaryOf(t, preview.steps)}</p>` : nothing}
          ${this.isBusy && !preview ? html`<p class="zi-note">${t('zk.import.comparing')}</p>` : nothing}
          <button type="submit" class="button primary" aria-disabled=${!this.mayImport}>${
            count ? t(deletes ? 'zk.import.do.deleting' : 'zk.import.do', {count}) : t('zk.act.import')
          }</button>
          <button type="button" class="button" @click=${() => this.close()}>${t('zk.form.cancel')}</button></footer></form>`,
      this.element,
    );
  }

  input() {
    const {t, backup, fileName} = this;
    const about = backup && t(`zk.import.format.${backup.format}`, {root: backup.root});
    return html`<p class="zi-source"><label class="button small zi-file">${t('zk.import.file')}<input type="file" data-focus
        @change=${(/** @type {Event} */ e) => this.pick(pickedFile(e))}></label>
        <span>${[fileName, about].filter(Boolean).join(' · ') || t('zk.import.formats')}</span></p>
      <textarea rows="3" spellcheck="false" autocapitalize="off" ?hidden=${Boolean(fileName && backup)} aria-label=${t('zk.import.paste')}
        placeholder=${t('zk.import.paste')} .value=${this.pasted} @input=${(/** @type {any} */ e) => this.paste(e.target.value)}></textarea>`;
  }

  /** @param {Backup} backup */
  options(backup) {
    const {t, choices} = this;
    const mode = (/** @type {string} */ name) =>
      html`<label><input type="radio" name="mode" value=${name} .checked=${choices.mode === name}
        @change=${() => this.choose({mode: name})}> ${t(`zk.import.mode.${name}`)}</label>`;
    const ephemerals = html`<label class="zi-check"><input type="checkbox" .checked=${choices.hasEphemerals}
      @change=${(/** @type {any} */ e) => this.choose({hasEphemerals: e.target.checked})}> ${t('zk.import.ephemerals')}</label>`;
    return html`<fieldset class="zi-modes"><legend>${t('zk.import.mode')}</legend>${MODES.map(mode)}
        <p class="zi-note">${t(`zk.import.mode.${choices.mode}.text`, {path: choices.target})}</p></fieldset>
      ${backup.entries.some(it => it.kind === 'ephemeral') ? ephemerals : nothing}${this.places()}`;
  }

  places() {
    const {t, choices, selected} = this;
    /** @param {'source'|'target'} name @param {(path: string) => void} onInput */
    const field = (name, onInput) =>
      html`<label>${t(`zk.import.${name}`)}<input type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
        .value=${choices[name]} @input=${(/** @type {any} */ e) => onInput(e.target.value)}></label>`;
    const below = choices.source === '/' ? selected : join(selected, nameOf(choices.source));
    return html`<details><summary class="p-link">${t('zk.import.places')}</summary><div class="zi-places">
      ${field('source', path => this.choosePart(path))}${field('target', target => this.choose({target}, TYPING_PAUSE_MS))}
      <button type="button" class="button small" @click=${() => this.choose({target: below})}>${t('zk.import.below', {path: selected})}</button></div></details>`;
  }
}
