/**
 * The map of all that can happen: a dot is a situation, which is all moments in which every node stands the same. What is
 * chosen is played elsewhere; the map marks where that stands, and the way that it has come.
 */

import {html, nothing, render, svg} from '../../../vendor/lit-html/lit-html.js';
import {decisionsOf, kindOf, placesOf} from './layout.js';

/** @typedef {import('./layout.js').Situation} Situation */
/** @typedef {{words: string, nodes: string[], moments: number, whole: boolean, situations: Situation[]}} Told */
/** When a run has come to which situation. @typedef {[time: number, situation: number][]} Passed */

/** In pixels. */
const EDGE = 26,
  ROW = 44,
  LOW_ROW = 37,
  LOWEST_ROW = 28,
  MARGINS = 58,
  NARROW = 620,
  TIGHT = 36;
/** The keys that lead to the next dot in a direction. @type {Record<string, [number, number]>} */
const WAYS = {ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1]};
/** What is drawn in a dot, so that colour is not all that tells. @type {Record<string, string>} */
const SIGNS = {
  broken: 'M-3.2-3.2 3.2 3.2M3.2-3.2-3.2 3.2',
  stuck: 'M-2.2-3.6V3.6M2.2-3.6V3.6',
  one: 'M-3.6.2-1 3 3.8-3',
};
const LEGEND = ['open', 'one', 'other', 'stuck', 'broken'];

