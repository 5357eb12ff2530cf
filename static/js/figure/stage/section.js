/** What only one node at a time may use, in the middle of the ring: who uses it has gone in there. */

import {set, svg, text} from '../../core/dom.js';
import {eraLook} from '../../lenses/values.js';
import {nameIn} from './notes.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../types.js').Insider} Insider */

const OPEN = 'M-7 0 H7 V10 H-7 Z M-4.5 0 V-5 A4.5 4.5 0 0 1 4.5 -5';
const LOCKED = 'M-7 0 H7 V10 H-7 Z M-4.5 0 V-3 A4.5 4.5 0 0 1 4.5 -3 V0';

export class Section {
  /** @param {Element} parent */
  constructor(parent) {
    this.root = svg('g', {class: 'section none', 'aria-hidden': 'true'}, parent);
    this.room = svg('rect', {}, this.root);
    this.lock = svg('path', {class: 'section-lock'}, this.root);
    /** @type {Map<string, {g: any, disc: any, label: any}>} */ this.figures = new Map();
    this.key = '';
  }

  /** @param {Layout} box @param {Insider[]|null} insiders null where there is no such thing */
  draw(box, insiders) {
    const isShown = insiders && box.ring - box.r > 2.5 * box.type && !box.bare;
    const key = isShown ? JSON.stringify([box.w, box.h, box.ring, insiders]) : '';
    if (key === this.key) return;
    this.key = key;
    const among = isShown ? insiders : [];
    const kind = among.length > 1 ? 'crowded' : among.length ? 'taken' : 'free';
    set(this.root, {class: `section ${isShown ? kind : 'none'}`});
    if (!isShown) return;
    const {cx, cy} = box,
      r = Math.min(box.r, 0.36 * (box.ring - box.r)),
      half = 1.35 * r;
    set(this.room, {x: cx - half, y: cy - half, width: 2 * half, height: 2 * half, rx: 0.4 * r});
    set(this.lock, {
      d: among.length ? LOCKED : OPEN,
      transform: `translate(${cx} ${cy - half}) scale(${r / 24})`,
    });
    this.drawInsiders(box, among, r);
  }

  /** Each comes from its place on the ring, and goes back there. @param {Layout} box @param {Insider[]} insiders @param {number} r */
  drawInsiders(box, insiders, r) {
    for (const [id, node] of Object.entries(box.nodes)) {
      const figure = this.figures.get(id) ?? this.makeFigure(id);
      const i = insiders.findIndex(one => one.id === id);
      const x = i < 0 ? node.x : box.cx + (i - (insiders.length - 1) / 2) * 1.1 * r,
        y = i < 0 ? node.y : box.cy + 0.14 * r;
      set(figure.g, {class: `insider era-${eraLook(insiders[i]?.era ?? 0)}${i < 0 ? ' outside' : ''}`});
      figure.g.style.transform = `translate(${x}px, ${y}px)`;
      set(figure.disc, {r: 0.86 * r});
      if (i >= 0) figure.disc.style.fill = `var(--${insiders[i].hue})`;
      const {words, size} = nameIn(id, 0.86 * r, box.type);
      text(figure.label, words);
      set(figure.label, {'font-size': size});
    }
  }

  /** @param {string} id */
  makeFigure(id) {
    const g = svg('g', {}, this.root);
    const made = {g, disc: svg('circle', {}, g), label: svg('text', {}, g)};
    this.figures.set(id, made);
    return made;
  }
}
