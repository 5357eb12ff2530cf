/**
 * The playhead decides which moment of the trace a stage shows, {time, seq, view}, and draws its views in each frame.
 * It shows the position of a story's player, follows the live cluster, or runs through the past at a constant speed.
 * A player keeps its own position, and some views have timers of their own for reading times and effects.
 */

import {Activity} from './activity.js';
import {LAG, LiveClock} from './clock.js';
import {FrameRequests, glideMs, timeInGlide, untilNextFrame} from './frame-timing.js';
import {wantsNoMotion} from './motion.js';
import {Steps} from './steps.js';
import {ViewSlot} from './view-slot.js';

/** @typedef {import("../types.js").Shown & {loading?: boolean}} Shown */
/** @typedef {import('../types.js').Mounted} Drawn */
/** @typedef {import('../types.js').Changed} Changed */
/** @typedef {import('../figure/story/stage-player.js').StagePlayer} StagePlayer */
/**
 * The moment at which a player stands. From there, time passes at `flow` µs per wall ms up to the time `until`. The player needs
 * its next frame within `remainingMs`. `isPast` is set while a driver has gone back in the room's story.
 * @typedef {{time: number, seq: number, flow: number, until: number, remainingMs: number, isPlaying: boolean, isPast?: boolean}} Directed
 */
/** In place of the browser's. @typedef {{raf?: (fn: (t: number) => void) => number, wall?: () => number, reduced?: () => boolean,
 *   later?: (fn: () => void, ms: number) => number}} Clock */

/** The speed of the picture is averaged over this much wall time. */
const SPEED_WINDOW_MS = 60;
/** Virtual per wall: up to here the story is told at its own pace. */
const QUICKEST = 0.05;

export class Playhead {
  /** @param {import('../types.js').Ctx['store']} store @param {Clock} [options] */
  constructor(store, options = {}) {
    this.store = store;
    this.raf = options.raf ?? (fn => requestAnimationFrame(fn));
    this.wall = options.wall ?? (() => performance.now());
    this.reduced = options.reduced ?? wantsNoMotion();
    this.later = options.later ?? ((fn, ms) => setTimeout(fn, ms));
    /** The browser can move what is on its way; on a clock of one's own it cannot. */
    this.canGlide = !options.raf;
    /** Set by what is drawn and wants to be drawn anew: with the next frame, or soon while a story rests. */
    this.moves = false;
    /** µs of shown time in a wall ms. */
    this.flow = 0;
    /** In even time (tempo.js). */
    this.clock = new LiveClock();
    /** Whether the viewer wants stories at their own pace, and not one constant speed. */
    this.wantsPace = false;
    /** Plays the room's stories, while the page follows the room. @type {import('../figure/story/room-player.js').RoomPlayer|null} */
    this.roomPlayer = null;
    /** Plays beats without the room: a lesson, a recording or a replay. @type {StagePlayer|null} */
    this.localPlayer = null;
    /** The player's moment, or null while no player moves the picture. @type {Directed|null} */
    this.directed = null;
    /** The room was paused from here, and the viewer is on the way to where it stands. */
    this.arriving = false;
    this.following = true;
    this.running = false;
    this.direction = 1;
    this.localSpeed = 0.02;
    /** @type {number|null} the pace asked of the server, until it has answered: keys can be faster than it is */
    this.asked = null;
    /** Time stands still only until somebody has read a sentence. */
    this.isRead = false;
    /** The commands that the server has not answered yet. The picture shows whom they are for. @type {string[]} */
    this.pending = [];
    this.activity = new Activity(this);
    /** This page's arrangement, until the room has confirmed it. @type {import('./wire.js').Mark[]|null} */
    this.draft = null;
    /** Set by a room's hands. @type {(marks: import('./wire.js').Mark[]) => boolean} */
    this.isOfOtherTab = () => false;
    /** Ends an arrangement, and lets time go on. @type {(() => Promise<unknown>)|null} */ this.goOn = null;
    this.time = 0;
    /** @type {number|null} the exact event, where several share a time */
    this.pin = null;
    /** @type {{seq: number, time: number}|null} where playing on its own comes to a stop, if not at the end */
    this.bound = null;
    /** @type {import('./frame-timing.js').Glide|null} */
    this.glide = null;
    this.steps = new Steps(this);
    /** @type {string[]} the services that steps stop at and lists show; none for all */
    this.services = [];
    /** The event after which a broken law counts: a challenge begins with a clean record. */
    this.judgedFrom = 0;
    /** Laws that the lesson shown here speaks of. @type {string[]} */ this.taught = [];
    /** Laws that were broken before that, and anew since (laws.js). @type {Record<string, any>} */
    this.again = {};
    /** @type {ViewSlot[]} */
    this.views = [];
    /** Ticked before the views draw. @type {{tick: (shown: Shown, changed: Changed) => boolean}|null} */
    this.narrator = null;
    /** What has changed since its last tick. @type {Changed} */ this.untold = {};
    this.frames = new FrameRequests(this);
    this.idle = true;
    this.lastWall = this.presented = 0;
    this.branch = '';
    /** @type {(action: string, value?: number|'max') => Promise<unknown>} set by whoever can reach the server (around.js in a room): asks it to play, pause, step */
    this.transport = () => Promise.resolve();
    const standing = {live: true, playing: false, speed: this.localSpeed, branch: ''};
    /** @type {Shown} */ this.shown = {...standing, time: 0, seq: 0, view: null, event: undefined, loading: false};
    store.subscribe(what => this.onChange(what));
  }

