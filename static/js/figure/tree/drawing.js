/** Draws the tree of a moment into an SVG element, on a stage or in a lesson's panel. While only time goes on, it moves the
 * messages in every frame, and renews the rest now and then. */

import {set, svg} from '../../core/dom.js';
import {drawShapes} from '../board/shapes.js';
import {serversOf} from '../zookeeper-values.js';
import {fittedFrame} from './frame.js';
import {complete, modelAt} from './models.js';
import {pictureShapes} from './picture.js';
import {sceneOf} from './scene.js';
import {wireShapes} from './shapes-wires.js';

/** @import {Ctx, Shown} from '../../types.js' */
/** @import {Space} from './geometry.js' */
/** @import {Model} from './model.js' */

/** While time runs, the sessions' timers are redrawn at this interval. */
const TIMER_INTERVAL_MS = 100;

export class Drawing {
  /** @param {Element} root @param {Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    /** @type {SVGSVGElement} */ this.svg = svg('svg', {class: 'zt-svg ring-picture', role: 'group'}, root);
    this.layers = {
      picture: svg('g', {}, this.svg),
      wires: svg('g', {class: 'zt-mute', 'aria-hidden': 'true'}, this.svg),
    };
    /** `at` is the wall time. @type {(import('./frame.js').Frame & {model: Model, key: string, time: number, at: number})|null} */
    this.last = null;
    /** Without one, the picture chooses its rows. @type {import('./scroller.js').Scroller|null} */
    this.scroller = null;
    this.isLoading = false;
  }

  /** The znodes and the clients, as a screen reader says them. */
  get inWords() {
    return [...this.svg.querySelectorAll('.zt-znode, .zt-client')].map(el => el.getAttribute('aria-label')).join('; ');
  }

  /** @param {Pick<Shown, 'view'|'time'|'playing'>} shown @param {Space} wanted
   * @param {{chosen?: string, server?: string, isOperable?: boolean, hasSwitches?: boolean}} [choice] what the viewer has chosen, and whether there are controls */
  draw({view, time, playing}, wanted, {isOperable = false, hasSwitches = false, ...choice} = {}) {
    if (!view || wanted.width < 12 * wanted.em || wanted.height < 3 * wanted.em) return;
    const {ctx, scroller, last} = this;
    const model = modelAt(ctx, view);
    complete(ctx, model);
    // After a gap in the trace, a part of the tree would look like lost data. The last whole one stays until the rest is here.
    this.isLoading = Boolean(model.partialSince);
    if (this.isLoading && scroller && last && !last.model.partialSince) return;
    const isOnStage = Boolean(ctx.lens.showsTree);
    const hasFault = serversOf(view).some(id => view.nodes[id].status !== 'up') || view.network.groups.length > 0;
    const space = isOnStage && hasFault ? {...wanted, isBare: false} : wanted;
    const scrolled = scroller?.update(model);
    const scene = sceneOf(ctx, model, {time, playing}, {...choice, pinned: scroller?.browsing.pinned});
    const use = {isOnStage, hasSwitches, isOperable: isOperable && !scroller};
    const pending = Object.keys(view.nodes)
      .map(id => scene.pendingOf?.(id))
      .join();
    const key = JSON.stringify([
      space,
      use,
      scrolled,
      pending,
      ctx.i18n.lang(),
      {...scene, model: 0, time: 0, i18n: 0},
    ]);
    const now = ctx.playhead.wall();
    const isLate = last?.time !== time && (!playing || now - (last?.at ?? 0) >= TIMER_INTERVAL_MS);
    if (last?.model !== model || last.key !== key || isLate) {
      const frame = scroller ? scroller.frameOf(scene, space) : fittedFrame(scene, space);
      this.last = {...frame, model, key, time, at: now};
      const {width, height} = space;
      set(this.svg, {viewBox: `0 0 ${width} ${height}`, width, height, 'aria-label': ctx.i18n.t('tree.picture')});
      drawShapes(this.layers.picture, pictureShapes(frame.shot, frame.layout, use), false);
    }
    if (this.last) drawShapes(this.layers.wires, wireShapes(this.last.layout, model.view.messages, time), false);
  }
}
