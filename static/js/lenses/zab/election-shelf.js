/** Builds ZAB's shelves for an election: each server's last zxid, myid and vote, and the one comparison that decides. */

import {zxidText} from '../shared/zxids.js';
import {votersOf} from './situations.js';
import {isVoting, meritsOf, tellingVote, votesWonBy} from './votes.js';

/** @import {I18n} from '../../types.js' */
/** @import {Narration} from '../../figure/story/types.js' */
/** @import {LogShelves} from '../shared/leaders/shelves.js' */
/** @import {Cell, Phrase, Shelf, Shelves} from '../shared/shelf-types.js' */
/** @import {WonVote} from './votes.js' */

/** Whether the shelves show an election instead of the logs. They do if a running voter is voting and cannot reach an
 * established leader. A voter that cannot reach a majority is ignored while there is a leader or the story follows a
 * write, because the logs then matter more. @param {LogShelves} story */
export function isElection({moment, stake}) {
  const voters = votersOf(moment);
  const leaders = moment.up.filter(id => moment.state(id).role === 'leading' && !isVoting(moment.state(id)));
  const isOpen = (/** @type {string} */ id) =>
    moment.reach(id, voters).length >= moment.lens.majority(voters.length) || !(leaders.length || stake);
  return moment.up.some(
    id => voters.includes(id) && isVoting(moment.state(id)) && !moment.reach(id, leaders).length && isOpen(id),
  );
}

/** Returns a comparison such as “zxid 1.7 > 1.6”. @param {WonVote} vote @param {I18n} i18n */
const wordsOf = ({field, values}, {t}) => `${field === 'epoch' ? t('board.shelf.epoch') : field} ${values}`;

/** Returns the won vote that a sentence is about. A generated sentence names it, and the cells that it compares. An author's sentence gets the
 * most telling one while its voter is LOOKING, unless it is about a client.
 * @param {import('../shared/scene.js').Scene} scene @param {Narration} [narration] */
function voteIn(scene, narration) {
  if (!narration) return undefined;
  const {key, params, subject, cells} = narration;
  if (key) return cells && votesWonBy(scene, params.leader).find(({voter}) => voter === params.node);
  const vote = scene.clients.includes(subject[0]) ? undefined : tellingVote(scene, subject);
  return vote && scene.state(vote.voter).role === 'looking' ? vote : undefined;
}

/** Returns the comparison by which a server has won its present round, if an earlier sentence of the story has shown one.
 * @param {LogShelves} story @param {string} id @returns {(WonVote & {words: string})|undefined} */
export function shownVoteFor({moment, past, told}, id) {
  const scenes = past.map(({logs}) => logs.scene).filter(it => it.state(id).round === moment.state(id).round);
  const votes = told.slice(0, -1).flatMap(narration => scenes.flatMap(scene => voteIn(scene, narration) ?? []));
  const own = votes.filter(({candidate}) => candidate === id);
  const vote = own.find(({field}) => field !== 'myid') ?? own.at(-1);
  return vote && {...vote, words: wordsOf(vote, moment.i18n)};
}

/** @param {string} key @param {string} text @param {number} share @param {I18n} i18n @returns {Cell} */
const fieldCell = (key, text, share, {t}) => ({
  ...{key, text, share},
  label: t(`board.shelf.${key}`),
  look: text ? 'bare' : 'empty',
});

/** @param {LogShelves} story @param {string} id @returns {Cell[]} */
function electionCells(story, id) {
  const {moment, stake, now, winner} = story;
  const {i18n} = moment;
  const {zxid, myid} = meritsOf(moment, id);
  const voteOf = (/** @type {string} */ node) =>
    (now.alive.includes(node) && isVoting(moment.state(node)) && moment.state(node).vote?.leader) || '';
  const vote = voteOf(id);
  const isShared = vote && moment.members.some(other => other !== id && voteOf(other) === vote);
  const holds = stake && story.isAtStake(now.at(id, stake.position));
  const note =
    stake && id === winner && i18n.t(holds ? 'board.shelf.had.named' : 'board.shelf.lacked', {entry: stake.title});
  return [
    {
      ...fieldCell('zxid', zxidText(zxid), 0.42, i18n),
      ...(holds && {tone: story.toneOf(stake), foot: stake.title}),
      ...(note && {note}),
    },
    {
      ...fieldCell('myid', String(myid), 0.28, i18n),
      ...(moment.lens.isObserver?.(id) && {note: i18n.t('board.shelf.observer')}),
    },
    {...fieldCell('vote', vote, 0.3, i18n), ...(isShared && {look: 'outline', tone: 'good'})},
  ];
}

