/** What the network does to the ring: walls between the groups of a partition, links drawn broken, slow ones dotted. */

import {wayBetween} from './detours.js';
import {drawEnclosure, enclosures, nearest} from './enclosure.js';
import {areaOf, discsOf, distanceTo, usualPart} from './labels.js';
import {line, withClientAt} from './layout.js';
import {along, awayFrom, lengthOf} from './tracks.js';
import {svg} from '../../core/dom.js';
import {bodyOf} from '../../core/events.js';
import {textWidth} from '../../core/widths.js';
import {isSeparated, slowLinks} from './facts.js';
import {isPartial, wallsOf} from './wall.js';

/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../types.js').NetworkState} Network */
/** @typedef {import('./messages.js').Line} Line */
/** @typedef {import('./tracks.js').Taken} Taken */
/** @typedef {{i18n: import('../../types.js').I18n, isTimed: boolean, absent: string[]}} Telling
 *   isTimed: a slow link says its delay; absent: who is not shown */

export class Links {
  /** @param {Element} parent */
  constructor(parent) {
    this.root = svg('g', {class: 'links', 'aria-hidden': 'true'}, parent);
    /** @type {any} */ this.drawn = null;
    /** Where its words and cuts are. @type {Taken[]} */ this.written = [];
  }

  /** @param {Layout} box @param {Network} network @param {{src: string, dst: string}|null} hovered @param {Telling} telling */
  draw(box, network, hovered, telling) {
    const {isTimed, absent, i18n} = telling;
    const key = [box, network, hovered?.src, hovered?.dst, isTimed, `${absent}`, i18n.lang()];
    if (this.drawn && key.every((k, i) => k === this.drawn[i])) return;
    this.drawn = key;
    this.root.replaceChildren();
    this.written = [];
    for (const capsules of enclosures(box, network.groups, absent)) this.drawSide(box, capsules, telling);
    if (hovered) this.drawHovered(box, hovered);
    for (const [a, b] of strays(box, network.groups)) {
      const d = `M${a.x} ${a.y} Q${a.x} ${b.y} ${b.x} ${b.y}`; // round the outside of the ring
      svg('path', {class: 'belongs', d, 'stroke-width': box.clientR / 2}, this.root);
    }
    this.drawSlow(box, network, telling);
    for (const [a, b] of cutLinks(network, box.column ? [] : Object.keys(box.nodes)))
      this.drawCut(box, a, b, network.cut);
    for (const [a, b] of wallsOf(box, network.groups))
      svg('line', {class: 'bar', x1: a.x, y1: a.y, x2: b.x, y2: b.y, 'stroke-width': 4 * box.unit}, this.root);
    for (const {x, y} of lonelyClients(box, network.groups))
      svg('circle', {class: 'bar', cx: x, cy: y, r: box.clientR + 5, fill: 'none', 'stroke-width': 3}, this.root);
  }

  /** Its first corridor says what it is, or it would look like a broken link.
   * @param {Layout} box @param {import('./enclosure.js').Capsule[]} capsules @param {Telling} telling */
  drawSide({type, bare}, capsules, {i18n}) {
    drawEnclosure(capsules, this.root);
    const [{a, b}] = capsules;
    if (bare || a === b) return;
    const words = i18n.t('stage.side.own');
    const place = {x: (a.x + b.x) / 2, y: (a.y + b.y) / 2};
    this.written.push({...place, w: textWidth(words, type), h: type, r: -1});
    svg('text', {class: 'delay', ...place, 'font-size': type}, this.root).textContent = words;
  }

  /** @param {Layout} box @param {{src: string, dst: string}} link */
  drawHovered(box, {src, dst}) {
    const l = line(box, src, dst);
    if (l) svg('line', {class: 'hover', x1: l.x1, y1: l.y1, x2: l.x2, y2: l.y2}, this.root);
  }

