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
let isMoving = false;

/** Until the program has started, the page shows the shared room, and further presses are refused.
 * @param {Ctx} ctx @param {CopyRequest} request */
export async function moveToDevice(ctx, request) {
  const {store, connection, page} = ctx;
  if (isMoving) throw new Refused({code: 'busy-starting', message: ''}); // the page already says that it starts
  isMoving = true;
  try {
    await Promise.all([findProgram(), ctx.i18n.more('branched')]);
    const room = await makeRoom(ctx, request);
    pointAt(ctx, room);
    showAnew(ctx);
    await store.until(() => connection.state === 'open' && Boolean(store.branch));
    await connection.send({type: request.type});
    await connection.send({type: 'transport', action: 'play'});
    const forkTime = store.now;
    await store.until(() => store.now > forkTime); // with its first tick, a fresh live room gets its leaders and data
    if (room === LIVE) ctx.actions.notice(ctx.i18n.t('branched.device'));
    if (isKept()) session('device', page.room, room);
  } catch (error) {
    if (page.deviceRoom) moveToServer(ctx);
    throw error;
  } finally {
    isMoving = false;
  }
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
