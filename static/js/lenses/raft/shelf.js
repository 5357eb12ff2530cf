/** Builds the shelves (the cells drawn beside each server) for Raft. They show the entries at the same three indices of
 * every server's log. */

import {logFates} from '../shared/leaders/fates.js';
import {LogShelves, logCargo, rolePhrase} from '../shared/leaders/shelves.js';
import {withCauses} from './causes.js';
import {RAFT_LOG} from './log.js';

/** @import {I18n, Message} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Scene} from '../shared/scene.js' */
/** @import {Phrase, Plot, Shelves} from '../shared/shelf-types.js' */

/** Returns the line of text beside a server, such as “leader · term 2”. A follower's line is empty, except that it shows
 * the follower's term while a running leader has a different term, and its vote while candidates compete.
 * @param {Scene} scene @param {string} id @param {I18n} i18n @returns {Phrase} */
function role(scene, id, {t}) {
  const s = scene.state(id);
  const term = t('stage.era.term', {era: s.currentTerm});
  if (s.role !== 'follower') return rolePhrase(t(`role.${s.role}`), term);
  if (s.configuration?.learners?.includes(id)) return [{text: t('board.shelf.learner')}];
  const running = scene.up.map(other => scene.state(other));
  const rivals = running.filter(it => it.role === 'candidate' && it.currentTerm === s.currentTerm);
  if (rivals.length > 1 && s.votedFor) return [{text: t('shelf.raft.voted', {candidate: s.votedFor})}];
  const isDisputed = running.some(it => it.role === 'leader' && it.currentTerm !== s.currentTerm);
  return isDisputed ? [{text: term}] : [];
}

/** @type {import('../shared/leaders/holdings.js').LogKind} */
const RAFT = {
  log: RAFT_LOG,
  entry: ({index, era, committed}) => ({identity: `${index}@${era}`, op: null, isCommitted: committed, era: `${era}`}),
  role,
  votes: s => (s.role === 'follower' ? 0 : (s.votes?.length ?? 0)),
  reign: s => (s.role === 'leader' ? `${s.currentTerm}` : ''),
  // In Raft, a leader gets no entries from its voters.
  sources: (s, id, _, {era}) => (Number(era) < s.currentTerm ? [id] : []),
  words: {era: 'stage.era.term', position: 'stage.board.index', committed: 'board.shelf.committed'},
};

/** @param {Moment} moment @param {Plot} plot */
export const shelves = (moment, plot) => ({
  ...withCauses(new LogShelves(moment, plot, RAFT).shelves(), moment, plot),
  fates: logFates(RAFT_LOG, moment, plot),
});

/** @param {Message} message @param {Shelves} shown @param {Moment} moment */
export function cargo(message, shown, moment) {
  const {entries, prevLogIndex} = message.fields;
  if (!entries?.length) return null;
  return logCargo(
    message,
    shown,
    moment,
    RAFT,
    ({era}, index) => entries[index - prevLogIndex - 1]?.term === Number(era),
  );
}
