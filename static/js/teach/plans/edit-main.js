/** `/plan#KEY`: the editor. It is the filmstrip, with fields for the chosen part, and saves a moment after each change. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {postJson, sentenceOf} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {linkIn} from '../../core/experiment-link.js';
import {inTab} from '../../core/keeping.js';
import {Unreadable} from '../../core/unreadable.js';
import {pressButtonsOnce} from '../../learn/lesson/double-press.js';
import {byId, mountPage} from '../../pages/page.js';
import {focusOn, keepingFocus} from '../focus.js';
import {filmstrip, focusCard, totalOf} from '../storyboard/filmstrip.js';
import {Handout, removeHandout} from '../storyboard/handout.js';
import {Pictures} from '../storyboard/pictures.js';
import {PartPane} from '../storyboard/screens.js';
import {takeLinkFor} from './adding.js';
import {Boards} from './boards.js';
import {PlanDraft} from './draft.js';
import {Dragging} from './dragging.js';
import {takeLink} from './experiment.js';
import {clamp, numberField, setField} from './fields.js';
import {MAX_PART_MINUTES} from './history.js';
import {checkImageFiles, inDeckOrder, uploadImage} from './images.js';
import {notices} from './notices.js';
import {PartForm, fresh} from './part.js';
import {PartSearch} from './search.js';
import {PlanSettings} from './settings.js';
import {load, loadClasses, openClassWithPlan, remember} from './storage.js';
import {UndoControls} from './undo.js';

/** @import {Card} from '../class/wire.js' */
/** @import {Direction, Step} from './history.js' */

const TYPING_PAUSE_MS = 500;
const RETRY_MS = 5000;
/** As in app/teach/classes/plan.py. */
const MAX_PARTS = 200;

export class Editor {
  root = byId('plan');
  isEditable = true;
  /** @type {PlanDraft|null} */ draft = null;
  /** What stands beside the cards. @type {'part'|'add'|'more'} */ pane = 'part';
  /** The chosen part, and its index when it was chosen, which counts if another window removes it. */
  choice = {part: /** @type {unknown} */ (null), index: 0};
  /** Why the last save has failed. @type {{code?: string}|null} */ saveError = null;
  /** Why the last other request has failed. */ problem = '';
  /** Why no class can follow the saved plan yet, and in which part. */ lack = {lacks: '', lacking: null};
  /** How far the images of a deck are. @type {{done: number, of: number}|null} */ upload = null;
  timer = 0;

  /** @param {import('../../types.js').I18n} i18n @param {string} key */
  constructor(i18n, key) {
    const draw = () => this.draw();
    const [lessons, scenarios] = ['lessons', 'scenarios'].map(name => JSON.parse(this.root.dataset[name] ?? '[]'));
    this.i18n = i18n;
    this.key = key;
    this.boards = new Boards(draw);
    this.pictures = new Pictures(i18n, draw);
    this.dragging = new Dragging(this.root, this);
    this.partPane = new PartPane(this, this.pictures);
    this.form = new PartForm(this, [...lessons], scenarios);
    this.search = new PartSearch(this, lessons);
    this.settings = new PlanSettings(this);
    this.undoControls = new UndoControls(this);
    pressButtonsOnce(this.root);
    this.handout = new Handout(i18n, draw, () => this.boardToPrint());
    this.runAndReport(() => this.open());
    // Leaving the tab stores its changes, and coming back fetches those of other tabs.
    document.addEventListener('visibilitychange', () => (this.draft?.isUnsaved || !document.hidden) && this.save());
    addEventListener('paste', e => this.onPaste(e));
    addEventListener('beforeunload', e => (this.draft?.isUnsaved || this.upload) && e.preventDefault());
    addEventListener('hashchange', () => location.hash !== '#content' && location.reload());
    new MutationObserver(draw).observe(document.documentElement, {attributeFilter: ['data-theme']});
  }

  get plan() {
    return this.draft?.plan;
  }

  /** @returns {any[]} */
  get parts() {
    return this.plan?.parts ?? [];
  }

  get entries() {
    return this.parts.map(part => {
      const entry = this.boards.entryOf(part);
      return part === this.lack.lacking ? {lacks: this.lack.lacks, ...entry} : entry;
    });
  }

  get chosen() {
    const index = this.parts.indexOf(this.choice.part);
    return index < 0 ? Math.min(this.choice.index, this.parts.length - 1) : index;
  }

  /** A new part comes after the chosen one. */
  get nextPlace() {
    return this.chosen + 1;
  }

  // -- loading and saving ------------------------------------------------------------------------------------

