/** Builds the shapes of one frame, from the bottom layer up. Timers and messages are drawn separately. */

import {HEAD_RADIUS, head} from '../faces.js';
import {bandShape} from './band.js';
import {comparisonArrow} from './comparison.js';
import {discShape, haloShape} from './disc.js';
import {along, part, pathBehind} from './geometry.js';
import {labelsOf} from './labels.js';
import {at, circle, cross, group, rectangle, stroke, transform} from './marks.js';
import {routeOf} from './routes.js';
import {committedShapes} from './ruling.js';
import {shelfShapes} from './shelf.js';
import {unwalledCuts} from './walls.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Placed} from './placing.js' */
/** @import {Client, Layout, Point, Server, Shot} from './types.js' */

/** @param {string} name @param {(Shape|null)[]} shapes */
const layer = (name, shapes) => group({key: name, class: name, 'aria-hidden': 'true'}, shapes);

/** @param {Shot} shot @param {Layout} layout */
function cards({servers}, {seats, sizes}) {
  const corner = 0.2 * sizes.cellHeight + sizes.gap;
  const shapes = servers
    .filter(({shelf, isSpare}) => shelf.cells.length || !isSpare)
    .map(({id}) => rectangle(seats[id].card, corner, 'shelf-card', {key: id}));
  return layer('shelf-cards', shapes);
}

/** The band and the halos. @param {Shot} shot @param {Layout} layout */
function glow({majority, servers, clients}, layout) {
  const reach = (/** @type {Server} */ {shelf}) => (layout.isLined ? 1.6 : 1.75) + (shelf.votes ? 0.25 : 0);
  return layer('glow', [
    majority && bandShape(majority.members, layout),
    ...servers.filter(it => it.isSubject).map(it => haloShape(it.id, layout.seats[it.id], reach(it))),
    ...clients.filter(it => it.isSubject).map(it => haloShape(it.id, layout.clients[it.id], 1.6)),
  ]);
}

/** Returns the shapes for a cut link: a dashed line from the sender to a cross halfway along the link.
 * @param {[string, string]} link @param {Layout} layout @param {import('./types.js').Box[]} [words] that interrupt the line
 * @returns {Shape[]} */
export function cutLink([from, to], layout, words = []) {
  const route = routeOf(layout, from, to);
  if (!route.length) return [];
  const line = stroke(pathBehind(part(route, 0, 0.5), words), 'bad', 1.8, {'stroke-dasharray': '5 6', opacity: 0.7});
  const end = at(along(route, 0.5), [cross(0.13 * layout.sizes.disc, 'bad', 2.4)]);
  return [group({key: `${from} ${to}`, class: 'cut-link'}, [line, end])];
}

/** Returns the points of the dotted line from a waiting node to the server that it waits for. If the waiting node is a client
 * just above that server's cells, the line goes straight down. @param {string} from @param {string} to
 * @param {Layout} layout @returns {Point[]} */
function waitingLine(from, to, layout) {
  const [client, card] = [layout.clients[from], layout.seats[to]?.card];
  const isOver = client && card && card.left < client.x && client.x < card.right && !layout.isLined;
  const isNear = isOver && card.top - client.y < 4 * layout.sizes.disc;
  return isNear ? [client.y + client.r, card.top].map(y => ({x: client.x, y})) : routeOf(layout, from, to);
}

/** Returns the lines of the picture: partition lines, cut links, who waits for whom, and the red border that shows a violated
 * invariant. @param {Shot} shot @param {Layout} layout */
