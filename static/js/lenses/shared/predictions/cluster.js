/** What the predictions of several protocols need to know of a cluster. */

import {majorityIn} from '../leaders/situations.js';

/** @import {Scene} from '../scene.js' */

/**
 * A question about how a story will end. Its key follows from the picture by the protocol's rules, whatever the timers and
 * delays. The texts are `predict.KEY`, `predict.choice.CHOICE` and `predict.why.REASON`, all filled with `params`.
 * Where it is about something that nobody is doing, `demonstration` is a command that does it.
 * @typedef {{key: string, params: import('../../../types.js').Fields, choices: string[], truth: string, reason: string,
 *   circumstances?: Circumstance[], demonstration?: string}} Prediction
 */
/** A fact of the picture. Its text is `predict.given.KEY`. @typedef {{key: string, params: import('../../../types.js').Fields}} Circumstance */

/** @param {string} key @param {boolean} isSo @param {Prediction['params']} params @returns {Prediction} */
export const yesOrNo = (key, isSo, params, reason = `${key}.${isSo ? 'yes' : 'no'}`) => ({
  ...{key, params, reason},
  choices: ['yes', 'no'],
  truth: isSo ? 'yes' : 'no',
});

/** Adds a fact on which the answer depends, so that the question can be answered without its picture.
 * @param {Prediction} prediction @param {string} key @param {Circumstance['params']} [params] @returns {Prediction} */
export const given = (prediction, key, params = {}) => ({
  ...prediction,
  circumstances: [...(prediction.circumstances ?? []), {key, params}],
});

/** A question whose answer is whether a majority can talk. @param {string} key @param {Scene} scene */
export function byMajority(key, scene, reasonForYes = 'majority') {
  const {isMajority, counts} = majorityIn(scene);
  return yesOrNo(key, isMajority, counts, isMajority ? reasonForYes : 'minority');
}
