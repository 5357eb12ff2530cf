/** Thins out the messages that all servers send to all others, such as ZAB's votes. Drawn together, they are a tangle. */

/** @import {View} from '../../types.js' */
/** @import {Shelves} from '../../lenses/shared/shelf-types.js' */
/** @import {Trip} from './flights-chosen.js' */

/** Returns the trips without the type of message that `chatter` names. Of that type, only these stay: delayed messages, and the
 * one wave that the sentence is about, unless a comparison shows its effect. Servers that are down get none of that wave.
 * @param {Trip[]} trips @param {number} worded the message that the sentence is most about
 * @param {Pick<Shelves, 'chatter'|'comparison'>} shelves @param {View} view */
export function withoutChatter(trips, worded, {chatter, comparison}, {nodes}) {
  const speaker = trips.find(({m}) => m.id === worded);
  const isOfWave = (/** @type {Trip} */ {m, role}) =>
    role === 'told' && m.src === speaker?.m.src && nodes[m.dst].status !== 'crashed' && !comparison;
  return trips.filter(trip => trip.m.type !== chatter || (trip.isDelayed && !trip.end) || isOfWave(trip));
}
