/**
 * A visitor's page without a browser: its connection, store, playhead, actions and the buttons under the picture, on a clock of
 * its own. visitors.py runs the room: each line that it sends is one frame, and is answered by a line that says what the page
 * sends and what it shows.
 */

import {messages, say} from './lines.js';
import {Clock, makeContext} from '../judge/theatre.js';
import {Camera} from '../judge/films/camera.js';
import {OrderJudge} from '../judge/order.js';
import {StoryJudge} from '../judge/stories.js';
import {air, reduceMotion} from './air.js';
import {controls, look} from './controls.js';
import {frames} from './overlaps.js';
import {mountParts, soon} from './parts.js';
import {openTab} from './surroundings.js';
import * as tryIt from './try-it.js';
import {sends} from '../../static/js/core/events.js';
import {command, experiment, playerOf} from '../../static/js/room/actions/common.js';
import {askedAfter} from '../../static/js/room/actions/invitations.js';
import '../../static/js/figure/story/room-player.js'; // or it would take some frames to load
import '../../static/js/figure/story/why.js';
import '../../static/js/room/actions/compare.js';
import '../../static/js/room/hands/back.js';
import {BoardFigure} from '../../static/js/figure/board/board.js';
import {Following} from '../../static/js/figure/board/following.js';
import {Messages} from '../../static/js/figure/stage/messages.js';
import {flyingMessages} from '../../static/js/figure/stage/model.js';
import {relevantOf} from '../../static/js/figure/stage/relevant.js';
import {restsBeforeRetry} from '../../static/js/figure/story/motion.js';
import {loggedActions} from '../../static/js/room/actions/action-log.js';
import '../../static/js/room/hands/endings.js'; // or it would load between two pictures
import {otherEndingOf} from '../../static/js/room/hands/other-ending.js';
import {loadQuestion, questionOf} from '../../static/js/figure/story/question.js';
import {predictionFor} from '../../static/js/figure/story/prediction.js';
import {sceneOf} from '../../static/js/figure/ring/position.js';
import {shotOf as ringShotOf} from '../../static/js/figure/ring/shot.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {Scene} from '../../static/js/lenses/shared/scene.js';
import {thingsOf} from '../../static/js/lenses/shared/stories/things.js';
import {Race} from '../../static/js/room/views/race.js';
import {TreeCamera} from '../judge/films/tree-camera.js';
import {journeyOf} from '../../static/js/room/zookeeper/journey.js';

/** What the page has sent since the last frame. @type {string[]} */
const sent = [];

/** The history that the page waits for, by its address. @type {Map<string, (chunk: any) => void>} */
const wanted = new Map();

/** @param {string} url */
const fetchJson = async url => (url.includes('/history?') ? new Promise(resolve => wanted.set(url, resolve)) : []);

class Socket {
  static OPEN = 1;
  readyState = 1;
  close() {}
  /** @param {string} text */
  send(text) {
    sent.push(text);
  }
}

document.addEventListener = globalThis.addEventListener = () => {};
globalThis.history = /** @type {any} */ ({replaceState() {}});
globalThis.WebSocket = /** @type {any} */ (Socket);

class Visitor {
  /** @param {any} room what it runs, and its configuration @param {string} show */
  static async enter(room, show) {
    openTab();
    globalThis.location = /** @type {any} */ ({search: `?show=${show}`, href: `http://room/?show=${show}`});
    wanted.clear();
    const clock = new Clock();
    performance.now = clock.wall;
    const ctx = await makeContext({...room, show}, room.lang ?? 'en', clock);
    Object.assign(ctx.story, room.story);
    const visitor = new Visitor(ctx, clock, room.token);
    await Promise.all([playerOf(ctx), ctx.i18n.more('race', 'hands')]);
    return visitor;
  }

