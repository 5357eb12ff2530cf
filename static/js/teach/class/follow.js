/**
 * Following whoever drives, the lead or a student who has the controls: the playhead, the lens. That page tells where
 * it is; the others go there, unless they explore. What runs live needs no telling: everybody sees the same room.
 */

import {announce} from '../../core/announcer.js';
import {serviceName} from '../../core/words.js';
import {moment} from '../../room/actions/common.js';
import {endOf} from '../../figure/story/motion.js';
import {journalOf} from '../../core/api.js';

/** @import {Place} from './wire.js' */

const OFTEN = 80; // milliseconds between two tellings while somebody drags
const AWAY = 500; // milliseconds of playing: whoever is farther from where the others take it to be tells again
const HANDS = ['pointerdown', 'keydown', 'wheel'];

/** What two tellings must differ in. @param {Place} place */
const key = ({branch, seq, time, live, playing, speed, direction, services, step, beat}) =>
  JSON.stringify(
    live || playing
      ? {branch, live, playing, speed, direction, services, step, beat}
      : {branch, seq, time, services, step, beat},
  );

/** The page of whoever drives tells where it is. Of several pages of one seat, the one that was used last. */
export class Guide {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./line.js').ClassLine} line @param {() => string} step of the lesson */
  constructor(ctx, line, step) {
    this.ctx = ctx;
    this.line = line;
    this.model = line.model;
    this.step = step;
    this.everyFrame = true;
    /** It was used since another page told where the class is. */
    this.used = false;
    this.said = '';
    this.timer = 0;
    this.at = 0;
    /** In µs: where the others were told to go on from. */
    this.from = 0;
    line.subscribe(state => {
      if (state !== 'open') return;
      this.said = '';
      if (this.model.role === 'lead' && !this.model.place) this.used = true; // the class begins here
      this.draw();
    });
    // The others hear as soon as it is known where that leads, and not when it has been drawn here.
    ctx.actions.ended = () => this.draw();
    for (const hand of HANDS) {
      addEventListener(
        hand,
        () => {
          this.take();
          setTimeout(() => this.draw());
        },
        {capture: true, passive: true},
      );
    }
    ctx.playhead.addView(this);
  }

  /** From now on this page tells. */
  take() {
    if (!this.model.guides) return;
    this.used = true;
    this.draw();
  }

  /** Whether this place is news here: then another page tells. @param {Place} place */
  isNewPlace(place) {
    if (this.model.guides && key(place) === this.said) return false;
    this.used = false;
    this.said = '';
    return true;
  }

  draw() {
    const {store} = this.ctx;
    // What is tried in a branch of one's own is not for the class.
    if (!this.used || !this.model.guides || store.isPrivate || this.line.state !== 'open') return;
    const place = this.place();
    if ((key(place) === this.said && !this.isAway(place)) || this.timer) return;
    const wait = this.at + OFTEN - performance.now();
    if (wait > 0) {
      this.timer = window.setTimeout(() => {
        this.timer = 0;
        this.draw();
      }, wait);
      return;
    }
    this.said = key(place);
    this.at = performance.now();
    this.from = place.time;
    this.line.say('place', place).catch(() => {
      this.said = '';
    });
  }

  /** It plays, but from elsewhere than it said: a step began anew meanwhile, or this page was busy. @param {Place} place */
  isAway({playing, time, speed, direction}) {
    const gone = (time - this.from) / (1000 * speed * direction);
    return playing && Math.abs(performance.now() - this.at - gone) > AWAY;
  }

  place() {
    const {playhead, store, showing} = this.ctx;
    const {seq, time} = playhead.meant;
    const {following: live, directed} = playhead; // the room tells its own story, also when the driver goes back in it
    return {
      branch: store.branch,
      seq,
      time,
      live,
      playing: !live && playhead.playing,
      speed: !live && directed?.flow ? Math.min(1, directed.flow / 1000) : playhead.speed,
      direction: playhead.direction,
      services: showing.names,
      step: this.step(),
      beat: this.model.course?.playedBeat,
    };
  }
}

/** Everybody else goes where the class is; students may explore, and come back. */
export class Follower {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./line.js').ClassLine} line @param {Guide|null} guide @param {() => void} changed */
  constructor(ctx, line, guide, changed) {
    this.ctx = ctx;
    this.line = line;
    this.guide = guide;
    this.model = line.model;
    this.changed = changed;
    /** A page that is loaded again may still be in its private branch. */
    this.exploring = this.model.role === 'student' && ctx.store.isPrivate;
    /** The server knows that we explore: it has answered, or has said so before its disk let it answer. */
    this.told = this.exploring;
    /** It does not know yet that we came back from an earlier trip. */
    this.returning = false;
    this.driving = false;
    /** The lesson's step at which the student went exploring, if this page saw that. @type {string|null} */
    this.leftAt = null;
    /** A cluster of one's own is on its way. */
    this.starting = false;
    /** Why there is no branch to explore in. */
    this.refused = '';
    /** What runs this student's own cluster here, while it does. @type {typeof import('./device.js')|null} */ this.device =
      null;
    /** @type {any} where to go as soon as it is known here */
    this.pending = null;
    /** Which way we are on: whoever waited on an earlier one goes no further. */
    this.way = 0;
    this.model.subscribe(what => this.onChange(what));
    ctx.store.subscribe(what => {
      if (this.pending && !this.guide?.used && (what === 'snapshot' || what === 'events' || what === 'history'))
        this.showMoment();
    });
    this.goTo(this.model.place);
  }

