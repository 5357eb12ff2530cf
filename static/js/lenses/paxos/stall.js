/** Proposers of Paxos that keep outbidding each other, or reach no majority. */

import {majority} from '../shared/leaders/situations.js';
import {acceptorsOf, latestIn} from './situations.js';
import {say, stuck} from '../conclusions/saying.js';

/** The number of abandoned ballots after which a duel is told as a stall. */
const STALL_BALLOTS = 6;

/** @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function stalled(experiment) {
  const count = experiment.all('abandon').length;
  const {scene} = experiment;
  const rivals = scene.up.filter(id => scene.state(id).phase !== 'idle');
  const isStalled = rivals.length > 1 && count >= STALL_BALLOTS && !experiment.all('chosen').length;
  return (
    stuck(experiment) ??
    stranded(experiment) ??
    (isStalled ? say('paxos.stalled', {count}, '', {isSummary: true}) : null)
  );
}

/** That the proposers are cut off from the majority, and whether a value is chosen all the same; or null. A client would
 * turn to another server. @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function stranded({scene}) {
  const acceptors = acceptorsOf(scene);
  const nodes = scene.up.filter(id => scene.state(id).phase !== 'idle' && scene.state(id).wanted);
  if (
    scene.waiting.length ||
    !nodes.length ||
    nodes.some(id => scene.reach(id, acceptors).length >= majority(acceptors))
  )
    return null;
  const {value} = latestIn(scene);
  return say(value ? 'paxos.stranded.chosen' : 'paxos.stranded', {nodes, value}, 'heal', {isStatus: true});
}
