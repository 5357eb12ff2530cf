/** The story of an election in Raft. It follows the candidate that will win. */

import {FAULTS} from '../../core/events.js';
import {candidaciesOf} from '../shared/leaders/elections.js';
import {lastCells} from '../shared/leaders/logs.js';
import {majority} from '../shared/leaders/situations.js';
import {cue, flying, helpersIn, nodesOf, slotsOf} from '../stories/cues.js';
import {compareLogs, electedKey, votersOf} from './situations.js';

/** @import {Cue, Slots} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** @param {Run} run @param {Applied} won @returns {Cue[]} */
export function raftElection(run, won) {
  const {node} = won,
    {term, quorum, of} = won.data;
  const candidacies = candidaciesOf(run, 'start-election', won);
  const inTerm = candidacies.filter(({data}) => data.term === term);
  const own = inTerm.find(it => it.node === node);
  const counted = run.by(node, 'vote-counted', own?.time, won.time);
  const slots = slotsOf('votes', node, quorum.length, counted, 'voter', quorum);
  const refusal = refusalIn(run, candidacies, won);
  const split = splitVotes(run, [...standingCandidacies(run, won), ...candidacies], term);
  const elected = electedKey(run.sceneAt(won.time).state(node));
  const key = split.at(-1)?.params.term === term - 1 ? 'raft.asks.again' : 'raft.asks';
  const requests = flying(run.wave(own, 'RequestVote'), helpersIn(slots));
  // A split vote leaves no time for the usual steps, least of all before a remark on the result.
  const hasRemark = run.mayBeBrief && run.conclusion.length > 1;
  const isLong = run.mayBeBrief && key === 'raft.asks.again' && split.length > (hasRemark ? 0 : 1);
  return [
    ...race(run, candidacies[0]),
    ...split.filter(({isMinor}) => !(hasRemark && isMinor)),
    ...(own && of > 1 ? cue(own, 'candidate', key, {node, term}, {...requests, slots}) : []),
    ...(refusal ? refusing(run, refusal, candidacies, own) : []),
    ...(isLong ? [] : voting(run, won, inTerm, slots)),
    ...cue(won, 'leader', `conclusion.${elected}`, {leader: node, need: quorum.length, of, era: term}, {slots}),
  ];
}

/** A shorter wait for the first candidate is no race. */
const LEAST_RACE_US = 30_000;

/** The timers run under a story's opening, unless its fault hits a write: then the opening stands still or ends early, and
 * they get a beat of their own, once all that was in flight has landed.
 * @param {Run} run @param {Applied} [first] candidacy @returns {Cue[]} */
function race(run, first) {
  if (!first || !run.events.some(({kind, time}) => FAULTS.has(kind) && time === run.began)) return [];
  const [{time: end}] = run.all('start-pre-vote', 'start-election').filter(({time}) => time <= first.time);
  const landing = run.before.flying.filter(({arrives}) => arrives < end);
  const results = run.all('commit', 'answered').filter(({time}) => time < end);
  const {up} = run.sceneAt(run.began);
  const hasLastCopy = landing.some(({src, fields}) => fields.entries?.length && !up.includes(src));
  if (!run.asked && !hasLastCopy && !results.some(({rule}) => rule === 'answered')) return [];
  const from = Math.max(run.began, ...landing.map(({arrives}) => arrives), ...results.map(({time}) => time)) + 1;
  return end - from < LEAST_RACE_US ? [] : cue({time: from}, 'timeout', 'raft.race', {}, {timers: true, to: end - 1});
}

/** @param {Run} run @param {string} candidate @param {number} term @param {boolean} isGranted */
const votesFor = (run, candidate, term, isGranted = true) =>
  run.sent.filter(
    ({type, dst, fields}) =>
      type === 'RequestVoteReply' && dst === candidate && fields.term === term && fields.voteGranted === isGranted,
  );

/** The votes for the winner, with the last entries that they have compared. A voter with a seeded bug compares nothing.
 * @param {Run} run @param {Applied} won @param {Applied[]} candidacies of its term @param {Slots} slots @returns {Cue[]} */
function voting(run, {node, time, data}, candidacies, slots) {
  const given = votesFor(run, node, data.term).filter(vote => vote.time <= time);
  if (!given.length) return [];
  const scene = run.sceneAt(given[0].time);
  const rivals = nodesOf(candidacies.filter(it => it.node !== node && it.time <= given[0].time));
  const isCompared = given.every(({src}) => compareLogs(scene.state(src), scene.state(node)) <= 0);
  const isIntroduced = run.asked || candidacies.some(it => it.node === node);
  const rule = run.lens.described.mutant || !isIntroduced ? '.plain' : rivals.length ? '.rivals' : '';
  const key = `raft.votes${isCompared ? rule : '.unchecked'}`;
  const cells = lastCells(scene, [node, ...helpersIn(slots)]);
  return cue(given[0], 'votes', key, {node, rivals}, {...flying(given, helpersIn(slots)), slots, cells, board: true});
}

/** The first vote that is refused for an outdated log. A loser's matters more than the winner's, because it decides.
 * @param {Run} run @param {Applied[]} candidacies @param {Applied} won */
