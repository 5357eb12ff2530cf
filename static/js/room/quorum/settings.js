/** What the calculator is set to, in the page's address and out of it. What cannot be is refused, with a sentence. */

import {Unreadable} from '../../core/unreadable.js';
import {FITS, readDistribution} from './distributions.js';

/** @typedef {{n: number, w: number, r: number, p: number, k: number, t: number, fit: string, ownW: string, ownArs: string, down: number[],
 *   vs: number[]}} Settings vs: N, W and R of a second setting, or nothing */
/** @typedef {'n'|'w'|'r'|'p'|'k'|'fit'|'ownW'|'ownArs'|'down'|'t'|'vs'} Name */

export const MOST_NODES = 9;
const MOST_WRITES = 10;

/** @type {Settings} */
export const START = {
  n: 3,
  w: 2,
  r: 2,
  p: 0.01,
  k: 1,
  t: 0,
  fit: 'lnkd-disk',
  ownW: '60%5ms..15ms+40%exp(0.05)',
  ownArs: '1ms..5ms',
  down: [],
  vs: [],
};

/** The order matters: W and R are judged by N. @type {Name[]} */
export const NAMES = ['n', 'w', 'r', 'p', 'k', 't', 'fit', 'ownW', 'ownArs', 'vs', 'down'];

/** The value that a text stands for. Throws Unreadable. @param {Name} name @param {string} text @param {Settings} now @returns {any} */
export function parseValue(name, text, now) {
  if (name === 'n') return wholeNumber(text, MOST_NODES, 'nwr-nodes', {most: MOST_NODES});
  if (name === 'w' || name === 'r') return wholeNumber(text, now.n, 'nwr-level', {level: name.toUpperCase(), n: now.n});
  if (name === 'k') return wholeNumber(text, MOST_WRITES, 'nwr-writes', {most: MOST_WRITES});
  if (name === 'p') return number(text, 1, 'nwr-probability');
  if (name === 't') return number(text, Infinity, 'nwr-time');
  if (name === 'fit') return oneOf(text, [...Object.keys(FITS), 'own']);
  if (name === 'down') return nodes(text, Math.max(now.n, now.vs[0] ?? 0));
  if (name === 'vs') return secondSetting(text, now);
  return readDistribution(text).text;
}

/** @param {string} text such as `5,3,3` @param {Settings} now @returns {number[]} */
function secondSetting(text, now) {
  const [first, w = '', ...rest] = text.split(',');
  const n = parseValue('n', first, now);
  return [n, parseValue('w', w, {...now, n}), parseValue('r', rest.join(), {...now, n})];
}

/** From 1 on. @param {string} text @param {number} most @param {string} code of the refusal @param {object} params of its sentence */
function wholeNumber(text, most, code, params) {
  const value = /^-?\d{1,9}$/.test(text.trim()) ? Number(text) : NaN;
  if (!(value >= 1 && value <= most)) throw new Unreadable(code, {value: text, ...params});
  return value;
}

/** From 0 on. @param {string} text @param {number} most @param {string} code of the refusal */
function number(text, most, code) {
  const value = text.trim() ? Number(text) : NaN;
  if (!(value >= 0 && value <= most)) throw new Unreadable(code, {value: text});
  return value;
}

/** @param {string} text @param {string[]} known */
function oneOf(text, known) {
  if (!known.includes(text)) throw new Unreadable('nwr-fit', {value: text, known: known.join(', ')});
  return text;
}

/** @param {string} text @param {number} n */
function nodes(text, n) {
  const found = text
    .split(',')
    .filter(Boolean)
    .map(one => wholeNumber(one, n, 'nwr-down', {n}));
  return [...new Set(found)].sort();
}

/** As an address says it; what is missing or wrong stays as it is at the start.
 * @param {URLSearchParams} said @returns {{settings: Settings, wrong: Map<Name, Unreadable>}} */
export function fromLink(said) {
  const settings = {...START};
  /** @type {Map<Name, Unreadable>} */
  const wrong = new Map();
  for (const name of NAMES) {
    const text = said.get(name);
    try {
      if (text !== null) Object.assign(settings, {[name]: parseValue(name, text, settings)});
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      wrong.set(name, error);
    }
    if (name === 'w' || name === 'r') settings[name] = Math.min(settings[name], settings.n);
  }
  return {settings, wrong};
}

/** Only what is not as at the start. @param {Settings} settings */
export function toLink(settings) {
  const out = new URLSearchParams();
  for (const name of NAMES) {
    const own = name === 'ownW' || name === 'ownArs';
    const text = String(settings[name]);
    if (own ? settings.fit === 'own' : text !== String(START[name]) || ['n', 'w', 'r'].includes(name))
      out.set(name, text);
  }
  return out;
}

/** @param {Settings} settings @returns {import('./distributions.js').Fit} */
export function fitOf({fit, ownW, ownArs}) {
  return FITS[fit] ?? {w: ownW, a: ownArs, r: ownArs, s: ownArs, far: 0};
}

/** What well-known systems do unless told otherwise, and what their other levels mean. */
export const SYSTEMS = [
  {id: 'dynamo', n: 3, w: 2, r: 2},
  {id: 'cassandra-one', n: 3, w: 1, r: 1},
  {id: 'cassandra-quorum', n: 3, w: 2, r: 2},
  {id: 'cassandra-all', n: 3, w: 3, r: 1},
  {id: 'riak', n: 3, w: 2, r: 2},
  {id: 'zookeeper', n: 5, w: 3, r: 1},
  {id: 'etcd', n: 3, w: 2, r: 2},
  {id: 'mongodb', n: 3, w: 2, r: 1},
];
