/** Draws the small symbols in the help panel's legend. They reuse the real picture's shapes, so that the two look
 * alike. */

import {svg} from '../../core/dom.js';
import {drawShapes} from '../../figure/board/shapes.js';
import {cellShapes} from '../../figure/ring/cell.js';
import {discShape, RIM_RADIUS} from '../../figure/ring/disc.js';
import {arc, at, circle, cross, stroke} from '../../figure/ring/marks.js';

/** @import {Shape} from '../../figure/board/shapes.js' */
/** @import {Layout, Server, Shot, Sizes} from '../../figure/ring/types.js' */
/** @import {Cell, Shelf} from '../../lenses/shared/shelf-types.js' */

const SIZES = /** @type {Sizes} */ ({cellHeight: 52, gap: 6, valueType: 30, labelType: 18, leastType: 18});
const LAYOUT = /** @type {Layout} */ (/** @type {unknown} */ ({seats: {n1: {x: 0, y: 0, r: 40}}, sizes: SIZES}));
const FIVE_VOTERS = /** @type {Shot} */ ({servers: Array(5).fill({})});

/** @param {Server['status']} status @param {Partial<Shelf>} [shelf] */
const server = (status, shelf = {}) =>
  discShape(/** @type {Server} */ ({id: 'n1', status, shelf}), FIVE_VOTERS, LAYOUT);

/** @param {Cell['look']} look */
const entry = look => cellShapes({key: '1', text: 'x=8', look, tone: 'stake'}, 100, SIZES);

/** @param {number} x */
const smallDisc = x => at({x, y: 0}, [circle(20, 'solid tone-node')]);

const way = stroke('M-70 0H70', 'muted', 3, {opacity: 0.5});

/** The legend's drawings. For each KEY, the title is the text `help.KEY` and the explanation is `help.KEY.text`.
 * @type {Record<string, Shape[]>} */
const DRAWINGS = {
  node: [server('up')],
  leader: [at({x: 0, y: 14}, [server('up', {hasCrown: true})])],
  candidate: [server('up', {votes: 2})],
  timer: [server('up'), arc(RIM_RADIUS, 0.35, 1, 'node', 4)],
  crashed: [server('crashed')],
  paused: [server('paused')],
  uncommitted: entry('dashed'),
  committed: entry('solid'),
  majority: [stroke('M-48 0H48', 'good', 62, {opacity: 0.2}), ...[-48, 0, 48].map(smallDisc)],
  request: [way, circle(13, 'solid tone-muted')],
  reply: [way, circle(10, 'outline tone-good', {'stroke-width': 5})],
  dropped: [stroke('M-70 0H0', 'muted', 3, {opacity: 0.5}), cross(14, 'bad', 6)],
  partition: [smallDisc(-48), smallDisc(48), stroke('M0-52V52', 'bad', 6, {'stroke-dasharray': '12 14'})],
};

/** @returns {[key: string, drawing: SVGElement][]} */
export function legend() {
  return Object.entries(DRAWINGS).map(([key, shapes]) => {
    const size = {viewBox: '-84 -63 168 126', width: 64, height: 48};
    const drawing = svg('svg', {class: 'ring-picture', ...size, 'aria-hidden': 'true'});
    drawShapes(drawing, [['g', {class: 'server', 'data-status': key}, ...shapes]], false);
    return [key, drawing];
  });
}
