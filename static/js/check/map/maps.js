/** One of several protocols' maps, which are fetched when they are first wanted. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {speakScenes} from '../../figure/player/scenes.js';
import {whenNear} from '../../core/sight.js';
import {h} from '../../core/dom.js';
import {Walk} from './walk.js';

export class Maps {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n */
  constructor(root, i18n) {
    this.root = root;
    this.i18n = i18n;
    this.services = (root.dataset.maps ?? '').split(' ');
    this.chosen = this.services[0];
    /** @type {Walk|null} */ this.walk = null;
    this.problem = '';
    this.draw();
    whenNear(root, 400, () => this.choose(this.chosen));
  }

  /** @param {string} service */
  async choose(service) {
    this.chosen = service;
    this.walk?.remove();
    this.walk = null;
    this.problem = '';
    this.draw();
    const place = /** @type {HTMLElement} */ (this.root.querySelector('.m-walk'));
    place.replaceChildren(h('div', {class: 'm-map'}), h('div', {class: 'm-stage'}));
    try {
      await this.i18n.more('map');
      if (this.chosen !== service) return;
      this.walk = new Walk(place, this.i18n, service);
      await this.walk.begin();
    } catch {
      this.problem = 'map.failed';
    }
    this.draw();
  }

  draw() {
    const {t} = this.i18n;
    render(
      html`${
        this.services.length > 1
          ? html`<div class="f-choices" role="group">${this.services.map(
              service => html`
      <button type="button" class="chip f-choice" aria-pressed=${service === this.chosen} @click=${() => this.choose(service)}>${t(`protocol.${service}`)}</button>`,
            )}</div>`
          : nothing
      }
      <div class="m-walk" data-map=${this.chosen}></div>${this.problem ? html`<p data-announce>${t(this.problem)}</p>` : nothing}`,
      this.root,
    );
    speakScenes(this.walk ? [this.walk] : []);
    this.walk?.chart?.draw();
  }
}
