/** Checks the fact of each mark against the servers' recorded states. */

import {along, distance, shares} from '../../../static/js/figure/ring/geometry.js';
import {valueOf, zxidText} from './truth.js';

/** @import {Frame} from './camera.js' */
/** @import {Truth} from './truth.js' */

/** A cross that is nearer than this to an arrow on the same link seems to belong to it. */
const ON_ARROW_PX = 6;
const SMILES = ['glad', 'calm'];

const isSameBallot = (a, b) => a?.round === b?.round && a?.node === b?.node && a?.decree === b?.decree;

/** Whether a server's vote or promise for a candidate still stands. @param {Truth} truth */
function backs(truth, id, candidate) {
  const [s, own] = [truth.state(id), truth.state(candidate)];
  if (truth.isDown(candidate)) return false;
  if (truth.protocol === 'raft') return s.currentTerm === own.currentTerm && own.role !== 'follower' && own.votes.includes(id);
  if (truth.protocol === 'zab') return [s, own].every(({vote}) => vote?.leader === candidate);
  return isSameBallot(s.promised, own.ballot);
}

/** @param {Truth} truth */
function follows(truth, id, leader) {
  const {role, leaderId} = truth.state(id);
  return truth.isElected(leader) && (id === leader || (!truth.isDown(id) && role !== 'looking' && leaderId === leader));
}

/** The entries that a band or a rim can be about: those in a colour, or else the newest of each log. @param {Frame} frame */
function entriesAtStake({shot, truth}) {
  const isColoured = ({tone}) => ['stake', 'purple', 'blue'].includes(tone);
  const ofServer = ({id, shelf}) => (shelf.log ?? shelf.cells).filter(isColoured).flatMap(cell => truth.entryIn(id, cell) ?? []);
  return [...shot.servers.flatMap(ofServer), ...truth.servers.flatMap(id => truth.logs[id].at(-1) ?? [])];
}

/** The groups of servers that hold the same entry or proposal. @param {Frame} frame @returns {string[][]} */
function holdersIn(frame) {
  const {truth} = frame;
  if (truth.hasLogs) return entriesAtStake(frame).map(entry => truth.servers.filter(id => truth.holds(id, entry)));
  const accepting = truth.servers.filter(id => truth.state(id).accepted);
  return [...Map.groupBy(accepting, id => truth.state(id).accepted.value).values()];
}

const hold = (members, _node, frame) => holdersIn(frame).some(ids => members.every(id => ids.includes(id)));
const back = (members, node, {truth}) => members.every(id => backs(truth, id, node));

/** What each label of a band claims, by its key under `stage.band`.
 * @type {Record<string, (members: string[], node: string, frame: Frame) => boolean>} */
const BANDS = {
  votes: back,
  promises: back,
  synced: (members, node, {truth}) => members.every(id => follows(truth, id, node)),
  copies: hold,
  acceptances: hold,
  majority: (members, _node, {truth}) => members.every(id => truth.runs(id)),
  side: (members, _node, {truth}) => members.every(id => truth.near(id, members).length === members.length),
};

/** The key of a band's label, and the server that it names. @param {Frame} frame */
export function bandIn({shot: {majority}, truth, i18n}) {
  const labels = Object.keys(BANDS).flatMap(kind => truth.servers.map(node => ({kind, node})));
  return labels.find(({kind, node}) => i18n.t(`stage.band.${kind}`, {node}) === majority?.words);
}

/** @param {Frame} frame */
export function* band(frame) {
  const {members, count, words} = frame.shot.majority ?? {};
  if (!members) return;
  const {kind, node} = bandIn(frame) ?? {};
  if (!kind) yield `nothing is known of the band “${words}”`;
  else if (!BANDS[kind](members, node, frame)) yield `“${count} ${words}” is not true of ${members.join(', ')}`;
  if (Number.parseInt(count, 10) !== members.length) yield `“${count}” stands in a band of ${members.length}`;
}

/** A rim counts votes, promises or copies. It may lag behind, because a server counts only what it has heard of. For the same
 * reason, a candidate keeps the votes of those who have moved on. @param {Frame} frame */
