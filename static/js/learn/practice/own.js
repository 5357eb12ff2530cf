/** "Ask your own question": a board that is edited in place or filled from a text, and solved after each change. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {postJson, sentenceOf} from '../../core/api.js';
import {BASE, HAS_SEARCH} from '../../core/base.js';
import {byId} from '../../pages/words.js';
import {Assistant} from './assistant.js';
import {carriedOver} from './draft.js';
import {Editor} from './editor.js';
import {Guess} from './guess.js';
import {keepText, keptText, sourceIn} from './kept.js';
import {QuestionView} from './question.js';
import {resultsOf} from './results.js';
import {bringIntoView, showConfirmation, showText} from './sight.js';
import {freshSheet} from './source.js';

/** @import {Kind, Sheet} from './source.js' */
/** @import {Edited, Recognised, Text} from './types.js' */
/** @import {Source} from './kept.js' */
/** A function words it in the language of the moment. @typedef {Text|string|(() => string)} Problem */
/** @typedef {Omit<Partial<Edited>, 'problem'> & {problem?: Problem, isOpen?: boolean}} Shown */

const TYPING_PAUSE_MS = 500,
  EDITING_PAUSE_MS = 250;
/** A text that changes by so many characters at once was pasted. A phone's keyboard does not report a paste. */
const PASTED_CHARS = 12;
/** The search reads no more characters than this. */
const SEARCHED_CHARS = 200;
const EXAMPLE_AIM = {difficulty: 1, target: 0};

/** @param {string} words @param {() => void} act */
const button = (words, act) => html`<button type="button" class="button small" @click=${act}>${words}</button>`;

/** Of a long text the search gets the beginning, which names the subject, and the end, which asks. @param {string} text */
function searchedFor(text) {
  const words = text.replace(/\s+/g, ' ').trim();
  if (words.length <= SEARCHED_CHARS) return words;
  const half = SEARCHED_CHARS / 2 - 2;
  return `${words.slice(0, half).replace(/ \w*$/, '')} … ${words.slice(-half).replace(/^\w* /, '')}`;
}

export class OwnQuestion {
  /** @param {Kind[]} kinds @param {import('../../core/i18n.js').I18n} i18n
   * @param {() => string|undefined} pending the fingerprint of the question whose answer no example may give away */
  constructor(kinds, i18n, pending) {
    this.pending = pending;
    this.kinds = kinds;
    this.i18n = i18n;
    this.select = /** @type {HTMLSelectElement} */ (byId('own-kind'));
    this.input = /** @type {HTMLTextAreaElement} */ (byId('own-text'));
    this.input.value ||= keptText();
    /** @type {Sheet|null} */ this.sheet = null;
    /** @type {Edited['findings']} */ this.findings = [];
    /** @type {Problem} */ this.problem = '';
    /** @type {Guess|null} */ this.guess = null;
    /** What the board asks, also while its answer waits. @type {Text|undefined} */ this.prompt = undefined;
    /** The questions of a reply that has several. @type {string[]} */ this.parts = [];
    /** Which of them is on the board. */
    this.part = 0;
    /** @type {Recognised|null} */ this.recognised = null;
    /** Whether the kind was chosen for the present text, by hand or by a link. */
    this.isChosen = false;
    /** The kind that was chosen while there was no text. It settles what the next text leaves open. */
    this.preferred = '';
    /** Whether it is open which question is to be answered. */
    this.isOpen = false;
    /** The other kinds that ask about the same board. @type {string[]} */ this.siblings = [];
    this.isPasted = false;
    /** Whether the board is about to be replaced. */
    this.isFilling = false;
    /** Counts changes, so that a late answer to an earlier state is ignored. */
    this.changes = 0;
    /** @type {ReturnType<typeof setTimeout>|undefined} */ this.timer = undefined;
    /** What was changed last. @type {''|'text'|'board'} */ this.edited = '';
    this.editor = new Editor(byId('own-board'), i18n, () => this.later('board', EDITING_PAUSE_MS), 'own-status');
    this.view = new QuestionView(byId('own-answer'), {i18n, onPlay: run => this.play(run)});
    this.assistant = new Assistant(
      i18n,
      () => this.input.value,
      () => this.draw(),
    );
    byId('own-syntax').parentElement?.addEventListener('toggle', () => this.assistant.prepare());
    this.watchText();
    this.select.addEventListener('change', () => this.changeKind());
    byId('own-clear').addEventListener('click', () => (this.guess?.isWithheld ? this.editor.clear() : this.clear()));
    byId('own-new').addEventListener('click', () => {
      this.clear();
      this.input.focus();
    });
    this.drawKinds();
    i18n.subscribe(() => this.drawKinds());
    i18n.subscribe(() => this.draw());
  }

