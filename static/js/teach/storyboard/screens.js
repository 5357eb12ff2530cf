/** The chosen part beside the filmstrip: its picture, and its screens with their ticks and notes. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {repeat} from '../../../vendor/lit-html/directives/repeat.js';
import {cardContent, stepsOf, translated} from './card.js';
import {isUndecided, minutesOf, titleOf} from './filmstrip.js';

/** @import {Card} from '../class/wire.js' */
/** @import {Pictures} from './pictures.js' */
/** @import {Entry, Host} from './types.js' */

/** As in app/teach/classes/plan.py. */
const MAX_NOTE_CHARS = 1000;

export class PartPane {
  /** The screen whose picture is shown, and the one whose empty note is open. Each is `{id, name}` of a part's screen.
   * @type {Record<'shown'|'noting', {id: unknown, name: string}|null>} */
  marked = {shown: null, noting: null};

  /** @param {Host} host @param {Pictures} pictures */
  constructor(host, pictures) {
    this.host = host;
    this.pictures = pictures;
    this.i18n = host.i18n;
  }

  /** @returns {Entry} */
  get entry() {
    return this.host.entries[this.host.chosen];
  }

  /** @param {'shown'|'noting'} how @param {Card} card */
  is(how, {name}) {
    const mark = this.marked[how];
    return mark?.name === name && mark.id === this.entry.id;
  }

  /** @param {'shown'|'noting'} how @param {Card} card */
  mark(how, {name}) {
    this.marked[how] = {id: this.entry.id, name};
    this.host.draw();
  }

  /** @param {Card} card */
  idOf({name}) {
    return `${this.host.chosen}/${name}`;
  }

  /** @param {{length?: unknown, fields?: unknown, tools?: unknown}} [more] what the editor adds */
  template(more = {}) {
    // Each part gets elements of its own, so that it begins at its top and no field keeps another part's text.
    return repeat(
      this.entry ? [this.entry] : [],
      it => it.id,
      it => this.part(it, more),
    );
  }

  /** @param {Entry} entry @param {{length?: unknown, fields?: unknown, tools?: unknown}} more */
  part(entry, {length, fields = nothing, tools = nothing}) {
    const {host, i18n} = this;
    const {t} = i18n;
    const {chosen} = host;
    const {part, board} = entry;
    const isSkipped = host.isHidden(chosen, '');
    const first = board?.screens.find(it => !it.isHidden);
    const begins = isSkipped
      ? t('storyboard.skipped')
      : t('storyboard.begins', {minutes: minutesOf(host.entries.slice(0, chosen))});
    const skip = (/** @type {{target: HTMLInputElement}} */ e) => host.setHidden(chosen, '', e.target.checked);
    return html`<section class="fs-pane" data-kind=${part.kind} aria-labelledby="fs-chosen">
      <header><div><h2 id="fs-chosen">${titleOf(entry, i18n)}</h2><p class="fs-help">${t('storyboard.part', {number: chosen + 1})} · ${t(`plan.kind.${part.kind}`)} · <span class="fs-begins">${begins}</span></p></div>
        ${length ?? html`<span class="fs-help">${t('storyboard.minutes', part)}</span>`}</header>
      ${this.picture(entry)}
      <div class="fs-body" tabindex=${host.isEditable ? nothing : 0}>${fields}${this.screens(entry)}</div>
      <footer>${host.jump && first ? html`<button type="button" class="button primary" @click=${() => host.jump?.(this.idOf(first))}>${t('storyboard.jump.part')}</button>` : nothing}
        <label class="fs-tick"><input type="checkbox" ?disabled=${!host.isEditable} .checked=${live(isSkipped)} @change=${skip}> ${t('storyboard.skip')}</label>${tools}</footer></section>`;
  }

  /** @param {Entry} entry */
  picture(entry) {
    const {host, i18n, pictures} = this;
    const screens = entry.board?.screens ?? [];
    if (entry.part.kind === 'slide')
      return html`<div class="fs-slide" role="group" tabindex="0" aria-label=${i18n.t('plan.slide.preview')}>${screens[0] ? cardContent(screens[0], i18n) : nothing}</div>`;
    const drawn = screens.filter(it => it.picture);
    const shown =
      drawn.find(it => this.is('shown', it)) ??
      drawn.find(it => this.idOf(it) === host.current) ??
      drawn.find(it => !it.isHidden && it.kind !== 'title') ??
      drawn[0];
    const picture = shown ? pictures.ofScreen(shown) : pictures.ofOwnRun(entry);
    return picture ? html`<div class="fs-picture">${picture}</div>` : nothing;
  }

