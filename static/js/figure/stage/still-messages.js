/** Draws the messages of *Details* as SVG elements instead of on a canvas, for pictures that are printed or saved. */

import {svg} from '../../core/dom.js';
import {cross, dot, drawShapes, heading, lineColour, outline, route, spoken} from './glyphs.js';

/** Adds the messages on the stage's canvas to `root` as SVG elements: first their lines, then their dots, then their
 * labels. @param {import('./messages.js').Messages} messages @param {Element} root */
export function drawMessages({figures, gone}, root) {
  const all = [...gone, ...figures];
  const layer = (/** @type {{left: number}} */ {left}) =>
    left < 1 ? svg('g', {opacity: Math.min(1, 2.5 * left)}, root) : root;
  for (const {l, glyph, pill, dead, left, ...figure} of all) {
    const {x, y} = pill ? (pill.tie ?? (l.rims ? {x: l.x1, y: l.y1} : pill.a)) : figure; // the smallest stills show no routes
    const faint = {stroke: lineColour(glyph), 'stroke-opacity': glyph.small ? 0.14 : 0.35, 'stroke-width': 1.4};
    if (!dead && !l.via) svg('line', {x1: l.x1, y1: l.y1, x2: x, y2: y, ...faint}, root);
    if (pill) drawShapes(route(glyph, pill), layer({left}));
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
