/** Bars in the editor's lanes. A bar is dragged, moved with arrow keys, or selected and then changed with buttons. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {onInterrupt} from '../../core/pointers.js';
import {moved} from './draft.js';
import {fillOf} from './pictures.js';
import {held, labelled} from './slots.js';

/** @import {DraftRow, Items, Table, Values} from './types.js' */
/** @import {Editor} from './editor.js' */
/** @import {Grip} from './draft.js' */
/** @typedef {{first: number, span: number}} Axis */

/** In units of time: a new bar, and the least that the axis shows. */
const LENGTH = 3,
  LEAST_SPAN = 12;
/** In pixels: how wide the shortest bar should be, and how wide a lane can get for that. */
const BAR_PX = 28,
  MOST_PX = 720;
/** @type {[Grip, number, string][]} */
const NUDGES = [
  ['start', -1, '⇤'],
  ['both', -1, '←'],
  ['both', 1, '→'],
  ['end', 1, '⇥'],
];

/** @param {Items} items @param {Values} bar @param {number} i @returns {[number, number]} */
const spanOf = ({timed}, bar, i) =>
  timed ? [Number(bar.start) || 0, Number(bar.end) || 0] : [i * (LENGTH + 1), i * (LENGTH + 1) + LENGTH];

/** A choice stands on a bar as its first letter. @param {Items} items @param {Values} bar */
const captionOf = ({caption = '', slots}, bar) =>
  slots.reduce((text, slot) => {
    const value = held(slot, bar) || slot.hint || '';
    return text.replace(`{${slot.key}}`, () => (slot.options ? value[0].toUpperCase() : value));
  }, caption);

