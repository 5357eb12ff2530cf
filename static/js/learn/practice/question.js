/**
 * Shows a question, takes the answer, and shows a verdict. It does not know where grading happens.
 * A page that uses it loads css/board.css, css/stage.css, css/stage-frame.css, css/question.css and the texts `practice-question`.
 */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {sentenceOf} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {set} from '../../core/dom.js';
import {blankOf, cutOf, drawTyped, startOf} from './blanks.js';
import {BoardView} from './board.js';
import {focusToRead} from './caret.js';
import {drawPicture, spoken, strip} from './pictures.js';
import {Proof} from './proof.js';
import {LOADING, playInDialog, titleOf} from './player.js';

/** @typedef {import('./types.js').Field} Field */
/** @typedef {import('./types.js').Option} Option */
/** @typedef {import('./types.js').Response} Response */
/** @typedef {import('./types.js').Verdict} Verdict */
/** One that is played on the board, or waited for. `other` is a recording for the stage: of the same rule in another
 * cluster, or of this run if its question has no board.
 * @typedef {{title: () => string, name: string, problem?: unknown, proof?: Proof, other?: any, isDrawn?: boolean}} Run */
/** Without `onAnswer` the question is only shown. Without `onPlay` no run is offered; it gets `proof` or a wrong rule's name.
 * `onSelect` gets the selection whenever it changes. `submit` is the key of the button's text, and `actions` draws the page's own buttons under a verdict.
 * @typedef {{i18n: import('../../core/i18n.js').I18n, onAnswer?: (response: Response) => void, onPlay?: (run: string) => void,
 *   onSelect?: (response: Response) => void, submit?: string, actions?: () => any}} Settings */

/** A picture that scrolls sideways can be scrolled with keys. @param {Element} el @param {string} label */
function reachIfScrolled(el, label) {
  if (el.scrollWidth > el.clientWidth) set(el, {tabindex: 0, role: 'group', 'aria-label': label});
}

/** The button that selects nothing. Its id is in no response. @type {Option} */
const NONE = {id: '', label: {en: '', zh: ''}};
const SHORT_WINDOW_PX = 520;
const PLAY = html`<span aria-hidden="true">▶\uFE0E</span>`;

/** A static site may have only some lessons. @param {string} address a lesson's name, perhaps with `#STEP` */
const isOffered = address =>
  document.documentElement.dataset.lessons?.split(' ').includes(address.split('#')[0]) ?? true;

export class QuestionView {
  /** @param {HTMLElement} root @param {Settings} settings */
  constructor(root, settings) {
    this.root = root;
    this.settings = settings;
    /** @type {import('./types.js').Question|null} */ this.question = null;
    /** @type {Response} */ this.response = {};
    /** What stands in the blanks, also where it cannot be read yet. @type {Record<string, string>} */ this.texts = {};
    /** The fields in which “None” has been pressed. @type {Set<string>} */ this.nones = new Set();
    /** @type {Verdict|null} */ this.verdict = null;
    this.locked = false;
    /** Whether the key is shown without anybody having answered. */
    this.keyOnly = false;
    this.unanswered = false;
    this.incomplete = false;
    /** Whether the verdict's diagnosis was given before. */
    this.repeated = false;
    /** Whether a key has been pressed in it. After a reload, browsers show any focus as if one had. */
    this.hasKeyboard = false;
    root.addEventListener('keydown', () => (this.hasKeyboard = true), {capture: true});
    this.board = new BoardView(settings.i18n);
    /** @type {Run|null} */ this.run = null;
    this.t = settings.i18n.t;
    /** Call it when the view is no longer needed. */
    this.dispose = settings.i18n.subscribe(() => this.draw());
  }

  /** @param {import('./types.js').Question} question @param {Response} [response] what was selected earlier */
  show(question, response = {}) {
    this.run?.proof?.stop();
    this.run = null;
    this.question = question;
    this.response = Object.fromEntries(
      question.fields.map(it => [it.name, response[it.name] ?? startOf(question, it)]),
    );
    this.texts = {};
    this.nones = new Set(Object.keys(response));
    this.verdict = null;
    this.locked = !this.settings.onAnswer;
    this.keyOnly = this.unanswered = this.incomplete = false;
    this.draw();
  }

  /** While it is locked, the answer cannot be changed or sent. @param {boolean} [locked] */
  lock(locked = true) {
    this.locked = locked;
    this.draw();
  }