  /** A dotted line and the word “slow”, which of many links only the first has.
   * @param {Layout} box @param {Network} network @param {Telling} telling */
  drawSlow(box, network, {i18n, isTimed, absent}) {
    const slow = slowLinks(network).flatMap(link => {
      const l = wayBetween(box, link.src, link.dst);
      return l && !absent.includes(link.src) && !absent.includes(link.dst) ? [{...link, l}] : [];
    });
    const isMany = slow.length > FEW;
    const hasTimes = isTimed && !box.gutter;
    const key = hasTimes ? 'stage.slow.by' : isMany && !box.gutter ? 'stage.slow.many' : 'stage.slow';
    this.root.classList.toggle('all-slow', isMany);
    for (const {l} of slow) {
      const {x1, y1, x2, y2, via} = l;
      if (via) svg('path', {class: 'slow', fill: 'none', d: `M${x1} ${y1}Q${via.x} ${via.y} ${x2} ${y2}`}, this.root);
      else svg('line', {class: 'slow', x1, y1, x2, y2}, this.root);
    }
    const others = this.written.length;
    for (const {src, dst, both, micros, l} of slow.slice(0, MOST_DELAYS)) {
      const time = `${micros < 10_000 ? Math.round(micros / 100) / 10 : Math.round(micros / 1000)} ms`;
      const said = isMany && this.written.length > others ? hasTimes && time : i18n.t(key, {time});
      if (!said) break;
      const forms = [said, ...(hasTimes ? [time] : [])].map(one => (both || box.gutter ? one : withArrow(one, l)));
      const [found] = forms.flatMap(words => this.placeOf(box, words, l, both, isMany) ?? []);
      if (!found) continue;
      const {words, place} = found;
      const looks = {class: 'delay', ...place, 'font-size': box.type, 'data-link': `${src} ${dst}`};
      svg('text', looks, this.root).textContent = words;
    }
  }

  /** Takes the first free place for a slow link's words. @param {Layout} box @param {string} words @param {Line} l
   * @param {boolean} both whether it is slow both ways @param {boolean} isMany whether many links are slow */
  placeOf(box, words, l, both, isMany) {
    const size = {w: textWidth(words, box.type), h: box.type, r: -1};
    const beside = isMany && !box.gutter ? [] : placesBeside(box, l, size);
    const shares = box.gutter ? [] : [both ? 0.36 : 0.64, 0.5]; // beside the middle, where lines cross; one-way near its end
    const onLine = shares.map(at => along(l, at)).filter(point => isClearOfDiscs(box, areaOf({...point, ...size})));
    const place = [...beside, ...onLine].find(point => !this.written.some(it => overlap(it, {...point, ...size})));
    if (place) this.written.push({...place, ...size});
    return place && {words, place};
  }

  /** A broken line with a bar where it is cut; an arrow shows the direction that carries nothing.
   * @param {Layout} box @param {string} a @param {string} b @param {[string, string][]} cut */
  drawCut(box, a, b, cut) {
    const both = cut.some(([x, y]) => x === b && y === a);
    if (both && a > b) return;
    const l = line(box, a, b);
    if (!l) return;
    const u = box.unit;
    const shift = both ? 0 : 7 * u;
    const g = svg('g', {class: 'cut', transform: `translate(${-l.uy * shift} ${l.ux * shift})`}, this.root);
    const {x, y} = along(l, 0.5);
    this.written.push({x, y, w: 0, h: 0, r: 10 * u});
    svg('line', {x1: l.x1, y1: l.y1, x2: l.x2, y2: l.y2}, g);
    svg(
      'path',
      {class: 'gap', d: `M${x - l.ux * 15 * u} ${y - l.uy * 15 * u} L${x + l.ux * 15 * u} ${y + l.uy * 15 * u}`},
      g,
    );
    svg('path', {class: 'stop', d: both ? crossAt(x, y, 9 * u) : wallAt(x, y, l, 10 * u)}, g);
  }
}

