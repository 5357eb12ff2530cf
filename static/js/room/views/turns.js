/**
 * Side by side in a phone's quiet view: one stage has the screen, and the two stories of an action come one after the other.
 * The room tells the first. The second covers the same stretch of time, so this page plays it from the past,
 * and ends it with the comparison.
 */

import {h, hide, text} from '../../core/dom.js';
import {FAULTS} from '../../core/events.js';
import {COMPARISON} from '../../core/showing.js';
import {endOf} from '../../figure/story/motion.js';
import {leadIn, planOf} from '../../figure/story/plan.js';
import {lookAhead} from '../../figure/story/lookout.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Narration} from '../../figure/story/types.js' */
/** @import {Plan} from '../../figure/story/plan.js' */

/** Whether an action concerns both compared protocols: it sent requests to both, or to neither. A request made before
 * the comparison began went to only one protocol, so the other has no story about it.
 * @param {Ctx} ctx @param {Plan} action */
function isOfBoth({store, showing, lenses}, {origin}) {
  const events = origin.actions.flatMap(([first, last]) => store.range(first, last));
  const asked = new Set(events.flatMap(({kind, service}) => (kind === 'request' ? lenses.of(service).service : [])));
  return !asked.size || showing.names.every(name => asked.has(name));
}

export class Turns {
  /** @param {Ctx} ctx @param {import('../../figure/story/room-player.js').RoomPlayer} player */
  constructor(ctx, player) {
    this.ctx = ctx;
    ctx.turns = this;
    this.player = player;
    this.everyFrame = true;
    /** The story of the latest action. It starts as null, so that a story which began while this module was loading is noticed too.
     * @type {Plan|null} */
    this.action = null;
    /** The pair that took turns when it was made, and those of it that have had their turn. */
    this.pair = '';
    /** @type {Set<string>} */ this.had = new Set();
    /** The service whose story is on screen. */
    this.service = '';
    /** The comparison, which stays in the caption's place when both stories are over, until the next fault or story. @type {Narration|undefined} */
    this.comparison = undefined;
    /** The last event that has been searched for a fault. */
    this.seq = ctx.store.head;
    this.line = h('p', {class: 'comparison', hidden: true});
    document.getElementById('stage')?.append(this.line);
  }

  /** Whether the two protocols' stories of the latest action are told one after the other. */
  get isCurrent() {
    const {showing, store} = this.ctx;
    return showing.isByTurns && showing.names.join() === this.pair && this.action?.branch === store.branch;
  }

  /** The compared protocol whose story of the latest action has not been shown yet, if any. */
  get next() {
    return this.isCurrent ? this.ctx.showing.names.find(name => !this.had.has(name)) : undefined;
  }

  draw() {
    const {showing, lens} = this.ctx;
    const action = this.player.openAction;
    const pair = showing.isByTurns ? showing.names.join() : '';
    if (action !== this.action) {
      [this.service = ''] = Object.keys(action?.stories ?? {});
      Object.assign(this, {
        action,
        pair: action && isOfBoth(this.ctx, action) ? pair : '',
        had: new Set([this.service]),
        comparison: undefined,
      });
    }
    const {isCurrent, next} = this;
    this.drawComparison(isCurrent);
    if (!isCurrent || !action) return;
    if (next && this.isRead) showing.focus(next);
    else if (lens.service !== this.service) this.tell(lens.service, action);
  }

  /** @param {boolean} isCurrent */
  drawComparison(isCurrent) {
    const {store, playhead, narrator, lens, i18n} = this.ctx;
    const isReplaying = playhead.player !== this.player;
    const hasFault = !isReplaying && store.range(this.seq + 1, store.head).some(({kind}) => FAULTS.has(kind));
    this.seq = store.head;
    if (hasFault) this.comparison = undefined;
    const {comparison, line} = this;
    hide(line, !isCurrent || !comparison || isReplaying || Boolean(narrator?.narrationOf(lens.service)));
    if (comparison && !line.hidden) text(line, i18n.t(comparison.key, comparison.params));
  }

  /** Whether the last sentence of the story on screen has been read. At the pace *Step*, that takes a press on *Next*. */
  get isRead() {
    const {playhead, lens, story} = this.ctx;
    const {state, isFinished} = this.player;
    const isOver = state.name === 'ended' || (isFinished && story?.pace !== 'wait');
    return isOver && lens.service === this.service && !playhead.arrangement && !playhead.activity.isWaiting;
  }

  /** The room is taken to the end of the second story first, so that all of it lies in the past.
   * @param {string} service @param {Plan} action */
  async tell(service, {origin, opening}) {
    const {ctx, player, action} = this;
    const {store} = ctx;
    this.service = service;
    this.had.add(service);
    const isWanted = () => this.service === service && player.openAction === action;
    const future = await lookAhead(ctx).catch(() => undefined); // without one, the story ends at the present
    if (!isWanted() || !store.viewAt(origin.since)) return;
    const whole = {...origin, horizon: future?.now ?? store.now, after: store.head};
    const {beats} = planOf(ctx, whole, future, true);
    const last = beats.at(-1);
    if (!last) return;
    this.comparison = Object.values(last.narrations ?? {}).find(({phase}) => phase === COMPARISON);
    const leap = endOf(last) > store.now && player.leapTo(({time}) => time >= endOf(last));
    const setup = opening ? origin.actions[1] : undefined; // the request that the first story has begun with
    player.replay([...(setup ? leadIn(ctx, origin, setup, beats.length) : []), ...beats]);
    if (!leap || (await leap)) player.cancel();
  }
}
