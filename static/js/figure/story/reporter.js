/** Tells the room how far this page has come, in a story or at rest, and tells the session machine (session.js) what came of that. */

import {horizonOf} from '../../core/horizon.js';
import {session} from '../../core/page.js';
import {Future} from './future.js';
import {factorOf} from './machine.js';
import {untilParked} from './motion.js';

/** @import {RoomPlayer} from './room-player.js' */
/** @import {Beat, WireBeat} from './types.js' */

/** While the picture moves, the room is told its time this often. At rest, that is only while somebody needs it. */
const REPORT_MS = 200;
/** A message that was refused for coming too fast is sent again after this time. */
const RETRY_MS = 500;
/** A driver who has sent nothing for this long is about to lose the clock to other viewers (app/rooms/story.py). */
const UNATTENDED_MS = 15_000;
/** The fastest segment that the room accepts. */
const MAX_SPEED = 100;
/** The requests that take the page to another branch, and those that need not know its time or carry it themselves. */
const MOVES = ['fork', 'start-over', 'undo', 'return', 'switch'];
const TIMELESS = ['tell', 'command', 'will', 'adopt'];

export class Reporter {
  /** @param {RoomPlayer} player */
  constructor(player) {
    this.player = player;
    /** The moment that the room was last told, and the wall time of that message. */
    this.last = {branch: '', time: 0, wall: 0};
    /** How many messages that begin, change or end a story are on their way. */
    this.unanswered = 0;
    player.ctx.connection.intercept = (message, send) => this.intercept(message, send);
  }

  /** Any request first brings the room to the moment on screen. The page waits for one that starts, stops or leaves the branch,
   * and gets the look-ahead of another branch in its answer. A fork that only begins a press needs none.
   * @type {import('../../core/connection.js').Connection['intercept']} */
  intercept(message, send) {
    const {ctx, lookout} = this.player;
    const {store, playhead, showing} = ctx;
    const tab = () => `${showing.names} ${showing.picture}`;
    const isOnlyAttention = message.type === 'show' && this.player.place === this.player.session.place;
    if (!TIMELESS.includes(message.type) && !isOnlyAttention) this.progress(0);
    if (message.type === 'transport' && ['play', 'pause'].includes(message.action ?? ''))
      return playhead.activity.during(() => send(message));
    if (!MOVES.includes(message.type)) return send(message);
    const more = store.wantsLead && !(message.type === 'fork' && playhead.activity.presses) && {ahead: horizonOf(ctx)};
    const asked = tab();
    return playhead.activity.during(async () => {
      const done = await send({...message, ...more});
      if (done.ahead && asked === tab()) lookout.keep(new Future(done.ahead, done.branch));
      if (store.isLed && playhead.following) playhead.time = store.now;
      return done;
    });
  }

  /** A class keeps its clock however long it waits, and loses it only by ending. */
  get isUnattended() {
    return !this.player.ctx.layers?.inClass && this.player.now() - this.last.wall > UNATTENDED_MS;
  }

  /** The position, with the beats shown so far. @param {number} [seconds] 0 lets go of the clock */
  position(seconds = 1) {
    const {ctx, plan, state, index, furthest, pace} = this.player;
    const {purpose, isConfirmed} = this.player.session;
    if (!plan) return;
    const resumes =
      (purpose === 'resume' || this.player.holder === 'former') && !isConfirmed
        ? (ctx.store.transport.story?.teller ?? '')
        : '';
    const parks = state.isBack || pace() === 'wait';
    const steps = state.beats
      .slice(0, furthest + 1)
      .map(beat => toWire(parks ? untilParked(beat) : beat, factorOf(pace())));
    const former = this.player.holder === 'former' ? resumes : ''; // it keeps the clock if this message is lost
    session('driver-id', ctx.store.room.id, `${former} ${ctx.store.you.id}`.trim());
    this.tell({steps, seconds, position: index, origin: plan.origin, resumes}, () => this.position(seconds));
  }

