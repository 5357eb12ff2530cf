/** The stage of a level. It shows a frame instead of a room's moment, and of all gestures it knows only a tap on a node. */

import {Pointing} from '../../figure/stage/pointing.js';
import {Stage} from '../../figure/stage/stage.js';
import {unconcluded} from '../../figure/unconcluded.js';
import {decodeEvent} from '../../core/reduce.js';
import {withoutGuarantees} from '../../lenses/shared/guarantees.js';
import {withFacts} from './facts.js';

/** @import {Ctx, Event as TraceEvent} from '../../types.js' */
/** @import {Level, Step} from './types.js' */

/** Below this width of the ring, more than three nodes have no labels: messages need the room. */
const LABELS_EM = 32;

export class LevelStage extends Stage {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {Level} level
   * @param {{dialogs: Ctx['dialogs'], chosen: () => string, resized: () => void}} figure */
  constructor(root, ctx, level, {dialogs, chosen, resized}) {
    const trace = {events: /** @type {TraceEvent[]} */ ([])};
    const parts = {
      dialogs,
      direction: {focus: [], asks: true}, // a move is chosen by what the figure says
      i18n: withoutGuarantees(ctx.i18n),
      selection: {get: () => ({node: chosen()}), set() {}},
      playhead: {
        services: [],
        wall: () => 0,
        reduced: () => true,
        changed: (/** @type {{size?: boolean}} */ {size}) => size && resized(),
      },
      // No event is recent: while time stands still, an effect would never fade.
      store: {
        services: level.services,
        seqAt: () => Infinity,
        range: (/** @type {number} */ from) => trace.events.filter(e => e.seq >= from),
      },
    };
    super(root, /** @type {Ctx} */ ({...ctx, .../** @type {any} */ (parts)}));
    this.messages.draw = () => undefined; // waiting.js draws them
    this.trace = trace;
    const lens = withFacts(ctx.lens, level.show);
    this.lenses = {whole: lens, unconcluded: unconcluded(lens)};
  }

  /** @param {Step[]} steps up to the one to show @param {boolean} isAsked whether the verdict is open
   * @param {import('../../types.js').Changed} changed */
  show(steps, isAsked, changed) {
    const {seq, time, nodes, messages, unsaved} = steps[steps.length - 1].frame;
    const network = {groups: [], cut: [], rules: [], manual: true};
    const byId = Object.fromEntries(messages.map(m => [m.id, m]));
    const view = /** @type {any} */ ({seq, time, nodes, messages: byId, network, laws: {}, unsaved});
    const shown = /** @type {import('../../types.js').Shown} */ ({seq, time, view, playing: false, speed: 0});
    this.trace.events = steps.flatMap(({frame}) => frame.trace.map(decodeEvent));
    this.ctx.lens = isAsked ? this.lenses.unconcluded : this.lenses.whole;
    this.ctx.playhead.shown = shown;
    this.draw(shown, changed);
  }

  /** @param {Parameters<Stage['layOut']>} room */
  layOut(...room) {
    const box = super.layOut(...room);
    const places = Object.values(box.nodes);
    if (this.parts.board && places.length > 3 && box.w < LABELS_EM * box.type)
      for (const place of places) place.label = undefined;
    return box;
  }

  makePointing() {
    return new NodePointing(this);
  }
}

/** Only nodes can be pointed at, and each click opens a menu. */
class NodePointing extends Pointing {
  /** @param {Parameters<Pointing['find']>} point @returns {ReturnType<Pointing['find']>} */
  find(...point) {
    const target = super.find(...point);
    return target.kind === 'node' ? target : {kind: '', id: ''};
  }

  /** @param {ReturnType<Pointing['find']>} target */
  double(target) {
    this.openMenu(target);
  }

  cut() {}
}
