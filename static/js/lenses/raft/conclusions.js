/** What comes of an experiment in Raft. */

import {say} from '../conclusions/saying.js';
import {withLeader} from '../shared/leaders/conclusions.js';
import {COPYING} from './log.js';
import {doLogsConflict, electedKey, lastIndex, twoMemberships, votersOf} from './situations.js';

/** @import {Conclusions} from '../../types.js' */
/** @import {Kind} from '../shared/leaders/conclusions.js' */

/** @type {Kind} */
const RAFT = {
  elected: electedKey,
  copying: COPYING,
  election: 'elects.timer',
  voters: votersOf,
  era: s => s.currentTerm,
  isInStep: (s, leader) =>
    s.currentTerm === leader.currentTerm && s.commitIndex >= leader.commitIndex && !doLogsConflict(s, leader),
  hasSurplus: (s, leader) => lastIndex(s) > lastIndex(leader),
  twoMemberships,
};

/** @type {Partial<Conclusions>} */
export const conclusions = {
  ...withLeader(RAFT),
  recovered(scene, node) {
    const s = scene.state(node);
    if (s.currentTerm === 0 && !lastIndex(s)) return say('ask.restart.empty', {node});
    const isIntact = scene.lens.era(s) > 0 && !scene.lens.described.mutant;
    return isIntact && s.role === 'follower' ? say('ask.restart.raft', {node}) : null;
  },
};
