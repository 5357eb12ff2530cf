/** All that a class adds to one room. It ends with the room's `signal`, when the class goes to another. */

import {isChangedClaim, isClaim} from '../../core/claims.js';
import {isShortcut, keyOf} from '../../core/keys.js';
import {unconcluded, uncounted} from '../../figure/unconcluded.js';
import {offerOnlyMoves} from '../../learn/lesson/narrowed.js';
import {announceStoriesAnew, followCommands} from './detour.js';
import {Follower, Guide} from './follow.js';
import {LessonView} from './lessonview.js';
import {nameOf} from './model.js';
import {ScreenPlayer} from './screen-player.js';
import {hasToldFate} from './story-press.js';
import {ScriptCaption} from './scriptcaption.js';

/** @import {Desk} from './desk.js' */

/** Returns the kind of picture that a question needs, or '' to keep the current one. A question about messages needs
 * *Details*, the only picture that labels all messages. A planned question needs the logs lined up, because it may be
 * about any entry.
 * @param {{kind: string, planned: boolean}|null|undefined} question */
function pictureFor(question) {
  if (question?.kind === 'message') return 'details';
  return question?.planned ? 'lined' : '';
}

export class ClassStage {
  /** @param {Desk} desk */
  constructor(desk) {
    const {ctx, line, model} = desk;
    this.desk = desk;
    this.ctx = ctx;
    this.player = new ScreenPlayer(desk);
    this.lessonView = model.screen.hasLesson ? new LessonView(desk, this.player) : null;
    this.script = ctx.store.room.config.scenario && !model.everybody.isLive ? new ScriptCaption(ctx) : null;
    const guide = model.role === 'projector' ? null : new Guide(ctx, line, this.player);
    this.follower = new Follower(ctx, line, guide, this.player, () => desk.draw());
    /** Whether the buttons of a driving student have been asked for. */
    this.hasButtons = false;
    /** What the lens was last chosen for. */
    this.lensKey = '';
    /** The open vote and the prediction's phase, when they were last drawn. */
    this.drawn = {vote: '', prediction: ''};
  }

  /** Connects it to the room's hooks. */
  start() {
    const {ctx, desk, lessonView} = this;
    const {model} = desk;
    model.isStoryRunning = () => this.isStoryRunning && !hasToldFate(ctx.playhead.roomPlayer);
    followCommands(desk);
    announceStoriesAnew(desk);
    this.offerExploring();
    const takesMove = offerOnlyMoves(ctx, () =>
      this.follower.exploring && desk.trial.start ? desk.trial.step?.challenge : null,
    );
    ctx.takesPick = (kind, id) => desk.answerByTap(kind, id) || takesMove(kind, id);
    ctx.asksForNode = () => model.question?.kind === 'node' && model.question.phase === 'open';
    ctx.store.subscribe(what => {
      this.chooseLens();
      if (what === 'snapshot' || (what === 'transport' && model.drives)) desk.draw();
      else desk.applyLayout();
    }, ctx.signal);
    // A driving student's buttons for the story depend on whether the lead is here.
    model.subscribe(what => what === 'class' && model.drives && ctx.playhead.changed({all: true}), ctx.signal);
    // The card, the lens and the sentence of a prediction change in one frame.
    ctx.playhead.addView(
      {everyFrame: true, draw: () => this.predictionPhase !== this.drawn.prediction && desk.drawNow()},
      true,
    );
    ctx.playhead.addView({draw: () => model.role === 'student' && model.everybody.plays && desk.draw()}); // the nodes' inboxes
    ctx.playhead.addView({draw: (_, {hand, transport}) => (hand || transport) && this.chooseLens()}, true); // marks came or went
    ctx.playhead.addView({
      draw: (_, {hand, transport}) => (hand || transport) && model.screen.experiment && desk.draw(),
    }); // its title
    for (const view of lessonView ? [lessonView, lessonView.spotlight] : []) ctx.playhead.addView(view);
  }

  draw() {
    const {question, everybody} = this.desk.model;
    this.pauseForVote();
    this.namePlayers();
    this.offerButtons();
    this.lessonView?.draw();
    this.chooseLens();
    this.script?.follow(everybody);
    this.drawn.prediction = this.predictionPhase;
    this.ctx.layers.needPicture(pictureFor(question));
  }

  /** Whether the story of an action is still at its first sentence, so that the class may predict its end. */
  get isStoryUntold() {
    const {story} = this.ctx.store.transport;
    if (!story?.holds || this.desk.showsOwnCluster) return false;
    return !story.steps.length || (story.steps.length === 1 && story.count > 1 && story.origin?.actions.length !== 0);
  }

  /** Whether the class watches an experiment being set up: a plan's lead-up or pose, or marks that wait. */
  get isPosing() {
    const {screen, everybody} = this.desk.model;
    if (everybody.ended || this.desk.showsOwnCluster) return false;
    return Boolean((screen.experiment && !everybody.detour) || this.ctx.playhead.arrangement?.length);
  }

