/** A column for marks from elsewhere, such as a paper exam: typed, or filled from a sheet and then checked. */

import {live} from '../../../vendor/lit-html/directives/live.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {pickedFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {onSubmit, onValue} from './page.js';
import {sortStudents} from './ranking.js';
import {sourceOf} from './roster.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {MarkSheet, OutsideColumn, Student} from './wire.js' */

const MAX_LISTED = 20;

/** @param {CoursePage} page @param {OutsideColumn|null} column null for a new one */
export function editColumn(page, column) {
  const editor = new ColumnEditor(page, column);
  page.open({
    title: column?.title ?? page.t('teach.outside.add'),
    body: () => editor.template(),
    isGuarded: () => editor.isChanged,
  });
}

class ColumnEditor {
  /** By student. @type {Map<string, string>} */ typed = new Map();
  /** @type {MarkSheet|null} */ sheet = null;
  /** Which of the sheet's columns is taken. */
  source = 0;

  /** @param {CoursePage} page @param {OutsideColumn|null} column */
  constructor(page, column) {
    this.page = page;
    this.column = column;
    this.seen = this.storedHeading();
    const twins = new Set(page.marks.matches.map(it => it.student));
    const rows = page.marks.students.filter(({id}) => !twins.has(id) || column?.marks[id] !== undefined);
    this.students = sortStudents(rows, {column: 'name', isDescending: false}, [], page.i18n.lang());
  }

  storedHeading() {
    const {title = '', of = 0} = this.page.marks.outside.find(it => it.id === this.column?.id) ?? {};
    return {title, of};
  }

  get imported() {
    return this.sheet?.columns[this.source].marks ?? {};
  }

  /** The cells of the sheet's column that are no numbers, by student. */
  get unread() {
    return this.sheet?.columns[this.source].unread ?? {};
  }

  get isChanged() {
    return this.typed.size > 0 || Boolean(this.sheet);
  }

  /** @param {string} id of a student */
  textOf(id) {
    return this.typed.get(id) ?? String(this.imported[id] ?? this.column?.marks[id] ?? '');
  }

  /** @param {() => Promise<object>|object} get the text or the file */
  read(get) {
    return this.page.run(async () => {
      /** @type {MarkSheet} */ const sheet = await this.page.post('mark-sheet', await get());
      this.sheet = sheet;
      this.take(sheet.columns.length - 1); // a total is usually the last one
    }, 'outside');
  }

  /** @param {number} source */
  take(source) {
    this.source = source;
    for (const id of Object.keys(this.imported)) this.typed.delete(id);
    this.page.draw();
  }

  /** @param {Student} student @returns {number|null} */
  pointsOf({id, name}) {
    const text = this.textOf(id).normalize('NFKC').trim().replace(',', '.');
    if (text && !/^\d+(\.\d+)?$/.test(text)) throw new Unreadable('teach-mark', {name, text: text.slice(0, 20)});
    return text ? Number(text) : null;
  }

  /** @param {Record<string, string>} fields */
  async save({title, of}) {
    const {page, column} = this;
    const send = async () => {
      const heading = await page.merged({title, of: Number(of)}, () => this.storedHeading(), this.seen);
      const changed = page.marks.students.filter(({id}) => this.typed.has(id) || id in this.imported);
      const marks = Object.fromEntries(changed.map(it => [it.id, this.pointsOf(it)]));
      return page.post(column ? `columns/${column.id}` : 'columns', {...heading, marks});
    };
    if (await page.change(send, page.t('teach.saved'), 'outside')) page.close();
  }

  /** @param {OutsideColumn} column */
  askToDelete({id, title: name}) {
    const {page} = this;
    page.confirm({
      title: page.t('teach.delete.title', {name}),
      text: page.t('teach.outside.delete.text'),
      label: 'teach.delete',
      action: () => page.change(() => page.delete(`columns/${id}`), page.t('teach.deleted', {name})),
    });
  }