  // -- what comes from the store -----------------------------------------------------------------------------

  /** @param {string} what */
  onChange(what) {
    const {store} = this;
    if (what === 'events' || what === 'transport' || what === 'snapshot') {
      const {playing, speed, story, rests} = store.transport;
      this.clock.observe(store.tempo.even(store.now), this.wall(), playing && !story?.holds && !rests, speed);
    }
    if (what === 'snapshot') this.arrive();
    this.changed({[what]: true});
  }

  /** A fresh picture: go there when it is another branch's, or when we follow and are far from it. */
  arrive() {
    const moved = this.branch !== this.store.branch;
    this.branch = this.store.branch;
    if (moved) this.following = true;
    if (!this.following) return;
    this.detach();
    this.glide = null;
    this.pin = null;
    this.time = this.store.ledTo;
  }

  // -- players -----------------------------------------------------------------------------------------------

  /** The player whose turn it is. @returns {StagePlayer|null} */
  get player() {
    return this.following ? this.roomPlayer : this.localPlayer;
  }

  /** Leaves the room, and shows the position of this player. @param {StagePlayer} player */
  attach(player) {
    if (this.player !== player) this.leave();
    this.localPlayer = player;
  }

  /** Leaves the picture where a local player has brought it. */
  detach() {
    const {localPlayer, directed} = this;
    this.localPlayer = this.directed = null;
    if (localPlayer && directed && !this.following) this.pin = directed.seq;
    localPlayer?.detached();
  }

  /** A player's position has jumped, or its state has changed. */
  showPlayer() {
    this.readPlayer();
    this.changed({time: true, transport: true, speech: true});
  }

  readPlayer() {
    const directed = (this.directed = this.player?.directed ?? null);
    if (!directed) return;
    Object.assign(this, {time: directed.time, flow: directed.flow, pin: null, glide: null, direction: 1});
    if (!this.following) this.running = directed.isPlaying;
  }

  // -- what people do ----------------------------------------------------------------------------------------

  get mayDrive() {
    return this.store.you.role === 'driver' || this.store.isPrivate;
  }
  get speed() {
    return this.following ? this.store.transport.speed : this.localSpeed;
  }
  get playing() {
    return this.following ? this.store.transport.playing && !this.draft : this.running;
  }
  /** What has been marked since a driver stopped time, or null. On another tab than their own, time stands without the marks. */
  get arrangement() {
    const marks = this.draft ?? this.store.transport.arrangement ?? null;
    return marks && this.isOfOtherTab(marks) ? [] : marks;
  }
  get atHead() {
    return this.following || this.meant.seq >= this.store.head;
  }

