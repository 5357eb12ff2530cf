/** Importing a roster: pasted or from a file, with a preview in which the teacher can choose other columns. */

import {live} from '../../../vendor/lit-html/directives/live.js';
import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {base64Of, pickedFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {onSubmit, onValue} from './page.js';

/** @import {CoursePage} from './lead-main.js' */
/** @import {RosterColumns, RosterLine, RosterPreview, RosterStudent} from './wire.js' */
/** @typedef {{text: string}|{data: string}} Source */
/** @typedef {Map<number, string>} Uses what each column is used for; only family names can be in several */
/** @typedef {{source: Source, preview: RosterPreview, uses: Uses, include: Record<number, boolean>}} Reading */

const MAX_FILE_MEGABYTES = 1.5;
const USES = /** @type {const} */ (['name', 'family', 'number', 'email']);

/** @param {RosterColumns} columns @returns {Uses} */
function usesOf({name: [name, ...families], number, email}) {
  const places = [...Object.entries({name, number, email}), ...families.map(i => ['family', i])];
  return new Map(places.filter(([, i]) => typeof i === 'number').map(([use, i]) => [Number(i), String(use)]));
}

/** The server takes the given name first, and joins Chinese names the other way round. @param {Uses} uses @returns {RosterColumns} */
function columnsOf(uses) {
  const having = (/** @type {string} */ use) => [...uses.keys()].filter(i => uses.get(i) === use);
  return {
    name: [...having('name'), ...having('family')],
    number: having('number')[0] ?? null,
    email: having('email')[0] ?? null,
  };
}

/** @param {RosterColumns} columns */
const identifies = ({name, number, email}) => name.length > 0 || (number ?? email) !== null;

/** What a column is if nothing is chosen for it. The server keeps two by their headings. @param {RosterColumns} columns @param {number} i */
const defaultUse = ({login, canvas_id}, i) => (i === login ? 'login' : i === canvas_id ? 'canvas-id' : 'unused');

/** @param {RosterStudent[]} students */
const countChanges = students => ({
  added: students.filter(it => it.is_new).length,
  corrected: students.filter(it => it.was).length,
});

/** @param {File} file @returns {Promise<Source>} */
export async function sourceOf(file) {
  if (file.size > MAX_FILE_MEGABYTES * 1e6) throw new Unreadable('teach-roster-size', {limit: MAX_FILE_MEGABYTES});
  return {data: await base64Of(file)};
}

export class RosterImport {
  text = '';
  /** @type {Reading|null} */ read = null;
  /** What the last import came to. @type {{added: number, corrected: number}|null} */ added = null;
  /** The page ignores a press during a request, so choices and Import wait their turn. */
  queue = Promise.resolve();

  /** @param {CoursePage} page */
  constructor(page) {
    this.page = page;
  }

  /** @param {() => Promise<Source>|Source} get */
  async preview(get) {
    const isRead = await this.page.run(async () => {
      const source = await get();
      const preview = await this.page.post('roster', {...source, save: false});
      this.read = {source, preview, uses: usesOf(preview.columns), include: {}};
      this.added = null;
    }, 'roster');
    if (isRead) this.page.drawAndFocus('#roster h2');
  }

  /** @param {number} i @param {string} use */
  choose(i, use) {
    const others = [...(this.read?.uses ?? [])].filter(([, other]) => other !== use || use === 'family');
    return this.change({uses: new Map(others).set(i, use)});
  }

  /** Reads the list again with the teacher's choices. @param {Partial<Reading>} choices */
  change(choices) {
    if (this.read) Object.assign(this.read, choices);
    this.queue = this.queue.then(() => this.readAgain());
  }

  async readAgain() {
    const {page, read} = this;
    if (!read) return;
    const columns = columnsOf(read.uses);
    const request = async () => {
      read.preview = await this.send(read, false);
    };
    // Between two choices there may be no column that tells who is who, which is no mistake yet.
    if (identifies(columns) && (await page.run(request, 'roster'))) return;
    read.preview = {...read.preview, columns: {...read.preview.columns, ...columns}, students: [], skipped: 0};
    page.draw();
  }

  /** @param {Reading} read @param {boolean} save @returns {Promise<RosterPreview>} */
  send({source, uses, include}, save) {
    return this.page.post('roster', {...source, columns: columnsOf(uses), include, save});
  }

  save() {
    this.queue = this.queue.then(() => this.store());
  }

  async store() {
    const {page, read} = this;
    if (!read?.preview.students.length) return;
    await page.run(async () => {
      const {students} = await this.send(read, true);
      await page.load();
      Object.assign(this, {read: null, text: '', added: countChanges(students)});
    }, 'roster');
  }

  template() {
    const {page, read, added} = this;
    const {t} = page;
    return html`<section class="card tc-card" id="roster"><h2>${t(read ? 'teach.roster.check' : 'teach.roster')}</h2>
      ${read ? this.previewTemplate(read.preview, read.uses) : this.form()}${page.problemAt('roster')}
      ${added ? html`<p class="tc-done" data-announce>${t('teach.roster.done', {count: added.added})} ${added.corrected ? t('teach.roster.done.corrected', {count: added.corrected}) : nothing}</p>` : nothing}</section>`;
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
  previewTemplate({header, columns, students, skipped, lines}, uses) {
    const useOf = (/** @type {number} */ i) => uses.get(i) ?? defaultUse(columns, i);
    const {page} = this;
    const {t} = page;
    const width = Math.max(...lines.map(line => line.cells.length));
    const indexes = [...Array(width).keys()].filter(i => lines.some(line => line.cells[i]));
    const heading = (/** @type {number} */ i) => {
      const title = header[i] || t('teach.roster.column', {n: i + 1});
      const option = (/** @type {string} */ use) =>
        html`<option value=${use} .selected=${live(use === useOf(i))}>${t(`teach.roster.${use}`)}</option>`;
      return html`<th scope="col"><label class="tc-field">${title}<select @change=${onValue(use => this.choose(i, use))}>${[defaultUse(columns, i), ...USES].map(option)}</select></label></th>`;
    };
    const hasSheets = lines.some(line => line.sheet !== lines[0].sheet);
    const taken = lines.filter(line => !line.reason);
    const row = (/** @type {RosterLine} */ line) => {
      const place = hasSheets ? `${line.sheet} ${line.row}` : line.row;
      const index = lines.indexOf(line);
      const isTaken = () => this.read?.include[index] ?? !line.reason;
      const box = html`<input type="checkbox" aria-label=${t('teach.roster.include', {row: place})} .checked=${live(isTaken())}
        @change=${() => this.change({include: {...this.read?.include, [index]: !isTaken()}})}>`;
      return html`<tr><td class="tc-none">${place}</td>
        <th scope="row"><label class="tc-option">${line.entry ? box : nothing}<span>${this.outcome(line, students[taken.indexOf(line)])}</span></label></th>
        ${indexes.map(i => html`<td class=${line.reason || useOf(i) === 'unused' ? 'tc-none' : ''}>${line.cells[i]}</td>`)}</tr>`;
    };
    const isLeftOut = (/** @type {RosterLine} */ {reason}) => !['', 'title', 'heading'].includes(reason);
    const ordered = [...lines.filter(isLeftOut), ...lines.filter(line => !isLeftOut(line))];
    const {added, corrected} = countChanges(students);
    const found = [
      t('teach.roster.found', {count: students.length, new: added}),
      columns.name.length ? '' : t('teach.roster.nameless'),
      corrected ? t('teach.roster.corrected', {count: corrected}) : '',
      skipped ? t('teach.roster.skipped', {count: skipped}) : '',
    ];
    const back = () => {
      this.read = null;
      page.drawAndFocus('#roster textarea');
    };
    return html`<div class="tc-row tc-apart"><p data-announce>${students.length ? found.filter(Boolean).join(page.i18n.gap) : columns.name.length ? '' : t('teach.roster.no-name')}</p>
        <div class="tc-row">${students.length ? page.button('teach.roster.import', () => this.save(), 'primary') : nothing}${page.button('teach.cancel', back)}</div></div>
      <div class="tc-scroll tc-preview" tabindex="0" role="region" aria-label=${t('teach.roster.rows')}><table class="tc-table">
        <thead><tr><th scope="col">${t('teach.roster.row')}</th><th scope="col">${t('teach.roster.student')}</th>${indexes.map(heading)}</tr></thead>
        <tbody>${repeat(ordered, line => lines.indexOf(line), row)}</tbody></table></div>`;
  }

  /** What becomes of a row. @param {RosterLine} line @param {RosterStudent} [student] */
  outcome({reason, status}, student) {
    const {t} = this.page;
    if (reason) return html`<i>${t(`teach.roster.reason.${reason}`, {status})}</i>`;
    if (!student || student.is_new) return student?.name;
    const {name, was} = student;
    return html`${name} <small>${was ? t('teach.roster.was', {was: `${was.name} ${was.number}`}) : t('teach.roster.known')}</small>`;
  }
}
