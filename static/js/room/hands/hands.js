/**
 * Arranging while time stands. An arrangement is a list of marks. The room shows it to all who watch, and executes nothing
 * until the visitor goes on. Then it is one action. figure/story/README.md follows Pause, Back and Undo through the code.
 */

import {markOf, plannedNetwork, withPlannedCrashes} from '../../core/pending.js';
import {failAsOffline} from '../../core/refused.js';
import {isCopyOf} from '../../figure/stage/touchable.js';
import {isSeparated} from '../../figure/stage/facts.js';
import {
  branchOff,
  giveArrangement,
  message,
  moment,
  network,
  onService,
  seenMoment,
  tellsStories,
} from '../actions/common.js';
import {loggedActions} from '../actions/action-log.js';
import {executable, isCompound, isSameMarks, isTimer, toggled, withoutOvertaken} from './marks.js';
import {factsOf, modeOf} from './mode.js';
import {otherEndingOf} from './other-ending.js';
import {isOfOtherTab} from './tabs.js';
import {forgetTouches, keepTouches, restoreTouches} from './touches.js';
import {mayTakeBack, originAt, takeBack} from './undo.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Mark} from '../../core/wire.js' */

/** A released message takes this long for the rest of its way. */
const RELEASE = '10ms';
/** How often the page checks whether an action has been answered, or the connection is back. */
const ANSWER_CHECK_MS = 30;

