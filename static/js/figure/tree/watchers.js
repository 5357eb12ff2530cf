/** The watches that a picture shows. */

import {dormantWatches} from './clients.js';
import {nameOfSession} from './model.js';
import {shownWatches} from './rows.js';

/** @import {Model} from './model.js' */
/** `name` is the client's.
 * @typedef {{path: string, kind: string, name: string, session?: number, isDormant?: boolean, fired?: import('./facts.js').Fact}} ShownWatch */

/** The watches, and those that have fired, until their clients have done something else. Real clients leave no time
 * to see that, so with them a deleted znode keeps its notifications. @param {Model} model
 * @param {string} [server] whose copy is shown @returns {ShownWatch[]} */
export function watchesOf(model, server) {
  const latest = new Map(model.recent.map(fact => [fact.who[0], fact]));
  const isInRealTime = Object.values(model.owners).some(({isReal}) => isReal);
  const isWatched = (/** @type {{paths: string[]}} */ {paths}) => model.watches.some(it => it.path === paths[0]);
  const fired = model.recent.flatMap(fact => {
    const isKept =
      latest.get(fact.who[0]) === fact ||
      (isInRealTime && /^notified.(deleted|gone)/.test(fact.kind) && !isWatched(fact));
    return fact.notice && isKept ? [{...fact.notice, name: fact.who[0], fired: fact}] : [];
  });
  const set = shownWatches(model, server).map(it => ({...it, name: nameOfSession(model, it.session)}));
  const all = [...(server ? [] : dormantWatches(model)), ...set, ...fired];
  return [...new Map(all.map(it => [`${it.name} ${it.kind} ${it.path}`, it])).values()];
}
