/**
 * The player of a room's page. It reports the room to the session machine (session.js) and carries out that machine's effects:
 * it requests beats, tells the room the position, and shows the position of another driver.
 */

import {session} from '../../core/page.js';
import {USUAL_POLICY} from '../../core/story.js';
import {Bookmark} from './bookmark.js';
import {turnToBeat} from './by-turns.js';
import {Familiar, GLANCE_MS} from './familiar.js';
import {catchUp, goBackAlone, showRoomsStory} from './following.js';
import {bringStoryIntoView} from './in-view.js';
import {LastSentence} from './last-sentence.js';
import {sayIfLate} from './lateness.js';
import {Lookout, placeOf} from './lookout.js';
import {answerIn} from './motion.js';
import {Patience} from './patience.js';
import {replay} from './replay.js';
import {restBefore} from './rests.js';
import {RoomTrail} from './room-trail.js';
import {Reporter} from './reporter.js';
import {START, decide} from './session.js';
import {SOURCES} from './sources.js';
import {StagePlayer} from './stage-player.js';

/** @import {Ctx, View} from '../../types.js' */
/** @import {Plan} from './plan.js' */
/** @import {Answer, Commands} from './sources.js' */
/** @import {Beat, RoomStory} from './types.js' */

/** A request is given up after this time. It is longer than a connection may stay silent (core/connection.js). */
const REQUEST_TIMEOUT_MS = 30_000;

