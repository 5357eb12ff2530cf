/** Moves a room's page between the server and the same application on this device. There, too, the visitor's copy is a private
 * branch, so the rest of the page treats both alike. */

import {BASE} from '../../core/base.js';
import {ROOM, device} from '../../core/program/device.js';
import {Refused} from '../../core/refused.js';
import {isKept} from '../../core/program/program.js';
import {journalOf} from '../../core/api.js';
import {tryStyles} from '../../core/styles.js';
import {session} from '../../core/page.js';

/** @import {Ctx} from '../../types.js' */
/** @import {CopyRequest} from './own-copy.js' */

const LIVE = 'live';

/** Until the program has started, the page shows the shared room. This rejects, although the visitor has their copy, if the
 * press was aimed at another picture: a copy of the live room begins fresh, and the visitor may have changed the tab.
 * @param {Ctx} ctx @param {CopyRequest} request */
export async function moveToDevice(ctx, request) {
  const {page, showing, i18n} = ctx;
  const shown = showing.names.join();
  try {
    await Promise.all([i18n.more('branched'), findProgram()]);
    await enterCopy(ctx, await makeRoom(ctx, request), request);
  } catch (error) {
    if (page.deviceRoom) moveToServer(ctx);
    throw error;
  }
  const isOtherRun = page.room === LIVE && request.type === 'fork';
  const message = i18n.t(isOtherRun ? 'branched.device' : 'invitation.own');
  if (isOtherRun || showing.names.join() !== shown) throw new Refused({code: 'cancelled', message});
}

/** @param {Ctx} ctx @param {string} room on this device @param {CopyRequest} request */
async function enterCopy(ctx, room, request) {
  const {store, connection, page} = ctx;
  pointAt(ctx, room);
  showAnew(ctx);
  await store.until(() => Boolean(store.branch));
  await connection.send(request.type === 'fork' ? {type: 'fork'} : request);
  const forkTime = store.now;
  await connection.send({type: 'transport', action: 'play'});
  if (!store.isLed) await store.until(() => store.now > forkTime); // only its first tick gives a fresh, free live room its data
  if (isKept()) session('device', page.room, room);
}

/** @param {Ctx} ctx */
export function moveToServer(ctx) {
  session('device', ctx.page.room, '');
  pointAt(ctx, '');
  showAnew(ctx);
}

/** Before the page connects. If the copy is gone, the page shows the shared room. @param {Ctx} ctx @param {string} room */
export async function reopen(ctx, room) {
  try {
    await findProgram();
    await device.json(`/api/rooms/${room}/branches/${ctx.page.privateBranch()}/marks`);
    pointAt(ctx, room);
  } catch {
    session('device', ctx.page.room, '');
  }
}

/** The live room may be weeks old, so the device uses a fresh one of its own. Any other room is replayed.
 * @param {Ctx} ctx @param {CopyRequest} request @returns {Promise<string>} its id on this device */
async function makeRoom({store}, request) {
  if (store.room.id === LIVE) return (await device.json(`/api/rooms/${LIVE}`)).id;
  const now = {branch: store.branch, seq: store.head, time: store.now};
  const journal = await journalOf(store, (request.type === 'fork' && request.at) || now);
  return (await device.begin(`{"journal":${journal}}`)).id;
}

/** Few visitors need the program, so only the page of rooms on a device names it. */
async function findProgram() {
  const response = await fetch(`${BASE}/rooms/`).catch(() => null);
  if (!response?.ok) throw new Refused({code: 'offline', message: ''});
  const {body} = new DOMParser().parseFromString(await response.text(), 'text/html');
  document.body.dataset.program = body.dataset.program;
  await tryStyles('site');
}

/** @param {Ctx} ctx @param {string} room on this device, or '' for the server's */
function pointAt({page, connection}, room) {
  device.tokens.delete(page.deviceRoom);
  if (room) device.tokens.set(room, '');
  page.deviceRoom = room;
  connection.url = connection.url.replace(ROOM, `/rooms/${encodeURIComponent(room || page.room)}`);
}

/** @param {Ctx} ctx */
function showAnew({playhead, connection}) {
  playhead.follow();
  connection.anew();
}
