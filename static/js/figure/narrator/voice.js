/**
 * Chooses the words under one stage. It takes the first of these that has any:
 *
 * 1. The question that the marks ask, or the beat of a story (figure/story), unless the viewer wants the caption event by event.
 * 2. An aside about a fault or a repair that came from elsewhere (asides.js), and the welcome, for somebody who meets a
 *    protocol for the first time.
 * 3. An event (events.js): what a scenario says itself, and broken laws. For somebody who steps, or wants it so, any event.
 * 4. The situation, as the protocol's lens sees it (situations.js).
 * 5. What the protocol is for, if nothing has been said yet.
 */

import {isClaim} from '../../core/claims.js';
import {lawsOnStage} from '../../core/laws.js';
import {serversOf} from '../../core/leaders.js';
import {serviceName} from '../../core/words.js';
import {situationOf} from '../../lenses/shared/scene.js';
import {WORTH_TELLING, weightOf} from '../stage/weight.js';
import {partsOfNarration} from '../stage/wording.js';
import {Asides} from './asides.js';
import {EventTeller} from './events.js';
import {Floor} from './floor.js';
import {SituationTeller} from './situations.js';

/** @typedef {import('../../types.js').Shown} Shown */

/** @typedef {import('../../types.js').Ctx} Ctx */

/** The title of a room that a visitor has opened with a bug. It names the bug and its law, and a phone shows no title.
 * @param {Ctx} ctx */
function bugTitle({store, lens, layers, i18n}) {
  const {config, title} = store.room ?? {};
  const isNamed = config?.mutants?.[lens.service] && !config.scenario && !layers?.isLed;
  return (isNamed && title?.[i18n.lang()]) || '';
}

export class Voice {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./narrator.js').Narrator} narrator
   * @param {boolean} hasTurned whether another protocol was on stage before */
  constructor(ctx, narrator, hasTurned) {
    this.ctx = ctx;
    this.narrator = narrator;
    this.floor = new Floor();
    this.asides = new Asides(ctx, this.floor, hasTurned);
    this.events = new EventTeller(ctx, this.floor);
    this.situations = new SituationTeller(ctx, this.floor);
    /** The branch of the previous picture. */
    this.branch = '';
    /** Whether somebody has gone from event to event since time stopped. */
    this.stepped = false;
    /** In wall ms: when the welcome will have been read; 0 before there was one. */
    this.welcomeUntil = 0;
  }

  /** @param {Shown} shown @param {import('../../core/playhead.js').Changed} changed */
  tick(shown, changed) {
    const {playhead, story, lens} = this.ctx;
    const {floor, events} = this,
      {isScripted} = this.narrator;
    this.notice(shown, changed);
    const wantsEvents = this.stepped || Boolean(story?.events);
    if (!story?.events && (this.readMarks(shown) || this.tellStory(shown))) return;
    if (playhead.activity.isWaiting) return; // no other sentence flashes up before the room has answered
    if (floor.speech.kind === 'beat') floor.topic = '';
    if (this.asides.tell(shown, !changed.hand && !isScripted && !story?.led) || this.welcome(shown)) return;
    const byEvent = wantsEvents || !lens.situation || isScripted;
    if (events.tell(shown, byEvent, isScripted)) return;
    const asksSituation = !byEvent || (!shown.playing && !isScripted); // time may have leapt to where it stands still
    if (!(asksSituation && lens.situation && this.situations.tell(shown)) && !floor.topic) this.introduce();
  }

  /** @param {Shown} shown @returns {boolean} whether their question has the floor */
  readMarks({view}) {
    const parts = view && this.narrator.readMarks?.(view);
    if (!parts) return false;
    this.floor.say({kind: 'beat', parts, source: ''});
    this.floor.topic = '';
    return true;
  }