  /** @param {string} what */
  onChange(what) {
    if (what === 'place' && this.model.place && (this.guide?.isNewPlace(this.model.place) ?? true) && !this.exploring)
      this.goTo(this.model.place);
    if (what === 'you' && this.model.you && this.exploring) this.called(this.model.you.follows);
    if (what !== 'class') return;
    if (this.model.drives) this.takeControls();
    else if (this.driving) this.returnToLead();
  }

  /** The lead calls by letting us follow, though we had said that we explore. @param {boolean} follows */
  called(follows) {
    if (!follows) this.told ||= !this.returning;
    else if (this.told) this.returnToLead(false);
  }

  /** Whoever has the controls goes on from where the class is. */
  takeControls() {
    if (this.exploring) this.returnToLead(false);
    this.driving = true;
  }

  /** In a cluster of one's own. */
  get isAlone() {
    return this.ctx.store.isPrivate || Boolean(this.device);
  }

  /** A private branch of that moment; where the server has none left, or the lead wants it so, a cluster on this device.
   * Where that cannot be either, this page stays where it is and says why. */
  async explore(at = moment(this.ctx)) {
    const {actions, connection} = this.ctx;
    if (this.starting) return;
    this.refused = '';
    if (this.model.isPredicting) return actions.notice(actions.explain({code: 'class-predicting'}));
    this.starting = true;
    try {
      if (this.model.everybody.devices) await this.exploreHere(at);
      else
        await connection
          .send({type: 'fork', at})
          .catch(error => (error.code === 'too-many-branches' ? this.exploreHere(at) : Promise.reject(error)));
      this.stray();
    } catch (error) {
      this.refused = actions.explain(error);
    }
    this.starting = false;
    this.changed();
  }

  /** Until the cluster is there, the stage shows the class's. @param {ReturnType<typeof moment>} at */
  async exploreHere(at) {
    const {ctx} = this;
    const {store} = ctx;
    const here = await import('./device.js');
    const room = await here.begin(
      await journalOf(store, at ?? {branch: store.branch, seq: store.head, time: store.now}),
    );
    this.device = here;
    here.show(ctx, room);
  }

  /** From now on this page does not follow. */
  stray() {
    if (this.exploring || this.model.role !== 'student') return;
    this.exploring = true;
    this.leftAt = this.model.place?.step ?? '';
    this.told = false;
    this.pending = null;
    this.line.say('follow', {on: false}).then(
      () => {
        this.told = true;
      },
      () => {
        this.told = true;
      },
    );
    this.changed();
  }

  /** @param {boolean} [say] false when the lead has called */
  async returnToLead(say = true) {
    this.exploring = false;
    this.driving = false;
    this.refused = '';
    const {ctx} = this;
    if (say) {
      this.returning = true;
      this.line
        .say('follow', {on: true})
        .catch(() => {})
        .finally(() => {
          this.returning = false;
        });
    }
    this.changed();
    if (this.device) {
      this.device.show(ctx, document.body.dataset.room ?? '');
      this.device = null;
    } else if (ctx.store.isPrivate) {
      await Promise.allSettled(ctx.store.pending.values()); // the branch is gone as soon as it is left
      await ctx.connection.send({type: 'return'}).catch(() => {});
    }
    this.goTo(this.model.place);
  }

  /** @param {Place|null} place */
  goTo(place) {
    this.pending = place;
    if (place) this.show(place.services);
    else if (!this.ctx.playhead.following) this.ctx.playhead.follow();
    this.showMoment();
  }

  /** @param {string[]} names */
  show(names) {
    const {showing, lenses} = this.ctx;
    const known = names.filter(name => lenses.made.has(name));
    if (!known.length || known.join() === showing.names.join()) return;
    showing.names = known;
    showing.aim(known[0]);
    showing.onChange();
    if (!document.body.dataset.lesson) announce(known.map(name => serviceName(this.ctx, name)).join(', '), 'story');
  }

  /** There, as far as the room has told us of it by now. */
  showMoment() {
    const place = this.pending;
    const {store, playhead} = this.ctx;
    if (!place || store.isPrivate || place.branch !== store.branch || (!place.live && place.seq > store.head)) return;
    this.pending = null;
    const way = ++this.way;
    const still = () => way === this.way && !this.pending && !this.exploring && !this.guide?.used;
    if (place.live) {
      if (!playhead.following) playhead.follow();
    } else if (place.playing) this.run(place, still);
    else this.stand(place, still);
  }

  /** Whoever drives plays the past. @param {Place} place @param {() => boolean} still going there */
  async run(place, still) {
    const {playhead} = this.ctx;
    await playhead.seek({time: place.time});
    if (!still()) return;
    playhead.leave();
    Object.assign(playhead, {
      localSpeed: place.speed,
      direction: place.direction,
      running: true,
      bound: this.restOf(place),
    });
    playhead.changed({transport: true});
  }

  /** Where the beat of a lesson rests. A page that follows does not pass it. @param {Place} place */
  restOf({step: id, beat: index = null}) {
    const {course} = this.model;
    const step = index === null ? undefined : course?.steps.find(it => it.id === id);
    const beat = step && course?.position(step, index ?? 0).beat;
    return beat ? {seq: beat.lastSeq, time: endOf(beat)} : null;
  }

  /** @param {Place} place @param {() => boolean} still going there */
  async stand(place, still) {
    const {playhead, store} = this.ctx;
    if (!store.viewAt(place.seq)) await store.ensure(place.seq);
    if (!still()) return;
    const exact = store.viewAt(place.seq)?.time === place.time;
    await playhead.seek({seq: place.seq, glide: exact});
    if (still() && !exact) playhead.stop(place); // time has gone by since that event
  }
}
