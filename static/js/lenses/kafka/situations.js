/** What is going on in Kafka's partition, the most urgent first. */

import {partitionOf} from './partition.js';
import {CALM, TROUBLE, TURN, WORK, cutOffClients, stuckIn, tell, withTopic} from '../situations/telling.js';

/** @import {Partition} from './partition.js' */
/** @import {Scene} from '../shared/scene.js' */

/** This many of the latest records are still told of, to whoever has not finished reading. */
const RECENT_RECORDS = 3;

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const p = partitionOf(scene);
  if (!scene.up.length) return tell('rest.none', {}, CALM);
  if (!p.decided) return limits(scene) ?? tell('kafka.starting', {}, WORK);
  const {leader: node, epoch} = p.decided;
  const chosen = node ? withTopic('election', tell('kafka.chosen', {node, epoch}, TURN, node)) : null;
  if (!p.leader) return [limits(scene) ?? leaderless(p), chosen];
  const cutOff = p.canDecide && !p.reachesZooKeeper(node) ? tell('kafka.cut-off', {node}, TURN, node) : null;
  return [twoLeaders(p), cutOff, limits(scene), stalled(p), p.isLatestLost ? loss(p) : null, ...working(p), chosen];
}

/** @param {Partition} p */
export const twoLeaders = ({deposed: [old], leader: node, decided}) =>
  old && node ? tell('kafka.two', {old, node, epoch: decided?.epoch}, TROUBLE, old, node) : null;

/** Why no write with acks=all succeeds until somebody repairs something. @param {Scene} scene */
export function limits(scene) {
  const p = partitionOf(scene);
  if (!p.decided)
    return p.brokers.every(id => p.reachesZooKeeper(id)) ? null : stuckIn(tell('kafka.no-topic', {}, TROUBLE));
  if (p.isBelowMinimum)
    return {
      ...withTopic('minimum', tell('kafka.too-few', {nodes: p.s.isr, min: p.min}, TROUBLE, p.s.isr)),
      isImpaired: true,
    }; // acks=1 works
  const nodes = p.leader && !p.canDecide ? p.counted.filter(id => !p.runs(id) || !scene.talk(id, p.leader)) : [];
  if (nodes.length) return {...tell('kafka.blocked', {node: p.leader, nodes}, TROUBLE, nodes), isImpaired: true};
  if (p.leader)
    return cutOffClients(
      scene,
      p.brokers.filter(id => id === p.leader || p.reachesZooKeeper(id)),
    );
  if (!p.brokers.some(id => p.runs(id))) return stuckIn(tell('kafka.no-broker', {}, TROUBLE));
  const [old] = p.deposed.filter(id => !p.reachesZooKeeper(id));
  if (old && (p.isOffline || !p.canDecide) && commitsAlone(p, old))
    return {...cutOffClients(scene, [old]), ...tell('kafka.unaware', {old}, TROUBLE, old)};
  if (!p.canDecide) return stuckIn(tell('kafka.no-election', {}, TROUBLE));
  return p.isOffline ? stuckIn(tell('kafka.offline', {nodes: p.electable}, TROUBLE, p.electable)) : null;
}

/** Whether a deposed leader is still followed by all that it counts as in sync. @param {Partition} p @param {string} old */
function commitsAlone({scene, min}, old) {
  const {isr, leaderEpoch} = scene.state(old);
  const following = scene.reach(old, isr).filter(id => scene.state(id).leaderEpoch === leaderEpoch);
  return following.length >= Math.max(min, isr.length);
}

/** @param {Partition} p */
function leaderless(p) {
  const node = p.decided?.leader;
  if (!node) return tell('kafka.electing', {}, TURN);
  return p.runs(node) ? null : tell('kafka.gone', {node}, TURN, node);
}

/** @param {Partition} p */
function stalled(p) {
  const nodes = p.stalling;
  return nodes.length
    ? withTopic('stall', tell('kafka.stalled', {node: p.leader, nodes}, TURN, p.leader, nodes))
    : null;
}

/** @param {Partition} p */
export function loss({lost, leader: node}) {
  const values = lost.map(({value}) => value);
  const isEarly = lost.every(({key: acks}) => acks === '1');
  return node && values.length ? withTopic('loss', tell('kafka.lost', {values, node, isEarly}, TROUBLE, node)) : null;
}

/** @param {Partition} p */
function working(p) {
  const {leader: node, isr, s, scene} = p;
  const copies = (/** @type {number} */ offset) => {
    const {epoch, value} = s.log[offset];
    const have = isr.filter(id => scene.state(id).log[offset]?.epoch === epoch).length;
    return withTopic('copies', tell('kafka.writing', {value, have, of: isr.length}, WORK, offset, epoch));
  };
  const recent = Array.from({length: Math.min(RECENT_RECORDS, s.log.length)}, (_, i) => s.log.length - 1 - i);
  const isBackground = scene.view.nodes[s.log.at(-1)?.client]?.services[scene.lens.client]?.state.load;
  const isOpen = s.highWatermark < s.log.length && s.log.at(-1).epoch === s.leaderEpoch; // an inherited record may be committed
  const out = p.brokers.filter(id => !isr.includes(id));
  return [
    p.canDecide ? null : tell('kafka.frozen', {node}, TURN, node),
    ...(isOpen && !isBackground ? [copies(recent[0])] : []),
    out.length
      ? withTopic('isr', tell('kafka.without', {node, nodes: out}, TURN, node, out))
      : tell('kafka.steady', {node}, CALM, node),
    ...recent.map(copies),
  ];
}