  /** @param {() => Promise<any>} work */
  async runAndReport(work) {
    this.problem = '';
    try {
      await work();
    } catch (error) {
      this.problem = sentenceOf(error, this.i18n);
    }
    this.draw();
  }

  async open() {
    this.draft = new PlanDraft(this.key, await load(this.key));
    remember(this.key, this.plan.title);
    const index = Number(inTab.read(`quorumscope.chosen-part.${this.key}`));
    this.choice = {part: this.parts[index], index};
    if (this.draft.isUnsaved) this.saveSoon();
    const link = takeLinkFor(this.key);
    if (link) await this.addExperiment(link, this.parts.length);
    if (!this.parts.length) this.runAndReport(() => this.search.open());
    this.draw();
    this.reveal();
    [this.settings.classes] = await Promise.all([loadClasses(this.key), this.loadScreens()]);
  }

  loadScreens() {
    return Promise.all([this.boards.update([...this.parts]), this.form.loadLessonsOf(this.parts)]);
  }

  /** Every edit ends here, and so becomes a step of the history. @param {object} [group] edits of one group make one step */
  onChange(group = this.undoControls.group) {
    const step = this.draft?.history.record(group);
    this.saveSoon();
    return step;
  }

  /** Undoes or redoes a step, and shows what has changed. @param {Direction} direction */
  travel(direction) {
    const shown = this.plan?.title[this.i18n.lang()];
    const wasOnCard = document.activeElement?.matches('.fs-card, .fs-add');
    const changed = this.draft?.history.travel(direction);
    if (!changed) return this.draw();
    this.saveSoon();
    if (changed.index >= 0) this.choose(Math.max(0, Math.min(changed.index, this.parts.length - 1)));
    else if (shown === this.plan.title[this.i18n.lang()]) this.showPane('more');
    if (wasOnCard) focusCard(this, this.chosen);
    const place = changed.index < 0 ? 'plan' : 'part';
    announce(this.i18n.t(`plan.${direction}.${place}`, {number: changed.index + 1}));
  }

  saveSoon() {
    removeHandout();
    this.draft?.keep();
    this.saveAfter(TYPING_PAUSE_MS);
    this.draw();
  }