  play(direction = 1) {
    if (direction > 0 && this.goOn && this.arrangement?.length && this.mayDrive) return this.goOn();
    this.arriving = false;
    const {localPlayer} = this;
    if (direction > 0 && localPlayer && !(localPlayer.isLast && localPlayer.hasMoved))
      return Promise.resolve(localPlayer.send({type: 'resume'}));
    if (direction > 0 && this.atHead) {
      if (!this.following) this.follow();
      return this.mayDrive ? this.transport('play') : Promise.resolve();
    }
    this.leave();
    this.direction = direction;
    this.running = true;
    this.pin = null;
    this.changed({transport: true});
    return Promise.resolve();
  }

  /** A room that stands still is seen where it stands: what is done there happens there. */
  pause() {
    if (this.following && this.mayDrive) {
      this.arriving = true;
      return this.transport('pause');
    }
    if (this.localPlayer) this.localPlayer.send({type: 'pause'});
    else this.leave();
    this.changed({transport: true});
    return Promise.resolve();
  }

  /** Virtual per wall. The driver at the live head sets the room's pace; anybody else only his own.
   * @param {number} speed */
  setSpeed(speed) {
    this.localSpeed = speed;
    this.setPaced(false);
    if (this.following && this.mayDrive) return this.ask(speed);
    if (this.following && this.store.transport.playing) {
      this.leave();
      this.localSpeed = speed;
      this.running = true;
    }
    this.changed({transport: true});
    return Promise.resolve();
  }

  /** Whether the story sets the pace; a pace that somebody sets is kept to. @param {boolean} on */
  setPaced(on) {
    this.wantsPace = on;
    this.changed({transport: true});
  }

  /** At a quick speed there is no time to read. */
  get paced() {
    return this.wantsPace && this.speed <= QUICKEST && this.hasUsualSpeed;
  }

  /** A room at another speed than it began with has been given that by somebody. */
  get hasUsualSpeed() {
    return !this.following || this.speed === (this.store.room?.config?.speed ?? this.speed);
  }

  /** The shown time up to which `flow` holds: a story changes its speed, or rests, at the end of each segment. */
  get flowsUntil() {
    return this.directed?.until ?? Infinity;
  }

  /** @param {string} command @returns {() => void} to be called when the server has answered it */
  addPending(command) {
    this.pending.push(command);
    this.changed({hand: true});
    return () => {
      this.pending.splice(this.pending.indexOf(command), 1);
      this.changed({hand: true});
    };
  }

  /** Jumps to the viewer's own command, so that it shows without delay. Captions and panels learn that it was done by `hand`.
   * @param {number} seq the event that it has become */
  cutTo(seq) {
    this.arriving = false;
    if (this.following && !this.directed && !this.activity.isWaiting)
      this.time = Math.max(this.time, this.store.event(seq)?.time ?? 0);
    this.changed({hand: true});
  }

  /** The time to jump to for *Live*: slightly behind the room while it runs, to absorb network delay. */
  get nearNow() {
    const {now, ledTo, transport, tempo} = this.store;
    if (ledTo < now) return ledTo;
    return transport.playing ? Math.max(0, tempo.virtual(tempo.even(now) - LAG * 1000 * transport.speed)) : now;
  }
  get isAtNow() {
    return this.following && this.time >= this.nearNow;
  }

  /** @param {number} speed */
  async ask(speed) {
    this.asked = speed;
    await this.transport('speed', speed);
    if (this.asked === speed) this.asked = null;
  }

  /** Back to the live cluster. */
  follow() {
    this.detach();
    Object.assign(this, {following: true, arriving: false, running: false, direction: 1, pin: null, glide: null});
    this.time = Math.max(this.nearNow, Math.min(this.time, this.store.ledTo)); // who stands nearer to now does not go back
    this.changed({transport: true});
  }

  /** Stop following and stand still here. */
  leave() {
    this.detach();
    if (this.following) this.localSpeed = this.store.transport.speed;
    this.time = Math.min(this.time, this.store.ledTo); // a driver's story is ahead of the room
    this.following = false;
    this.running = false;
    this.glide = null;
    this.bound = null;
  }

