/** A GIF that grows frame by frame and holds only what changes: a frame is the rectangle around that, and see-through where nothing does. */

import {GIFEncoder, applyPalette, quantize} from '../../../vendor/gifenc/gifenc.esm.js';

/** @typedef {{left: number, top: number, width: number, height: number, index: Uint8Array, palette?: number[][], seeThrough: number, delay: number}} Part */

/** Of 255: nobody sees that one of a point's three colours has changed by so little. */
const SAME = 3;
/** Points: so few wait for the next frame. */
const FEW = 12;
/** The first frame has as many colours as a GIF can, and one to see through. A part needs fewer. */
const ALL = 255,
  SOME = 63;
/** The bits of a number that tells one of `SOME` colours, or that one sees through. */
const DEPTH = 6;
/** Where a frame's place is written, in bytes from where it begins. */
const PLACE = 9;

export class Gif {
  /** @param {number} width @param {number} height */
  constructor(width, height) {
    this.width = width;
    this.height = height;
    this.encoder = GIFEncoder();
    /** Each point when it was written last. @type {Uint8ClampedArray|null} */ this.written = null;
    /** It is written when it is known for how long it stands. @type {Part|null} */ this.last = null;
  }

  /** Shows this for so many ms. @param {Uint8ClampedArray} data four bytes a point @param {number} ms */
  add(data, ms) {
    const part = this.written ? this.changedPart(data, this.written) : this.whole(data);
    if (!part) return this.stand(ms);
    this.write();
    this.last = {...part, delay: ms};
  }

  /** Shows what it shows for so many ms more. @param {number} ms */
  stand(ms) {
    if (this.last) this.last.delay += ms;
  }

  /** @param {Uint8ClampedArray} data */
  whole(data) {
    const {width, height} = this,
      palette = quantize(data, ALL);
    this.written = data.slice();
    return {left: 0, top: 0, width, height, index: applyPalette(data, palette), palette, seeThrough: -1};
  }

  /** @param {Uint8ClampedArray} data @param {Uint8ClampedArray} written */
  changedPart(data, written) {
    const {width} = this;
    /** @type {number[]} */ const changed = [];
    let [left, right] = [width, 0];
    for (let i = 0; i < data.length; i += 4) {
      if (
        Math.abs(data[i] - written[i]) <= SAME &&
        Math.abs(data[i + 1] - written[i + 1]) <= SAME &&
        Math.abs(data[i + 2] - written[i + 2]) <= SAME
      )
        continue;
      changed.push(i);
      const x = (i / 4) % width;
      left = Math.min(left, x);
      right = Math.max(right, x);
    }
    if (changed.length < FEW) return null;
    const row = (/** @type {number} */ i) => Math.floor(i / 4 / width);
    const top = row(changed[0]);
    const size = {width: right - left + 1, height: row(/** @type {number} */ (changed.at(-1))) - top + 1};
    const points = new Uint8ClampedArray(4 * changed.length);
    changed.forEach((i, n) => {
      for (let c = 0; c < 4; c++) points[4 * n + c] = written[i + c] = data[i + c];
    });
    const palette = quantize(points, SOME),
      colours = applyPalette(points, palette),
      index = new Uint8Array(size.width * size.height).fill(palette.length);
    changed.forEach((i, n) => {
      index[(row(i) - top) * size.width + ((i / 4) % width) - left] = colours[n];
    });
    return {left, top, ...size, index, palette, seeThrough: palette.length};
  }

  write() {
    if (!this.last) return;
    const {left, top, width, height, index, palette, seeThrough, delay} = this.last;
    const begins = this.encoder.bytesView().length;
    const isPart = seeThrough >= 0;
    this.encoder.writeFrame(index, width, height, {
      palette: isPart && palette ? [...palette, [0, 0, 0]] : palette,
      delay,
      transparent: isPart,
      transparentIndex: Math.max(0, seeThrough),
      dispose: 1,
      ...(isPart ? {colorDepth: DEPTH} : {}),
    });
    if (isPart) this.encoder.bytesView().set([left & 255, left >> 8, top & 255, top >> 8], begins + PLACE); // the encoder knows whole frames only
    this.last = null;
  }

  /** @param {number} ms the least time for which the last frame stands */
  finish(ms) {
    if (this.last) this.last.delay = Math.max(this.last.delay, ms);
    this.write();
    this.encoder.finish();
    return new Blob([this.encoder.bytes()], {type: 'image/gif'});
  }
}
