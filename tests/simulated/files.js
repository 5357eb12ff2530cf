/** The browser's cache of scripts, sheets and texts, which all pages of this process share, and a page's modules. */

import {SourceTextModule} from 'node:vm';
import {addressOf} from './window.js';

/** @type {Map<string, PromiseWithResolvers<string>>} */
const files = new Map();
/** The addresses that Python has not been asked for yet. @type {string[]} */
export const wanted = [];

export function file(address) {
  if (!files.has(address)) wanted.push(address);
  return files.getOrInsertComputed(address, () => Promise.withResolvers()).promise;
}

/** @param {Record<string, string>} texts by their address */
export function receive(texts) {
  for (const [address, text] of Object.entries(texts)) files.get(address).resolve(text);
}

export class Modules {
  /** @param {import('./window.js').PageWindow} window */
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
