/** The interactive stage that shows a quorum store's servers in a row, with its writer above and its reader below. It takes the
 * ring's messages, gestures and table for screen readers. */

import {set, svg} from '../../core/dom.js';
import {serversOf} from '../../core/leaders.js';
import {drawShapes} from '../board/shapes.js';
import {wantsDetails} from '../choice.js';
import {boxAround, gapBetween, mix} from '../ring/geometry.js';
import {RingStage} from '../ring/live.js';
import {pointerShapes} from '../ring/surface.js';
import {coloursOf} from './colours.js';
import {layOut} from './layout.js';
import {pictureShapes} from './picture.js';
import {readShot, shotInWords} from './shot.js';
import {forMessages, frameShapes} from './still.js';

/** @import {Changed, Ctx, Lens, Shown, View} from '../../types.js' */
/** @import {Surface} from '../stage-types.js' */
/** @import {Facts} from './facts.js' */
/** @import {Layout} from './layout.js' */
/** @import {Aim, Side} from './model.js' */
/** @import {Shot} from './shot.js' */
/**
 * The playground's controls over the picture.
 * @typedef {object} Controls
 * @property {(facts: Facts) => Record<Side, Aim>} aims
 * @property {(facts: Facts, shot: Shot, layout: Layout) => void} draw
 * @property {() => void} remove
 */

/** More servers than these have no room for their values on a phone. */
export const MOST_SERVERS = 7;

export class RowStage extends RingStage {
  static frameShapes = frameShapes;
  static coloursOf = coloursOf;

  /** In the playground, on a page that asks for it, and wherever a lesson or a scenario would show the copies of one key.
   * @param {Ctx} ctx @param {View|null} view @param {Lens} lens */
  static isWanted(ctx, view, lens) {
    const {lenses, direction, store} = ctx;
    if (direction?.lanes || serversOf(view, lens).length > MOST_SERVERS) return false;
    const hidden = lens.hiddenParts?.() ?? direction?.hide ?? [];
    if (hidden.includes('ring') || lenses.playground?.isOn || document.body?.dataset.prefersRow) return true;
    const isPrepared = direction || store.isRecording || store.room?.config?.scenario;
    return Boolean(isPrepared) && !wantsDetails(ctx) && !hidden.includes('board') && lens.described.options?.n > 1;
  }

  /** @param {HTMLElement} holder @param {Ctx} ctx */
  constructor(holder, ctx) {
    super(holder, ctx);
    set(this.svg, {'data-picture': 'row'});
    /** Has the words of the picture for a screen reader. */ this.summary = svg('g', {role: 'img'}, this.svg);
    /** @type {Controls|undefined} */ this.controls = undefined;
    /** @type {{shot: Shot, layout: Layout, key: string}|undefined} */ this.row = undefined;
  }

  get remarks() {
    return this.row ? shotInWords(this.row.shot) : [];
  }

  /** @param {Shown} shown @param {View} view @param {Changed} changed */
  drawPicture(shown, view, changed) {
    const {ctx, size, layers} = this;
    const controls = this.mountControls();
    const {scene, facts, shot: present} = readShot(ctx, view, shown.time, controls && (it => controls.aims(it)));
    /** @type {Shot} */ const shot = {...present, servers: present.servers.map(it => this.withSteadyName(it, shown))};
    const key = JSON.stringify([size, shot]);
    if (this.row?.key !== key) {
      const moves = Boolean(this.row) && !changed.size && !changed.scrubbed && !ctx.playhead.reduced();
      this.row = {shot, key, layout: layOut(shot, size.width, size.height)};
      this.surface = this.surfaceOf(shot, this.row.layout);
      set(this.svg, {...size, viewBox: `0 0 ${size.width} ${size.height}`, 'aria-label': ctx.i18n.t('stage.aria')});
      set(this.summary, {'aria-label': this.remarks.join('; ')});
      drawShapes(layers.picture, pictureShapes(shot, this.row.layout), moves);
      this.pointing.moveButton(this.pointing.near);
    }
    const {layout} = this.row;
    this.drawn = {scene, layout, key, shot: forMessages(shot)};
    drawShapes(layers.pointer, pointerShapes(layout, ctx.selection.get().node, null), false);
    controls?.draw(facts, shot, layout);
  }

  /** A screen reader would repeat the focused server's name at every change while time runs.
   * @param {Shot['servers'][0]} server @param {Shown} shown */
  withSteadyName(server, {playing}) {
    const hasFocus = playing && this.svg.querySelector(':focus')?.getAttribute('data-node') === server.id;
    const earlier = hasFocus && this.row?.shot.servers.find(it => it.id === server.id && it.status === server.status);
    return earlier ? {...server, said: earlier.said} : server;
  }

  /** The row has no timers. */
  drawTimers() {}

  /** The controls are there while the playground is on. */
  mountControls() {
    const {playground} = this.ctx.lenses;
    if (playground?.isOn) return (this.controls ??= playground.mount(this.root));
    this.controls?.remove();
    return (this.controls = undefined);
  }

  /** A late message can be touched like one that flies. @param {Shot} shot @param {Layout} layout @returns {Surface} */
  surfaceOf(shot, {seats, places, hub, lateBoxes}) {
    const {flights} = this;
    const late = () =>
      shot.late.flatMap(({message: id}, i) => {
        const [m, box] = [this.shown?.view?.messages[id], lateBoxes[i]];
        return m ? [{id, m, box, x: mix(box.left, box.right, 0.5), y: mix(box.top, box.bottom, 0.5)}] : [];
      });
    const messages = () => [...flights.touchable, ...late()];
    const present = places.filter(({client}) => client.isPresent);
    return {
      ...{servers: seats, middle: hub, hasMenuButton: true, messages},
      clients: Object.fromEntries(present.map(it => [it.client.id, it])),
      crownAt: () => undefined,
      linkAt: () => null,
      timers: () => [],
      rowAt(x, y) {
        const id = Object.keys(seats).find(it => !gapBetween(seats[it].shelf, boxAround({x, y}, 0)));
        return id ? {id, column: ''} : null;
      },
      messageAt: (x, y, margin) =>
        late().find(({box}) => gapBetween(box, boxAround({x, y}, 0)) <= Math.min(margin, 8))?.id ??
        flights.hit(x, y, margin),
      placeOfMessage: id => messages().find(it => it.id === id),
    };
  }

  remove() {
    super.remove();
    this.controls?.remove();
  }
}
