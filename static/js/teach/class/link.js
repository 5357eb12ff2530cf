/** The private link by which a class is led: it is shown once, and there is a new one at any time, with a picture for a phone's camera. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {COPY_KEYS, copy} from '../../core/clipboard.js';
import {fetchJson} from '../../core/api.js';
import {focusOn} from '../focus.js';

/** @import {Desk} from './desk.js' */

export class PrivateLink {
  /** @param {Desk} desk @param {string} url none where it has been shown */
  constructor(desk, url) {
    this.desk = desk;
    this.url = url;
    /** Its picture, once there is a new one. */
    this.qr = '';
    /** Whether it was, once that was tried. @type {boolean|null} */
    this.copied = null;
    /** Whoever comes by it when the class has begun has it already. @type {boolean|null} */
    this.opens = null;
  }

  /** The one of before ends, and this browser leads by the new one. */
  async renew() {
    const {desk} = this;
    await desk.reportErrors(
      fetchJson(`/api/classes/${desk.id}/link`, {method: 'POST', body: '{}'}).then(made =>
        Object.assign(this, made, {copied: null}),
      ),
    );
    desk.draw();
    await null; // until it has been drawn
    desk.root.scrollTo(0, 0);
    focusOn(desk.root.querySelector('#k-link'));
  }

  async copy() {
    const {desk} = this;
    this.copied = await copy(this.url, desk.root.querySelector('.k-link input'));
    announce(desk.ctx.i18n.t(this.copied ? 'class.link.copied' : 'panels.copy.press', {keys: COPY_KEYS}));
    desk.draw();
  }

  template() {
    const {desk, qr} = this;
    const {waits, ended} = desk.model.everybody;
    this.opens = !ended && (this.opens ?? waits);
    if (!this.url || !(qr || this.opens)) return nothing;
    const {t} = desk.ctx.i18n;
    const done = () => {
      this.url = '';
      desk.draw();
    };
    const copying = {true: 'class.link.copied', false: 'panels.copy.press', null: 'class.link.copy'};
    const card = html`<section class="card k-card k-link" aria-labelledby="k-link"><h2 id="k-link">${t(qr ? 'class.link.new.title' : 'class.link.title')}</h2>
      ${qr ? html`<img class="k-qr" src=${qr} alt=${t('class.link.qr')} width="220" height="220">` : nothing}<p>${t(qr ? 'class.link.new.text' : 'class.link.text')}</p>
      <div class="k-row"><input readonly .value=${this.url} aria-label=${t('class.link.copy')} @focus=${(/** @type {any} */ e) => e.target.select()}>
        <button type="button" class="button k-copy" @click=${() => this.copy()}>${t(copying[`${this.copied}`], {keys: COPY_KEYS})}</button>
        ${qr ? nothing : html`<button type="button" class="button" @click=${() => this.renew()}>${t('class.link.phone')}</button>`}
        <button type="button" class="button" @click=${done}>${t('class.link.done')}</button></div></section>`;
    // During the class, this screen may be on the wall.
    return qr || waits ? card : html`<details><summary>${t('class.link.title')}</summary>${card}</details>`;
  }
}
