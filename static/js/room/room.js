/** Starts a page that shows one room for as long as it is open. */

import {failAtStart} from '../core/loading.js';
import {roomShown} from '../core/server.js';
import {Attention} from './attention.js';
import {RoomFrame} from './mount.js';

const frame = new RoomFrame(roomShown());
frame.ctx.showing.attention = new Attention(frame.ctx);

/** What the page's parts share. @type {import('../types.js').Ctx} */
export const context = frame.ctx;

/** The same, once it can be used. */
export const started = frame.mount();
started.catch(failAtStart);
