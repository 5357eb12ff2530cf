/** An editable board. It draws any kind from its layout (app/learn/practice/form.py), and changes a draft in place. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {DiagramEditor} from './diagram/editing.js';
import {nextName, removeRow} from './draft.js';
import {Lanes} from './lanes.js';
import {control, held, labelled, selectAll, textInput} from './slots.js';

/** @import {I18n} from '../../types.js' */
/** @import {Draft, DraftRow, Items, Layout, Table, Text, Values} from './types.js' */

/** A longer name is set smaller on a phone. */
const SHORT_NAME_CHARS = 6;

export class Editor {
  /** @param {HTMLElement} root @param {I18n} i18n @param {() => void} onChange @param {string} problemId of the element that says what is wrong */
  constructor(root, i18n, onChange, problemId) {
    this.root = root;
    this.i18n = i18n;
    this.t = i18n.t;
    this.onChange = onChange;
    this.problemId = problemId;
    /** @type {Layout} */ this.layout = {tables: []};
    /** @type {Draft} */ this.draft = {tables: {}, settings: {}};
    /** The path of the slot that is wrong. */
    this.wrong = '';
    this.lanes = new Lanes(this);
    this.diagram = new DiagramEditor(this);
    i18n.subscribe(() => this.draw());
  }

  /** @param {Layout} layout @param {Draft} draft */
  show(layout, draft) {
    this.layout = layout;
    this.draft = structuredClone(draft);
    this.mark('');
  }

  /** @param {string} at */
  mark(at) {
    this.wrong = at;
    this.draw();
  }

  /** Keeps the rows' names, and empties the rest. */
  clear() {
    for (const {key, stem, optional} of this.layout.tables)
      this.draft.tables[key] = this.rowsOf(key)
        .slice(0, stem ? undefined : optional ? 0 : 1)
        .map(({name}) => ({name, values: {}, items: []}));
    const kept = this.layout.settings?.filter(({shape}) => shape === 'switch' || shape === 'choice') ?? [];
    this.draft.settings = Object.fromEntries(kept.map(slot => [slot.key, held(slot, this.draft.settings)]));
    this.changed();
  }

  /** @param {Text} [text] */
  say(text) {
    return text?.[this.i18n.lang()] ?? '';
  }

  /** @param {string} what @param {string} [owner] */
  named(what, owner) {
    return owner ? this.t('practice.editor.of', {what, owner}) : what;
  }

  /** @param {Text} noun @param {number} index */
  numbered(noun, index) {
    return `${this.say(noun)} ${index + 1}`;
  }

  /** @param {string} key */
  rowsOf(key) {
    this.draft.tables[key] ??= [];
    return this.draft.tables[key];
  }

  /** @param {Table} table @param {number} r */
  titleOf(table, r) {
    return this.rowsOf(table.key)[r].name || (table.most > 1 ? this.numbered(table.noun, r) : this.say(table.noun));
  }

  /** @param {Values} values @param {string} key @param {string} value */
  set(values, key, value) {
    values[key] = value;
    this.changed();
  }

  /** @param {string} [focus] the path of a control, or its beginning */
  changed(focus) {
    this.draw();
    if (focus) this.focus(focus);
    this.onChange();
  }

  /** @param {string} path */
  focus(path) {
    const all = /** @type {HTMLElement[]} */ ([...this.root.querySelectorAll('[data-at]')]);
    const isWithin = (at = '') => at.startsWith(`${path}/`) && !at.endsWith('/name');
    (all.find(it => it.dataset.at === path) ?? all.find(it => isWithin(it.dataset.at)))?.focus();
  }

  /** Draws what was selected, and scrolls its controls into sight. */
  inspect() {
    this.draw();
    this.root.querySelector('.pe-inspector')?.scrollIntoView({block: 'nearest'});
  }

  /** @param {Table} table */
  appendRow({key, stem, slots = []}) {
    const rows = this.rowsOf(key);
    const name = stem
      ? nextName(
          rows.map(it => it.name),
          stem,
        )
      : '';
    const kept = slots.filter(it => it.kept).map(it => [it.key, held(it, rows.at(-1)?.values ?? {})]);
    return rows.push({name, values: Object.fromEntries(kept), items: []}) - 1;
  }

  /** @param {string} name @param {() => void} remove */
  removeButton(name, remove) {
    return html`<button type="button" class="pe-remove" aria-label=${this.t('practice.editor.remove', {name})} @click=${remove}>✕</button>`;
  }

