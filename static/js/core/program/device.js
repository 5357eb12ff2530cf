/** Rooms on the visitor's own device within a page of a server's, which has no place for them: its program runs them, in a worker of the page. */

import {BASE} from '../base.js';
import {lend} from '../server.js';
import {answered} from '../api.js';
import {application} from './program.js';

export const ROOM = /\/rooms\/([^/?]+)/;

class Device {
  constructor() {
    /** What drives each room that is here. @type {Map<string, string>} */ this.tokens = new Map();
  }

  /** @param {string} url */
  has(url) {
    return this.tokens.has(ROOM.exec(url)?.[1] ?? '');
  }

  /** What `fetch` does. @param {string} url @param {RequestInit} [init] */
  ask(url, init = {}) {
    const {pathname, search} = new URL(url, location.href);
    return application.ask(pathname.slice(BASE.length) + search, init);
  }

  /** What `new WebSocket` does. @param {string} url */
  connect(url) {
    const id = ROOM.exec(url)?.[1] ?? '';
    return application.open(id, this.tokens.get(id) ?? '');
  }

  /** @param {string} what makes the room, as a server is asked for it @returns {Promise<{id: string, url: string, token: string}>} */
  async begin(what) {
    const made = await this.json('/api/rooms', {
      method: 'POST',
      body: what,
      headers: {'Content-Type': 'application/json'},
    });
    this.tokens.set(made.id, made.token);
    return made;
  }

  /** @param {string} path @param {RequestInit} [init] @returns {Promise<any>} */
  async json(path, init = {}) {
    return answered(
      await this.ask(BASE + path, {
        ...init,
        headers: {'Accept-Language': document.documentElement.lang, ...init.headers},
      }),
    );
  }
}

export const device = new Device();
lend(device);
