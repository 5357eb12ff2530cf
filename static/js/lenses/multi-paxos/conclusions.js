/** What comes of an experiment in Multi-Paxos. */

import {say} from '../conclusions/saying.js';
import {withLeader} from '../shared/leaders/conclusions.js';
import {majority} from '../shared/leaders/situations.js';
import {isSameRequest} from '../stories/cues.js';
import {COPYING} from './log.js';

/** @typedef {import('../shared/scene.js').Scene} Scene */
/** @typedef {Record<string, any>} State */

/** A value is chosen once a majority has accepted it in one ballot, even if no server finds out. @param {Scene} scene */
function chosenUnnoticed(scene) {
  const accepted = scene.members.flatMap(id => Object.entries(scene.state(id).accepted ?? {}));
  const isChosen = (/** @type {State} */ op) =>
    accepted
      .filter(([, {value}]) => isSameRequest(value, op))
      .map(([slot, {ballot}]) => `${slot} ${ballot.round} ${ballot.node}`)
      .some((vote, _, all) => all.filter(it => it === vote).length >= majority(scene.members));
  const op = scene.waiting.map(({s}) => s.pending).find(isChosen);
  return op ? say('multi-paxos.chosen', {op}, '', {needsRepair: true}) : null;
}

export const conclusions = withLeader({
  elected: () => 'elected.multi-paxos',
  copying: COPYING,
  election: 'elects.ballot',
  voters: scene => scene.members,
  era: s => s.ballot,
  // A deposed leader's last heartbeat makes a server follow it again.
  isInStep: (s, leader, inbox) =>
    s.log.length >= leader.log.length && inbox.every(({type, src}) => type !== 'Heartbeat' || src === leader.leaderId),
  decided: chosenUnnoticed,
});
