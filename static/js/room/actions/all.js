/** Everything that a person can do in a room, except what only the menus of machines and clients offer (node.js). */

import {failAsOffline} from '../../core/refused.js';
import {clients, firstRefusal, mayAct, mayTry} from './common.js';
import {messageActions} from './message.js';
import {networkActions} from './network.js';
import {pageActions} from './page.js';
import {clickNode, crashOrRestart} from './power.js';
import {storyActions} from './story.js';
import {timeActions} from './time.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** Opens the client form; it is an action so that menus can offer it. */
const openRequest = {
  id: 'dialog.request',
  label: 'actions.request.open',
  group: 'client',
  enabled: (/** @type {Ctx} */ ctx) => {
    const may = mayTry(ctx);
    return may === true && !clients(ctx).length ? 'actions.why.no-client' : may;
  },
  run: (/** @type {Ctx} */ ctx, /** @type {any} */ target) => ctx.dialogs.request(target ?? {}),
};

/** Asks for an order's arguments. */
const openOrder = {
  id: 'dialog.order',
  label: 'actions.order',
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {any} */ target) => ctx.actions.enabled('node.order', target),
  run: (/** @type {Ctx} */ ctx, /** @type {any} */ target) => ctx.dialogs.order(target),
};

/** What a control on the replicas board stands for. */
const playOnBoard = {
  id: 'board.play',
  label: 'actions.order',
  enabled: (/** @type {Ctx} */ ctx) =>
    ctx.showing.ofLesson ? 'actions.why.viewer' : firstRefusal(mayAct(ctx), openRequest.enabled(ctx)),
  run: async (/** @type {Ctx} */ ctx, /** @type {any} */ move) =>
    (await import('./replicas.js').catch(failAsOffline)).play(ctx, move),
};

export const roomActions = [
  ...timeActions,
  ...storyActions,
  crashOrRestart,
  clickNode,
  openRequest,
  openOrder,
  playOnBoard,
  ...messageActions,
  ...networkActions,
  ...pageActions,
];
