/** Where visitors bring a lesson of their own, are told what is wrong with it, and find those that they have opened. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {BASE, addressForOthers} from '../../core/base.js';
import {copy} from '../../core/clipboard.js';
import {sentenceOf} from '../../core/api.js';
import {keepingFocus} from './focus.js';
import {chosenFiles, dropped, MOST, packed} from './upload.js';
import {bring, dismiss, forget, knownLessons, load, pageOf, remember, usesOf} from './own.js';

/** @typedef {import('./own.js').Known} Known */
/** @typedef {import('./upload.js').Found} Found */

export class Bring {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n */
  constructor(root, i18n) {
    this.root = root;
    this.i18n = i18n;
    this.busy = false;
    this.over = false;
    this.said = '';
    /** @type {Record<string, string>[]} */ this.problems = [];
    /** @type {Known|null} whose new version is to come */ this.anew = null;
    /** @type {Known|null} which is about to be deleted */ this.leaving = null;
    /** What has it. */
    this.uses = {classes: 0, plans: 0};
    this.meet();
  }

  /** The private link of a lesson's author, opened in another browser. */
  async meet() {
    const link = new URLSearchParams(location.hash.slice(1));
    const name = link.get('own'),
      key = link.get('key');
    if (!name || !key) return;
    history.replaceState(null, '', location.pathname + location.search);
    await this.runAndReport(async () => remember({...(await load(name)), key}));
  }

  /** @param {() => Promise<any>} work */
  async runAndReport(work) {
    Object.assign(this, {busy: true, said: '', problems: []});
    this.draw();
    try {
      await work();
    } catch (error) {
      this.problems = /** @type {any} */ (error).params?.problems ?? [];
      this.said = sentenceOf(error, this.i18n);
    }
    this.busy = false;
    this.draw();
  }

  /** @param {() => Found[]|Promise<Found[]>} find */
  take(find) {
    return this.runAndReport(async () => {
      const zip = await packed(await find());
      if (!zip) {
        this.said = this.i18n.t('errors.too-large', {limit: MOST});
        return;
      }
      const {name, key} = await bring(zip, this.anew?.key);
      remember({name, key, title: {en: name}, steps: []}); // its page knows the rest
      location.href = pageOf(name);
    });
  }

  /** Before it is deleted, its author is told what that means. @param {Known} lesson */
  leave(lesson) {
    return this.runAndReport(async () => {
      this.uses = await usesOf(lesson.key ?? '').catch(error => {
        if (error.code !== 'unknown-lesson') throw error;
        return {classes: 0, plans: 0}; // it is gone already, and can still leave this list
      });
      this.leaving = lesson;
    });
  }

  /** @param {Known} lesson */
  remove(lesson) {
    return this.runAndReport(async () => {
      if (lesson.key) await forget(lesson.key);
      dismiss(lesson.name);
      this.leaving = null;
    });
  }

  /** @param {Known} lesson */
  async copyLink({name, key = ''}) {
    const link = addressForOthers(`${BASE}/lessons#${new URLSearchParams({own: name, key})}`);
    this.said = (await copy(link, null)) ? this.i18n.t('lessons.own.copied') : link;
    this.draw();
  }

  draw() {
    const {t} = this.i18n;
    const drag = (/** @type {boolean} */ over) => (/** @type {DragEvent} */ e) => {
      e.preventDefault();
      if (this.over !== over) Object.assign(this, {over}).draw();
    };
    const drop = (/** @type {DragEvent} */ e) => {
      drag(false)(e);
      const {dataTransfer} = e;
      if (dataTransfer && !this.busy) this.take(() => dropped(dataTransfer));
    };
    const content = html`<div class=${`le-bring${this.over ? ' over' : ''}`} aria-busy=${this.busy} @dragover=${drag(true)} @dragleave=${drag(false)} @drop=${drop}>
        <p>${this.anew ? t('lessons.bring.anew', {title: this.titleOf(this.anew)}) : t('lessons.bring.text')}</p>
        <div class="le-tools">
          ${'webkitdirectory' in HTMLInputElement.prototype ? this.picker('lessons.bring.folder', true) : nothing}${this.picker('lessons.bring.zip', false)}
          ${
            this.anew
              ? html`<button type="button" class="quiet" @click=${() => Object.assign(this, {anew: null}).draw()}>${t('lessons.own.cancel')}</button>`
              : html`<a href=${`${BASE}/lessons/example.zip`} download>${t('lessons.bring.example')}</a>`
          }
        </div>
        <p class="le-said" data-announce>${this.busy ? t('lessons.bring.checking') : this.said}</p>
        ${this.problems.length ? html`<ol class="le-wrong" data-announce>${this.problems.map(problem => html`<li>${problem[this.i18n.lang()]}</li>`)}</ol>` : nothing}
      </div>
      <ul class="le-own" role="list">${knownLessons().map(lesson => this.lessonRow(lesson))}</ul>`;
    keepingFocus(
      this.root,
      () => render(content, this.root),
      () => this.root.querySelector('[data-announce] ~ .quiet:last-child') ?? this.root.querySelector('input'),
    );
  }

  /** @param {string} key @param {boolean} folder */
  picker(key, folder) {
    const take = (/** @type {Event} */ e) => {
      const input = /** @type {HTMLInputElement} */ (e.target);
      const found = chosenFiles(input.files ?? []);
      input.value = ''; // the same one, corrected, may be chosen again
      if (found.length && !this.busy) this.take(() => found);
    };
    return html`<label class="button le-file"><span>${this.i18n.t(key)}</span><input type="file" ?webkitdirectory=${folder} accept=${folder ? nothing : '.zip,.toml'} ?multiple=${!folder} aria-disabled=${this.busy} @change=${take}></label>`;
  }

  /** @param {Known} lesson */
  titleOf({title}) {
    return title[this.i18n.lang()] || Object.values(title)[0];
  }

  /** @param {Known} lesson */
  lessonRow(lesson) {
    const {t} = this.i18n;
    const button = (/** @type {string} */ key, /** @type {() => any} */ run) =>
      html`<button type="button" class="quiet" aria-disabled=${this.busy} aria-describedby=${`own-${lesson.name}`} @click=${() => this.busy || run()}>${t(key)}</button>`;
    const tools =
      this.leaving?.name === lesson.name
        ? html`<span data-announce>${t('lessons.own.sure')} ${this.uses.classes ? t('lessons.own.classes', this.uses) : nothing} ${this.uses.plans ? t('lessons.own.plans', this.uses) : nothing}</span>${button('lessons.own.delete', () => this.remove(lesson))}${button('lessons.own.cancel', () => Object.assign(this, {leaving: null}).draw())}`
        : lesson.key
          ? html`${button('lessons.own.anew', () => Object.assign(this, {anew: lesson}).draw())}${button('lessons.own.link', () => this.copyLink(lesson))}${button('lessons.own.delete', () => this.leave(lesson))}`
          : button('lessons.own.dismiss', () => this.remove(lesson));
    return html`<li><a id=${`own-${lesson.name}`} href=${pageOf(lesson.name)}>${this.titleOf(lesson)}</a>${tools}</li>`;
  }
}
