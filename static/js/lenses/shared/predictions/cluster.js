/** What the predictions of several protocols need to know of a cluster. */

import {inFlight} from '../conclusions/plain.js';
import {majorityIn} from '../leaders/situations.js';

export {inFlight, isOrdinary, isPlain, trapped} from '../conclusions/plain.js';
export {majorityIn as largestSide};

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

/** The sides of a partition, else the links that are cut. @param {Scene} scene @returns {Circumstance[]} */
function cutsIn(scene) {
  const {members, sides} = scene;
  if (sides?.length === 2) return [{key: 'parted', params: {nodes: sides.toSorted((a, b) => a.length - b.length)[0]}}];
  const split = {key: 'split', params: {sides: sides?.map(side => side.join('\u00a0')).join('; ')}};
  if (sides) return sides.length > 1 ? [split] : [];
  const pairs = members.flatMap((a, i) => members.slice(i + 1).flatMap(b => (scene.talk(a, b) ? [] : `${a}–${b}`)));
  return [{key: 'cut', params: {links: pairs}}];
}

/** @param {import('../../../types.js').Message} message @returns {Circumstance} */
const requestIn = ({src, dst, fields}) => ({
  key: fields.command.op === 'transfer' ? 'transfer' : 'request',
  params: {client: src, node: dst},
});

/** Who is down or cut off, and who has just restarted or asked. The servers are counted if the answer counts them.
 * @param {import('../../../figure/story/experiment.js').Experiment} experiment
 * @param {Prediction} prediction @returns {Circumstance[]} */
export function circumstancesOf({before, scene, asks}, {params, circumstances: own = []}) {
  const {members, up} = scene;
  const down = members.filter(id => !up.includes(id));
  const restarted = up.filter(id => before.view.nodes[id]?.status === 'crashed');
  const requests = asks.length ? inFlight(scene, 'ClientRequest') : [];
  const all = [
    ...(restarted.length ? [{key: 'restarted', params: {nodes: restarted}}] : []),
    ...(down.length ? [{key: params.of ? 'down' : 'crashed', params: {nodes: down, of: members.length}}] : []),
    ...cutsIn(scene.withAllHeard),
    ...(scene.unheard.length && !params.unheard ? [{key: 'unheard', params: {nodes: scene.unheard}}] : []),
    ...(requests.length === 1 ? requests.map(requestIn) : []),
    ...own,
  ];
  return all.length ? all : [{key: 'up', params: {of: members.length}}];
}

/** A question whose answer is whether a majority can talk. @param {string} key @param {Scene} scene */
export function byMajority(key, scene, reasonForYes = 'majority') {
  const {isMajority, counts} = majorityIn(scene);
  return yesOrNo(key, isMajority, counts, isMajority ? reasonForYes : 'minority');
}
