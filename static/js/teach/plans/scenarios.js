/** Choosing a scenario for a part of a plan: hundreds of them, by protocol, with search and pictures. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {fetchJson} from '../../core/api.js';
import {smallStill} from '../../figure/stills/small.js';

/** Pictures at first. */
const FEW = 12;

/** @typedef {{name: string, title: Record<string, string>, summary: Record<string, string>, protocol: string, picture: any}} Scenario */

export class ScenarioChooser {
  /** @param {import('../../types.js').Ctx['i18n']} i18n @param {{name: string, title: Record<string, string>}[]} known names and titles of all @param {() => void} changed @param {() => void} draw */
  constructor(i18n, known, changed, draw) {
    this.i18n = i18n;
    this.known = known;
    this.changed = changed;
    this.draw = draw;
    /** @type {Scenario[]} */ this.all = [];
    /** The part for which one is being chosen. @type {any} */ this.part = null;
    this.protocol = '';
    this.search = '';
    this.most = FEW;
  }

  /** @param {Record<string, string>} texts */
  textOf(texts) {
    return texts[this.i18n.lang()] ?? texts.en;
  }

  /** @param {any} part */
  async open(part) {
    this.part = this.part === part ? null : part;
    if (!this.all.length) this.all = await fetchJson('/api/scenarios').catch(() => []);
    this.protocol = this.all.find(({name}) => name === part.scenario)?.protocol ?? '';
    this.show({search: ''});
  }

  /** @param {Partial<{protocol: string, search: string, most: number}>} what */
  show(what) {
    Object.assign(this, {most: FEW}, what);
    this.draw();
  }

  /** Those that have every word, in whatever order. */
  get matching() {
    const words = this.search.toLowerCase().split(/\s+/);
    return this.all.filter(({name, protocol, summary, title}) => {
      const text = [name, protocol, this.textOf(title), this.textOf(summary)].join(' ').toLowerCase();
      return (!this.protocol || protocol === this.protocol) && words.every(word => text.includes(word));
    });
  }

  /** @param {any} part */
  template(part) {
    const {t} = this.i18n;
    const title = this.known.find(({name}) => name === part.scenario)?.title;
    const open = this.part === part;
    return html`<p class="pl-chosen"><b>${title ? this.textOf(title) : part.scenario}</b>
        <button type="button" class="button" aria-expanded=${String(open)} @click=${() => this.open(part)}>${t(open ? 'plan.scenario.keep' : 'plan.scenario.choose')}</button></p>
      ${open ? this.shelf(part) : nothing}`;
  }

  /** @param {any} part */
  shelf(part) {
    const {t} = this.i18n;
    const {matching: found} = this;
    const protocols = [...new Set(this.all.map(({protocol}) => protocol))];
    const take = (/** @type {string} */ name) => {
      part.scenario = name;
      this.part = null;
      this.changed();
    };
    return html`<div class="pl-two"><label class="h-field">${t('plan.scenario.search')}<input type="search" .value=${this.search} @input=${(/** @type {any} */ e) => this.show({search: e.target.value})}></label>
        <label class="h-field">${t('plan.scenario.protocol')}<select @change=${(/** @type {any} */ e) => this.show({protocol: e.target.value})}><option value="">${t('plan.scenario.all')}</option>
          ${protocols.map(name => html`<option value=${name} .selected=${name === this.protocol}>${t(`protocol.${name}`)}</option>`)}</select></label></div>
      <p class="pl-said" data-announce>${t('plan.scenario.found', {count: found.length})}</p>
      <ul class="pl-shelf" role="list">${found.slice(0, this.most).map(
        ({
          name,
          protocol,
          summary,
          title,
        }) => html`<li><button type="button" aria-pressed=${String(name === part.scenario)} title=${this.textOf(summary)} @click=${() => take(name)}>
        ${smallStill(`scenarios/${protocol}#${name}`)}<span>${this.textOf(title)}${this.protocol ? nothing : html` <small>${t(`protocol.${protocol}`)}</small>`}</span></button></li>`,
      )}</ul>
      ${found.length > this.most ? html`<button type="button" class="button" @click=${() => this.show({most: this.most + 4 * FEW})}>${t('plan.scenario.more')}</button>` : nothing}`;
  }
}
