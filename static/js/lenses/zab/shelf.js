/** Builds the shelves (the cells drawn beside each server) for ZAB. They show the same three positions of every
 * log, except during an election (election-shelf.js). */

import {columnsOf} from '../shared/leaders/columns.js';
import {logFates} from '../shared/leaders/fates.js';
import {LogShelves, logCargo, rolePhrase} from '../shared/leaders/shelves.js';
import {zxidText} from '../shared/zxids.js';
import {electionShelves, isElection, latecomerShelves, shownVoteFor} from './election-shelf.js';
import {ZAB_LOG} from './log.js';
import {votersOf} from './situations.js';
import {decidingField, meritsOf} from './votes.js';
import {isOfSession, withZnodeLabel} from './znode-labels.js';

/** @import {Fields, I18n, Message} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Scene} from '../shared/scene.js' */
/** @import {Cargo, Cell, Phrase, Plot, Shelves} from '../shared/shelf-types.js' */

/** Returns the line of text beside a server: its state as ZooKeeper spells it, such as FOLLOWING. Between the election
 * and the broadcast, its phase is added. Otherwise the epoch is, for a leader, and for any server whose epoch differs from
 * that of a running server.
 * @param {Scene} scene @param {string} id @param {I18n} i18n @returns {Phrase} */
function role(scene, id, {t}) {
  const {role: name, phase, currentEpoch} = scene.state(id);
  const state = name.toUpperCase();
  const isJoining = phase === 'discovery' || phase === 'synchronization';
  const detail = isJoining ? t(`board.shelf.${phase}`) : t('stage.era.epoch', {era: currentEpoch});
  if (name === 'leading') return rolePhrase(state, detail);
  const differs = scene.up.some(other => scene.state(other).currentEpoch !== currentEpoch);
  return [{text: isJoining || differs ? `${state} · ${detail}` : state}];
}

/** @type {import('../shared/leaders/holdings.js').LogKind} */
const ZAB = {
  log: ZAB_LOG,
  entry: ({name = '', committed}) => ({identity: name, name, op: null, isCommitted: committed}),
  role,
  reign: s => (s.role === 'leading' ? `${s.round}` : ''),
  sources: (s, id, _, {name}) =>
    s.phase !== 'broadcast' || Number.parseInt(`${name}`, 10) < s.currentEpoch ? [id] : [],
  positionOf({scene, logs}, id, zxid) {
    const at = scene.state(id).log?.findLastIndex((/** @type {Fields} */ txn) => txn.zxid === zxid) ?? -1;
    return at < 0 ? 0 : logs[id].first + at;
  },
  words: {committed: 'board.shelf.committed'},
  hasLabels: true,
};

/** Whether a follower has caught up in this story: it was behind its present leader, has synchronised, and is level with it.
 * @param {LogShelves} story @param {string} id */
function hasCaughtUp({moment, past}, id) {
  const {phase, leaderId, currentEpoch} = moment.state(id);
  if (phase !== 'broadcast' || leaderId === id) return false;
  const isBehind = (/** @type {Scene} */ scene) => {
    const [own, leader] = [scene.state(id), scene.state(leaderId)];
    const hasLed = scene.lens.standing(leader) === 'leads' && leader.currentEpoch === currentEpoch;
    const newest = leader.log?.findLast((/** @type {Fields} */ txn) => txn.zxid <= leader.committed)?.zxid;
    const isAway = !scene.up.includes(id) || own.phase !== 'broadcast';
    return hasLed && isAway && meritsOf(scene, id).zxid < newest;
  };
  return past.some(({logs}) => isBehind(logs.scene)) && !isBehind(moment);
}

/** Returns the note that keeps a cause on a server's log: the comparison by which it was elected, or that it has caught up.
 * @param {LogShelves} story @param {string} id */
function causeOf(story, id) {
  const {moment, stake, winner, told} = story;
  if (!moment.up.includes(id)) return undefined;
  if (id === winner) return stake ? undefined : shownVoteFor(story, id)?.words;
  const isTold = told.some(({params}) => params.caughtUp === id);
  return isTold || hasCaughtUp(story, id) ? moment.i18n.t('board.shelf.caught-up') : undefined;
}

