/**
 * One browser tab that loads the server's real pages, with their real scripts. tabs.py runs it: each line that it sends is one
 * frame, and is answered by a line that says what the page has sent and what it shows.
 */

import {createInterface} from 'node:readline';
import {SourceTextModule, runInThisContext} from 'node:vm';
import {ORIGIN, PageWindow, addressOf} from './window.js';
import {look, offers, press} from './person.js';

const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
const write = process.stdout.write.bind(process.stdout);

/** @returns {Promise<any>} the next line */
async function answer(said) {
  if (said) write(`${JSON.stringify(said)}\n`);
  const {value, done} = await lines.next();
  return done ? process.exit() : JSON.parse(value);
}

/** Errors that the page has not caught since the last frame. @type {string[]} */
const errors = [];
const report = error => errors.push(String(error?.stack ?? error));
process.on('unhandledRejection', report);
console.log = console.warn = console.error;

/** The browser's cache, which all pages of this process share. @type {Map<string, PromiseWithResolvers<string>>} */
const files = new Map();
/** @type {string[]} */ const wanted = [];

function file(address) {
  if (!files.has(address)) wanted.push(address);
  return files.getOrInsertComputed(address, () => Promise.withResolvers()).promise;
}

/** Lets all go on that waits for no time. */
async function settle() {
  await new Promise(setImmediate);
  while (wanted.length) {
    for (const [address, text] of Object.entries(await answer({wanted: wanted.splice(0)})))
      files.get(address).resolve(text);
    await new Promise(setImmediate);
  }
}

/** The modules of one page. */
class Modules {
  /** @param {PageWindow} window */
  constructor(window) {
    this.window = window;
    /** @type {Map<string, Promise<SourceTextModule>>} */ this.known = new Map();
    this.linked = Promise.resolve();
  }

  compile(url) {
    const options = {
      identifier: url,
      initializeImportMeta: meta => Object.assign(meta, {url, resolve: name => new URL(name, url).href}),
      importModuleDynamically: name => this.import(new URL(name, url).href),
    };
    return this.known.getOrInsertComputed(url, async () => new SourceTextModule(await file(addressOf(url)), options));
  }

  async import(url) {
    if (!this.known.has(url)) await this.window.nextFrame();
    const module = await this.compile(url);
    const link = () =>
      module.status === 'unlinked' && module.link((name, from) => this.compile(new URL(name, from.identifier).href));
    await (this.linked = this.linked.then(link));
    await module.evaluate();
    return module;
  }
}

function storage() {
  const kept = new Map();
  return {
    getItem: key => kept.get(key) ?? null,
    setItem: (key, value) => void kept.set(key, String(value)),
    removeItem: key => void kept.delete(key),
    key: index => [...kept.keys()][index] ?? null,
    get length() {
      return kept.size;
    },
  };
}

/** A file from the cache and a timer without delay take a drawing, but no time. This limits the drawings of one frame. */
const MOST_DRAWINGS = 12;

class Tab {
  /** @param {number[]} size of its window */
  constructor(size) {
    Object.assign(this, {size, file, now: 0, local: storage(), session: storage()});
    /** Where the page wants to go. */
    this.goesTo = '';
    this.go = url => void (this.goesTo = new URL(url, location.href).href);
    /** @type {PageWindow|undefined} */ this.window = undefined;
  }

  async load({url, html}) {
    this.window = new PageWindow(this, new URL(url, ORIGIN).href, html, this.now);
    const modules = new Modules(this.window);
    for (const {src, type} of document.querySelectorAll('script[src]')) {
      if (type === 'module') modules.import(src);
      else file(addressOf(src)).then(text => runInThisContext(text, src));
      await settle();
    }
  }

  async frame({load, leaves, act, heard = [], ms = 0}) {
    if (load) await this.load(load);
    const {around} = this.window;
    if (leaves) this.window.close();
    const isPressed = Boolean(act) && attempt(() => press(...act)); // on the picture that the person has seen
    if (act) await settle();
    for (const one of heard) {
      attempt(() => around.hear(...one));
      await settle();
    }
    this.now += ms;
    const seen = [await this.draw(ms)];
    while (this.window.hasWorkDue && seen.length < MOST_DRAWINGS) seen.push(await this.draw(0));
    const {goesTo} = this;
    this.goesTo = '';
    return {
      seen,
      url: location.href,
      is_pressed: isPressed,
      goes_to: goesTo,
      sent: around.sent.splice(0),
      errors: errors.splice(0),
    };
  }

  async draw(ms) {
    attempt(() => this.window.around.clock.tick(ms));
    const seen = look();
    await settle();
    return seen;
  }
}

function attempt(work) {
  try {
    return work();
  } catch (error) {
    return report(error);
  }
}

const QUESTIONS = {offers, html: () => document.body.outerHTML};

/** @type {Tab} */ let tab;
for (let frame = await answer(); ;) {
  if (frame.size) tab = new Tab(frame.size);
  frame = await answer(frame.ask ? QUESTIONS[frame.ask]() : await tab.frame(frame));
}
