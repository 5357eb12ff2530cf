/**
 * One browser tab with a room's page, at the far end of a network. tabs.py runs it: each line that it sends is one frame, and is
 * answered by a line that says what the page has sent and what it shows.
 */

import {messages, say} from './lines.js';
import {Surroundings, openTab} from './surroundings.js';
import {mountParts, soon} from './parts.js';
import {Picture} from '../judge/picture.js';
import {StoryJudge} from '../judge/stories.js';
import {makeContext} from '../judge/theatre.js';
import {session} from '../../static/js/core/page.js';
import {readingTime} from '../../static/js/core/reading.js';
import {Turns} from '../../static/js/learn/lesson/turns.js';
import {playerOf} from '../../static/js/room/actions/common.js';
import {classPolicy} from '../../static/js/teach/class/story-policy.js';
import {sayWhatIsAwaited} from '../../static/js/room/around.js';
import '../../static/js/figure/story/room-player.js'; // its download is simulated

/** Errors that the page has not caught since the last frame. @type {string[]} */
const errors = [];
process.on('unhandledRejection', error => errors.push(String(error?.stack ?? error)));

class Page {
  /** @param {any} page its room, seat and remembered settings */
  static async load(page) {
    const around = new Surroundings(page.show);
    around.setHidden(page.isHidden);
    const ctx = await makeContext(page, 'en', around.clock);
    await ctx.i18n.more('race');
    return new Page(ctx, around, page);
  }

  constructor(ctx, around, {token, seat, story, isRound}) {
    Object.assign(this, {ctx, around, isRound, notices: [], awaits: '', verdicts: 0, isLoading: false});
    document.body.dataset.seat = seat;
    Object.assign(ctx.story, story, {led: Boolean(seat)}, isRound && {waits: true, hasMoves: true});
    if (seat) ctx.story.policy = classPolicy(ctx, seat);
    ctx.playhead.wantsPace = !seat;
    ctx.store.fetchJson = url => around.fetch(url);
    this.judge = new StoryJudge(ctx);
    Object.assign(this, mountParts(ctx, token, words => this.notices.push(words)));
    ctx.connection.changeWay = ctx.connection.raceLater = () => {}; // this network has no way but sockets
    ctx.connection.subscribe(() => ctx.playhead.changed({transport: true}));
    const send = ctx.connection.send.bind(ctx.connection);
    ctx.connection.send = ({careful: _, ...message}) => send(message); // this visitor agrees to every question
    ctx.connection.wanted = () => session('branch', 'room');
    ctx.store.subscribe(() => ctx.store.branch && session('branch', 'room', ctx.store.isPrivate ? ctx.store.branch : ''));
    ctx.layers.hasQuiet = !seat && !isRound;
    const more = ctx.i18n.more.bind(ctx.i18n);
    ctx.i18n.more = name => (name === 'stories' ? around.fetch('player').then(() => more(name)) : more(name));
    ctx.playhead.addView({draw: shown => shown.view && this.loadPlayer()});
    sayWhatIsAwaited(ctx, {keep: words => (this.awaits = words)});
    ctx.connection.openWhenSeen();
  }

  /** As in around.js, a download that has failed is tried again with the next picture. */
  loadPlayer() {
    if (this.isLoading) return;
    this.isLoading = true;
    playerOf(this.ctx).then(
      player => this.isRound && this.beginRound(player),
      () => (this.isLoading = false),
    );
  }

  beginRound(player) {
    const {actions, playhead} = this.ctx;
    const turns = (this.turns = new Turns(this.ctx, player, async () => void this.verdicts++));
    playhead.addView(turns);
    actions.add({id: 'round.move', enabled: () => true, run: (_, text) => turns.give([text], false)});
    actions.add({id: 'round.go', enabled: () => true, run: () => turns.goOn()});
  }