  template() {
    const {page, column} = this;
    const {t} = page;
    const openFile = (/** @type {Event} */ e) => {
      const file = pickedFile(e);
      if (file) this.read(() => sourceOf(file));
    };
    return html`<form class="tc-stack" id="outside" @submit=${onSubmit(fields => this.save(fields))}><div class="tc-row tc-fields">
        <label class="tc-field tc-grow">${t('teach.course.name')}<input name="title" required maxlength="80" autocomplete="off" value=${column?.title ?? t('teach.outside.example')} data-focus></label>
        <label class="tc-field tc-points">${t('teach.outside.of')}<input type="number" name="of" required min="0.01" max="10000" step="0.01" value=${column?.of ?? 100}></label></div>
      <div class="tc-row"><label class="button h-file tc-file">${t('teach.outside.file')}<input type="file" accept=".csv,.tsv,.txt,.xlsx,.xls,.ods" @change=${openFile}></label>
        <p class="tc-note tc-grow">${t('teach.outside.text')}</p></div>${this.sheet ? this.report(this.sheet) : nothing}
      <ul class="tc-list tc-scroll tc-entering" role="list" @paste=${(/** @type {ClipboardEvent} */ e) => this.paste(e)} @keydown=${nextOnEnter}>${this.students.map(it => this.row(it))}</ul>
      ${page.problemAt('outside')}<div class="tc-row tc-apart"><button class="button primary">${t('teach.save')}</button>
        ${column ? page.button('teach.outside.delete', () => this.askToDelete(column), 'tc-danger') : nothing}</div></form>`;
  }

  /** Rows that are pasted from a spreadsheet are read like a file. @param {ClipboardEvent} e */
  paste(e) {
    const text = e.clipboardData?.getData('text').trim() ?? '';
    if (!/[\n\t]/.test(text)) return;
    e.preventDefault();
    this.read(() => ({text}));
  }

  /** @param {Student} student */
  row({id, name, number}) {
    const text = this.unread[id];
    return html`<li><label class="tc-item"><span>${name} <small>${number}</small> ${text ? html`<b>${this.page.t('teach.outside.cell', {text})}</b>` : nothing}</span>
      <input class="tc-points" inputmode="decimal" autocomplete="off" .value=${live(this.textOf(id))} @input=${onValue(text => this.typed.set(id, text))}></label></li>`;
  }

  /** @param {MarkSheet} sheet */
  report({columns, unmatched, unmatched_count: count, other_sheets: sheets}) {
    const {t, i18n, marks} = this.page;
    const unread = marks.students.filter(({id}) => id in this.unread).map(it => `${it.name} “${this.unread[it.id]}”`);
    const sentences = [
      t('teach.outside.found', {count: Object.keys(this.imported).length}),
      unread.length && t('teach.outside.unread', {count: unread.length, cells: shortList(unread)}),
      count && t('teach.outside.unmatched', {count, rows: shortList(unmatched, count)}),
      sheets.length && t('teach.outside.sheets', {count: sheets.length, names: sheets.join(i18n.comma)}),
    ];
    const option = (/** @type {{heading: string}} */ {heading}, /** @type {number} */ i) =>
      html`<option value=${i} .selected=${live(i === this.source)}>${heading || t('teach.roster.column', {n: i + 1})}</option>`;
    return html`<div class="tc-notice tc-calm"><div class="tc-stack" data-announce>${sentences.filter(Boolean).map(it => html`<p>${it}</p>`)}</div>
      ${columns.length > 1 ? html`<label class="tc-field">${t('teach.outside.source')}<select @change=${onValue(i => this.take(Number(i)))}>${columns.map(option)}</select></label>` : nothing}</div>`;
  }
}

/** @param {string[]} items @param {number} count of all, if `items` are only the first */
const shortList = (items, count = items.length) =>
  items.slice(0, MAX_LISTED).join('; ') + (count > MAX_LISTED ? '; …' : '');

/** As in a spreadsheet, Enter goes to the next student. After the last one it saves. @param {KeyboardEvent} e */
function nextOnEnter(e) {
  const next = /** @type {HTMLElement} */ (e.target).closest('li')?.nextElementSibling?.querySelector('input');
  if (e.key !== 'Enter' || !next) return;
  e.preventDefault();
  next.focus();
  next.select();
}