  /** @param {Entry} entry */
  screens(entry) {
    const {t, gap} = this.i18n;
    const {part, board} = entry;
    if (!board) return nothing;
    // The lobby takes the place of a first lesson's title.
    const screens = board.screens.filter(it => this.host.chosen > 0 || it.kind !== 'title');
    if (screens.length === 1 && !screens[0].step) return this.onlyScreen(screens[0]);
    const steps = stepsOf(screens);
    const ids = steps.map(([{step}]) => step).filter(Boolean);
    const help = (/** @type {unknown} */ isDue, /** @type {() => string} */ text) =>
      isDue ? html`<p class="fs-help">${text()}</p>` : nothing;
    return html`${steps.map(it => this.step(it, ids.indexOf(it[0].step) + 1))}
      ${help(part.skill, () => t('storyboard.practice'))}${help(isUndecided(entry), () => t('storyboard.build'))}
      ${help(part.kind === 'lesson' && !part.hidden, () => [t('storyboard.estimate', board), t('storyboard.rule'), t('storyboard.order')].join(gap))}`;
  }

  /** The heading or the picture has its words, so only its note is left. @param {Card} card */
  onlyScreen(card) {
    return html`<label class="fs-field" data-screen=${this.idOf(card)}>${this.i18n.t('storyboard.note.only')}${this.noteField(card)}</label>`;
  }

  /** @param {string} name @param {string} label */
  tick(name, label) {
    const {host} = this;
    const change = (/** @type {{target: HTMLInputElement}} */ e) =>
      host.setHidden(host.chosen, name, !e.target.checked);
    return html`<label class="fs-tick"><input type="checkbox" name=${name} ?disabled=${!host.isEditable}
      .checked=${live(!host.isHidden(host.chosen, name))} @change=${change}> ${label}</label>`;
  }

  /** @param {Card[]} screens @param {number} at the step's number, or 0 */
  step(screens, at) {
    const {host, i18n} = this;
    const [{step, authorNotes}] = screens;
    const advice = translated(authorNotes, i18n);
    const inner = host.isHidden(host.chosen, step) ? [] : [`${step}/vote`, `${step}/challenge`];
    const ticks = inner
      .filter(name => host.isHidden(host.chosen, name) || screens.some(it => it.switch === name))
      .map(name => this.tick(name, i18n.t(`class.screen.${name.split('/')[1]}`)));
    const name = i18n.t('storyboard.step', {at});
    return html`<div class="fs-step">${at ? html`<p class="fs-ticks" role="group" aria-label=${name}>${this.tick(step, name)}${ticks}</p>` : nothing}
      <ol role="list">${screens.map(it => this.screen(it))}</ol>
      ${advice ? html`<p class="fs-help"><b>${i18n.t('storyboard.advice')}</b> ${advice}</p>` : nothing}</div>`;
  }

  /** @param {Card} card */
  screen(card) {
    const {host, i18n} = this;
    const id = this.idOf(card);
    const hasNote = Boolean(host.noteOf(host.chosen, card)) || this.is('noting', card);
    const show = () => this.is('shown', card) || this.mark('shown', card);
    const openNote = () => {
      this.mark('noting', card);
      document.getElementById(`fs-note-${id}`)?.focus();
    };
    const button = (/** @type {string} */ key, /** @type {() => void} */ run) =>
      html`<button type="button" class="quiet" aria-describedby="fs-${id}" @click=${run}>${i18n.t(key)}</button>`;
    return html`<li class="fs-screen ${card.isHidden ? 'fs-off' : ''} ${this.is('shown', card) ? 'fs-shown' : ''}" data-screen=${id}
        aria-current=${id === host.current ? 'step' : nothing} @click=${show} @focusin=${show}><div id="fs-${id}">${cardContent(card, i18n)}</div>
      <span class="fs-buttons">${host.isEditable && !hasNote && !card.isHidden ? button('storyboard.note', openNote) : nothing}${host.jump && !card.isHidden ? button('storyboard.jump', () => host.jump?.(id)) : nothing}</span>
      ${hasNote ? this.noteField(card, i18n.t('storyboard.note')) : nothing}</li>`;
  }

  /** @param {Card} card @param {string} [label] */
  noteField(card, label) {
    const {host} = this;
    const write = (/** @type {{target: HTMLTextAreaElement}} */ e) => {
      this.marked.noting = {id: this.entry.id, name: card.name};
      host.setNote(host.chosen, card, e.target.value);
    };
    return html`<textarea class="fs-note" id="fs-note-${this.idOf(card)}" rows="2" maxlength=${MAX_NOTE_CHARS} aria-label=${label ?? nothing} ?readonly=${!host.isEditable}
      .value=${live(host.noteOf(host.chosen, card))} @input=${write}></textarea>`;
  }
}
