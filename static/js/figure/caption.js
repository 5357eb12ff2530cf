/** The caption under a stage: it draws what the narrator says, and under that the trail of a story, or the words' source. */

import {wantsDetails} from './choice.js';
import {button, h, hide, replace, text} from '../core/dom.js';
import {textOf} from './narrator/speech.js';
import {coloursOf} from './value-colours.js';
import {colouredWords} from './stage/wording.js';

/** @typedef {import('../types.js').Ctx} Ctx */
/** @typedef {import('./narrator/speech.js').Speech} Speech */

export class Caption {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {import('./narrator/narrator.js').Narrator} narrator */
  constructor(root, ctx, narrator) {
    this.ctx = ctx;
    this.narrator = narrator;
    this.everyFrame = true;
    this.words = h('p', {class: 'caption-words', 'aria-hidden': 'true'});
    /** For screen readers, to which each coloured word would be a change of its own. */
    this.plain = h('p', {class: 'hidden'});
    this.source = h('p', {class: 'caption-source'});
    this.level = button('caption-level', () => ctx.actions?.run('story.events'), [], {hidden: true});
    this.foot = h('div', {class: 'caption-foot'}, [this.source, this.level]);
    root.append(this.words, this.plain, this.foot);
    /** @type {{draw: () => boolean}|undefined} */ this.trail = undefined;
    /** What is drawn. @type {Speech|null} */ this.speech = null;
    /** @type {ReturnType<typeof coloursOf>} */ this.colours = undefined;
  }

  /** @param {import('../types.js').Shown} shown @param {import('../core/playhead.js').Changed} changed */
  draw(shown, changed) {
    if (!shown.view) return;
    const speech = this.narrator.speechOf(this.ctx.lens.service);
    if (changed.size) this.fit();
    // A follower may get a write only after the sentence that names it.
    const hasNewColours = () => String(this.coloursIn(speech)?.names) !== String(this.colours?.names);
    if (speech !== this.speech || ((changed.events || changed.all) && hasNewColours())) this.drawSpeech(speech);
    this.drawFoot(speech);
  }

  /** @param {Speech} speech */
  lensOf({service}) {
    return service === undefined ? this.ctx.lens : this.ctx.lenses.of(service);
  }

  /** @param {Speech} speech */
  coloursIn(speech) {
    return coloursOf(this.ctx, this.ctx.playhead.shown.view, this.lensOf(speech));
  }

  /** @param {Speech} speech */
  drawSpeech(speech) {
    const {parts, brief, source} = (this.speech = speech);
    const lens = this.lensOf(speech);
    this.colours = this.coloursIn(speech);
    this.write(parts, lens);
    if (brief && this.words.classList.contains('long')) this.write(brief, lens);
    text(this.plain, textOf(parts));
    text(this.source, source);
    if (speech.kind === 'beat') this.keepWhole();
  }

  /** Where the page scrolls, a longer sentence does not run over the window's lower edge. */
  keepWhole() {
    const {top, bottom} = this.words.getBoundingClientRect();
    const isCut = top < innerHeight - 1 && bottom > innerHeight + 1;
    if (isCut && this.words.closest('.room-page')) this.words.scrollIntoView({block: 'nearest'});
  }

  /** @param {Speech['parts']} parts @param {Ctx['lens']} lens */
  write(parts, lens) {
    const before = this.words.firstChild;
    const key = JSON.stringify([lens.service, parts, this.colours?.names]);
    replace(this.words, key, () => colouredWords(parts, lens, this.colours));
    if (this.words.firstChild !== before) this.fit();
  }

  /** Words that are too long for their lines get a smaller size. */
  fit() {
    const {words} = this;
    words.classList.remove('long', 'longer');
    for (const size of ['long', 'longer']) words.classList.toggle(size, words.scrollHeight > words.clientHeight + 2);
  }

  /** A story's trail, or else where the words come from. @param {Speech} speech */
  drawFoot({kind}) {
    const {ctx, narrator} = this;
    const {i18n, story, lens} = ctx;
    this.trail ??= narrator.trail?.(this.foot, ctx);
    const isTold = Boolean(this.trail?.draw());
    const isPlain = !wantsDetails(ctx) || (isTold && !story?.events) || kind === 'beat';
    hide(this.source, isPlain);
    hide(this.level, isPlain || kind === 'welcome' || !story || !lens.situation || narrator.isScripted);
    if (story) text(this.level, i18n.t(story.events ? 'story.level.situation' : 'story.level.events'));
  }
}