  /** From one event to another, and there it stands still. @param {number} from @param {{seq: number, time: number}} to
   * @param {number} speed */
  async playTo(from, to, speed) {
    await this.seek({seq: from});
    Object.assign(this, {bound: to, pin: null, direction: 1, running: true, localSpeed: speed});
    this.changed({transport: true});
  }

  /** @param {{seq?: number, time?: number, glide?: boolean}} where */
  async seek({seq, time, glide = false}) {
    this.leave();
    if (seq !== undefined) return this.seekSeq(seq, glide);
    this.pin = null;
    this.time = Math.min(Math.max(0, time ?? 0), this.store.ledTo);
    if (this.time >= this.store.ledTo) this.follow();
    this.changed({time: true, transport: true, scrubbed: true});
  }

  /** @param {number} wanted @param {boolean} glide */
  async seekSeq(wanted, glide) {
    const {store} = this;
    const last = store.ledTo < store.now ? store.seqAt(store.ledTo) : store.head;
    const seq = Math.max(Math.max(0, store.oldest - 1), Math.min(wanted, last));
    if (!store.viewAt(seq)) await store.ensure(seq);
    const view = store.viewAt(seq);
    if (!view || this.following) return;
    const to = seq === 0 ? 0 : view.time;
    this.pin = seq;
    const length = glideMs(to - this.time, this.speed);
    if (glide && !this.reduced()) this.glide = {from: this.time, to, start: this.wall(), length};
    else this.time = to;
    this.changed({time: true, transport: true});
  }

  // -- time --------------------------------------------------------------------------------------------------

  /** It is drawn at once: nobody sees it empty. @param {Drawn} view
   * @param {boolean} [isFirst] for one that decides how the others are drawn in the same frame */
  addView(view, isFirst = false) {
    this.views[isFirst ? 'unshift' : 'push'](new ViewSlot(view));
    this.wake(true);
  }

  /** Draws no further frame, and drops its timers. */
  dispose() {
    Object.assign(this, {views: [], narrator: null, roomPlayer: null, localPlayer: null});
    this.raf = this.later = () => 0;
  }

  /** Something that views show has changed: {selection}, {lang}, {theme}, {size} … What somebody does is seen at once; what
   * happens in the cluster, with the next picture. @param {Changed} what */
  changed(what) {
    Object.assign(this.untold, what);
    for (const slot of this.views) Object.assign(slot.pending, what);
    this.wake(Object.keys(what).some(key => key !== 'events'));
  }

  /** Requests a frame. While the picture plays, one that is not urgent waits until there is something new to draw. */
  wake(isUrgent = false) {
    const mayWait = (this.playing || this.directed) && !isUrgent;
    this.frames.request(isUrgent, () => (mayWait ? this.presented + untilNextFrame(this) - this.wall() : 0));
  }

  /** The time to which what moves by itself has come since the last picture. */
  get foreseen() {
    return Math.min(this.flowsUntil, this.shown.time + this.flow * (this.wall() - this.presented));
  }

  frame(wall = this.wall()) {
    this.frames.isPending = false;
    const dt = this.idle ? 0 : Math.min(250, Math.max(0, wall - this.lastWall)); // time spent standing still does not count
    this.lastWall = wall;
    this.activity.runQueue();
    const before = this.time;
    this.player?.tick();
    this.readPlayer();
    if (!this.directed) {
      this.move(wall, dt);
      const hasLooped = this.following && this.time < before;
      if (dt && !hasLooped) this.flow += ((this.time - before) / dt - this.flow) * Math.min(1, dt / SPEED_WINDOW_MS);
    }
    this.moves = false;
    this.present(wall);
    this.idle = !this.active();
    if (!this.idle) this.wake();
  }

  /** Is there anything left to draw? */
  active() {
    const rests = this.following && this.store.transport.rests;
    if (this.glide || (this.playing && !rests) || this.localPlayer?.isRunning) return true;
    if (this.following && !this.directed && this.time < this.store.ledTo) return true;
    return this.views.some(slot => Object.keys(slot.pending).length);
  }

