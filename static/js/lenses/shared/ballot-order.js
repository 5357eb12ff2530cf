/** The order of ballots in Paxos and Multi-Paxos. */

/** @param {any} ballot */
export const decreeOf = ballot => ballot?.decree ?? 0;

/** Negative if the first is the lower one. @param {any} a @param {any} b */
export const compare = (a, b) =>
  decreeOf(a) - decreeOf(b) || a.round - b.round || Number(a.node > b.node) - Number(a.node < b.node);

/** @param {any} a @param {any} b */
export const isSameBallot = (a, b) => a?.round === b?.round && a?.node === b?.node;

/** Whether a ballot has lost to a higher one of its own instance, so that their numbers say why.
 * @param {any} ballot @param {any} higher */
export const isOutbid = (ballot, higher) => decreeOf(ballot) === decreeOf(higher) && compare(ballot, higher) < 0;