  /** @param {number} ms */
  saveAfter(ms) {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.save(), ms);
  }

  /** A listener for a field that changes the plan. @param {(value: string) => unknown} take */
  edits(take) {
    return (/** @type {any} */ e) => {
      take(e.target.value);
      this.onChange();
    };
  }

  /** @param {'mine'|'theirs'} [prefer] who wins a conflict @returns {Promise<boolean>} whether it is saved */
  async save(prefer) {
    if (!this.draft) return false;
    clearTimeout(this.timer);
    try {
      this.lack = await this.draft.save(prefer);
      this.saveError = null;
      remember(this.key, this.plan.title);
    } catch (/** @type {any} */ error) {
      this.saveError = error;
      if (error.code !== 'plan-conflict') this.saveAfter(RETRY_MS);
    }
    this.draw();
    this.loadScreens().catch(() => {}); // the next save asks again
    return !this.saveError;
  }

  async teach() {
    if (!(await this.save())) return;
    if (this.lack.lacking) this.choose(this.parts.indexOf(this.lack.lacking));
    await this.runAndReport(() => openClassWithPlan(this.plan, this.key));
  }

  async boardToPrint() {
    let board = null;
    await this.runAndReport(async () => (board = await postJson('/api/plans/storyboard', {plan: this.plan})));
    return board;
  }

  // -- parts -------------------------------------------------------------------------------------------------

  /** @param {number} index */
  choose(index) {
    this.choice = {part: this.parts[index], index};
    inTab.write(`quorumscope.chosen-part.${this.key}`, String(index));
    this.showPane('part');
    this.reveal();
  }

  reveal() {
    this.root.querySelector('.fs-card[aria-selected="true"]')?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  }

  /** @param {Editor['pane']} pane @param {string} [selector] of what gets the focus */
  showPane(pane, selector) {
    this.pane = pane;
    this.draw();
    if (selector) focusOn(this.root.querySelector(selector));
  }

  /** @param {any} part @param {number} [index] */
  add(part, index = this.nextPlace) {
    return this.runAndReport(async () => {
      this.checkRoomFor(1);
      this.parts.splice(index, 0, part);
      const step = this.onChange();
      this.choose(index);
      focusOn(this.root.querySelector('.pl-fields :is(textarea, [type="text"])') ?? byId('fs-chosen'));
      if (part.kind === 'lesson') this.addMinutes(step, part, (await this.boards.estimate(part)) - part.minutes);
      await this.loadScreens();
    });
  }

  /** @param {number} count */
  checkRoomFor(count) {
    if (this.parts.length + count > MAX_PARTS) throw new Unreadable('plan-parts', {limit: MAX_PARTS});
  }

  /** @param {number} from @param {number} to */
  move(from, to) {
    if (from === to || !this.parts[to]) return;
    this.parts.splice(to, 0, ...this.parts.splice(from, 1));
    this.onChange();
    this.choose(to);
    announce(this.i18n.t('plan.moved', {number: from + 1, to: to + 1}));
  }

  /** @param {number} index */
  remove(index) {
    this.parts.splice(index, 1);
    this.onChange();
    this.choose(Math.max(0, Math.min(index, this.parts.length - 1)));
    focusCard(this, this.chosen);
    announce(this.i18n.t('plan.removed', {number: index + 1}));
  }

  /** Changes which screens a lesson has, and its minutes by as much as their estimate changes. So a teacher's own margin stays.
   * @param {any} part @param {() => void} change */
  changeSteps(part, change) {
    const before = this.boards.estimate(part);
    change();
    const step = this.onChange();
    return this.runAndReport(async () => {
      const [old, now] = await Promise.all([before, this.boards.estimate(part), this.boards.update([part])]);
      this.addMinutes(step, part, now - old);
    });
  }

  /** The estimate comes from the server, after the step that it belongs to.
   * @param {Step|undefined} step @param {any} part @param {number} minutes */
  addMinutes(step, part, minutes) {
    this.draft?.history.amend(step, () => (part.minutes = clamp(part.minutes + minutes, 1, MAX_PART_MINUTES)));
    this.saveSoon();
  }

  /** @param {number} index @param {string} name */
  isHidden(index, name) {
    const {hidden, hide} = this.parts[index];
    return Boolean(name ? hide?.includes(name) : hidden);
  }

  /** @param {number} index @param {string} name @param {boolean} hidden */
  setHidden(index, name, hidden) {
    const part = this.parts[index];
    const others = (part.hide ?? []).filter((/** @type {string} */ it) => it !== name);
    if (name) this.changeSteps(part, () => (part.hide = hidden ? [...others, name] : others));
    else {
      part.hidden = hidden;
      this.onChange();
    }
  }

  /** @param {number} index @param {Card} card @returns {string} */
  noteOf(index, {name}) {
    return this.parts[index].notes?.[name] ?? '';
  }

  /** @param {number} index @param {Card} card @param {string} text */
  setNote(index, {name}, text) {
    setField((this.parts[index].notes ??= {}), name, text);
    this.onChange();
  }

  /** @param {ClipboardEvent} e */
  onPaste(e) {
    const isInField = /** @type {Element} */ (e.target).closest?.('input:not(.pl-search), textarea, dialog');
    if (!isInField) this.addExperiment(e.clipboardData?.getData('text') ?? '');
  }

  /** The experiment whose link is in the text goes to a part that waits for one, or becomes a part.
   * @param {string} text @param {number} [index] */
  async addExperiment(text, index) {
    if (!linkIn(text) || !this.plan) return;
    const empty = this.parts.findLast(it => it.kind === 'experiment' && !it.moment);
    const part = empty ?? fresh('experiment');
    await takeLink(part, text);
    if (!empty) return this.add(part, index);
    this.form.languages.states.delete(part);
    this.onChange();
    this.choose(this.parts.indexOf(part));
  }

  /** Adds a slide for each image. If one fails, those before it stay. @param {File[]} files @param {number} index */
  async addFiles(files, index) {
    if (!this.plan || this.upload || !files.length) return;
    const upload = {done: 0, of: files.length};
    this.upload = upload;
    await this.runAndReport(async () => {
      checkImageFiles(files);
      this.checkRoomFor(files.length);
      this.draw();
      for (const file of inDeckOrder(files)) {
        const slide = {kind: 'slide', minutes: 1, image: await uploadImage(this.key, file)};
        this.parts.splice(index + upload.done++, 0, slide);
        this.onChange(upload);
      }
    });
    this.upload = null;
    await this.save();
    if (!upload.done || this.problem) return;
    announce(this.i18n.t('plan.deck.done', {count: upload.done}));
    this.askForDescription(this.parts[index]);
  }

  /** @param {object} part a slide with an image */
  askForDescription(part) {
    this.choose(this.parts.indexOf(part));
    focusOn(this.root.querySelector('.pl-description textarea'));
  }

  // -- drawing -----------------------------------------------------------------------------------------------

  draw() {
    keepingFocus(this.root, () => render(this.template(), this.root));
  }

  template() {
    const {t} = this.i18n;
    if (!this.plan)
      return html`<div class="pl-closed"><p class="h-problem" data-announce>${this.problem}</p><p><a href="${BASE}/plans">${t('pages.nav.plans')}</a></p></div>`;
    const addLast = () => {
      this.choose(Math.max(0, this.parts.length - 1));
      this.runAndReport(() => this.search.open());
    };
    const last = html`<button type="button" class="fs-add" aria-label=${t('plan.add.last')} @click=${addLast}>＋</button>`;
    return html`<div class="fs">${this.bar()}<div class="fs-cards">${filmstrip(this, this.pictures, last)}${notices(this)}</div>${this.side()}</div>`;
  }

  bar() {
    const {t} = this.i18n;
    const isSaved = !this.draft?.isUnsaved && !this.upload;
    const state = isSaved ? 'plan.saved' : this.saveError ? 'plan.unsaved' : 'plan.saving';
    const more = () => this.showPane(this.pane === 'more' ? 'part' : 'more', '.fs-pane h2');
    const {length: taught} = this.settings.classes;
    return html`<header class="fs-bar">${this.settings.titleField(this.i18n.lang(), t('plan.name'))}
      <p class="fs-total">${totalOf(this)} · <span class="pl-state" data-state=${state} data-announce=${isSaved ? 'event' : 'off'}>${t(state)}</span></p>${this.undoControls.template()}
      <div class="fs-tools"><button type="button" class="button" @click=${() => this.runAndReport(() => this.search.open())}><span aria-hidden="true">＋</span>${t('plan.add')}</button>
        <span class="pl-handout">${this.handout.template()}</span>
        <button type="button" class="button" aria-expanded=${String(this.pane === 'more')} @click=${more}>${t(taught ? 'plan.more.taught' : 'plan.more')}</button>
        <button type="button" class="button primary" ?disabled=${!this.parts.length} @click=${() => this.teach()}>${t('plans.teach')}</button></div></header>`;
  }

  side() {
    const {t} = this.i18n;
    if (this.pane === 'part') return this.partPane.template(this.parts.length ? this.partFields() : {});
    const close = () => {
      this.showPane('part');
      focusCard(this, this.chosen);
    };
    const {question} = this.search;
    const adding = question
      ? t('plan.scenario.choose')
      : t(this.parts.length ? 'plan.add.after' : 'plan.add', {number: this.nextPlace});
    return html`<section class="fs-pane" aria-labelledby="fs-other" @keydown=${(/** @type {KeyboardEvent} */ e) => e.key === 'Escape' && !e.isComposing && close()}>
      <header><h2 id="fs-other">${this.pane === 'add' ? adding : t('plan.headline')}</h2><button type="button" class="round" aria-label=${t('storyboard.close')} @click=${close}>×</button></header>
      <div class="fs-body">${this.pane === 'add' ? this.search.template() : this.settings.template()}</div></section>`;
  }

  partFields() {
    const {t} = this.i18n;
    const {chosen} = this;
    const {part, lacks} = this.entries[chosen];
    const number = {number: chosen + 1};
    const setMinutes = (/** @type {number} */ minutes) => {
      part.minutes = minutes;
      this.onChange();
    };
    const arrow = (/** @type {string} */ sign, /** @type {string} */ key, /** @type {number} */ to) =>
      html`<button type="button" class="button" aria-label=${t(key, number)} title=${t(key, number)} data-repeats aria-disabled=${this.parts[to] ? nothing : 'true'} @click=${() => this.move(chosen, to)}>${sign}</button>`;
    return {
      length: html`<label class="pl-minutes">${numberField(t('plan.minutes', number), part.minutes, [1, MAX_PART_MINUTES], setMinutes)} ${t('plan.min')}</label>`,
      fields: html`<div class="pl-fields">${this.form.template(part)}${lacks ? html`<p class="pl-notice pl-lacks">${t('plan.lacks', {what: lacks})}</p>` : nothing}</div>`,
      tools: html`<button type="button" class="quiet" aria-label=${t('plan.remove', number)} @click=${() => this.remove(chosen)}>${t('plan.remove.short')}</button>
        <span class="pl-moves">${arrow('←', 'plan.earlier', chosen - 1)}${arrow('→', 'plan.later', chosen + 1)}</span>`,
    };
  }
}

mountPage(({i18n}) => {
  const editor = new Editor(i18n, location.hash.slice(1));
  i18n.subscribe(() => editor.draw());
});
