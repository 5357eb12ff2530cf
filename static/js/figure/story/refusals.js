/** Finds the refusals that a hand-written sentence is drawn with. A generated story tells of a refusal because its rule has
 * fired. An author need not point at one either. */

import {bodyOf} from '../../core/events.js';
import {messageOf} from '../../core/reduce.js';

/** @import {Event as TraceEvent, Lens, Message, View} from '../../types.js' */

/** Returns the refusals among the servers that still stand after these events. One stands until its sender answers the same
 * server with a yes, or either of them crashes. Only those to one server are returned, oldest first: to the one that was
 * refused last, preferably among those that the sentence names.
 * @param {TraceEvent[]} events @param {Lens} lens @param {View} view the cluster after them @param {string[]} named
 * @returns {Message[]} */
export function standingRefusals(events, lens, {nodes}, named) {
  const isRunningServer = (/** @type {string} */ id) =>
    nodes[id] && !nodes[id].client && nodes[id].status !== 'crashed';
  const replies = events
    .filter(e => e.kind === 'send' && e.service === lens.service && [e.node, bodyOf.send(e).dst].every(isRunningServer))
    .map(messageOf)
    .filter(m => lens.message(m).reply);
  const latestOnLink = new Map(replies.map(m => [`${m.src} ${m.dst}`, m]));
  const refusals = [...latestOnLink.values()].filter(m => !lens.message(m).ok).sort((a, b) => a.id - b.id);
  const last = refusals.findLast(({dst}) => named.includes(dst)) ?? refusals.at(-1);
  return refusals.filter(({type, dst}) => type === last?.type && dst === last.dst);
}
