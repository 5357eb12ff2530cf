/** Chooses the clients of a story, and their places. */

import {clientName} from '../../core/words.js';
import {MOST_CLIENTS} from '../choice.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Scene} from './shot.js' */

/** Returns the clients to draw, at most two, preferring those that the story is about. They stay in the cluster's order, so
 * that they keep their positions. @param {Ctx} _ctx @param {Omit<Scene, 'cast'>} scene */
export function clientsInCast(_ctx, {requests, position: {subject, told}, view, i18n}) {
  const all = Object.keys(requests);
  const ofStory = told.flatMap(({narration}) => [narration.client ?? [], narration.subject].flat()).reverse();
  const waiting = all.filter(id => requests[id]?.outcome === 'waiting');
  const others = all.filter(id => requests[id] || view.nodes[id].status !== 'up');
  const ranked = [...new Set([...subject, ...ofStory, ...waiting, ...others])].filter(id => all.includes(id));
  if (ranked.length) return all.filter(id => ranked.slice(0, MOST_CLIENTS).includes(id));
  // One idle client is enough, unless they have names such as Anna and Bob, which a challenge's task may use.
  return all.filter((id, i) => i === 0 || (i < MOST_CLIENTS && clientName(id, i18n) !== id));
}