export class RoomPlayer extends StagePlayer {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    super(ctx, {pace: () => this.ownPace});
    this.session = START;
    this.lookout = new Lookout(ctx);
    this.reporter = new Reporter(this);
    this.bookmark = new Bookmark(ctx);
    this.familiar = new Familiar();
    /** Whether the viewer has pressed Back in this story, and so wants every sentence. */
    this.isRereading = false;
    /** The story that this page has cut. It stays while its last sentence is on screen. @type {Plan|null} */
    this.plan = null;
    /** The latest story of a command. The next command interrupts it if it comes before the result. @type {Plan|null} */
    this.openAction = null;
    /** The room's story that the player shows. @type {RoomStory|null} */ this.mirrored = null;
    /** Set while the story has ended. @type {LastSentence|null} */ this.lastSentence = null;
    /** The index of the latest beat that has been shown. */
    this.furthest = 0;
    /** Whether the viewer has gone back in this story, so that a command in its past starts a branch. */
    this.hasGoneBack = false;
    this.patience = new Patience(this);
    /** Resolves when the latest request has ended, with whether its answer was used. */
    this.request = Promise.resolve(false);
    /** What can be asked at the first beat of this page's story, if the page asks such questions.
     * @type {import('../../lenses/shared/predictions/cluster.js').Prediction|null} */
    this.prediction = null;
    ctx.store.subscribe(() => this.observe());
    ctx.connection.subscribe(() => this.observe());
  }

  get policy() {
    return this.ctx.story?.policy ?? USUAL_POLICY;
  }

  // -- the session machine -----------------------------------------------------------------------------------

  get place() {
    return placeOf(this.ctx);
  }

  /** @returns {import('./session.js').Room['holder']} */
  get holder() {
    const {transport, you, room} = this.ctx.store;
    const {holds, teller} = transport.story ?? {};
    const wasLeft = this.isUnknownToRoom || (!this.plan && this.ctx.store.isLed && this.bookmark.isAtRoomsEnd);
    if (!holds) return wasLeft && this.mayLead ? 'former' : 'nobody';
    if (teller === you.id) return 'self';
    const isOwn = session('driver-id', room.id)
      .split(' ')
      .some(id => id === teller);
    return isOwn && this.mayLead ? 'former' : 'other';
  }

  /** Whether the room does not know this tab's story: it was restarted, it has taken a recording's place, or the story has
   * never reached it. */
  get isUnknownToRoom() {
    const mark = this.hasOwnStory ? this.bookmark.mark : this.bookmark.here;
    return Boolean(mark && !mark.hasEnded && mark.acceptedBy !== this.ctx.store.instance);
  }

  observe() {
    const {store, playhead, connection} = this.ctx;
    const [behind, playing] = [store.transport.story?.behind, store.transport.playing];
    const {name, place} = this.session;
    const isOnSameFuture = name === 'resting' && place === this.place && Boolean(store.future);
    const room = {
      place: this.place,
      isOnline: connection.state === 'open',
      isLed: store.isLed,
      holder: this.holder,
      hasFuture: Boolean(store.future || behind),
      hasOutrun: Boolean(behind && playing), // a paused room cannot run on to the result, so the story waits as it is
      isPressing: playhead.activity.presses > 0,
      isHeard: !this.reporter.unanswered,
      isUnattended: this.reporter.isUnattended,
      wanted: this.lookout.wanted(isOnSameFuture),
    };
    this.dispatch({type: 'room', room});
  }

  /** @param {import('./session.js').Input} input @param {Answer} [answer] the story for an effect `play` */
  dispatch(input, answer) {
    const [state, effects] = decide(this.session, input);
    const isNew = state.name !== this.session.name;
    this.session = state;
    for (const effect of effects)
      if (effect.type === 'request') this.request = this.fetchBeats(effect);
      else if (effect.type === 'play') this.begin(answer);
      else this[effect.type]();
    if (isNew) this.ctx.playhead.changed({transport: true});
  }

  /** @param {Extract<import('./session.js').Effect, {type: 'request'}>} request */
  async fetchBeats({id, purpose, details}) {
    const isWanted = () => this.session.id === id;
    this.patience.begin();
    this.ctx.playhead.later(() => this.dispatch({type: 'timeout', id}), REQUEST_TIMEOUT_MS);
    try {
      const answer = await SOURCES[purpose](this, details, isWanted);
      const isVoid = answer.plan && (!answer.plan.beats.length || answer.future?.holdsIn(this.ctx.store) === false);
      const outcome = isVoid ? 'nothing' : answer.outcome;
      const isUsed = isWanted();
      this.dispatch({type: 'answer', id, outcome, place: this.place}, answer);
      if (answer.outcome === 'resting' && purpose !== 'leap') this.observe();
      return isUsed;
    } catch (/** @type {any} */ error) {
      this.dispatch({type: 'failed', id, isOffline: error?.code === 'offline'});
      if (!error?.code) throw error;
      return false;
    }
  }

  /** @param {Answer} [answer] */
  begin(answer) {
    if (!answer?.plan) return this.beginRest(answer?.future, answer?.time);
    const {plan, future = null, index = 0, elapsedMs, left} = answer;
    const {story} = this.ctx;
    const isAnswered = Boolean(answerIn(plan.beats.slice(-1)));
    const waits =
      ((plan.isStuck || isAnswered) && !story?.runsOn && answer.outcome === 'telling') || this.policy.waitsAtEnd();
    const lastSeq = future ? undefined : plan.origin.after; // a later command can have the time of the last beat
    const furthest = Math.max(0, (left?.shown.length ?? 0) - 1);
    const isUntold = !index && furthest < 1 && plan.beats.length > 1 && plan.origin.actions.length > 0;
    this.prediction = (isUntold && story?.predict?.(plan.origin)) || null;
    const waitsFirst = isUntold && (Boolean(this.prediction) || this.policy.waitsAtStart());
    const {passable} = plan.stories[this.ctx.lens.service] ?? {};
    const beats = plan.beats.map((beat, i) => ({
      lastSeq,
      ...(passable && !(left && i <= index) ? this.familiar.hastened(beat, passable) : beat),
      waits: (waitsFirst && !i) || (waits && i === plan.beats.length - 1),
    }));
    // Real clients have gone on meanwhile, so the picture catches up under the last sentence.
    if (passable && answer.outcome === 'behind') beats[beats.length - 1].haste ??= 'brief';
    Object.assign(this, {plan, furthest, mirrored: null, hasGoneBack: Boolean(left?.hasGoneBack)});
    this.isRereading = Boolean(left?.hasGoneBack);
    if (plan.origin.actions.length) this.openAction = plan;
    this.lookout.use(future);
    this.send({type: 'load', beats, index, elapsedMs, isBack: left?.isBack});
    if (!left?.hasEnded) return;
    this.send({type: 'end'});
    this.dispatch({type: 'ended'});
    this.beginRest(future ?? undefined);
  }

  /** @param {import('./future.js').Future} [future] @param {number} [time] to which a leap has led, from the middle of a story too */
  beginRest(future, time) {
    const {store, playhead} = this.ctx;
    if (this.session.purpose === 'leap') this.unload();
    this.lookout.use(future ?? null);
    const rested = this.bookmark.takeRest();
    const isAsLeft = future && rested > 0 && !this.lookout.hasStoryIn(future);
    if (playhead.following)
      playhead.time = time ?? (isAsLeft ? Math.max(store.now, Math.min(rested, future.now)) : playhead.time);
    playhead.idle ||= Boolean(isAsLeft); // the next frame shows that very moment
  }

  /** Moves the picture of a page that leads, between two stories. @param {number} ms of wall time */
  rest(ms) {
    const {name} = this.session;
    const {isRoomNeeded} = this.reporter;
    this.ctx.playhead.time = this.lookout.timeAfter(ms, name === 'resting' || name === 'opening', !isRoomNeeded);
    if (isRoomNeeded) this.reporter.progress();
  }

  get origin() {
    return (this.plan ?? this.mirrored)?.origin;
  }

  /** The origin of an action's story of which only the first beat has been shown, whoever leads it. */
  get untoldOrigin() {
    const {origin, mirrored, furthest} = this;
    const isUntold = this.hasOwnStory ? !furthest : mirrored?.holds && mirrored.steps.length === 1;
    return isUntold && origin?.actions.length ? origin : null;
  }

  /** The prediction, while no beat has given its answer away. */
  get openPrediction() {
    return this.hasOwnStory && !this.furthest ? this.prediction : null;
  }

  /** While the page's policy holds the story, no later beat is shown or sent. @param {import('./machine.js').Input} input */
  send(input) {
    const goesOn = ['next', 'step', 'skip'].includes(input.type) || (input.type === 'resume' && this.hasMoved);
    if (!goesOn || !this.hasOwnStory || this.policy.mayGoOn()) super.send(input);
  }

  mirror() {
    if (!this.bookmark.isAtRoomsEnd) this.bookmark.clear();
    if (!this.ctx.store.isLed && !this.directed) this.returnToRoom();
    showRoomsStory(this);
  }

  unload() {
    Object.assign(this, {plan: null, mirrored: null, hasGoneBack: false});
    this.bookmark.clear();
    this.send({type: 'stop'});
  }

  drop() {
    this.unload();
    this.forget();
  }

  /** After a turn to another tab, the room has been told the time on screen, and comes there too. */
  forget() {
    const {store} = this.ctx;
    if (!store.future || !store.isLed) this.returnToRoom();
    store.future = null;
  }

  returnToRoom() {
    const {store, playhead} = this.ctx;
    if (playhead.following) playhead.time = Math.min(playhead.time, store.ledTo);
  }

  announce() {
    this.reporter.position();
  }

  finish() {
    this.reporter.position(0);
  }

  release() {
    if (this.holder === 'self' || this.holder === 'former') this.reporter.release();
  }

  overtaken() {
    this.ctx.actions.notice(this.ctx.i18n.t('beat.overtaken'));
  }

  lost() {
    this.ctx.actions.notice(this.ctx.i18n.t('beat.lost'));
  }

  /** @param {import('./machine.js').Effect[]} effects */
  changed(effects) {
    this.furthest = Math.max(this.furthest, this.index);
    if (this.state.name === 'ended') this.lastSentence ??= new LastSentence(this.ctx, this.time);
    else this.lastSentence = null;
    if (effects.includes('moved')) turnToBeat(this);
    super.changed(effects);
    if (effects.includes('moved') && this.hasOwnStory) this.reporter.position();
    if (!effects.includes('ended')) return;
    this.dispatch({type: 'ended'});
    this.observe();
  }

  // -- the stage ---------------------------------------------------------------------------------------------

  /** Does nothing: the playhead shows this player whenever the page follows the room. */
  takeStage() {}

  /** A story that only repeats earlier ones needs less reading time. @returns {import('./machine.js').Pace} */
  get ownPace() {
    if (!this.hasOwnStory) return 'read';
    const pace = this.ctx.story?.pace ?? 'read';
    return pace === 'read' && Object.values(this.plan?.stories ?? {}).some(it => it.isFamiliar) ? 'double' : pace;
  }

  /** Whoever steps, pauses or goes back gets every sentence. @param {Beat} beat */
  hasteOf(beat) {
    const isStopped = this.isSuspended && this.state.name !== 'ended';
    return this.isRereading || isStopped || this.ownPace === 'wait' ? undefined : beat.haste;
  }

  /** @param {number} index */
  readingOf(index) {
    const haste = this.hasteOf(this.state.beats[index]);
    return haste ? {appearsMs: 0, readMs: haste === 'brief' ? GLANCE_MS : 0} : super.readingOf(index);
  }

  get hasOwnStory() {
    return this.session.name === 'telling' || this.session.name === 'behind';
  }

  /** Whether the position must not move: the room is paused, cannot be reached, or is executing a command of this page. */
  get isSuspended() {
    const {store, playhead, connection} = this.ctx;
    const isCutOff = connection.state !== 'open' || connection.isStalled;
    return (
      !store.transport.playing ||
      Boolean(playhead.activity.presses || playhead.draft) ||
      isCutOff ||
      !(this.hasOwnStory || this.mirrored)
    );
  }

  tick() {
    const {time} = this;
    this.observe();
    if (this.isSuspended) this.tickedAt = this.now();
    else super.tick(this.hasOwnStory ? Infinity : this.ctx.store.ledTo);
    if (!this.isSuspended && !this.hasOwnStory) catchUp(this);
    this.patience.note();
    if (this.hasOwnStory) this.reporter.progress(this.time === time ? 0 : undefined);
  }

  get directed() {
    const directed = this.state.name === 'ended' ? null : super.directed;
    if (!directed) return null;
    const {store} = this.ctx;
    const isPast = this.hasGoneBack && directed.time < store.now;
    const until = this.hasOwnStory ? directed.until : Math.min(directed.until, store.ledTo);
    const moves = !this.isSuspended && until > directed.time;
    return {
      ...directed,
      isPast,
      until: moves ? until : directed.time,
      flow: moves ? directed.flow : 0,
      remainingMs: this.isSuspended ? Infinity : directed.remainingMs,
    };
  }

  /** How far the picture may follow a room in which nobody leads. @param {number} wanted the time to which it would move */
  limit(wanted) {
    return restBefore(this.ctx, this.ctx.playhead.time, wanted);
  }

  /** A story that is over leaves only its last sentence. There is none while its future is in doubt, or a command is
   * on its way.
   * @param {string} service */
  narrationOf(service) {
    const isInDoubt = this.session.name === 'waiting' && this.plan && !this.ctx.store.future;
    if (isInDoubt || this.ctx.playhead.pending.length) return undefined;
    const narration = super.narrationOf(service);
    return this.lastSentence ? this.lastSentence.of(service, narration) : narration;
  }

  get count() {
    return this.mirrored?.count ?? super.count;
  }
  get isLast() {
    return this.index === this.count - 1;
  }

  // -- what the viewer does ----------------------------------------------------------------------------------

  /** Whether this page may lead the room's story. */
  get mayLead() {
    return this.policy.mayLead(this.ctx.playhead.mayDrive);
  }

  get mayGoOn() {
    const mayTakeOver = this.holder === 'other' && this.mayLead && Boolean(this.ctx.store.transport.story?.origin);
    return this.hasOwnStory || mayTakeOver;
  }

  /** Next, Back or the result. Another driver takes the story over by this, and a viewer goes back on this page alone.
   * @param {'next'|'back'|'skip'} type */
  async press(type) {
    const hasEnded = this.state.name === 'ended';
    this.isRereading ||= type === 'back';
    if (type === 'back' && hasEnded && this.plan) this.dispatch({type: 'tell-again'});
    else if (!this.hasOwnStory && this.mayGoOn) await this.ask('resume');
    if (this.hasOwnStory) {
      this.hasGoneBack ||= type === 'back' && this.session.name === 'telling';
      this.send({type});
    } else if (type === 'back' && this.session.name !== 'offline') goBackAlone(this);
  }

  /** Goes back to the moment at which the current sentence's messages are in flight. If this page drives the room's playback,
   * the room is already past that moment, so `hasGoneBack` is set. */
  park() {
    this.hasGoneBack ||= this.session.name === 'telling';
    super.park();
  }

  /** Continues a story that Back has stopped. @returns {boolean} whether there was one */
  continueAfterBack() {
    const isBack = this.hasOwnStory && this.state.isBack;
    if (isBack) this.send({type: 'resume'});
    return isBack;
  }

  /** Plays this page's story from its first sentence, as when Next comes from the action before it. */
  startAgain() {
    this.hasGoneBack = this.isRereading = true;
    this.send({type: 'load', beats: this.state.beats});
  }

  /** Cuts an earlier story again, and shows it at a time, as after Undo of the action that had interrupted it.
   * @param {import('./types.js').Origin} origin @param {number} time */
  reopen(origin, time) {
    const position = {index: 0, time, hasGoneBack: false, isBack: false};
    this.bookmark.update({origin, shown: [], lead: [], count: 1, ...position, hasEnded: false});
    this.ask('resume');
  }

  /** @param {import('./session.js').Purpose} purpose @param {unknown} [details] @returns {Promise<boolean>} false if it has failed,
   * or something else was requested meanwhile */
  ask(purpose, details) {
    this.dispatch({type: 'request', purpose, details});
    return this.request;
  }

  /** Plays the story of this page's commands. @param {Commands} commands */
  async playAction(commands) {
    sayIfLate(this.ctx, commands);
    if (!this.ctx.playhead.following) this.ctx.playhead.follow(); // a replay can stand at the present
    bringStoryIntoView();
    await this.ask('action', commands);
  }

  /** Plays beats from the past on this page alone. A story that this page leads waits meanwhile. @param {Beat[]} beats */
  replay(beats) {
    replay(this.ctx, beats);
  }

  /** Takes back the heartbeats that only this page has played, for a press that is aimed at no moment. Its story is then the same
   * however long the visitor has looked. */
  rewindRest() {
    const {playhead} = this.ctx;
    const isAtRest = this.session.name === 'resting' && playhead.following && playhead.playing;
    if (isAtRest && !this.reporter.isRoomNeeded) playhead.time = Math.min(playhead.time, this.reporter.roomTime);
  }

  /** Takes the room to the first moment at which a condition holds. A command or `cancel` must follow.
   * @param {(view: View) => boolean} holds */
  leapTo(holds) {
    return this.ask('leap', holds);
  }

  /** Ends this page's story. */
  cancel() {
    this.dispatch({type: 'cancel'});
  }

  /** Followers play at the driver's pace, so they are told a new one. */
  paceChanged() {
    if (this.hasOwnStory) this.reporter.position();
  }

  /** The invitations that are the natural next question, once the result is on screen. @param {string} service */
  suggestions(service) {
    return (this.hasResult(service) && this.plan?.stories[service]?.next) || [];
  }

  /** Whether the story has come to its result, which other beats may follow. @param {string} service */
  hasResult(service) {
    const [result, shown] = [this.plan?.stories[service]?.result, super.narrationOf(service)];
    return this.isLast || Boolean(result && shown && (shown === result || shown.from > result.from));
  }
}

/** Gives a room's page its player. @param {Ctx} ctx */
export async function startPlayer(ctx) {
  await Promise.all([ctx.i18n.more('conclusions'), ctx.i18n.more('stories')]);
  const player = (ctx.playhead.roomPlayer = new RoomPlayer(ctx));
  if (ctx.narrator) {
    ctx.narrator.trail = (root, stage) => new RoomTrail(root, stage);
    ctx.narrator.lacksPlayer = false;
  }
  ctx.playhead.changed({all: true});
  return player;
}