export function* rim(frame) {
  const {shot, truth} = frame;
  for (const {id, shelf} of shot.servers.filter(it => it.shelf.votes)) {
    const {role, phase, votes = [], promises} = truth.state(id);
    const isAsking = ['candidate', 'looking'].includes(role) || phase === 'prepare';
    const counted = promises ? Object.keys(promises) : Object.values(votes).filter(it => (it.leader ?? id) === id);
    const backers = isAsking ? counted : truth.servers.filter(other => backs(truth, other, id));
    const copies = isAsking ? [] : holdersIn(frame).filter(ids => ids.includes(id) || truth.protocol === 'paxos');
    const most = Math.max(backers.length, ...copies.map(ids => ids.length));
    if (shelf.votes > most) yield `${id}'s rim counts ${shelf.votes}, but ${most} support it`;
  }
}

/** @param {Frame} frame */
export function* crown({shot, truth}) {
  for (const {id, shelf, hasFallenCrown} of truth.hasLogs ? shot.servers : []) {
    const leads = truth.isElected(id) && (truth.protocol !== 'zab' || truth.state(id).phase === 'broadcast');
    if (shelf.hasCrown && !leads) yield `${id} has the crown, but does not lead`;
    if (hasFallenCrown && !truth.isDown(id)) yield `${id}'s crown has fallen, but it has not crashed`;
  }
}

/** Each cell of a frame, with its server and the entry that it stands for. @param {Frame} frame */
const cellsIn = ({shot, truth}) =>
  shot.servers.flatMap(({id, shelf}) => (shelf.log ?? shelf.cells).map(cell => ({id, cell, entry: truth.entryIn(id, cell)})));

/** Whether a majority of acceptors has accepted the value under one ballot, now or earlier in the film, or a server has learned
 * it. @param {string} value @param {Frame[]} frames */
function isChosen(value, frames) {
  return frames.some(({truth}) => {
    const accepted = truth.all.map(({s}) => s.accepted).filter(it => it?.value === value);
    const most = Math.max(0, ...accepted.map(one => accepted.filter(it => isSameBallot(it.ballot, one.ballot)).length));
    return 2 * most > (truth.option('acceptors') ?? truth.servers).length || truth.all.some(({s}) => s.learned === value);
  });
}

/** @param {Frame} frame @param {Frame[]} earlier */
export function* pill(frame, earlier) {
  const frames = [frame, ...earlier];
  for (const {id, cell, entry} of cellsIn(frame).filter(it => it.cell.verdict)) {
    const isCompacted = frame.truth.hasLogs && !entry && cell.look === 'solid';
    const isTrue = entry ? frames.some(({truth}) => truth.isCommitted(entry)) : isChosen(cell.text.split(' ').at(-1), frames);
    if (!isTrue && !isCompacted) yield `${id}'s ${cell.text || 'empty cell'} is not ${cell.verdict}`;
  }
}

/** “had it” and “lacked x=8” are said of a new leader and of an entry from before its election. @param {Frame} frame */
export function* notes(frame) {
  const {truth, i18n} = frame;
  for (const {id, cell, entry} of cellsIn(frame).filter(it => it.cell.note)) {
    const isNew = entry?.term >= truth.state(id).currentTerm;
    if (cell.note === i18n.t('board.shelf.had') && !(truth.isElected(id) && entry && !isNew))
      yield `“${cell.note}” is not true of ${id}`;
    if (entry && valueOf(entry.command) === cell.text && cell.note === i18n.t('board.shelf.lacked', {entry: cell.text}))
      yield `“${cell.note}” is not true of ${id}`;
  }
}

/** The entries that are struck out as lost. @param {Frame} frame */
const lostIn = frame => cellsIn(frame).filter(({cell}) => cell.discarded?.why === frame.i18n.t('board.shelf.lost'));

/** An entry is lost once another one is committed in its place, or in ZAB, once a leader is established without it.
 * @param {Frame} frame @param {Frame[]} earlier */
export function* loss(frame, earlier) {
  for (const {id, cell} of lostIn(frame)) {
    const {text} = cell.discarded;
    const isReplaced = ({truth}) =>
      truth.protocol === 'zab'
        ? truth.servers.some(it => truth.isElected(it) && !truth.entryIn(it, {text}))
        : truth.entries.some(({place, isCommitted, command}) => place === cell.key && isCommitted && valueOf(command) !== text);
    const isRetried = text === cell.text.split('\u00a0')[0] && frame.truth.protocol !== 'zab';
    if (!isRetried && ![frame, ...earlier].some(isReplaced)) yield `${id}'s ${text} is not lost`;
  }
}

/** A cross ends with its sentence, or a lesson's with its step. If a later one is about the message too, that has a wake.
 * @param {Frame} frame @param {Frame[]} earlier */
