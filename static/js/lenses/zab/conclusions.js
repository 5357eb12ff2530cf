/** What comes of an experiment in ZAB and ZooKeeper. Custom lenses import Raft's and Multi-Paxos's conclusions from here too. */

import {bodyOf} from '../../core/events.js';
import {withoutObservers} from '../shared/leaders/situations.js';
import {ZAB_LOG, entryFates} from '../shared/leaders/entries.js';
import {say} from '../conclusions/saying.js';
import {deafLeader, leaderOf, oldLeaderAsked, withLeader} from '../shared/leaders/conclusions.js';
import {isHello, isLock, locked, written} from './znode-requests.js';

export {multiPaxos, raft} from '../shared/leaders/conclusions.js';

/** @import {Conclusions} from '../../types.js' */

/** @type {import('../shared/leaders/conclusions.js').Kind} */
const ZAB = {
  elected: () => 'elected.zab',
  log: ZAB_LOG,
  election: 'elects.history',
  voters: withoutObservers,
  era: s => s.currentEpoch,
  isInStep: (s, leader) => s.phase === 'broadcast' && s.currentEpoch === leader.currentEpoch,
  isBroken(scene, src, dst) {
    const [from, to] = [scene.state(src).links[dst], scene.state(dst).links[src]];
    const coming = scene.flying.filter(m => m.src === src && m.dst === dst && m.fields.number);
    return !from || !to || from.sent > to.received + to.held.length + coming.length;
  },
  withoutMajority: scene =>
    scene.up.length && scene.up.every(id => scene.state(id).role === 'looking')
      ? say('majority.no-reads', {}, '', {needsRepair: true})
      : null,
};

/** @type {Partial<Conclusions>} */
export const zab = {
  ...withLeader(ZAB),
  impasse: ({scene}) => (leaderOf(scene, ZAB) ? null : (deafLeader(scene) ?? say('no-leader.zab'))), // winning the vote is not enough
};

/** @type {Partial<Conclusions>} */
export const zookeeper = {
  ...zab,
  /** Its clients never retry, so a request's result says it all. After lost messages, that comes long before the end. */
  stake(run) {
    const hasLosses = run.events.some(e => e.kind === 'drop' && bodyOf.drop(e).reason === 'command');
    return run.asked && !hasLosses ? [] : entryFates(ZAB_LOG, run);
  },
  question(experiment) {
    const [ask] = experiment.asks;
    if (!ask || oldLeaderAsked(experiment, ZAB)) return zab.question?.(experiment) ?? null;
    if (isLock(ask)) return say('ask.lock', {client: ask.node});
    return say(isHello(ask) ? 'ask.create' : 'ask.change', {client: ask.node});
  },
  order(experiment) {
    const [ask] = experiment.asks;
    const mine = (/** @type {string} */ rule) => experiment.all(rule).filter(({node}) => node === ask.node);
    if (mine('session-expired').length) return say('zookeeper.expired', {client: ask.node}, '', {outcome: 'fails'});
    if (oldLeaderAsked(experiment, ZAB) && !mine('answer-to').length) return null; // the obstacle is the result
    return isLock(ask) ? locked(ask.node, mine) : written(experiment, ask.node, mine, leaderOf(experiment.scene, ZAB));
  },
};