export class Lanes {
  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
    /** @type {Values|null} */ this.selected = null;
    this.widthPx = 0;
    /** The axis stays as it is under a finger. @type {Axis|null} */ this.frozen = null;
  }

  /** @param {Items} items @param {DraftRow[]} rows */
  axisOf(items, rows) {
    const spans = rows.flatMap(row => row.items.map((bar, i) => spanOf(items, bar, i)));
    const first = spans.length ? Math.max(0, Math.min(...spans.flat()) - 2) : 0;
    const span = Math.max(LEAST_SPAN, Math.ceil(1.1 * (Math.max(0, ...spans.flat()) - first)));
    const shortest = Math.min(LENGTH * span, ...spans.map(([start, end]) => Math.max(1, end - start)));
    this.widthPx = this.frozen ? this.widthPx : Math.min(MOST_PX, (BAR_PX * span) / shortest);
    return this.frozen ?? {first, span};
  }

  /** @param {Values} bar @param {number[]} span */
  place(bar, [start, end]) {
    if (bar.start === String(start) && bar.end === String(end)) return;
    bar.start = String(start);
    this.editor.set(bar, 'end', String(end));
  }

  /** @param {Values} bar @param {Grip} grip @param {number} by @param {Axis} axis */
  nudge(bar, grip, by, {span}) {
    this.place(bar, moved([Number(bar.start) || 0, Number(bar.end) || 0], grip, by * Math.ceil(span / 40)));
    announce(this.editor.t('practice.editor.span', bar));
  }

  /** If the drag is interrupted, as by a pinch, the bar goes back. @param {PointerEvent} down @param {Values} bar @param {Axis} axis */
  drag(down, bar, axis) {
    if (down.button || !down.isPrimary) return;
    const button = /** @type {HTMLElement} */ (down.currentTarget);
    const grip = /** @type {Grip} */ (/** @type {HTMLElement} */ (down.target).dataset.grip ?? 'both');
    const [from, unit] = [[Number(bar.start), Number(bar.end)], (button.parentElement?.clientWidth ?? 1) / axis.span];
    const listening = new AbortController();
    const {signal} = listening;
    this.frozen = axis;
    button.setPointerCapture(down.pointerId);
    const follow = (/** @type {PointerEvent} */ {clientX}) =>
      this.place(bar, moved(from, grip, Math.round((clientX - down.clientX) / unit)));
    const drop = () => {
      listening.abort();
      this.frozen = null;
      this.editor.draw();
    };
    button.addEventListener('pointermove', follow, {signal});
    button.addEventListener('lostpointercapture', drop, {signal});
    onInterrupt(down, () => {
      if (from.every(Number.isFinite)) this.place(bar, from);
      drop();
    });
  }

  /** @param {Table} table @param {Items} items @param {DraftRow} row @param {string} path */
  add({key}, items, row, path) {
    const ends = (row.items.length ? [row] : this.editor.rowsOf(key).slice(0, 1)).flatMap(it => it.items);
    const start = row.items.length ? Math.max(...ends.map(it => Number(it.end) || 0)) + 1 : Number(ends[0]?.start ?? 0);
    const defaults = Object.fromEntries(items.slots.map(slot => [slot.key, slot.default ?? '']));
    this.selected = {...defaults, ...(items.timed && {start: String(start), end: String(start + LENGTH)})};
    row.items.push(this.selected);
    this.editor.changed(`${path}/${row.items.length - 1}/${items.slots[0].key}`);
  }

  /** @param {Items} items @param {DraftRow} row @param {string} path @param {Axis} axis */
  lane(items, row, path, axis) {
    const {editor} = this;
    const percent = (/** @type {number} */ time) => `${(100 * time) / axis.span}%`;
    return row.items.map((bar, i) => {
      const [start, end] = spanOf(items, bar, i);
      const caption = captionOf(items, bar);
      const colour = 1 + 2 * (items.slots[0].options?.findIndex(({id}) => id === held(items.slots[0], bar)) ?? 0);
      const pressed = (/** @type {KeyboardEvent} */ event) => {
        const by = {ArrowLeft: -1, ArrowRight: 1}[event.key];
        if (!by || !items.timed) return;
        event.preventDefault();
        this.nudge(bar, event.shiftKey ? 'end' : 'both', by, axis);
      };
      const choose = () => {
        this.selected = bar;
        editor.inspect();
      };
      const name = editor.named(`${caption} ${items.timed ? editor.t('practice.editor.span', bar) : i + 1}`, row.name);
      return html`<button type="button" class="pe-bar" data-at=${`${path}/${i}`} aria-label=${name} aria-expanded=${String(bar === this.selected)}
        .style=${`${fillOf(colour)} left: ${percent(start - axis.first)}; width: ${percent(Math.max(end - start, 0))}`}
        @click=${choose} @keydown=${pressed} @pointerdown=${(/** @type {PointerEvent} */ event) => items.timed && this.drag(event, bar, axis)}
        >${caption}${items.timed ? html`<i data-grip="start"></i><i data-grip="end"></i>` : nothing}</button>`;
    });
  }

  /** The slots of the selected bar. @param {Table} table @param {Items} items @param {Axis} axis */
  inspector({key}, items, axis) {
    const {editor, selected: bar} = this;
    const r = editor.rowsOf(key).findIndex(it => bar && it.items.includes(bar));
    if (!bar || r < 0)
      return html`<p class="pq-note">${editor.t(`practice.editor.${items.timed ? 'drag' : 'select'}`)}</p>`;
    const row = editor.rowsOf(key)[r];
    const i = row.items.indexOf(bar);
    const name = editor.named(editor.numbered(items.noun, i), row.name);
    const remove = () => {
      row.items.splice(i, 1);
      editor.changed(`${key}/${r}/add`);
    };
    const nudges = NUDGES.map(
      ([grip, by, sign]) =>
        html`<button type="button" class="button small" aria-label=${editor.t(`practice.editor.nudge.${grip}.${by < 0 ? 'earlier' : 'later'}`)}
          @click=${() => this.nudge(bar, grip, by, axis)}>${sign}</button>`,
    );
    return html`<div class="pe-slots pe-inspector" role="group" aria-label=${name}>${labelled(editor, items.slots, bar, `${key}/${r}/${i}`)}
      <span class="pe-toggles">${items.timed ? nudges : nothing}${editor.removeButton(name, remove)}</span></div>`;
  }

  /** @param {Table} table @param {Items} items */
  template(table, items) {
    const {editor} = this;
    const rows = editor.rowsOf(table.key);
    const axis = this.axisOf(items, rows);
    const drawRow = (/** @type {DraftRow} */ row, /** @type {number} */ r) => {
      const path = `${table.key}/${r}`;
      const adding = editor.named(editor.t('practice.editor.add', {noun: editor.say(items.noun)}), row.name);
      return html`<tr><th scope="row">${editor.nameInput(table, row, r)}</th>
        <td><button type="button" class="pe-more" data-at=${`${path}/add`} aria-label=${adding} ?disabled=${row.items.length >= items.most}
          @click=${() => this.add(table, items, row, path)}>+</button></td>
        <td class="pe-track"><div class="pq-lane" .style=${`min-width: ${this.widthPx}px`}>${this.lane(items, row, path, axis)}</div></td>
        <td>${editor.removeRowButton(table, r)}</td></tr>`;
    };
    return html`<div class="pe-scroll"><table class="pe-lanes" aria-label=${editor.say(table.noun)}><tbody>${rows.map(drawRow)}</tbody></table></div>
      ${this.inspector(table, items, axis)}`;
  }
}
