/** What comes of an experiment in Kafka. Its lens brings this along, so that other rooms do not load it. */

import {isErrorCode, partitionOf} from './partition.js';
import {limits, loss, twoLeaders} from './situations.js';
import {nothingRuns, present, say, stuck} from '../conclusions/saying.js';

/** @import {Experiment} from '../../figure/story/experiment.js' */
/** @import {Sentence} from '../../types.js' */

/** @type {import('../../types.js').Conclusions} */
export const conclusions = {
  question({faults: [fault], asks, before, scene}) {
    const nodes = partitionOf(scene).brokers.filter(id => partitionOf(scene).hindrance(id) === 'slow');
    if (fault?.kind === 'network' && nodes.length && asks.length) return say('kafka.ask.slow', {nodes});
    if (asks.length || fault.kind !== 'crash') return null;
    if (fault.body[0]) return say('kafka.ask.power', {node: fault.node});
    return fault.node === partitionOf(before).leader ? say('kafka.ask.leader', {node: fault.node}) : null;
  },
  request(experiment) {
    const {request, answer} = experiment;
    if (!request || !answer) return null;
    const {result, server: node, op} = answer.data;
    const params = {...request, node, result, value: op.value, count: result.split(' ').length};
    if (op.op === 'consume')
      return say(`kafka.read${isErrorCode(result) ? '.error' : result ? '' : '.nothing'}`, params);
    if (result === 'NOT_ENOUGH_REPLICAS') return say('kafka.refused', params, '', {outcome: 'fails'});
    const rivals = twoLeaders(partitionOf(experiment.scene));
    if (isErrorCode(result))
      return [
        say('kafka.error', params, '', {outcome: 'fails'}),
        ...(rivals && rivals.params.old === node ? [rivals] : []),
      ];
    return op.key === 'all' ? acknowledged(experiment) : say(`kafka.acks-${op.key}`, params);
  },
  obstacle(experiment) {
    const p = partitionOf(experiment.scene);
    if (p.stalling.length && !p.canDecide) return say('kafka.stuck', {node: p.leader, nodes: p.stalling});
    return p.leader ? null : stuck(experiment);
  },
  fault: outcome,
  order: outcome,
};

/** @param {Experiment} experiment */
function acknowledged({request, scene}) {
  const {brokers, isr} = partitionOf(scene);
  const removed = brokers.filter(id => !isr.includes(id));
  const params = {...request, value: request?.op.value};
  return removed.length
    ? say('kafka.written.without', {...params, nodes: removed})
    : say('kafka.written', params, 'consume');
}

/** What has changed once the partition is at rest again. @param {Experiment} experiment @returns {Sentence[]|null} */
function outcome(experiment) {
  const {scene, before} = experiment;
  const p = partitionOf(scene);
  const forgotten = p.brokers.flatMap(node => {
    const count = before.state(node).log.length - scene.state(node).log.length;
    return scene.view.nodes[node].how && count > 0 ? [say('kafka.power', {node, count}, 'restart')] : [];
  });
  const result = !scene.up.length ? nothingRuns() : p.leader ? settled(experiment) : limits(scene);
  const then = partitionOf(before);
  const isOldLoss = then.leader
    ? String(loss(p)?.params.values) === String(loss(then)?.params.values)
    : !p.isLatestLost;
  if (!result) return null;
  const tooFew = 'isElection' in result && p.isBelowMinimum ? limits(scene) : null;
  return present(forgotten[0], (!isOldLoss && loss(p)) || result, experiment.isRepair ? null : twoLeaders(p), tooFew);
}

/** @param {Experiment} experiment @returns {Sentence|null} null while the leader or the in-sync replicas are still to change */
function settled(experiment) {
  const [then, p] = [partitionOf(experiment.before), partitionOf(experiment.scene)];
  const {leader: node, isr, s} = p;
  if (!p.canDecide) return limits(experiment.scene) ?? say('kafka.frozen', {node});
  const isKeptOut = (/** @type {string} */ id) => ['cut', 'slow'].includes(p.hindrance(id));
  const isInPlace = (/** @type {string} */ id) =>
    p.runs(id) && p.reachesZooKeeper(id) ? isKeptOut(id) || isr.includes(id) : !isr.includes(id);
  if (!p.controller || s.version !== p.decided?.version || !p.brokers.every(isInPlace)) return null;
  const [elected] = experiment.all('elect', 'elect-unclean', 'elect-eligible', 'elect-last', 'elect-wanted').slice(-1);
  if (elected?.data.broker === node)
    return say(elected.rule === 'elect-unclean' ? 'kafka.elected.unclean' : 'kafka.elected', {node}, '', {
      isElection: true,
    });
  const joined = isr.filter(id => id !== node && !then.isr.includes(id));
  const left = then.isr.filter(id => !isr.includes(id));
  const hasCut = joined.every(id => experiment.all('truncate').some(it => it.node === id));
  if (joined.length) return say(hasCut ? 'kafka.joined.cut' : 'kafka.joined', {node, nodes: joined});
  const params = {node, nodes: left.length ? left : isr};
  const limit = limits(experiment.scene);
  if (limit) return experiment.interrupted && p.isBelowMinimum ? {...limit, needsRepair: true} : limit;
  return say(left.length ? 'kafka.left' : 'kafka.same', params, '', {isStatus: true});
}
