/** The caption under a stage: it draws what the narrator says, and the buttons that change how the story is told. */

import {h, hide, replace, text} from '../core/dom.js';
import {textOf} from './narrator/floor.js';
import {colouredWords} from './stage/wording.js';

/** @typedef {import('../types.js').Ctx} Ctx */
/** @typedef {import('./narrator/floor.js').Speech} Speech */

/** From this multiple of the room's speed on, the caption says that time races. */
const RACING_SPEEDUP = 4;

export class Caption {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {import('./narrator/narrator.js').Narrator} narrator */
  constructor(root, ctx, narrator) {
    this.ctx = ctx;
    this.narrator = narrator;
    this.everyFrame = true;
    const button = (/** @type {string} */ name, /** @type {string} */ action) =>
      h('button', {class: name, type: 'button', hidden: true, onclick: () => ctx.actions?.run(action)});
    this.words = h('p', {class: 'caption-words', 'aria-hidden': 'true'});
    /** For screen readers, to which each coloured word would be a change of its own. */
    this.plain = h('p', {class: 'hidden'});
    this.source = h('p', {class: 'caption-source'});
    this.level = button('caption-level', 'story.events');
    this.go = button('caption-go', 'story.go');
    this.races = h('p', {class: 'caption-races', hidden: true});
    root.append(
      this.words,
      this.plain,
      h('div', {class: 'caption-foot'}, [this.source, this.level, this.go, this.races]),
    );
    /** What is drawn. @type {Speech|null} */ this.speech = null;
  }

  /** @param {import('../types.js').Shown} shown @param {import('../core/playhead.js').Changed} changed */
  draw(shown, changed) {
    if (!shown.view) return;
    const speech = this.narrator.speechOf(this.ctx.lens.service);
    if (changed.size) this.fit();
    if (speech !== this.speech) this.drawSpeech(speech);
    if (speech.kind !== 'welcome') this.drawFoot();
  }

  /** @param {Speech} speech */
  drawSpeech(speech) {
    const {kind, parts, brief, source, service} = (this.speech = speech);
    const lens = service === undefined ? this.ctx.lens : this.ctx.lenses.of(service);
    this.write(parts, lens);
    if (brief && this.words.classList.contains('long')) this.write(brief, lens);
    text(this.plain, textOf(parts));
    text(this.source, source);
    this.source.classList.toggle('concludes', kind === 'conclusion');
  }

  /** @param {Speech['parts']} parts @param {Ctx['lens']} lens */
  write(parts, lens) {
    const before = this.words.firstChild;
    replace(this.words, `${lens.service} ${JSON.stringify(parts)}`, () => colouredWords(parts, lens));
    if (this.words.firstChild !== before) this.fit();
  }

  /** Words that are too long for their lines get a smaller size. */
  fit() {
    const {words} = this;
    words.classList.remove('long');
    words.classList.toggle('long', words.scrollHeight > words.clientHeight + 2);
  }

  drawFoot() {
    const {i18n, story, playhead, lens} = this.ctx;
    hide(this.races, !playhead.following || playhead.speedup < RACING_SPEEDUP);
    text(this.races, i18n.t('story.races'));
    hide(this.level, !story || !lens.situation || this.narrator.isScripted);
    hide(this.go, !playhead.pace.held || !playhead.playing);
    if (!story) return;
    text(this.level, i18n.t(story.events ? 'story.level.situation' : 'story.level.events'));
    text(this.go, i18n.t('story.go'));
  }
}
