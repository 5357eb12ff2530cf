/** A diagram in the editor. An event is selected, and a message is drawn from it by a tap on the event that receives it. */

import {html, nothing} from '../../../../vendor/lit-html/lit-html.js';
import {announce} from '../../../core/announcer.js';
import {drawDiagram, plainPen} from '../pictures.js';
import {held, labelled} from '../slots.js';
import {THEN, diagramOf, idOf, link, unlink} from './drafted.js';

/** @import {Editor} from '../editor.js' */
/** @import {Diagram, Items, Table, Text, Values} from '../types.js' */

const TAIL_PX = 64;

/** @param {string} text @returns {Text} */
const plain = text => ({en: text, zh: text});

export class DiagramEditor {
  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
    /** @type {Values|null} */ this.selected = null;
    /** Whether the next tap ends a message from the selected event. */
    this.isLinking = false;
  }

  /** An event without an arrow says what it does. @param {Table} table @param {Items} items @returns {Diagram} */
  diagram({key}, {slots: [does]}) {
    const rows = this.editor.rowsOf(key);
    const {columns, ...diagram} = diagramOf(rows);
    const dotOf = (/** @type {Values} */ event, /** @type {string} */ id) => {
      const at = does.options?.findIndex(it => it.id === held(does, event)) ?? 0;
      const isTold = at <= 0 || diagram.arrows?.some(it => it.start === id || it.end === id);
      const note = isTold
        ? undefined
        : plain(`${this.editor.say(does.options?.[at].label)} ${event.message ?? ''}`.trim());
      return {id, at: columns[id], label: event.label, note, said: note, square: at > 2};
    };
    const processes = rows.map(({name, items}, r) => ({
      label: plain(name),
      events: items.map((it, i) => dotOf(it, idOf(r, i))),
    }));
    return {...diagram, processes};
  }

  /** @param {Table} table @param {Values} event */
  tap({key, items}, event) {
    const {editor, selected} = this;
    const from = this.isLinking && selected !== event && selected;
    Object.assign(this, {selected: event, isLinking: false});
    if (!from) return editor.inspect();
    link(editor.rowsOf(key), from, event, Boolean(items?.slots.some(it => it.key === THEN)));
    editor.changed();
    announce(editor.t('practice.editor.linked', {message: event.message}));
  }

  /** An event's controls come after all lanes, so a keyboard is taken there.
   * @param {Table} table @param {Values} event @param {MouseEvent} click */
  press(table, event, {detail, currentTarget}) {
    const isKey = !detail || /** @type {Element} */ (currentTarget).matches(':focus-visible');
    const opens = isKey && !this.isLinking;
    this.tap(table, event);
    if (opens) this.editor.focus('link');
  }

  /** @param {Table} table @param {number} r */
  add(table, r) {
    const {key} = table;
    const {items} = this.editor.rowsOf(key)[r];
    const event = {does: 'local'};
    items.push(event);
    this.tap(table, event);
    this.editor.changed(`${key}/${idOf(r, items.length - 1)}`);
  }

  /** @param {Table} table @returns {import('../pictures.js').Pen} */
  pen(table) {
    const {key, slots = []} = table;
    const {editor} = this;
    const rows = editor.rowsOf(key);
    const eventOf = (id = '') => {
      const [r, i] = id.split('/').map(Number);
      return id ? rows[r].items[i] : undefined;
    };
    const move = (/** @type {number[]} */ counts) => {
      for (const [r, {values}] of rows.entries()) values.cut = String(counts[r]);
      editor.changed();
    };
    const counts = rows.map(({values, items}) => Math.min(items.length, Number(values.cut) || 0));
    const pen = plainPen(editor.i18n);
    return {
      ...pen,
      cut: slots.some(it => it.key === 'cut') ? {counts, move} : undefined,
      selects: id => Boolean(id),
      part: (id, classes, content) => {
        const event = eventOf(id);
        if (!event) return pen.part(id, classes, content);
        return html`<button type="button" class="${classes} ${editor.wrong.startsWith(`${key}/${id}/`) ? 'lit' : ''}" data-at=${`${key}/${id}`}
          aria-expanded=${String(event === this.selected)} @click=${(/** @type {MouseEvent} */ e) => this.press(table, event, e)}>${content}</button>`;
      },
    };
  }

  /** The slots of the selected event. @param {Table} table @param {Items} items */
  inspector({key}, {noun, slots}) {
    const {editor, selected: event} = this;
    const rows = editor.rowsOf(key);
    const r = rows.findIndex(it => event && it.items.includes(event));
    if (!event || r < 0) return html`<p class="pq-note">${editor.t('practice.editor.events')}</p>`;
    const {items, values} = rows[r];
    const i = items.indexOf(event);
    const name = editor.named(editor.numbered(noun, i), rows[r].name);
    const remove = () => {
      unlink(rows, event);
      items.splice(i, 1);
      if (Number(values.cut) > i) values.cut = String(Number(values.cut) - 1);
      this.isLinking = false;
      editor.changed(`${key}/${r}/add`);
    };
    const mover = (/** @type {-1|1} */ by, /** @type {string} */ text) => {
      const move = () => {
        if (!items[i + by]) return;
        items.splice(i + by, 0, ...items.splice(i, 1));
        editor.changed();
        announce(editor.named(editor.numbered(noun, i + by), rows[r].name));
      };
      return html`<button type="button" class="button small" aria-disabled=${items[i + by] ? nothing : 'true'} @click=${move}>${editor.t(text)}</button>`;
    };
    const toEvent = () => editor.focus(`${key}/${idOf(r, i)}`);
    const onKey = (/** @type {KeyboardEvent} */ e) => e.key === 'Escape' && toEvent();
    const startLink = () => {
      this.isLinking = !this.isLinking;
      editor.draw();
      if (this.isLinking && document.activeElement?.matches(':focus-visible')) toEvent();
    };
    return html`<div class="pe-slots pe-inspector" role="group" aria-label=${name} @keydown=${onKey}>
      <button type="button" class="button small" data-at="link" aria-pressed=${String(this.isLinking)} @click=${startLink}>${editor.t('practice.editor.link')}</button>
      ${labelled(editor, slots, event, `${key}/${idOf(r, i)}`)}
      <span class="pe-toggles">${mover(-1, 'practice.editor.earlier')}${mover(1, 'practice.editor.later')}${editor.removeButton(name, remove)}</span></div>
      <p class="pq-note" data-announce>${this.isLinking ? editor.t('practice.editor.link.to') : ''}</p>`;
  }

  /** @param {Table} table @param {Items} items */
  template(table, items) {
    const {editor} = this;
    const rows = editor.rowsOf(table.key);
    const adding = editor.t('practice.editor.add', {noun: editor.say(items.noun)});
    const ends = {
      head: (/** @type {number} */ r) => editor.nameInput(table, rows[r], r),
      tail: (/** @type {number} */ r) =>
        html`<button type="button" class="pe-more" data-at=${`${table.key}/${r}/add`} aria-label=${editor.named(adding, rows[r].name)}
          ?disabled=${rows[r].items.length >= items.most} @click=${() => this.add(table, r)}>+</button>${editor.removeRowButton(table, r)}`,
      headPx: 32 + 10 * Math.max(2, ...rows.map(it => it.name.length)),
      tailPx: TAIL_PX,
    };
    const others = table.slots?.filter(it => it.key !== 'cut') ?? [];
    const ofRows = rows.map(
      ({name, values}, r) =>
        html`<div class="pe-slots"><b>${name}</b>${labelled(editor, others, values, `${table.key}/${r}`, name)}</div>`,
    );
    return html`<div class="pe-scroll">${rows.length ? drawDiagram(this.diagram(table, items), this.pen(table), ends) : nothing}</div>
      ${this.inspector(table, items)}${others.length ? ofRows : nothing}`;
  }
}
