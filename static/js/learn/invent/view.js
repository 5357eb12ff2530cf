/** The picture on a page. It needs static/css/shop.css, and the texts of later/build.json and later/shop-picture.json. */

import {set, svg} from '../../core/dom.js';
import {wantsNoMotion} from '../../core/motion.js';
import {at, toElement} from '../../figure/sketch.js';
import {canvasOf, stampSprite} from '../shop/picture.js';
import {Sprites} from '../shop/sprites.js';
import {envelope} from '../shop/things.js';
import {describe} from './describe.js';
import {NARROW, WIDE, spritesOf, wayAt} from './picture.js';

/** @import {Scene, Wave} from './types.js' */
/** @typedef {{scene: Scene, wave?: Wave|null, progress?: number, outcome?: string}} Shown */

/** The look of each outcome that has a stamp. @type {Record<string, string>} */
const STAMPS = {twice: 'lost', stuck: 'lost', held: 'held', stalled: 'won', paxos: 'won'};
/** How much of its way a lost letter flies. */
const LOST_AT = 0.8;
const LEAST_WIDE_RATIO = 1.8;

export class BuildView {
  /** @type {Shown|null} */ shown = null;
  /** What the sprites were made from. @type {unknown[]} */ inputs = [];
  frame = WIDE;
  wantsNoMotion = wantsNoMotion();

  /** @param {HTMLElement} root @param {import('../../core/i18n.js').I18n} i18n */
  constructor(root, i18n) {
    this.i18n = i18n;
    this.canvas = svg('svg', {}, root);
    this.sprites = new Sprites(this.canvas);
    this.flights = svg('g', {}, this.canvas);
    this.observer = new ResizeObserver(() => {
      this.frame = root.clientWidth < Math.max(NARROW.width, LEAST_WIDE_RATIO * root.clientHeight) ? NARROW : WIDE;
      if (this.shown) this.draw(this.shown);
    });
    this.observer.observe(root);
  }

  /** Cheap while `scene` is the same object. @param {Shown} shown */
  draw(shown) {
    const {frame, i18n} = this;
    const {scene, outcome = ''} = shown;
    const inputs = [frame, scene, outcome, i18n.lang()];
    const changed = inputs.findIndex((it, i) => it !== this.inputs[i]);
    [this.shown, this.inputs] = [shown, inputs];
    this.drawFlights(shown);
    if (changed < 0) return;
    const sprites = spritesOf({scene, frame, t: i18n.t}, outcome === 'stuck');
    if (STAMPS[outcome])
      sprites.push(
        stampSprite({kind: STAMPS[outcome], words: i18n.t(`build.stamp.${outcome}`)}, frame.stamp, i18n.lang()),
      );
    set(this.canvas, {...canvasOf(frame), 'aria-label': describe(scene, i18n)});
    this.sprites.draw(sprites, changed > 0 && !this.wantsNoMotion());
  }

  /** Without motion, letters stand halfway. @param {Shown} shown */
  drawFlights({wave, progress = 0}) {
    const part = this.wantsNoMotion() ? 0.5 : progress;
    const letters = (wave?.flights ?? []).map(({clerk, server, isReply, isLost}) => {
      const {x, y} = wayAt(this.frame, clerk, server, isReply ? 1 - part : part * (isLost ? LOST_AT : 1));
      return toElement(at(x, y, envelope(isReply ? 'node' : clerk), 1.2));
    });
    this.flights.replaceChildren(...letters);
  }
}
