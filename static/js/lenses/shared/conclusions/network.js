/** The opening sentence for a cut or a repair of the network. */

import {say} from '../../conclusions/saying.js';

/** Says which links are cut now. @param {import('../scene.js').Scene} scene */
export function ofNetwork({sides, cut, view: {network}}) {
  if (!cut.size) return say('ask.heal');
  const oneWay = network.cut.filter(([from, to]) => !cut.has(`${to} ${from}`));
  if (oneWay.length) {
    const [src, dst] = [0, 1].map(end => [...new Set(oneWay.map(link => link[end]))]);
    const isAllOfIt = oneWay.length === cut.size && src.length * dst.length === cut.size;
    return isAllOfIt ? say('ask.cut.one-way', {src, dst}) : say('ask.cut.some');
  }
  if (sides?.length === 2) return say('ask.cut.side', {nodes: sides.sort((a, b) => a.length - b.length)[0]});
  const [[src, dst]] = network.cut;
  if (cut.size === 2) return say('ask.cut.link', {src, dst});
  return say(sides && sides.length > 2 ? 'ask.cut' : 'ask.cut.some');
}

/** Says who is no longer heard, or is heard again; or null.
 * @param {import('../scene.js').Scene} before @param {import('../scene.js').Scene} scene */
export function ofSilence(before, {unheard}) {
  const back = before.unheard.filter(id => !unheard.includes(id));
  if (back.length) return say('ask.heard', {nodes: back});
  return unheard.length > before.unheard.length ? say('ask.unheard', {nodes: unheard}) : null;
}
