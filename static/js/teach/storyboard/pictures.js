/** The pictures of a filmstrip: small stills that were drawn beforehand, and pictures that the server draws on request. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {ask} from '../../core/server.js';
import {smallStill} from '../../figure/stills/small.js';
import {pictureAddress} from './card.js';

/** @import {I18n} from '../../core/i18n.js' */
/** @import {Entry} from './types.js' */

/** With these statuses, a drawing after that time asks again. */
const BUSY = [429, 503];
const RETRY_MS = 3000;

export class Pictures {
  /** The address of each picture's data by its request, or '' until it has come. @type {Map<string, string>} */
  drawn = new Map();
  /** The server draws one picture at a time. The newest request goes first. @type {(() => Promise<void>)[]} */
  waiting = [];
  isFetching = false;
  /** @type {Map<unknown, {address: string, element: Element}>} */
  stills = new Map();

  /** @param {I18n} i18n @param {() => void} draw is called when a picture has come */
  constructor(i18n, draw) {
    this.i18n = i18n;
    this.draw = draw;
  }

  /** @param {unknown} place each has an element of its own @param {string} address as for `smallStill` */
  still(place, address) {
    if (this.stills.get(place)?.address !== address) this.stills.set(place, {address, element: smallStill(address)});
    return this.stills.get(place)?.element;
  }

  /** @param {{picture: string}} card @param {string} [body] of the request */
  ofScreen(card, body = '') {
    const address = pictureAddress(card, this.i18n);
    const key = address + body;
    if (!this.drawn.has(key)) {
      this.drawn.set(key, '');
      const init = body ? {method: 'POST', body, headers: {'Content-Type': 'application/json'}} : {};
      this.waiting.push(async () => {
        const response = await ask(address, init);
        if (response.ok) this.drawn.set(key, URL.createObjectURL(await response.blob()));
        else if (BUSY.includes(response.status)) setTimeout(() => this.drawn.delete(key), RETRY_MS);
      });
      this.fetchAll();
    }
    const source = this.drawn.get(key);
    return source ? html`<img src=${source} alt="" draggable="false">` : nothing;
  }

  /** The picture of a run that the teacher has brought as a link or a file, if the part has one. @param {Entry} entry */
  ofOwnRun({board}) {
    const address = '/api/plans/run.svg?'; // `pictureAddress` adds the prefix
    return board?.ownRun ? this.ofScreen({picture: address}, JSON.stringify(board.ownRun)) : null;
  }

  async fetchAll() {
    if (this.isFetching) return;
    this.isFetching = true;
    for (let next = this.waiting.pop(); next; next = this.waiting.pop()) {
      await next().catch(() => {}); // the words stand without it
      this.draw();
    }
    this.isFetching = false;
  }

  release() {
    this.waiting = [];
    for (const source of this.drawn.values()) URL.revokeObjectURL(source);
  }
}
