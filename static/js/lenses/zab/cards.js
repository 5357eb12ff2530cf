/** Describes ZAB's election for screen readers: whom a LOOKING server votes for and why, and after the vote, which phase
 * a server has completed. */

import {zxidText} from '../shared/zxids.js';
import {hasSaved, voteOf} from './phases.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board} from '../shared/boards/types.js' */

const FIELDS = ['epoch', 'zxid', 'id'],
  PHASES = ['election', 'discovery', 'sync'];

/** What a vote says, in the order in which it is compared. @param {Fields} vote or a notification @returns {string[]} */
const cardOf = ({peerEpoch, zxid, leader}) => [String(peerEpoch), zxidText(zxid), leader];

/** Returns the board with a line for screen readers about each running server that is not yet in the broadcast phase.
 * @param {Board} board @param {Moment} moment @returns {Board} */
export function withCards(board, moment) {
  const lines = board.rows.map(({id}) => [id, markOf(moment, id)]).filter(([, said]) => said);
  return {...board, spoken: lines.map(line => line.join(': '))};
}

/** @param {Moment} moment @param {string} id */
function markOf(moment, id) {
  const s = moment.state(id);
  if (moment.view.nodes[id].status === 'crashed' || s.phase === 'broadcast') return undefined;
  if (typeof s.lastProcessed !== 'number') return undefined; // a real server's logs do not say
  return s.role === 'looking' ? card(moment, id) : way(moment, id);
}

/** Describes a server's vote. If it votes for a better candidate than itself, the text also names the deciding field: the
 * first of epoch, zxid and id in which the two differ. @param {Moment} moment @param {string} id */
function card(moment, id) {
  const {t} = moment.i18n;
  const vote = voteOf(moment, id);
  if (!vote) return undefined;
  const {currentEpoch, lastProcessed} = moment.state(id);
  const [texts, own] = [cardOf(vote), cardOf({peerEpoch: currentEpoch, zxid: lastProcessed, leader: id})];
  const byId = moment.members.indexOf(vote.leader) - moment.members.indexOf(id);
  const leads = [vote.peerEpoch - currentEpoch, vote.zxid - lastProcessed, byId];
  const first = leads.findIndex(Boolean);
  const filled = leads[first] > 0 ? first : -1;
  const beaten = filled < 0 ? '' : own[filled];
  const [epoch, zxid, node] = texts;
  const reason = beaten && t('board.zab.card.beats', {field: t(`board.zab.card.${FIELDS[filled]}`), own: beaten});
  return [t('board.zab.card.said', {epoch, zxid, node}), reason].filter(Boolean).join('; ');
}

/** Describes the last phase that a server has completed. A leader counts as synchronised as soon as a majority has accepted
 * its epoch, because it already has the history. @param {Moment} moment @param {string} id */
function way(moment, id) {
  const {t} = moment.i18n;
  const s = moment.state(id);
  const hasEpoch = s.phase === 'synchronization';
  const filled = hasEpoch ? (s.role === 'leading' || hasSaved(s) ? 2 : 1) : 0;
  return t(`board.zab.card.done.${PHASES[filled]}`, {node: s.leaderId, epoch: s.acceptedEpoch});
}
