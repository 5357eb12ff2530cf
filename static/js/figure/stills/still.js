/** A moment of the stage as a drawing that stands still: the stage's own picture, with the messages in flight drawn
 * as shapes instead of on a canvas, so that it can be printed at any size. */

import {svg} from '../../core/dom.js';
import {cross, dot, drawShapes, heading, lineColour, outline, route, spoken} from '../stage/glyphs.js';

/** @param {import('../stage/stage.js').Stage} stage @param {import('../../types.js').Ctx} ctx @param {number} seq @param {string} label
 *  @param {number} [at] in virtual µs, where messages have gone on since that event @returns {SVGSVGElement} */
export function stillOf(stage, ctx, seq, label, at) {
  const {store} = ctx;
  const view = store.viewAt(seq);
  if (!view) throw new Error(`no view at ${seq}`);
  const shown = {
    time: at ?? view.time,
    seq,
    view,
    event: store.event(seq),
    live: false,
    playing: false,
    speed: 0.02, // the usual pace, at which what was lost is still seen
    branch: store.branch,
  };
  ctx.playhead.shown = shown;
  stage.draw(shown, {all: true});
  const still = /** @type {SVGSVGElement} */ (stage.svg.cloneNode(true));
  for (const el of still.querySelectorAll('[tabindex]')) {
    for (const name of ['tabindex', 'role', 'aria-label', 'aria-hidden']) el.removeAttribute(name);
  }
  still.setAttribute(
    'viewBox',
    [...stage.shift.map(px => -px), stage.root.clientWidth, stage.root.clientHeight].join(' '),
  );
  still.removeAttribute('width');
  still.removeAttribute('height');
  still.setAttribute('class', 'lt-still stage');
  still.setAttribute('role', 'img');
  still.setAttribute('aria-label', label);
  drawMessages(stage.messages, svg('g', {class: 'still-messages'}, still));
  return still;
}

/** What the stage has on its canvas, as elements: lines, then dots, then pills.
 * @param {import('../stage/messages.js').Messages} messages @param {Element} root */
export function drawMessages({figures, gone}, root) {
  const all = [...gone, ...figures];
  const layer = (/** @type {{left: number}} */ {left}) =>
    left < 1 ? svg('g', {opacity: Math.min(1, 2.5 * left)}, root) : root;
  for (const {l, glyph, pill, dead, left, ...figure} of all) {
    const {x, y} = pill ? (pill.tie ?? (l.rims ? {x: l.x1, y: l.y1} : pill.a)) : figure; // the smallest stills show no routes
    const faint = {stroke: lineColour(glyph), 'stroke-opacity': glyph.small ? 0.14 : 0.35, 'stroke-width': 1.4};
    if (!dead && !l.via && !figure.isOrphan) svg('line', {x1: l.x1, y1: l.y1, x2: x, y2: y, ...faint}, root);
    if (pill) drawShapes(route(glyph, pill, figure.isOrphan), layer({left}));
  }
  for (const figure of all) {
    const {m, glyph, r, pill, dead, doomed, waiting} = figure;
    const {x, y} = pill ? figure.centre : figure; // the smallest stills show the dot under a pill
    const isLost = dead || doomed;
    if (!isLost) drawShapes(dot(glyph, r, x, y), root);
    if (pill) continue;
    const mark = isLost ? cross(figure) : m.held ? outline(figure, false) : [];
    drawShapes([...(waiting ? [] : heading(figure)), ...mark], layer(figure));
  }
  for (const figure of all.filter(({pill}) => pill))
    drawShapes([...spoken(figure), ...(figure.m.held && !figure.dead ? outline(figure, false) : [])], layer(figure));
}