  constructor(ctx, clock, token) {
    this.ctx = ctx;
    this.clock = clock;
    ctx.store.fetchJson = fetchJson;
    this.judge = new StoryJudge(ctx);
    this.following = new Following();
    /** Sentences on the stage that say why something can't be done, and the like. @type {string[]} */ this.notices = [];
    Object.assign(this, mountParts(ctx, token, words => this.notices.push(words)));
    if (ctx.connection.watchdog) ctx.connection.watchdog.start = () => {}; // its timer would run on the real clock
    ctx.connection.open();
    this.socket = ctx.connection.socket;
    this.socket.onopen();
  }

  /** @param {string[]} commands which have one story together */
  give(commands) {
    const given = commands.length > 1 ? experiment(this.ctx, commands, {isArranged: true}) : command(this.ctx, commands[0]);
    given.catch(error => this.notices.push(this.ctx.actions.explain(error)));
  }

  /** @param {{heard: string[], aim?: string, press?: string, control?: [string, any], turn?: string, ms: number}} frame `control`: an action
   * with its target; `turn`: the protocol to look at; `aim`: the button on which the mouse comes to rest */
  async draw({heard, aim, press, control, turn, commands, stuck, ms, chunks = []}) {
    for (const [url, chunk] of chunks) {
      wanted.get(url)?.(chunk);
      wanted.delete(url);
    }
    if (stuck) this.judge.stuck = stuck;
    for (const data of heard) this.socket.onmessage({data});
    await soon();
    if (turn) this.ctx.showing.choose(...turn.split(' '));
    if (control) this.ctx.actions.run(...control);
    if (commands) this.give(commands);
    if (aim) this.invitations.aim(this.invitations.buttons.find(({el}) => el.textContent === aim));
    if (press) this.invitations.buttons.find(({el}) => el.textContent === press).el.click();
    await soon();
    if (ms !== null) this.clock.tick(ms);
    this.order?.look();
    const {narrator, lens, playhead} = this.ctx;
    const {player, roomPlayer: {plan, openAction}} = playhead;
    const beat = narrator.narrationOf(lens.service);
    const {conclusion = [], result: last, end = 0} = plan?.stories[lens.service] ?? {};
    const isResult = last && beat && (beat.from > last.from || (beat.key === last.key && beat.from === last.from)) && playhead.shown.time >= Math.min(end, last.to);
    await soon();
    const untrue = this.judge.look();
    this.camera?.look(untrue);
    return {
      sent: sent.splice(0),
      wanted: [...wanted.keys()],
      time: playhead.shown.time,
      caption: this.caption.words.textContent,
      beat: beat?.key ?? '',
      step: player?.count ? [player.index + 1, player.count] : null,
      is_over: Boolean(plan && player?.isLast && player.hasMoved),
      conclusion: isResult ? conclusion : [],
      action: plan && openAction?.origin.actions[0],
      end,
      rests: Boolean(player?.beat && restsBeforeRetry(player.beat) && player.state.name === 'waiting' && player.pace() !== 'wait'),
      waits: player?.state.name === 'waiting',
      state: playhead.activity.name,
      looks_back: !playhead.shown.live,
      untrue,
      names: Object.fromEntries(this.invitations.buttons.map(({id, el}) => [el.textContent, id.split('.').at(-1)])),
      suggested: this.invitations.buttons.find(({el}) => el.classList.contains('suggested'))?.el.textContent ?? '',
      shown: this.ctx.playhead.shown.seq,
      notices: this.notices.splice(0),
      buttons: Object.fromEntries(
        this.invitations.buttons.map(({el}) => [el.textContent, el.getAttribute('title') || el.getAttribute('aria-disabled')]),
      ),
    };
  }
}

/** What the board says under each replica's copy. */
function copies({lens, playhead: {shown}, i18n, store}) {
  const {rows} = lens.board(new Moment(shown.view, lens, shown.time, i18n, store), null);
  return Object.fromEntries(rows.map(({id, cells}) => [id, cells.holds.sub]));
}

/** The board and what it follows, for whoever asks after each picture. */
function figure(ctx) {
  const {shown} = ctx.playhead;
  const ofStage = Object.create(ctx, {shot: {value: shotOf(ctx, shown)}});
  const reader = {ctx: ofStage, following: visitor.following, followed: () => ofStage.shot};
  const {board, operation} = BoardFigure.prototype.read.call(reader, shown) ?? {};
  return {board, operation};
}

