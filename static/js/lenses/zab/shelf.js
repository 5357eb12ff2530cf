/** Builds the shelves (the cells drawn beside each server) for ZAB. During an election they show each server's last
 * zxid, myid and vote. Otherwise they show the same three positions of every log. */

import {LogShelves, logCargo, rolePhrase} from '../shared/leaders/shelves.js';
import {zxidText} from '../shared/zxids.js';
import {ZAB_LOG} from './log.js';
import {votersOf} from './situations.js';

/** @import {Fields, I18n, Message} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Scene} from '../shared/scene.js' */
/** @import {Cargo, Cell, Phrase, Plot, Shelf, Shelves} from '../shared/shelf-types.js' */
/** The fields by which an election compares candidates, in the order of comparison.
 * @typedef {{epoch: number, zxid: number, myid: number}} Merits */

const MERITS = /** @type {const} */ (['epoch', 'zxid', 'myid']);

/** @param {Scene} scene @param {string} id @returns {Merits} */
export function meritsOf(scene, id) {
  const {currentEpoch, lastProcessed, log, snapshot} = scene.state(id);
  const zxid = Math.max(lastProcessed ?? 0, log?.at(-1)?.zxid ?? 0, snapshot?.zxid ?? 0);
  return {epoch: currentEpoch, zxid, myid: scene.members.indexOf(id) + 1};
}

/** Returns the field by which candidate `one` beats `other`, or undefined if it does not beat it.
 * @param {Merits} one @param {Merits} other */
function decidingField(one, other) {
  const field = MERITS.find(name => one[name] !== other[name]);
  return field && one[field] > other[field] ? field : undefined;
}

/** Whether a server still counts as voting. It does until its leader begins to synchronise it. @param {Fields} s */
const isVoting = ({role, phase}) => role === 'looking' || phase === 'discovery';

/** @param {Scene} scene @param {string} id */
const voteOf = (scene, id) => (isVoting(scene.state(id)) ? scene.state(id).vote?.leader : scene.state(id).leaderId);

/** Whether the shelves show an election instead of the logs. They do if a running voter is voting and cannot reach an
 * established leader. A voter that cannot reach a majority is ignored while there is a leader or the story follows a
 * write (`hasStake`), because the logs then matter more.
 * @param {Moment} moment @param {boolean} hasStake */
function isElection(moment, hasStake) {
  const voters = votersOf(moment);
  const leaders = moment.up.filter(id => moment.state(id).role === 'leading' && !isVoting(moment.state(id)));
  const isOpen = (/** @type {string} */ id) =>
    moment.reach(id, voters).length >= moment.lens.majority(voters.length) || !(leaders.length || hasStake);
  return moment.up.some(
    id => voters.includes(id) && isVoting(moment.state(id)) && !moment.reach(id, leaders).length && isOpen(id),
  );
}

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

/** Returns the parameters `leader` and `node` of the current sentence if it compares these two servers, and otherwise {}.
 * @param {LogShelves} story @returns {Fields} */
function comparedIn({told}) {
  const {cells, params} = told.at(-1) ?? {};
  return cells && params?.node && params.leader ? params : {};
}

/** Returns the fields (epoch, zxid, myid) to outline on a server's shelf. If the sentence compares two servers, that is the
 * winner's deciding field. Otherwise they are the fields by which this server beats those that vote for it.
 * @param {LogShelves} story @param {string} id @returns {(string|undefined)[]} */
function decidingFields(story, id) {
  const {moment} = story;
  const beats = (/** @type {string} */ one, /** @type {string} */ other) =>
    decidingField(meritsOf(moment, one), meritsOf(moment, other));
  const {node, leader} = comparedIn(story);
  if (leader) return id === leader ? [beats(leader, node)] : [];
  const isBacker = (/** @type {string} */ other) => isVoting(moment.state(other)) && voteOf(moment, other) === id;
  return isBacker(id)
    ? moment
        .reach(id, votersOf(moment))
        .filter(isBacker)
        .map(other => beats(id, other))
    : [];
}

