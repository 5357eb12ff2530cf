/** What should I set? Each time-out that a product's manual allows, with what it would change. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {postJson, sentenceOf} from '../../core/api.js';
import {time} from '../../room/quorum/numbers.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */
/** @typedef {{settings: Record<string, number>, config: Cluster, median: number|null, most: number|null,
 *   silence: number|null, lost: number, proper: boolean}} Choice */

/** A leader must survive a pause that is longer by so much than the one that was asked about. */
const MARGIN = 1.5;
/** A proposal is worth a change only if outages become shorter by more than this. */
const WORTH = 0.9;

export class Advice {
  /** @type {Choice[]} */ choices = [];
  /** Number of the latest question; 0 if nothing is asked. */ asked = 0;
  busy = false;
  problem = '';
  /** @type {Cluster|undefined} */ cluster = undefined;
  product = '';
  pause = 0;

  /** @param {HTMLElement} root @param {import('../../core/i18n.js').I18n} i18n @param {(cluster: Cluster) => void} use */
  constructor(root, i18n, use) {
    this.root = root;
    this.i18n = i18n;
    this.use = use;
  }

  /** The cluster that it is about, and for how many ms its leader pauses now and then. @param {Cluster} cluster @param {string} product @param {number} pause */
  about(cluster, product, pause) {
    if (cluster !== this.cluster) {
      this.asked++;
      [this.choices, this.busy, this.problem] = [[], false, ''];
    }
    [this.cluster, this.product, this.pause] = [cluster, product, pause];
    this.draw();
  }

  async ask() {
    const mine = ++this.asked;
    [this.choices, this.busy, this.problem] = [[], true, ''];
    this.draw();
    try {
      for (let number = 0; this.busy; number++) {
        const choice = await postJson('/api/outage/advice', {config: this.cluster, product: this.product, number});
        if (mine !== this.asked) return;
        if (choice) this.choices = [...this.choices, choice];
        else this.busy = false;
        this.draw();
      }
    } catch (error) {
      if (mine !== this.asked) return;
      [this.busy, this.problem] = [false, sentenceOf(error, this.i18n)];
      this.draw();
    }
  }

  draw() {
    const {t} = this.i18n;
    render(
      this.product === 'raft'
        ? nothing
        : this.choices.length || this.busy || this.problem
          ? html`<h2>${t('outage.set')}</h2>${this.answer()}${this.choices.length ? this.table() : nothing}<p class="q-small">${t('outage.set.cost')}</p>`
          : html`<button type="button" class="button" @click=${() => this.ask()}>${t('outage.set')}</button>`,
      this.root,
    );
  }

  /** Those with which a healthy leader stays in office. */
  get sound() {
    const least = this.pause * MARGIN * 1000;
    return this.choices.filter(({proper, lost, silence}) => proper && !lost && (silence ?? 0) >= least);
  }

  /** The one with the shortest outages; the cluster as it is, if a change would not be worth it. */
  get best() {
    const [now] = this.choices;
    const best = [...this.sound].sort((a, b) => Number(a.most) - Number(b.most))[0];
    return best && this.sound.includes(now) && Number(best.most) > WORTH * Number(now.most) ? now : best;
  }

  answer() {
    const {t} = this.i18n;
    if (this.problem) return html`<p class="h-problem" data-announce>${this.problem}</p>`;
    if (this.busy) return html`<p data-announce>${t('outage.set.working')}</p>`;
    const {best, choices} = this;
    const said = best === choices[0] ? 'fits' : best ? 'best' : 'none';
    const told = {settings: best ? settingsText(best) : '', pause: time(this.pause).replace(/\.0+ /, ' ')};
    return html`<p data-announce>${t(`outage.set.${said}`, told)} ${choices[0].proper ? nothing : t('outage.set.rule')}</p>`;
  }

  table() {
    const {t} = this.i18n;
    const span = (/** @type {number|null} */ us) => (us === null ? '–' : time(us / 1000));
    const best = this.busy ? undefined : this.best;
    return html`<table class="o-settings"><thead><tr>${['setting', 'typical', 'most', 'silence'].map(name => html`<th scope="col">${t(`outage.set.${name}`)}</th>`)}<td></td></tr></thead>
      <tbody>${this.choices.map(
        choice => html`<tr class=${choice === best ? 'best' : ''}>
        <th scope="row">${choice === this.choices[0] ? html`${t('outage.set.now')} ` : nothing}${Object.entries(choice.settings).map(([name, value]) => html`<code>${name} <b>${value}</b></code> `)}</th>
        <td data-name=${t('outage.set.typical')}>${span(choice.median)}</td><td data-name=${t('outage.set.most')}>${span(choice.most)}</td>
        <td data-name=${t('outage.set.silence')}>${choice.lost ? t('outage.healthy.lost', {count: choice.lost}) : span(choice.silence)}</td>
        <td>${choice === this.choices[0] ? nothing : html`<button type="button" class="chip q-chip" @click=${() => this.use(choice.config)}>${t('outage.set.use')}</button>`}</td></tr>`,
      )}</tbody></table>`;
  }
}

/** @param {Choice} choice */
const settingsText = ({settings}) =>
  Object.entries(settings)
    .map(([name, value]) => `${name} ${value}`)
    .join(', ');
