/** What messages look like, as shapes in the terms of SVG. Stills keep them as elements; stamps.js paints them on a canvas. */

import {svg} from '../../core/dom.js';
import {directionAt, offWords, pointsOf} from './tracks.js';

/** @import {MessageLook} from '../../types.js' */
/** @typedef {import('./messages.js').Figure} Figure */
/** @typedef {import('./pills.js').Pill} Pill */
/** @typedef {[tag: 'circle'|'rect'|'polyline'|'text', attributes: Record<string, any>, words?: string]} Shape */

const PAPER = 'var(--paper)',
  INK = 'var(--ink)',
  MUTED = 'var(--muted)',
  ALARM = 'var(--alarm)';

/** The opacity of a way whose end a message does not reach. */
const FAINT = 0.45;

/** A pale colour has a darker one for lines. @param {MessageLook} look */
export const lineColour = ({color}) => `var(--${color}-line, var(--${color}))`;

/** @param {Shape[]} shapes @param {Element} root */
export function drawShapes(shapes, root) {
  for (const [tag, attributes, words] of shapes) {
    const el = svg(tag, attributes, root);
    if (words) el.textContent = words;
  }
}

/** @param {number[]} points @param {string} stroke @param {number} width @returns {Shape} */
const path = (points, stroke, width, opacity = 1) => [
  'polyline',
  {points: points.join(' '), fill: 'none', stroke, 'stroke-width': width, 'stroke-linecap': 'round', opacity},
];

/** @param {MessageLook} look @param {number} r @returns {Shape[]} */
export function dot(look, r, cx = 0, cy = 0) {
  const edge = `var(--${look.color}-edge, ${PAPER})`;
  const paint = look.reply
    ? {r: r - 1, fill: PAPER, stroke: lineColour(look), 'stroke-width': look.small ? 1.6 : 2.4}
    : {r, fill: `var(--${look.color})`, stroke: edge, 'stroke-width': 1.4};
  return [['circle', {cx, cy, ...paint, opacity: look.small ? 0.55 : 1}]];
}

/** @param {number} x @param {number} y @param {number} w @param {number} h @param {number} rx */
const around = (x, y, w, h, rx) => ({x: x - w / 2, y: y - h / 2, width: w, height: h, rx: Math.min(rx, h / 2)});

/** A request is filled; a reply is hollow, and so is what is pale. A veil of ink over the fill gives the words their contrast in every theme.
 * @param {MessageLook} look @param {Pill} pill @returns {Shape[]} */
export function pillShapes(look, pill, x = 0, y = 0, lost = false) {
  const {lines, w, h, type, pale} = pill;
  const box = around(x, y, w, h, 0.85 * type);
  const hollow = look.reply || lost || pale;
  const on = `var(--${look.color}-edge, ${PAPER})`;
  const font = {fill: pale ? MUTED : hollow ? INK : on, 'font-size': type, 'font-weight': 600, 'text-anchor': 'middle'};
  /** @type {Shape[]} */
  const body = hollow
    ? [['rect', {...box, fill: PAPER, stroke: lost ? ALARM : lineColour(look), 'stroke-width': pale ? 1 : 2}]]
    : [
        ['rect', {...box, fill: `var(--${look.color})`, stroke: on, 'stroke-width': 1.4}],
        ['rect', {...box, fill: INK, opacity: 0.16}],
      ];
  return [...(lost || pill.tie || pill.isMain ? [] : [nose(look, pill, x, y)]), ...body].concat(
    lines.flatMap((words, i) => {
      const middle = y + 1.15 * type * (i - (lines.length - 1) / 2);
      /** @type {Shape} */ const text = ['text', {x, y: middle + 0.34 * type, ...font}, words];
      return lost
        ? [path([x - (w - type) / 2, middle + 1, x + (w - type) / 2, middle + 1], ALARM, 1.4, 0.7), text]
        : [text];
    }),
  );
}

/** @param {number} x @param {number} y its tip @param {{ux: number, uy: number}} way @param {number} s */
const arrowhead = (x, y, {ux, uy}, s) => [
  ...[x - s * (ux + 0.6 * uy), y - s * (uy - 0.6 * ux), x, y],
  ...[x - s * (ux - 0.6 * uy), y - s * (uy + 0.6 * ux)],
];

/** @param {Pill['l']} l @param {number} [from] a share of it */
const cornersOf = (l, from) => pointsOf(l, from).flatMap(({x, y}) => [x, y]);

/** From the end of a pill's track to its receiver. @param {Pill} pill */
function wayOn({l, b, tie}) {
  const far = Math.hypot(l.x2 - b.x, l.y2 - b.y);
  return tie || !far || l.via ? directionAt(l, 1) : {ux: (l.x2 - b.x) / far, uy: (l.y2 - b.y) / far};
}

/** A tip on a pill's edge says which way it goes. @param {MessageLook} look @param {Pill} pill @param {number} x @param {number} y @returns {Shape} */
function nose(look, {l, w, h, type}, x, y) {
  const round = Math.min(0.85 * type, h / 2);
  const isInside = (/** @type {number} */ far) =>
    Math.hypot(Math.max(0, Math.abs(l.ux) * far - w / 2 + round), Math.max(0, Math.abs(l.uy) * far - h / 2 + round)) <
    round;
  let edge = h / 2;
  while (isInside(edge)) edge++;
  const tip = edge + 0.7 * type;
  return [
    'polyline',
    {points: arrowhead(x + l.ux * tip, y + l.uy * tip, l, 0.62 * type).join(' '), fill: lineColour(look)},
  ];
}

