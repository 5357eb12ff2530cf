/** What a browser gives a tab, on a simulated clock: timers, sockets, requests, storage and visibility. */

import '../judge/page.js';
import {Clock} from '../judge/theatre.js';

/** A hidden tab has timers, but no frames. */
class TabClock extends Clock {
  tick(ms) {
    if (!document.hidden) return super.tick(ms);
    this.now += ms;
    const due = this.waiting.filter(({at}) => at <= this.now);
    this.waiting = this.waiting.filter(({at}) => at > this.now);
    for (const {fn} of due) fn();
  }
}

export class Surroundings {
  /** Replaces those of the page before, which is never ticked or answered again. @param {string} show the service on stage */
  constructor(show) {
    const clock = (this.clock = new TabClock());
    /** What the page has done to the network since the last frame. @type {[id: number, what: string, text?: string][]} */
    this.sent = [];
    /** Its sockets and requests, by their id. */
    this.lines = new Map();
    this.listeners = [];
    this.onLeaving = [];
    Object.assign(globalThis, {
      location: {search: `?show=${show}`, href: `http://room/?show=${show}`},
      history: {replaceState() {}},
      addEventListener: (name, listener) => name === 'pagehide' && this.onLeaving.push(listener),
      WebSocket: socketOf(this),
      fetch: url => this.fetch(url).then(() => ({status: 200})),
      setTimeout: (fn, ms = 0) => {
        const timer = {fn};
        clock.later(() => timer.fn?.(), ms);
        return timer;
      },
      clearTimeout: timer => timer?.fn && (timer.fn = null),
    });
    document.addEventListener = (name, listener) => name === 'visibilitychange' && this.listeners.push(listener);
    Object.assign(document, {visibilityState: 'visible', hidden: false});
    performance.now = clock.wall;
    Math.random = () => 0.5;
  }

  /** @param {any} line @param {string} what @param {string} [text] */
  open(line, what, text) {
    this.lines.set(++lastId, line);
    this.sent.push([lastId, what, text]);
    return lastId;
  }

  /** @param {string} url */
  fetch(url) {
    return new Promise((onmessage, onclose) => this.open({onmessage, onclose}, 'get', url)).then(
      ({data}) => JSON.parse(data),
      () => Promise.reject(new TypeError('Failed to fetch')),
    );
  }

  /** @param {number} id @param {'open'|'message'|'close'} what @param {string} [data] */
  hear(id, what, data) {
    const line = this.lines.get(id);
    if (!line || line.readyState === CLOSED) return;
    line.readyState = what === 'close' ? CLOSED : OPEN;
    line[`on${what}`]?.({data});
  }

  /** @param {boolean} isHidden */
  setHidden(isHidden) {
    const state = isHidden ? 'hidden' : 'visible';
    if (state === document.visibilityState) return;
    Object.assign(document, {visibilityState: state, hidden: isHidden});
    for (const listener of this.listeners) listener();
  }
}

const [CONNECTING, OPEN, CLOSED] = [0, 1, 3];
let lastId = 0;

/** @param {Surroundings} around */
const socketOf = around =>
  class {
    static CONNECTING = CONNECTING;
    static OPEN = OPEN;
    static CLOSED = CLOSED;
    readyState = CONNECTING;
    constructor(url) {
      this.id = around.open(this, 'open', String(url).replace(/^ws:\/\/[^/]*/, ''));
    }
    send(text) {
      around.sent.push([this.id, 'message', text]);
    }
    close() {
      this.readyState = CLOSED;
      around.sent.push([this.id, 'close']);
    }
  };

/** A new tab has an empty sessionStorage, and a duplicated one a copy. A reload keeps it. @returns {Map<string, string>} */
export function openTab(entries = []) {
  const kept = new Map(entries);
  const value = {getItem: key => kept.get(key) ?? null, setItem: (key, text) => kept.set(key, text)};
  Object.defineProperty(globalThis, 'sessionStorage', {value, configurable: true});
  return kept;
}

// Every tab has a large window.
globalThis.matchMedia = () => ({matches: false, addEventListener() {}});
