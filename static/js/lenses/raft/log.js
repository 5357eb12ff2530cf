/** How the conclusions and the answers read Raft's log. */

import {isOnlyCandidate} from '../shared/leaders/elections.js';
import {majority} from '../shared/leaders/situations.js';
import {compareLogs, lastIndex} from './situations.js';

/** @import {Scene} from '../shared/scene.js' */
/** @import {Fields} from '../../types.js' */
/** @import {Log} from '../shared/leaders/entries.js' */

/** @param {Fields} s */
const firstIndex = s => (s.snapshot?.lastIncludedIndex ?? 0) + 1;

/** @param {Fields} s @param {number} index */
const termAt = (s, index) =>
  index === firstIndex(s) - 1 ? (s.snapshot?.lastIncludedTerm ?? 0) : s.log[index - firstIndex(s)]?.term;

/** @type {Log} */
export const RAFT_LOG = {
  appends: 'accept-command',
  entriesOf: s =>
    s.log.map((/** @type {Fields} */ it, /** @type {number} */ i) => ({
      place: firstIndex(s) + i,
      era: it.term,
      op: it.command,
    })),
  historyOf: (s, {place, era}) => ({
    rank: [termAt(s, lastIndex(s)), lastIndex(s)],
    has: termAt(s, place) === era,
  }),
  byAge: (a, b) => a.era - b.era || a.place - b.place,
  verdictOf(s, {place, era}) {
    if (place < firstIndex(s)) return 'compacted';
    const term = s.log[Math.min(place, s.commitIndex) - firstIndex(s)]?.term;
    if (place <= s.commitIndex) return term === era ? 'kept' : 'lost';
    return term > era ? 'lost' : 'open'; // terms never decrease along a log
  },
  hasReplaced: (s, {place, era}) => place < firstIndex(s) || (s.log[place - firstIndex(s)]?.term ?? era) !== era,
};

/** @param {Scene} scene @param {string} node */
function isSureToWin(scene, node) {
  const {lens, members} = scene;
  const own = scene.state(node);
  const backers = scene.reach(node).filter(id => compareLogs(scene.state(id), own) <= 0);
  const {checkQuorum, noOp} = lens.described.options;
  const isAlone = isOnlyCandidate(scene, node, s => s.currentTerm < own.currentTerm);
  return isAlone && !checkQuorum && noOp !== false && backers.length >= majority(members);
}

/** @param {Fields} s @param {import('../../types.js').Message} message */
function receive(s, {type, fields: {term, prevLogIndex, prevLogTerm, entries = []}}) {
  if (!['RequestVote', 'AppendEntries'].includes(type) || term < s.currentTerm) return s;
  const isNew = entries.length > 0 && termAt(s, prevLogIndex + entries.length) !== entries.at(-1).term;
  const fits = isNew && termAt(s, prevLogIndex) === prevLogTerm;
  return {
    ...s,
    currentTerm: term,
    log: fits ? [...s.log.slice(0, prevLogIndex + 1 - firstIndex(s)), ...entries] : s.log,
  };
}

/** @type {import('../shared/leaders/answer.js').Copying} */
export const COPYING = {
  services: ['raft'],
  log: RAFT_LOG,
  band: 'beat.slots.votes',
  era: 'term',
  historyOf: RAFT_LOG.historyOf,
  receive,
  backers: s => (s.role === 'candidate' ? s.votes : []),
  isSureToWin,
};
