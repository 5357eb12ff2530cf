/** What stands at a disc: the words beside it, and signs on its rim (a lock, a cross). */

import {set, svg, text} from '../../core/dom.js';
import {fitClauses, fitTwoLines, textWidth} from '../../core/widths.js';
import {LINE_EM} from './labels.js';
import {pop} from './motion.js';
import {PADLOCK} from '../board/padlock.js';

/** @typedef {import('./labels.js').Label} Label */

/** The lines of a label. */
export class Words {
  /** @param {Element} parent @param {string[]} classes of each line */
  constructor(parent, classes) {
    this.lines = classes.map(name => svg('text', {class: name}, parent));
    /** @type {Label|undefined} */ this.label = undefined;
    this.type = this.room = 0;
    this.origin = {x: 0, y: 0};
    /** Where its lines are on the stage. @type {import('./tracks.js').Taken[]} */ this.written = [];
  }

  /** @param {Label|undefined} label @param {number} type @param {{x: number, y: number}} [origin] of the parent */
  place(label, type, {x, y} = {x: 0, y: 0}) {
    this.label = label && {...label, x: label.x - x, left: label.left - x, right: label.right - x, top: label.top - y};
    this.type = type;
    this.origin = {x, y};
    this.room = label ? label.right - label.left : 0;
  }

  /** @param {string} words */
  fits(words) {
    return textWidth(words, this.type) <= this.room;
  }

  /** Those of the parts that fit into one line; the first go before the others. @param {string[]} parts */
  join(parts) {
    return parts.reduce((line, part) => {
      const longer = line && part ? `${line} · ${part}` : line || part;
      return this.fits(longer) ? longer : line;
    }, '');
  }

  /** As much of a text as fits into its lines. No word is cut, but a sequential znode may lose its name before its number.
   * @param {string} whole @param {number} [lines] how many it may take */
  wrap(whole, lines = this.label?.lines) {
    const [named, numbered] = [whole, whole.replace(/[\w/.-]+(?=#\d)/g, '')].map(words =>
      lines === 2 ? fitTwoLines(words, this.type, this.room) : [fitClauses(words, this.type, this.room)],
    );
    return /#\d/.test(named.join('')) ? named : numbered;
  }

  /** @param {string[]} lines each of which fits @param {number} [type] larger than usual, for a single line */
  draw(lines, type = this.type) {
    const {label} = this;
    let row = 0;
    this.written = [];
    this.lines.forEach((element, i) => {
      const words = label && row < label.lines ? (lines[i] ?? '') : '';
      text(element, words);
      if (!label || !words) return;
      const half = textWidth(words, type) / 2;
      const [x, anchor] =
        label.x - half < label.left
          ? [label.left, 'start']
          : label.x + half > label.right
            ? [label.right, 'end']
            : [label.x, 'middle'];
      const y = label.top + (row++ + 0.5) * LINE_EM * type;
      set(element, {x, y, 'text-anchor': anchor, 'font-size': type});
      const middle = Math.max(label.left + half, Math.min(label.x, label.right - half));
      this.written.push({x: this.origin.x + middle, y: this.origin.y + y, w: 2 * half, h: type, r: -1});
    });
  }
}

/** On a 20 by 20 grid around the origin. @type {Record<string, string>} */
const SIGNS = {
  lock: 'M-5 -1 V-4 A5 5 0 0 1 5 -4 V-1 M-7 -1 H7 V8 H-7 Z',
  padlock: PADLOCK,
  blocked: 'M-5.5 -8 H5.5 M-5.5 8 H5.5 M-4.5 -8 C-4.5 -2 4.5 -2 4.5 -8 M-4.5 8 C-4.5 2 4.5 2 4.5 8 M0 -2.5 V2.5',
  refused: 'M-5 -5 L5 5 M5 -5 L-5 5',
  yes: 'M-6 0.5 L-1.5 5 L6.5 -4.5',
  abort: 'M-4 -7.5 H4 L7.5 -4 V4 L4 7.5 H-4 L-7.5 4 V-4 Z M-3.5 0 H3.5',
  done: 'M-6 0.5 L-1.5 5 L6.5 -4.5',
  back: 'M-6 -2 H2 A4 4 0 0 1 2 6 H-3 M-2.5 -6 L-6.5 -2 L-2.5 2',
  undone: 'M-6 0 H6', // a cross would read as a crash
  lies: 'M-7.5 -3.5 C-3 -6 3 -6 7.5 -3.5 C8 3 3 5 0 1 C-3 5 -8 3 -7.5 -3.5 Z M-4.5 -1.5 H-2.5 M2.5 -1.5 H4.5',
  crashed: 'M-5 -5 L5 5 M5 -5 L-5 5',
  paused: 'M-3.2 -5 V5 M3.2 -5 V5',
  watches: 'M-8 0 Q0 -9 8 0 Q0 9 -8 0 Z M-1 0 a1 1 0 1 0 2 0 a1 1 0 1 0 -2 0 Z',
  flag: 'M-5 9 V-8 L6 -4.5 L-5 -1',
};

/** Where signs stand on the rim, in quarters of a turn from three o'clock. The crown and the disk's tick have the other places. */
const QUARTERS = [-0.45, -1.55, 1.5, 1];

export class Signs {
  /** @param {Element} parent */
  constructor(parent) {
    this.root = svg('g', {class: 'signs'}, parent);
    this.key = '';
  }

  /** @param {{sign: string, title: string, ink?: string}[]} signs @param {number} r the disc's radius
   * @param {boolean} [isLively] whether a new one is seen to come */
  draw(signs, r, isLively = false) {
    const key = `${r} ${signs.map(s => `${s.sign}${s.title}`).join('|')}`;
    if (key === this.key) return;
    const before = this.key;
    this.key = key;
    this.root.replaceChildren(
      ...signs.slice(0, QUARTERS.length).map(({sign, title, ink}, i) => {
        const away = (sign === 'padlock' ? 1.2 : 1.05) * r;
        const [x, y] = [Math.cos, Math.sin].map(fn => away * fn((QUARTERS[i] * Math.PI) / 2));
        const g = svg('g', {class: `note-sign ${sign}`, transform: `translate(${x} ${y}) scale(${0.25 + r / 50})`});
        if (title) text(svg('title', {}, g), title);
        const {style} = svg('circle', {r: 12}, g);
        if (ink) Object.assign(style, {fill: `var(--${ink})`, stroke: 'var(--paper)'});
        svg('path', {d: SIGNS[sign] ?? SIGNS.flag}, g);
        if (isLively && !before.includes(sign)) pop(g);
        return g;
      }),
    );
  }
}
