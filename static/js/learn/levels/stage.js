/** Draws a puzzle level with the same classes that draw a room. A level has no room, so this module builds the view and
 * the context that those classes need from the level's frames (snapshots of the cluster). */

import {decodeEvent} from '../../core/reduce.js';
import {pictureIn} from '../../figure/choice.js';
import {unconcluded} from '../../figure/unconcluded.js';
import {withoutGuarantees} from '../../lenses/shared/guarantees.js';
import {LevelBeat} from './beat.js';
import {withFacts} from './facts.js';
import {LevelRing} from './ring.js';

/** @import {Changed, Ctx, Event as TraceEvent, Shown, View} from '../../types.js' */
/** @import {Frame, Level, Step} from './types.js' */

/** Below this width, a ring has no space for messages, so the servers are put in rows. levels.css has the same
 * limit. */
const LEAST_RING_PX = 816;

/** The class that draws the level. One variable is enough, because a page has only one level.
 * @type {typeof LevelRing|typeof import('./details.js').LevelDetails} */
let Kind = LevelRing;

/** Loads the class for the *Details* picture, if this level is drawn that way. @param {Ctx} ctx @param {Level} level */
export async function loadStage(ctx, {start}) {
  if (pictureIn(ctx, viewOf(start.frames[0])) === 'details') Kind = (await import('./details.js')).LevelDetails;
}

/** @param {Frame} frame @returns {View} */
function viewOf({seq, time, nodes, messages, unsaved}) {
  const network = {groups: [], cut: [], rules: [], manual: true};
  const byId = Object.fromEntries(messages.map(m => [m.id, m]));
  return /** @type {any} */ ({seq, time, nodes, messages: byId, network, laws: {}, unsaved});
}

export class LevelStage {
  /** @param {HTMLElement} holder @param {Ctx} ctx @param {Level} level
   * @param {{dialogs: Ctx['dialogs'], chosen: () => string, resized: () => void}} figure */
  constructor(holder, ctx, level, {dialogs, chosen, resized}) {
    this.holder = holder;
    this.level = level;
    /** @type {TraceEvent[]} */ this.events = [];
    const first = viewOf(level.start.frames[0]);
    const parts = {
      dialogs,
      showing: {},
      direction: {focus: [], asks: true, pointers: []}, // a move may depend on anything that a server holds
      i18n: withoutGuarantees(ctx.i18n),
      selection: {get: () => ({node: chosen()}), set() {}},
      playhead: {
        services: [],
        wall: () => 0,
        reduced: () => true,
        changed: (/** @type {Changed} */ {size}) => size && resized(),
      },
      store: {
        services: level.services,
        oldest: 0,
        seqAt: () => Infinity, // no event is recent: while time stands still, an effect would never fade
        viewAt: () => first,
        range: (/** @type {number} */ from) => this.events.filter(e => e.seq >= from),
      },
    };
    /** @type {Ctx} */ this.ctx = {...ctx, .../** @type {any} */ (parts)};
    this.picture = new Kind(holder, this.ctx);
    const lens = withFacts(ctx.lens, level.show);
    this.lenses = {whole: lens, unconcluded: unconcluded(lens)};
  }

  /** @param {Step[]} steps up to the one to show @param {boolean} isAsked whether the verdict is open @param {Changed} changed */
  show(steps, isAsked, changed) {
    const {ctx, picture} = this;
    const view = viewOf(steps[steps.length - 1].frame);
    const shown = /** @type {Shown} */ ({seq: view.seq, time: view.time, view, playing: false, speed: 0});
    this.events = steps.flatMap(({frame}) => frame.trace.map(decodeEvent));
    ctx.lens = isAsked ? this.lenses.unconcluded : this.lenses.whole;
    if (picture instanceof LevelRing) ctx.beat = new LevelBeat(this.level, isAsked);
    ctx.playhead.shown = shown;
    ctx.showing.isLinedUp = this.holder.clientWidth < LEAST_RING_PX || undefined;
    picture.draw(shown, changed);
  }

  /** The SVG elements of the servers and clients, by node id. @returns {Map<string, SVGElement>} */
  get discs() {
    /** @type {NodeListOf<SVGElement>} */ const all = this.picture.svg.querySelectorAll('[data-node]');
    return new Map([...all].map(el => [el.dataset.node ?? '', el]));
  }
}