/** Returns the cells with a note under one of them, unless any has a remark already.
 * @param {Cell[]} cells @param {string} key @param {string|undefined} note */
function withNote(cells, key, note) {
  if (!note || cells.some(it => it.note || it.verdict || it.discarded)) return cells;
  return cells.map(cell => (cell.key === key ? {...cell, note} : cell));
}

/** @param {LogShelves} story @returns {Shelves} */
function logShelves(story) {
  const all = story.shelves();
  const servers = Object.entries(all.servers).map(([id, {cells, log = [], ...shelf}]) => {
    const note = causeOf(story, id);
    const labelled = (/** @type {Cell} */ cell) => withZnodeLabel(cell, story.now.at(id, Number(cell.key))?.op);
    const [few, whole] = [cells, log].map(row => row.map(labelled));
    return [id, {...shelf, cells: withNote(few, cells[1].key, note), log: withNote(whole, cells[0].key, note)}];
  });
  return {...all, servers: Object.fromEntries(servers)};
}

/** Returns why the ensemble serves nobody: too few voters are up or together, or the sentence's client has come during an election.
 * @param {LogShelves} story */
function remarkOf(story) {
  const {moment, told} = story;
  const {lens, i18n} = moment;
  if (lens.hidesCounts || lens.isUnconcluded) return undefined;
  const voters = votersOf(moment);
  const count = {have: voters.filter(id => moment.up.includes(id)).length, of: voters.length};
  const need = lens.described.mutant ? 0 : lens.majority(count.of);
  if (count.have < need) return `${i18n.t('stage.side.voters', count)} · ${i18n.t('stage.side.few')}`;
  if (moment.sides && moment.largest(voters) < need) return i18n.t('board.shelf.no-side');
  const isAboutClient = moment.waiting.some(({client}) => client === told.at(-1)?.subject[0]);
  const isLeaderless = moment.up.every(id => moment.state(id).phase !== 'broadcast');
  return isAboutClient && isLeaderless ? i18n.t('board.shelf.no-service') : undefined;
}

/** Returns the plot without empty cells for coming writes, if the logs end with a session's entry when the story begins. The
 * shelves would otherwise have room for one write at most. @param {Plot} plot @param {Moment} moment @returns {Plot} */
function withRoomForWrites(plot, {view, lens, members}) {
  const {outline} = plot;
  const {nodes} = outline?.opening ?? view;
  const newest = members.map(id => nodes[id]?.services[lens.service]?.state.log?.at(-1)?.command);
  return outline && newest.some(isOfSession) ? {...plot, outline: {...outline, spare: 0}} : plot;
}

/** @param {Moment} moment @param {Plot} plot @returns {Shelves} */
export const shelves = (moment, plot) => ({...heldBy(moment, plot), fates: logFates(ZAB_LOG, moment, plot)});

/** @param {Moment} moment @param {Plot} plot @returns {Shelves} */
function heldBy(moment, plot) {
  const story = new LogShelves(moment, withRoomForWrites(plot, moment), ZAB);
  const shown = isElection(story) ? electionShelves(story) : (latecomerShelves(story) ?? logShelves(story));
  const hiddenColumns = shown.columns ? undefined : columnsOf(story, story.outline).lined.length;
  return {...shown, hiddenColumns, remark: remarkOf(story), ...(story.told.length > 0 && {chatter: 'Notification'})};
}

/** Returns the cell that is drawn on a message in flight, or null. A Proposal shows its transaction. A candidate's
 * Notification shows its vote for itself, if it beats the receiver.
 * @param {Message} message @param {Shelves} shown @param {Moment} moment @returns {Cargo|null} */
export function cargo(message, shown, moment) {
  const {type, src, dst, fields} = message;
  if (type === 'Proposal') return logCargo(message, shown, moment, ZAB, ({name}) => name === zxidText(fields.txn.zxid));
  const isCandidacy = type === 'Notification' && fields.state === 'looking' && fields.leader === src;
  if (!isCandidacy || shown.columns || !decidingField(moment, src, dst)) return null;
  return {cell: {key: 'vote', text: src, look: 'outline', tone: 'good'}};
}
