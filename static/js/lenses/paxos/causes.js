/** Finds the ballots whose comparison has stopped a proposer or picked its value. They are read from the rules that have fired, so a generated story,
 * a claim and a lesson show the same. */

import {compare, isOutbid, isSameBallot} from '../shared/ballot-order.js';

/** @import {Fields} from '../../types.js' */
/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Plot, Shelves} from '../shared/shelf-types.js' */

const REFUSALS = ['prepare-refused', 'accept-refused'];
/** The phases of a story in which a value is accepted or chosen. A rival's refusals explain nothing there. */
const AFTER_REFUSALS = ['beat.phase.accept', 'beat.phase.chosen'];

/** Returns the acceptors whose present promise has caused a refusal: their Nack is in flight, or its proposer is still backing
 * off. @param {Moment} moment @param {Plot} plot */
export function refusers(moment, plot) {
  if (AFTER_REFUSALS.includes(plot.told.at(-1)?.narration.phase ?? '')) return [];
  const stands = (/** @type {string} */ acceptor, /** @type {Fields} */ data) => {
    const {phase, ballot} = moment.state(data.proposer);
    const isStopped = phase === 'backing-off' && isSameBallot(ballot, data.ballot);
    return isStopped && isSameBallot(moment.state(acceptor).promised, data.promised);
  };
  const earlier = moment
    .eventsOf(plot)
    .filter(({node, why}) => why.some(([rule, data]) => REFUSALS.includes(rule) && stands(node, data)));
  return [...earlier.map(({node}) => node), ...moment.flying.filter(({type}) => type === 'Nack').map(({src}) => src)];
}

/** Returns the comparison by which a proposer has picked one of several reported values, while it keeps to that ballot. It goes
 * from the acceptor that reported the highest ballot to one that reported another value.
 * @param {Moment} moment @param {Plot} plot @returns {Shelves['comparison']} */
export function comparisonOf(moment, plot) {
  const event = moment.eventsOf(plot).findLast(({why}) => why.some(([rule]) => rule === 'adopt'));
  if (!event || moment.lens.isUnconcluded) return undefined;
  const {ballot, value, highest: higher} = Object.fromEntries(event.why).adopt;
  const s = moment.state(event.node);
  if (!isSameBallot(s.ballot, ballot) || s.phase === 'backing-off') return undefined;
  const reports = Object.entries(s.promises).flatMap(([id, accepted]) => (accepted ? [{id, ...accepted}] : []));
  reports.sort((a, b) => compare(b.ballot, a.ballot) || Number(a.id === event.node) - Number(b.id === event.node));
  const [winner, loser] = [reports.find(it => it.value === value), reports.find(it => it.value !== value)];
  if (!winner || !loser || !isOutbid(loser.ballot, higher)) return undefined;
  return {from: winner.id, to: loser.id, words: moment.i18n.t('shelf.paxos.ballots', {higher, ballot: loser.ballot})};
}
