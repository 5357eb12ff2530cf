/** What the learner has done in each level. The progress file of the lessons carries it, too. */

import {inBrowser} from '../../core/keeping.js';

const KEY = 'quorumscope.levels';
const MAX_LEVELS = 500;

/** `right`: the first verdict was right. `moves`: the fewest with which it was solved without the solution, or 0.
 * `shown`: it was solved with the solution. @typedef {{right: boolean, moves: number, shown: boolean}} Result */

/** The valid part of results that may come from anywhere. @param {any} data @returns {Record<string, Result>} */
function cleaned(data) {
  const entries = Object.entries(data && typeof data === 'object' ? data : {})
    .filter(([name, result]) => /^[a-z0-9-]{1,60}$/.test(name) && typeof result?.right === 'boolean')
    .slice(0, MAX_LEVELS)
    .map(([name, {right, moves, shown}]) => [
      name,
      {right, moves: Number.isInteger(moves) && moves > 0 ? moves : 0, shown: shown === true},
    ]);
  return Object.assign(Object.create(null), Object.fromEntries(entries));
}

export const allResults = () => cleaned(inBrowser.readJson(KEY));

/** Adds results to those that are here. The first verdict and the best score stay. @param {unknown} data */
export function mergeResults(data) {
  const results = allResults();
  for (const [name, added] of Object.entries(cleaned(data))) {
    const {right, moves, shown} = results[name] ?? added;
    results[name] = {right, moves: Math.min(moves || added.moves, added.moves || moves), shown: shown || added.shown};
  }
  inBrowser.write(KEY, results);
}

export const forgetResults = () => inBrowser.write(KEY, {});

/** @param {string} name @param {boolean} right */
export const noteVerdict = (name, right) => mergeResults({[name]: {right}});

/** @param {string} name @param {number} moves @param {boolean} shown */
export const noteSolved = (name, moves, shown) =>
  mergeResults({[name]: {right: false, moves: shown ? 0 : moves, shown}});