  /** @param {Verdict} verdict @param {boolean} [repeated] a diagnosis that did not help before comes with the solution */
  reveal(verdict, repeated = false) {
    this.repeated = repeated;
    this.verdict = verdict;
    this.response = verdict.response;
    this.nones = new Set(this.unanswered ? [] : this.question?.fields.map(({name}) => name));
    this.lock();
  }

  /** Shows the key and the worked solution, without judging anybody. @param {import('./types.js').Key} key */
  revealKey(key) {
    this.keyOnly = true;
    this.reveal({right: true, response: key.response, key: {...key, mistakes: []}});
  }

  /** Shows the key as missed by somebody who gave no answer. @param {import('./types.js').Key} key */
  revealUnanswered(key) {
    this.unanswered = true;
    this.reveal({right: false, response: {}, key: {...key, mistakes: []}});
  }

  /** Plays a run on the question's picture, or else in a dialog.
   * @param {import('./types.js').Key} key @param {string} name of the run @param {Promise<any>} coming its recording */
  async play(key, name, coming) {
    const {i18n} = this.settings;
    const title = () => titleOf(key, name, i18n, run.isDrawn);
    this.run?.proof?.stop();
    /** @type {Run} */ const run = {title, name};
    this.run = run;
    this.draw();
    this.root.querySelector('.pq-pictures')?.scrollIntoView({block: 'nearest'});
    const [recording] = await Promise.all([coming, i18n.more('player')]).catch(problem => {
      run.problem = problem;
      return [];
    });
    if (run !== this.run) return;
    if (recording && !recording.frames) {
      this.endRun();
      return playInDialog(title(), recording, i18n);
    }
    run.proof = recording && new Proof(recording.frames, i18n, () => this.draw());
    run.isDrawn = !recording?.events;
    run.other = (recording?.isOther || !this.question?.board) && !run.isDrawn && recording;
    this.draw();
    this.root.querySelector('.pq-pictures')?.scrollIntoView({block: 'nearest'});
    this.find('.pq-transport button')?.focus({preventScroll: true});
  }

  /** Shows the question's own board again. */
  endRun() {
    const name = this.run?.name;
    this.run?.proof?.stop();
    this.run = null;
    this.draw();
    (this.find(`[data-run="${CSS.escape(name ?? '')}"]`) ?? this.find('.pq-prompt'))?.focus();
  }

  /** @param {string} selector @returns {HTMLElement|null} */
  find(selector) {
    return this.root.querySelector(selector);
  }

  /** The verdict in words: the outcome, each wrong rule that gives the answer, the key, and the page's notes. */
  get verdictText() {
    const {verdict, question, t} = this;
    if (!verdict || !question) return '';
    const {right, key} = verdict;
    const mistakes = key.mistakes.flatMap(it => [
      t(key.mistakes.length > 1 ? 'practice.perhaps' : 'practice.said.rule', {rule: this.say(it.name)}),
      this.say(it.diagnosis),
    ]);
    const answers = question.fields
      .filter(({name}) => key.response[name] && (!right || this.keyOnly))
      .filter(({name, at}) => !at || this.keyOnly || String(key.response[name]) !== String(verdict.response[name]))
      .map(field =>
        t('practice.said.answer', {
          field: this.say(field.label),
          options: this.labels(field, key.response) || t('practice.nothing'),
        }),
      );
    const shown = (/** @type {string} */ selector) =>
      [...this.root.querySelectorAll(selector)].map(el => el.textContent?.trim());
    return [...shown('.pq-outcome'), ...mistakes, ...answers, ...shown('.pq-repeated, .pr-note')].join(
      this.settings.i18n.gap,
    );
  }

  /** Moves the focus to the verdict and announces it, or without a verdict moves the focus to the prompt. */
  focus() {
    announce(this.verdictText);
    const target = this.find(this.verdict ? '.pq-verdict' : '.pq-prompt');
    if (this.verdict) focusToRead(target);
    else target?.focus({preventScroll: true});
    target?.scrollIntoView({block: 'nearest'});
    // On a phone, a long verdict would push the first mistake out of view. Keys and magnifiers follow the focus.
    if ((this.hasKeyboard && target?.matches(':focus-visible')) || innerHeight <= SHORT_WINDOW_PX) return;
    this.root.querySelector(':is(.pq-option, .pq-blank):is(.wrong, .missed)')?.scrollIntoView({block: 'nearest'});
  }

  /** @param {import('./types.js').Text} [text] */
  say(text) {
    return text?.[this.settings.i18n.lang()] ?? '';
  }

  /** @param {Field} field @param {Option} option */
  isSelected({name, offersNone}, option) {
    const selected = this.response[name] ?? [];
    return option === NONE
      ? Boolean(offersNone) && this.nones.has(name) && !selected.length
      : selected.includes(option.id);
  }