  /** @param {Table} table @param {number} r */
  removeRowButton(table, r) {
    const remove = () => {
      removeRow(this.layout, this.draft, table.key, r);
      this.changed(`${table.key}/add`);
    };
    return table.most > 1 ? this.removeButton(this.titleOf(table, r), remove) : nothing;
  }

  /** @param {Table} table @param {DraftRow} row @param {number} r */
  nameInput(table, row, r) {
    const at = `${table.key}/${r}/name`;
    const rename = (/** @type {Event} */ {target}) => {
      row.name = /** @type {HTMLInputElement} */ (target).value;
      this.changed();
    };
    const chars = [...row.name].reduce((sum, it) => sum + (it > '\u2e80' ? 2 : 1), 0);
    return html`<input class="pe-name ${chars > SHORT_NAME_CHARS ? 'long' : ''}" data-at=${at} aria-label=${this.named(this.t('practice.editor.name'), this.numbered(table.noun, r))}
      aria-invalid=${this.wrong === at ? 'true' : nothing} .value=${row.name} .style=${`--chars: ${chars}`} maxlength="16"
      autocomplete="off" autocapitalize="off" spellcheck="false" @input=${rename} @focus=${selectAll}>`;
  }

  /** The cells of a log, and an empty one that adds to it. A space or a comma goes on to the next cell.
   * @param {Items} items @param {DraftRow} row @param {string} path @param {string} owner @param {number} columns */
  cells(items, row, path, owner, columns) {
    const [slot] = items.slots;
    const pathOf = (/** @type {number} */ i) => `${path}/${i}/${slot.key}`;
    const cell = (/** @type {number} */ i) => {
      const onInput = (/** @type {HTMLInputElement} */ input) => {
        const typed = input.value.normalize('NFKC').trimStart();
        const words = typed.split(slot.shape === 'dotted' ? /[\s,;、]+/ : /[\s,;.、。]+/);
        const filled = words.filter(Boolean).map(word => ({[slot.key]: word}));
        row.items.splice(i, 1, ...(filled.length ? filled : [{[slot.key]: ''}]));
        row.items.splice(items.most);
        input.value = held(slot, row.items[i]);
        this.changed(words.length > 1 ? pathOf(i + words.length - 1) : undefined);
      };
      const onKey = (/** @type {KeyboardEvent} */ event) => {
        const isEmpty = !row.items[i]?.[slot.key];
        if (!(event.key === 'Enter' || (event.key === 'Backspace' && isEmpty))) return;
        event.preventDefault();
        if (event.key === 'Enter')
          return this.focus(isEmpty ? path.replace(/\d+$/, r => `${Number(r) + 1}/0`) : pathOf(i + 1));
        row.items.splice(i, 1);
        this.changed(pathOf(Math.max(0, i - 1)));
      };
      const name = this.named(this.numbered(items.noun, i + this.offsetOf(items)), owner);
      const place = {slot, values: row.items[i] ?? {}, at: pathOf(i), name};
      return textInput(this, place, {hint: i === row.items.length ? '+' : undefined, onInput, onKey});
    };
    return Array.from({length: columns}, (_, i) => html`<td>${i <= row.items.length ? cell(i) : nothing}</td>`);
  }

  /** @param {Items} items */
  offsetOf({after = '', fromZero}) {
    return fromZero ? -1 : Number(this.draft.settings[after]) || 0;
  }

  /** Cells that were emptied close up when the focus leaves their row. @param {FocusEvent} event @param {DraftRow} row */
  closeGaps({currentTarget, relatedTarget}, row) {
    const filled = row.items.filter(it => Object.values(it).some(Boolean));
    if (filled.length === row.items.length) return;
    if (/** @type {Element} */ (currentTarget).contains(/** @type {Node|null} */ (relatedTarget))) return;
    row.items = filled;
    queueMicrotask(() => this.changed());
  }

