/** What comes of a conversation. The lens brings this along, so that other rooms do not load it. */

import {chatOf, disagreement, flyingIn, holding, idOf, limits, tooEarly, wordsOf} from './situations.js';
import {say, whatWorksAndLags} from '../conclusions/saying.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */

/** Whether a node that runs has yet to get a message, or to send its answer. @param {Experiment} experiment */
const isUnderWay = ({scene, lens}) =>
  flyingIn(scene).some(({dst}) => scene.up.includes(dst)) ||
  scene.up.some(id => scene.view.nodes[id].services[lens.service].timers.typing);

/** A node's last message that others have not delivered, once nothing is in flight. @param {Experiment['scene']} scene */
function missed(scene) {
  const posts = flyingIn(scene).length ? [] : scene.members.flatMap(id => scene.state(id).said ?? []);
  for (const {sender, number, text} of posts) {
    const nodes = scene.up.filter(id => (scene.state(id).latest[sender] ?? 0) < number);
    if (nodes.length) return holding(scene, nodes[0]) ?? say('broadcast.missed', {nodes, sender, number, text});
  }
  return null;
}

/** That a node has delivered what arrived while it was paused. @param {Experiment} experiment */
function caughtUp(experiment) {
  const {nodes} = experiment.before.view;
  const late = experiment.all('deliver', 'release').findLast(({node}) => nodes[node].status === 'paused');
  return late ? say('broadcast.caught-up', {node: late.node, text: late.data.text}) : null;
}

/** @type {Partial<import('../../types.js').Conclusions>} */
export const conclusions = {
  question({asks}) {
    const rules = asks.flatMap(({why}) => why.map(([rule]) => rule));
    if (!rules.includes('say')) return null;
    return say(rules.includes('will-answer') ? 'ask.answer' : 'ask.chat');
  },
  fault: experiment => whatWorksAndLags(experiment, scene => missed(scene) ?? caughtUp(experiment)),
  order(experiment) {
    if (isUnderWay(experiment)) return null;
    const {scene, asks} = experiment;
    const ids = experiment.all('say').map(({data}) => data.id);
    if (!ids.length) return say('carried-out', {nodes: [...new Set(asks.map(e => e.node))]});
    const shown = (/** @type {string} */ node) => chatOf(scene, node).filter(post => ids.includes(idOf(post)));
    const nodes = scene.members.filter(node => new Set(shown(node).map(idOf)).size < ids.length);
    if (nodes.length)
      return [say('broadcast.partial', {nodes}), limits(scene) ?? holding(scene, nodes[0]) ?? []].flat();
    const posts = shown(scene.members[0]);
    const early = tooEarly(scene, posts);
    if (early) {
      const why = early.post.order === 'fifo' ? 'fifo' : early.post.order === 'none' ? 'none' : 'other';
      return say(`broadcast.early.${why}`, wordsOf(early), 'next-order');
    }
    const differs = disagreement(scene, posts);
    if (differs) return say('broadcast.differ', differs, 'next-order');
    const held = experiment.all('hold').find(({data}) => ids.includes(data.id));
    const order = posts.find(post => idOf(post) === held?.data.id)?.order;
    return held ? say(`broadcast.held.${order}`, {node: held.node, text: held.data.text}) : say('broadcast.same');
  },
};