function lines(shot, layout) {
  const {walls, sizes, width, height} = layout;
  const words = labelsOf(shot, layout).placed.map(({box}) => box);
  const dashes = {'stroke-dasharray': '9 10', 'data-wall': shot.sides.join('|')};
  const waits = (shot.shelves.waits ?? []).flatMap(({from, to}) => {
    const line = waitingLine(from, to, layout);
    const [tone, thickness] = from in layout.clients ? ['stake', 3] : ['muted', 2.2];
    const dots = {key: `${from} waits for ${to}`, 'stroke-dasharray': '0 7'};
    return line.length ? [stroke(pathBehind(line, words), tone, thickness, dots)] : [];
  });
  const edge = {left: 1, top: 1, right: width - 1, bottom: height - 1};
  return layer('lines', [
    shot.isBroken ? rectangle(edge, sizes.disc / 3, 'line broken tone-bad', {key: 'broken', 'stroke-width': 2}) : null,
    ...walls.map((wall, i) => stroke(pathBehind(wall, words), 'bad', 0.09 * sizes.disc, {key: `wall ${i}`, ...dashes})),
    ...unwalledCuts(shot).flatMap(link => cutLink(link, layout, words)),
    ...waits,
    ...comparisonArrow(shot, layout, words),
  ]);
}

/** @param {string} kind @param {{id: string, said: string}} node */
const touchable = (kind, {id, said}) => ({
  key: id,
  class: kind,
  'data-node': id,
  role: 'button',
  tabindex: 0,
  'aria-label': said,
});

/** Returns a server's CSS classes. In every picture, menus and fault marks find a server by `.node`, and its disc by `.body`.
 * @param {Server} server */
const serverClass = ({status, shelf}) => `node ${status}${shelf.hasCrown && status !== 'crashed' ? ' leads' : ''}`;

/** Returns a server's shapes. Only the disc is a button, not the cells beside it, because assistive tools click the middle of a
 * button. @param {Server} server @param {Shot} shot @param {Layout} layout */
const serverShape = (server, shot, layout) =>
  group({key: server.id, class: 'server', 'data-server': server.id, 'data-status': server.status}, [
    layer('shelf', shelfShapes(server, shot, layout)),
    group(touchable(serverClass(server), server), [discShape(server, shot, layout)]),
  ]);

/** Converts a shape from the object format of figure/sketch.js to the array format used here.
 * @param {import('../sketch.js').Shape} drawing @returns {Shape} */
const fromSketch = ({tag, attributes, children}) => [
  tag,
  attributes,
  ...children.flatMap(child => (child && typeof child === 'object' ? [fromSketch(child)] : [])),
];

/** @param {Pick<Client, 'id'|'mood'|'said'>} client @param {Pick<Layout, 'clients'>} layout */
export function clientShape(client, {clients}) {
  const seat = clients[client.id];
  const face = group({key: client.mood}, [fromSketch(head(client.id, client.mood))]);
  const place = transform(seat, (0.88 * seat.r) / HEAD_RADIUS);
  const attributes = {...touchable('client', client), 'data-mood': client.mood, transform: place};
  return group(attributes, [circle(1.5 * HEAD_RADIUS, 'focus-ring', {key: 'focus'}), face]);
}

/** @param {Placed} label @param {Layout} layout */
function labelShape({key, kind, shapes, middle, box, points, tone}, {sizes}) {
  const isRightUnder =
    points &&
    Math.abs(points.x - middle.x) < (box.right - box.left) / 2 - 16 &&
    Math.abs(box.top - points.y) < sizes.gap + 5;
  /** @type {Shape|null} */ const arrowhead =
    isRightUnder && tone
      ? ['path', {d: `M${points.x - middle.x} ${box.top - middle.y - 6}l7 7h-14z`, class: `solid tone-${tone}`}]
      : null;
  const content = group({class: kind === 'verdict' ? 'pops' : 'appears'}, [arrowhead, ...shapes]);
  return group({key, class: `slides label-${kind}`, 'data-label': key, transform: transform(middle)}, [content]);
}

/** @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function pictureShapes(shot, layout) {
  const ground = [cards(shot, layout), glow(shot, layout)];
  const isGlowUnderShelves = layout.geometry === 'phone' && !layout.isLined;
  return [
    lines(shot, layout),
    ...(isGlowUnderShelves ? ground.reverse() : ground),
    layer('ruling', committedShapes(shot, layout)),
    ...shot.servers.map(server => serverShape(server, shot, layout)),
    ...shot.clients.map(client => clientShape(client, layout)),
    layer(
      'labels',
      labelsOf(shot, layout).placed.map(label => labelShape(label, layout)),
    ),
  ];
}
