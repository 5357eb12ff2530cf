/**
 * Where a page's picture comes from. Usually that is the lecture's screen, or the live room. When the driver moves the
 * picture by hand, that page tells its *place*, and all others go there, unless they explore.
 */

import {announce} from '../../core/announcer.js';
import {serviceName} from '../../core/words.js';
import {moment} from '../../room/actions/common.js';
import {journalOf} from '../../core/api.js';

/** @import {ScreenPlayer} from './screen-player.js' */
/** @import {Place} from './wire.js' */

const OFTEN = 80; // milliseconds between two tellings while somebody drags
const AWAY = 500; // milliseconds of playing: whoever is farther from where the others take it to be tells again
/** As in app/teach/classes/events/lecture.py. */
const MAX_PATH_CHARS = 1000;
const HANDS = ['pointerdown', 'keydown', 'wheel'];

/** What two tellings must differ in. @param {Place} place */
const key = ({branch, seq, time, live, playing, speed, direction, services, picture, visit, shell, znode}) =>
  JSON.stringify(
    live || playing
      ? {branch, live, playing, speed, direction, services, picture, visit, shell, znode}
      : {branch, seq, time, services, picture, visit, shell, znode},
  );

/** A place with a `beat` only says which sentence of the screen is shown. @param {Place|null} place */
const isByHand = place => Boolean(place) && typeof place?.beat !== 'number';

/** The page of whoever drives tells where it is. Of several pages of one seat, the one that was used last. */
export class Guide {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./line.js').ClassLine} line @param {ScreenPlayer} player */
  constructor(ctx, line, player) {
    this.ctx = ctx;
    this.line = line;
    this.model = line.model;
    this.player = player;
    this.everyFrame = true;
    /** It was used since another page told where the class is. */
    this.used = this.model.role === 'lead' && !this.model.place;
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
    }, ctx.signal);
    // The others hear as soon as it is known where that leads, and not when it has been drawn here.
    ctx.actions.ended = () => this.draw();
    for (const hand of HANDS) {
      addEventListener(
        hand,
        () => {
          this.take();
          setTimeout(() => this.draw());
        },
        {capture: true, passive: true, signal: ctx.signal},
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
    if (this.ctx.signal?.aborted || this.showsScreen) return;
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
    this.model.lastPlace = place;
    this.line.say('place', place).catch(() => {
      this.said = '';
    });
  }

  /** Takes all pages to the next or the last sentence of a screen that has several. @param {1|-1} step */
  stepBeat(step) {
    const place = {...this.place(), beat: this.player.index + step};
    this.model.lastPlace = place;
    this.player.showBeat(place.beat);
    return this.line.say('place', place);
  }

  /** Whether nobody has moved the picture away from the lecture's screen, so that there is nothing to tell. */
  get showsScreen() {
    const {names} = this.ctx.showing;
    const {place, screen} = this.model;
    return !isByHand(place) && this.player.isUndisturbed && String(screen.step?.show ?? names) === String(names);
  }

  /** It plays, but from elsewhere than it said: it has jumped meanwhile, or this page was busy. @param {Place} place */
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
      picture: showing.picture,
      visit: this.model.screen.visit,
      ...this.opened(),
    };
  }

  /** What the panel has open of ZooKeeper, which the wall shows too. */
  opened() {
    const {hand, layers, selection, showing} = this.ctx;
    const {tab, opened = ''} = selection.get();
    const open = layers.has('panel') && showing.names.includes('zookeeper') ? tab : '';
    return {
      shell: open === 'shell' ? (hand?.name ?? '') : '',
      znode: open === 'znodes' && opened.length <= MAX_PATH_CHARS ? opened : '',
    };
  }
}

/** Everybody else goes where the class is; students may explore, and come back. */
export class Follower {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./line.js').ClassLine} line @param {Guide|null} guide
   * @param {ScreenPlayer} player @param {() => void} changed */
  constructor(ctx, line, guide, player, changed) {
    this.player = player;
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
    /** The id of the screen at which the student went exploring, if this page saw that. @type {string|null} */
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
    /** The `screenKey` that the picture has followed last. */
    this.followed = this.screenKey;
    this.model.subscribe(what => this.onChange(what), ctx.signal);
    ctx.store.subscribe(what => this.onRoom(what), ctx.signal);
    if (this.exploring) this.returnForVote();
    else this.goTo(this.model.place);
  }