  /** Nothing is said while a story is being planned, so that no sentence flashes up.
   * @param {import('../../core/playhead.js').Shown} shown @returns {boolean} whether a story has the floor */
  tellStory({view, seq, loading}) {
    const {ctx, floor, narrator} = this;
    const {following, roomPlayer, activity} = ctx.playhead;
    const narration = narrator.narrationOf(ctx.lens.service);
    const parts = narration && view && !loading && partsOfNarration(ctx, narration, view);
    const isHeld = ctx.store.transport.story?.holds && (narration || !roomPlayer?.beat) && !narrator.lacksPlayer;
    if (following && activity.isWaiting) return true;
    if (!parts && !(following && isHeld)) return false;
    floor.say({kind: 'beat', parts: parts || [], source: ''});
    floor.topic = narration && parts ? `${narration.from} ${narration.key} ${narration.event}` : '';
    floor.begin(ctx.playhead.wall(), 0);
    this.events.seen = this.events.narrated = seq;
    return true;
  }

  /** Takes note of what the viewer has done since the previous picture.
   * @param {Shown} shown @param {import('../../core/playhead.js').Changed} changed */
  notice({event, live, playing, seq}, changed) {
    const {store, lenses, playhead} = this.ctx;
    if (changed.lang || changed.all) this.floor.topic = '';
    if (changed.hand) {
      this.floor.until = 0; // what somebody has done is told at once
      this.welcomeUntil = Math.min(this.welcomeUntil, 1);
    }
    // On another branch nothing has just happened, unless the branch begins with a command.
    const isElsewhere =
      this.branch !== store.branch && !(this.branch && event && weightOf(event, lenses) >= WORTH_TELLING);
    this.branch = store.branch;
    if (isElsewhere || changed.scrubbed) this.stepped = false; // somebody who looks for a moment wants its situation
    const {seen} = this.events;
    const hasHappened = !isElsewhere && seen > 0 && seq !== seen && live && !playhead.arriving;
    this.stepped = !playing && (this.stepped || playhead.pin !== null || hasHappened);
  }

  /** Says what is to be seen here. While time goes on, nothing else is said until that has been read, and
   * in the quiet view until something happens.
   * @param {Shown} shown @returns {boolean} whether the welcome has the floor */
  welcome({view, playing, live}) {
    const {i18n, story, lens, playhead, layers} = this.ctx;
    if (isClaim(this.ctx.store)) return false; // its run would pass untold meanwhile
    const key = `welcome.${lens.service}`,
      now = playhead.wall();
    const mayBegin = !this.welcomeUntil && story && !story.led && !story.known.has(key) && !this.narrator.isScripted;
    const isCalm =
      view && layers?.isQuiet && !story?.led && !this.narrator.isScripted && !situationOf(view, lens)?.weight;
    const bug = bugTitle(this.ctx);
    if (!playing || !live || !view || !(bug || i18n.has(key)) || !(mayBegin || isCalm || now < this.welcomeUntil))
      return false;
    const servers = serversOf(view, lens).map(id => view.nodes[id]);
    if (servers.length < 2 || servers.some(node => node.status !== 'up') || view.network.cut.length) return false;
    if (Object.values(lawsOnStage(this.ctx, view)).some(Boolean)) return false; // it promises what is already broken
    const parts = bug ? [{text: bug}] : i18n.parts(key, {count: servers.length});
    this.floor.say({kind: 'welcome', parts, source: this.name});
    this.floor.topic = '';
    if (mayBegin) {
      this.floor.begin(now, 0);
      this.welcomeUntil = this.floor.keepUntilRead();
      story.meet(key);
    }
    return true;
  }

  /** Whether the words would give way at an event. @param {import('../../types.js').Event} event
   * @param {import('../../types.js').View} view after it */
  isEndedBy(event, view) {
    const {situations, floor} = this;
    if (floor.speech.kind === 'event') return event.kind === 'say';
    return floor.speech.kind === 'situation' && !situations.allIn(view).some(one => situations.hasFloor(one));
  }

  introduce() {
    const {i18n, lens} = this.ctx;
    const key = `protocol.${i18n.wordsOf(lens.service)}.text`;
    const text = i18n.has(key) ? i18n.t(key) : '';
    this.floor.say({kind: 'introduction', parts: [{text}], source: text && this.name});
  }

  get name() {
    return serviceName(this.ctx, this.ctx.lens.service);
  }
}
