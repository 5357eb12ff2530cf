/** A client's face, as in the shop. It shows whether the client waits, and what it was told. */

import {replace, svg} from '../../core/dom.js';
import {textWidth} from '../../core/widths.js';
import {HEAD_RADIUS, head} from '../faces.js';
import {at, shape, toElement} from '../sketch.js';

/** @type {Record<string, import('../faces.js').Mood>} */
const MOODS = {
  crashed: 'out',
  paused: 'asleep',
};

export class Bust {
  /** @param {string} id of a client @param {Element} parent */
  constructor(id, parent) {
    this.id = id;
    this.root = svg('g', {class: 'bust'}, parent);
  }

  /** Draws the head over a plate for the name, and returns the attributes that put the name there.
   * @param {{status: string, waiting: number, hasFace?: boolean}} model
   * @param {string} name @param {number} r the disc's radius
   * @param {number} type the smallest size of text */
  draw({status, waiting, hasFace}, name, r, type) {
    if (!hasFace) {
      replace(this.root, '', () => []);
      return {y: 0};
    }
    const mood = MOODS[status] ?? (waiting >= 0 ? 'waiting' : 'calm');
    const [width, height] = [Math.max(1.5 * r, textWidth(name, type) + 0.3 * type), 1.15 * type];
    const top = r - 0.75 * height;
    replace(this.root, `${mood} ${name} ${r} ${type}`, () => [
      toElement(shape('rect', {class: 'body', x: -width / 2, y: top, width, height, rx: height / 2})),
      toElement(at(0, top - 0.76 * r, head(this.id, mood), (0.8 * r) / HEAD_RADIUS)),
    ]);
    return {y: top + height / 2, 'font-size': type};
  }
}