/** @param {number} x @param {number} y @param {number} s */
function crossAt(x, y, s) {
  return `M${x - s} ${y - s} L${x + s} ${y + s} M${x + s} ${y - s} L${x - s} ${y + s}`;
}

/** An arrow that meets a wall. @param {number} x @param {number} y @param {{ux: number, uy: number}} l @param {number} s */
function wallAt(x, y, {ux, uy}, s) {
  const wall = `M${x - uy * s} ${y + ux * s} L${x + uy * s} ${y - ux * s}`;
  const tip = `${x - ux * 3} ${y - uy * 3}`;
  const back = (/** @type {number} */ side) =>
    `${x - ux * (3 + s * 0.8) - uy * side * s * 0.6} ${y - uy * (3 + s * 0.8) + ux * side * s * 0.6}`;
  return `${wall} M${back(1)} L${tip} L${back(-1)}`;
}

/** @param {string} words @param {Line} l */
function withArrow(words, {ux, uy}) {
  if (Math.abs(uy) > Math.abs(ux)) return `${words} ${uy > 0 ? '↓' : '↑'}`;
  return ux > 0 ? `${words} →` : `← ${words}`;
}

/** @param {Taken} a @param {Taken} b */
const overlap = (a, b) => Math.abs(a.x - b.x) < (a.w + b.w) / 2 && Math.abs(a.y - b.y) < (a.h + b.h) / 2;

/** @param {Layout} box @param {import('./labels.js').Area} area */
const isClearOfDiscs = ({nodes, clients, r, clientR}, area) =>
  Object.values(nodes).every(it => discsOf(it, r).every(disc => distanceTo(disc, area) > disc.r)) &&
  Object.values(clients).every(it => distanceTo(it, area) > 1.3 * clientR);

/** Where words can stand beside a line, which is left to its messages: clear of discs and labels, outside the ring first.
 * A gutter has room only under the line's end.
 * @param {Layout} box @param {Line} l @param {{w: number, h: number}} size */
function placesBeside(box, l, {w, h}) {
  if (box.gutter) return [{x: Math.max(w, box.gutter.left + box.gutter.right) / 2, y: Math.max(l.y1, l.y2) + h}];
  const away = (Math.abs(l.uy) * w + Math.abs(l.ux) * h) / 2 + box.type;
  const figures = [...Object.values(box.nodes), ...Object.values(box.clients)];
  const isFree = (/** @type {{x: number, y: number}} */ point) => {
    const area = areaOf({...point, w, h});
    const meets = (/** @type {typeof area} */ it) =>
      it.left < area.right && it.right > area.left && it.top < area.bottom && it.bottom > area.top;
    if (area.left < 0 || area.right > box.w || area.top < box.top || area.bottom > box.h) return false;
    return isClearOfDiscs(box, area) && !figures.some(it => it.label && meets(usualPart(it.label, box.type)));
  };
  const at = (/** @type {number} */ share, /** @type {number} */ far) => {
    const {x, y} = along(l, share);
    const out = Math.sign((y - box.cy) * l.ux - (x - box.cx) * l.uy) || 1;
    return [out, -out].map(way => ({x: x - way * far * l.uy, y: y + way * far * l.ux}));
  };
  const pastDiscs = lengthOf(l) < w ? at(0.5, away + box.r) : [];
  return [...[0.5, 0.35, 0.65].flatMap(share => at(share, away)), ...pastDiscs].filter(isFree);
}

/** So many slow links stand out; of more, as between sites, the lines are fainter. So many delays can be read at all. */
const FEW = 4,
  MOST_DELAYS = 12;

/** Cuts that no wall shows. @param {Network} network @param {string[]} [ids] the nodes on the ring @returns {[string, string][]} */
export function cutLinks({cut, groups}, ids = []) {
  const unwalled = isPartial(ids, groups) ? ids : [];
  return cut.filter(link => !isSeparated(groups, ...link) || link.every(id => unwalled.includes(id)));
}

