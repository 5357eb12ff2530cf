/** Importing a roster: pasted or from a file, with a preview in which the teacher can choose other columns. */

import {live} from '../../../vendor/lit-html/directives/live.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {pickedFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {onSubmit, onValue} from './page.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {RosterColumns, RosterPreview} from './wire.js' */
/** @typedef {{text: string}|{data: string}} Source */
/** @typedef {Map<number, string>} Uses what each column is used for; no two have the same use */

const MAX_FILE_MEGABYTES = 1.5;
const USES = /** @type {const} */ (['unused', 'name', 'family', 'number']);

/** @param {RosterColumns} columns @returns {Uses} */
function usesOf({name: [name, family], number}) {
  const places = Object.entries({name, family, number}).filter(([, i]) => typeof i === 'number');
  return new Map(places.map(([use, i]) => [Number(i), use]));
}

/** The server takes the given name first, and joins Chinese names the other way round. @param {Uses} uses @returns {RosterColumns} */
function columnsOf(uses) {
  const having = (/** @type {string} */ use) => [...uses.keys()].filter(i => uses.get(i) === use);
  return {name: [...having('name'), ...having('family')], number: having('number')[0] ?? null};
}

/** @param {File} file @returns {Promise<Source>} */
export async function sourceOf(file) {
  if (file.size > MAX_FILE_MEGABYTES * 1e6) throw new Unreadable('teach-roster-size', {limit: MAX_FILE_MEGABYTES});
  const bytes = new Uint8Array(await file.arrayBuffer());
  return {data: btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))};
}

export class RosterImport {
  text = '';
  /** @type {{source: Source, preview: RosterPreview, uses: Uses}|null} */ read = null;
  /** What the last import came to. @type {{count: number}|null} */ added = null;

  /** @param {CoursePage} page */
  constructor(page) {
    this.page = page;
  }

  /** @param {() => Promise<Source>|Source} get */
  async preview(get) {
    const isRead = await this.page.run(async () => {
      const source = await get();
      const preview = await this.page.post('roster', {...source, save: false});
      this.read = {source, preview, uses: usesOf(preview.columns)};
      this.added = null;
    }, 'roster');
    if (isRead) this.page.drawAndFocus('#roster h2');
  }

  /** @param {number} i @param {string} use */
  async choose(i, use) {
    const {page, read} = this;
    if (!read) return;
    if (page.isBusy) return page.draw();
    read.uses = new Map([...read.uses].filter(([, other]) => other !== use)).set(i, use);
    const columns = columnsOf(read.uses);
    read.preview = {...read.preview, columns, students: [], skipped: 0};
    // Between two choices there may be no column for the name, which is no mistake yet.
    if (!columns.name.length) return page.draw();
    await page.run(async () => {
      read.preview = await page.post('roster', {...read.source, columns, save: false});
    }, 'roster');
  }

  save() {
    const {page, read} = this;
    if (!read) return;
    page.run(async () => {
      const {students} = await page.post('roster', {...read.source, columns: read.preview.columns, save: true});
      await page.load();
      const count = students.filter((/** @type {{is_new: boolean}} */ it) => it.is_new).length;
      Object.assign(this, {read: null, text: '', added: {count}});
    }, 'roster');
  }

  template() {
    const {page, read, added} = this;
    const {t} = page;
    return html`<section class="card tc-card" id="roster"><h2>${t(read ? 'teach.roster.check' : 'teach.roster')}</h2>
      ${read ? this.previewTemplate(read.preview, read.uses) : this.form()}${page.problemAt('roster')}
      ${added ? html`<p class="tc-done" data-announce>${t('teach.roster.done', added)}</p>` : nothing}</section>`;
  }

  form() {
    const {t} = this.page;
    const openFile = (/** @type {Event} */ e) => {
      const file = pickedFile(e);
      if (file) this.preview(() => sourceOf(file));
    };
    return html`<p class="tc-note">${t('teach.roster.text')}</p><form class="tc-stack" @submit=${onSubmit(({text}) => this.preview(() => ({text})))}>
      <label class="tc-field">${t('teach.roster.paste')}<textarea name="text" rows="7" required spellcheck="false" placeholder=${t('teach.roster.example')}
        .value=${this.text} @input=${onValue(text => (this.text = text))}></textarea></label>
      <div class="tc-row"><button class="button primary">${t('teach.roster.preview')}</button>
        <label class="button h-file tc-file">${t('teach.roster.file')}<input type="file" accept=".csv,.tsv,.txt,.xlsx,.xls,.ods" @change=${openFile}></label></div></form>`;
  }

  /** @param {RosterPreview} preview @param {Uses} uses */
  previewTemplate({header, rows, columns, students, skipped}, uses) {
    const useOf = (/** @type {number} */ i) => uses.get(i) ?? 'unused';
    const {page} = this;
    const {t} = page;
    const indexes = [...Array(Math.max(header.length, ...rows.map(row => row.length))).keys()];
    const heading = (/** @type {number} */ i) => {
      const title = header[i] || t('teach.roster.column', {n: i + 1});
      const option = (/** @type {string} */ use) =>
        html`<option value=${use} .selected=${live(use === useOf(i))}>${t(`teach.roster.${use}`)}</option>`;
      return html`<th scope="col"><label class="tc-field">${title}<select @change=${onValue(use => this.choose(i, use))}>${USES.map(option)}</select></label></th>`;
    };
    const row = (/** @type {string[]} */ cells) =>
      html`<tr>${indexes.map(i => html`<td class=${useOf(i) === 'unused' ? 'tc-none' : ''}>${cells[i]}</td>`)}</tr>`;
    const found = [
      t('teach.roster.found', {
        count: students.length,
        first: students[0]?.name,
        new: students.filter(it => it.is_new).length,
      }),
      skipped ? t('teach.roster.skipped', {count: skipped}) : '',
    ];
    const back = () => {
      this.read = null;
      page.drawAndFocus('#roster textarea');
    };
    return html`<div class="tc-scroll" tabindex="0" role="region" aria-label=${t('teach.roster.first')}><table class="tc-table">
        <thead><tr>${indexes.map(heading)}</tr></thead><tbody>${rows.map(row)}</tbody></table></div>
      <p data-announce>${students.length ? found.join(page.i18n.gap) : columns.name.length ? '' : t('teach.roster.no-name')}</p>
      <div class="tc-row">${students.length ? page.button('teach.roster.import', () => this.save(), 'primary') : nothing}${page.button('teach.cancel', back)}</div>`;
  }
}