/** @param {LogShelves} story @param {string} id @returns {Cell[]} */
function electionCells(story, id) {
  const {moment, stake, now, winner} = story;
  const {t} = moment.i18n;
  const {zxid, myid} = meritsOf(moment, id);
  const deciding = now.alive.includes(id) ? decidingFields(story, id) : [];
  const vote = now.alive.includes(id) && isVoting(moment.state(id)) ? voteOf(moment, id) : undefined;
  const isShared =
    vote && now.alive.some(other => other !== id && isVoting(moment.state(other)) && voteOf(moment, other) === vote);
  const beaten = comparedIn(story).node && meritsOf(moment, comparedIn(story).node);
  const holds = stake && story.isAtStake(now.at(id, stake.position));
  const note =
    stake && id === winner && t(holds ? 'board.shelf.had.named' : 'board.shelf.lacked', {entry: stake.title});
  /** @type {(key: string, text: string, share: number) => Cell} */
  const field = (key, text, share) => ({
    ...{key, text, share, label: t(`board.shelf.${key}`), look: text ? 'bare' : 'empty'},
    ...(deciding.includes(key) && {decides: true}),
    ...(deciding.includes(key) &&
      beaten && {note: `${text} > ${key === 'zxid' ? zxidText(beaten.zxid) : beaten.myid}`}),
  });
  return [
    {...field('zxid', zxidText(zxid), 0.42), ...(holds && {tone: 'stake', foot: stake.title}), ...(note && {note})},
    field('myid', String(myid), 0.28),
    {...field('vote', vote ?? '', 0.3), ...(isShared && {look: 'outline', tone: 'good'})},
  ];
}

/** Returns the number of votes to draw around a candidate's disc. A count of one is left out, because every server
 * begins by voting for itself.
 * @param {Fields} s @param {string} id */
function votesCounted({role: name, vote, votes}, id) {
  const count =
    name === 'looking' && vote?.leader === id ? Object.values(votes).filter(it => it.leader === id).length : 0;
  return count > 1 ? {votes: count} : {};
}

/** Returns a server's shelf during an election. The epoch has no cell to outline, so if it decides the election, it is
 * printed in bold beside the server's state. @param {LogShelves} story @param {string} id @returns {Shelf} */
function electionShelf(story, id) {
  const {moment, now} = story;
  const shelf = {...story.standing(id), cells: electionCells(story, id)};
  if (!now.alive.includes(id)) return shelf;
  const s = moment.state(id);
  const epoch = moment.i18n.t('stage.era.epoch', {era: s.currentEpoch});
  /** @type {Phrase} */ const byEpoch = [{text: `${s.role.toUpperCase()} · `}, {text: epoch, tone: 'ink'}];
  return {...shelf, ...votesCounted(s, id), ...(decidingFields(story, id).includes('epoch') && {role: byEpoch})};
}

/** @param {Moment} moment @param {Plot} plot @returns {Shelves} */
export function shelves(moment, plot) {
  const story = new LogShelves(moment, plot, ZAB);
  if (!isElection(moment, Boolean(story.stake))) return story.shelves();
  return {servers: Object.fromEntries(moment.members.map(id => [id, electionShelf(story, id)])), hasLabels: true};
}

/** Returns the cell that is drawn on a message in flight, or null. A Proposal shows its transaction. A candidate's
 * Notification shows its vote for itself, if it beats the receiver.
 * @param {Message} message @param {Shelves} shown @param {Moment} moment @returns {Cargo|null} */
export function cargo(message, shown, moment) {
  const {type, src, dst, fields} = message;
  if (type === 'Proposal') return logCargo(message, shown, moment, ZAB, ({name}) => name === zxidText(fields.txn.zxid));
  const isCandidacy = type === 'Notification' && fields.state === 'looking' && fields.leader === src;
  if (!isCandidacy || shown.columns || !decidingField(meritsOf(moment, src), meritsOf(moment, dst))) return null;
  return {cell: {key: 'vote', text: src, look: 'outline', tone: 'good'}};
}
