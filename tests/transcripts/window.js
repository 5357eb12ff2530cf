/** A browser's window for a real page: happy-dom's document, with the clock and the network of `Surroundings`. Nothing is laid
 * out, and no style sheet applies, so every element is as large as the window. */

import {deflateRawSync, deflateSync, gunzipSync, gzipSync, inflateRawSync, inflateSync} from 'node:zlib';
import {Element, GlobalWindow, HTMLCanvasElement, HTMLElement, OffscreenCanvas} from 'happy-dom';
import {Surroundings} from '../visitors/surroundings.js';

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

const define = (target, values) => {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(target, name, {value, configurable: true, writable: true});
};

/** @param {URL|string} url @returns {string} as the server is asked for it */
export const addressOf = url => {
  const {pathname, search} = new URL(url, location.href);
  return pathname + search;
};

export class PageWindow {
  /** It replaces the window of the page before.
   * @param {{size: number[], local: Storage, session: Storage, file: (address: string) => Promise<string>, go: (url: string) => void}} tab
   * @param {string} url @param {string} html @param {number} now the tab's time in ms */
  constructor(tab, url, html, now) {
    this.tab = tab;
    const [width, height] = tab.size;
    const settings = {disableJavaScriptFileLoading: true, disableCSSFileLoading: true, disableErrorCapturing: true};
    const inner = (this.inner = new GlobalWindow({
      url,
      width,
      height,
      settings: {...settings, handleDisabledFileLoadingAsSuccess: true},
    }));
    delete globalThis.quorumscopeModules; // the bundles' registry
    for (const name of namesOf(inner)) define(globalThis, {[name]: inner[name]});
    define(document, {visibilityState: 'visible', hidden: false});
    const addListener = document.addEventListener;
    const around = (this.around = new Surroundings(''));
    document.addEventListener = addListener;
    inner.open = address => tab.go(address);
    Date.now = () => EPOCH_MS + now + around.clock.now;
    define(globalThis, {
      ...timersOf(around.clock),
      ...placeOf(url, tab.go),
      ...STAND_INS,
      window: globalThis,
      self: globalThis,
      top: globalThis,
      parent: globalThis,
      localStorage: tab.local,
      sessionStorage: tab.session,
      addEventListener: inner.addEventListener.bind(inner),
      removeEventListener: inner.removeEventListener.bind(inner),
      dispatchEvent: inner.dispatchEvent.bind(inner),
      matchMedia(list) {
        const queries = list.split(',').map(query => inner.matchMedia(query.trim())); // happy-dom would demand all of them
        return queries.find(query => query.matches) ?? queries[0];
      },
      fetch: (address, init) => this.fetch(address, init),
    });
    define(document, {
      timeline: {currentTime: 0},
      fonts: {ready: Promise.resolve(), load: async () => [], addEventListener() {}},
      getAnimations: () => [],
    });
    define(document, {querySelector: remembering(document.querySelector.bind(document))});
    document.write(html);
  }

  get hasWorkDue() {
    const {waiting, now} = this.around.clock;
    return waiting.some(({at}) => at <= now);
  }

  nextFrame() {
    return new Promise(resolve => setTimeout(resolve));
  }

