/**
 * The page of somebody who acts in a room or watches it, drawn nowhere, with a judge who looks at each picture. hands.py runs the
 * room: each line that it sends is one picture, and is answered by a line with what the page sends and what was false on it.
 */

import {createInterface} from 'node:readline';
import {Clock, catalogue, makeContext} from './theatre.js';
import {Witness} from './witness.js';
import {roomActions} from '../../static/js/room/actions/all.js';
import {playerOf} from '../../static/js/room/actions/common.js';
import {nodeActions} from '../../static/js/room/actions/node.js';
import {Actions} from '../../static/js/core/actions.js';
import {Connection} from '../../static/js/core/connection.js';
import {Selection} from '../../static/js/core/selection.js';
import {Showing} from '../../static/js/core/showing.js';

/** @type {string[]} */ const sent = [];

class Socket {
  static OPEN = 1;
  readyState = 1;
  close() {}
  /** @param {string} text */
  send(text) {
    sent.push(text);
  }
}

document.addEventListener = globalThis.addEventListener = () => {};
globalThis.WebSocket = /** @type {any} */ (Socket);
globalThis.history = /** @type {any} */ ({replaceState() {}});

class Page {
  /** @param {any} room what it runs, its configuration, and what the visitor shows and reads */
  static async open(room) {
    const {show, lang, token} = room;
    globalThis.location = /** @type {any} */ ({search: `?show=${show}`, href: `http://room/?show=${show}`});
    const clock = new Clock();
    performance.now = clock.wall;
    const page = new Page(await makeContext(room, lang, clock), clock, token, catalogue(lang));
    await playerOf(page.ctx);
    return page;
  }

  constructor(ctx, clock, token, texts) {
    const {store, i18n, playhead} = ctx;
    this.ctx = ctx;
    this.clock = clock;
    /** @type {string[]} */ this.notices = [];
    ctx.selection = new Selection();
    ctx.connection = new Connection({url: 'room', store, token: () => token, lang: () => i18n.lang()});
    ctx.showing = new Showing(ctx);
    ctx.actions = new Actions(ctx, [...roomActions, ...nodeActions]);
    ctx.actions.notice = words => this.notices.push(words);
    playhead.transport = (action, value) =>
      ctx.connection.send({type: 'transport', ...(action === 'speed' ? {speed: value} : {action, services: playhead.services})});
    this.witness = new Witness(ctx, texts);
    playhead.addView(this.witness);
    store.subscribe(what => what === 'snapshot' && ctx.showing.settle());
    ctx.connection.open();
    ctx.connection.watchdog?.stop(); // its timer would run on the real clock
    this.socket = ctx.connection.socket;
    this.socket.onopen();
  }

  /** @param {{heard: string[], act?: [string, any?], turn?: string, ms: number}} frame `act`: an action and what it is for;
   * `turn`: the protocol to look at */
  async draw({heard, act, turn, ms}) {
    for (const data of heard) this.socket.onmessage({data});
    await soon();
    if (turn) this.ctx.showing.choose(turn);
    if (act) this.ctx.actions.run(...act);
    await soon();
    this.clock.tick(ms);
    return {sent: sent.splice(0), notices: this.notices.splice(0), ...this.witness.report()};
  }
}

/** Whatever waits for an answer that has come has gone on. */
const soon = () => new Promise(resolve => setImmediate(resolve));

/** @type {Page} */ let page;
for await (const line of createInterface({input: process.stdin})) {
  const {enter, ...frame} = JSON.parse(line);
  if (enter) page = await Page.open(enter);
  console.log(JSON.stringify(await page.draw({heard: [], ms: 0, ...frame})));
}