/** What the quiet ring shows. */
const shot = ctx => ringShotOf(sceneOf(ctx, ctx.playhead.shown.view, ctx.playhead.shown.time));

/** The journey of the latest *Create a znode*. */
const journey = ({store}) =>
  journeyOf(store, store.range(1, store.head).findLast(e => sends(e, 'Call') && e.body[2].operation.path === '/hello-').seq);

/** The row of a race's table for the first request after an event. */
const cost = (ctx, {after}) => new Race(null, ctx, () => after).figures(ctx.lens.service, ctx.playhead.shown);

/** What the table of a race says of who is blocked. */
const blocked = ctx => cost(ctx, {after: askedAfter(ctx)}).at(-1);

/** The keys of the beats on all stages. */
const beats = ({showing, narrator}) => showing.names.map(name => narrator.narrationOf(name)?.key);

/** Asks why a node has its crown, its last entry or its lock. */
function why(ctx, {kind, node}) {
  const thing = thingsOf(new Scene(ctx.playhead.shown.view, ctx.lens), node).find(one => one.kind === kind);
  ctx.actions.get('story.why').run(ctx, thing);
  return true;
}

/** The messages that a stage offers once time is stopped, without heartbeats. */
function touchable(ctx) {
  const {shown} = ctx.playhead;
  const figures = flyingMessages(ctx, shown.view).map(m => ({m, glyph: Messages.prototype.lookOf.call({ctx}, m), dead: false}));
  const ofStage = Object.create(ctx, {shot: {value: {...shotOf(ctx, shown), isArranging: true}}});
  return relevantOf(figures, ofStage, shown.time, () => false).filter(({glyph}) => !glyph.small).map(({m}) => m);
}

const timers = ({hands, playhead}) => Object.keys(playhead.shown.view.nodes).filter(id => hands.timerOf(id));
const isAtRest = ({playhead: {player}}) => player.hasMoved;
const tab = ({showing}) => showing.names;
/** Offers *Start over*, as a room's own page does. */
const asQuietRoom = ({layers}) => Boolean(Object.assign(layers, {hasQuiet: true, restore() {}}));
const mode = ({hands}) => hands.mode;
const prediction = ctx => predictionFor(ctx, ctx.playhead.roomPlayer.plan.origin)?.truth ?? '';

/** The words of the button for the other ending, or ''. */
function otherEnding(ctx) {
  const {key, params} = otherEndingOf(ctx) ?? {};
  return key ? ctx.i18n.t(key, params) : '';
}

/** The title of the experiment. */
async function title(ctx) {
  const actions = loggedActions(ctx.store);
  await loadQuestion(ctx, actions);
  const {key, params} = questionOf(ctx, actions);
  return ctx.i18n.t(key, params);
}

/** What has been told at the wrong moment since this was first asked. */
const misplaced = ctx => [...(visitor.order ??= new OrderJudge(ctx)).wrong];

const startFilming = (ctx, {options}) => Boolean((visitor.camera = new (options.isTree ? TreeCamera : Camera)(ctx, visitor.caption, options)));
const films = () => visitor.camera.take();
const blindChecks = async () => (await import('../judge/films/bugs.js')).blindChecks(visitor.camera.films[0]);
const filmLesson = async (_ctx, asked) => (await import('../judge/films/lesson.js')).filmLesson(asked);

/** @type {Visitor} */ let visitor;
/** What is asked of the page besides a picture. */
const ANSWERS = {air, reduceMotion, frames, startFilming, films, blindChecks, filmLesson, shot, ...tryIt, beats, why, controls, look, copies, cost, blocked, figure, journey, misplaced, touchable, timers, mode, isAtRest, tab, asQuietRoom, prediction, otherEnding, title};
for (const frame of messages()) {
  if (frame.enter) visitor = await Visitor.enter(frame.enter, frame.show);
  const answer = (await ANSWERS[frame.ask]?.(visitor?.ctx, frame)) ?? (await visitor.draw({heard: [], ms: 0, ...frame}));
  say(answer);
}
