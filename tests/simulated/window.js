/** A browser's window for a real page: happy-dom's document, with the clock and the network of `Surroundings`. */

import {deflateRawSync, deflateSync, gunzipSync, gzipSync, inflateRawSync, inflateSync} from 'node:zlib';
import {GlobalWindow, HTMLAnchorElement, HTMLElement} from 'happy-dom';
import {Surroundings} from '../visitors/surroundings.js';
import {brush, define, nothing} from './elements.js';
import {noteGlobals, restoreGlobals} from './globals.js';
import {mediaOf} from './media.js';
import {follow, placeOf, send} from './place.js';
import {classesSeen} from './selectors.js';
import './shortcuts.js';
import {computedStyle} from './styles.js';

export const ORIGIN = 'http://localhost';
/** server.py has the same. */
const EPOCH_MS = 1_800_000_000_000;
/** They have a version in their address, and come from the browser's cache. */
const FILES = /^\/(static|i18n)\//;
/** Node's own stay. */
const KEPT = new Set([...Object.getOwnPropertyNames(globalThis), 'window', 'self', 'top', 'parent']);
for (const name of [
  'Event',
  'CustomEvent',
  'EventTarget',
  'AbortController',
  'AbortSignal',
  'FormData',
  'document',
  'navigator',
  'innerHeight',
])
  KEPT.delete(name);

class SimulatedDate extends Date {
  constructor(...given) {
    super(...(given.length ? given : [Date.now()]));
  }
}

/** @param {URL|string} url @returns {string} as the server is asked for it */
export const addressOf = url => {
  const {pathname, search} = new URL(url, location.href);
  return pathname + search;
};

export class PageWindow {
  /** It replaces the window of the page before.
   * @param {import('./tab.js').Tab} tab @param {string} url @param {string} html */
  constructor(tab, url, html) {
    const {now, device} = (this.tab = tab);
    const [width, height] = device.size;
    const settings = {disableJavaScriptFileLoading: true, disableCSSFileLoading: true, disableErrorCapturing: true};
    const inner = (this.inner = new GlobalWindow({
      url,
      width,
      height,
      settings: {...settings, handleDisabledFileLoadingAsSuccess: true},
    }));
    restoreGlobals();
    for (const name of namesOf(inner)) define(globalThis, {[name]: inner[name]});
    define(document, {visibilityState: 'visible', hidden: false});
    const addListener = document.addEventListener;
    const around = (this.around = new Surroundings(''));
    document.addEventListener = addListener;
    this.media = mediaOf(device);
    globalThis.Date = SimulatedDate;
    Date.now = () => EPOCH_MS + now + around.clock.now;
    define(globalThis, {
      ...timersOf(around.clock),
      ...placeOf(url, tab),
      ...standIns(),
      window: globalThis,
      self: globalThis,
      top: globalThis,
      parent: globalThis,
      localStorage: tab.local,
      sessionStorage: tab.session,
      addEventListener: inner.addEventListener.bind(inner),
      removeEventListener: inner.removeEventListener.bind(inner),
      dispatchEvent: inner.dispatchEvent.bind(inner),
      matchMedia: this.media.matchMedia,
      fetch: (address, init) => this.fetch(address, init),
      BroadcastChannel: channelOf(tab),
      confirm(question) {
        tab.tell('ask', question);
        return true;
      },
    });
    define(navigator, {
      language: device.locale,
      languages: [device.locale],
      maxTouchPoints: Number(device.has_touch),
      clipboard: {writeText: async text => tab.tell('copy', text)},
    });
    followLinks(tab);
    inner.addEventListener('submit', event => send(event, tab));
    define(document, {
      timeline: {currentTime: 0},
      fonts: {ready: Promise.resolve(), load: async () => [], addEventListener() {}},
      getAnimations: () => [],
    });
    classesSeen.clear();
    noteGlobals();
    document.write(html);
  }

  /** Tells the page that its tab's device has changed. */
  resize() {
    const [innerWidth, innerHeight] = this.tab.device.size;
    define(globalThis, {innerWidth, innerHeight});
    this.media.update();
    dispatchEvent(new Event('resize'));
  }

  get hasWorkDue() {
    const {waiting, now} = this.around.clock;
    return waiting.some(({at}) => at <= now);
  }

  nextFrame() {
    return new Promise(resolve => setTimeout(resolve));
  }

  async fetch(url, {method = 'GET', headers = {}, body = null, signal} = {}) {
    const address = addressOf(url);
    if (FILES.test(address)) return this.nextFrame().then(async () => new Response(await this.tab.file(address)));
    const isForm = body instanceof URLSearchParams;
    if (isForm) headers = {'content-type': 'application/x-www-form-urlencoded', ...headers};
    const bytes = body instanceof Blob ? await body.arrayBuffer() : isForm ? String(body) : (body ?? '');
    const asked = {
      address,
      method,
      headers: Object.fromEntries(new Headers(headers)),
      body: Buffer.from(bytes).toBase64(),
    };
    const answer = await this.around.fetch(JSON.stringify(asked));
    signal?.throwIfAborted();
    return new Response(answer.body ? Buffer.from(answer.body, 'base64') : null, answer);
  }

