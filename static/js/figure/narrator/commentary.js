/**
 * Chooses what the announcer is told of a run: what one's own command came to (result), the turns of the story (story), and
 * other events, as many as speech can follow (event). What an undisturbed cluster does is no turn, so an idle room is silent.
 */

import {commandOf, FAULTS} from '../../core/events.js';
import {isBefore} from '../../core/laws.js';
import {readingTime} from '../../core/reading.js';
import {isOf} from '../../core/steps.js';
import {serviceName} from '../../core/words.js';
import {reasonsToTell, weightiestEvent} from '../stage/weight.js';
import {partsOf} from '../stage/wording.js';
import {textOf} from './speech.js';

/** @import {Level} from '../../core/announcer.js' */
/** @import {Ctx, Event as TraceEvent, Shown, View} from '../../types.js' */

/** Whether another part reports a command's result: the shell, the explorer or a notice.
 * @param {ReturnType<typeof commandOf>} command */
const isReportedElsewhere = ({verb, order = ''}) =>
  ['join', 'link'].includes(verb) || ['zk', 'zk-pasted', 'zk-typed', 'ask'].includes(order);
/** A picture that is more events than this ahead of the previous one has jumped, and they are no news. */
const MOST_EVENTS = 500;
/** Of the turns that wait to be spoken, only this many of the latest are. */
const MOST_TURNS = 3;
/** Speech takes this share of the time that a reader needs who also watches the picture. */
const SPEECH_SHARE = 0.7;

/** @param {View} view */
const hasFaults = ({nodes, network}) =>
  network.cut.length > 0 || Object.values(nodes).some(node => node.status !== 'up');

export class Commentary {
  /** @param {Ctx} ctx @param {(words: string, level: Level) => unknown} say */
  constructor(ctx, say) {
    this.ctx = ctx;
    this.say = say;
    /** The branch and the event of the previous picture, and whether that was live. */
    this.branch = '';
    this.seen = 0;
    this.wasLive = false;
    /** Branches whose past is no news. @type {Set<string>} */ this.known = new Set();
    /** Whether anything has been done to the cluster. Until then, an election is routine. */
    this.isDisturbed = false;
    /** The events of one's own commands that the picture has not reached yet. @type {Set<TraceEvent>} */
    this.own = new Set();
    /** @type {string[]} */ this.turns = [];
    /** The weightiest other event since the previous sentence. @type {TraceEvent|null} */ this.next = null;
    /** In wall ms: when the previous turn, and the previous sentence of any kind, will have been spoken. */
    this.turnUntil = this.busyUntil = 0;
    /** By service, the beat that was announced last. @type {Map<string, string>} */
    this.beats = new Map();
    /** Whether the next beat of one's own story stands for the request or the other ending that began it. */
    this.awaitsOpening = false;
    this.isMuted = false;
  }

  /** In a lesson, also in a class's, and in an embedded run, a card tells the story. */
  get cardSpeaks() {
    return !this.ctx.story || this.ctx.direction?.since !== undefined;
  }

  /** @param {Shown} shown */
  draw(shown) {
    const {pending, activity} = this.ctx.playhead;
    if (!shown.view || pending.length || activity.isWaiting) return; // the server's answer will say which events are one's own
    this.isDisturbed ||= hasFaults(shown.view);
    const isTold = this.tellBeats();
    const isSentence = (/** @type {TraceEvent} */ {kind, seq, service}) =>
      !this.ctx.story?.events && (kind === 'say' || seq === this.ctx.narrator?.narrationOf(service)?.event);
    const isNews = (/** @type {TraceEvent} */ event) => this.isOnStage(event) && !(isTold && isSentence(event));
    const others = this.news(shown).filter(event => !this.own.delete(event) && isNews(event));
    const turns = this.cardSpeaks ? [] : others.filter(event => !isTold && this.isTurn(event));
    this.turns = [...new Set([...this.turns, ...turns.map(event => this.sentence(event))])].slice(-MOST_TURNS);
    const rest = [...(this.next ? [this.next] : []), ...others.filter(event => !turns.includes(event))];
    this.next = shown.playing || !this.ctx.story ? weightiestEvent(rest, this.ctx.lenses, 1).event : null;
    this.speak(shown.playing);
  }

  /** The events since the previous picture, unless somebody has gone to another moment. @param {Shown} shown */
  news({seq, live, playing}) {
    const {store, story} = this.ctx;
    const goesOn = live === this.wasLive && (live || playing || !story);
    const from = this.branch !== store.branch ? this.enter(seq) : goesOn ? this.seen : seq;
    this.seen = seq;
    this.wasLive = live;
    if (seq < from || !goesOn) Object.assign(this, {turns: [], next: null});
    return seq > from && seq - from <= MOST_EVENTS ? store.range(from + 1, seq) : [];
  }

  /** A new branch begins with what somebody has just done. @param {number} seq @returns {number} its last old event */
  enter(seq) {
    const {branch, branches} = this.ctx.store;
    if (!this.branch) for (const {id} of branches) this.known.add(id);
    const born = this.known.has(branch) ? undefined : branches.find(({id}) => id === branch);
    this.known.add(branch);
    Object.assign(this, {branch, turns: [], next: null});
    return born?.forkSeq ?? seq;
  }