  /** @param {[string, any]} act an action with its target, or `press` with a button's label, or `pace`, or `start-over` */
  act([id, target]) {
    const {actions, story} = this.ctx;
    if (id === 'press') return this.invitations.buttons.find(({el}) => el.textContent === target)?.el.click();
    if (id === 'start-over') return this.ctx.connection.send({type: id});
    if (id !== 'pace') return actions.run(id, target);
    while (story.speed !== target) actions.run('story.speed');
  }

  async frame({heard = [], act, hidden = false, ms = 0}) {
    const {around} = this;
    around.setHidden(hidden);
    if (act) this.act(act); // on the picture that the visitor has seen
    await soon();
    for (const one of heard) {
      around.hear(...one);
      await soon();
    }
    around.clock.tick(ms);
    const seen = this.look();
    await soon();
    const sent = around.sent.splice(0);
    const sentActions = sent.flatMap(([, what, text]) => (what === 'message' && JSON.parse(text).action?.id) || []);
    return {...seen, sent, sent_actions: sentActions, notices: this.notices.splice(0), errors: errors.splice(0)};
  }

  look() {
    const {playhead, narrator, lens, connection} = this.ctx;
    const {shown, player, roomPlayer} = playhead;
    const narration = narrator.speechOf(lens.service).kind === 'beat' ? narrator.narrationOf(lens.service) : undefined;
    const caption = this.caption.words.textContent;
    const isDrawn = Boolean(shown.view) && document.visibilityState === 'visible';
    const enabled = this.invitations.buttons.filter(({el}) => el.getAttribute('aria-disabled') === 'false');
    return {
      is_drawn: isDrawn,
      is_online: connection.state === 'open',
      has_player: Boolean(roomPlayer),
      branch: shown.branch,
      time: shown.time,
      seq: shown.seq,
      is_live: shown.live,
      is_playing: shown.playing,
      caption,
      reading_seconds: readingTime(caption) / 1000,
      beat: narration && caption ? `${narration.key} at ${narration.from}` : '',
      is_at_stop: Boolean(player?.beat?.stops?.includes(narration)),
      index: player?.index ?? 0,
      count: player?.count ?? 0,
      leads: player === roomPlayer && Boolean(player?.hasOwnStory),
      position: player?.time ?? 0,
      awaits: this.awaits,
      verdicts: this.verdicts,
      marks: playhead.arrangement?.flatMap(mark => mark.commands) ?? [],
      may_undo: Boolean(this.ctx.hands) && this.ctx.actions.enabled('hands.undo') === true,
      buttons: enabled.map(({el}) => el.textContent),
      untrue: isDrawn && narration && caption && !shown.loading ? this.untrue(narration) : [],
    };
  }

  /** What the sentence claims falsely of the picture. A page can come into the middle of a beat, or go back to one. */
  untrue(narration) {
    const {store, lens, playhead} = this.ctx;
    const {seq, time} = playhead.shown;
    if (time < narration.from) return [`${narration.key}: its time has not come`];
    const first = store.history.locate(narration.from);
    const began = store.future || first.exact ? store.viewAt(store.seqAt(narration.from, false)) : null;
    const last = Math.min(store.head, began?.seq ?? 0);
    const oldest = Math.max(1, last - RECENT_EVENTS);
    const hasPast = store.history.range(oldest, last).length > last - oldest; // a fork's first events come with no batch
    if (!began || !hasPast || !store.viewAt(seq)) return [];
    this.judge.standing = {beat: narration, began: new Picture(began, lens)};
    return this.judge.errorsIn(seq, narration);
  }
}

/** A claim may be about a message that was sent this many events before its beat. A page that has just loaded lacks these. */
const RECENT_EVENTS = 60;

/** @type {Page} */ let page;
let storage;
for (const frame of messages()) {
  if (frame.ask) {
    say([...storage]);
    continue;
  }
  if (frame.load?.storage) storage = openTab(frame.load.storage);
  else if (frame.load) for (const listener of page.around.onLeaving) listener();
  if (frame.load) page = await Page.load(frame.load);
  say(await page.frame(frame));
}
