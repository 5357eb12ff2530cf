/** The filmstrip in a dialog: for a ready plan, a course's week, and the desk. The teacher hides steps and votes there, writes
 * notes, and jumps to a screen. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {postJson, sentenceOf} from '../../core/api.js';
import {openDialog} from '../../core/dialog.js';
import {inTab} from '../../core/keeping.js';
import {makeSheet} from '../../core/sheet.js';
import {keepingFocus} from '../focus.js';
import {translated} from './card.js';
import {filmstrip, totalOf} from './filmstrip.js';
import {Handout, removeHandout} from './handout.js';
import {Pictures} from './pictures.js';
import {PartPane} from './screens.js';

/** @import {Card} from '../class/wire.js' */
/** @import {I18n} from '../../core/i18n.js' */
/** @import {Board} from './types.js' */
/** @typedef {{part: number, name: string, hidden?: boolean, note?: string, was?: string}} Edit */
/** A note's field: its `text`, and what it `was` when it was last stored. @typedef {{part: number, name: string, text: string, was: string}} Typed */
/**
 * @typedef {object} Source
 * @property {(edit?: Edit) => Promise<Board>} load after it has stored the edit
 * @property {'plan'|'class'|'copy'|'none'} changes what an edit changes
 * @property {(id: string) => void} [jump]
 */

/** A note is stored when nothing has been typed for this long. */
const TYPING_PAUSE_MS = 500;

/** Changes from elsewhere appear with the next edit, unless they move parts, whose numbers the waiting edits name.
 * @param {any} plan @param {Source['changes']} changes
 * @param {(plan: any, base: any) => Promise<Partial<import('../plans/storage.js').Changed>>} store gets each changed plan @returns {Source} */
export function planSource(plan, changes, store) {
  const load = async (/** @type {Edit|undefined} */ edit) => {
    let board = await postJson('/api/plans/storyboard', {plan, edit});
    const {plan: merged, origins} = edit ? await store(board.plan, plan) : {};
    if (String(origins) === String([...plan.parts.keys()]))
      board = await postJson('/api/plans/storyboard', {plan: merged}).catch(() => board); // it may be unfinished
    ({plan} = board);
    return board;
  };
  return {load, changes};
}

/** @param {I18n} i18n @param {Source} source */
export async function openStoryboard(i18n, source) {
  const [board] = await Promise.all([source.load(), i18n.more('storyboard', 'class', 'plans')]);
  const dialog = await makeSheet('storyboard', ['slides', 'filmstrip', 'storyboard']);
  if (document.querySelector('.storyboard[open]'))
    dialog.remove(); // after a double click
  else new Storyboard(dialog, i18n, source, board).open();
}

class Storyboard {
  problem = '';
  /** Edits are stored in their order. */
  saving = Promise.resolve();
  /** The ticks that the server has not confirmed yet, by part and name. @type {Map<string, boolean>} */
  unsaved = new Map();
  /** By the screen's id. @type {Map<string, Typed>} */
  typed = new Map();
  typingTimer = 0;
  /** Whether closing has failed to store a note, so that closing again discards it. */
  mayDiscard = false;

  /** @param {HTMLDialogElement} dialog @param {I18n} i18n @param {Source} source @param {Board} board */
  constructor(dialog, i18n, source, board) {
    const draw = () => this.draw();
    this.root = dialog;
    this.i18n = i18n;
    this.source = source;
    this.board = board;
    this.isEditable = source.changes !== 'none';
    this.current = board.current;
    this.chosen = Number.parseInt(board.current ?? '', 10) || 0;
    this.jump = source.jump && (async (/** @type {string} */ id) => (await this.close()) && source.jump?.(id));
    this.pictures = new Pictures(i18n, draw);
    this.pane = new PartPane(this, this.pictures);
    this.handout = new Handout(i18n, draw, () => this.saveNotes().then(() => this.board));
    /** Where the tab keeps unsaved notes across a reload. They fit only a plan with the same parts. */
    this.slot = `quorumscope.unsaved-notes.${location.pathname}`;
    this.outline = JSON.stringify([board.plan.title, board.parts.map(it => it.title)]);
  }

  get entries() {
    const {plan, parts} = this.board;
    return parts.map((board, id) => ({id, part: plan.parts[id], board}));
  }

  /** @param {number} part */
  choose(part) {
    this.chosen = part;
    this.draw();
  }

