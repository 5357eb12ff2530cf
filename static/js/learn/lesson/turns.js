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
  /** @param {Ctx} ctx @param {import('../../figure/story/teller.js').Teller} teller
   * @param {() => Promise<void>} ended called when a story has been told and read */
  constructor(ctx, teller, ended) {
    this.ctx = ctx;
    this.teller = teller;
    this.ended = ended;
    this.everyFrame = false;
    /** Whether a story is being told, or prepared. */
    this.isTelling = false;
    /** How many things that were asked of the room are under way. */
    this.pending = 0;
    /** Counts the learner's presses: what an earlier one has begun is dropped. */
    this.turn = 0;
  }

  /** @param {string[]} commands @param {boolean} waits whether more can follow at the same moment */
  give(commands, waits) {
    const {ctx} = this;
    return this.tell(async () => {
      if (waits) for (const text of commands) await ctx.connection.command(text, moment(ctx));
      else await experiment(ctx, commands).then(() => this.play());
    });
  }

  /** To the next beat, or else to whatever happens next. */
  goOn() {
    const {teller} = this;
    if (this.pending || teller.isBusy) return undefined;
    bringStoryIntoView();
    if (this.isTelling && teller.player.canGoOn) return teller.player.goOn();
    return this.tell(async () => {
      teller.end();
      await teller.tellNext();
      await (teller.plan ? this.play() : this.leapTo(this.ctx.store.now + SILENCE_US));
    });
  }

  /** Lets this much virtual time pass, up to the next event. @param {number} span in µs */
  pass(span) {
    const {teller, ctx} = this;
    if (this.pending || teller.isBusy) return undefined;
    return this.tell(() => {
      teller.end();
      return this.leapTo(ctx.store.now + span);
    });
  }

  /** Lets a stretch without anything to tell pass quickly. @param {number} time */
  async leapTo(time) {
    const {ctx, teller, turn} = this;
    while (ctx.store.now < time && turn === this.turn) {
      const from = ctx.store.now,
        to = Math.min(time, from + LEAP_US);
      await this.play();
      if (!(await teller.leapTo(view => view.time >= to))) return;
      await this.stop();
      teller.end();
      if (ctx.store.now === from) return; // nothing happens any more
    }
  }

  /** Goes back to an earlier moment, in a new branch. @param {{seq: number, time: number}} at */
  async returnTo(at) {
    const {connection, store} = this.ctx;
    this.turn++;
    this.isTelling = this.everyFrame = false;
    this.teller.end();
    await this.stop();
    await connection.send({type: 'fork', private: false, at: {branch: store.branch, ...at}});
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
    this.isTelling = this.everyFrame = true;
    try {
      await begin();
    } finally {
      this.pending--;
      this.ctx.playhead.changed({transport: true});
    }
  }

  /** Names the beat whose movement has ended, or is ''. */
  get restsAt() {
    const {player, isBusy} = this.teller;
    const isShown = player.told?.steps.length === this.teller.plan?.given;
    return this.isTelling && !this.pending && !isBusy && isShown && player.restsSince < Infinity ? player.key : '';
  }

  get isOver() {
    const {player, isBusy} = this.teller;
    const {told} = player;
    if (this.pending || isBusy || player.own) return false;
    if (!told?.holds) return !this.teller.canGoOn;
    const isLast = told.count > 0 && told.steps.length === told.count;
    return isLast && player.restsSince < Infinity && (this.ctx.narrator?.unreadMs ?? 0) <= 0;
  }

  draw() {
    if (!this.isTelling || !this.isOver) return;
    const {turn} = this;
    this.pending++;
    this.stop()
      .then(this.ended)
      .finally(() => {
        this.pending--;
        if (turn === this.turn) this.isTelling = this.everyFrame = false;
        this.onRest();
      });
  }

  /** Called when it has come to rest. */
  onRest() {}
}