  async fetch(url, {method = 'GET', headers = {}, body = '', signal} = {}) {
    const address = addressOf(url);
    if (FILES.test(address)) return this.nextFrame().then(async () => new Response(await this.tab.file(address)));
    const asked = {address, method, headers: Object.fromEntries(new Headers(headers)), body: body ?? ''};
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

/** Pages look for the same element in every frame, and happy-dom would search the whole document each time. */
function remembering(find) {
  const found = new Map();
  const holds = (el, selector) => el?.isConnected && el.matches(selector);
  return selector => (holds(found.get(selector), selector) ? found : found.set(selector, find(selector))).get(selector);
}

function timersOf(clock) {
  const setInterval = (fn, ms) => {
    const timer = {fn};
    const again = () => timer.fn && (clock.later(again, ms), timer.fn());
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

/** @param {string} start @param {(url: string) => void} go loads another page */
function placeOf(start, go) {
  const url = new URL(start);
  const visit = address => {
    const to = new URL(address, url);
    if (to.hash && to.href.split('#')[0] === url.href.split('#')[0]) url.hash = to.hash;
    else go(to.href);
  };
  const methods = {
    assign: visit,
    replace: visit,
    reload: () => go(url.href),
    toString: () => url.href,
    [Symbol.toPrimitive]: undefined,
  };
  const location = new Proxy(url, {
    get: (_, name) => (name in methods ? methods[name] : url[name]),
    set: (_, name, value) => (visit(name === 'href' ? value : Object.assign(new URL(url), {[name]: value})), true),
  });
  const keep = (state, _, address) => {
    history.state = state;
    url.href = new URL(address ?? url, url).href;
  };
  const history = {state: null, replaceState: keep, pushState: keep};
  return {location, history};
}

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

/** It reports each element once, in the next frame. */
const observerOf = entryOf =>
  class {
    constructor(tell) {
      this.tell = tell;
    }
    observe(target) {
      requestAnimationFrame(() => this.tell?.([{target, ...entryOf(target)}], this));
    }
    unobserve() {}
    disconnect() {
      this.tell = null;
    }
  };

const nothing = () => {};
const STYLE = new Proxy({getPropertyValue: () => ''}, {get: (style, name) => style[name] ?? ''});
const STAND_INS = {
  CompressionStream: streamOf({'deflate-raw': deflateRawSync, deflate: deflateSync, gzip: gzipSync}),
  DecompressionStream: streamOf({'deflate-raw': inflateRawSync, deflate: inflateSync, gzip: gunzipSync}),
  ResizeObserver: observerOf(el => ({contentRect: el.getBoundingClientRect()})),
  IntersectionObserver: observerOf(el => ({isIntersecting: el.clientWidth > 0})),
  BroadcastChannel: class extends EventTarget {
    postMessage() {}
    close() {}
  },
  /** This network has no way but sockets. */
  EventSource: class {
    addEventListener(kind, listener) {
      if (kind === 'error') setTimeout(listener);
    }
    close() {}
  },
  Path2D: function () {
    return brush();
  },
  getComputedStyle: () => STYLE,
  scrollTo: nothing,
  scrollBy: nothing,
};

/** The styles fold these away until *Details* is on. */
const FOLDED = '.is-quiet .bottom, body:not(.panel-open) .panel, body:not(.diagram-open) .spacetime';
/** @param {Element} el */
export const isShown = el => el.isConnected && !el.closest(`[hidden], dialog:not([open])`);
const sizeOf = el => (isShown(el) && !el.closest(FOLDED) ? [innerWidth, innerHeight * 0.7] : [0, 0]);

for (const {prototype} of [Element, HTMLElement])
  for (const kind of ['client', 'offset', 'scroll'])
    for (const [axis, name] of ['Width', 'Height'].entries())
      Object.defineProperty(prototype, kind + name, {
        get() {
          return Math.round(sizeOf(this)[axis]);
        },
      });

define(Element.prototype, {
  getBoundingClientRect() {
    return new DOMRect(0, 0, ...sizeOf(this));
  },
  getClientRects() {
    return isShown(this) ? [this.getBoundingClientRect()] : [];
  },
  animate: () => ({
    cancel: nothing,
    finish: nothing,
    pause: nothing,
    play: nothing,
    addEventListener: nothing,
    finished: Promise.resolve(),
  }),
  getAnimations: () => [],
});

/** It takes every call, and paints nothing. */
const brush = () => {
  const own = {
    measureText: text => ({width: 7 * text.length}),
    createLinearGradient: brush,
    createRadialGradient: brush,
  };
  return new Proxy(own, {get: (_, name) => own[name] ?? nothing});
};
for (const {prototype} of [HTMLCanvasElement, OffscreenCanvas]) define(prototype, {getContext: brush});
