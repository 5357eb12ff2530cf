/**
 * The clock of a challenge that is played in turns. It stands still until a move is made. The move is told as a story, and
 * then it stands still again, so that no moment passes while the learner thinks.
 */

import {bringStoryIntoView} from '../../figure/story/in-view.js';
import {experiment, moment} from '../../room/actions/common.js';

/** @import {Ctx} from '../../types.js' */

/** In virtual µs: how much time passes at one press where nothing is to be told, and the longest leap. */
const SILENCE_US = 300_000,
  LEAP_US = 1_000_000;

export class Turns {
  /** @param {Ctx} ctx @param {import('../../figure/story/room-player.js').RoomPlayer} player
   * @param {() => Promise<void>} ended called when a story has been told and read */
  constructor(ctx, player, ended) {
    this.ctx = ctx;
    this.player = player;
    this.ended = ended;
    this.everyFrame = true;
    /** Whether a story is being told, or prepared. */
    this.isTelling = false;
    /** How many things that were asked of the room are under way. */
    this.pending = 0;
    /** Whether time could not pass, because nothing happens by itself as far as the room can see. */
    this.isIdle = false;
    /** Counts the learner's presses: what an earlier one has begun is dropped. */
    this.turn = 0;
    /** The id of the latest resumed story for which the clock has been started. */
    this.resumed = 0;
  }

  /** @param {string[]} commands @param {boolean} waits whether more can follow at the same moment */
  give(commands, waits) {
    const {ctx} = this;
    this.isIdle = false;
    return this.tell(async () => {
      if (waits) for (const text of commands) await ctx.connection.command(text, moment(ctx));
      else await experiment(ctx, commands).then(() => this.play());
    });
  }

  /** To the next beat, or else to whatever happens next. */
  goOn() {
    const {player} = this;
    if (this.pending || this.ctx.playhead.activity.isWaiting) return undefined;
    bringStoryIntoView();
    if (this.isTelling && player.hasOwnStory) return player.press('next');
    return this.tellUpcoming();
  }

  /** Tells what happens next by itself. */
  tellUpcoming() {
    const {player} = this;
    return this.tell(async () => {
      player.cancel();
      await player.ask('upcoming');
      await (player.hasOwnStory ? this.play() : this.leapTo(this.ctx.store.now + SILENCE_US));
    });
  }

  /** Lets this much virtual time pass, up to the next event. @param {number} span in µs */
  pass(span) {
    if (this.pending || this.ctx.playhead.activity.isWaiting) return undefined;
    return this.tell(() => this.leapTo(this.ctx.store.now + span));
  }

  /** Lets a stretch without anything to tell pass at once. @param {number} time */
  async leapTo(time) {
    const {ctx, player, turn} = this;
    while (ctx.store.now < time && turn === this.turn) {
      const from = ctx.store.now,
        to = Math.min(time, from + LEAP_US);
      if (!(await player.leapTo(view => view.time >= to))) return;
      await this.stop();
      player.cancel();
      this.isIdle = ctx.store.now === from;
      if (this.isIdle) return;
    }
  }

  /** Ends the story at the first beat that begins after this virtual time. @param {number} time */
  endStoryAfter(time) {
    const {player} = this;
    if (this.isTelling && !this.pending && player.hasOwnStory && player.index && (player.beat?.start ?? 0) > time)
      player.cancel();
  }

  /** Shows a moment that has passed. The room stays where it is. @param {{seq: number, time: number}} at */
  standAt({seq}) {
    this.player.cancel();
    return this.ctx.playhead.seek({seq});
  }

  /** Goes back to an earlier moment, in a new branch. @param {{seq: number, time: number}} at */
  async returnTo(at) {
    const {connection, store} = this.ctx;
    this.turn++;
    this.pending++;
    this.isTelling = this.isIdle = false;
    try {
      await this.stop();
      this.player.cancel();
      await connection.send({type: 'fork', private: false, at: {branch: store.branch, ...at}});
    } finally {
      this.pending--;
    }
  }

  play() {
    return this.ctx.playhead.transport('play');
  }

  stop() {
    return this.ctx.playhead.transport('pause');
  }

  /** @param {() => Promise<unknown>} begin */
  async tell(begin) {
    this.turn++;
    this.pending++;
    this.isTelling = true;
    try {
      await begin();
    } finally {
      this.pending--;
      this.ctx.playhead.changed({transport: true});
    }
  }

  /** Whether the player has a story of this page, or is about to get one. After a reload, that is the interrupted one. */
  get hasStory() {
    const {player} = this;
    return (
      player.session.name === 'offline' ||
      this.ctx.playhead.activity.isWaiting ||
      player.holder === 'former' ||
      (player.hasOwnStory && !player.isFinished)
    );
  }

  /** Names the beat whose movement has ended, and to which the room has come. Otherwise it is ''. */
  get restsAt() {
    const {player, ctx} = this;
    const rests =
      this.isTelling && !this.pending && player.hasOwnStory && player.hasMoved && player.time <= ctx.store.now;
    return rests ? `${player.session.id} ${player.index}` : '';
  }

  /** A story that was interrupted is not over: no verdict is given while the page is cut off. */
  draw() {
    if (this.pending || this.ctx.connection.state !== 'open') return;
    if (this.hasStory) this.isTelling = true;
    else if (this.isTelling) this.finish();
    this.playResumed();
  }

  /** The message that starts the clock after a move can be lost with the connection. */
  playResumed() {
    const {id, name, purpose} = this.player.session;
    if (name !== 'telling' || purpose !== 'resume' || id === this.resumed || this.player.isFinished) return;
    this.resumed = id;
    if (!this.ctx.playhead.playing) this.play();
  }

  finish() {
    const {turn} = this;
    this.pending++;
    this.stop()
      .then(this.ended)
      .finally(() => {
        this.pending--;
        if (turn === this.turn) this.isTelling = false;
        this.onRest();
      });
  }

  /** Called when it has come to rest. */
  onRest() {}
}
