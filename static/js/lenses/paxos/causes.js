/** Finds the ballots whose comparison has stopped a proposer. They are read from the rules that have fired, so a generated story,
 * a claim and a lesson show the same. */

import {isOutbid, isSameBallot} from '../shared/ballot-order.js';

/** @import {Moment} from '../shared/boards/moment.js' */
/** @import {Plot, Shelves} from '../shared/shelf-types.js' */

const REFUSALS = ['prepare-refused', 'accept-refused'];

/** Returns the acceptors whose present promise has caused a refusal: their Nack is in flight, or its proposer is still backing
 * off. @param {Moment} moment @param {Plot} plot */
export function refusers(moment, plot) {
  const stands = (/** @type {string} */ acceptor, /** @type {import('../../types.js').Fields} */ data) => {
    const {phase, ballot} = moment.state(data.proposer);
    const isStopped = phase === 'backing-off' && isSameBallot(ballot, data.ballot);
    return isStopped && isSameBallot(moment.state(acceptor).promised, data.promised);
  };
  const earlier = moment
    .eventsOf(plot)
    .filter(({node, why}) => why.some(([rule, data]) => REFUSALS.includes(rule) && stands(node, data)));
  return [...earlier.map(({node}) => node), ...moment.flying.filter(({type}) => type === 'Nack').map(({src}) => src)];
}

/** Returns the comparison for a proposer that is backing off because it has seen a rival's higher ballot. If a Nack has told it
 * so, there is none, because that message's words say the same. @param {Moment} moment @param {Plot} plot
 * @returns {Shelves['comparison']} */
export function outbidding(moment, plot) {
  const event = moment.eventsOf(plot).findLast(({why}) => why.some(([rule]) => rule === 'abandon'));
  if (!event || moment.lens.isUnconcluded) return undefined;
  const {abandon, nack} = Object.fromEntries(event.why);
  const {phase, ballot} = moment.state(event.node);
  const isStopped = phase === 'backing-off' && isSameBallot(ballot, abandon.ballot) && isOutbid(ballot, abandon.higher);
  if (nack || !isStopped || abandon.higher.node === event.node) return undefined;
  return {from: abandon.higher.node, to: event.node, words: moment.i18n.t('shelf.paxos.ballots', abandon)};
}