  /** Changes whenever the class goes to a screen, or leaves its clip for a detour. */
  get screenKey() {
    const {clip, screen} = this.model;
    return `${screen.visit} ${screen.id} ${Boolean(clip)}`;
  }

  /** @param {string} what */
  onRoom(what) {
    const {model, player} = this;
    if (this.pending && !this.guide?.used && ['snapshot', 'events', 'history'].includes(what)) this.showMoment();
    const isBackInBranch = what === 'snapshot' && model.clip && this.ctx.store.branch === model.screen.branch;
    if (isBackInBranch && !isByHand(model.place) && !this.exploring && !player.isUndisturbed) player.show('resting');
    else player.loadIfReady();
  }

  followScreen() {
    const {connection, store} = this.ctx;
    const {clip, place, role, screen} = this.model;
    this.followed = this.screenKey;
    if (this.exploring || isByHand(place)) return;
    if (clip && role === 'lead' && store.isPrivate) connection.send({type: 'return'}).catch(() => {});
    this.goTo(place, screen.isBack ? 'resting' : 'moving');
  }

  /** @param {string} what */
  onChange(what) {
    if (what === 'place' && this.model.place && (this.guide?.isNewPlace(this.model.place) ?? true) && !this.exploring)
      this.goTo(this.model.place);
    if (what === 'you' && this.model.you && this.exploring) this.called(this.model.you.follows);
    if (what !== 'class') return;
    this.returnForVote();
    if (this.followed !== this.screenKey) this.followScreen();
    if (this.model.drives) this.takeControls();
    else if (this.driving) this.returnToLead();
  }

  /** The lead calls by letting us follow, though we had said that we explore. @param {boolean} follows */
  called(follows) {
    if (!follows) this.told ||= !this.returning;
    else if (this.told) this.returnToLead(false);
  }

  /** A copy of the run would give the answer away, also one that was on its way when the vote began. */
  returnForVote() {
    if (this.exploring && !this.model.everybody.mayExplore) this.returnToLead();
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
    if (!this.model.everybody.mayExplore) return actions.notice(actions.explain({code: 'class-predicting'}));
    this.starting = true;
    try {
      if (this.model.everybody.devices) await this.exploreHere(at);
      else
        await connection
          .send({type: 'fork', at})
          .catch(error => (error.code === 'too-many-branches' ? this.exploreHere(at) : Promise.reject(error)));
      this.stray();
      this.returnForVote();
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
    if (ctx.signal?.aborted) return;
    this.device = here;
    here.show(ctx, room);
  }

  /** From now on this page does not follow. */
  stray() {
    if (this.exploring || this.model.role !== 'student' || this.ctx.signal?.aborted) return;
    this.exploring = true;
    this.leftAt = this.model.screen.id;
    this.told = false;
    this.pending = null;
    this.player.show(null);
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
      this.device.show(ctx, this.model.everybody.room);
      this.device = null;
    } else if (ctx.store.isPrivate) {
      await Promise.allSettled(ctx.store.pending.values()); // the branch is gone as soon as it is left
      await ctx.connection.send({type: 'return'}).catch(() => {});
    }
    if (!ctx.signal?.aborted) this.goTo(this.model.place);
  }

  /** @param {Place|null} place without one, to the screen's clip or the live room @param {'moving'|'resting'} [how] */
  goTo(place, how = 'resting') {
    const {clip, screen} = this.model;
    const step = screen.step ?? screen.experiment ?? screen.taught ?? screen.tab;
    const moved = isByHand(place) ? place : null;
    const services = moved?.services ?? step?.show;
    this.pending = moved;
    this.way++;
    if (services) this.show(services, (moved ?? step)?.picture);
    if (clip && typeof place?.beat === 'number') this.player.showBeat(place.beat);
    else this.player.show(clip && !moved ? how : null);
    if (!moved && !clip && !this.ctx.playhead.following) this.ctx.playhead.follow();
    this.showMoment();
  }

  /** @param {string[]} names of services */
  show(names, picture = '') {
    const {showing, lenses} = this.ctx;
    const known = names.filter(name => lenses.made.has(name));
    if (!known.length || (known.join() === showing.names.join() && picture === (showing.picture ?? ''))) return;
    Object.assign(showing, {names: known, picture});
    showing.aim(known[0]);
    showing.onChange();
    if (!this.model.screen.hasLesson) announce(known.map(name => serviceName(this.ctx, name)).join(', '), 'story');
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
    });
    playhead.changed({transport: true});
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
