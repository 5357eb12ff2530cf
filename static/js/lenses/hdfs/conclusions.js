/** What comes of an experiment in HDFS. */

import {leaders} from '../../core/leaders.js';
import {plainAnswer, say, stuck} from '../conclusions/saying.js';
import {situationOf} from '../shared/scene.js';
import {lackOf, outOfSync, reachesJournals} from './situations.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {Partial<import('../../types.js').Conclusions>} Conclusions */

/** @type {Conclusions} */
export const conclusions = {
  question({faults: [fault], before, lens, asks}) {
    const nodes = asks
      .map(({node}) => node)
      .filter(id => before.up.includes(id) && lens.startOrder?.(before.state(id)));
    if (nodes.length) return say('ask.restart', {nodes});
    const isActive =
      !asks.length && ['crash', 'pause'].includes(fault.kind) && leaders(before.view, lens).includes(fault.node);
    return isActive ? say('ask.active', {node: fault.node}) : null;
  },
  request(experiment) {
    const {request, answer} = experiment;
    const durable = experiment.all('durable').at(-1)?.data;
    if (!request || !answer || !durable || request.op.op !== 'mkdir') return plainAnswer(experiment);
    return say('hdfs.made', {
      path: request.op.key,
      node: answer.data.server,
      nodes: durable.quorum,
      of: durable.of,
    });
  },
  obstacle: stuck,
  fault: whoIsActive,
  order: whoIsActive,
};

/** @param {Experiment} experiment */
function whoIsActive(experiment) {
  const {scene, lens} = experiment;
  const why = stuck(experiment);
  const actives = leaders(scene.view, lens).filter(id => scene.up.includes(id));
  if (why || !actives.length) return why;
  if (actives.length > 1) return situationOf(scene.view, lens);
  const [node] = actives,
    {epoch} = scene.state(node);
  const isCandidate = (/** @type {string} */ id) =>
    scene.up.includes(id) && scene.state(id).role === 'standby' && !lackOf(scene, id);
  if (lackOf(scene, node) && scene.members.some(isCandidate)) return null; // a failover is coming
  if (!reachesJournals(scene, node)) return say('hdfs.cut-off', {node}, '', {isStatus: true});
  if (experiment.all('active').length) return say('hdfs.took-over', {node, epoch});
  const deposed = experiment.all('exit', 'killed').find(it => it.node !== node);
  return deposed
    ? say('hdfs.fenced', {node, old: deposed.node, epoch})
    : (outOfSync(scene, node) ?? say('hdfs.still', {node, epoch}, '', {isStatus: true}));
}
