/** Finds the promises that forced a Paxos proposer to propose a value other than its own. */

import {compare} from '../shared/ballot-order.js';

/** @import {Poll} from './ballots.js' */

/** A phone has room for this many ballots beside the one that compares them. */
const MAX_COMPARED = 3;

/** The ballot in which an acceptor had accepted what its promise reports. @param {Poll} poll @param {string} id */
const reportedBallot = ({answers, ballot}, id) => ({
  ...ballot,
  round: answers[id].reportsRound ?? 0,
  node: answers[id].reportsNode ?? '',
});

/** The acceptors whose counted promises report the ballot that the proposer has adopted. The proposer itself comes last.
 * @param {Poll} poll */
export function reporters(poll) {
  const {promises, answers, choice, value, ballot} = poll;
  if (choice !== 'adopt') return [];
  const all = [...promises].filter(id => answers[id]?.reports === value);
  const isHighest = (/** @type {string} */ id) =>
    all.every(other => compare(reportedBallot(poll, id), reportedBallot(poll, other)) >= 0);
  return all.filter(isHighest).sort((a, b) => Number(a === ballot.node) - Number(b === ballot.node));
}

/** The ballots that a proposer compares: those that its promises report, the highest last. @param {Poll} poll @param {Poll[]} polls */
export function reportedIn(poll, polls) {
  const ids = Object.keys(poll.answers).filter(id => poll.answers[id].reports !== undefined);
  const reported = polls.filter(({ballot}) => ids.some(id => !compare(ballot, reportedBallot(poll, id))));
  return reported.filter((it, i) => i >= reported.length - MAX_COMPARED || it === sourceOf(poll, polls));
}

/** The ballot from which one has taken its value. @param {Poll} poll @param {Poll[]} polls */
function sourceOf(poll, polls) {
  const [id] = reporters(poll);
  return id ? polls.find(({ballot}) => !compare(ballot, reportedBallot(poll, id))) : undefined;
}
