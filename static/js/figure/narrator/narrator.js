/**
 * The narrator of a page finds the words under each stage: a story's sentence (figure/story), or else a remark (remarks.js).
 * Lessons and a class's lecture draw their own sentences instead. The playhead ticks it first. It does not move the picture,
 * but a story that begins by itself waits for a remark (`hasNewRemark`), and so does a viewer's picture (figure/story/rests.js).
 */

import {isChangedClaim} from '../../core/claims.js';
import {partsOfNarration} from '../stage/wording.js';
import {RemarkPlayer} from './remark-player.js';
import {SILENCE} from './speech.js';

/** @import {Changed, Ctx, Shown} from '../../types.js' */
/** @import {Speech} from './speech.js' */
/** What is said under one stage. @typedef {{speech: Speech, branch?: string, remarks: RemarkPlayer}} Stage */

/** A story has the caption, but no words for this picture. @type {Speech} */
const WORDLESS = {kind: 'beat', parts: [], source: ''};

export class Narrator {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** By service. @type {Map<string, Stage>} */ this.stages = new Map();
    /** The picture that they are for. */
    this.picture = '';
    /** Makes the trail under a caption. @type {((root: HTMLElement, ctx: Ctx) => {draw: () => boolean})|null} */
    this.trail = null;
    /** Words the marks that stand, if there are any.
     * @type {((view: import('../../types.js').View) => import('../../core/i18n.js').Part[]|null)|null} */
    this.readMarks = null;
    /** Whether the room's player could not be fetched, so that no story's sentences will come. */
    this.lacksPlayer = false;
    /** In a class whose room has a scenario. @type {import('./script.js').Script|null} */ this.script = null;
    ctx.playhead.narrator = this;
  }

  /** @param {Shown} shown @param {Changed} changed @returns {boolean} whether any words have changed */
  tick(shown, changed) {
    const {ctx, stages} = this;
    const {names = [ctx.lens.service], picture = ''} = ctx.showing ?? {};
    const before = [...stages.keys()];
    for (const service of before) if (!names.includes(service) || picture !== this.picture) stages.delete(service);
    this.picture = picture;
    if (!shown.view) return false;
    let isNew = this.script?.tick(shown) ?? false;
    for (const service of names) {
      const hasTurned = before.length > 0 && !before.includes(service);
      const stage = stages.get(service) ?? {
        speech: SILENCE,
        remarks: new RemarkPlayer(contextOf(ctx, service), hasTurned),
      };
      stages.set(service, stage);
      stage.remarks.follow(shown, changed, this.isScripted);
      const speech = this.choose(stage);
      if (!ctx.playhead.activity.isWaiting) stage.branch = ctx.store.branch;
      if (JSON.stringify(speech) === JSON.stringify(stage.speech)) continue;
      stage.speech = speech;
      isNew = true;
    }
    return isNew;
  }

  /** Decides the caption. @param {Stage} stage @returns {Speech} */
  choose({speech, branch, remarks}) {
    const {playhead, story, store} = this.ctx;
    const {isWaiting} = playhead.activity;
    if (isWaiting && speech.parts.length) return speech;
    const last = branch === store.branch || speech.kind !== 'beat' ? speech : WORDLESS; // another branch's result is false here
    const told = story?.events ? undefined : (this.question(remarks, last) ?? this.sentence(remarks, last));
    if (!told && isWaiting) return SILENCE;
    if (!told && story?.policy?.mayRemark() !== false) return remarks.speak();
    remarks.giveWay();
    return told ?? SILENCE;
  }

  /** What the marks ask. They can come before the module that words them. A recording has a beat that does.
   * @param {RemarkPlayer} remarks @param {Speech} last @returns {Speech|undefined} */
  question(remarks, last) {
    if (!this.readMarks) {
      if (!this.ctx.playhead.arrangement?.length || last.kind !== 'beat') return undefined;
      return this.sentence(remarks, last)?.parts.length ? undefined : last;
    }
    const parts = this.readMarks(remarks.moment.view);
    return parts ? {kind: 'beat', parts, source: ''} : undefined;
  }

  /** The story's sentence. Until its first one begins, the one before stays. A follower's picture shows a command before its
   * story has come, so a remark cannot stay there. @param {RemarkPlayer} remarks @param {Speech} last @returns {Speech|undefined} */
  sentence({ctx, moment: {view, loading}}, last) {
    const {service} = ctx.lens;
    const narration = this.narrationOf(service);
    const parts = narration && !loading && partsOfNarration(ctx, narration, view);
    if (parts) return {kind: 'beat', parts, source: '', beat: `${narration.from} ${narration.key} ${narration.event}`};
    const isOver = narration && !loading; // its situation has passed, or it is about another picture
    if (this.isHeld(service) && !ctx.playhead.roomPlayer?.hasOwnStory)
      return last.kind === 'beat' && !isOver ? last : WORDLESS;
    return this.isUnderWay(service) && !isOver ? last : undefined;
  }

  /** Whether a story holds the room that is about this service, or may be. @param {string} service */
  isHeld(service) {
    const {holds, steps = []} = this.ctx.store.transport.story ?? {};
    const isAbout = !steps.length || steps.some(({beats}) => service in beats);
    return Boolean(holds) && isAbout && this.ctx.playhead.following && !this.lacksPlayer;
  }

  /** Whether the page plays a story with sentences about this service. @param {string} service */
  isUnderWay(service) {
    const {player, following} = this.ctx.playhead;
    const isOn = player && (following ? player.state.name !== 'ended' : player.isRunning);
    return Boolean(isOn && player.state.beats.some(({narrations = {}}) => service in narrations));
  }

  /** The story's sentence under the stage of a service, if there is one. @param {string} service */
  narrationOf(service) {
    return this.ctx.playhead.player?.narrationOf(service);
  }

  /** Whether a remark is being read for the first time. */
  get hasNewRemark() {
    return [...this.stages.values()].some(({remarks}) => remarks.isNew);
  }

  /** Whether a scenario tells its own story, event by event. In a class, `script` tells it instead. */
  get isScripted() {
    const {store} = this.ctx;
    return Boolean(store.room?.config?.scenario) && !this.script && !isChangedClaim(store);
  }

  /** What is said under the stage of a service. @param {string} service */
  speechOf(service) {
    return this.stages.get(service)?.speech ?? SILENCE;
  }
}

/** The context of one stage: its `lens` is that of this service, whichever is in focus.
 * @param {Ctx} ctx @param {string} service @returns {Ctx} */
export const contextOf = (ctx, service) =>
  Object.create(ctx, {lens: {get: () => ctx.lenses.onStage(ctx.lenses.of(service))}});