  /** @param {Field} field @param {Option} option */
  toggle(field, option) {
    const [{name, multiple}, {id}] = [field, option];
    if (this.locked) return;
    const others = this.response[name].filter(it => it !== id);
    const wasSelected = this.isSelected(field, option);
    const selected = multiple ? (wasSelected ? others : [...others, id]) : [id];
    if (option === NONE && !wasSelected) this.nones.add(name);
    else this.nones.delete(name);
    this.answer(name, option === NONE ? [] : selected);
  }

  /** @param {string} name of a field @param {string[]} given */
  answer(name, given) {
    this.response = {...this.response, [name]: given};
    this.incomplete = false;
    this.draw();
    this.settings.onSelect?.(this.response);
  }

  /** An answer with nothing selected at all is more often a slip of the finger than meant, so it takes “None” or a second press. */
  submit() {
    const fields = this.question?.fields ?? [];
    const missing = fields.some(field => this.isEmpty(field) && !(field.multiple && this.incomplete));
    this.incomplete = missing;
    if (!missing) return this.settings.onAnswer?.(this.response);
    this.draw();
    if (this.lacking) this.focusBlank(this.lacking);
    else if (this.emptyPart) this.focusPart(this.emptyPart);
  }

  /** Who means “none” presses again, so the button does not scroll away from under a finger. @param {Field} field */
  focusPart({name, multiple}) {
    const preventScroll = Boolean(multiple) && !document.activeElement?.matches(':focus-visible');
    this.find(`.pq-option[data-field="${CSS.escape(name)}"]`)?.focus({preventScroll});
  }

  /** The part that a refused answer is told about. */
  get emptyPart() {
    return this.unchosen ?? this.question?.fields.find(it => this.isEmpty(it));
  }

  /** The first part that needs one answer and has none. */
  get unchosen() {
    return this.question?.fields.find(it => !it.multiple && this.isEmpty(it));
  }

  /** @param {Field} field */
  isEmpty(field) {
    return !this.response[field.name].length && !this.isSelected(field, NONE);
  }

  /** The first blank that does not have its numbers. */
  get lacking() {
    return this.question?.fields.find(({name, numbers}) => numbers && !this.response[name].length);
  }

  /** @param {Field} field */
  focusBlank({name}) {
    this.find(`input[data-field="${CSS.escape(name)}"]`)?.focus();
  }

  /** @param {Field} field @param {Option} option @returns {''|'selected'|'right'|'wrong'|'missed'} */
  stateOf(field, option) {
    const isSelected = this.isSelected(field, option);
    if (!this.verdict) return isSelected ? 'selected' : '';
    const key = this.verdict.key.response[field.name];
    if (option === NONE ? key?.length === 0 : key?.includes(option.id)) return isSelected ? 'right' : 'missed';
    return isSelected ? 'wrong' : '';
  }

  /** @param {Field} field @param {Option} option @param {string} classes @param {any} content @param {string} [style] */
  button(field, option, classes, content, style = '') {
    const state = this.stateOf(field, option);
    const word = state === 'missed' && !field.multiple ? 'answer' : state;
    return html`<button type="button" class="${classes} pq-option ${state}" .style=${style} data-field=${field.name} data-option=${option.id}
      aria-pressed=${String(this.isSelected(field, option))} aria-disabled=${this.locked ? 'true' : nothing}
      @click=${() => this.toggle(field, option)}>${content}${this.verdict && state ? html`<span class=${state === 'right' ? 'hidden' : 'pq-state'}> ${this.t(`practice.is.${word}`)}</span>` : nothing}</button>`;
  }

  /** @param {Field[]} fields @returns {import('./pictures.js').Pen} */
  pen(fields) {
    const options = fields.flatMap(field => field.options.map(option => ({field, option})));
    const shown = this.verdict?.key.response ?? this.response;
    const covered = options.flatMap(
      ({field, option}) => (shown[field.name]?.includes(option.id) && option.covers) || [],
    );
    const cut = fields.find(({isCut}) => isCut);
    return {
      t: this.t,
      comma: this.settings.i18n.comma,
      explores: Boolean(this.verdict),
      isChosen: (id = '') =>
        options.some(({field, option}) => option.targets?.includes(id) && shown[field.name]?.includes(option.id)),
      cut: cut && cutOf(this, cut),
      blankAt: id => fields.filter(({at}) => at === id).map(field => blankOf(this, field))[0],
      say: text => this.say(text),
      selects: id => options.some(({option}) => option.targets?.includes(id)),
      asks: this.say(options.find(({option}) => option.targets?.length)?.field.label),
      labelOf: id => this.say(options.find(({option}) => option.targets?.includes(id))?.option.label),
      isMarked: (id = '') => Boolean(this.verdict?.key.marks.includes(id)),
      part: (id = '', classes, content, style = '') => {
        const all = `${classes} ${this.verdict?.key.marks.includes(id) ? 'marked' : ''} ${covered.includes(id) ? 'covered' : ''}`;
        const found = options.find(({option}) => option.targets?.includes(id));
        return found
          ? this.button(found.field, found.option, all, content, style)
          : html`<span class=${all} .style=${style}>${content}</span>`;
      },
    };
  }