/** The places of clients that reach no server: no wall across the ring shows that. @param {Layout} box @param {string[][]} groups */
export const lonelyClients = ({nodes, clients}, groups) =>
  Object.keys(clients)
    .filter(id => Object.keys(nodes).every(node => isSeparated(groups, id, node)))
    .map(id => clients[id]);

/** @param {Layout} box */
const countLabels = ({nodes}) => Object.values(nodes).filter(({label}) => label).length;

/** A lesson's run is known beforehand, so from the start each client has the corner that faces its side of the first cut.
 * The choice depends on the nodes' angles and not on the frame, which changes with every vote and panel. But a client that
 * is on its side already takes no node's label away.
 * @param {Layout} box @param {import('../../types.js').Ctx['store']} store
 * @param {string[][][]} [planned] partitions that the store may not have yet @returns {Layout} */
export function seatClients(box, store, planned = []) {
  const ids = Object.keys(box.clients);
  const changes = store.range(1, store.head).filter(({kind}) => kind === 'network');
  /** @type {string[][][]} */ const partitions = [
    ...planned,
    ...changes.map(event => bodyOf.network(event).state.groups),
  ];
  const cut = partitions.find(
    groups => groups.flat().some(id => ids.includes(id)) && wallsOf(box, groups).length === 1,
  );
  let seated = box;
  /** @type {string[]} */ const settled = [];
  for (const id of ids) {
    const own = cut?.find(group => group.includes(id))?.flatMap(it => box.nodes[it] ?? []);
    if (!own?.length) continue;
    const facing = (/** @type {{side: number, y: number}} */ {side, y}) =>
      own.reduce((sum, {angle}) => sum + side * Math.cos(angle) + Math.sign(y - box.cy) * Math.sin(angle), 0);
    const {clients, free = []} = seated;
    const open = [...ids.filter(it => !settled.includes(it)).map(it => clients[it]), ...free];
    const merit = (/** @type {typeof open[0]} */ place) => facing(place) + (place.side === clients[id].side ? 0.01 : 0);
    const best = open.reduce((one, other) => (merit(other) > merit(one) ? other : one), clients[id]);
    const moved = best === clients[id] ? seated : withClientAt(seated, id, best);
    const isAstray = strays(seated, cut ?? []).some(([place]) => place === clients[id]);
    if (isAstray || countLabels(moved) >= countLabels(seated)) seated = moved;
    settled.push(id);
  }
  return seated;
}

/** Clients keep their places. Each that stands behind the wall is joined to the nearest node of its own side.
 * @param {Layout} box @param {string[][]} groups @returns {import('./wall.js').Segment[]} */
export function strays(box, groups) {
  const walls = wallsOf(box, groups);
  if (walls.length !== 1) return [];
  const [a, b] = walls[0];
  const sideOf = (/** @type {typeof a} */ {x, y}) => Math.sign((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x));
  return Object.entries(box.clients).flatMap(([id, client]) => {
    const own = groups.filter(group => group.includes(id)).flatMap(group => group.flatMap(it => box.nodes[it] ?? []));
    if (!own.length || own.some(node => sideOf(node) === sideOf(client))) return [];
    return [[client, nearest(own, client)]];
  });
}

/** The link whose line passes nearest to a point, if near enough. @param {Layout} box @param {number} x @param {number} y
 *  @param {number} slop */
export function linkAt(box, x, y, slop) {
  const ids = [...Object.keys(box.nodes)];
  let best = null;
  let nearest = slop;
  for (let i = 0; i < ids.length; i++) {
    for (let k = i + 1; k < ids.length; k++) {
      const l = line(box, ids[i], ids[k]);
      if (!l) continue;
      const away = awayFrom(along(l, 0), along(l, 1), {x, y});
      if (away < nearest) {
        nearest = away;
        best = {src: ids[i], dst: ids[k]};
      }
    }
  }
  return best;
}
