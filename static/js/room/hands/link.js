/**
 * The reader's page of a shared experiment. The room has replayed the whole journal, so the stories are cut from its past.
 * After them the link's marks are arranged, or else the cluster is handed to the reader. An experiment that has an answer is
 * asked about first, whether it was shared before or after *Go on* (views/ask-first.js).
 *
 * While the experiment on screen is the link's, the address bar shows the link. Until the reader acts, opening it again in
 * this tab leads to the same room (core-pages/open-main.js).
 */

import {unpackExperiment} from '../../core/experiment-link.js';
import {keepLinkOfRoom, keepPosition, keepRoomOfLink, takePosition} from '../../core/handover.js';
import {unpackJournal} from '../../core/link.js';
import {tryStyles} from '../../core/styles.js';
import {answerIn, endOf} from '../../figure/story/motion.js';
import {predictionFor} from '../../figure/story/prediction.js';
import {actionsToTell, loadQuestion, questionOf} from '../../figure/story/question.js';
import {toWire} from '../../figure/story/reporter.js';
import {playerOf} from '../actions/common.js';
import {adoptActions, isPressedHere, loggedActions} from '../actions/action-log.js';
import {isOnStage, poseOnScreen} from '../share/experiment.js';
import {Heading} from '../share/heading.js';
import {isSameTab, tabOnScreen, turnTo} from './tabs.js';
import {cutTellingOfBoth, playTelling} from './telling.js';
import {originAt} from './undo.js';

/** @import {Position} from '../../core/handover.js' */
/** @import {Ctx} from '../../types.js' */
/** @import {OpenedLink} from '../../core/handover.js' */
/** @import {Beat} from '../../figure/story/types.js' */
/** @import {LoggedAction} from '../actions/action-log.js' */
/** @import {Prediction} from '../../lenses/shared/predictions/cluster.js' */
/** @typedef {Pick<import('../../core/experiment-link.js').SharedExperiment, 'actions'|'pose'|'title'|'isReworded'>} Shared */

/** Identifies an experiment, whether its marks wait, were played, or came back with Undo. @param {LoggedAction[]} actions @param {LoggedAction|null} pose */
function signatureOf(actions, pose) {
  const commandsOf = (/** @type {LoggedAction} */ {marks}) => marks.flatMap(mark => mark.commands).sort();
  return [...actions, ...(pose ? [pose] : [])].map(it => commandsOf(it).join() || it.seq).join('\n');
}

/** The question of the last action, if its story has an answer, with the beat at which that story begins. Only the beats of
 * earlier actions end at an event. @param {Ctx} ctx @param {Beat[]} beats @param {LoggedAction} [action] */
function voteIn(ctx, beats, action) {
  const {origin} = action ?? {};
  const first = beats.findIndex(({start, lastSeq}) => lastSeq === undefined && origin && start >= origin.began);
  const prediction = origin && first >= 0 && answerIn(beats.slice(first + 1)) && predictionFor(ctx, origin);
  return prediction ? {prediction, beat: beats[first], isPassed: false} : null;
}

export class Linked {
  /** @param {Ctx} ctx @param {OpenedLink} link @param {Shared} shared */
  constructor(ctx, link, shared) {
    this.ctx = ctx;
    this.link = link;
    this.shared = shared;
    this.signature = signatureOf(shared.actions, shared.pose);
    const {pathname, hash, href} = location;
    this.room = {pathname, hash, href, branch: ctx.store.branch};
    /** The marks that will be arranged when the telling ends. @type {LoggedAction|null} */ this.comingPose =
      shared.pose;
    /** Whether the experiment on screen is the link's, and whether the room is as the link has made it. */
    this.isSame = this.isUntouched = false;
    this.title = '';
    this.question = {of: '', text: ''};
    /** The telling that is under way. A later one replaces it. @type {object|null} */ this.telling = null;
    /** Of that telling. @type {ReturnType<typeof voteIn>} */ this.vote = null;
    /** Its last beat, at which the cluster becomes the reader's. @type {Beat|undefined} */ this.last = undefined;
    this.heading = new Heading(ctx.i18n, () => this.tellAgain());
  }

  /** The author's own title, while it still is that of the experiment on screen. */
  get ownWords() {
    return this.isSame && this.shared.isReworded ? this.shared.title : '';
  }

  /** How many beats the telling on stage is past its vote, or undefined if it has none to come. */
  get beatsPastVote() {
    const {vote} = this;
    const {player} = this.ctx.playhead;
    const index = vote && player ? player.state.beats.indexOf(vote.beat) : -1;
    if (!vote || !player || index < 0) return undefined;
    vote.isPassed ||= player.index > index;
    return vote.isPassed ? undefined : player.index - index;
  }

