/** Plays a claim (a *Show me…* demonstration) from the recording embedded in its page. At the visitor's first action,
 * it creates a real room at the moment on screen, and the page uses that room from then on. */

import {BegunLine} from '../../core/program/begun.js';
import {jsonResponse} from '../../core/program/json-response.js';
import {session} from '../../core/page.js';
import {roomWithin} from '../../core/rooms.js';
import {ask, connect, lend} from '../../core/server.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Begun, Run} from '../../core/program/begun.js' */
/** `base` is the view before the first event.
 * @typedef {Begun & {run: Run, base: object, picture: string, waysOn: import('./ending.js').WaysOn}} Recording */

/** The placeholder room id while the page only plays a recording. app/web/show_me.py has the same constant. */
const RECORDED = 'recorded';

/** Answers the page's requests from the recording, in place of the server, until a real room has been created. */
class RecordedRoom {
  /** @param {Ctx} ctx @param {Recording} recording */
  constructor(ctx, recording) {
    this.ctx = ctx;
    this.recording = recording;
    /** The WebSocket URL, to which the room's id is appended once there is a room. */
    this.socketUrl = ctx.connection.url;
    this.line = this.newLine();
  }

  newLine() {
    return new BegunLine(Promise.resolve(this.recording), {
      file: async run => run,
      reach: (_begun, _seq, time) => this.makeRoom(time),
      open: () => connect(this.ctx.connection.url),
    });
  }

  /** @param {string} url */
  has(url) {
    return url === this.socketUrl || url.includes(`/api/rooms/${RECORDED}/`);
  }

  connect() {
    return (this.line = this.newLine());
  }

  /** Answers an HTTP request from the recording. If the recording cannot answer it, as for a trace download, this
   * creates a real room and forwards the request there.
   * @param {string} url @param {RequestInit} [init] */
  async ask(url, init) {
    const {base, run} = this.recording;
    if (url.includes('/marks')) return jsonResponse([]);
    if (url.includes('/history?')) return jsonResponse({base, events: run.events.slice(0, this.line.next)});
    const {id} = await this.line.take();
    return ask(url.replace(`/${RECORDED}/`, `/${id}/`), init);
  }

  /** @param {number} time in virtual µs */
  async makeRoom(time) {
    const {connection, page} = this.ctx;
    const made = await roomWithin({...this.recording.make, time: Math.floor(time)});
    connection.url = this.socketUrl + made.id;
    if (page) Object.assign(page, {room: made.id, token: made.token});
    this.line.hello.token = made.token;
    if (!made.isOnDevice) history.replaceState(null, '', `${location.pathname}${location.search}#room=${made.id}`);
    return made;
  }
}

/** A claim that is opened anew begins at its first sentence. After a reload or Back, it goes on at this page's bookmark
 * (figure/story/bookmark.js). */
function forgetEarlierVisit() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  if (visit?.type === 'navigate') session('bookmark', location.pathname, '');
}

/** @param {Ctx} ctx of a room that is not mounted yet @param {string} json */
export function playRecording(ctx, json) {
  /** @type {Recording} */ const recording = JSON.parse(json);
  ctx.showing.picture = recording.picture;
  ctx.waysOn = recording.waysOn;
  if (ctx.page?.room) return;
  forgetEarlierVisit();
  lend(new RecordedRoom(ctx, recording));
}