/** Returns the number of votes to draw around a candidate's disc. A count of one is left out, because every server
 * begins by voting for itself. @param {import('../../types.js').Fields} s @param {string} id */
function votesCounted({role, vote, votes}, id) {
  const count =
    role === 'looking' && vote?.leader === id ? Object.values(votes).filter(it => it.leader === id).length : 0;
  return count > 1 ? {votes: count} : {};
}

/** Returns a server's shelf during an election, with the field outlined by which it has won a vote. The epoch has no cell, so
 * it is printed in bold beside the server's state.
 * @param {LogShelves} story @param {string} id @param {WonVote} [compared] by the present sentence @returns {Shelf} */
function electionShelf(story, id, compared) {
  const {moment, now, told} = story;
  const shelf = {...story.standing(id), cells: electionCells(story, id)};
  if (!now.alive.includes(id)) return shelf;
  const s = moment.state(id);
  const shown = compared ? undefined : shownVoteFor(story, id);
  const vote = told.length ? (compared ?? shown) : votesWonBy(moment, id).at(0);
  const field = vote?.candidate === id ? vote.field : undefined;
  const note = shelf.cells.some(it => it.note) ? undefined : shown?.values;
  const epoch = moment.i18n.t('stage.era.epoch', {era: s.currentEpoch});
  /** @type {Phrase} */ const byEpoch = [{text: `${s.role.toUpperCase()} · `}, {text: epoch, tone: 'ink'}];
  return {
    ...shelf,
    ...votesCounted(s, id),
    ...(field === 'epoch' && {role: byEpoch}),
    cells: shelf.cells.map(cell => (cell.key === field ? {...cell, decides: true, ...(note && {note})} : cell)),
  };
}

/** @param {LogShelves} story @returns {Shelves} */
export function electionShelves(story) {
  const {moment, told} = story;
  const vote = voteIn(moment, told.at(-1));
  return {
    servers: Object.fromEntries(moment.members.map(id => [id, electionShelf(story, id, vote)])),
    hasLabels: true,
    ...(vote && {comparison: {from: vote.candidate, to: vote.voter, words: wordsOf(vote, moment.i18n)}}),
  };
}

/** Returns shelves with each server's myid and leader, if the logs are empty and a server with a larger myid than the leader's
 * has missed its election. Empty logs would not explain why that server does not lead.
 * @param {LogShelves} story @returns {Shelves|undefined} */
export function latecomerShelves(story) {
  const {moment, now, past} = story;
  const {i18n, members} = moment;
  const leader = moment.up.find(id => moment.lens.standing(moment.state(id)) === 'leads');
  if (!leader || members.some(now.last)) return undefined;
  const scenes = [...past.map(({logs}) => logs.scene), moment].filter(it => it.state(leader).role === 'leading');
  const isLate = (/** @type {string} */ id) =>
    scenes.some(it => !it.up.includes(id) || it.state(id).role === 'looking');
  const late = votersOf(moment).filter(id => members.indexOf(id) > members.indexOf(leader) && isLate(id));
  if (!late.length) return undefined;
  /** @type {(id: string) => Shelf} */
  const shelfOf = id => {
    const followed = (now.alive.includes(id) && moment.state(id).leaderId) || '';
    const why = followed === leader && late.includes(id) && {decides: true, note: i18n.t('board.shelf.late')};
    const myid = {...fieldCell('myid', String(meritsOf(moment, id).myid), 0.5, i18n), ...why};
    return {...story.standing(id), cells: [myid, fieldCell('leader', followed, 0.5, i18n)]};
  };
  return {servers: Object.fromEntries(members.map(id => [id, shelfOf(id)])), hasLabels: true};
}
