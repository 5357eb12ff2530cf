/** The browser's cache of scripts, sheets and texts, which all pages of this process share, and a page's modules. */

import {SourceTextModule, runInThisContext} from 'node:vm';
import {addressOf} from './window.js';

/** @type {Map<string, PromiseWithResolvers<string>>} */
const files = new Map();
/** The addresses that Python has not been asked for yet. @type {string[]} */
export const wanted = [];

export function file(address) {
  if (!files.has(address)) wanted.push(address);
  return files.getOrInsertComputed(address, () => Promise.withResolvers()).promise;
}

/** Custom protocols bring texts and lenses whose addresses have no version, so each page asks for these again. */
export function revalidate() {
  for (const address of files.keys())
    if (/^\/i18n\/\w+\.json|\/js\/lenses\/[^/]+\.js$/.test(address)) files.delete(address);
}

/** @param {Record<string, string>} texts by their address */
export function receive(texts) {
  for (const [address, text] of Object.entries(texts)) files.get(address).resolve(text);
}

/** A bundle imports and exports nothing, so it can be a function. Node then compiles it once for all pages, and frees what a page
 * has made, which it does not do for a module. By address and text. @type {Map<string, Map<string, Function>>} */
const bundles = new Map();
const isBundle = (url, text) => url.includes('/bundles/') && !text.startsWith('import');

function asFunction(url, text) {
  const body = text.replaceAll('import.meta.url', JSON.stringify(url)).replace(/(?<![\w.$])import\(/g, '$$load(');
  return runInThisContext(`async $load => {'use strict';${body}\n}`, url);
}

export class Modules {
  /** @param {import('./window.js').PageWindow} window */
  constructor(window) {
    this.window = window;
    /** @type {Map<string, Promise<SourceTextModule>>} */ this.known = new Map();
    this.linked = Promise.resolve();
    /** @type {Map<string, Promise<void>>} */ this.begun = new Map();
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
    if (!this.known.has(url) && !this.begun.has(url)) await this.window.nextFrame();
    const text = await file(addressOf(url));
    if (!isBundle(url, text)) return (await this.evaluate(url)).namespace;
    const bundle = bundles
      .getOrInsertComputed(url, () => new Map())
      .getOrInsertComputed(text, () => asFunction(url, text));
    return this.begun.getOrInsertComputed(url, () => bundle(name => this.import(new URL(name, url).href)));
  }

  async evaluate(url) {
    const module = await this.compile(url);
    const link = () =>
      module.status === 'unlinked' && module.link((name, from) => this.compile(new URL(name, from.identifier).href));
    await (this.linked = this.linked.then(link));
    await module.evaluate();
    return module;
  }
}