function refusalIn(run, candidacies, won) {
  const refusals = run
    .all('vote-denied-log')
    .filter(({time}) => time <= won.time)
    .filter(({data}) => candidacies.some(it => it.node === data.candidate && it.data.term === data.term));
  return refusals.find(({data}) => data.candidate !== won.node) ?? refusals.at(0);
}

/** That refusal, after the request of a candidate that asks before the winner does.
 * @param {Run} run @param {Applied} refusal @param {Applied[]} candidacies @param {Applied|undefined} own @returns {Cue[]} */
function refusing(run, {node: voter, time, data}, candidacies, own) {
  const {candidate: node, term, theirs, mine} = data;
  const asks = candidacies.find(it => it.node === node && it.data.term === term);
  const isUnsupported = !votesFor(run, node, term).some(vote => vote.time < time);
  const isEarlier = asks && own && asks.time < own.time && isUnsupported;
  const reason = theirs.split('@')[1] === mine.split('@')[1] ? 'shorter' : 'older';
  const reply = votesFor(run, node, term, false).filter(({src}) => src === voter);
  const cells = lastCells(run.sceneAt(time), [node, voter]);
  const request = flying(run.wave(asks, 'RequestVote'), [voter]);
  return [
    ...(isEarlier ? cue(asks, 'candidate', 'raft.asks', {node, term}, {...request, isDetail: true}) : []),
    ...cue(
      reply[0] ?? {time},
      'votes',
      `raft.refuses.${reason}`,
      {voter, node, isEmpty: theirs === '0@0'},
      {...flying(reply), cells, board: true},
    ),
  ];
}

/** The candidacies whose votes are still in flight when a run begins. @param {Run} run @param {Applied} won @returns {Applied[]} */
function standingCandidacies(run, won) {
  const {before, began} = run;
  const isVoting = before.flying.some(({type}) => type.startsWith('RequestVote'));
  if (!isVoting || !run.isConcluded || won !== run.all(won.rule)[0]) return [];
  return before.up
    .filter(node => before.state(node).role === 'candidate' && run.sceneAt(began).up.includes(node))
    .map(node => ({rule: '', node, time: began, data: {term: before.state(node).currentTerm}}));
}

/** The terms before the winner's in which several candidates got in each other's way (Raft, §5.2). The first is told, and
 * all further ones share a beat. @param {Run} run @param {Applied[]} candidacies @param {number} winning its term @returns {Cue[]} */
function splitVotes(run, candidacies, winning) {
  const terms = [...new Set(candidacies.map(({data}) => data.term))].filter(term => term < winning);
  const splits = terms.flatMap(term => splitIn(run, candidacies, term) ?? []);
  if (!splits.length) return [];
  const [first, last] = [splits[0], splits[splits.length - 1]];
  const {latest, nodes, term, slots} = first;
  const isChosen = candidacies.some(it => it !== latest && it.time === latest.time); // only a visitor makes timers coincide
  const requests = {...flying(run.wave(latest, 'RequestVote')), slots, isMinor: !isChosen};
  const tell = (/** @type {typeof first} */ it, /** @type {string} */ key) =>
    cue(it.decided, 'split', key, {nodes: it.nodes, term: it.term}, {slots: it.slots, timers: true, to: it.over});
  return [
    ...cue(latest.rule ? latest : undefined, 'candidate', 'raft.rivals', {nodes, term}, requests),
    ...tell(first, 'raft.split'),
    ...(last === first ? [] : tell(last, 'raft.split.again')).map(one => ({...one, isMinor: true})),
  ];
}

/** @param {Run} run @param {Applied[]} candidacies @param {number} term */
function splitIn(run, candidacies, term) {
  const rivals = candidacies.filter(it => it.data.term === term && couldWin(run.sceneAt(it.time), it.node));
  const wasWon = run.before.members
    .map(id => run.before.state(id))
    .some(s => s.role === 'leader' && s.currentTerm === term);
  if (rivals.length < 2 || wasWon || run.all('become-leader').some(({data}) => data.term === term)) return undefined;
  const [{node, time}, latest] = [rivals[0], rivals[rivals.length - 1]];
  const over = (candidacies.find(({data}) => data.term > term)?.time ?? run.end) - 1;
  const scene = run.sceneAt(latest.time);
  const isSuperseded = scene.reach(latest.node).some(id => scene.state(id).currentTerm > term);
  if (over < latest.time || isSuperseded) return undefined; // a later term had begun, and that has ended this one
  const counted = run.by(node, 'vote-counted', time, over);
  const slots = slotsOf('votes', node, majority(votersOf(run.before)), counted, 'voter', [node]);
  // The next term can begin before any reply has arrived.
  const reply = run.all('vote-counted', 'vote-refused').findLast(it => it.time > latest.time && it.time <= over);
  return {term, nodes: nodesOf(rivals), latest, over, slots, decided: reply ?? {time: over}};
}

/** Whether a candidate reaches a majority whose logs are no newer than its own. Otherwise no rival is why it loses.
 * @param {import('../shared/scene.js').Scene} scene @param {string} node */
function couldWin(scene, node) {
  const voters = votersOf(scene);
  const willing = scene.reach(node, voters).filter(id => compareLogs(scene.state(id), scene.state(node)) <= 0);
  return willing.length >= majority(voters);
}