  /** The time on screen, if it is new. @param {number} [pauseMs] the least wall time since the last report */
  progress(pauseMs = REPORT_MS) {
    const {player, last} = this;
    const {store, playhead} = player.ctx;
    if (player.now() - last.wall < pauseMs) return;
    if (player.hasOwnStory) {
      if (player.time !== last.time) this.tell({steps: [], seconds: 1, keep: true}, () => this.position());
      return;
    }
    const [until, {future}] = [Math.floor(playhead.time), store];
    if (!future || !store.isLed || !playhead.following || until <= store.now || until === last.time) return;
    this.last = {branch: store.branch, time: until, wall: player.now()};
    const report = {steps: [], count: 0, seconds: 1, keep: true, after: future.seq, until};
    this.send(report, () => {}).catch(() => {}); // a command has overtaken it, or the next one repeats it
  }

  /** The time at which a led room stands once it has heard all. */
  get roomTime() {
    const {branch, now} = this.player.ctx.store;
    return Math.max(now, this.last.branch === branch ? this.last.time : 0);
  }

  /** Whether the room has to keep up with a page at rest: for other viewers, for *Details*, for a panel in which a time may
   * run out, or for what happens there. */
  get isRoomNeeded() {
    const {store, layers, showing} = this.player.ctx;
    const isWatched = store.people.inClass || (store.people.viewers > 1 && !store.isPrivate);
    const hasPanel = !layers.isQuiet || (layers.has('panel') && !store.future?.calmUntil);
    return isWatched || hasPanel || showing.hasBackground || (store.future?.newsUntil ?? 0) > store.now;
  }

  /** Lets go of the clock, and leaves no sentence. */
  release() {
    const {store} = this.player.ctx;
    const {teller: resumes = ''} = store.transport.story ?? {};
    // If this is refused, the room has let go already. After a lost connection, the session machine decides again.
    const nothing = {steps: [], count: 0, seconds: 0, until: 0};
    this.send({...nothing, after: store.head, resumes}, () => this.release()).catch(() => {});
  }

  /** @param {Omit<Tell, 'count'|'after'|'until'>} fields @param {() => void} retry */
  tell(fields, retry) {
    const {player} = this;
    const {plan, count, index, time, state, furthest, hasGoneBack, bookmark} = player;
    const {id} = player.session;
    const shown = state.beats.slice(0, furthest + 1);
    const position = {index, time, hasGoneBack, isBack: state.isBack};
    const lead = plan?.beats.slice(0, plan.opening ?? 0);
    bookmark.update({origin: plan?.origin, shown, lead, count, ...position, hasEnded: !fields.seconds});
    this.last = {branch: player.ctx.store.branch, time, wall: player.now()};
    this.send({...fields, count, after: plan?.origin.after ?? 0, until: time}, retry).then(
      isAccepted => isAccepted && this.confirm(id),
      error => player.dispatch({type: 'failed', id, isOffline: error.code === 'offline'}),
    );
  }

  /** @param {number} id of the story that the room has accepted */
  confirm(id) {
    const {player} = this;
    const {bookmark, ctx} = player;
    if (bookmark.mark && id === player.session.id) bookmark.update({acceptedBy: ctx.store.instance});
    player.dispatch({type: 'confirmed', id});
  }

  /** @param {Tell} fields @param {() => void} retry @returns {Promise<boolean>} false if it will be tried again */
  async send(fields, retry) {
    const {player} = this;
    const {id} = player.session;
    const weight = Number(!fields.keep);
    this.unanswered += weight;
    try {
      await player.ctx.connection.send({type: 'tell', ...fields, branch: player.ctx.store.branch});
      return true;
    } catch (/** @type {any} */ error) {
      if (error.code !== 'too-fast') throw error;
      this.unanswered += weight;
      player.ctx.playhead.later(() => {
        this.unanswered -= weight;
        const isEndOwed = !fields.seconds && !player.hasOwnStory && !player.ctx.playhead.activity.isWaiting;
        if (player.session.id === id || isEndOwed) retry();
      }, RETRY_MS);
      return false;
    } finally {
      this.unanswered -= weight;
      if (weight) player.ctx.playhead.wake();
    }
  }
}

/** @typedef {import('../../core/wire.js').Asks['tell']} Tell */

/** @param {Beat} beat @param {number} factor of the driver's pace @returns {WireBeat} */
export const toWire = ({start, segments, narrations = {}}, factor) => ({
  start,
  legs: segments.map(([to, speed]) => [to, Math.min(MAX_SPEED, speed * factor)]),
  beats: narrations,
});

/** A follower never goes on by itself. @param {WireBeat} beat @returns {Beat} */
export const fromWire = ({start, legs, beats}) => ({start, segments: legs, narrations: beats, waits: true});
