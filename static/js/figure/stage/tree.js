/** A tree of blocks in the middle of the ring: each branch a row, each miner at the block that it builds on. */

import {set, svg, text} from '../../core/dom.js';
import {eraLook} from '../../lenses/values.js';
import {nameIn, fitText} from '../../core/widths.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../lenses/proof-of-work/blocks.js').Block} Block */
/** @typedef {{x: number, y: number}} Spot */

/** In the size of a block: from one to the next, and from branch to branch. */
const APART = 1.62,
  ROW = 2.75;
/** So many heights are seen at once, the latest; for the fewest there is always room, and for a second branch. */
const MOST = 5,
  FEWEST = 4;
/** Beside each other over a block. */
const IN_ROW = 3;

export class Tree {
  /** @param {Element} parent */
  constructor(parent) {
    this.root = svg('g', {class: 'block-tree', 'aria-hidden': 'true'}, parent);
    this.lines = svg('path', {class: 'tree-lines'}, this.root);
    this.dashes = svg('path', {class: 'tree-lines hidden-branch'}, this.root);
    /** @type {Map<string, {g: any, rect: any, label: any, pays: any}>} */ this.blocks = new Map();
    /** @type {Map<string, {g: any, disc: any, label: any}>} */ this.miners = new Map();
    this.key = '';
    /** Where its blocks are, for pills to keep clear of. @type {import('./tracks.js').Taken[]} */
    this.written = [];
  }

  /** @param {Layout} box @param {import('../../lenses/proof-of-work/blocks.js').BlockTree|null} tree */
  draw(box, tree) {
    if (!tree || box.ring - box.r < 2.5 * box.type || box.bare) return this.clear();
    const key = JSON.stringify([box.w, box.h, box.ring, tree]);
    if (key === this.key) return;
    this.key = key;
    const top = Math.max(...tree.blocks.map(b => b.height));
    const shown = tree.blocks.filter(b => b.height > top - MOST);
    const rows = rowsOf(shown);
    const [first, last] = [Math.max(0, top - MOST + 1), Math.max(...rows.values())];
    const size = sizeOf(box, Math.max(FEWEST, top - first + 1), Math.max(2, last + 1));
    const wide = Math.max(FEWEST - 1, top - first) * APART;
    const shift = last > 1 ? -0.6 : 0.35; // a third branch's payee would lie on a node in the corner
    const spot = (/** @type {Block} */ b) => ({
      x: box.cx + ((b.height - first) * APART - wide / 2) * size,
      y: box.cy + ((rows.get(b.id) ?? 0) * ROW - (last * ROW) / 2 + shift) * size,
    });
    const places = new Map(shown.map(b => [b.id, spot(b)]));
    this.written = [...places.values()].map(({x, y}) => ({x, y, w: 0, h: 0, r: 0.7 * size}));
    this.drawLines(shown, places, size);
    this.drawBlocks(shown, places, size, box.type);
    this.drawMiners(tree.tips, places, size, box.type);
  }

  clear() {
    if (!this.key) return;
    this.key = '';
    this.written = [];
    for (const {g} of [...this.blocks.values(), ...this.miners.values()]) g.remove();
    this.blocks.clear();
    this.miners.clear();
    for (const line of [this.lines, this.dashes]) set(line, {d: ''});
  }

  /** @param {Block[]} blocks @param {Map<string, Spot>} places @param {number} size */
  drawLines(blocks, places, size) {
    const line = (/** @type {Block} */ b) => {
      const [to, from] = [places.get(b.id), places.get(b.parent)];
      const half = size / 2;
      if (!to || !b.height) return '';
      if (!from) return `M${to.x - half} ${to.y} h${-half}`; // to the blocks that have slid out
      return `M${from.x + half} ${from.y} C${from.x + 0.9 * size} ${from.y} ${to.x - 0.9 * size} ${to.y} ${to.x - half} ${to.y}`;
    };
    set(this.lines, {
      d: blocks
        .filter(b => !b.hidden)
        .map(line)
        .join(' '),
      'stroke-width': size * 0.07,
    });
    set(this.dashes, {
      d: blocks
        .filter(b => b.hidden)
        .map(line)
        .join(' '),
      'stroke-width': size * 0.07,
    });
  }

