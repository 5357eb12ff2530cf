/** A visitor's own copy of a room: a private branch on the server, or on this device when the server has no place for it. */

import {Refused} from '../../core/refused.js';
import {isFar} from '../../core/server.js';
import {session} from '../../core/page.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Press} from '../../core/wire.js' */
/** @typedef {{type: 'fork', at?: import('../../core/wire.js').At} | {type: 'start-over', action?: Press}} CopyRequest */

const loadDevice = () => import('./device-copy.js');

/** Resolves when the copy is on screen. A class's page has its own way to the device.
 * @param {Ctx} ctx @param {CopyRequest} request @returns {Promise<boolean>} whether the page has moved to this device for it */
export async function takeCopy(ctx, request) {
  try {
    await ctx.connection.send(request);
    return false;
  } catch (/** @type {any} */ error) {
    const mayMove = isFar(ctx.connection.url) && globalThis.WebAssembly && !document.body.dataset.seat;
    if (error?.code !== 'too-many-branches' || !mayMove) throw error;
    await moveOnce(ctx, request);
    return true;
  }
}

/** Further presses are refused during the move. That begins before the import, since imports can resolve in any order.
 * @param {Ctx} ctx @param {CopyRequest} request */
async function moveOnce(ctx, request) {
  const {page, playhead, i18n} = ctx;
  if (page.isMoving) throw new Refused({code: 'copy-starting', message: i18n.t('actions.why.starting')});
  page.isMoving = true;
  playhead.changed({transport: true});
  try {
    await (await loadDevice()).moveToDevice(ctx, request);
  } finally {
    page.isMoving = false;
    playhead.changed({transport: true});
  }
}

/** Shows the shared room again. @param {Ctx} ctx @param {Press} [action] with it, the room keeps the copy for Undo */
export async function leaveCopy(ctx, action) {
  await ctx.connection.send({type: 'return', ...(action && {keep: true, action})});
  await leaveDevice(ctx);
}

/** The shared branch of a room on this device stands for the server's room. @param {Ctx} ctx */
export async function leaveDevice(ctx) {
  if (ctx.page.deviceRoom && !ctx.store.isPrivate) (await loadDevice()).moveToServer(ctx);
}

/** Points a reloaded page at its copy on this device, if it had one. @param {Ctx} ctx */
export async function findCopy(ctx) {
  const room = session('device', ctx.page.room);
  if (room) await (await loadDevice()).reopen(ctx, room);
}
