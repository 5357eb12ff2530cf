/** A scene of the game *Build it* on a class's board. Its module is fetched with the first one. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {h} from '../../core/dom.js';
import {withoutBreaks} from '../../core/linebreaks.js';

/** @import {I18n} from '../../core/i18n.js' */

export class Scene {
  root = h('div', {class: 'k-scene-picture'});
  /** @type {ReturnType<typeof import('../../learn/invent/class-scene.js').mountScene>|null} */ view = null;
  /** Names what it shows. */
  key = '';

  /** @param {import('./desk.js').Desk} desk */
  template({ctx: {i18n}, model: {screen}}) {
    this.show(String(screen.visit), screen.scene, !screen.isBack, i18n);
    const text = screen.text?.[i18n.lang()];
    return html`<div class="k-scene">${this.root}${text ? html`<p data-announce="story">${withoutBreaks(text)}</p>` : nothing}</div>`;
  }

  /** @param {string} key @param {import('../../learn/invent/class-scene.js').Data} scene @param {boolean} isAnimated @param {I18n} i18n */
  show(key, scene, isAnimated, i18n) {
    if (key === this.key) return;
    this.key = key;
    this.view ??= import('../../learn/invent/class-scene.js').then(m => m.mountScene(this.root, i18n));
    this.view.then(
      view => view.show(scene, isAnimated),
      () => Object.assign(this, {view: null, key: ''}), // offline: the next drawing tries again
    );
  }
}
