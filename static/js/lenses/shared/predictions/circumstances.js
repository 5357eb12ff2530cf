/** The facts of the picture that a question needs when it is read without the picture. */

import {inFlight} from '../conclusions/plain.js';

/** @import {Scene} from '../scene.js' */
/** @import {Circumstance, Prediction} from './cluster.js' */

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
