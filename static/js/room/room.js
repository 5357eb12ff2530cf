/** Starts a page that shows one room for as long as it is open. */

import {failAtStart} from '../core/loading.js';
import {roomShown} from '../core/server.js';
import {Attention} from './attention.js';
import {RoomFrame} from './mount.js';

const frame = new RoomFrame(roomShown());
frame.ctx.showing.attention = new Attention(frame.ctx);

/** What the page's parts share. @type {import('../types.js').Ctx} */
export const context = frame.ctx;

/** Mounts the room. The page of a *Show me…* demonstration embeds a recording, which is played until a real room is
 * needed. */
async function mount() {
  const recording = document.getElementById('claim')?.textContent;
  if (recording) (await import('./claims/recorded.js')).playRecording(context, recording);
  return frame.mount(() => import('./own-page.js'));
}

/** A promise that resolves to `context` once the room is mounted. */
export const started = mount();
started.catch(failAtStart);
