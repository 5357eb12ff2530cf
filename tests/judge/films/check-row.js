/** Checks the frames of a quorum store's row against each other, and against the servers' and clients' own states. */

import {clientName} from '../../../static/js/core/words.js';
import {isInside} from '../../../static/js/figure/ring/geometry.js';
import {layOut} from '../../../static/js/figure/row/layout.js';
import {pictureShapes} from '../../../static/js/figure/row/picture.js';
import {outlineOf} from '../../../static/js/figure/row/rails.js';
import {readShot} from '../../../static/js/figure/row/shot.js';
import {flightShapes} from '../../../static/js/figure/ring/flights.js';
import {markupOf, overlapsIn} from '../overlaps.js';
import {Truth, plain} from './truth.js';

/** The present frame of the row. @param {import('./camera.js').Options} options */
export function rowFrameNow(ctx, {sizes, drawn}, told) {
  const {shown} = ctx.playhead;
  const {shot, facts} = readShot(ctx, shown.view, shown.time);
  const layouts = Object.fromEntries(Object.entries(sizes).map(([device, size]) => [device, layOut(shot, ...size)]));
  const shapes = drawn && [...pictureShapes(shot, layouts[drawn]), ...flightShapes(ctx, shown, shot, layouts[drawn])];
  const frame = {untrue: [], ...told, isRow: true, shot, layouts, key: facts.settings.key, i18n: ctx.i18n};
  return {...frame, truth: new Truth(shown.view, ctx.lens), markup: drawn && markupOf(shapes.filter(Boolean))};
}

const stateOf = ({view, lens}, client) => view.nodes[client]?.services[lens.client].state ?? {};
const sorted = ids => `${ids.toSorted()}`;

function* seats({layouts}, earlier) {
  for (const [device, {seats: now}] of Object.entries(layouts))
    for (const [id, {x, y}] of Object.entries(earlier.at(-1)?.layouts[device].seats ?? {}))
      if (id in now && Math.hypot(x - now[id].x, y - now[id].y) > 1) yield `${id} moved on a ${device}`;
}

function* copies({shot, truth, key}) {
  for (const {id, shelf} of shot.servers) {
    const drawn = shelf.cells.map(it => it.text.replace(`${key}=`, '')).filter(text => text !== '∅');
    const stored = (truth.state(id).store?.[key] ?? []).map(it => it.value);
    if (`${drawn}` !== `${stored}`) yield `${id} shows ${drawn}, but stores ${stored}`;
  }
}

/** A finished rail has the quorum that its client has recorded, and is dashed unless the request has succeeded. */
function* rails({shot, truth}) {
  for (const {id, side, request} of shot.clients.filter(it => it.request && it.request.state !== 'open')) {
    const isIt = ({op, quorum, outcome}) =>
      (op === 'put') === (side === 'w') && sorted(quorum) === sorted(request.quorum) && (outcome === 'ok') === (request.state === 'answered');
    if (!stateOf(truth, id).answers.some(isIt)) yield `${id} has had no ${request.state} request with ${request.quorum}`;
  }
}

const enclosedBy = (place, layout) => {
  const {quorum, missing} = place.client.request;
  const outline = outlineOf(place, quorum, missing, layout);
  const touches = ({x, y, r}) => [-r, 0, r].some(dx => isInside({x: x + dx, y}, outline));
  return Object.keys(layout.seats).filter(id => touches(layout.seats[id]));
};

/** A rail encloses its quorum and nobody else, and “in both” stands only where two rails meet. */
function* enclosure({shot, layouts}) {
  for (const [device, layout] of Object.entries(layouts)) {
    const places = layout.places.filter(it => it.client.request);
    for (const place of places) {
      const [inside, wanted] = [enclosedBy(place, layout), place.client.request.quorum.filter(id => id in layout.seats)];
      if (sorted(inside) !== sorted(wanted)) yield `${place.client.id}'s rail encloses ${inside}, not ${wanted}, on a ${device}`;
    }
    const sidesOf = id => new Set(places.filter(it => enclosedBy(it, layout).includes(id)).map(it => it.client.side));
    for (const id of shot.overlap) if (id in layout.seats && sidesOf(id).size < 2) yield `${id} is not in both`;
  }
}

function* verdict({shot}) {
  const stale = shot.clients.find(it => it.tone === 'bad' && it.request);
  if (stale && /^(will-)?meets?$/.test(shot.verdict?.kind)) yield `“${shot.verdict.text}” stands beside “${stale.title}”`;
}

function* names({sentence, shot, truth, i18n, phase, hidesClients}) {
  const isNamed = id => new RegExp(`\\b${clientName(id, i18n)}\\b`).test(plain(sentence));
  const clients = truth.clients.filter(id => truth.lens.client in truth.view.nodes[id].services);
  for (const id of phase === 'rests' && !hidesClients ? clients.filter(isNamed) : [])
    if (!shot.clients.some(it => it.id === id)) yield `${id} is not drawn`;
}

function* clear({shot, layouts, phase}) {
  for (const [device, layout] of phase === 'rests' ? Object.entries(layouts) : [])
    for (const {fault, words} of overlapsIn(pictureShapes(shot, layout).filter(Boolean), layout.width, layout.height))
      yield `${fault} on a ${device}: ${words}`;
}

const sentence = ({untrue}) => untrue;

export const ROW_CHECKS = {seats, copies, rails, enclosure, verdict, names, clear, sentence};
