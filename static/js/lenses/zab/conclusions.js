/** What comes of an experiment in ZAB. */

import {say} from '../conclusions/saying.js';
import {deafLeader, leaderOf, withLeader} from '../shared/leaders/conclusions.js';
import {withoutObservers} from '../shared/leaders/situations.js';
import {COPYING} from './log.js';

/** @import {Conclusions} from '../../types.js' */

/** @type {import('../shared/leaders/conclusions.js').Kind} */
export const ZAB = {
  elected: () => 'elected.zab',
  copying: COPYING,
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
export const conclusions = {
  ...withLeader(ZAB),
  impasse: ({scene}) => (leaderOf(scene, ZAB) ? null : (deafLeader(scene) ?? say('no-leader.zab'))), // winning the vote is not enough
};
