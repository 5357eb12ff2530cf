/** Lessons that visitors have brought: this browser remembers those it has opened, and the keys of its own. */

import {BASE} from '../../core/base.js';
import {inBrowser} from '../../core/keeping.js';
import {keepForGood} from '../../core/lasting.js';
import {fetchJson} from '../../core/api.js';

const KNOWN = 'quorumscope.lessons.own';
const MOST = 50;

/** @typedef {{name: string, title: Record<string, string>, steps: string[], key?: string}} Known */

/** @returns {Known[]} the one opened last first */
export function knownLessons() {
  const all = inBrowser.readJson(KNOWN);
  return Array.isArray(all)
    ? all.filter(it => typeof it?.name === 'string' && it.title instanceof Object && Array.isArray(it.steps))
    : [];
}

/** Only other people's lessons make room: a key is nowhere else. A browser that keeps nothing has the link.
 * @param {Known[]} all */
function keep(all) {
  const kept = all.filter((it, i) => it.key || i < MOST);
  if (inBrowser.write(KNOWN, kept) && all.some(it => it.key)) keepForGood();
}

/** @param {string} name */
const keyOf = name => knownLessons().find(it => it.name === name)?.key;

/** @param {Known} lesson */
export function remember({name, title, steps, key = keyOf(name)}) {
  keep([{name, title, steps, ...(key ? {key} : {})}, ...knownLessons().filter(it => it.name !== name)]);
}

/** @param {string} name */
export const dismiss = name => keep(knownLessons().filter(it => it.name !== name));

/** @param {string} name */
export const pageOf = name => `${BASE}/lessons/${name}`;

/** @param {{name: string, title: Record<string, string>, steps: {id: string}[]}} lesson as the server tells it @returns {Known} */
export const brief = ({name, title, steps}) => ({name, title, steps: steps.map(({id}) => id)});

/** @param {string} name */
export const load = async name => brief(await fetchJson(`/api/lessons/${encodeURIComponent(name)}`));

/** @param {string} [key] */
const bearer = key => (key ? {Authorization: `Bearer ${key}`} : undefined);

/** A new lesson, or the new version of the one with that key. @param {Uint8Array} zip @param {string} [key] @returns {Promise<{name: string, key: string}>} */
export async function bring(zip, key) {
  const {base64Of} = await import('../../figure/zookeeper-values.js');
  return fetchJson('/api/lessons', {method: 'POST', body: JSON.stringify({zip: base64Of(zip)})}, bearer(key));
}

/** How many classes and plans have the lesson with that key. @param {string} key @returns {Promise<{classes: number, plans: number}>} */
export const usesOf = key => fetchJson('/api/lessons/mine/uses', {}, bearer(key));

/** @param {string} key */
export const forget = key => fetchJson('/api/lessons', {method: 'DELETE'}, bearer(key));
