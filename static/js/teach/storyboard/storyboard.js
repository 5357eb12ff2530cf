/** All screens of a lecture in a dialog. The teacher hides steps and votes there, writes notes, and jumps to a screen. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {postJson, sentenceOf} from '../../core/api.js';
import {openDialog} from '../../core/dialog.js';
import {makeSheet} from '../../core/sheet.js';
import {cardContent, loadPictures, pictureAddress, pictured, stepsOf, translated} from './card.js';
import {printHandout, removeHandout} from './handout.js';

/** @import {Card} from '../class/wire.js' */
/** @import {I18n} from '../../core/i18n.js' */
/** @typedef {{kind: string, title: Record<string, string>, minutes: number, estimate: number, isHidden: boolean, hide: string[], screens: Card[]}} Part */
/** @typedef {{plan: {title: Record<string, string>, parts: {skill?: string}[]}, parts: Part[], current?: string}} Board */
/** @typedef {{part: number, name: string, hidden?: boolean, note?: string, was?: string}} Edit */
/** A note's field: its `text`, and what it `was` when it was last stored. @typedef {{part: number, name: string, text: string, was: string}} Typed */
/**
 * @typedef {object} Source
 * @property {(edit?: Edit) => Promise<Board>} load after it has stored the edit
 * @property {'plan'|'class'|'copy'|'none'} changes what an edit changes
 * @property {(id: string) => void} [jump]
 */

/** As in app/teach/classes/plan.py. */
const MAX_NOTE_CHARS = 1000;
/** A note is stored when nothing has been typed for this long. */
const TYPING_PAUSE_MS = 700;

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
  const dialog = await makeSheet('storyboard', ['slides', 'storyboard']);
  if (document.querySelector('.storyboard[open]'))
    dialog.remove(); // after a double click
  else new Storyboard(dialog, i18n, source, board).open();
}

/** Whether a game's screens end at a decision that the class has yet to make. @param {Part} part */
const isUndecided = ({kind, isHidden, screens}) => kind === 'build' && !isHidden && screens.at(-1)?.kind === 'reveal';

class Storyboard {
  problem = '';
  /** The id of the screen whose empty note has been opened. */
  noting = '';
  isPrinting = false;
  /** Edits are stored in their order. */
  saving = Promise.resolve();
  /** The ticks that the server has not confirmed yet, by part and name. @type {Map<string, boolean>} */
  unsaved = new Map();
  /** By the screen's id. @type {Map<string, Typed>} */
  typed = new Map();
  typingTimer = 0;
  hasAnswers = false;
  /** Whether closing has failed to store a note, so that closing again discards it. */
  mayDiscard = false;

  /** @param {HTMLDialogElement} dialog @param {I18n} i18n @param {Source} source @param {Board} board */
  constructor(dialog, i18n, source, board) {
    this.dialog = dialog;
    this.i18n = i18n;
    this.source = source;
    this.board = board;
    this.isEditable = source.changes !== 'none';
  }