  clear() {
    this.input.value = '';
    this.forgetText();
    this.isChosen = false;
    keepText(this.input.value);
    this.editor.clear();
  }

  forgetText() {
    Object.assign(this, {guess: null, recognised: null, parts: [], part: 0});
  }

  watchText() {
    const {input} = this;
    let kept = 0;
    input.addEventListener('beforeinput', () => {
      kept = input.value.length - (input.selectionEnd - input.selectionStart);
      if (input.value && !kept) this.isChosen = false;
    });
    input.addEventListener('input', event => {
      this.isPasted = input.value.length - kept >= PASTED_CHARS && !(/** @type {InputEvent} */ (event).isComposing);
      if (!input.value || this.isPasted) this.isChosen = false;
      if (this.isPasted) this.part = 0;
      keepText(this.input.value);
      this.later('text', this.isPasted ? 0 : TYPING_PAUSE_MS);
    });
  }

  get kind() {
    return this.named(this.select.value);
  }

  /** @param {string} name */
  named(name) {
    return this.kinds.find(it => it.name === name) ?? this.kinds[0];
  }

  /** @returns {Source} */
  get source() {
    return this.edited === 'text' ? {text: this.input.value} : {draft: this.editor.draft};
  }

  /** The address that opens this question, from the server's root on. */
  get address() {
    const {source} = this;
    const params =
      'text' in source ? [['own', this.parts[this.part] ?? source.text]] : [['board', JSON.stringify(source.draft)]];
    return `/practice/${this.kind.name}#${new URLSearchParams(params)}`;
  }

  /** @param {string} run */
  play(run) {
    const address = `/api/practice/${this.kind.name}/draft/runs/${encodeURIComponent(run)}`;
    if (this.sheet) this.view.play(this.sheet.key, run, postJson(address, {draft: this.editor.draft}));
  }

  /** @param {Kind} kind @param {string} link the part of the address after `#` @param {Sheet|null} answered */
  open(kind, link, answered) {
    const linked = sourceIn(link);
    const source = linked ?? (!this.edited && this.input.value ? {text: this.input.value} : null); // kept, or typed while this file loaded
    if (source) this.isChosen = Boolean(linked);
    if (source) this.openLink(kind, source);
    else if (this.edited) return;
    else if (answered) this.openSheet(answered);
    else this.openExample(kind);
  }

  /** @param {Kind} kind @param {Source} source */
  openLink(kind, source) {
    this.select.value = kind.name;
    this.input.value = 'text' in source ? source.text : '';
    this.edited = 'text' in source ? 'text' : 'board';
    this.forgetText();
    this.solve(source, true);
  }

  /** A generated question has its solution with it. It is sent all the same, so that the solver starts before the first edit.
   * @param {Sheet} sheet */
  openSheet(sheet) {
    this.changes++;
    this.select.value = sheet.kind;
    this.input.value = this.edited = '';
    keepText(this.input.value);
    this.forgetText();
    this.input.placeholder = sheet.text.split('\n').slice(0, 3).join('\n');
    this.editor.show(sheet.layout, sheet.draft);
    this.show({sheet, siblings: sheet.siblings});
    const change = this.changes;
    const asksLess = (/** @type {Edited} */ it) =>
      it.sheet && it.sheet.question.fields.length < sheet.question.fields.length;
    postJson(`/api/practice/${sheet.kind}/draft`, this.source).then(
      edited => change === this.changes && asksLess(edited) && this.show(edited),
      () => {}, // the first edit reports what is wrong
    );
  }

  /** An example that arrives late does not replace what was entered meanwhile. @param {Kind} kind */
  async openExample(kind) {
    this.select.value = kind.name;
    const change = this.begin(true);
    const example = await this.example(kind, change);
    if (example) this.openSheet(example);
  }

  /** @param {Kind} kind @param {number} change @returns {Promise<Sheet|null>} null if it is no longer wanted */
  async example(kind, change) {
    try {
      const sheet = await freshSheet(kind, EXAMPLE_AIM, this.pending());
      return change === this.changes ? sheet : null;
    } catch (error) {
      if (change === this.changes) this.show({problem: sentenceOf(error, this.i18n)});
      return null;
    }
  }