  /** Whether the screen brings its own sentences. They need both sockets, and a remark must not fill the time in between. */
  get ownsCaption() {
    const {everybody, screen} = this.desk.model;
    const {store, playhead} = this.ctx;
    if (everybody.ended || everybody.plays || this.desk.showsOwnCluster) return false;
    if (everybody.isLive)
      return isClaim(store) && !isChangedClaim(store) && playhead.following && !playhead.player?.beat;
    if (screen.experiment) return this.isPosing && (playhead.following || this.player.isUndisturbed);
    return (
      !everybody.detour && (Boolean(this.lessonView?.step) || (screen.kind === 'lobby' && Boolean(everybody.plan)))
    );
  }

  get isStoryRunning() {
    const player = this.ctx.playhead.roomPlayer;
    return Boolean(player?.beat && !player.isLast && player.state.name !== 'ended' && !this.desk.showsOwnCluster);
  }

  /** How far a prediction has come: the question, the story with the votes, the answer, or its reason. */
  get predictionPhase() {
    const {question} = this.desk.model;
    if (!question?.predicts) return '';
    if (question.phase !== 'revealed') return 'question';
    if (question.awaitsRun) return 'story';
    return question.explained ? 'reason' : 'answer';
  }

  /** The server pauses the room for a vote. A driver who is replaying its past has to pause that, too. */
  pauseForVote() {
    const {playhead} = this.ctx;
    const {drives, everybody, guides} = this.desk.model;
    const mayPause = guides && !(drives && playhead.following); // a prediction refuses all that a student asks for
    const vote = everybody.question?.phase === 'open' ? `${everybody.question.id} ${everybody.question.round}` : '';
    if (vote && vote !== this.drawn.vote && mayPause && playhead.playing && !this.player.isUndisturbed)
      playhead.pause();
    this.drawn.vote = vote;
  }

  offerButtons() {
    if (!this.desk.model.drives || this.hasButtons) return;
    this.hasButtons = true;
    import('./driver-buttons.js').then(
      module => module.mountDriverButtons(this.desk, this.ctx),
      () => (this.hasButtons = false), // offline: the next drawing tries again
    );
  }

  /** Labels each played node with its player or team. */
  namePlayers() {
    const {ctx} = this;
    const {players: played, teams} = this.desk.model.everybody;
    const players = Object.fromEntries(
      Object.entries(played).map(([node, person]) => [
        node,
        teams ? ctx.i18n.t('class.team', {count: teams[node] ?? 0}) : nameOf(person, ctx.i18n),
      ]),
    );
    if (JSON.stringify(players) === JSON.stringify(ctx.players ?? {})) return;
    ctx.players = players;
    ctx.playhead.changed({all: true});
  }

  /** The stage shows nothing that the lesson has yet to explain, nor the conclusion that a question asks for. */
  chooseLens() {
    const {ctx, lessonView} = this;
    const {question, screen} = this.desk.model;
    const isAtVote = screen.kind === 'vote' && Boolean(lessonView?.step) && !question?.step;
    const asks = isAtVote || (question ? question.phase !== 'revealed' : false);
    const mayAsk = (this.isStoryUntold || this.isPosing) && !question?.predicts;
    const key = `${screen.id} ${asks} ${mayAsk}`;
    if (key === this.lensKey) return;
    this.lensKey = key;
    document.body.classList.toggle('unconcluded', asks);
    ctx.lenses.onStage = lens => {
      const less = lessonView?.taught(lens) ?? lens;
      return asks ? unconcluded(less) : mayAsk ? uncounted(less) : less;
    };
    ctx.playhead.changed({all: true});
  }

  /** A page that follows leaves the keys of time to the browser, because people read with them. A student goes into a
   * branch only by a button, and comes back by a button or B. */
  offerExploring() {
    const {ctx, follower} = this;
    const {model, trial} = this.desk;
    const {actions, signal} = ctx;
    const fork = actions.get('branch.fork');
    const isStudent = model.role === 'student';
    const mayMoveInTime = () => model.role === 'lead' || model.drives || follower.exploring;
    actions.isLocked = ({id, group}) => group === 'time' && !mayMoveInTime() && !(isStudent && id === fork?.id);
    if (!isStudent || !fork) return;
    const toggle = () => (follower.isAlone ? follower.returnToLead() : follower.explore(trial.start));
    actions.add({
      ...fork,
      label: 'class.plan.explore',
      shortcut: '',
      keys: [],
      run: () => (model.drives ? fork.run(ctx) : toggle()),
    });
    const returnByKey = (/** @type {KeyboardEvent} */ e) => {
      if (!follower.exploring || keyOf(e).toLowerCase() !== 'b' || !isShortcut(e)) return;
      e.preventDefault(); // in a room this key goes to the moment before
      follower.returnToLead();
    };
    addEventListener('keydown', returnByKey, {capture: true, signal});
  }
}
