/** Paints the shapes of messages on a canvas, in the theme's colours. A dot is painted once, and stamped from then on. */

import {dot} from './glyphs.js';

export class Stamps {
  /** For one size and theme. @param {CSSStyleDeclaration} style @param {number} ratio device pixels for each of the page's */
  constructor(style, ratio) {
    this.style = style;
    this.font = style.fontFamily;
    this.ratio = ratio;
    /** @type {Map<string, ImageBitmap>} */ this.images = new Map();
    /** @type {Record<string, string>} */ this.colours = {};
  }

  /** The first of its variables that the theme has. @param {string} css */
  colour(css) {
    return (this.colours[css] ??=
      (css.match(/--[\w-]+/g) ?? []).map(name => this.style.getPropertyValue(name).trim()).find(Boolean) ?? '');
  }

  /** @param {import('../../types.js').MessageLook} look @param {number} r @returns {ImageBitmap} */
  imageOf(look, r) {
    const key = `${look.color}|${look.reply}|${look.small}|${r}`;
    let image = this.images.get(key);
    if (!image) {
      const size = Math.ceil(2 * r + 6);
      const canvas = new OffscreenCanvas(size * this.ratio, size * this.ratio);
      const pen = /** @type {any} */ (canvas.getContext('2d'));
      pen.scale(this.ratio, this.ratio);
      this.paint(pen, dot(look, r, size / 2, size / 2));
      this.images.set(key, (image = canvas.transferToImageBitmap()));
    }
    return image;
  }

  /** @param {CanvasRenderingContext2D} pen @param {import('./glyphs.js').Shape[]} shapes */
  paint(pen, shapes, opacity = 1) {
    for (const [tag, it, words = ''] of shapes) {
      pen.save();
      pen.globalAlpha = opacity * (it.opacity ?? 1);
      pen.fillStyle = this.colour(it.fill);
      pen.beginPath();
      if (tag === 'circle') pen.arc(it.cx, it.cy, it.r, 0, 7);
      else if (tag === 'rect') pen.roundRect(it.x, it.y, it.width, it.height, it.rx);
      else if (tag === 'polyline') for (const pair of it.points.match(/\S+ \S+/g)) pen.lineTo(...point(pair));
      else {
        pen.font = `${it['font-weight']} ${it['font-size']}px ${this.font}`;
        pen.textAlign = 'center';
        pen.fillText(words, it.x, it.y);
      }
      if (it.fill !== 'none') pen.fill();
      if (it.stroke) {
        pen.strokeStyle = this.colour(it.stroke);
        pen.lineWidth = it['stroke-width'];
        pen.lineCap = it['stroke-linecap'] ?? 'butt';
        if (it['stroke-dasharray']) pen.setLineDash(point(it['stroke-dasharray']));
        pen.stroke();
      }
      pen.restore();
    }
  }
}

/** @param {string} pair of numbers */
const point = pair => /** @type {[number, number]} */ (pair.split(' ').map(Number));
