/** Runs a test's own script in the page. Its result may need simulated time, so Python asks until it is there. */

import {runInThisContext} from 'node:vm';
import {find} from './find.js';

let outcome = {};

/** @param {string} source an expression or a function @param {{steps?: any[], is_single?: boolean}} on its first argument */
export function begin(source, argument, {steps, is_single} = {}) {
  const own = (outcome = {});
  Promise.try(() => {
    const made = runInThisContext(/^\s*(async\s+)?function\b/.test(source) ? `(${source})` : source, {
      importModuleDynamically: path => importModule(path),
    });
    const elements = steps ? [is_single ? find(steps)[0] : find(steps)] : [];
    return typeof made === 'function' ? made(...elements, argument) : made;
  }).then(
    value => Object.assign(own, {value: value instanceof Node ? String(value) : (value ?? null)}),
    error => Object.assign(own, {error: String(error?.stack ?? error)}),
  );
}

export const result = () => outcome;