  /** @param {Field} field @param {Response} response */
  labels(field, response) {
    if (field.isList) return (response[field.name]?.[0]?.match(/\d+/g) ?? []).join(this.settings.i18n.comma);
    if (field.numbers) return response[field.name]?.[0] ?? '';
    const selected = field.options.filter(({id}) => response[field.name]?.includes(id));
    return selected.map(option => this.nameOf(option)).join(this.settings.i18n.comma);
  }

  /** An option that is drawn as a log would be read as bare digits. @param {Option} option */
  nameOf({label, cells = []}) {
    if (!cells.length) return this.say(label);
    return this.t('practice.said.log', {count: cells.length, terms: cells.map(({text}) => text)});
  }

  /** @param {Field} field */
  drawField(field) {
    if (field.numbers) return drawTyped(this, field);
    const {t, verdict} = this;
    const buttons = field.options.filter(option => !option.targets?.length);
    const isLong = buttons.some(option => option.cells?.length || option.label.en.length > 16);
    const drawButton = (/** @type {Option} */ option) => {
      const label = this.nameOf(option);
      return this.button(field, option, 'button', option.cells?.length ? [strip(option.cells), spoken(label)] : label);
    };
    const none = field.offersNone ? this.button(field, NONE, 'button', t('practice.none')) : nothing;
    const selected = this.isSelected(field, NONE) ? t('practice.nothing') : this.labels(field, this.response);
    const status = verdict
      ? verdict.key.response[field.name] &&
        t('practice.expected', {options: this.labels(field, verdict.key.response) || t('practice.nothing')})
      : selected && t('practice.selected', {options: selected});
    return html`<div class="pq-field" role="group" aria-label=${this.say(field.label)}>
      <p>${this.say(field.label)} ${spoken(t(field.multiple ? 'practice.said.any' : 'practice.said.one'))}</p>
      ${buttons.length || field.offersNone ? html`<div class="pq-options ${isLong ? 'long' : ''}">${buttons.map(drawButton)}${none}</div>` : nothing}
      ${buttons.length < field.options.length ? html`<p class="pq-status">${status || t('practice.none-selected')}</p>` : nothing}
    </div>`;
  }

  /** @param {string} run @param {string} label @param {unknown} [suffix] tells it from other buttons with this label */
  playButton(run, label, suffix = nothing) {
    const {onPlay} = this.settings;
    return onPlay
      ? html`<button type="button" class="button" data-run=${run} @click=${() => onPlay(run)}>${PLAY} ${this.t(label)}${suffix}</button>`
      : nothing;
  }

  /** @param {import('./types.js').Key} key */
  drawExamples({examples = {}}) {
    const {onPlay} = this.settings;
    const runs = Object.entries(examples);
    if (!onPlay || !runs.length) return nothing;
    const label = this.t('practice.play.examples');
    return html`<div class="pq-field" role="group" aria-label=${label}><p>${label}</p>
      <div class="pq-options">${runs.map(([run, text]) => html`<button type="button" class="button" data-run=${run} @click=${() => onPlay(run)}>${PLAY} ${this.say(text)}</button>`)}</div></div>`;
  }

