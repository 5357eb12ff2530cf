/** "Ask your own question": a text that is solved whenever its author pauses. */

import {announce} from '../../core/announcer.js';
import {sentenceOf} from '../../core/api.js';
import {byId} from '../../pages/words.js';
import {QuestionView} from './question.js';
import {freshSheet, loadRun, solveTyped} from './source.js';

/** @typedef {import('./source.js').Kind} Kind */

const TYPING_PAUSE_MS = 500;
const EXAMPLE_AIM = {difficulty: 1, target: 0};

export class OwnQuestion {
  /** @param {Kind[]} kinds @param {import('../../core/i18n.js').I18n} i18n
   * @param {() => string|undefined} pending the fingerprint of the question whose answer no example may give away */
  constructor(kinds, i18n, pending) {
    this.pending = pending;
    this.kinds = kinds;
    this.i18n = i18n;
    this.select = /** @type {HTMLSelectElement} */ (byId('own-kind'));
    this.input = /** @type {HTMLTextAreaElement} */ (byId('own-text'));
    /** @type {import('./source.js').Sheet|null} */ this.sheet = null;
    /** Counts requests, so that a late answer to an earlier text is ignored. */
    this.requests = 0;
    /** @type {any} */ this.timer = 0;
    this.isEdited = false;
    this.view = new QuestionView(byId('own-answer'), {
      i18n,
      onPlay: run => this.play(run),
    });
    this.input.addEventListener('input', () => this.edited());
    this.select.addEventListener('change', () => this.changeKind());
    byId('own-form').addEventListener('submit', event => {
      event.preventDefault();
      this.solve().then(() => byId('own-answer').inert || this.view.focus());
    });
    i18n.subscribe(() => this.drawSyntax());
  }

  get kind() {
    return this.kinds[this.select.selectedIndex];
  }

  /** @param {string} run */
  play(run) {
    if (this.sheet) this.view.play(this.sheet.key, run, loadRun(this.sheet, run));
  }

  /** The address that opens this question, from the server's root on. */
  get address() {
    return `/practice/${this.kind.name}#${new URLSearchParams({own: this.input.value})}`;
  }

  /** A generated question has its solution with it. It is sent all the same, so that the solver starts before the first edit.
   * @param {Kind} kind @param {string|import('./source.js').Sheet} source */
  open(kind, source) {
    const text = typeof source === 'string' ? source : source.text;
    this.select.value = kind.name;
    this.input.value = text;
    this.input.rows = Math.min(12, Math.max(6, text.split('\n').length + 1));
    this.isEdited = false;
    this.drawSyntax();
    if (typeof source === 'string') this.solve();
    else {
      this.requests++;
      this.show(source);
      solveTyped(kind.name, text).catch(() => {}); // the first edit reports what is wrong
    }
  }

  /** @param {import('./source.js').Sheet} sheet */
  show(sheet) {
    this.sheet = sheet;
    this.view.show(sheet.question);
    this.view.revealKey(sheet.key);
    byId('own-answer').inert = false;
    this.report('', false);
  }

  /** What somebody has typed stays if the other kind can read it. Otherwise an example takes its place. */
  async changeKind() {
    const {kind} = this;
    this.drawSyntax();
    if (this.isEdited && (await this.solve())) return;
    if (kind === this.kind) await this.openExample(kind);
  }

  /** An example that arrives late does not replace what was typed meanwhile. @param {Kind} kind */
  async openExample(kind) {
    const typed = this.input.value;
    this.select.value = kind.name;
    this.drawSyntax();
    const example = await freshSheet(kind, EXAMPLE_AIM, this.pending()).catch(() => null);
    if (example && kind === this.kind && typed === this.input.value) this.open(kind, example);
  }

  drawSyntax() {
    byId('own-syntax').textContent = this.kind.syntax[this.i18n.lang()];
  }

  edited() {
    this.isEdited = true;
    byId('own-answer').inert = true;
    clearTimeout(this.timer);
    const tell = () => byId('own-answer').inert || announce(this.view.verdictText);
    this.timer = setTimeout(() => this.solve().then(tell), TYPING_PAUSE_MS);
  }

  /** While there is no answer to the present text, the last one is dimmed. @returns {Promise<boolean>} whether there is one */
  async solve() {
    clearTimeout(this.timer);
    const request = ++this.requests;
    this.report(this.i18n.t('practice.own.solving'), false);
    byId('own-answer').inert = true;
    try {
      const text = this.input.value;
      const sheet = await solveTyped(this.kind.name, text);
      if (request === this.requests) this.show({...sheet, text}); // its runs need the names that were typed
      return true;
    } catch (error) {
      if (request === this.requests) this.report(sentenceOf(error, this.i18n), true);
      return false;
    }
  }

  /** @param {string} sentence @param {boolean} isError */
  report(sentence, isError) {
    byId('own-status').textContent = sentence;
    if (isError) announce(sentence);
    byId('own-status').classList.toggle('pr-error', isError);
    this.input.setAttribute('aria-invalid', String(isError));
  }
}
