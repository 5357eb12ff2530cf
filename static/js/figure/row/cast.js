/** The cast of the row: what stays the same in all frames of a story, a claim or a lesson. */

import {serversOf} from '../../core/leaders.js';
import {requestsOf} from '../../lenses/quorum/requests.js';
import {Scene} from '../../lenses/shared/scene.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Side} from './model.js' */
/**
 * @typedef {object} Cast
 * @property {string[]} servers from left to right. A partition moves none of them
 * @property {Record<string, Side>} homes the side on which each client waits: that of its first request in the run
 */

/** @type {WeakMap<View, Cast['homes']>} */
const homesAtEnd = new WeakMap();

/** @param {View} view @param {Ctx['lens']} lens @returns {Cast['homes']} */
function homesIn(view, lens) {
  const requests = requestsOf(new Scene(view, lens)).toReversed();
  return Object.fromEntries(requests.map(({client, op}) => [client, op === 'put' ? 'w' : 'r']));
}

/** A recording knows its whole run, and a room only what has happened. @param {Ctx} ctx @param {View} view @returns {Cast} */
export function castOf({lens, store}, view) {
  const end = (store.isRecording && store.viewAt(store.head)) || view;
  if (!homesAtEnd.has(end)) homesAtEnd.set(end, homesIn(end, lens));
  return {servers: serversOf(view, lens), homes: homesAtEnd.get(end) ?? {}};
}
