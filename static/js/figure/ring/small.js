/** Draws the ring as a thumbnail of about 50 to 100 px. It shows servers, clients, cut links and messages, but no cells or
 * labels. */

import {share} from '../../core/reduce.js';
import {discShape} from './disc.js';
import {smallGeometry} from './geometries.js';
import {along, part} from './geometry.js';
import {ringLayout} from './layout.js';
import {at, circle, group, stroke} from './marks.js';
import {clientShape, cutLink} from './picture.js';
import {sceneOf} from './position.js';
import {routeOf} from './routes.js';
import {shotOf} from './shot.js';
import {unwalledCuts, wallsOf} from './walls.js';

/** @import {Ctx, Message, Shown, View} from '../../types.js' */
/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, Shot} from './types.js' */

/** A thumbnail shows at most this many messages, because more would hide the servers. */
const MOST_MESSAGES = 8;

/** @param {Shot} shot @returns {Shot} */
function withoutShelves(shot) {
  const servers = shot.servers.map(it => ({...it, shelf: {cells: [], role: [], hasCrown: it.shelf.hasCrown}}));
  return {...shot, servers, shelves: {hasLabels: false}};
}

/** @param {Message} m @param {boolean} isReply @param {number} time @param {Layout} layout @returns {Shape[]} */
function messageShapes(m, isReply, time, layout) {
  const route = routeOf(layout, m.src, m.dst);
  if (!route.length) return [];
  const [reached, tone] = [share(m, time), isReply ? 'good' : 'stake'];
  const [start, middle, end] = [0, 0.5, 1].map(it => along(part(route, 0, reached), it));
  return [stroke([start, middle, end], tone, 3, {opacity: 0.6}), at(end, [circle(6, `solid tone-${tone}`)])];
}

/** @param {Ctx} ctx @param {Shown} shown with a view @param {number} width @param {number} height @returns {Shape[]} */
export function smallShapes(ctx, shown, width, height) {
  const {lens} = ctx;
  const view = /** @type {View} */ (shown.view);
  const shot = withoutShelves(shotOf(sceneOf(ctx, view, shown.time)));
  const layout = ringLayout(shot, smallGeometry(width, height, shot.servers.length), width, height);
  const messages = Object.values(view.messages).filter(m => [lens.service, lens.client].includes(m.service));
  return [
    ...wallsOf(shot, layout).map(wall => stroke(wall, 'bad', 4, {'stroke-dasharray': '9 10'})),
    ...unwalledCuts(shot).flatMap(link => cutLink(link, layout)),
    ...shot.servers.map(it => group({class: 'server', 'data-status': it.status}, [discShape(it, shot, layout)])),
    ...shot.clients.map(client => clientShape(client, layout)),
    ...messages
      .slice(-MOST_MESSAGES)
      .flatMap(m => messageShapes(m, Boolean(lens.message(m).reply), shown.time, layout)),
  ];
}