  /** @param {number} wall @param {number} dt */
  move(wall, dt) {
    if (this.glide) {
      this.time = timeInGlide(this.glide, wall);
      if (this.time === this.glide.to) this.glide = null;
    } else if (this.following) {
      if (this.activity.isWaiting) return;
      if (this.store.isLed && this.playing) return this.roomPlayer?.rest(dt);
      if (!this.clock.playing && this.time >= this.store.now) this.arriving = false;
      if (this.reduced() && !this.clock.playing) this.time = this.store.now;
      else this.moveWithRoom(wall, dt);
      if (this.store.transport.story?.behind) this.time = this.store.ledTo;
    } else if (this.running) this.moveAlone(dt);
  }

  /** Stays just behind the live room, or rests for a viewer who reads. @param {number} wall @param {number} dt */
  moveWithRoom(wall, dt) {
    const {clock, store, time} = this;
    const shown = store.tempo.even(time),
      known = store.tempo.even(store.now);
    const pacer = this.paced && !this.mayDrive && clock.playing ? this.roomPlayer : null;
    const next = clock.advance(shown, wall, dt, known, Boolean(pacer));
    const reached = next >= known ? store.now : store.tempo.virtual(next);
    if (next > shown) this.time = Math.max(time, pacer?.limit(reached) ?? reached);
  }

  /** @param {number} dt */
  moveAlone(dt) {
    this.time += dt * this.localSpeed * 1000 * this.direction;
    const first = this.store.oldestTime();
    if (this.bound && this.direction > 0) {
      if (this.time >= this.bound.time) this.stop(this.bound);
    } else if (this.direction < 0 && this.time <= first) {
      this.time = first;
      this.running = false;
      this.changed({transport: true});
    } else if (
      this.direction > 0 &&
      this.store.tempo.even(this.time) >= this.clock.estimate(this.wall()) - LAG * this.clock.rate
    ) {
      this.follow();
    } else this.time = Math.min(this.time, this.store.ledTo);
  }

  /** @param {{seq: number, time: number}} where */
  stop({seq, time}) {
    this.detach();
    Object.assign(this, {time, pin: seq, bound: null, running: false});
    this.changed({transport: true});
  }

  /** The moment to show, and whoever must draw it. @param {number} wall */
  present(wall) {
    this.presented = wall;
    const before = this.shown;
    this.shown = this.resolve();
    const s = this.shown;
    /** @type {Changed} */
    const what = {};
    if (s.time !== before.time) what.time = true;
    if (s.seq !== before.seq || s.view !== before.view || s.branch !== before.branch) what.seq = true;
    if (s.playing !== before.playing || s.live !== before.live) what.transport = true;
    if (this.narrator?.tick(s, this.untold)) what.speech = true;
    this.untold = {};
    for (const slot of this.views) slot.draw(this.shown, what, wall);
  }

  /** The moment that somebody means who acts now: hands are quicker than pictures, and a glide counts as done.
   * @returns {Shown} */
  get meant() {
    return this.glide && this.pin !== null ? this.resolve(this.glide.to, this.pin) : this.reached(this.resolve());
  }

  /** That moment, or the room's own if the picture is ahead of it. The server knows no later one.
   * @param {Shown} shown @returns {Shown} */
  reached(shown) {
    const {now, head} = this.store;
    return shown.seq > head ? this.resolve(now, head) : shown;
  }

  /** @returns {Shown} */
  resolve(time = this.time, seq = this.seqNow()) {
    const {store} = this;
    const {playing, speed} = this;
    const state = {live: this.following && !this.directed?.isPast, playing, speed, branch: store.branch};
    const view = store.viewAt(seq);
    if (!view) return {...this.shown, ...state, loading: true};
    const event = seq > 0 ? store.event(seq) : undefined;
    if (this.reduced() && state.playing && event) time = event.time;
    return {...state, time, seq, view, event, loading: false};
  }

  /** The last event not after the shown time; a pinned one where several share that time. */
  seqNow() {
    if (this.directed) return this.directed.seq;
    const seq = Math.min(this.store.seqAt(this.time), this.following ? Infinity : this.store.head);
    if (this.pin === null) return seq;
    if (!this.glide) return this.pin;
    return this.glide.to >= this.glide.from ? Math.min(seq, this.pin) : Math.max(seq, this.pin);
  }
}
