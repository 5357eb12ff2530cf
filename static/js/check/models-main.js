/** Consistency models: a map, and for each one the schedule that breaks it, played, with the cures as switches. */

import {fetchJson} from '../core/api.js';
import {bodyOf} from '../core/events.js';
import {html} from '../../vendor/lit-html/lit-html.js';
import {Player} from '../figure/player/player.js';
import {showScenes, speakScenes} from '../figure/player/scenes.js';
import {mountPage, queryAll} from '../pages/page.js';

/** Plays a model's schedule as it is, or with a cure. */
class ModelPlayer extends Player {
  /** @param {HTMLElement} root @param {import('../types.js').Ctx['i18n']} i18n */
  constructor(root, i18n) {
    super(root, i18n, JSON.parse(root.dataset.play ?? '[]'), judged(root.dataset.law ?? '', i18n));
  }

  /** It is read from the page, because the player's own constructor already draws the room's title. */
  get model() {
    return this.root.dataset.model;
  }

  /** @param {string} cure */
  recording(cure) {
    return fetchJson(`/api/models/${this.model}/recording${cure ? `?cure=${cure}` : ''}`);
  }

  get room() {
    const {i18n} = this;
    const cure = this.chosen && this.choices.find(({name}) => name === this.chosen)?.title[i18n.lang()];
    return {config: this.run?.config, title: [i18n.t(`models.${this.model}`), cure].filter(Boolean).join(' · ')};
  }
}

/** What the law says at each moment. @param {string} law @param {import('../types.js').Ctx['i18n']} i18n */
function judged(law, i18n) {
  return (/** @type {import('../types.js').Ctx} */ ctx) => {
    if (!law) return () => html`<p class="md-law">${i18n.t('models.nolaw')}</p>`;
    const broken = ctx.store
      .range(1, ctx.store.head)
      .find(e => e.kind === 'violation' && bodyOf.violation(e).law === law);
    return (/** @type {import('../types.js').Shown} */ {seq}) =>
      broken && broken.seq <= seq
        ? html`<p class="md-law broken"><b>✕ ${i18n.t(`law.${law}`)}</b> ${i18n.t(`law.${law}.broken`, bodyOf.violation(broken).data)}</p>`
        : html`<p class="md-law"><b>✓ ${i18n.t(`law.${law}`)}</b> ${i18n.t('models.holds')}</p>`;
  };
}

mountPage(({i18n, playhead}) => {
  const players = queryAll('[data-play]').map(root => new ModelPlayer(root, i18n));
  showScenes(players, playhead);
  return () => speakScenes(players);
});