  open() {
    const {root: dialog} = this;
    dialog.setAttribute('aria-labelledby', 'sb-title');
    const warn = (/** @type {Event} */ e) => this.isUnsaved && e.preventDefault();
    addEventListener('beforeunload', warn);
    dialog.addEventListener('cancel', e => {
      e.preventDefault();
      this.close();
    });
    dialog.addEventListener('close', () => {
      removeEventListener('beforeunload', warn);
      dialog.remove();
      removeHandout();
      this.pictures.release();
      if (this.mayDiscard) inTab.write(this.slot, null);
    });
    const left = inTab.readJson(this.slot);
    if (this.isEditable && left?.outline === this.outline) this.typed = new Map(left.typed);
    this.saveNotes();
    this.draw();
    openDialog(dialog);
    dialog.querySelector('.fs-card[aria-current]')?.scrollIntoView({block: 'nearest', inline: 'center'});
    const screen = /** @type {HTMLElement|null} */ (dialog.querySelector('.fs-screen[aria-current]'));
    screen?.closest('.fs-body')?.scrollTo(0, screen.offsetTop - screen.offsetHeight); // a phone stays at the cards
  }

  get isUnsaved() {
    return this.unsaved.size > 0 || [...this.typed.values()].some(({text, was}) => text !== was);
  }

  /** @returns {Promise<boolean>} false if it stays open, to say that a note is not stored */
  async close() {
    if (!this.mayDiscard) await this.saveNotes();
    const stays = this.isUnsaved && !this.mayDiscard;
    if (stays) {
      this.mayDiscard = true;
      this.draw();
    } else this.root.close();
    return !stays;
  }

  /** @param {() => Promise<void>} work */
  enqueue(work) {
    this.saving = this.saving.then(async () => {
      try {
        await work();
        if (!this.isUnsaved) Object.assign(this, {problem: '', mayDiscard: false});
      } catch (error) {
        this.problem = sentenceOf(error, this.i18n);
      }
      this.draw();
    });
  }

  /** @param {number} part @param {string} name */
  isHidden(part, name) {
    const {hide, isHidden} = this.board.parts[part];
    return this.unsaved.get(`${part} ${name}`) ?? (name ? hide.includes(name) : isHidden);
  }

  /** @param {number} part @param {string} name @param {boolean} hidden */
  setHidden(part, name, hidden) {
    const key = `${part} ${name}`;
    this.unsaved.set(key, hidden);
    this.enqueue(async () => {
      try {
        this.board = await this.source.load({part, name, hidden});
      } finally {
        if (this.unsaved.get(key) === hidden) this.unsaved.delete(key);
      }
    });
  }

  saveNotes() {
    clearTimeout(this.typingTimer);
    for (const typed of this.typed.values()) this.enqueue(() => this.saveNote(typed));
    return this.saving;
  }

  /** @param {Typed} typed */
  async saveNote(typed) {
    const {part, name, text, was} = typed;
    if (text === was) return;
    this.board = await this.source.load({part, name, note: text, was});
    typed.was = text;
    this.keepNotes();
  }

  keepNotes() {
    const typed = [...this.typed].filter(([, it]) => it.text !== it.was);
    inTab.write(this.slot, typed.length ? {outline: this.outline, typed} : null);
  }

  /** What was typed, unless that is stored and another window has added to it. @param {number} _part @param {Card} card */
  noteOf(_part, {id, note}) {
    const typed = this.typed.get(id);
    return typed && (typed.text !== typed.was || typed.text.trim() === note) ? typed.text : note;
  }

  /** @param {number} part @param {Card} card @param {string} text */
  setNote(part, card, text) {
    const shown = this.noteOf(part, card);
    const typed = this.typed.get(card.id) ?? {part, name: card.name, text: shown, was: shown};
    if (typed.text !== shown) typed.was = shown;
    this.typed.set(card.id, Object.assign(typed, {text}));
    this.keepNotes();
    clearTimeout(this.typingTimer);
    this.typingTimer = window.setTimeout(() => this.saveNotes(), TYPING_PAUSE_MS);
  }

  draw() {
    keepingFocus(this.root, () => render(this.template(), this.root));
  }

  template() {
    const {board, i18n, source} = this;
    const {t} = i18n;
    return html`<div class="fs"><header class="fs-bar"><h2 id="sb-title">${translated(board.plan.title, i18n)}</h2><p class="fs-total" data-announce>${totalOf(this)}</p>
        <div class="fs-tools">${this.handout.template()}</div>
        <button type="button" class="button" @click=${() => this.close()}>${t(this.mayDiscard ? 'storyboard.discard' : 'storyboard.close')}</button>
        <p class="fs-problem" data-announce>${this.problem}</p></header>
      <div class="fs-cards">${filmstrip(this, this.pictures)}${this.isEditable ? html`<p class="fs-help">${t(`storyboard.changes.${source.changes}`)}</p>` : nothing}</div>
      ${this.pane.template()}</div>`;
  }
}