export function* crosses({flights, phase, place, sentence, truth}, earlier) {
  const rests = earlier.filter(it => it.phase === 'rests' && it.place !== place && it.sentence !== sentence && it.truth.view.time < truth.view.time);
  const told = rests.flatMap(it => it.flights.filter(({state}) => state === 'lost').map(({id}) => id));
  if (phase === 'rests' && flights.some(({id, state, hasWake}) => state === 'lost' && !hasWake && told.includes(id)))
    yield 'a cross has outlived its sentence';
  const arrows = flights.filter(({state, hasWake}) => state === 'arrived' && hasWake);
  for (const {m, way, at, ending} of flights.filter(({state}) => state === 'lost')) {
    const name = `${m.type} from ${m.src} to ${m.dst}`;
    if (ending !== 'drop') yield `${name} has a cross, but is not lost`;
    const isOnLink = it => [it.m.src, it.m.dst].every(id => id === m.src || id === m.dst);
    const isUnder = ({route}) => shares(100).some(share => distance(along(route, share), along(way, at)) < ON_ARROW_PX);
    const arrow = arrows.filter(isOnLink).find(isUnder)?.m;
    if (arrow) yield `the cross of ${name} lies on the delivered ${arrow.type}`;
  }
}

/** The numbers by which a server can be compared with another. @param {Truth} truth */
function meritsOf(truth, id) {
  const {currentTerm, currentEpoch, lastProcessed = 0, promised, ballot} = truth.state(id);
  const {term = 0, place = 0} = truth.logs[id].at(-1) ?? {};
  const ballots = [promised, ballot].flatMap(it => (it ? [it.round, `${it.round}.${it.node}`] : []));
  return [term, place, zxidText(lastProcessed), currentTerm, currentEpoch, truth.servers.indexOf(id) + 1, ...ballots].map(String);
}

/** A comparison explains what has followed from it, so it may stay when the numbers have changed.
 * @param {Frame} frame @param {Frame[]} earlier */
export function* comparison(frame, earlier) {
  const {from, to, words} = frame.shot.shelves.comparison ?? {};
  const [greater, lesser] = words?.match(/\d+(\.n?\d+)?/g) ?? [];
  const isTrueIn = ({truth}) => meritsOf(truth, from).includes(greater) && meritsOf(truth, to).includes(lesser);
  if (lesser && ![frame, ...earlier].some(isTrueIn)) yield `“${words}” is not true of ${from} and ${to}`;
}

/** Whether there is a leader, and no server has a write that this client was told is done. @param {Truth} truth */
function hasLostConfirmedWrite(truth, id) {
  const answer = truth.asks(id).answers?.at(-1);
  if (!['raft', 'multi-paxos', 'zab'].includes(truth.lens.service) || answer?.op !== 'put' || truth.asks(id).pending) return false;
  const has = server =>
    truth.state(server).sessions?.[id]?.serial >= answer.serial ||
    truth.logs[server].some(({command}) => command?.client === id && command.serial === answer.serial);
  return truth.servers.some(it => truth.isElected(it)) && !truth.servers.some(has);
}

/** A face must not give away the answer to an open question. @param {Frame} frame */
export function* faces(frame) {
  const {shot, truth, phase} = frame;
  const lost = lostIn(frame).map(({cell}) => cell.discarded.text);
  for (const {id, mood, answer} of shot.clients.filter(it => it.id in truth.view.nodes)) {
    const {pending, answers} = truth.asks(id);
    const last = pending ?? answers?.at(-1);
    if (SMILES.includes(mood) && shot.shelves.imbalance && last?.op === 'transfer') yield `${id} smiles beside “${shot.shelves.imbalance.text}”`;
    if (mood === 'glad' && !truth.lens.isUnconcluded && hasLostConfirmedWrite(truth, id)) yield `${id} smiles, but ${valueOf(last)} is lost`;
    if (mood === 'glad' && pending) yield `${id} smiles, but has no answer yet`;
    const isSilent = answer.some(({text}) => text === frame.i18n.t('stage.fate.unanswered'));
    if (isSilent && answers && !pending) yield `${id} is said to have no answer, but has one`;
    const isKept = truth.entries.some(({command}) => command?.client === id && command.serial === pending?.serial);
    if (mood === 'waiting' && phase === 'rests' && lost.includes(valueOf(pending)) && !isKept)
      yield `${id} just waits, although ${valueOf(pending)} is lost`;
  }
}
