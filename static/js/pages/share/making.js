/** A picture is made in a frame of this very page, which shows how far it is; to stop is to take the frame away. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';

/** @import {I18n} from '../../types.js' */

const WIDE = 480;

export class Making {
  /** @param {() => void} changed */
  constructor(changed) {
    this.changed = changed;
    this.kind = '';
    this.part = 0;
    /** @type {HTMLIFrameElement|null} */ this.frame = null;
    this.settle = (/** @type {Blob|null} */ _blob) => {};
  }

  /** @param {string} kind @param {string} src @param {number[]} size @returns {Promise<Blob|null>} nothing where it was stopped */
  async make(kind, src, [width, height]) {
    const frame = (this.frame = Object.assign(document.createElement('iframe'), {src, width, height, inert: true}));
    frame.style.zoom = String(Math.min(1, WIDE / width));
    Object.assign(this, {kind, part: 0});
    const hear = (/** @type {MessageEvent} */ {source, data}) => {
      if (source !== frame.contentWindow) return;
      if (data.blob) this.settle(data.blob);
      else if (data.problem) fail(new Error(data.problem));
      else this.part = data.part;
      this.changed();
    };
    /** @type {(error: Error) => void} */ let fail = () => {};
    const done = new Promise((resolve, reject) => {
      this.settle = resolve;
      fail = reject;
    });
    addEventListener('message', hear);
    this.changed();
    try {
      return await done;
    } finally {
      removeEventListener('message', hear);
      this.frame = null;
      this.changed();
    }
  }

  stop() {
    this.settle(null);
  }

  /** The bar has no value until a film has said how far it is.
   * @param {I18n['t']} t @param {boolean} isQueued whether something else is being made first */
  template(t, isQueued) {
    const {part} = this;
    const frame = !isQueued && this.frame;
    const stop = html`<button class="button small" @click=${() => this.stop()}>${t('share.stop')}</button>`;
    return html`<span class="sh-making"><progress max="1" value=${(frame && part) || nothing} aria-label=${t('share.making')}></progress>
      ${frame ? stop : nothing}</span>${frame ? html`<div class="sh-preview">${frame}</div>` : nothing}`;
  }
}
