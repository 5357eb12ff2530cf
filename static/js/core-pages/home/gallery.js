/**
 * The gallery: for each protocol that runs here a small living picture, and its famous moments. The server has
 * written the words; pictures are fetched when somebody comes near them and move while they are seen.
 */

import {watch, whenNear} from '../../core/sight.js';
import {queryAll, byId} from '../../pages/page.js';
import {loadMiniature} from '../../figure/player/miniature.js';
import {drawStills} from '../../figure/stills/small.js';

/** @import {Changed} from '../../types.js' */
/** @typedef {import('../../figure/player/miniature.js').Miniature} Miniature */

const NEAR_PX = 300;

export class Gallery {
  /** @param {import('../../types.js').Ctx['i18n']} i18n */
  constructor(i18n) {
    this.i18n = i18n;
    /** @type {Map<Element, Miniature>} */ this.pictures = new Map();
    /** @type {Set<Element>} */ this.seen = new Set();
    this.paused = false;
    for (const root of queryAll('[data-recording]')) {
      whenNear(root, NEAR_PX, () => this.load(root));
      watch(root, {threshold: 0.3}, seen => this.see(root, seen));
    }
    drawStills();
    this.button = byId('pictures');
    this.button.hidden = matchMedia('(prefers-reduced-motion: reduce)').matches;
    this.button.addEventListener('click', () => this.pause(!this.paused));
  }

  /** @param {HTMLElement} root */
  async load(root) {
    const {recording = '', lens} = root.dataset;
    try {
      this.pictures.set(root, await loadMiniature(root, recording, lens !== undefined, this.i18n));
    } catch {
      return;
    } // the words stand without it
    this.update(root);
  }

  /** @param {Element} root @param {boolean} visible */
  see(root, visible) {
    if (visible) this.seen.add(root);
    else this.seen.delete(root);
    this.update(root);
  }

  /** @param {Element} root */
  update(root) {
    this.pictures.get(root)?.move(this.seen.has(root) && !this.paused);
  }

  /** @param {boolean} paused */
  pause(paused) {
    this.paused = paused;
    this.speak();
    for (const root of this.pictures.keys()) this.update(root);
  }

  speak() {
    this.button.textContent = this.i18n.t(this.paused ? 'home.pictures.play' : 'home.pictures.pause');
  }

  /** A new theme, size or language. @param {Changed} what */
  changed(what) {
    for (const picture of this.pictures.values()) picture.ctx.playhead.changed(what);
  }
}
