/** A lesson's clients retry only after a long time, so that no retry disturbs its steps. In a detour, a button's request would
 * then wait behind an old one, or at a crashed server, although the service works. */

import {invitation} from '../../lenses/invitations.js';
import {isStuck} from '../../lenses/situations/scene.js';
import {PLACES, isRepair} from './places.js';

/** @import {ClusterNow, Ctx, Invitation, Lens, View} from '../../types.js' */

/** No story waits for a retry that is further away. */
const MAX_WAIT_US = 4_000_000;

/** Whether a client waits, and will neither retry nor give up soon. @param {View|null} view @param {Lens} lens @param {string} client */
export const isDormant = (view, lens, client) =>
  ['retry', 'timeout'].some(timer => waitsLong(view, lens, client, timer));

/** @param {View|null} view @param {Lens} lens @param {string} client @param {string} timer */
function waitsLong(view, lens, client, timer) {
  const {state, timers} = view?.nodes[client]?.services[lens.client] ?? {};
  return Boolean(view && state?.pending && (timers?.[timer]?.[1] ?? 0) - view.time > MAX_WAIT_US);
}

/** The commands that get a request to a running server that its client can reach. Any other command stays as it is.
 * @param {string} text @param {ClusterNow} now @param {Lens} lens @returns {string[]} */
export function withoutLongWait(text, {view, clients, up, members, leader, on, state}, lens) {
  const [verb, client] = text.split(' ');
  if (verb !== 'request' || !text.endsWith(on)) return [text];
  if (waitsLong(view, lens, client, 'retry')) return [retryCommand(client, lens, on), text];
  const reached = up.filter(id => !view?.network.cut.some(link => link.includes(id) && link.includes(client)));
  const member = reached.find(id => !lens.isOutsider?.(id, members.map(state)));
  const server = reached.includes(leader) ? leader : lens.majority(members.length) ? member : '';
  const isLost = !reached.includes(clients[client]?.server || members[0]) && !text.includes(' at ');
  return [server && isLost ? `${text.slice(0, text.length - on.length)} at ${server}${on}` : text];
}

/** @param {string} client @param {Lens} lens @param {string} on */
const retryCommand = (client, lens, on) => `timeout ${client} retry${on && ` on ${lens.client}`}`;

/** The last client that waits for a distant retry, and for no message. @param {ClusterNow} now @param {Lens} lens */
function strandedClient({view}, lens) {
  const busy = Object.values(view?.messages ?? {}).flatMap(({src, dst, held}) => (held ? [] : [src, dst]));
  return Object.keys(view?.nodes ?? {}).findLast(
    id => view?.nodes[id].status === 'up' && !busy.includes(id) && waitsLong(view, lens, id, 'retry'),
  );
}

/** Once a story has left a client waiting although the service works, a button lets it try again. That takes a free place,
 * or else the last one that is no repair. @param {Invitation[]} row @param {Ctx} ctx @param {ClusterNow} now */
export function withRetry(row, {lens, playhead, store}, now) {
  const player = playhead.roomPlayer;
  const isOver =
    player?.openAction?.branch === store.branch && !player.isPreparing && (!player.hasOwnStory || player.isLast);
  if (!isOver || !now.view || !strandedClient(now, lens) || isStuck(now.view, lens)) return row;
  const run = (/** @type {ClusterNow} */ s) => {
    const client = strandedClient(s, lens);
    return client ? [retryCommand(client, lens, s.on)] : 'invitation.retry.needless';
  };
  const retry = invitation('retry', 'ask', run, {params: s => ({client: strandedClient(s, lens)})});
  const place = row.length < PLACES ? row.length : row.findLastIndex(({name}) => !isRepair(name));
  return row.toSpliced(place, 1, retry);
}
