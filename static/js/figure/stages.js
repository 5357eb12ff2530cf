/**
 * The stages of a room: one, or two beside each other that show two services of the same machines, in the same places,
 * at the same moment. Each has its caption. Touching one puts it in focus: menus and panels speak of it.
 */

import {announce, spokenText} from '../core/announcer.js';
import {serviceName} from '../core/words.js';
import {Commentary} from './narrator/commentary.js';
import {Narrator, contextOf} from './narrator/narrator.js';
import {Asking} from './asking.js';
import {Caption} from './caption.js';
import {COMPARISON} from '../core/showing.js';
import {h, text} from '../core/dom.js';
import {ChosenStage} from './chosen-stage.js';

/** @import {Changed, Ctx, Shown} from '../types.js' */
/** @import {Kinds} from './chosen-stage.js' */

/** In a short window, a stage's height grows with its number of servers, clamped to this range. A ring is about as tall as a
 * board of `FEWEST_ROWS` rows. */
const FEWEST_ROWS = 5,
  MOST_ROWS = 9;

/** One service on show. */
class Part extends ChosenStage {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {string} service @param {Kinds} kinds */
  constructor(root, ctx, service, kinds) {
    const [holder, name] = [h('div', {class: 'stage'}), h('h2', {class: 'stage-name'})];
    const caption = h('div', {class: 'caption'});
    const box = root.appendChild(h('section', {class: 'stage-box', 'data-service': service}, [holder, name, caption]));
    super(holder, contextOf(ctx, service), service, kinds);
    this.shared = ctx;
    this.name = name;
    this.box = box;
    const focus = () => ctx.showing.focus(service);
    this.box.addEventListener('pointerdown', focus, true);
    this.box.addEventListener('focusin', focus);
    this.caption = ctx.narrator && new Caption(caption, this.ctx, ctx.narrator);
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    text(this.name, serviceName(this.ctx, this.service));
    this.box.classList.toggle('focus', this.shared.lens.service === this.service);
    this.box.classList.toggle('awaits-lens', this.ctx.lenses.coming.includes(this.service));
    super.draw(shown, changed);
    if (changed.all || changed.size) this.box.style.setProperty('--rows', `${this.rows}`);
    const compares = this.shared.narrator?.narrationOf(this.service)?.phase === COMPARISON;
    this.box.classList.toggle('compares', compares);
    this.caption?.draw(shown, changed);
  }

  get rows() {
    return Math.max(FEWEST_ROWS, Math.min(MOST_ROWS, Object.keys(this.stage.surface?.servers ?? {}).length));
  }

  /** Its caption as it is seen: a lesson and a class put their own in the narrator's place, marked `data-caption`. */
  get words() {
    const captions = [document.querySelector('[data-caption]'), this.box.querySelector('.caption-words')];
    const shown = captions.find(words => words?.getClientRects().length);
    if (!shown?.hasAttribute('aria-hidden')) return shown ? spokenText(shown) : '';
    return getComputedStyle(shown).visibility === 'hidden' ? '' : (shown.textContent ?? ''); // the narrator's has a plain twin
  }

  remove() {
    super.remove();
    this.box.remove();
  }
}

export class Stages {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {Kinds} kinds */
  constructor(root, ctx, kinds) {
    this.root = root;
    this.kinds = kinds;
    this.ctx = ctx;
    this.everyFrame = true;
    /** @type {Part[]} */ this.parts = [];
    /** An embedded run is, until the reader operates it. */
    this.isMuted = false;
    this.commentary = ctx.commentary = new Commentary(
      ctx,
      (words, level) => this.isMuted || this.asking.isHidden || announce(words, level),
    );
    this.asking = new Asking(root, ctx.i18n, () => this.parts);
    root.append(this.asking.button);
    ctx.signal?.addEventListener('abort', () => this.dispose());
  }

  dispose() {
    this.isMuted = true;
    this.asking.remove();
    for (const part of this.parts) part.remove();
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    const {names} = this.ctx.showing;
    const cast = names.join() !== this.parts.map(part => part.service).join();
    if (cast) this.cast(names);
    const what = cast ? {...changed, all: true, size: true} : changed;
    for (const part of this.parts) part.draw(shown, what);
    this.asking.draw();
    this.commentary.draw(shown);
  }

  /** Who stays keeps its stage. @param {string[]} names */
  cast(names) {
    const known = new Map(this.parts.map(part => [part.service, part]));
    for (const part of this.parts) if (!names.includes(part.service)) part.remove();
    this.parts = names.map(name => known.get(name) ?? new Part(this.root, this.ctx, name, this.kinds));
    for (const part of this.parts) this.root.insertBefore(part.box, null);
  }

  /** Where something is, for a menu opened by key. @param {string} kind @param {any} id */
  placeOf(kind, id) {
    const part = this.parts.find(p => p.service === this.ctx.lens.service) ?? this.parts[0];
    return part.stage.placeOf(kind, id);
  }
}

/** @param {HTMLElement} root @param {Ctx} ctx @param {Kinds} kinds */
export function mountStages(root, ctx, kinds) {
  root.querySelector('.first-picture')?.remove(); // the server's, in whose place there is a living one now
  if (!ctx.hasOwnWords) ctx.narrator = new Narrator(ctx);
  return new Stages(root, ctx, kinds);
}
