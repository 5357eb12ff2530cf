/** How the conclusions and the answers read the slots of Multi-Paxos. */

import {compare} from '../shared/ballot-order.js';
import {isOnlyCandidate} from '../shared/leaders/elections.js';
import {isSameRequest} from '../stories/cues.js';

/** @import {Log} from '../shared/leaders/entries.js' */

/** The delays to try for a competing client's request, so that it arrives once the next leader is elected. Shortest
 * first. */
const RIVAL_DELAYS = ['400ms', '800ms'];

/** @param {any} value of a slot @param {import('../../types.js').Fields} op */
const isSameTry = (value, op) => isSameRequest(value, op) && value.again === op.again;

/** @type {Log} */
export const SLOTS = {
  appends: 'assign-slot',
  reproposes: true,
  entriesOf: s =>
    Object.entries(s.accepted)
      .map(([slot, {ballot, value}]) => ({place: Number(slot), era: ballot, op: value}))
      .filter(entry => SLOTS.verdictOf(s, entry) !== 'lost'),
  historyOf(s, {place, op}) {
    const {ballot = {}, value} = s.accepted[place] ?? {};
    const chosen = place <= s.log.length ? s.log[place - 1] : s.chosen[place];
    if (chosen !== undefined) return {rank: [Infinity, ''], has: isSameTry(chosen, op)};
    return {rank: [ballot.round ?? 0, ballot.node ?? ''], has: isSameTry(value, op)};
  },
  byAge: (a, b) => compare(a.era, b.era) || a.place - b.place,
  verdictOf(s, {place, op}) {
    if (place > s.log.length) return 'open';
    return isSameTry(s.log[place - 1], op) ? 'kept' : 'lost';
  },
  hasReplaced: (s, {place}) => place <= s.log.length,
};

/** @type {import('../shared/leaders/answer.js').Copying} */
export const COPYING = {
  services: ['multi-paxos'],
  log: SLOTS,
  band: 'beat.slots.promises',
  era: 'ballot',
  historyOf: SLOTS.historyOf,
  receive(s, {type, fields}) {
    if (!['Prepare', 'Accept'].includes(type) || compare(fields.ballot, s.promised) < 0) return s;
    return {
      ...s,
      promised: fields.ballot,
      accepted: type === 'Accept' ? {...s.accepted, [fields.slot]: fields} : s.accepted,
    };
  },
  backers: s => (s.role === 'candidate' ? Object.keys(s.promises) : []),
  isSureToWin: (scene, node) => isOnlyCandidate(scene, node, s => compare(s.promised, scene.state(node).ballot) < 0),
  rivals({view}, {op}, server, on) {
    const client = `c${1 + Math.max(...Object.keys(view.nodes).map(id => Number(/^c(\d+)$/.exec(id)?.[1] ?? 0)))}`;
    const write = `request ${client} put ${op.key} ${((Number(op.value) || 0) % 9) + 1} at ${server}${on}`;
    return RIVAL_DELAYS.map(delay => [`join ${client}`, write, `delay ClientRequest ${client} -> ${server} ${delay}`]);
  },
};
