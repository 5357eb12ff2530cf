/** The conclusions that the lens of Paxos is handed. */

import {compare, latestIn} from './situations.js';
import {ofValues} from './answer.js';
import {ownOrdersOnly} from '../shared/conclusions/any.js';
import {paxos as ofProposals} from '../shared/conclusions/others.js';
import {stalled} from './stall.js';
import {withoutMajority} from '../shared/conclusions/undecided.js';

/** The value with the highest ballot, if a run has left it open for lack of a majority. @param {import('../../figure/story/run.js').Run} run */
function undecided(run) {
  const [before, after] = [run.before, run.sceneAt(run.end)].map(latestIn);
  const accepted = after.acceptors.filter(({s}) => s.accepted);
  const {value} = accepted.map(({s}) => s.accepted).sort((a, b) => compare(b.ballot, a.ballot))[0] ?? {};
  const isKnown = [...before.servers, ...after.servers].some(({s}) => s.learned === value);
  if (!value || isKnown || after.acceptors.length < run.before.members.length) return null;
  const holders = accepted.filter(({s}) => s.accepted.value === value).map(({id}) => id);
  return withoutMajority(run, {value, entry: value}, holders);
}

export const paxos = ownOrdersOnly({...ofProposals, ...ofValues, undecided, obstacle: stalled});