  /** A board that was confirmed or edited stays if the other kind has the same rows. Otherwise the text is read again,
   * and without one an example comes. */
  async changeKind() {
    const {kind, edited, editor, guess} = this;
    const hasText = Boolean(this.input.value.trim());
    const keepsBoard = edited === 'board' || (guess?.isConfirmed && !guess.isWithheld);
    this.isChosen = hasText;
    if (hasText && !keepsBoard) return this.solve(this.source, true);
    if (!hasText) this.preferred = kind.name;
    const example = await this.example(kind, this.begin(true));
    if (!example) return;
    const draft = keepsBoard && carriedOver(editor.draft, editor.layout, example.layout);
    if (!draft && !hasText) return this.openSheet(example);
    this.edited = draft ? 'board' : 'text';
    await this.solve(draft ? {draft} : this.source, true);
  }

  /** While there is no answer to the present state, the last one is dimmed. @param {boolean} fills */
  begin(fills) {
    clearTimeout(this.timer);
    this.isFilling = fills;
    this.assistant.outcome = null;
    byId('own-answer').inert = true;
    byId('own-status').setAttribute('aria-busy', 'true');
    this.draw();
    return ++this.changes;
  }

  /** @param {'text'|'board'} edited @param {number} pause */
  later(edited, pause) {
    this.edited = edited;
    if (edited === 'board') this.preferred = '';
    else if (this.guess) this.guess.isConfirmed = false;
    this.begin(edited === 'text');
    this.timer = setTimeout(() => this.solve(this.source, edited === 'text'), pause);
  }

  /** @param {Source} source @param {boolean} fills whether the board is replaced, which it is not under its author's hands */
  async solve(source, fills) {
    if ('text' in source && this.guess) this.guess.isConfirmed = false;
    const change = this.begin(fills);
    try {
      const edited = 'text' in source ? await this.read(source, change) : await this.post(source);
      const board = edited?.needsEdit ? await this.post({}) : edited;
      if (!edited || !board || change !== this.changes) return;
      if (fills) this.editor.show(board.layout, board.draft);
      if ('text' in source) this.guess = edited.needsCheck ? new Guess(edited, this.i18n) : null;
      this.show(edited);
    } catch (error) {
      // After a broken link, or a text that is too long, there is still a board of this kind to fill.
      const empty = fills && (await this.post({}).catch(() => null));
      if (change !== this.changes) return;
      if (empty) this.editor.show(empty.layout, empty.draft);
      if (empty) this.guess = null;
      this.show({problem: sentenceOf(error, this.i18n)});
    }
    if (this.isPasted && this.awaitsCheck && this.guess?.isTranscript) showConfirmation();
    else if (this.isPasted && this.guess) showText();
    else if (this.isPasted) bringIntoView(byId('own-outcome'));
    this.isPasted = false;
    const left = ('text' in source && this.guess?.said) || [];
    const said = [this.partText, this.asked, this.sheet ? this.view.verdictText : this.statusText, ...left];
    announce(said.filter(Boolean).join(this.i18n.gap));
  }

  /** @param {Source|{}} source @returns {Promise<Edited>} */
  post(source) {
    return postJson(`/api/practice/${this.kind.name}/draft`, source);
  }

  /** Lets a text choose its kind, and fills that kind's board. What the text does not ask is answered only on demand.
   * @param {{text: string}} whole @param {number} change @returns {Promise<Shown & Omit<Edited, 'problem'>|null>} null if it is no longer wanted */
  async read(whole, change) {
    Object.assign(this, {recognised: null, parts: []});
    if (!whole.text.trim()) return this.post(whole);
    /** @type {Recognised} */ let recognised = await postJson('/api/practice/kinds', whole);
    const {parts} = recognised;
    const part = parts[this.part] ? this.part : 0;
    const source = {text: parts[part] ?? whole.text};
    if (part) recognised = await postJson('/api/practice/kinds', source);
    if (change !== this.changes) return null;
    Object.assign(this, {recognised, parts, part});
    if (this.isChosen) return this.post(source);
    const {asksOther} = recognised;
    const isPreferred = recognised.kinds.length ? recognised.kinds.includes(this.preferred) : this.preferred;
    const kinds = isPreferred ? [this.preferred] : recognised.kinds;
    if (this.isPasted) [this.isChosen, this.preferred] = [Boolean(isPreferred), ''];
    if (!kinds.length) {
      this.select.value = recognised.nearest || this.kind.name;
      return {...(await this.post({})), needsCheck: true, needsEdit: true};
    }
    this.select.value = kinds[0];
    const edited = await this.post(source);
    if ((!asksOther && kinds.length === 1) || !edited.sheet || edited.needsEdit) return edited;
    const problem = () => this.i18n.t(`practice.editor.${asksOther ? 'asks-other' : 'which'}`);
    return {
      ...edited,
      siblings: [...new Set([...kinds.slice(1), ...edited.siblings])],
      sheet: undefined,
      problem,
      isOpen: true,
    };
  }

