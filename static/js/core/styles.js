/** Style sheets that a page fetches only when it needs them. */

import {FILES} from './base.js';

/** @type {Map<string, Promise<unknown>>} */
const loading = new Map();

/** Adds a style sheet to the page, once. If it cannot be fetched, the next call tries again.
 * @param {string} name of a file in static/css @param {'append'|'prepend'} [place] among the page's own */
export function loadStyles(name, place = 'append') {
  const known = loading.get(name);
  if (known) return known;
  const link = Object.assign(document.createElement('link'), {rel: 'stylesheet', href: `${FILES}/css/${name}.css`});
  const loaded = new Promise((onload, onerror) => document.head[place](Object.assign(link, {onload, onerror})));
  loaded.catch(() => {
    loading.delete(name);
    link.remove();
  });
  loading.set(name, loaded);
  return loaded;
}

/** The same for something that is still of use without its styles. @type {typeof loadStyles} */
export const tryStyles = (name, place) => loadStyles(name, place).catch(() => {});

/** The styles of *Details*, of panels and of sheets. A page without a quiet view has brought its own. */
export const loadRoomStyles = () =>
  Promise.all('quiet' in document.body.dataset ? ['details', 'sheets', 'panels'].map(name => tryStyles(name)) : []);