/** The whole way of a message that has words, from its sender along its track to an arrowhead; fainter if it is pale or will not get there.
 * @param {MessageLook} look @param {Pill} pill @returns {Shape[]} */
export function route(look, pill) {
  const {l, m, a, b, stop, type, tie, pale} = pill;
  const opacity = pale || (stop < 1 && !m.held) ? FAINT : 1;
  const colour = lineColour(look);
  const [start, end] = l.rims ?? [l.x1, l.x2];
  const isOwnWay = !(l.rims || l.via || tie);
  const between = isOwnWay ? [a.x, a.y, b.x, b.y] : cornersOf(l);
  const from = isOwnWay ? offWords(pill, {x: start, y: l.y1}, a) : {x: start, y: l.y1};
  const to = isOwnWay ? offWords(pill, {x: end, y: l.y2}, b) : {x: end, y: l.y2};
  return [
    path([from.x, from.y, ...between, to.x, to.y], colour, 1.8, 0.6 * opacity),
    path(arrowhead(to.x, to.y, l.rims ? {ux: 1, uy: 0} : wayOn(pill), type / 2), colour, 2, opacity),
    ...(tie ? [path([a.x, a.y, tie.x, tie.y], colour, 1.2), ...dot(look, 0.42 * type, tie.x, tie.y)] : []),
  ];
}

/** Which way a dot goes, for a picture that stands still; one of few says to whom, also if it is lost. @param {Figure} figure @returns {Shape[]} */
export function heading({x, y, r, l, m, glyph, aims, stop, dead, doomed}) {
  const colour = lineColour(glyph);
  const [tipX, tipY] = [x + l.ux * (r + 6), y + l.uy * (r + 6)];
  const isLost = dead || doomed;
  if (!aims) return isLost ? [] : [path(arrowhead(tipX, tipY, l, 4.5), colour, 1.6, glyph.small ? 0.4 : 1)];
  const [start, end] = l.rims ?? [l.x1, l.x2];
  const from = isLost ? [start, l.y1, l.x1, l.y1] : [x + l.ux * r, y + l.uy * r];
  const part = ((x - l.x1) * l.ux + (y - l.y1) * l.uy) / Math.hypot(l.x2 - l.x1, l.y2 - l.y1);
  const way = l.via ? cornersOf(l, isLost ? 0 : part) : [...from, l.x2, l.y2, end, l.y2];
  const opacity = isLost || (stop < 1 && !m.held) ? FAINT : 1;
  return [
    path(way, colour, 1.8, 0.6 * opacity),
    path(arrowhead(end, l.y2, l.rims ? {ux: 1, uy: 0} : directionAt(l, 1), r), colour, 2, opacity),
  ];
}

/** Around one that is held (dotted: plainly something to click) or chosen. @param {Figure} figure @param {boolean} chosen @returns {Shape[]} */
export function outline({x, y, r, pill, centre}, chosen) {
  const box = pill
    ? around(centre.x, centre.y, pill.w + 7, pill.h + 7, pill.type + 2)
    : around(x, y, 2 * r + 8, 2 * r + 8, r + 4);
  const line = chosen
    ? {stroke: 'var(--accent)', 'stroke-width': 2.6}
    : {stroke: INK, 'stroke-width': 1.8, 'stroke-dasharray': '3 3'};
  return [['rect', {...box, fill: 'none', ...line}]];
}

/** It grows with a wall's large dots. @param {number} r a dot's radius */
export const crossReach = r => Math.max(5, 3 * (r - 6));

/** Where one was lost. A heartbeat leaves a quiet mark, a pill has the cross on its corner. @param {Figure} figure @returns {Shape[]} */
export function cross({glyph, pill, centre, l, ...figure}) {
  const {x, y} = pill
    ? {x: centre.x + (l.ux < 0 ? -1 : 1) * (pill.w / 2 + 1), y: centre.y + (l.uy < 0 ? -1 : 1) * (pill.h / 2 - 3)}
    : figure;
  const s = glyph.small ? 3 : crossReach(figure.r);
  const points = [x - s, y - s, x + s, y + s, x, y, x + s, y - s, x - s, y + s];
  if (glyph.small) return [path(points, MUTED, 1.5, 0.6)];
  const width = Math.max(2.8, 0.4 * s);
  return [path(points, PAPER, width + 2.7), path(points, ALARM, width)];
}

/** A figure's pill where it is now. @param {Figure} figure @returns {Shape[]} */
export function spoken(figure) {
  const {glyph, pill, centre, dead, doomed} = figure;
  const crossed = pill?.tie && pill.isTouchable ? {...figure, ...pill.tie, pill: undefined} : figure;
  return pill
    ? [
        ...pillShapes(glyph, pill, centre.x, centre.y, dead || figure.mark === 'drop'),
        ...(dead || doomed ? cross(crossed) : []),
      ]
    : [];
}