  /** One row for each node, as on the question's board. @param {Table} table */
  board(table) {
    const {key, stem, slots = [], items, first} = table;
    const rows = this.rowsOf(key);
    const columns = items ? Math.min(items.most, Math.max(0, ...rows.map(it => it.items.length)) + 1) : 0;
    const drawRow = (/** @type {DraftRow} */ row, /** @type {number} */ r) => {
      const [path, owner, {values}] = [`${key}/${r}`, this.titleOf(table, r), row];
      const drawSlot = (/** @type {typeof slots[number]} */ slot) =>
        html`<td>${control(this, {slot, values, at: `${path}/${slot.key}`, name: this.named(this.say(slot.label), owner)})}</td>`;
      return html`<tr @focusout=${(/** @type {FocusEvent} */ event) => this.closeGaps(event, row)}>
        <th scope="row">${stem ? this.nameInput(table, row, r) : owner}${first && !r && row.name !== this.say(first) ? html`<small>${this.say(first)}</small>` : nothing}</th>
        ${items ? this.cells(items, row, path, owner, columns) : nothing}${items ? html`<td class="pe-gap"></td>` : nothing}${slots.map(drawSlot)}
        <td class=${items ? '' : 'pe-gap'}>${this.removeRowButton(table, r)}</td></tr>`;
    };
    const titles = slots.map(
      ({label, shape}) =>
        html`<th scope="col"><span class=${shape === 'switch' ? 'hidden' : ''}>${this.say(label)}</span></th>`,
    );
    const numbers = Array.from(
      {length: columns},
      (_, i) => html`<th scope="col">${i + 1 + (items ? this.offsetOf(items) : 0)}</th>`,
    );
    return html`<div class="pe-scroll"><table class="pe-board ${stem ? '' : 'single'}" aria-label=${this.say(table.noun)}>
      <thead><tr><td></td>${numbers}${items ? html`<td></td>` : nothing}${titles}<td></td></tr></thead><tbody>${rows.map(drawRow)}</tbody></table></div>`;
  }

  /** Steps that follow each other. @param {Table} table */
  steps(table) {
    const drawStep = (/** @type {DraftRow} */ {values}, /** @type {number} */ r) =>
      html`<li><div class="pe-slots">${labelled(this, table.slots ?? [], values, `${table.key}/${r}`, this.titleOf(table, r))}</div>
        ${this.removeRowButton(table, r)}</li>`;
    return html`<ol class="pe-steps" aria-label=${this.say(table.noun)}>${this.rowsOf(table.key).map(drawStep)}</ol>`;
  }

  /** Nodes that have only names. Their number is typed. @param {Table} table */
  names(table) {
    const rows = this.rowsOf(table.key);
    const resize = (/** @type {Event} */ {target}) => {
      const count = Number(/** @type {HTMLInputElement} */ (target).value);
      if (!Number.isInteger(count) || count < 1) return;
      while (rows.length > count) removeRow(this.layout, this.draft, table.key, rows.length - 1);
      while (rows.length < Math.min(count, table.most)) this.appendRow(table);
      this.changed();
    };
    const showCount = (/** @type {Event} */ {target}) => {
      /** @type {HTMLInputElement} */ (target).value = String(rows.length);
    };
    return html`<div class="pe-slots"><label class="pe-labelled"><span>${this.say(table.count)}</span>
      <input class="pe-number" data-at=${`${table.key}/count`} inputmode="numeric" autocomplete="off" .value=${String(rows.length)}
        @input=${resize} @focus=${selectAll} @blur=${showCount}></label>${rows.map((row, r) => this.nameInput(table, row, r))}</div>`;
  }

  /** @param {Table} table */
  table(table) {
    const {key, stem, items, most} = table;
    if (table.count) return this.names(table);
    const body = items?.caption
      ? (items.linked ? this.diagram : this.lanes).template(table, items)
      : stem || items
        ? this.board(table)
        : this.steps(table);
    const add = () => this.changed(`${key}/${this.appendRow(table)}`);
    const hasTerms = stem && items && !items.caption && !items.slots[0].shape;
    return html`<div class="pe-table">${body}${hasTerms ? html`<p class="pq-note">${this.t('practice.editor.cells')}</p>` : nothing}${
      most > 1
        ? html`<button type="button" class="quiet" data-at=${`${key}/add`} ?disabled=${this.rowsOf(key).length >= most} @click=${add}
            ><span aria-hidden="true">+</span>${this.t('practice.editor.add', {noun: this.say(table.noun)})}</button>`
        : nothing
    }</div>`;
  }

  draw() {
    const {tables} = this.layout;
    const settings = this.layout.settings?.filter(({unless = ''}) => !this.draft.tables[unless]?.length) ?? [];
    // Settings come before the first list of steps, which they are about.
    const isSteps = (/** @type {Table} */ it) => !it.stem && !it.items;
    const draw = (/** @type {Table[]} */ some) => some.map(it => this.table(it));
    render(
      html`${draw(tables.filter(it => !isSteps(it)))}
        ${settings.length ? html`<div class="pe-slots">${labelled(this, settings, this.draft.settings, 'settings')}</div>` : nothing}
        ${draw(tables.filter(isSteps))}`,
      this.root,
    );
  }
}
