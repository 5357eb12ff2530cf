/** The map of a protocol beside a stage: a click on a situation plays the shortest way there. */

import {fetchJson} from '../../core/api.js';
import {Player} from '../../figure/player/player.js';
import {Chart} from './chart.js';

/** @typedef {import('../../types.js').Shown} Shown */

export class Walk extends Player {
  /** @param {HTMLElement} root with a place for the map and one for the stage @param {import('../../types.js').Ctx['i18n']} i18n @param {string} service */
  constructor(root, i18n, service) {
    const [map, stage] = /** @type {HTMLElement[]} */ ([...root.children]);
    super(stage, i18n, [{name: '0', title: {en: '', zh: ''}}], ctx => shown => this.mark(ctx, shown));
    this.service = service;
    this.map = map;
    /** @type {Chart|null} */ this.chart = null;
  }

  async begin() {
    const told = await fetchJson(`/api/protocols/${this.service}/map`);
    this.chart = new Chart(this.map, this.i18n, told, at => this.pick(String(at)));
    await this.load();
  }

  /** @param {string} name */
  recording(name) {
    return fetchJson(`/api/protocols/${this.service}/map/${name}`);
  }

  get room() {
    return {config: this.run?.room, title: this.i18n.t('map.title')};
  }

  /** @type {Player['open']} */
  open(run, ctx) {
    this.chart?.follow(run.passed ?? []);
    super.open(run, ctx);
  }

  /** @param {import('../../types.js').Ctx} ctx @param {Shown} shown */
  mark(ctx, shown) {
    if (ctx === this.ctx) this.chart?.stand(shown.time);
    return '';
  }

  remove() {
    this.hold();
    this.stage?.remove();
    this.chart?.remove();
  }
}
