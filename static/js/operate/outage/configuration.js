/** One's own configuration, pasted or dropped, and what could not be followed in it. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {pickedFile, readTextFile} from '../../core/textfile.js';
import {Unreadable} from '../../core/unreadable.js';
import {postJson, sentenceOf} from '../../core/api.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */
/** @typedef {import('./waits.js').Wait} Wait */
/** @typedef {{product: string, config: Cluster|null, scenario: string, remarks: string[], waits: Wait[]}} Read */

const LONGEST = 200_000;

export class Mine {
  text = '';
  trips = '';
  problem = '';
  busy = false;
  /** @type {Read|null} */ read = null;

  /** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n @param {(read: Read, cluster: Cluster) => void} use */
  constructor(root, i18n, use) {
    this.root = root;
    this.i18n = i18n;
    this.use = use;
  }

  draw() {
    const {t} = this.i18n;
    const take = (/** @type {'text'|'trips'} */ name) => (/** @type {any} */ e) => (this[name] = e.target.value);
    /** @param {'text'|'trips'} name @param {number} rows @param {string} example */
    const field = (
      name,
      rows,
      example,
    ) => html`<label class="h-field wide">${t(name === 'text' ? 'outage.mine.text.label' : 'outage.mine.trips')}
      <textarea rows=${rows} spellcheck="false" placeholder=${example} .value=${live(this[name])} @input=${take(name)}
        @dragover=${(/** @type {Event} */ e) => e.preventDefault()} @drop=${(/** @type {DragEvent} */ e) => this.drop(name, e)}></textarea></label>
      <label class="button h-file">${t('home.own.file')}<input type="file" @change=${(/** @type {Event} */ e) => this.open(name, pickedFile(e))}></label>`;
    render(
      html`<form class="o-mine" @submit=${(/** @type {Event} */ e) => this.send(e)}>
      <div>${field('text', 9, CONFIGURATION)}</div><div>${field('trips', 9, TABLE)}</div>
      <p class="h-submit"><button class="button primary" ?disabled=${this.busy}>${t('outage.mine.use')}</button>
        ${this.read ? html`<button type="button" class="button" data-open=${JSON.stringify({toml: this.read.scenario})}>${t('outage.mine.room')} <span aria-hidden="true">→</span></button>` : nothing}</p>
      <p class="h-problem" data-announce>${this.problem}</p>
      ${this.read && !this.read.config ? html`<p data-announce>${t('outage.mine.lock')}</p>` : nothing}
      ${this.read?.remarks.length ? html`<ul class="o-remarks">${this.read.remarks.map(remark => html`<li>${remark}</li>`)}</ul>` : nothing}</form>`,
      this.root,
    );
  }

  /** @param {'text'|'trips'} name @param {DragEvent} e */
  drop(name, e) {
    const file = e.dataTransfer?.files[0];
    if (!file) return;
    e.preventDefault();
    this.open(name, file);
  }

  /** @param {'text'|'trips'} name @param {File|undefined} file */
  async open(name, file) {
    if (!file) return;
    this.problem = '';
    try {
      if (file.size > 2 * LONGEST) this.problem = this.i18n.t('home.own.toolong');
      else this[name] = await readTextFile(file);
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      this.problem = error.textIn(this.i18n);
    }
    this.draw();
  }

  /** @param {Event} e */
  async send(e) {
    e.preventDefault();
    if (this.busy) return;
    [this.busy, this.problem] = [true, ''];
    this.draw();
    try {
      this.read = await postJson('/api/cluster', {text: this.text, trips: this.trips});
      if (this.read?.config) this.use(this.read, this.read.config);
    } catch (error) {
      this.problem = sentenceOf(error, this.i18n);
      this.read = null;
    }
    this.busy = false;
    this.draw();
  }
}

const CONFIGURATION = `tickTime=2000
initLimit=10
syncLimit=5
server.1=zoo1.paris:2888:3888
server.2=zoo2.london:2888:3888
server.3=zoo3.york:2888:3888`;

const TABLE = `        paris  london  york
paris   -      8       78
london         -       70`;