  /** The question of a link that was shared after *Go on*, while the telling waits for it. @returns {Prediction|undefined} */
  get openPrediction() {
    return this.beatsPastVote === 0 ? this.vote?.prediction : undefined;
  }

  /** Whether the telling has come to the room's present, although it is played from the past. */
  get isAtEnd() {
    return Boolean(this.last) && this.ctx.playhead.player?.beat === this.last;
  }

  /** Where the link's story is, if it is being told. @returns {Position|undefined} */
  get position() {
    const {beats = [], index = 0, elapsedMs = 0} = this.ctx.playhead.localPlayer?.state ?? {};
    return this.last && beats.at(-1) === this.last ? {index, elapsedMs} : undefined;
  }

  /** Whether the picture leads up to a question, and so must not count towards its answer. */
  get isQuestionComing() {
    return Boolean(this.comingPose || this.ctx.playhead.arrangement?.length || this.beatsPastVote);
  }

  draw() {
    const {ctx, shared} = this;
    const {store, i18n, playhead, story} = ctx;
    if (playhead.activity.isWaiting) return; // an action is on its way into the log
    const [actions, pose] = [loggedActions(store), poseOnScreen(ctx)];
    // Of an action without marks, the signature has only the moment, at which the reader may have done something else.
    const isReplaced = store.actions.some(it => isPressedHere(it) && !it.marks.length);
    const isSame = !isReplaced && signatureOf(actions, pose) === this.signature;
    this.showAddress(isSame, isSame && store.branch === this.room.branch && actions.length === shared.actions.length);
    if (story) story.isPosed = isSame && Boolean(shared.pose || this.vote);
    const isAskedHere = [...actionsToTell(ctx, actions, pose), pose ?? undefined].some(it => isOnStage(ctx, it));
    const [authors, ours] = isAskedHere ? [this.ownWords, this.questionOf(actions, pose)] : ['', ''];
    this.heading.draw(authors || ours, Boolean(authors));
    const title = authors ? i18n.t('whatif.quoted', {title: authors}) : ours;
    if (title !== this.title) playhead.changed({transport: true}); // redraws the header, which shows the title
    this.title = title;
  }

  /** The experiment's question. It is cached, because wording it reads views far from the one on screen.
   * @param {LoggedAction[]} actions @param {LoggedAction|null} pose */
  questionOf(actions, pose) {
    const {i18n, lens, store} = this.ctx;
    const {id, origin} = store.actions.findLast(({left}) => !left) ?? {};
    const of = [signatureOf(actions, pose), id, Boolean(origin), i18n.lang(), lens.service].join();
    if (this.question.of === of && this.question.text) return this.question.text;
    const sentence = questionOf(this.ctx, actions, pose);
    this.question = {of, text: sentence ? i18n.t(sentence.key, sentence.params) : ''};
    return this.question.text;
  }

  /** @param {boolean} isSame @param {boolean} isUntouched */
  showAddress(isSame, isUntouched) {
    const {pathname, hash} = isSame ? this.link : this.room;
    if (isSame !== this.isSame) history.replaceState(null, '', `${pathname}${location.search}${hash}`);
    if (isUntouched !== this.isUntouched) keepRoomOfLink(this.link, isUntouched ? this.room.href : '');
    Object.assign(this, {isSame, isUntouched});
  }

  tellAgain() {
    const {ctx} = this;
    const pose = poseOnScreen(ctx);
    if (this.isSame && this.shared.pose && !pose) return location.reload(); // its marks were played, and must wait again
    const actions = loggedActions(ctx.store).filter(({seq}) => seq < (pose?.seq ?? Infinity));
    return this.tell(actions, pose).catch(error => ctx.actions.notice(ctx.actions.explain(error)));
  }

  /** @param {LoggedAction[]} actions @param {LoggedAction|null} pose @param {Position} [left] where a reload has left it */
  async tell(actions, pose, left) {
    const {ctx} = this;
    const {playhead, connection, showing, i18n} = ctx;
    const shown = tabOnScreen(ctx);
    const own = (this.telling = {});
    this.comingPose = pose;
    if (playhead.arrangement) await connection.send({type: 'arrange', marks: null});
    else if (ctx.store.transport.playing) await playhead.transport('pause');
    const telling = await cutTellingOfBoth(ctx, actions, {
      next: pose ?? undefined,
      looksAhead: !pose,
      passesRests: true,
    });
    const beats = [...telling.keys()];
    const last = (this.last = beats[beats.length - 1]);
    this.vote = pose ? null : voteIn(ctx, beats, actions.at(-1));
    if (this.vote) this.vote.beat.waits = true;
    if (last && !pose) await holdRoom(ctx, last, Math.max(...beats.map(endOf)));
    const position = left && beats[left.index] ? left : {index: 0};
    await turnTo(ctx, telling.get(beats[position.index]) ?? shown);
    if (last && !pose) last.waits = true; // the answer stays until the reader acts
    const onEnd = () => void (isSameTab(showing, telling.get(last)) && turnTo(ctx, shown));
    const onFinish = () => void (pose || ctx.actions.notice(i18n.t('hands.link.yours')));
    if (last) playTelling(ctx, telling, {onEnd, ...position}, onFinish);
    else playhead.follow();
    this.afterwards(own, actions, pose).catch(error => ctx.actions.notice(ctx.actions.explain(error)));
  }

