/** The story of an election in Multi-Paxos. It follows the candidate that will win. */

import {promisesTo, reportersOf} from '../shared/leaders/elections.js';
import {cue, flying, helpersIn, isEqual, isSameRequest, slotsOf} from '../stories/cues.js';

/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** @param {Run} run @param {Applied} won @returns {Cue[]} */
export function ballotElection(run, won) {
  const {node} = won,
    {ballot, quorum, of} = won.data;
  const own = run.all('prepare').find(({data}) => isEqual(data.ballot, ballot));
  const counted = run.by(node, 'promise-counted', own?.time, won.time);
  const slots = slotsOf('promises', node, quorum.length, counted, 'acceptor', quorum);
  const requests = {...flying(run.wave(own, 'Prepare'), helpersIn(slots)), slots};
  const found = run.by(node, 'adopt', won.time, won.time);
  const {waiting} = run.sceneAt(won.time);
  const awaited = found.filter(({data}) => waiting.some(({s}) => isSameRequest(s.pending, data.op)));
  const adopted = awaited.length ? awaited : found;
  const reporters = reportersOf(run, won, adopted[0]);
  const cells = reporters.flatMap(id => adopted.slice(0, 1).map(({data}) => cellAt(id, data.slot)));
  const promises = promisesTo(run, ballot);
  const reports = {...flying(promises, [...reporters.filter(id => id !== node), ...helpersIn(slots)]), slots};
  const lit = cells.length ? {cells, board: true} : {};
  return [
    ...cue(own, 'candidate', 'multi-paxos.asks', {node, ballot}, requests),
    ...cue(promises[0], 'promise', 'multi-paxos.promises', {node, ballot}, {...reports, ...lit}),
    ...cue(
      won,
      'leader',
      'conclusion.elected.multi-paxos',
      {leader: node, need: quorum.length, of, era: ballot},
      {slots},
    ),
    ...proposingAgain(run, adopted, reporters),
    ...unreported(run, won),
  ];
}

/** A write that only servers outside the new leader's majority have accepted. @param {Run} run @param {Applied} won @returns {Cue[]} */
function unreported(run, won) {
  const {node, time} = won;
  const scene = run.sceneAt(time);
  const {log, chosen, promises} = scene.state(node);
  const reports = Object.values(promises).flatMap(slots => Object.values(slots).map(({value}) => value));
  const known = [...log, ...Object.values(chosen), ...reports];
  const [left] = scene.members
    .flatMap(id =>
      Object.entries(scene.state(id).accepted).map(([slot, {value}]) => ({id, slot: Number(slot), op: value})),
    )
    .filter(({slot, op}) => slot > log.length && op?.op === 'put' && !known.some(it => isSameRequest(it, op)));
  if (!left || run.lens.described.mutant) return [];
  const {id, slot, op} = left;
  return cue(won, 'leader', 'multi-paxos.unreported', {node, op, slot}, {cells: [cellAt(id, slot)], board: true});
}

/** @param {string} id @param {number} slot @returns {[string, string]} */
const cellAt = (id, slot) => [id, String(slot)];

/** A new leader's first act (Paxos Made Simple, §3). Of several slots, the first is told.
 * @param {Run} run @param {Applied[]} adopted @param {string[]} reporters @returns {Cue[]} */
function proposingAgain(run, [adopted], reporters) {
  if (!adopted) return [];
  const {node, data} = adopted,
    {slot, op} = data;
  const accepts = run.wave(adopted, ({type, fields}) => type === 'Accept' && fields.slot === slot);
  const cells = [...new Set([node, ...reporters])].map(id => cellAt(id, slot));
  return cue(
    adopted,
    'accept',
    'multi-paxos.again',
    {node, op, slot},
    {
      ...flying(
        accepts,
        reporters.filter(id => id !== node),
      ),
      cells,
      board: true,
    },
  );
}
