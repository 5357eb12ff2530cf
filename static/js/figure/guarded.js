/** Wraps a lens so that an error in it costs its own look, and not the page. */

import * as shipped from '../lenses/invitations.js';
import {cargoFault, shelvesFault} from './shelf-faults.js';
import {plainLens} from './unlensed.js';

/** @typedef {import('../types.js').Lens} Lens */

/** @type {Set<unknown>} */
const SHIPPED = new Set(Object.values(shipped));
/** Questions whose answers the views use without checking them. */
const LISTS = ['lines', 'signs', 'marks', 'operations'],
  OBJECTS = ['message', 'messageParams', 'cell', 'fields', 'board'];
/** The lens methods that describe what a node stores. If a lens defines none of them, its nodes show their raw fields. */
const HOLDINGS = /** @type {const} */ (['board', 'shelves', 'lines', 'centre', 'holding', 'apples', 'entries']);

/** Returns an error message if the lens method `name` returned an invalid result, and otherwise undefined.
 * @param {string} name of the question @param {unknown} result */
function faultOf(name, result) {
  if (name === 'shelves') return shelvesFault(result);
  if (name === 'cargo') return cargoFault(result);
  const isValid = LISTS.includes(name) ? Array.isArray(result) : !OBJECTS.includes(name) || isObject(result);
  return isValid ? undefined : `${name}() returned ${JSON.stringify(result)}`;
}

/**
 * The lens that `make` returns, until it first throws. From then on the same object is the standard lens, because views
 * hold on to it. What the lens leaves out comes from the base, so a lens may be older than a question.
 * @param {import('../types.js').MakeLens} make @param {Lens} base @param {(error: unknown) => void} report
 * @returns {Lens}
 */
export function guarded(make, base, report) {
  /** @type {any} */ const lens = {fail};
  /** @type {any} */ let standard = null;

  /** @param {unknown} error */
  function fail(error) {
    if (standard) return;
    standard = plainLens(base);
    for (const name in lens) delete lens[name];
    Object.assign(lens, standard);
    report(error);
  }

  /** @param {string} name @param {Function} answer @param {Function} [otherwise] */
  function guard(name, answer, otherwise = (/** @type {any[]} */ ...args) => standard[name]?.(...args)) {
    /** @this {Lens} @param {any[]} args */
    return function (...args) {
      try {
        if (!standard) {
          const result = answer.apply(this, args);
          const fault = faultOf(name, result);
          if (!fault) return result;
          throw new TypeError(fault);
        }
      } catch (error) {
        fail(error);
      }
      return otherwise(...args);
    };
  }

  /** A failed invitation sends no commands. Ours stay as they are: views compare them by identity.
   * @param {any} it @returns {any} */
  function guardInvitations(it) {
    if (typeof it === 'function') return guard('invitations', it, () => []);
    if (!isObject(it) || SHIPPED.has(it)) return it;
    if (Array.isArray(it)) return it.map(guardInvitations);
    return Object.fromEntries(Object.entries(it).map(([key, value]) => [key, guardInvitations(value)]));
  }

  try {
    if (typeof make !== 'function') throw new TypeError('the default export is not a function');
    const own = make(base);
    if (!isObject(own)) throw new TypeError(`the default export returned ${own}`);
    const showsFields = HOLDINGS.every(name => !(name in own) || own[name] === base[name]);
    const fields = showsFields && {lines: plainLens(base).lines};
    for (const [name, answer] of Object.entries({...base, ...own, ...fields})) {
      if (typeof answer === 'function') lens[name] = guard(name, answer);
      else if (typeof (/** @type {any} */ (base)[name]) === 'function')
        throw new TypeError(`${name} is not a function`);
      else lens[name] = answer;
    }
    lens.invitations = {...base.invitations, ...guardInvitations(own.invitations)};
  } catch (error) {
    fail(error);
  }
  return lens;
}

/** @param {unknown} value */
const isObject = value => typeof value === 'object' && value !== null;