  /** The room waits until the telling is over or left. @param {object} telling @param {LoggedAction[]} actions @param {LoggedAction|null} pose */
  async afterwards(telling, actions, pose) {
    const {ctx} = this;
    const {playhead, store, hands} = ctx;
    const {branch} = store;
    await new Promise(resolve => playhead.addView({draw: () => playhead.following && resolve(null)}));
    await playhead.activity.inTurn(() => {}); // the other ending begins with an Undo, whose marks a `play` would drop
    if (this.telling !== telling) return;
    const isOvertaken = playhead.arrangement?.length || store.branch !== branch;
    this.comingPose = null;
    if (isOvertaken || !pose) return void (playhead.arrangement || (await playhead.transport('play')));
    const arranging = hands?.arrange(pose.marks);
    const [service, picture] = pose.tab;
    if (!ctx.showing.names.includes(service)) await turnTo(ctx, {names: [service], picture});
    await arranging;
    const interrupted = originAt(actions, pose.time);
    if (pose.seq < store.head) await playhead.seek({seq: pose.seq}).then(() => playhead.stop(pose));
    else if (interrupted) playhead.roomPlayer?.reopen(interrupted, pose.time);
    ctx.actions.notice(ctx.i18n.t('hands.link.posed'));
  }
}

/** A link of release 1.2.0 has only actions. @param {OpenedLink} link @returns {Promise<Shared>} */
async function read({kind, packed, actions}) {
  if (kind === 'e') return unpackExperiment(packed);
  return {actions: JSON.parse(await unpackJournal(actions)), pose: null, title: '', isReworded: false};
}

/** @param {Ctx} ctx @param {OpenedLink} link @param {Shared} shared */
function addLinked(ctx, link, shared) {
  const linked = (ctx.linked = new Linked(ctx, link, shared));
  ctx.playhead.addView(linked);
  const keep = () => keepPosition(link, linked.position);
  addEventListener('pagehide', keep, {signal: ctx.signal});
  addEventListener('hashchange', () => location.reload(), {signal: ctx.signal}); // another link was pasted
  return linked;
}

/** A reload of an experiment that the reader has changed tells nothing again, but keeps the heading.
 * @param {Ctx} ctx @param {OpenedLink} link */
export async function keepHeading(ctx, link) {
  const [shared] = await Promise.all([read(link), loadQuestion(ctx, loggedActions(ctx.store)), tryStyles('what-if')]);
  const linked = addLinked(ctx, link, shared);
  linked.comingPose = null;
  linked.room.branch = ''; // no branch is as the link has made it
}

/** @param {Ctx} ctx @param {OpenedLink} link */
export async function tellLink(ctx, link) {
  const {store, i18n, showing, lenses} = ctx;
  const shown = tabOnScreen(ctx);
  try {
    const shared = await read(link);
    const isKept = (/** @type {LoggedAction} */ {seq, tab}) =>
      seq >= store.oldest && seq < store.head && lenses.made.has(tab[0]);
    const actions = shared.actions.filter(isKept);
    const names = new Set([...shown.names, ...actions.map(({tab}) => tab[0])]);
    await Promise.all([playerOf(ctx), loadQuestion(ctx, actions), tryStyles('what-if')]);
    await showing.fetch([...names]);
    await adoptActions(ctx, actions);
    keepLinkOfRoom(store.room.id, link);
    await addLinked(ctx, link, {...shared, actions}).tell(actions, shared.pose, takePosition(link));
    if (actions.length < shared.actions.length) ctx.actions.notice(i18n.t('hands.link.trimmed'));
  } catch {
    turnTo(ctx, shown);
    if (ctx.linked) ctx.linked.comingPose = null;
    ctx.actions.notice(i18n.t('hands.link.untold')); // a link can hold anything
  }
}

/** Advances the paused room to the end of a shared link's last story, and keeps that story's last sentence on screen.
 * @param {Ctx} ctx @param {Beat} last
 * @param {number} end when the stories end. If two protocols are shown in turn, the first may end after the second */
async function holdRoom({store, connection}, last, end) {
  const {head: after, branch, now, transport} = store;
  if (now > end && !transport.story) return; // it has run on since an earlier reading
  const story = {steps: [toWire(last, 1)], count: 1, seconds: 0, resumes: transport.story?.teller};
  await connection.send({type: 'tell', ...story, after, until: Math.max(now, end), branch});
}
