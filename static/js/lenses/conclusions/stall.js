/** Proposers of Paxos that keep outbidding each other. */

import {say, stuck} from './saying.js';

/** The number of abandoned ballots after which a duel is told as a stall. */
const STALL_BALLOTS = 6;

/** @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function stalled(experiment) {
  const count = experiment.all('abandon').length;
  const {scene} = experiment;
  const rivals = scene.up.filter(id => scene.state(id).phase !== 'idle');
  const isStalled = rivals.length > 1 && count >= STALL_BALLOTS && !experiment.all('chosen').length;
  return stuck(experiment) ?? (isStalled ? say('paxos.stalled', {count}, '', {isSummary: true}) : null);
}
