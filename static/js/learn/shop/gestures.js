/** Presses and drags on the shop's picture. */

import {onInterrupt} from '../../core/pointers.js';
import {between, distance, SERVER_RADIUS} from './layout.js';

/** @typedef {import('./layout.js').Point} Point */
/** @typedef {import('./layout.js').Layout} Layout */
/** A pointer that is down. `kind` and `id` are those of what it went down on.
 * @typedef {{kind?: import('./picture.js').Kind, id: string, from: Point, to: Point, hasMoved: boolean}} Stroke */

/** In the picture's units: a pointer that moves less than this presses. */
const PRESS_SLACK = 22;

/** The smaller side of the cut that a stroke means, or none. The stroke counts as a line without ends, so a short one will
 * do. A server that it runs through is cut off, and so is one that it grazes if no other is.
 * @param {Layout} layout @param {Point} from @param {Point} to @returns {string[]} */
export function sideOf({servers, centre}, from, to) {
  const length = distance(from, to);
  const places = [...servers.values()];
  const along = Array.from({length: 21}, (_, i) => between(from, to, i / 20));
  const reach = Math.max(...places.map(it => distance(it, centre))) + SERVER_RADIUS;
  if (length < PRESS_SLACK || along.every(it => distance(it, centre) > reach)) return [];
  const offset = (/** @type {Point} */ p) =>
    ((to.x - from.x) * (p.y - from.y) - (to.y - from.y) * (p.x - from.x)) / length;
  const outward = offset(centre) > 0 ? -1 : 1;
  const beyond = (/** @type {number} */ slack) =>
    [...servers].filter(([, p]) => outward * offset(p) > -slack).map(([id]) => id);
  const side = [beyond(0.4 * SERVER_RADIUS), beyond(SERVER_RADIUS)].find(it => it.length) ?? [];
  return 2 * side.length > servers.size ? [...servers.keys()].filter(id => !side.includes(id)) : side;
}

/** The server on which a person or a letter is dropped, or ''. @param {Layout} layout @param {Point} point */
export function serverAt({servers}, point) {
  const [[id, place]] = [...servers].sort(([, a], [, b]) => distance(a, point) - distance(b, point));
  return distance(place, point) < 2.2 * SERVER_RADIUS ? id : '';
}

/** What a stroke does if it ends now. One that stays on its server is a press, however shaky.
 * @param {Layout} layout @param {Stroke} stroke @returns {{does: 'press'|'send'|'carry'|'cut', servers: string[]}} */
export function meaningOf(layout, {kind, id, from, to, hasMoved}) {
  const server = kind === 'server' && layout.servers.get(id);
  const isNear = kind && distance(from, to) < 2 * PRESS_SLACK && kind !== 'server';
  if (!hasMoved || isNear || (server && distance(server, to) < SERVER_RADIUS + 8)) return {does: 'press', servers: []};
  if (kind === 'person') return {does: 'send', servers: [serverAt(layout, to)].filter(Boolean)};
  if (kind === 'letter') return {does: 'carry', servers: [serverAt(layout, to)].filter(Boolean)};
  return {does: 'cut', servers: sideOf(layout, from, to)};
}

/**
 * Follows one pointer at a time.
 * @param {SVGSVGElement} canvas
 * @param {{claims: (stroke: Stroke) => boolean, show: (stroke: Stroke|null) => void, end: (stroke: Stroke) => void}} view
 * `claims` says whether a finger drags here. Elsewhere it scrolls the page
 */
export function listen(canvas, {claims, show, end}) {
  /** @type {Stroke|null} */ let stroke = null;
  const pointOf = (/** @type {PointerEvent} */ e) =>
    new DOMPoint(e.clientX, e.clientY).matrixTransform(canvas.getScreenCTM()?.inverse());
  const drop = () => show((stroke = null));
  canvas.addEventListener('pointerdown', e => {
    if (!e.isPrimary || e.button) return;
    const {kind, id = ''} = /** @type {any} */ (e.target).closest('[data-kind]')?.dataset ?? {};
    canvas.setPointerCapture(e.pointerId);
    onInterrupt(e, drop);
    show((stroke = {kind, id, from: pointOf(e), to: pointOf(e), hasMoved: false}));
  });
  canvas.addEventListener('pointermove', e => {
    if (!stroke) return;
    stroke.to = pointOf(e);
    stroke.hasMoved ||= distance(stroke.from, stroke.to) >= PRESS_SLACK;
    show(stroke);
  });
  canvas.addEventListener('pointerup', () => {
    const ended = stroke;
    drop();
    if (ended) end(ended);
  });
  // `touch-action` would hold for the whole picture, and leave a phone no place to scroll from.
  const keepStill = (/** @type {TouchEvent} */ e) => {
    if (stroke && e.cancelable && !('zoomed' in document.documentElement.dataset) && claims(stroke)) e.preventDefault();
  };
  canvas.addEventListener('touchmove', keepStill, {passive: false});
}