export class Hands {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** The arrangement before each touch, for Undo. @type {Mark[][]} */ this.earlier = [];
    /** Whether the marked timers have come back with Undo, so that the next choice replaces them. */
    this.replacesTimers = false;
    /** The question of the new experiment, while the last action is being given again for its other ending. */
    this.repeatedQuestion = '';
    /** The private branch that a viewer is waiting for. @type {Promise<unknown>|null} */ this.copying = null;
    ctx.playhead.goOn = () => this.goOn();
    ctx.playhead.isOfOtherTab = marks => isOfOtherTab(ctx, marks);
    const restore = () => (this.earlier = restoreTouches(ctx));
    if (ctx.store.branch) restore();
    else ctx.store.until(() => Boolean(ctx.store.branch)).then(restore);
    ctx.store.subscribe(() => {
      if (ctx.playhead.arrangement) return;
      if (this.earlier.length) forgetTouches();
      Object.assign(this, {earlier: [], replacesTimers: false});
    });
  }

  /** Whether this page can arrange. A challenge counts single moves, a manual network has its own taps, and a class has one driver. */
  get isOffered() {
    const {ctx} = this;
    const mayDrive = ctx.playhead.mayDrive || !document.body.dataset.seat;
    const isFree = !ctx.story?.waits && !ctx.story?.awaitsAnswers && !network(ctx).manual;
    return mayDrive && isFree && tellsStories(ctx) && !('your-raft' in ctx.store.services);
  }

  get mode() {
    return modeOf(factsOf(this.ctx, this.isOffered));
  }

  /** Whether a fault becomes a mark now, and is not given at once. */
  get collectsMarks() {
    return ['stepping', 'arranging'].includes(this.mode);
  }

  /** Whether Space goes on, and does not pause. A lecture's screen stands still by itself, so on the teacher's desk it pauses
   * until an arrangement begins. */
  get offersGoOn() {
    return document.body.dataset.seat ? this.mode === 'arranging' : this.mode !== 'running';
  }

  /** The action of the forward button while somebody has stopped time, or ''. With *Details*, the time bar has its own Play. */
  get resumeAction() {
    const {mode} = this;
    if (mode !== 'arranging' && (mode !== 'stopped' || !this.ctx.layers.isFolded)) return '';
    return this.isOffered ? 'time.go' : 'time.resume';
  }

  /** The words that offer the other ending of the story on screen, if it has one. A class has its own button for it.
   * @returns {import('../../figure/story/offer.js').Facts['otherEnding']} */
  get otherEnding() {
    const {ctx} = this;
    const {player, activity} = ctx.playhead;
    if (document.body.dataset.seat || activity.isWaiting || !player?.hasMoved) return undefined;
    return otherEndingOf(ctx);
  }

  get marks() {
    return this.ctx.playhead.arrangement ?? [];
  }

  /** Pauses the run at the moment on screen. If this page is playing a story, it reports its position in the story, so
   * that other viewers stop there too. */
  pause() {
    const {roomPlayer} = this.ctx.playhead;
    const wasRunning = this.mode === 'running';
    const arranging = this.arrange();
    if (wasRunning && roomPlayer?.hasOwnStory) roomPlayer.reporter.position();
    return arranging;
  }

  /** Stops time, and shows these marks at once. A viewer gets a private branch for them. @param {Mark[]} [marks] */
  async arrange(marks = [...this.marks]) {
    const {ctx} = this;
    const {playhead} = ctx;
    playhead.draft = marks;
    playhead.arriving = true;
    if (playhead.localPlayer?.isRunning) playhead.localPlayer.send({type: 'pause'});
    playhead.changed({hand: true, transport: true});
    keepTouches(ctx, this.earlier);
    try {
      return await this.sendMarks(marks);
    } finally {
      if (playhead.draft === marks) playhead.draft = null;
      playhead.changed({hand: true, transport: true});
    }
  }

  /** If the connection breaks first, the picture stays stopped, and the marks are sent again. @param {Mark[]} marks */
  async sendMarks(marks) {
    const {connection, playhead, store} = this.ctx;
    let {branch} = store;
    for (;;) {
      const needsCopy = !playhead.mayDrive;
      try {
        if (needsCopy) await (this.copying ??= this.takeStoppedCopy().finally(() => (this.copying = null)));
        branch = store.branch;
        return await connection.send({type: 'arrange', marks});
      } catch (/** @type {any} */ error) {
        if (error?.code !== 'offline') throw error;
        while (connection.state === 'reconnecting') await this.waitBriefly();
        const isSamePlace = store.branch === branch || (needsCopy && store.isPrivate);
        if (connection.state !== 'open' || playhead.draft !== marks || !isSamePlace) throw error;
        connection.lostPresses = connection.lostPresses.filter(({message}) => message.type !== 'fork');
      }
    }
  }

  waitBriefly() {
    return new Promise(resolve => this.ctx.playhead.later(() => resolve(null), ANSWER_CHECK_MS));
  }

  /** Both messages leave together, or the copy would run on for a round trip. */
  takeStoppedCopy() {
    const {ctx} = this;
    const copying = branchOff(ctx, moment(ctx) ?? seenMoment(ctx));
    ctx.connection.send({type: 'arrange', marks: []}).catch(() => {}); // a full server refuses both
    return copying;
  }

  /** @param {Mark[]} marks */
  change(marks) {
    this.earlier.push(this.marks);
    return this.arrange(marks);
  }

  /** @param {Mark} mark */
  toggle(mark) {
    return this.change(toggled(this.marks, mark));
  }

  /** @param {number} id */
  touchMessage(id) {
    const {ctx} = this;
    const m = message(ctx, id);
    if ((!this.collectsMarks && ctx.playhead.playing) || !m) return this.pause();
    if (markOf(ctx, id)) return this.change(this.marks.filter(({target}) => target !== String(id)));
    if (!m.held) return this.markMessage('drop', id);
    const {cut, groups} = plannedNetwork(ctx, network(ctx));
    const isCut = isSeparated(groups, m.src, m.dst) || cut.some(([src, dst]) => src === m.src && dst === m.dst);
    return isCut ? ctx.actions.notice(ctx.i18n.t('hands.stays-held')) : this.markMessage('release', id);
  }

  /** Marks a message together with its hidden copies. @param {'drop'|'hold'|'release'} kind @param {number} id */
  markMessage(kind, id) {
    const messages = this.ctx.playhead.shown.view?.messages ?? {};
    const copies = Object.values(messages).filter(m => isCopyOf(this.ctx, m, messages[id]));
    const ids = [id, ...copies.map(m => m.id)];
    const commands = ids.map(it => (kind === 'release' ? `delay #${it} ${RELEASE}` : `${kind} #${it}`));
    return this.toggle({kind, target: String(id), commands});
  }

  /** The name of the timer on a server's rim, or ''. @param {string} id */
  timerOf(id) {
    const {lens, playhead} = this.ctx;
    const node = playhead.shown.view && withPlannedCrashes(this.ctx, playhead.shown.view).nodes[id];
    const service = node?.status === 'up' && node.services[lens.service];
    return service ? lens.ring(service.state, service.timers) : '';
  }

  /** @param {string} id */
  touchTimer(id) {
    const {ctx} = this;
    const commands = [`timeout ${id} ${this.timerOf(id)}${onService(ctx, ctx.lens.service)}`];
    const replaces = this.replacesTimers && !markOf(ctx, id);
    const kept = this.marks.filter(mark => !isTimer(mark) || !replaces);
    this.replacesTimers = false;
    return this.change(toggled(kept, {kind: 'timer', target: id, commands}));
  }

  /** The actions before the moment on screen. Those that lead up to a plan's experiment are in nobody's log. */
  get pastActions() {
    const {store, playhead, story} = this.ctx;
    const {before = []} = story?.planned?.() ?? {};
    return [...before, ...loggedActions(store)].filter(({seq}) => seq < playhead.shown.seq);
  }

  /** The first and last event of each earlier action whose story has no result yet at the moment on screen. */
  get interrupted() {
    const {store, playhead} = this.ctx;
    const {seq, time} = playhead.shown;
    const open = playhead.roomPlayer?.openAction;
    const isKnown = open?.branch === store.branch && open.origin.since < seq;
    const origin = isKnown ? time < open.end && open.origin : originAt(this.pastActions, time);
    return origin ? origin.actions.filter(([, last]) => last <= seq) : [];
  }

  /** The timers of the action on screen, if the picture stands before they run out. A branch from here would lose them. */
  get dueTimers() {
    const {marks = [], origin} = this.pastActions.at(-1) ?? {};
    const isWithin = origin && this.ctx.playhead.shown.seq < origin.actions[0][1];
    return isWithin ? marks.filter(mark => isTimer(mark) && this.timerOf(mark.target)) : [];
  }

  /** Gives all marks as one action, and lets time go on. @param {string[]} [request] the commands of a request that joins them
   * @param {string} [button] the name of the large button that makes that request */
  async goOn(request, button = '') {
    const {ctx} = this;
    const {playhead} = ctx;
    await this.copying;
    if (playhead.pending.length || !playhead.shown.view) return undefined;
    if (!playhead.mayDrive && (playhead.following || request)) await branchOff(ctx);
    const {view} = playhead.shown;
    /** @type {Mark[]} */ const joining = request ? [{kind: 'request', target: button, commands: request}] : [];
    const marks = playhead.mayDrive
      ? executable(withoutOvertaken([...this.marks, ...joining], view), withPlannedCrashes(ctx, view))
      : [];
    if (!marks.length) return void (await this.resume());
    if (!marks.some(isTimer)) marks.push(...this.dueTimers);
    return giveArrangement(ctx, marks, {isArranged: isCompound(marks), interrupts: this.interrupted});
  }

  /** *Go on* without any marks: ends the pause. A replay or a lecture's screen is played by this page, so the room's clock stays off. */
  async resume() {
    const {playhead, connection} = this.ctx;
    const {player, localPlayer, following, arrangement, mayDrive} = playhead;
    if (localPlayer || factsOf(this.ctx, true).awaitsNext) player?.send({type: 'resume'});
    if (following) return void (await playhead.transport('play'));
    if (arrangement && mayDrive) await connection.send({type: 'arrange', marks: null});
    if (!localPlayer) await playhead.play();
  }

  // -- Undo and Back -----------------------------------------------------------------------------------------

  /** Takes back the last touch, or else the last action, or else what is left of the arrangement. */
  undo() {
    const {store, playhead} = this.ctx;
    // A touch that never reached the room has changed nothing.
    while (this.earlier.length && isSameMarks(this.earlier[this.earlier.length - 1], this.marks)) this.earlier.pop();
    if (this.earlier.length || mayTakeBack(store) !== true) return this.arrange(this.earlier.pop() ?? []);
    return playhead.activity.during(async () => {
      await takeBack(this.ctx);
      this.replacesTimers = true;
    });
  }

  /** The earlier action whose story Back would open now. It is undefined while Back only moves within the story on screen, and
   * in a class, because the other screens could not follow a replay on this page. */
  get actionBehind() {
    const {store, playhead, showing} = this.ctx;
    const {player, roomPlayer, activity} = playhead;
    if (!player || activity.isWaiting || document.body.dataset.seat) return undefined;
    const told = loggedActions(store).filter(({origin, seq}) => origin && seq >= store.oldest);
    if (!player.isOnThisTab)
      return player === roomPlayer ? told.slice(-1).find(({tab}) => showing.names.includes(tab[0])) : undefined;
    const {index, origin, state} = player;
    if (index > 0 || (!origin && player !== roomPlayer)) return undefined;
    if (!origin?.actions.length) return told.findLast(({time}) => time <= state.beats[0].start);
    return told.findLast(it => it.origin && it.origin.since < origin.since);
  }

  /** Back, where it leaves the story on screen. @param {import('../actions/action-log.js').LoggedAction} action */
  goBackTo(action) {
    const {ctx} = this;
    return ctx.playhead.activity.during(async () =>
      (await import('./back.js').catch(failAsOffline)).goBackTo(ctx, action),
    );
  }
}