  close() {
    dispatchEvent(new Event('pagehide'));
  }
}

/** @returns {string[]} the globals that a page gets from this window */
function namesOf(inner) {
  const names = new Set(Object.getOwnPropertyNames(inner));
  for (const name of [
    'innerWidth',
    'innerHeight',
    'devicePixelRatio',
    'scrollX',
    'scrollY',
    'navigator',
    'screen',
    'CSS',
  ])
    names.add(name);
  return [...names].filter(name => !KEPT.has(name));
}

function timersOf(clock) {
  const setInterval = (fn, ms) => {
    const timer = {fn};
    const again = () => {
      if (!timer.fn) return;
      clock.later(again, ms);
      timer.fn();
    };
    clock.later(again, ms);
    return timer;
  };
  const requestAnimationFrame = fn => {
    const request = {fn};
    clock.raf(now => request.fn?.(now));
    return request;
  };
  return {setInterval, clearInterval: clearTimeout, requestAnimationFrame, cancelAnimationFrame: clearTimeout};
}

/** happy-dom would load a link's page itself, and before the click has reached the document. */
function followLinks(tab) {
  const dispatch = HTMLElement.prototype.dispatchEvent;
  define(HTMLAnchorElement.prototype, {
    dispatchEvent(event) {
      const isOwn = event.type === 'click' && this.hasAttribute('href') && event.eventPhase !== Event.CAPTURING_PHASE;
      if (isOwn && !followed.has(event)) {
        followed.add(event);
        queueMicrotask(() => event.defaultPrevented || follow(this, tab));
      }
      return dispatch.call(this, event);
    },
  });
}
const followed = new WeakSet();

const channelOf = tab =>
  class extends EventTarget {
    constructor(name) {
      super();
      tab.channels.add(Object.assign(this, {name}));
    }
    postMessage(data) {
      tab.tell('broadcast', this.name, data);
    }
    close() {
      tab.channels.delete(this);
    }
  };

/** Node's own streams work in a thread, which simulated time would not wait for. */
const streamOf = ways =>
  class extends TransformStream {
    constructor(format) {
      const chunks = [];
      super({
        transform: chunk => void chunks.push(chunk),
        flush: out => out.enqueue(ways[format](Buffer.concat(chunks))),
      });
    }
  };

/** It reports an element in the next frame, and again when that is shown, hidden or resized. */
const observerOf = entryOf =>
  class {
    widths = new Map();
    constructor(tell) {
      this.tell = tell;
    }
    observe(target) {
      if (this.widths.has(target)) return;
      this.widths.set(target, NaN);
      requestAnimationFrame(() => this.look(target));
    }
    look(target) {
      if (!this.widths.has(target)) return;
      requestAnimationFrame(() => this.look(target));
      const before = this.widths.get(target);
      if (this.widths.set(target, target.clientWidth).get(target) !== before)
        this.tell([{target, ...entryOf(target)}], this);
    }
    unobserve(target) {
      this.widths.delete(target);
    }
    disconnect() {
      this.widths.clear();
    }
  };

/** They are made for each page, because a test may change them. */
const standIns = () => ({
  FileReader: class {
    async readAsText(file) {
      const bytes = await file.bytes();
      const marked = {255: 'utf-16le', 254: 'utf-16be'}[bytes[0]];
      this.result = new TextDecoder(marked ?? 'utf-8').decode(bytes);
      this.onload();
    }
    async readAsDataURL(file) {
      this.result = `data:${file.type};base64,${(await file.bytes()).toBase64()}`;
      this.onload();
    }
  },
  CompressionStream: streamOf({'deflate-raw': deflateRawSync, deflate: deflateSync, gzip: gzipSync}),
  DecompressionStream: streamOf({'deflate-raw': inflateRawSync, deflate: inflateSync, gzip: gunzipSync}),
  ResizeObserver: observerOf(el => ({contentRect: el.getBoundingClientRect()})),
  IntersectionObserver: observerOf(el => ({isIntersecting: el.clientWidth > 0})),
  /** This network has no way but sockets. */
  EventSource: class {
    addEventListener(kind, listener) {
      if (kind === 'error') setTimeout(listener);
    }
    close() {}
  },
  /** It never answers. */
  Worker: class extends EventTarget {
    postMessage() {}
    terminate() {}
  },
  Path2D: () => brush(),
  getComputedStyle: computedStyle,
  visualViewport: null,
  print: nothing,
  scrollTo: nothing,
  scrollBy: nothing,
});
