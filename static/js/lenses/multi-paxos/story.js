/** The story of Multi-Paxos: an election, a write, and a server that comes back. */

import {comeback} from '../shared/leaders/comeback.js';
import {everyElection} from '../shared/leaders/elections.js';
import {write} from '../shared/leaders/replication.js';
import {cue, isSameRequest} from '../stories/cues.js';
import {ballotElection} from './election.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */
/** @import {Replication} from '../shared/leaders/replication.js' */

/** @type {Replication} */
const MULTI_PAXOS = {
  takes: 'assign-slot',
  placeOf: ({slot}) => slot,
  label: 'acceptances',
  isCopy: ({type, fields}, {slot}) => type === 'Accept' && fields.slot === slot,
  isConfirmation: ({type, fields}, {slot}) => type === 'Accepted' && fields.slot === slot,
  counts: ['acceptance-counted', 'acceptor'],
  commits: 'chosen',
  covers: (data, {slot}) => data.slot === slot,
  copies: 'multi-paxos.proposes',
  confirms: () => ({key: 'multi-paxos.accepts'}),
  params: ({slot}) => ({slot}),
};

/** @param {Run} run @returns {Cue[]} */
export const story = run => [
  ...everyElection(run, 'become-leader', ballotElection),
  ...write(run, MULTI_PAXOS, run.before.members),
  ...comeback(run),
  ...run
    .all('learned')
    .flatMap(learned => replaced(run, learned))
    .slice(0, 1),
];

/** The writes that a server had accepted for slots which have chosen other values.
 * @param {Run} run @param {Applied} learned @returns {Cue[]} */
function replaced(run, learned) {
  const {node, time} = learned;
  const [old, {log}] = [time - 1, time].map(at => run.sceneAt(at).state(node));
  return Object.entries(old.accepted)
    .map(([slot, {value}]) => ({node, slot: Number(slot), op: value}))
    .filter(({slot}) => slot > old.log.length && slot <= log.length)
    .filter(({slot, op}) => op?.op === 'put' && !isSameRequest(log[slot - 1], op))
    .flatMap(it => cue(learned, 'repair', 'multi-paxos.replaced', it, {cells: [[node, `${it.slot}`]], board: true}));
}
