/** When a quorum forms, its members' segments of the ring join into an arc. */

import {set, svg} from '../../core/dom.js';
import {lineFrom} from './layout.js';

/** @import {Ctx, Event} from '../../types.js' */
/** @import {Layout} from './layout.js' */

export class QuorumArc {
  /** @param {Element} root under what flies: a message is never cut in half */
  constructor(root) {
    this.arc = svg('path', {class: 'quorum', 'aria-hidden': 'true'}, root);
  }

  /** @param {Layout} box @param {{event: Event, age: number}[]} recent @param {Ctx} ctx @param {boolean} [playing] */
  draw(box, recent, ctx, playing = true) {
    const found = recent.map(r => ({...r, q: ctx.lens.quorum(r.event)})).filter(r => r.q);
    const last = found[found.length - 1];
    const isOver = last && (recent.some(r => endsCount(r.event, last.event)) || isForgotten(last, ctx));
    const shown = last && box.ring && !isOver ? last : null;
    set(this.arc, {opacity: shown ? strength(shown.age) : 0});
    if (!shown) return;
    const half = (Math.PI / Object.keys(box.nodes).length) * (playing ? shareGrown(shown.age) : 1);
    const arcs = (shown.q?.members ?? []).filter(id => box.nodes[id]).map(id => segment(box, box.nodes[id], half));
    set(this.arc, {d: arcs.join(' '), 'stroke-width': 4 * box.unit});
  }
}

/** Whether the node that has counted crashed after it. @param {Event} event @param {any} counted */
const endsCount = (event, counted) => event.kind === 'crash' && event.node === counted.node && event.seq > counted.seq;

/** Whether the node that has counted is about something else by now. @param {{q: any, event: Event}} counted @param {Ctx} ctx */
function isForgotten({q, event}, {lens, playhead}) {
  const s = playhead.shown.view?.nodes[event.node]?.services[lens.service]?.state;
  return Boolean(s && lens.hasForgotten?.(s, q.data));
}

/** Full at once, gone at the end. @param {number} age */
function strength(age) {
  return Math.min(1, (1 - age) * 2.4).toFixed(2);
}

/** Segments grow from their nodes until they touch. @param {number} age */
function shareGrown(age) {
  return Math.min(1, 0.35 + age * 3.2);
}

/** From the node's rim, or its label, to both sides. @param {Layout} box @param {import('./layout.js').Place} place @param {number} half */
function segment(box, place, half) {
  const at = (/** @type {number} */ a) =>
    `${(box.cx + box.ring * Math.cos(a)).toFixed(1)} ${(box.cy + box.ring * Math.sin(a)).toFixed(1)}`;
  const arc = (/** @type {number} */ from, /** @type {number} */ to) =>
    to > from ? `M${at(from)} A${box.ring} ${box.ring} 0 0 1 ${at(to)}` : '';
  const [before, after] = [-1, 1].map(
    way => lineFrom(box, place, /** @type {1|-1} */ (way)) + (3 * box.unit) / box.ring,
  ); // its ends are round
  return `${arc(place.angle - half, place.angle - before)} ${arc(place.angle + after, place.angle + half)}`;
}