export class Chart {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx['i18n']} i18n @param {Told} told @param {(situation: number) => void} choose */
  constructor(root, i18n, told, choose) {
    this.root = root;
    this.i18n = i18n;
    this.words = told.words;
    this.told = told;
    this.choose = choose;
    const decisions = decisionsOf(told.situations);
    this.kinds = told.situations.map(it => kindOf(it, decisions));
    this.places = placesOf(told.situations);
    this.decisions = decisions;
    /** There is nothing to decide, and nothing breaks. */ this.isPlain = this.kinds.every(kind => kind === 'open');
    /** @type {Passed} */ this.passed = [];
    /** Where the stage stands. */ this.at = -1;
    /** What is pointed at. */ this.over = -1;
    /** Whose turn it is to be reached by Tab. */ this.turn = 0;
    this.width = 0;
    /** Rows move closer to fit into this many pixels. */ this.mostHeight = Infinity;
    /** In pixels. @type {import('./layout.js').Place[]} */ this.spots = [];
    this.seen = new ResizeObserver(([{contentRect}]) => {
      if (Math.abs(contentRect.width - this.width) < 1) return;
      this.width = contentRect.width;
      this.draw();
    });
    this.seen.observe(root);
  }

  remove() {
    this.seen.disconnect();
    render(nothing, this.root);
  }

  /** A run plays that passes these. @param {Passed} passed */
  follow(passed) {
    this.passed = passed;
    this.stand(0);
  }

  /** It is so late in that run. @param {number} time */
  stand(time) {
    const at = this.passed.findLast(([from]) => from <= time)?.[1] ?? -1;
    if (at === this.at) return;
    this.at = at;
    if (at >= 0) this.turn = at;
    this.draw();
  }

  /** The ways that the run has come, as `from to`. */
  get trodden() {
    const so = this.passed.map(([, at]) => at);
    const till = so.lastIndexOf(this.at);
    return new Set(so.slice(1, till + 1).map((at, n) => `${so[n]} ${at}`));
  }

  // -- what is said --------------------------------------------------------------------------------------------

  /** How a node stands, in words. @param {[string, boolean]} stand @param {number} n */
  describeStand([stand, isUp], n) {
    const {t} = this.i18n;
    const key = `map.${this.words}.stands.${stand}`;
    const words = this.i18n.has(key) ? t(key) : stand;
    return t(isUp ? 'map.node' : 'map.node.down', {node: this.told.nodes[n], stands: words});
  }

  /** @param {number} at */
  sentence(at) {
    const {t} = this.i18n;
    const it = this.told.situations[at];
    const comma = this.i18n.lang() === 'zh' ? '；' : '; ';
    const nodes = it.stands.map((stand, n) => this.describeStand(stand, n)).join(comma);
    return this.isPlain ? nodes : t('map.situation', {nodes, outcome: this.outcome(this.kinds[at])});
  }

  /** @param {string} kind */
  outcome(kind) {
    const {t} = this.i18n;
    const key = `map.${this.words}.${kind}`;
    return t(this.i18n.has(key) ? key : `map.${kind}`, {value: this.decisions.at(kind === 'one' ? -1 : 0) ?? ''});
  }

  // -- drawing -------------------------------------------------------------------------------------------------

  draw() {
    if (!this.width) return;
    const {t} = this.i18n;
    const {situations, moments, whole} = this.told;
    const isNarrow = this.width < NARROW;
    const [most, rows] = [Math.max(...this.places.map(({x}) => x)), this.places.map(({y}) => y)];
    const across = (this.width - 2 * EDGE) / Math.max(1, most);
    const gaps = Math.max(...rows) - Math.min(...rows);
    const row = Math.min(isNarrow ? LOW_ROW : ROW, Math.max(LOWEST_ROW, (this.mostHeight - MARGINS) / gaps));
    const height = gaps * row + MARGINS;
    this.spots = this.places.map(({x, y}) => ({x: EDGE + x * across, y: 20 + (y - Math.min(...rows)) * row}));
    const numbers = {moments: moments.toLocaleString(this.i18n.lang()), situations: situations.length};
    const shown = this.over >= 0 ? this.over : this.at;
    render(
      html`
      <p class="m-size">${t(whole ? 'map.whole' : 'map.part', numbers)}</p>
      <svg class="m-chart ${across < TIGHT ? 'tight' : ''}" width=${this.width} height=${height} role="group" aria-label=${t('map.title')} @keydown=${(/** @type {KeyboardEvent} */ e) => this.key(e)} @pointerleave=${() => this.point(-1)}>
        ${this.waysOnMap()}${situations.map((_, at) => this.dot(at, row <= LOW_ROW))}</svg>
      <p class="m-says">${shown >= 0 ? this.sentence(shown) : t('map.invitation')}</p>
      <ul class="m-legend" role="list">${LEGEND.filter(
        kind => !this.isPlain && this.kinds.includes(/** @type {any} */ (kind)),
      ).map(
        kind => html`
        <li><svg width="22" height="22" viewBox="-11 -11 22 22" aria-hidden="true" class="m-dot ${kind}"><circle r="8"></circle><path d=${SIGNS[kind] ?? ''}></path></svg>${this.outcome(kind)}</li>`,
      )}</ul>`,
      this.root,
    );
  }

  /** The ways, those last that matter now. */
  waysOnMap() {
    const {trodden, over} = this;
    const of = (/** @type {number} */ from, /** @type {number} */ to) =>
      trodden.has(`${from} ${to}`) ? 'trodden' : from === over || to === over ? 'near' : '';
    const ways = this.told.situations.flatMap(({after}, from) => after.map(to => ({from, to, look: of(from, to)})));
    return ways
      .sort((a, b) => a.look.length - b.look.length)
      .map(({from, to, look}) => svg`<path class="m-way ${look} ${this.kinds[to]}" d=${this.curve(from, to)}></path>`);
  }

  /** @param {number} from @param {number} to */
  curve(from, to) {
    const [a, b] = [this.spots[from], this.spots[to]];
    const bend = a.x === b.x ? 30 : (b.x - a.x) / 2;
    return `M${a.x} ${a.y}C${a.x + bend} ${a.y} ${b.x - (a.x === b.x ? -30 : bend)} ${b.y} ${b.x} ${b.y}`;
  }

  /** @param {number} at @param {boolean} isSmall */
  dot(at, isSmall) {
    const {stands, moments} = this.told.situations[at];
    const kind = this.kinds[at];
    const {x, y} = this.spots[at];
    const size = (isSmall ? 6.5 : 7.5) + Math.min(isSmall ? 3 : 5, Math.log10(moments) * 1.6);
    const label = stands.map(([stand, isUp]) => (isUp ? '' : '×') + initialsOf(stand)).join(isSmall ? '' : '\u2009');
    return svg`<g class="m-dot ${kind} ${at === this.at ? 'here' : ''}" transform="translate(${x} ${y})" role="button" tabindex=${at === this.turn ? 0 : -1} data-at=${at}
        aria-label="${this.sentence(at)} ${label}" aria-current=${at === this.at ? 'true' : 'false'} @click=${() => this.choose(at)} @pointerenter=${() => this.point(at)} @focus=${() => this.point(at)}>
      <circle class="m-hit" r="18"></circle>${at === this.at ? svg`<circle class="m-halo" r=${size + 5}></circle>` : nothing}
      <circle r=${size}></circle><path d=${SIGNS[kind] ?? ''}></path><text y=${size + (isSmall ? 10 : 12)}>${label}</text></g>`;
  }

  /** @param {number} at */
  point(at) {
    if (at === this.over) return;
    this.over = at;
    this.draw();
  }

  /** To the nearest dot on that side; Enter plays the way to it. @param {KeyboardEvent} e */
  key(e) {
    const from = Number(/** @type {HTMLElement} */ (e.target).dataset.at ?? this.turn);
    if (e.key === 'Enter' || e.key === ' ') this.choose(from);
    else if (WAYS[e.key]) this.reach(from, WAYS[e.key]);
    else return;
    e.preventDefault();
    e.stopPropagation();
  }

  /** @param {number} from @param {[number, number]} way */
  reach(from, [dx, dy]) {
    const {x, y} = this.spots[from];
    const far = this.spots.map(spot => {
      const [along, aside] = [
        (spot.x - x) * dx + (spot.y - y) * dy,
        Math.abs((spot.x - x) * dy) + Math.abs((spot.y - y) * dx),
      ];
      return along > 1 ? along + 2 * aside : Infinity;
    });
    const next = far.indexOf(Math.min(...far));
    if (!Number.isFinite(far[next])) return;
    this.turn = next;
    this.draw();
    /** @type {SVGElement|null} */ (this.root.querySelector(`[data-at='${next}']`))?.focus();
  }
}

/** Where there is no room for more: of words their first letters. @param {string} stand */
const initialsOf = stand =>
  stand.length > 3
    ? stand
        .split(' ')
        .map(word => (/^\p{L}/u.test(word) ? word[0] : word))
        .join('')
    : stand;