  /** @param {TraceEvent} event */
  isOnStage(event) {
    const {playhead, lenses} = this.ctx;
    if (event.kind === 'say' && (this.cardSpeaks || this.ctx.narrator?.script)) return false;
    const hidesLaw = () => lenses.onStage(lenses.of(event.service)).hidesLaws || isBefore(playhead, event.seq);
    return isOf(event, playhead.services) && !(event.kind === 'violation' && hidesLaw());
  }

  /** @param {TraceEvent} event */
  isTurn(event) {
    if (FAULTS.has(event.kind) || event.kind === 'violation' || event.kind === 'say') return true;
    const {landmarks = {}} = this.ctx.store.services[event.service] ?? {};
    const isNews = this.isDisturbed || this.ctx.story?.led;
    return Boolean(isNews) && event.why.some(([rule]) => landmarks[rule] === 'election');
  }

  /** @param {boolean} playing a picture that stands still is not drawn again, so nothing can wait */
  speak(playing) {
    const now = this.ctx.playhead.wall();
    if (this.turns.length && (now >= this.turnUntil || !playing)) {
      this.tell(this.turns.splice(0).join(' '), 'story');
      this.turnUntil = this.busyUntil;
    } else if (this.next && now >= this.busyUntil) this.tell(this.sentence(this.next), 'event');
  }

  /** @param {string} words @param {Level} level */
  tell(words, level) {
    if (!this.isMuted) this.say(words, level);
    this.next = null;
    this.busyUntil = this.ctx.playhead.wall() + SPEECH_SHARE * readingTime(words);
  }

  /** Each beat is heard once. The last of one's own action is its result. @returns {boolean} whether a story is being told */
  tellBeats() {
    const {narrator, showing, story, playhead} = this.ctx;
    for (const service of showing.names) {
      const speech = narrator?.speechOf(service);
      if (!speech?.beat || speech.beat === this.beats.get(service)) continue;
      this.beats.set(service, speech.beat);
      const isOwn = Boolean(playhead.roomPlayer?.plan?.stories[service]?.conclusion.length);
      const isRoutine = !isOwn && Boolean(narrator?.narrationOf(service)?.client);
      const isNews = !story?.background || (this.isDisturbed && !isRoutine);
      const level =
        isOwn && (playhead.roomPlayer?.hasResult(service) || this.awaitsOpening)
          ? 'result'
          : isNews
            ? 'story'
            : 'event';
      if (isOwn) this.awaitsOpening = false;
      if (isOwn || !this.cardSpeaks) this.tell(this.named(service, textOf(speech.parts)), level);
    }
    return Boolean(playhead.roomPlayer && (playhead.directed || this.ctx.store.transport.story?.holds));
  }

  /** Says what one's own command did. @param {number} last its last event
   * @param {boolean} [hasStory] whether a story follows, whose first beat says what was requested
   * @param {boolean} [isTimed] whether it is a fault that the story tells in its turn, after the request */
  tellCommand(last, hasStory = false, isTimed = false) {
    const recent = this.ctx.store.range(Math.max(1, last - MOST_EVENTS), last);
    const [command, ...all] = recent.slice(recent.findLastIndex(event => event.kind === 'command'));
    if (command?.kind !== 'command' || isReportedElsewhere(commandOf(command))) return;
    const effects = all.filter(event => this.isOnStage(event));
    const faults = effects.filter(({kind}) => FAULTS.has(kind)); // a machine's fault is an event of each of its services
    const event = faults[0] ?? effects.find(({why}) => why.length) ?? effects[0];
    this.isDisturbed = true;
    for (const told of event ? [event, ...faults] : []) this.own.add(told);
    this.awaitsOpening =
      hasStory && (isTimed || event?.kind === 'request' || Boolean(this.ctx.hands?.repeatedQuestion));
    if (!this.awaitsOpening) this.tell(this.sentence(event ?? command), 'result');
  }

  /** Says where a step or a jump has led. The room's step ends with the messages that its event sends. */
  tellPosition() {
    const {store, playhead, i18n} = this.ctx;
    const {live, event} = playhead.meant;
    const isCause = (/** @type {TraceEvent} */ e) => (e.why.length > 0 || e.kind !== 'send') && this.isOnStage(e);
    const told = live ? store.range(Math.max(1, store.head - MOST_EVENTS), store.head).findLast(isCause) : event;
    if (told && live && told.seq > this.seen) this.own.add(told);
    this.tell(told ? this.sentence(told) : i18n.t('story.said.beginning'), 'result');
  }

  /** @param {TraceEvent} event */
  sentence(event) {
    const {ctx} = this;
    const text = textOf(partsOf(ctx, event, reasonsToTell(event, ctx.lenses).reasons));
    return FAULTS.has(event.kind) ? text : this.named(event.service, text);
  }

  /** Side by side, a sentence begins with its protocol. @param {string} service @param {string} text */
  named(service, text) {
    const {showing} = this.ctx;
    return showing.pair && showing.names.includes(service) ? `${serviceName(this.ctx, service)}: ${text}` : text;
  }
}