  /** @param {Shown} edited */
  show({sheet, prompt, findings, problem = '', at = '', isDoubt = false, isOpen = false, siblings = []}) {
    // The reasons for a doubt are listed with the confirmation.
    Object.assign(this, {findings, problem: isDoubt ? '' : problem, isOpen, siblings, isFilling: false});
    this.prompt = sheet?.question.prompt ?? prompt;
    this.sheet = (!this.awaitsCheck && !this.hidesBoard && sheet) || null;
    Object.assign(byId('own-answer'), {inert: !this.sheet, hidden: !this.sheet});
    if (this.sheet) {
      this.view.show(this.sheet.question);
      this.view.revealKey(this.sheet.key);
    }
    byId('own-status').removeAttribute('aria-busy');
    this.editor.mark(at);
    this.draw();
  }

  /** The kind that the text seems to be, if that is not the chosen one. */
  get suggested() {
    const names = (this.edited === 'text' && this.recognised?.kinds) || [];
    return names.includes(this.kind.name) ? undefined : this.kinds.find(({name}) => name === names[0]);
  }

  /** No answer stands without the question that it answers. */
  get asked() {
    return this.view.say(this.sheet?.question.prompt);
  }

  /** Whether the outcome is that of the board, rather than of the text. */
  get isOfBoard() {
    return this.guess ? this.guess.isConfirmed : this.edited !== 'text';
  }

  get awaitsCheck() {
    return Boolean(this.guess) && !this.isOpen && !this.isOfBoard && !this.hidesBoard;
  }

  get hidesBoard() {
    return Boolean(this.guess?.isWithheld) && !this.isOfBoard;
  }

  get statusText() {
    if (this.hidesBoard)
      return this.i18n.t(`practice.editor.${this.recognised?.kinds.length || this.isChosen ? 'differs' : 'no-kind'}`);
    const check = `practice.editor.check${this.guess?.isTranscript ? '.reply' : ''}`;
    return this.awaitsCheck ? this.i18n.t(check) : this.problemText;
  }

  get partText() {
    const {part, parts} = this;
    return parts.length ? this.i18n.t('practice.editor.part', {number: part + 1, of: parts.length}) : '';
  }

  get problemText() {
    const {problem} = this;
    if (typeof problem === 'function') return problem();
    return typeof problem === 'string' ? problem : this.view.say(problem);
  }

  /** Opens the empty board in place of a withheld one. It is answered from its first change on. @param {Guess} guess */
  enter(guess) {
    guess.isConfirmed = true;
    this.show({problem: () => this.i18n.t('practice.editor.entering')});
    byId('own-board-title').focus({preventScroll: true});
    showText();
  }

  /** @param {Guess} guess */
  async accept(guess) {
    guess.isConfirmed = true;
    const solved = this.solve({draft: this.editor.draft}, false);
    byId('own-outcome').focus({preventScroll: true}); // only now, since it has moved to the solution
    await solved;
    bringIntoView(byId('own-outcome'));
  }

  /** It stands under the board, so that nobody confirms a board without having passed it. */
  confirmation() {
    const {guess, problemText} = this;
    if (!guess || !this.awaitsCheck) return nothing;
    const [draw, accept] = [() => this.draw(), () => this.accept(guess)];
    return html`${this.steps()}<p><b>${this.view.say(this.prompt ?? this.kind.title)}</b></p>
      ${problemText ? html`<p class="pr-error">${problemText}</p>` : nothing}${guess.confirmation(draw, accept, !problemText)}`;
  }

  /** Goes through the questions of a reply. */
  steps() {
    const {part, parts} = this;
    const to = (/** @type {number} */ next, /** @type {string} */ key) => {
      const go = () => {
        Object.assign(this, {part: next, edited: 'text', isChosen: false, isPasted: true});
        this.solve(this.source, true);
      };
      return parts[next] ? button(this.i18n.t(`practice.editor.part.${key}`), go) : nothing;
    };
    return parts.length
      ? html`<p class="pr-parts">${this.partText} ${to(part - 1, 'previous')}${to(part + 1, 'next')}</p>`
      : nothing;
  }

