/** `/plan#KEY`: a plan is changed here, and kept as it stands a moment after the last change. */

import {saveFile} from '../../core/savefile.js';
import {html, nothing, render, svg} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {BASE, addressForOthers} from '../../core/base.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {linkIn} from '../../core/experiment-link.js';
import {knownLessons, load as loadLesson} from '../../learn/lesson/own.js';
import {sentenceOf} from '../../core/api.js';
import {byId, mountPage} from '../../pages/page.js';
import {Unreadable} from '../../core/unreadable.js';
import {announce} from '../../core/announcer.js';
import {lacksDescription} from '../description.js';
import {focusOn, keepingFocus} from '../focus.js';
import {takeLinkFor} from './adding.js';
import {PlanDraft} from './draft.js';
import {Dragging} from './dragging.js';
import {takeLink} from './experiment.js';
import {checkImageFiles, inDeckOrder, uploadImage, withImages} from './images.js';
import {
  addressOf,
  change,
  forget,
  storePlan,
  load,
  loadClasses,
  loadEstimate,
  loadPreviews,
  needsTeacher,
  remember,
  openClassWithPlan,
} from './storage.js';
import {taughtClasses} from './taught.js';
import {fresh, PartForm} from './part.js';

const PATIENCE = 700; // milliseconds without a change
const MAX_PARTS = 200; // as in app/teach/classes/plan.py
const KINDS = [
  'slide',
  'lesson',
  'experiment',
  'question',
  'practice',
  'explore',
  'scenario',
  'break',
  'voices',
  'build',
];
const LANGS = /** @type {const} */ (['en', 'zh']);

/** @param {{hidden?: boolean, minutes: number}} part */
const shownMinutes = ({hidden, minutes}) => (hidden ? 0 : minutes || 0);

class Editor {
  /** @param {import('../../types.js').Ctx['i18n']} i18n @param {string} key */
  constructor(i18n, key) {
    this.i18n = i18n;
    this.key = key;
    this.root = byId('plan');
    /** @type {PlanDraft|null} */ this.draft = null;
    this.isUnsaved = false;
    /** Whether the teacher has to choose between a change here and one in another window. */
    this.hasConflict = false;
    this.problem = '';
    /** Where the problem is said: at a part, at 'deck', or at the top. @type {any} */ this.problemAt = null;
    /** How far the images of a deck are. @type {{done: number, of: number}|null} */ this.upload = null;
    /** @type {Map<string, any[]>} */ this.previews = new Map();
    /** Those that were opened from this plan. @type {any[]} */ this.classes = [];
    this.dragging = new Dragging(this.root, this);
    this.saved = '';
    /** Why no class can follow it yet. */
    this.lacks = '';
    /** The part that it is about. @type {any} */ this.lacking = null;
    this.sure = false;
    this.timer = 0;
    this.form = new PartForm(
      this,
      [...JSON.parse(this.root.dataset.lessons ?? '[]'), ...knownLessons()],
      JSON.parse(this.root.dataset.scenarios ?? '[]'),
    );
    this.open();
    // Leaving the tab stores its changes, and coming back fetches those of other tabs.
    document.addEventListener('visibilitychange', () => (this.isUnsaved || !document.hidden) && this.save());
    addEventListener('paste', e => this.onPaste(e));
    addEventListener('beforeunload', e => this.isUnsaved && e.preventDefault());
  }

  get plan() {
    return this.draft?.plan;
  }

  /** @param {() => Promise<any>} work @param {any} [place] where a problem is said @returns {Promise<boolean>} */
  async runAndReport(work, place = null) {
    if (place || !this.problemAt) this.problem = '';
    try {
      await work();
      return true;
    } catch (error) {
      this.problem = error instanceof Unreadable ? error.textIn(this.i18n) : sentenceOf(error, this.i18n);
      this.problemAt = place;
      return false;
    } finally {
      this.draw();
    }
  }

  /** @param {any} place */
  problemHere(place) {
    return html`<p class="h-problem" data-announce>${place === this.problemAt ? this.problem : ''}</p>`;
  }

