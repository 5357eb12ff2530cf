/** The parts of a room's page that work without a browser: its connection, its actions, the caption and the buttons. */

import {piece} from '../judge/page.js';
import {roomActions} from '../../static/js/room/actions/all.js';
import {nodeActions} from '../../static/js/room/actions/node.js';
import {Actions} from '../../static/js/core/actions.js';
import {Connection} from '../../static/js/core/connection.js';
import {Selection} from '../../static/js/core/selection.js';
import {Showing} from '../../static/js/core/showing.js';
import {Caption} from '../../static/js/figure/caption.js';
import {addHands} from '../../static/js/room/hands/actions.js';
import {offerToLead} from '../../static/js/room/leading.js';
import {mountInvitations} from '../../static/js/room/views/invitations.js';

/** @param {any} ctx @param {string} token @param {(words: string) => void} notice */
export function mountParts(ctx, token, notice) {
  const {store, i18n, playhead} = ctx;
  ctx.connection = new Connection({url: 'room', store, token: () => token, lang: () => i18n.lang()});
  ctx.showing = new Showing(ctx);
  ctx.actions = new Actions(ctx, [...roomActions, ...nodeActions]);
  ctx.selection = new Selection();
  Object.assign(ctx, opening());
  ctx.actions.notice = notice;
  offerToLead(ctx);
  if ((document.body.dataset.seat || 'lead') === 'lead') addHands(ctx);
  playhead.transport = (action, value) =>
    ctx.connection
      .send({type: 'transport', ...(action === 'speed' ? {speed: value} : {action})})
      .catch(error => notice(ctx.actions.explain(error)));
  const invitations = mountInvitations(/** @type {any} */ (piece()), ctx);
  const caption = new Caption(/** @type {any} */ (piece()), ctx, ctx.narrator);
  playhead.addView(caption);
  playhead.addView(invitations);
  store.subscribe(what => what === 'snapshot' && ctx.showing.settle());
  return {invitations, caption};
}

/** Layers, sheets and menus that only are open or not. */
function opening() {
  /** @type {Set<string>} */ const layers = new Set();
  /** @type {string[]} */ const opened = [];
  const set = (name, on = !layers.has(name)) => (on ? layers.add(name) : layers.delete(name));
  const sheets = new Proxy({}, {get: (_, name) => () => void opened.push(String(name))});
  return {opened, layers: Object.assign(layers, {set, toggle: set, lend: set, accompany() {}, mayResetClass: () => false}), dialogs: sheets, page: {__proto__: sheets, isMoving: false, deviceRoom: ''}};
}

/** Whatever waits for an answer that has come has gone on. */
export const soon = () => new Promise(resolve => setImmediate(resolve));
