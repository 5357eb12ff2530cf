/** The look-aheads of a page that leads, between its stories: it rests on one, asks for the next in time, and notices when
 * something is about to happen by itself. */

import {isClaim} from '../../core/claims.js';
import {horizonOf} from '../../core/horizon.js';
import {Future} from './future.js';

/** @import {Ctx} from '../../types.js' */
/** @import {LookAhead} from '../../core/wire.js' */

/** The page asks for the next look-ahead when its own lasts only for this much more wall time. */
const MARGIN_MS = 4000;
/** It waits this long between two requests, because others' commands may come fast, and longer after a refusal. */
const [PAUSE_MS, RETRY_MS] = [300, 5000];
/** A picture is at most this much wall time behind a room that has skipped, or that another page leads too. */
const MAX_LAG_MS = 1500;

/** @param {Ctx} ctx @param {number} [span] in µs @param {boolean} [calm] whether it may end where only heartbeats follow */
export async function lookAhead(ctx, span = horizonOf(ctx).span, calm = false) {
  const {store, connection} = ctx;
  const {branch} = store;
  const answer = await connection.send({type: 'ahead', ...horizonOf(ctx), span, calm});
  const hasCome = () => store.head >= answer.seq || store.branch !== branch;
  if (!hasCome()) await store.until(hasCome);
  return new Future(/** @type {LookAhead} */ (answer), branch);
}

/** The branch and the services on stage. @param {Ctx} ctx */
export const placeOf = ({store, showing}) => `${store.branch} ${showing.names}${showing.picture ?? ''}`;

export class Lookout {
  /** A look-ahead that has come, and waits to be used. @type {{future: Future, place: string}|null} */
  kept = null;
  /** The latest one whose news has made no story. @type {Future|null} */
  uneventful = null;
  /** Where the one in use begins. */
  latest = {place: '', seq: 0};
  /** The wall time before which it does not ask. */
  notBefore = 0;

  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
  }

  /** @param {Future} future */
  keep(future, place = placeOf(this.ctx)) {
    this.kept = {future, place};
  }

  /** The look-ahead that is kept, if it still holds. */
  get ready() {
    const {kept, ctx} = this;
    const {store} = ctx;
    const holds = kept?.place === placeOf(ctx) && kept.future.now >= store.now && kept.future.holdsIn(store);
    return holds ? kept.future : null;
  }

  /** Makes it the one that the picture is played from. @param {Future|null} future */
  use(future) {
    this.ctx.store.future = future;
    if (future) this.latest = {place: placeOf(this.ctx), seq: future.seq};
  }

  get mayAsk() {
    return this.ctx.playhead.wall() >= this.notBefore;
  }

  async take() {
    const {ready} = this;
    this.kept = null;
    return ready ?? this.ask();
  }

  async ask() {
    const {playhead} = this.ctx;
    this.notBefore = playhead.wall() + RETRY_MS;
    const future = await lookAhead(this.ctx, undefined, true).catch(error => {
      if (error.code === 'offline') this.notBefore = 0;
      throw error;
    });
    this.notBefore = playhead.wall() + PAUSE_MS;
    return future;
  }

  /** Whether the page tells what happens by itself. A class and a lesson ask for that. */
  get tellsStories() {
    return this.ctx.playhead.paced && !this.ctx.story?.led;
  }

  /** Whether such a story is still to come in a look-ahead. @param {Future|null} future */
  hasStoryIn(future) {
    const hasNews = future && future !== this.uneventful && future.newsUntil > this.ctx.playhead.time;
    return Boolean(hasNews) && this.tellsStories;
  }

  get isStoryDue() {
    return this.ctx.store.isLed && this.hasStoryIn(this.ready ?? this.ctx.store.future);
  }

  /** Whether such a story may begin now. Only a command cuts a remark short. */
  get mayStart() {
    const {playhead, narrator, store} = this.ctx;
    const isWatched = playhead.following && playhead.playing && !document.hidden && !store.transport.rests;
    return isWatched && playhead.time >= store.now && (this.expectsStory || !narrator?.hasNewRemark);
  }

  /** Whether a story is to be expected from the next look-ahead: a claim's, or that of a command which has ended the last one.
   * The room ends a story before it sends the command's events. */
  get expectsStory() {
    const {store, playhead} = this.ctx;
    const {place, seq} = this.latest;
    if (!this.tellsStories) return false;
    if (isClaim(store) && !playhead.roomPlayer?.plan && store.actions.every(({left}) => left)) return true;
    if (place !== placeOf(this.ctx)) return false;
    const hasCommand = store.history.range(seq + 1, store.head).some(({kind}) => kind === 'command');
    return hasCommand || playhead.roomPlayer?.session.name === 'telling';
  }

  /** What a page that leads wants to request. @param {boolean} isResting @returns {import('./session.js').Room['wanted']} */
  wanted(isResting) {
    const {store, playhead, story} = this.ctx;
    const {ready} = this;
    if (!store.isLed || !playhead.following) return '';
    if (!isResting && !ready && !(this.mayAsk && (playhead.playing || !story?.led))) return '';
    if (!isResting) return this.expectsStory || this.hasStoryIn(ready) ? 'due' : 'rest';
    if (this.isStoryDue) return this.mayStart && (ready || this.mayAsk) ? 'due' : '';
    return ready ? 'rest' : '';
  }

  /** The time to which the picture comes between two stories. It stands before one that is due.
   * @param {number} ms of wall time @param {boolean} isOwn whether the page's look-ahead is for what it shows
   * @param {boolean} mayRepeat whether nobody would notice that the room stands */
  timeAfter(ms, isOwn, mayRepeat) {
    const {store, playhead} = this.ctx;
    const {future, tempo, now, transport} = store;
    const rate = transport.rests ? 0 : 1000 * transport.speed;
    const next = tempo.virtual(Math.max(tempo.even(playhead.time) + ms * rate, tempo.even(now) - MAX_LAG_MS * rate));
    if (!future || !isOwn || this.isStoryDue) return Math.max(playhead.time, Math.min(next, now));
    const [from, to] = (mayRepeat && future.routineAfter(now)) || [];
    if (from && to) return next < to ? next : Math.min(to, from + next - to);
    if (future.now - next < MARGIN_MS * rate && this.mayAsk && !this.ready) this.renew();
    return Math.max(playhead.time, Math.min(next, Math.max(now, future.now)));
  }

  renew() {
    const place = placeOf(this.ctx);
    this.ask().then(
      future => this.keep(future, place),
      () => {}, // it asks again
    );
  }
}
