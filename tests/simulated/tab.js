/**
 * One browser tab that loads the server's real pages, with their real scripts. tabs.py runs it: each line that it sends is a frame
 * or a call, and is answered by a line that says what the page has sent and done.
 */

import {createInterface} from 'node:readline';
import {format} from 'node:util';
import {runInThisContext} from 'node:vm';
import {Modules, file, receive, revalidate, wanted} from './files.js';
import {applySheets} from './styles.js';
import {ORIGIN, PageWindow, addressOf} from './window.js';

const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();

/** @returns {Promise<any>} the next line */
async function answer(said) {
  if (said) process.stdout.write(`${JSON.stringify(said)}\n`);
  const {value, done} = await lines.next();
  return done ? process.exit() : JSON.parse(value);
}

/** @type {Tab} */ let tab;
const complain = (...what) => tab.tell('complaint', format(...what));
process.on('unhandledRejection', error => complain(error));
process.on('uncaughtException', error => complain(error));
console.log = console.error;
console.warn = console.error = complain;

function attempt(work) {
  try {
    return work();
  } catch (error) {
    return complain(error);
  }
}

/** Lets all go on that waits for no time. */
async function settle() {
  await new Promise(setImmediate);
  while (wanted.length) {
    receive(await answer({wanted: wanted.splice(0)}));
    await new Promise(setImmediate);
  }
}

/** @param {Map<string, string>} kept @param {(key: string, value: string|null) => void} [onChange] @returns {Storage} */
function storageOf(kept, onChange) {
  const set = (key, value) => {
    if (value === null) kept.delete(key);
    else kept.set(key, value);
    onChange?.(key, value);
  };
  const methods = {
    getItem: key => kept.get(key) ?? null,
    setItem: (key, value) => set(key, String(value)),
    removeItem: key => set(key, null),
    clear: () => [...kept.keys()].forEach(methods.removeItem),
    key: index => [...kept.keys()][index] ?? null,
  };
  const asProperties = {
    get: (_, name) => methods[name] ?? (name === 'length' ? kept.size : kept.get(name)),
    set: (_, name, value) => methods.setItem(name, value) ?? true,
    deleteProperty: (_, name) => methods.removeItem(name) ?? true,
    has: (_, name) => kept.has(name),
    ownKeys: () => [...kept.keys()],
    getOwnPropertyDescriptor: (_, name) => (kept.has(name) ? {enumerable: true, configurable: true} : undefined),
  };
  return new Proxy({}, asProperties);
}

/** A file from the cache and a timer without delay take a drawing, but no time. This limits the drawings of one frame. */
const MOST_DRAWINGS = 12;

export class Tab {
  /** @param {{device: import('./media.js').Device & {locale: string}, stored: Record<string, string>, now: number}} start */
  constructor({device, stored, now}) {
    Object.assign(this, {device, file, now, stored: new Map(Object.entries(stored)), channels: new Set()});
    this.local = storageOf(this.stored, (key, value) => this.tell('store', key, value));
    this.session = storageOf(new Map());
    /** What the page has done since the last answer, other than on the network. @type {any[][]} */
    this.told = [];
    /** The texts of style sheets, by their element. @type {WeakMap<Element, string>} */
    this.sheets = new WeakMap();
    /** @type {PageWindow|undefined} */ this.window = undefined;
  }

  tell(...what) {
    this.told.push(what);
  }

  async load({url, html, script, way}) {
    this.channels.clear();
    revalidate();
    this.window = new PageWindow(this, new URL(url, ORIGIN).href, html);
    const modules = new Modules(this.window);
    globalThis.importModule = path => modules.import(new URL(path, location.href).href);
    const fetched = () => [...modules.known.keys(), ...modules.begun.keys()].map(name => ({name}));
    const entries = {navigation: () => [{type: way}], resource: fetched};
    performance.getEntriesByType = kind => entries[kind]?.() ?? [];
    runInThisContext(script);
    await this.settle();
    for (const el of document.querySelectorAll('script[src]')) {
      const {href} = new URL(el.getAttribute('src'), location.href);
      if (el.type === 'module') modules.import(href);
      else file(addressOf(href)).then(text => runInThisContext(text, href));
      await settle();
    }
    document.dispatchEvent(new Event('DOMContentLoaded'));
  }

  /** Also applies the style sheets that the page has added meanwhile. */
  async settle() {
    await settle();
    const owners = [...document.head.children].filter(el => el.localName === 'style' || el.rel === 'stylesheet');
    const added = owners.filter(el => !this.sheets.has(el));
    for (const el of added) {
      const text = el.localName === 'style' ? el.textContent : file(addressOf(el.getAttribute('href')));
      Promise.resolve(text).then(it => this.sheets.set(el, it));
    }
    if (added.length) await settle();
    applySheets(
      owners.map(el => this.sheets.get(el)),
      this.device,
    );
  }

  /** What another tab of the same profile has done. */
  overhear(kind, key, value) {
    if (kind === 'broadcast') {
      for (const channel of this.channels.values().filter(it => it.name === key))
        channel.dispatchEvent(Object.assign(new Event('message'), {data: value}));
      return;
    }
    const oldValue = this.stored.get(key) ?? null;
    if (value === null) this.stored.delete(key);
    else this.stored.set(key, value);
    if (value !== oldValue) dispatchEvent(Object.assign(new Event('storage'), {key, oldValue, newValue: value}));
  }

  /** @param {{watch?: any[]}} frame `watch` is a call that follows each drawing */
  async frame({heard = [], overheard = [], ms = 0, watch}) {
    for (const one of overheard) attempt(() => this.overhear(...one));
    for (const one of heard) {
      attempt(() => this.window.around.hear(...one));
      await settle();
    }
    this.now += ms;
    const seen = [await this.draw(ms, watch)];
    while (this.window.hasWorkDue && seen.length < MOST_DRAWINGS) seen.push(await this.draw(0, watch));
    return seen;
  }

  async draw(ms, watch) {
    attempt(() => this.window.around.clock.tick(ms));
    const seen = watch && (await call(...watch));
    await this.settle();
    return seen;
  }

  async change(device) {
    Object.assign(this.device, device);
    await this.settle();
    this.window.resize();
  }

  leave() {
    attempt(() => this.window.close());
  }
}

const imported = new Map();

/** @param {string} module `tab`, or a file's path from this folder */
async function call(module, name, ...given) {
  const owner = module === 'tab' ? tab : await imported.getOrInsertComputed(module, () => import(`./${module}`));
  return owner[name](...given);
}

for (let line = await answer(); ;) {
  if (line.start) tab = new Tab(line.start);
  const said = await call(...line.call).then(
    result => ({result}),
    error => ({failure: format(error)}),
  );
  if (line.settles) await tab.settle();
  line = await answer({...said, url: location.href, sent: tab.window.around.sent.splice(0), told: tab.told.splice(0)});
}