  open() {
    const {dialog} = this;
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
    });
    this.draw();
    openDialog(dialog);
    dialog.querySelector('[aria-current]')?.scrollIntoView({block: 'center'});
    const distance = (/** @type {Element} */ it) => Math.abs(it.getBoundingClientRect().top - innerHeight / 3);
    loadPictures([...dialog.querySelectorAll('img')].sort((a, b) => distance(a) - distance(b)));
  }

  get isUnsaved() {
    return this.unsaved.size > 0 || [...this.typed.values()].some(({text, was}) => text !== was);
  }

  /** @returns {Promise<boolean>} false if it stays open, to say that a note is not stored */
  async close() {
    if (!this.mayDiscard) await this.saveNotes();
    const stays = this.isUnsaved && !this.mayDiscard;
    this.mayDiscard = stays;
    if (stays) this.draw();
    else this.dialog.close();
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

  /** @param {number} part @param {string} name @param {boolean} hidden */
  saveTick(part, name, hidden) {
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
  }

  /** What was typed, unless that is stored and another window has added to it. @param {Card} card */
  noteOf({id, note}) {
    const typed = this.typed.get(id);
    return typed && (typed.text !== typed.was || typed.text.trim() === note) ? typed.text : note;
  }

  /** @param {number} part @param {Card} card @param {string} text */
  type(part, card, text) {
    const shown = this.noteOf(card);
    const typed = this.typed.get(card.id) ?? {part, name: card.name, text: shown, was: shown};
    if (typed.text !== shown) typed.was = shown;
    this.typed.set(card.id, Object.assign(typed, {text}));
    this.noting = card.id;
    clearTimeout(this.typingTimer);
    this.typingTimer = window.setTimeout(() => this.saveNotes(), TYPING_PAUSE_MS);
  }

  async print() {
    if (this.isPrinting) return;
    this.isPrinting = true;
    this.draw();
    await this.saveNotes();
    await printHandout(this.board, this.i18n, this.hasAnswers);
    this.isPrinting = false;
    this.draw();
  }

  draw() {
    const {board, dialog, i18n, source} = this;
    const {t} = i18n;
    const minutes = board.parts.reduce((sum, it) => sum + it.minutes, 0);
    const votes = board.parts.flatMap(it => it.screens).filter(it => it.kind === 'vote' && !it.isHidden).length;
    render(
      html`<header><h2 id="sb-title">${translated(board.plan.title, i18n)}</h2><p class="sb-total" data-announce>${t(board.parts.some(isUndecided) ? 'storyboard.total.open' : 'storyboard.total', {minutes, votes})}</p>
          <button type="button" class="button small" @click=${() => this.print()}>${t(this.isPrinting ? 'storyboard.printing' : 'storyboard.print')}</button>
          <label class="sb-answers"><input type="checkbox" @change=${() => (this.hasAnswers = !this.hasAnswers)}> ${t('storyboard.answers')}</label>
          <button type="button" class="button small" @click=${() => this.close()}>${t(this.mayDiscard ? 'storyboard.discard' : 'storyboard.close')}</button>
          <p class="sb-problem" data-announce>${this.problem}</p></header>
        <p class="sb-help">${this.isEditable ? t(`storyboard.changes.${source.changes}`) + i18n.gap : nothing}${t('storyboard.rule')}${i18n.gap}${t('storyboard.order')}</p>
        ${board.parts.map((it, number) => this.part(it, number))}`,
      dialog,
    );
  }

  /** @param {number} part @param {string} name @param {boolean} isHidden @param {string} label */
  tick(part, name, isHidden, label) {
    const change = (/** @type {{target: HTMLInputElement}} */ e) => this.saveTick(part, name, !e.target.checked);
    return html`<label class="sb-tick"><input type="checkbox" name=${name} ?disabled=${!this.isEditable}
      .checked=${live(!(this.unsaved.get(`${part} ${name}`) ?? isHidden))} @change=${change}> ${label}</label>`;
  }

  /** @param {Part} part @param {number} number */
  part(part, number) {
    const {t} = this.i18n;
    const hasTitle = ['lesson', 'scenario', 'practice', 'build'].includes(part.kind); // the others say it in their screen
    const title = (hasTitle && translated(part.title, this.i18n)) || t(`plan.kind.${part.kind}`);
    const steps = stepsOf(part.screens);
    const ids = steps.map(([{step}]) => step).filter(Boolean);
    return html`<section class="sb-part"><h3>${this.tick(number, '', part.isHidden, `${number + 1}. ${title}`)} <small>${t(part.isHidden || part.estimate === part.minutes ? 'storyboard.minutes' : 'storyboard.estimate', part)}</small></h3>
      <div ?hidden=${part.isHidden}>${steps.map(it => this.step(part, number, it, ids.indexOf(it[0].step) + 1))}
        ${this.board.plan.parts[number].skill ? html`<p class="sb-help">${t('storyboard.practice')}</p>` : nothing}
        ${isUndecided(part) ? html`<p class="sb-help">${t('storyboard.build')}</p>` : nothing}</div></section>`;
  }

  /** @param {Part} part @param {number} number of the part @param {Card[]} screens @param {number} at the step's number, or 0 */
  step({hide}, number, screens, at) {
    const {i18n} = this;
    const [{step, authorNotes}] = screens;
    const advice = translated(authorNotes, i18n);
    const card = pictured(screens);
    const inner = hide.includes(step) ? [] : [`${step}/vote`, `${step}/challenge`];
    const ticks = inner
      .filter(name => hide.includes(name) || screens.some(it => it.switch === name))
      .map(name => this.tick(number, name, hide.includes(name), i18n.t(`class.screen.${name.split('/')[1]}`)));
    const name = i18n.t('storyboard.step', {at});
    return html`<div class="sb-step ${hide.includes(step) ? 'sb-off' : ''}">${card ? html`<img class="sb-picture" alt="" data-src=${pictureAddress(card, i18n)}>` : nothing}
      <div>${at ? html`<p class="sb-ticks" role="group" aria-label=${name}>${this.tick(number, step, hide.includes(step), name)}${ticks}</p>` : nothing}
        <ol role="list">${screens.map(it => this.screen(number, it))}</ol>
        ${advice ? html`<p class="sb-help"><b>${i18n.t('storyboard.advice')}</b> ${advice}</p>` : nothing}</div></div>`;
  }

  /** @param {number} part @param {Card} card */
  screen(part, card) {
    const {board, i18n, source} = this;
    const {id, isHidden} = card;
    const note = this.noteOf(card);
    const isCurrent = id === board.current;
    const hasNote = Boolean(note) || id === this.noting;
    const jump = async () => (await this.close()) && source.jump?.(id);
    const openNote = () => {
      this.noting = id;
      this.draw();
      document.getElementById(`sb-note-${id}`)?.focus();
    };
    const write = (/** @type {{target: HTMLTextAreaElement}} */ e) => this.type(part, card, e.target.value);
    const button = (/** @type {string} */ key, /** @type {() => void} */ run) =>
      html`<button type="button" class="quiet" aria-describedby="sb-${id}" ?data-focus=${isCurrent} @click=${run}>${i18n.t(key)}</button>`;
    return html`<li class="sb-screen ${isHidden ? 'sb-off' : ''}" data-screen=${id} aria-current=${isCurrent ? 'step' : nothing}><div id="sb-${id}">${cardContent(card, i18n)}</div>
      <span class="sb-buttons">${this.isEditable && !hasNote && !isHidden ? button('storyboard.note', openNote) : nothing}${source.jump && !isHidden ? button('storyboard.jump', jump) : nothing}</span>
      ${hasNote ? html`<textarea id="sb-note-${id}" rows="2" maxlength=${MAX_NOTE_CHARS} aria-label=${i18n.t('storyboard.note')} ?readonly=${!this.isEditable} .value=${live(note)} @input=${write} @change=${() => this.saveNotes()}></textarea>` : nothing}</li>`;
  }
}
