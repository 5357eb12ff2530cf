/**
 * Plays the remarks under one stage, each as a story of one beat in which nothing moves. A remark stays until that beat is
 * over, unless it is no longer true or the viewer has done something. Then the weightiest one follows.
 */

import {readingTime} from '../../core/reading.js';
import {WORTH_TELLING, weightOf} from '../stage/weight.js';
import {Player} from '../story/player.js';
import {LOOK_BACK_EVENTS} from './events.js';
import {SHARED_FAULTS, remarksAt} from './remarks.js';
import {SILENCE, textOf} from './speech.js';

/** @import {Changed, Ctx, Event as TraceEvent, Shown, View} from '../../types.js' */
/** @import {Moment, Remark} from './remarks.js' */

export class RemarkPlayer extends Player {
  /** The one on screen. @type {Remark|undefined} */ remark = undefined;
  speech = SILENCE;
  /** The event that was on screen when it began. */
  began = 0;
  /** The keys of the remarks that have been read. @type {Set<string>} */ read = new Set();

  /** @param {Ctx} ctx of that stage @param {boolean} hasTurned whether another protocol was on stage before */
  constructor(ctx, hasTurned) {
    super({now: ctx.playhead.wall, reading: () => ({appearsMs: 0, readMs: readingTime(textOf(this.speech.parts))})});
    this.ctx = ctx;
    this.moment = /** @type {Moment} */ ({seq: 0, hasTurned});
  }

  /** Whether the remark on screen is being read for the first time. */
  get isNew() {
    const {remark} = this;
    return Boolean(remark && this.isRunning && !remark.isPrelude && !this.read.has(remark.key));
  }

  /** Takes note of a frame, whatever its caption is. @param {Shown} shown @param {Changed} changed @param {boolean} isScripted */
  follow(shown, changed, isScripted) {
    if (this.isRunning && changed.hand) this.send({type: 'end'});
    else if (this.isRunning) this.tick();
    if (this.remark && !this.isRunning) this.noteRead(this.remark, changed.hand ? this.moment.seq : this.began);
    const {moment: before} = this;
    const {store, playhead, lenses} = this.ctx;
    const {seq, event, live, playing} = shown;
    // On another branch nothing has just happened, unless the branch begins with a command.
    const isOnNewBranch = before.branch !== store.branch;
    const isElsewhere = isOnNewBranch && !(event && weightOf(event, lenses) >= WORTH_TELLING);
    const hasStepped = !isElsewhere && before.seq > 0 && seq !== before.seq && live && !playhead.arriving;
    const wasStepping = before.isStepping && !isElsewhere && !changed.scrubbed;
    const isStepping = !playing && (wasStepping || hasStepped || playhead.pin !== null);
    const hasJumped = isOnNewBranch || changed.scrubbed || seq < before.seq || seq - before.seq > LOOK_BACK_EVENTS;
    if (hasJumped && isScripted && seq) store.ensure(seq); // its latest sentence may lie before the page's first event
    const past = hasJumped ? {since: seq, told: undefined} : {};
    this.moment = /** @type {Moment} */ ({...before, ...shown, ...past, branch: store.branch, isScripted, isStepping});
  }

  /** While time stands, news stays. @param {Remark} remark @param {number} seq the last event that is no news any more */
  noteRead({key, isWelcome}, seq) {
    const {story} = this.ctx;
    const {moment} = this;
    this.read.add(key);
    if (isWelcome && !story?.known.has(key)) story?.meet(key);
    moment.hasTurned = false;
    if (moment.playing) moment.since = Math.max(moment.since, Math.min(seq, moment.seq));
  }

  /** The words of the remark whose turn it is. */
  speak() {
    const {moment} = this;
    const all = remarksAt(this.ctx, moment);
    const stays = this.isRunning || this.ctx.playhead.roomPlayer?.lookout.isStoryDue; // no further remark delays that story
    const remark = (stays && moment.playing && all.find(({topic}) => topic === this.remark?.topic)) || all[0];
    if (remark.topic !== this.remark?.topic) {
      this.began = moment.seq;
      this.send({type: 'load', beats: [{start: moment.time, segments: []}]});
      if (remark.isReadOnce && this.read.has(remark.key)) this.send({type: 'end'});
    }
    moment.told = remark.event;
    moment.hasTurned &&= remark.topic === SHARED_FAULTS;
    this.remark = remark;
    this.speech = remark.speech();
    return this.speech;
  }

  /** Leaves the caption to a story. What happens under that is no news afterwards. */
  giveWay() {
    this.send({type: 'stop'});
    this.remark = undefined;
    Object.assign(this.moment, {since: this.moment.seq, told: undefined, hasTurned: false});
  }

  /** Whether the remark would be false after an event. An introduction is only there until something happens.
   * @param {TraceEvent} event @param {View} view after it */
  isEndedBy(event, view) {
    if (this.speech.kind === 'introduction') return false;
    const all = remarksAt(this.ctx, {...this.moment, view, event, seq: event.seq, time: event.time});
    return !all.some(({topic}) => topic === this.remark?.topic);
  }
}