  /** @param {Block[]} blocks @param {Map<string, Spot>} places @param {number} size @param {number} type */
  drawBlocks(blocks, places, size, type) {
    const ids = new Set(blocks.map(b => b.id));
    for (const [id, {g}] of this.blocks)
      if (!ids.has(id)) {
        g.remove();
        this.blocks.delete(id);
      }
    for (const block of blocks) {
      const figure = this.blocks.get(block.id) ?? this.makeBlock(block.id);
      const {x, y} = /** @type {Spot} */ (places.get(block.id));
      const kind = `${block.hidden ? ' hidden-branch' : ''}${block.lost ? ' lost' : ''}`;
      set(figure.g, {class: `tree-block era-${eraLook(block.era)}${kind}`});
      set(figure.g, {transform: `translate(${x} ${y})`});
      set(figure.rect, {x: -size / 2, y: -size / 2, width: size, height: size, rx: size * 0.16});
      const name = nameIn(block.miner || '0', size / 2, type);
      text(figure.label, name.words);
      set(figure.label, {'font-size': name.size});
      text(figure.pays, block.pays.length ? fitText(`→${block.pays[0]}`, type, Math.max(2 * size, 3.5 * type)) : '');
      set(figure.pays, {y: size / 2 + 0.7 * type, 'font-size': type});
      if (block.pays.length) this.written.push({x, y: y + size / 2 + 0.7 * type, w: 3 * type, h: type, r: -1});
    }
  }

  /** @param {string} id */
  makeBlock(id) {
    const g = svg('g', {}, this.root);
    const made = {g, rect: svg('rect', {}, g), label: svg('text', {}, g), pays: svg('text', {class: 'tree-pays'}, g)};
    this.blocks.set(id, made);
    return made;
  }

  /** @param {Record<string, string>} tips @param {Map<string, Spot>} places @param {number} size @param {number} type */
  drawMiners(tips, places, size, type) {
    /** @type {Map<string, number>} */
    const before = new Map();
    const r = Math.max(0.27 * size, 0.55 * type);
    for (const [id, tip] of Object.entries(tips)) {
      const place = places.get(tip);
      const figure = this.miners.get(id) ?? this.makeMiner(id);
      set(figure.g, {class: `tree-miner${place ? '' : ' none'}`});
      if (!place) continue;
      const n = before.get(tip) ?? 0;
      before.set(tip, n + 1);
      const beside = Math.min(IN_ROW, Object.values(tips).filter(other => other === tip).length);
      const x = place.x + ((n % IN_ROW) - (beside - 1) / 2) * 2.08 * r;
      const y = place.y - 0.55 * size - (1 + 2.08 * Math.floor(n / IN_ROW)) * r;
      set(figure.g, {transform: `translate(${x} ${y})`});
      set(figure.disc, {r});
      this.written.push({x, y, w: 0, h: 0, r});
      text(figure.label, nameIn(id, r, type).words);
      set(figure.label, {'font-size': type});
    }
  }

  /** @param {string} id */
  makeMiner(id) {
    const g = svg('g', {}, this.root);
    const made = {g, disc: svg('circle', {}, g), label: svg('text', {}, g)};
    this.miners.set(id, made);
    return made;
  }
}

/** The first child of a block stands beside it, the others begin a row of their own. @param {Block[]} blocks by height */
export function rowsOf(blocks) {
  /** @type {Map<string, number>} */
  const rows = new Map();
  const continued = new Set();
  let last = -1;
  for (const block of blocks) {
    const before = rows.get(block.parent);
    if (before !== undefined && !continued.has(block.parent)) rows.set(block.id, before);
    else rows.set(block.id, ++last);
    continued.add(block.parent);
  }
  return rows;
}

/** As large as the ring leaves room, with the miners over the highest branch and the payee under the lowest, whose tip is in a corner. @param {Layout} box @param {number} columns @param {number} rows */
function sizeOf({ring, r, unit}, columns, rows) {
  const room = 1.06 * (ring - r) - 8 * unit;
  return Math.min(40 * unit, (2 * room) / Math.hypot((columns - 1) * APART + 1, (rows - 1) * ROW + 2));
}