  /** @param {Kind} kind */
  switchTo(kind) {
    this.select.value = kind.name;
    byId('own-outcome').focus({preventScroll: true});
    this.changeKind();
  }

  showSolution() {
    const verdict = this.view.find('.pq-verdict');
    verdict?.focus({preventScroll: true});
    verdict?.scrollIntoView({block: 'start'});
  }

  /** The ways on: an assistant, the solution, another kind, the search, and other questions about the board. */
  offers() {
    const {t} = this.i18n;
    const {suggested, sheet, guess} = this;
    const q = searchedFor(this.guess?.isTranscript || (this.isOfBoard && !this.guess) ? '' : this.input.value);
    const keep = () => history.replaceState(history.state, '', BASE + this.address); // for the way back
    const searches = HAS_SEARCH && q && (!sheet || this.recognised?.explains);
    const isUnread = q && !sheet && !(this.isOpen && !this.guess);
    if (isUnread) this.assistant.prepare();
    byId('own-assistant').hidden = Boolean(isUnread);
    const others = [...(this.isOpen ? [this.kind.name] : []), ...this.siblings].map(name => this.named(name));
    const questions = others.map(it => button(this.view.say(it.title), () => this.switchTo(it)));
    return [
      isUnread ? this.assistant.template('offers') : nothing,
      guess && this.hidesBoard ? button(t('practice.editor.enter'), () => this.enter(guess)) : nothing,
      this.isOpen ? questions : nothing,
      sheet ? button(t('practice.editor.why'), () => this.showSolution()) : nothing,
      suggested && !this.siblings.includes(suggested.name)
        ? button(t('practice.editor.switch', {kind: this.view.say(suggested.called)}), () => this.switchTo(suggested))
        : nothing,
      searches
        ? html`<a class="button small" href="${BASE}/search?${new URLSearchParams({q})}" @click=${keep}>${t('practice.editor.search')}</a>`
        : nothing,
      sheet && others.length ? html`<small>${t('practice.editor.siblings')}</small>${questions}` : nothing,
      this.awaitsCheck ? nothing : [this.steps(), this.guess?.omissions()],
    ];
  }

  /** The outcome stands under the text, or else heads the solution of the board. The board stays where it is in the window. */
  placeOutcome() {
    const [outcome, board, choice, answer] = ['own-outcome', 'own-board', 'own-choice', 'own-answer'].map(id =>
      byId(id),
    );
    if (!this.isOfBoard) {
      if (outcome.nextElementSibling !== choice) choice.before(outcome);
    } else if (outcome.nextElementSibling !== answer) {
      const {top} = board.getBoundingClientRect();
      answer.before(outcome);
      scrollBy({top: board.getBoundingClientRect().top - top, behavior: 'instant'});
    }
  }

  drawKinds() {
    const lang = this.i18n.lang();
    const option = (/** @type {Kind} */ it) => html`<option value=${it.name}>${it.called[lang]}</option>`;
    const group = (/** @type {string} */ topic) =>
      html`<optgroup label=${this.i18n.t(`practice.topic.${topic}`)}>${this.kinds.filter(it => it.topic === topic).map(option)}</optgroup>`;
    render([...new Set(this.kinds.map(it => it.topic))].map(group), this.select);
  }

  draw() {
    const {t} = this.i18n;
    const {sheet, isFilling} = this;
    this.placeOutcome();
    byId('own-syntax').textContent = this.kind.syntax[this.i18n.lang()];
    render(this.assistant.template('syntax'), byId('own-assistant'));
    byId('own-read').textContent = isFilling ? '' : this.asked;
    Object.assign(byId('own-new'), {hidden: !this.input.value, textContent: t('practice.editor.new')});
    const outcome = sheet ? resultsOf(sheet, this.findings, this.view) : this.statusText;
    render(isFilling ? t('practice.editor.solving') : outcome, byId('own-status'));
    byId('own-status').classList.toggle('pr-error', !sheet && !isFilling && this.isOfBoard && this.edited !== 'text');
    for (const id of ['own-board-head', 'own-board']) byId(id).hidden = this.hidesBoard;
    byId('own-board').ariaBusy = isFilling ? 'true' : null;
    render(isFilling ? nothing : this.offers(), byId('own-doubt'));
    render(isFilling ? nothing : this.confirmation(), byId('own-confirm'));
  }
}