  async loadPreviews() {
    const texts = this.plan.parts.flatMap((/** @type {any} */ part) =>
      part.kind === 'slide' ? Object.values(part.text ?? {}) : [],
    );
    if (texts.some((/** @type {string} */ text) => !this.previews.has(text)))
      this.previews = new Map(Object.entries(await loadPreviews(this.key)));
  }

  open() {
    return this.runAndReport(async () => {
      this.draft = new PlanDraft(this.key, await load(this.key));
      const isRestored = this.draft.isUnsaved;
      remember(this.key, this.plan.title);
      await this.offerLessons();
      [this.classes] = await Promise.all([loadClasses(this.key), this.loadPreviews()]);
      if (isRestored) this.onChange();
      await this.addExperiment(takeLinkFor(this.key));
    });
  }

  offerLessons() {
    return Promise.all(this.plan.parts.map((/** @type {any} */ part) => this.offer(part.lesson)));
  }

  /** A lesson that a visitor has brought is in no list, but may be in the plan. @param {string|undefined} name */
  async offer(name) {
    const {lessons} = this.form;
    if (name && !lessons.some(it => it.name === name))
      lessons.push(await loadLesson(name).catch(() => ({name, title: {en: name}, steps: []})));
  }

  onChange() {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => this.save(), PATIENCE);
    this.isUnsaved = true;
    this.draft?.keep();
    this.saved = '';
    this.draw();
  }

  /** A listener for a field that changes the plan. @param {(value: string) => unknown} take */
  edits(take) {
    return (/** @type {any} */ e) => {
      take(e.target.value);
      this.onChange();
    };
  }

  /** @param {'mine'|'theirs'} [prefer] who wins a conflict */
  async save(prefer) {
    const {draft} = this;
    if (!draft) return false;
    clearTimeout(this.timer);
    this.timer = 0;
    const kept = await this.runAndReport(async () => {
      const saved = await draft.save(prefer).catch(error => {
        this.hasConflict = error.code === 'plan-conflict';
        throw error;
      });
      Object.assign(this, saved, {hasConflict: false, isUnsaved: Boolean(this.timer)});
      await Promise.all([this.offerLessons(), this.loadPreviews()]);
    });
    if (kept) remember(this.key, this.plan.title);
    this.saved = kept && !this.timer ? 'plan.saved' : '';
    this.draw();
    return kept;
  }

  /** @param {ClipboardEvent} e */
  onPaste(e) {
    const isInField = /** @type {Element} */ (e.target).closest?.('input, textarea, dialog');
    if (!isInField) this.addExperiment(e.clipboardData?.getData('text') ?? '');
  }

  /** The experiment whose link is in the text goes to a part that waits for one, or becomes a part. @param {string} text */
  async addExperiment(text) {
    if (!linkIn(text) || !this.plan) return;
    const empty = this.plan.parts.findLast((/** @type {any} */ it) => it.kind === 'experiment' && !it.moment);
    if (!empty && this.plan.parts.length >= MAX_PARTS) return;
    const part = empty ?? fresh('experiment');
    await takeLink(part, text);
    if (empty) this.onChange();
    else this.add(part);
  }

  /** @param {object} part */
  add(part) {
    this.plan.parts.push(part);
    this.onChange();
    const card = this.cardOf(this.plan.parts.at(-1));
    focusOn(card?.querySelector('h2'), {preventScroll: true});
    card?.scrollIntoView({block: 'center'});
  }

  /** @param {object} part @returns {Element|undefined} */
  cardOf(part) {
    return this.root.querySelectorAll('.pl-part')[this.plan.parts.indexOf(part)];
  }

  /** @param {object} part a slide with an image */
  askForDescription(part) {
    focusOn(this.cardOf(part)?.querySelector('.pl-description textarea'));
  }

  /** How many images have no description, and the way to the first of them. */
  undescribed() {
    const {t} = this.i18n;
    const slides = this.plan.parts.filter(lacksDescription);
    if (!slides.length) return nothing;
    return html`<p class="pl-undescribed">${t('plan.undescribed', {count: slides.length})}
      <button type="button" class="button small" @click=${() => this.askForDescription(slides[0])}>${t('plan.describe')}</button></p>`;
  }

  /** Adds a slide for each image. If one fails, those before it stay. @param {File[]} files @param {number} at */
  async addFiles(files, at) {
    if (!this.plan || this.upload || !files.length) return;
    const upload = {done: 0, of: files.length};
    this.upload = upload;
    await this.runAndReport(async () => {
      checkImageFiles(files);
      if (this.plan.parts.length + files.length > MAX_PARTS) throw new Unreadable('plan-parts', {limit: MAX_PARTS});
      for (const file of inDeckOrder(files)) {
        this.draw();
        const slide = {kind: 'slide', minutes: 1, image: await uploadImage(this.key, file)};
        this.plan.parts.splice(at + upload.done++, 0, slide);
      }
    }, 'deck');
    this.upload = null;
    await this.save();
    if (!upload.done || this.problem) return;
    announce(this.i18n.t('plan.deck.done', {count: upload.done}));
    this.askForDescription(this.plan.parts[at]);
  }

  /** @param {number} from @param {number} to */
  move(from, to) {
    const [part] = this.plan.parts.splice(from, 1);
    if (to >= 0) this.plan.parts.splice(to, 0, part);
    this.onChange();
    announce(this.i18n.t(to < 0 ? 'plan.removed' : 'plan.moved', {number: from + 1, to: to + 1}));
    if (to < 0)
      focusOn(
        this.cardOf(this.plan.parts[from] ?? this.plan.parts.at(-1))?.querySelector('h2') ??
          this.root.querySelector('.pl-add button'),
      );
  }

  async showStoryboard() {
    const {openStoryboard, planSource} = await import('../storyboard/storyboard.js');
    const store = async (/** @type {object} */ plan, /** @type {object} */ base) => {
      const changed = await change(this.key, plan, base);
      this.draft = new PlanDraft(this.key, structuredClone(changed.plan ?? plan));
      this.draw();
      return changed;
    };
    await openStoryboard(this.i18n, planSource(structuredClone(this.plan), 'plan', store));
  }

  /** Gives a lesson the minutes that its screens take, unless it has been changed meanwhile. @param {any} part */
  async estimateMinutes(part) {
    const asked = JSON.stringify(part);
    const minutes = await loadEstimate(part).catch(() => 0); // saving says what is wrong
    if (!minutes || asked !== JSON.stringify(part)) return;
    part.minutes = minutes;
    this.onChange();
  }

  async download() {
    const name = (this.plan.title.en || this.plan.title.zh || 'plan').replace(/[^\p{L}\p{N}]+/gu, '-');
    const text = `${JSON.stringify(await withImages(this.plan), null, 2)}\n`;
    saveFile(new Blob([text], {type: 'application/json'}), `${name}.json`);
  }

  get link() {
    return addressForOthers(addressOf(this.key));
  }

  privateLink() {
    const {t} = this.i18n;
    if (needsTeacher(this.key)) return html`<p class="pl-said">${t('plan.link.teacher')}</p>`;
    return html`<div class="pl-link"><label class="h-field">${t('plan.link')}<input type="text" readonly .value=${this.link} @focus=${(/** @type {any} */ e) => e.target.select()}></label>
      <button type="button" class="button" @click=${() => this.copyLink()}>${t('class.link.copy')}</button></div>`;
  }

  async copyLink() {
    this.saved = (await copy(this.link, this.root.querySelector('.pl-link input')))
      ? 'plan.link.copied'
      : 'panels.copy.press';
    this.draw();
  }

  draw() {
    keepingFocus(this.root, () => render(this.template(), this.root));
  }

  template() {
    const {t} = this.i18n;
    const problem = this.hasConflict ? this.conflict() : this.problemHere(null);
    if (!this.plan) return html`${problem}<p><a href=${`${BASE}/plans`}>${t('pages.nav.plans')}</a></p>`;
    const {parts, title} = this.plan;
    return html`<section class="card pl-mine">
        <div class="pl-title">${LANGS.map(
          lang =>
            html`<label class="h-field">${t(`plan.title.${lang}`)}<input type="text" maxlength="100" .value=${live(title[lang] ?? '')} @input=${this.edits(value => (title[lang] = value))}></label>`,
        )}</div>
        ${this.strip()}
        <div class="pl-tools"><button type="button" class="button primary" ?disabled=${!parts.length} @click=${async () => (await this.save()) && this.runAndReport(() => openClassWithPlan(this.plan, this.key))}>${t('plans.teach')}</button>
          <button type="button" class="button" ?disabled=${!parts.length} @click=${async () => (await this.save()) && this.runAndReport(() => this.showStoryboard())}>${t('class.storyboard')}</button>
          <button type="button" class="button" @click=${() => this.runAndReport(() => this.download())}>${t('plan.file')}</button>
          <button type="button" class="button" @click=${() => this.copyPlan()}>${t('plan.copy')}</button>
          ${this.remove()}</div>
        ${this.privateLink()}
        <p class="pl-said" data-announce=${this.saved === 'plan.saved' ? 'event' : 'result'}>${this.saved ? t(this.saved, {keys: COPY_KEYS}) : this.problem && !this.problemAt ? t('plan.unsaved') : nothing}
          ${this.saved && this.lacks ? t('plan.lacks', {what: this.lacks}) : nothing}</p>${problem}${this.undescribed()}
      </section>
      ${taughtClasses(this.classes, this.i18n)}
      <ol class="pl-parts ${this.dragging.slot === parts.length ? 'drop-after' : ''}" role="list">${repeat(
        parts,
        part => part,
        (part, n) => this.part(part, n),
      )}</ol>
      ${this.deck()}
      <div class="pl-add" role="group" aria-label=${t('plan.add')}><b>${t('plan.add')}</b>${KINDS.map(kind => html`<button type="button" class="button" ?disabled=${parts.length >= MAX_PARTS} @click=${() => this.add(fresh(kind))}>${t(`plan.kind.${kind}`)}</button>`)}</div>
      <label class="h-field pl-home">${t('plan.home')}<input type="number" min="0" max="90" .value=${live(String(this.plan.home ?? 7))} @input=${this.edits(value => (this.plan.home = Number(value)))}></label>`;
  }

  /** It stays in sight, because the teacher may be typing far down the page. All other changes of both windows are kept. */
  conflict() {
    const {t} = this.i18n;
    const choice = (/** @type {'mine'|'theirs'} */ side) =>
      html`<button type="button" class="button" @click=${() => this.save(side)}>${t(`plan.conflict.${side}`)}</button>`;
    return html`<div class="card pl-tools pl-conflict"><p data-announce>${t('errors.plan-conflict')}</p>${choice('mine')}${choice('theirs')}</div>`;
  }

  /** Where the images of a deck are picked, and what has come of them. */
  deck() {
    const {t} = this.i18n;
    const pick = (/** @type {any} */ e) => {
      this.addFiles([...e.target.files], this.plan.parts.length);
      e.target.value = '';
    };
    const isBusy = this.upload || (this.problem && this.problemAt === 'deck');
    return html`<div class="pl-deck ${isBusy ? 'busy' : ''}"><label class="button pl-file">${t('plan.deck')}<input type="file" accept="image/*" multiple ?disabled=${Boolean(this.upload)} @change=${pick}></label>
      <p class="pl-said">${this.upload ? t('plan.deck.progress', this.upload) : t('plan.deck.text')}</p>${this.problemHere('deck')}</div>`;
  }

  /** How the time is shared out. */
  strip() {
    const {parts} = this.plan;
    const sum = parts.reduce((/** @type {number} */ all, /** @type {any} */ part) => all + shownMinutes(part), 0);
    let x = 0;
    return html`<p class="pl-time"><svg viewBox="0 0 ${Math.max(1, sum)} 4" preserveAspectRatio="none" aria-hidden="true">${parts.map(
      (/** @type {any} */ part) => {
        const from = x;
        x += shownMinutes(part);
        return svg`<rect class=${`pl-${part.kind}`} x=${from} width=${shownMinutes(part)} height="4"/>`;
      },
    )}</svg><b>${this.i18n.t('class.plan.minutes', {minutes: sum})}</b></p>`;
  }

  /** @param {any} part @param {number} n */
  part(part, n) {
    const {t} = this.i18n;
    const {parts} = this.plan;
    const {length} = parts;
    const begins = parts
      .slice(0, n)
      .reduce((/** @type {number} */ sum, /** @type {any} */ it) => sum + shownMinutes(it), 0);
    const moveTo = (/** @type {any} */ e) =>
      this.move(n, Math.min(length, Math.max(1, Math.round(e.target.value) || n + 1)) - 1);
    const tool = (
      /** @type {string} */ sign,
      /** @type {string} */ key,
      /** @type {number} */ to,
      /** @type {boolean} */ off,
    ) =>
      html`<button type="button" class="quiet" aria-label=${t(key, {number: n + 1})} title=${t(key, {number: n + 1})} aria-disabled=${off ? 'true' : nothing} @click=${() => off || this.move(n, to)}>${sign}</button>`;
    return html`<li class="card pl-part pl-${part.kind} ${this.dragging.slot === n ? 'drop-before' : ''}"><div class="pl-when">
        <div class="pl-place"><span class="pl-handle" draggable="true" title=${t('plan.drag')} @dragstart=${(/** @type {DragEvent} */ e) => this.dragging.start(e, n)}><svg viewBox="0 0 12 18" aria-hidden="true"><path d="M3 3h.01M9 3h.01M3 9h.01M9 9h.01M3 15h.01M9 15h.01"/></svg></span>
          <input type="number" min="1" max=${length} .value=${live(String(n + 1))} aria-label=${t('plan.position', {number: n + 1})} title=${t('plan.position', {number: n + 1})} @change=${moveTo}></div><span>${t(part.hidden ? 'plan.hidden' : 'plan.begins', {minutes: begins})}</span>
        <label><input type="number" min="1" max="240" .value=${live(String(part.minutes))} @input=${this.edits(value => (part.minutes = Number(value)))} aria-label=${t('plan.minutes', {number: n + 1})}> ${t('plan.min')}</label></div>
      <div class="pl-what"><h2 aria-label="${n + 1}. ${t(`plan.kind.${part.kind}`)}">${t(`plan.kind.${part.kind}`)}</h2>${this.form.template(part)}${this.lacking === part ? html`<p class="pl-said">${t('plan.lacks', {what: this.lacks})}</p>` : nothing}${this.problemAt === part ? this.problemHere(part) : nothing}</div>
      <div class="pl-moves">${tool('↑', 'plan.up', n - 1, n === 0)}${tool('↓', 'plan.down', n + 1, n === length - 1)}${tool('✕', 'plan.remove', -1, false)}</div></li>`;
  }

  copyPlan() {
    return this.runAndReport(async () => {
      location.href = addressOf(await storePlan(this.plan));
      this.isUnsaved = false;
      this.draft?.discard();
      location.reload();
    });
  }

  remove() {
    const {t} = this.i18n;
    const ask = (/** @type {boolean} */ sure) => () => {
      this.sure = sure;
      this.draw();
    };
    if (!this.sure)
      return html`<button type="button" class="quiet" data-focus @click=${ask(true)}>${t('plan.delete')}</button>`;
    const away = () =>
      this.runAndReport(async () => {
        await forget(this.key);
        remember(this.key, null);
        this.isUnsaved = false;
        location.href = `${BASE}/plans`;
      });
    return html`<span><span tabindex="-1" data-focus>${t('plan.delete.sure')}</span> <button type="button" class="button" @click=${away}>${t('class.yes')}</button>
      <button type="button" class="quiet" @click=${ask(false)}>${t('class.cancel')}</button></span>`;
  }
}

mountPage(({i18n}) => {
  const editor = new Editor(i18n, location.hash.slice(1));
  i18n.subscribe(() => editor.draw());
});
