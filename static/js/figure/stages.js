/**
 * The stages of a room: one, or two beside each other that show two services of the same machines, in the same places,
 * at the same moment. Each has its caption. Touching one puts it in focus: menus and panels speak of it.
 */

import {announce, spokenText} from '../core/announcer.js';
import {isShellOpen, isShortcut, isWithAlt} from '../core/keys.js';
import {serviceName} from '../core/words.js';
import {Commentary} from './narrator/commentary.js';
import {Narrator, contextOf} from './narrator/narrator.js';
import {Caption} from './caption.js';
import {button, h, text} from '../core/dom.js';
import {mountStage} from './stage/stage.js';

/** @import {Changed, Ctx, Shown} from '../types.js' */

/** One service on show. */
class Part {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {string} service */
  constructor(root, ctx, service) {
    this.service = service;
    this.shared = ctx;
    this.ctx = contextOf(ctx, service);
    this.name = h('h2', {class: 'stage-name'});
    const stage = h('div', {class: 'stage'});
    const caption = h('div', {class: 'caption'});
    this.box = h('section', {class: 'stage-box', 'data-service': service}, [stage, this.name, caption]);
    root.append(this.box);
    const focus = () => ctx.showing.focus(service);
    this.box.addEventListener('pointerdown', focus, true);
    this.box.addEventListener('focusin', focus);
    this.stage = mountStage(stage, this.ctx);
    this.caption = ctx.narrator && new Caption(caption, this.ctx, ctx.narrator);
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    text(this.name, serviceName(this.ctx, this.service));
    this.box.classList.toggle('focus', this.shared.lens.service === this.service);
    this.stage.draw(shown, changed);
    this.caption?.draw(shown, changed);
  }

  /** Its caption as it is seen: a lesson and a class put their own in the narrator's place, marked `data-caption`. */
  get words() {
    const captions = [document.querySelector('[data-caption]'), this.box.querySelector('.caption-words')];
    const shown = captions.find(words => words?.getClientRects().length);
    return shown ? spokenText(shown) : '';
  }

  remove() {
    this.stage.remove();
    this.box.remove();
  }
}

export class Stages {
  /** @param {HTMLElement} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    this.everyFrame = true;
    /** @type {Part[]} */ this.parts = [];
    /** An embedded run is, until the reader operates it. */
    this.isMuted = false;
    this.commentary = ctx.commentary = new Commentary(
      ctx,
      (words, level) => this.isMuted || this.isHidden || announce(words, level),
    );
    this.reader = button('button until-focused', () => this.readPresent());
    root.append(this.reader);
    addEventListener('keydown', e => this.key(e), {capture: true});
  }

  /** A screen reader keeps plain letters for itself, so the key also works with Alt. @param {KeyboardEvent} e */
  key(e) {
    const isAsked = isWithAlt(e, 'w') || (e.key.toLowerCase() === 'w' && isShortcut(e) && !isShellOpen());
    if (!isAsked || !this.reader.isConnected || this.isHidden) return;
    e.preventDefault();
    this.readPresent();
  }

  /** A class's slide hides the stage. */
  get isHidden() {
    return !this.root.getClientRects().length || getComputedStyle(this.root).visibility === 'hidden';
  }

  async readPresent() {
    const {i18n, playhead} = this.ctx;
    const loaded = await Promise.all([import('./narrator/present.js'), i18n.more('access')]).catch(() => null);
    if (!loaded) return announce(i18n.t('stage.connection.failed'));
    const {shown} = playhead;
    for (const {ctx, stage, words, box} of this.parts)
      if (box.clientWidth)
        announce(loaded[0].presentInWords(ctx, shown, stage.board.read(shown)?.operation ?? null, words));
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    const {names} = this.ctx.showing;
    const cast = names.join() !== this.parts.map(part => part.service).join();
    if (cast) this.cast(names);
    const what = cast ? {...changed, all: true, size: true} : changed;
    for (const part of this.parts) part.draw(shown, what);
    text(this.reader, this.ctx.i18n.t('story.present'));
    this.commentary.draw(shown);
  }

  /** Who stays keeps its stage. @param {string[]} names */
  cast(names) {
    const known = new Map(this.parts.map(part => [part.service, part]));
    for (const part of this.parts) if (!names.includes(part.service)) part.remove();
    this.parts = names.map(name => known.get(name) ?? new Part(this.root, this.ctx, name));
    for (const part of this.parts) this.root.insertBefore(part.box, null);
  }

  /** Where something is, for a menu opened by key. @param {string} kind @param {any} id */
  placeOf(kind, id) {
    const part = this.parts.find(p => p.service === this.ctx.lens.service) ?? this.parts[0];
    return part.stage.placeOf(kind, id);
  }
}

/** @param {HTMLElement} root @param {Ctx} ctx */
export function mountStages(root, ctx) {
  root.querySelector('.first-picture')?.remove(); // the server's, in whose place there is a living one now
  if (!ctx.hasOwnWords) ctx.narrator = new Narrator(ctx);
  return new Stages(root, ctx);
}