  /** @param {Verdict} verdict */
  drawVerdict({right, key}) {
    const {t} = this;
    const outcome = Object.keys(key.response).length ? (right ? 'right' : 'wrong') : 'undecided';
    const drawMistake = (/** @type {import('./types.js').Mistake} */ {rule, name, diagnosis, lesson}) => {
      const which = spoken(t('practice.said.which', {rule: this.say(name)}));
      const perhaps = html`<b>${t('practice.perhaps', {rule: this.say(name)})}</b> `;
      return html`<p class="pq-diagnosis">${key.mistakes.length > 1 ? perhaps : nothing}${this.say(diagnosis)}</p>
        <div class="pq-options">${this.playButton(rule, 'practice.play.rule', which)}
          ${isOffered(lesson) ? html`<a class="button" href="${BASE}/lessons/${lesson}">${t('practice.lesson')}${which}</a>` : nothing}</div>`;
    };
    return html`<div class="pq-verdict ${this.keyOnly ? '' : outcome}" tabindex="-1" role="group" aria-label=${t('practice.said.verdict')}>
      ${this.keyOnly && outcome !== 'undecided' ? nothing : html`<p class="pq-outcome"><b>${t(`practice.${this.unanswered ? 'unanswered' : outcome}`)}</b> ${key.mistakes.length > 1 ? t('practice.several', {count: key.mistakes.length}) : ''}</p>`}
      ${key.mistakes.map(drawMistake)}
      ${this.repeated ? html`<p class="pq-repeated"><b>${t('practice.repeated')}</b></p>` : nothing}
      <details ?open=${this.keyOnly || this.repeated || !(right || key.mistakes.length)}><summary>${t('practice.solution')}</summary>
        <ul>${key.steps.map(step => html`<li>${this.say(step)}</li>`)}</ul>${this.drawExamples(key)}</details>
      <div class="pq-options">${this.settings.actions?.() ?? nothing}${key.hasProofRun ? this.playButton('proof', 'practice.play.proof') : nothing}</div>
    </div>`;
  }

  /** @param {Field[]} fields */
  drawSubmit(fields) {
    const choose = fields.length > 1 ? 'practice.incomplete.part' : 'practice.incomplete';
    const lack = this.lacking ? 'practice.numbers' : this.unchosen ? choose : 'practice.confirm-none';
    const submit = this.t(this.settings.submit ?? 'practice.check');
    return html`<div class="pq-submit">
      <button type="button" class="button primary large" @click=${() => this.submit()}>${submit}</button>
      <span data-announce>${this.incomplete ? this.t(lack, {count: this.lacking?.numbers, field: this.say(this.emptyPart?.label), button: submit}) : ''}</span></div>`;
  }

  /** @param {import('./types.js').Question} question */
  drawPictures({board, pictures, fields}) {
    const {run, t} = this;
    const {i18n} = this.settings;
    if (run?.proof) {
      const other = () => playInDialog(run.title(), run.other, i18n);
      return html`${run.proof.template(html`<h3>${run.title()}</h3>`)}
        <div class="pq-options"><button type="button" class="button" @click=${() => this.endRun()}>${t('practice.run.back')}</button>
          ${run.other ? html`<button type="button" class="button" @click=${other}>${PLAY} ${t(board ? 'practice.run.other' : 'practice.run.stage')}</button>` : nothing}</div>`;
    }
    const pen = this.pen(fields);
    return html`${board ? html`<div class="pq-picture">${this.board.template(board, {pen})}</div>` : nothing}
      ${run ? html`<p data-announce=${run.problem ? 'result' : 'off'}>${run.problem ? sentenceOf(run.problem, i18n) : t(LOADING)}</p>` : nothing}
      ${pictures.map(picture => drawPicture(picture, pen))}
      ${this.verdict?.key.marks.length ? html`<p class="pq-note pq-legend">${t('practice.marks')}</p>` : nothing}`;
  }

  draw() {
    if (!this.question) return;
    const {prompt, fields, pictures} = this.question;
    // A screen reader that moves on by lines can skip a caption, which may have data of the question.
    const captions = pictures
      .map(({caption}) => this.say(caption))
      .join(' ')
      .trim();
    const hadFocus = this.root.contains(document.activeElement);
    render(
      html`<div class="pq">
        <h2 class="pq-prompt" tabindex="-1" aria-description=${captions || nothing}>${this.say(prompt)}</h2>
        <div class="pq-pictures">${this.drawPictures(this.question)}</div>
        <div class="pq-form">${fields.map(field => this.drawField(field))}
          ${this.verdict ? this.drawVerdict(this.verdict) : this.locked ? nothing : this.drawSubmit(fields)}</div>
      </div>`,
      this.root,
    );
    if (hadFocus && !this.root.contains(document.activeElement)) this.keepFocus();
    for (const el of this.root.querySelectorAll('.pq-picture')) reachIfScrolled(el, this.t('practice.said.picture'));
  }

  /** The control that had the focus has gone, as the button does when an answer is sent. */
  keepFocus() {
    const target = this.find('.pq-verdict') ?? this.find('.pq-option.selected') ?? this.find('.pq-prompt');
    target?.focus({preventScroll: true});
  }
}
