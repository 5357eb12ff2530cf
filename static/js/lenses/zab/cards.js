/** The end of ZAB's rows in the quiet view: a looking server's vote as a card, and then its way through the phases. */

import {zxidText} from '../shared/zxids.js';
import {candidateHue} from '../values.js';
import {cardShapes, marginEm} from './card-shapes.js';
import {hasSaved, voteOf} from './phases.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Board, Mark} from '../shared/boards/types.js' */

/** Above this number of servers, equal rows are folded into one, so a card does not say what it has beaten. */
const MOST_COMPARED = 9;
const FIELDS = ['epoch', 'zxid', 'id'],
  PHASES = ['election', 'discovery', 'sync'];

/** What a vote says, in the order in which it is compared. @param {Fields} vote or a notification @returns {string[]} */
export const cardOf = ({peerEpoch, zxid, leader}) => [String(peerEpoch), zxidText(zxid), leader];

/** The board with a mark in the row of each running server that does not serve. @param {Board} board @param {Moment} moment
 * @returns {Board} */
export function withCards(board, moment) {
  const {t} = moment.i18n;
  const marks = board.rows.map(({id}) => markOf(moment, id));
  if (!marks.some(Boolean)) return {...board, isWide: true};
  const isVoting = marks.some(mark => mark?.kind === 'card');
  const titles = (isVoting ? FIELDS : PHASES).map(name => t(`board.zab.card.${name}`));
  return {
    ...board,
    isWide: true,
    rows: board.rows.map((row, i) => ({...row, mark: marks[i]})),
    margin: {titles, foot: isVoting ? t('board.zab.card.votes') : '', em: marginEm(marks), draw: cardShapes},
  };
}

/** @param {Moment} moment @param {string} id @returns {Mark|undefined} */
function markOf(moment, id) {
  const s = moment.state(id);
  if (moment.view.nodes[id].status === 'crashed' || s.phase === 'broadcast') return undefined;
  if (typeof s.lastProcessed !== 'number') return undefined; // a real server's logs do not say
  return s.role === 'looking' ? card(moment, id) : way(moment, id);
}

/** The first field in which the vote differs from the server's own is filled. @param {Moment} moment @param {string} id
 * @returns {Mark|undefined} */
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
  const beaten = filled < 0 || moment.members.length > MOST_COMPARED ? '' : own[filled];
  const [epoch, zxid, node] = texts;
  const reason = beaten && t('board.zab.card.beats', {field: t(`board.zab.card.${FIELDS[filled]}`), own: beaten});
  const said = [t('board.zab.card.said', {epoch, zxid, node}), reason].filter(Boolean).join('; ');
  return {kind: 'card', texts, filled, beaten, colour: candidateHue(vote.leader), said};
}

/** The last phase that a server has completed is filled. A leader has the history as soon as a majority has accepted its epoch.
 * @param {Moment} moment @param {string} id @returns {Mark} */
function way(moment, id) {
  const {t} = moment.i18n;
  const s = moment.state(id);
  const hasEpoch = s.phase === 'synchronization';
  const filled = hasEpoch ? (s.role === 'leading' || hasSaved(s) ? 2 : 1) : 0;
  const epoch = hasEpoch ? t('stage.era.epoch', {era: s.acceptedEpoch}) : t('board.zab.card.epoch');
  const said = t(`board.zab.card.done.${PHASES[filled]}`, {node: s.leaderId, epoch: s.acceptedEpoch});
  return {kind: 'way', texts: [`✓ ${s.leaderId}`, epoch, t('board.zab.card.history')], filled, said};
}
