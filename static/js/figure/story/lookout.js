/** Decides when a driver's page looks ahead for something that is about to happen by itself. */

/** @import {Ctx} from '../../types.js' */
/** @import {Future} from './future.js' */

/** The page looks ahead again when the room comes this near to the end of the last look-ahead. */
const MARGIN_US = 500_000;
/** The page waits this long after a command before it looks ahead, because more commands may come. */
const SETTLE_MS = 300;
/** It waits this long after a look-ahead that was refused. */
const RETRY_MS = 5000;

export class Lookout {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** The virtual time up to which nothing happens. */
    this.quietUntil = 0;
    /** The wall time before which it does not look. */
    this.notBefore = 0;
    /** The place of the last look-ahead, and the last event that has been searched for commands. */
    this.place = '';
    this.seq = ctx.store.head;
    /** The virtual time since which the room has run untold here, although this page tells stories. */
    this.untoldSince = ctx.store.now;
    /** The id of the room in which it has looked before. */
    this.room = '';
    /** The latest look-ahead in which there was nothing to tell. @type {Future|null} */
    this.uneventful = null;
  }

  /** Whether the room has only run through that look-ahead between two events, so that a picture which lags behind has
   * missed nothing. @param {number} seen the event on screen @param {number} command */
  isUneventful(seen, command) {
    const {store} = this.ctx;
    const future = this.uneventful;
    if (future?.branch !== store.branch || (store.event(command)?.time ?? Infinity) > future.now) return false;
    return !store.range(Math.min(seen, future.seq) + 1, command - 1).some(({kind}) => kind === 'command');
  }

  /** @param {string} place */
  isDue(place) {
    const {store, playhead, story} = this.ctx;
    const hasCommand = store.range(this.seq + 1, store.head).some(({kind}) => kind === 'command');
    if (hasCommand || place !== this.place)
      Object.assign(this, {quietUntil: 0, notBefore: playhead.wall() + SETTLE_MS});
    const tellsStories = playhead.paced || story?.led;
    if (place !== this.place || !tellsStories || store.transport.story?.holds) this.untoldSince = store.now;
    Object.assign(this, {place, seq: store.head});
    if (store.transport.rests) return false; // a story would wake the branch
    return playhead.wall() >= this.notBefore && store.now + MARGIN_US > this.quietUntil;
  }

  /** Whether this is the first look-ahead in a room. @param {string} room its id */
  isNewRoom(room) {
    const isNew = room !== this.room;
    this.room = room;
    return isNew;
  }

  /** @param {() => Promise<Future>} lookAhead */
  async look(lookAhead) {
    const {playhead} = this.ctx;
    this.notBefore = playhead.wall() + RETRY_MS;
    const future = await lookAhead();
    Object.assign(this, {quietUntil: future.calmUntil ?? future.now, notBefore: playhead.wall() + SETTLE_MS});
    return future;
  }
}
