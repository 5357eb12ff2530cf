/** Builds all labels of a picture, and places them in order of importance so that they do not overlap. */

import {clientLabel} from './client-label.js';
import {bandOutline} from './band.js';
import {comparisonLabels} from './comparison.js';
import {along, boxAround, centroid, grown, isInside, sampled} from './geometry.js';
import {at, coin} from './marks.js';
import {around, placeLabels} from './placing.js';
import {coinLabels, coinRadius, footLabels, remarkLabels} from './remarks.js';
import {roleLabels} from './roles.js';
import {routeOf} from './routes.js';
import {committedLabels, titleLabels} from './ruling.js';
import {BOLD, LINE_EM, SEMIBOLD, textShape, widthOf} from './text.js';
import {unwalledCuts} from './walls.js';

/** @import {Label, Placed} from './placing.js' */
/** @import {Box, Layout, Majority, Shot} from './types.js' */

/** Yields positions to try for a majority's label: inside the band around the majority, and then anywhere nearby.
 * @param {Majority} majority @param {number} width
 * @param {number} height @param {Layout} layout */
function* placesInBand({members}, width, height, layout) {
  const outline = bandOutline(members, layout);
  const middle = centroid(members.map(id => layout.seats[id]));
  const pitch = 0.3 * layout.sizes.disc;
  for (const point of around(middle, pitch, 11)) {
    const {left, top, right, bottom} = boxAround(point, width, height);
    if ([left, right].every(x => [top, bottom].every(y => isInside({x, y}, outline)))) yield point;
  }
  for (const point of around(middle, pitch, 14)) if (isInside(point, outline)) yield point;
  yield* around(middle, pitch, 24);
}

/** “3 of 5” over “voted for n2”. Under the rows of a phone they share one line. @param {Majority} majority @param {Layout} layout
 * @returns {Label} */
function majorityLabel(majority, layout) {
  const {count, words, members} = majority;
  const {sizes, isLined, geometry, seats} = layout;
  const label = {key: `majority ${members}`, kind: 'majority'};
  if (isLined && geometry === 'phone') {
    const [line, size] = [`${count} ${words}`, sizes.roleType];
    const [width, height] = [widthOf(line, size), LINE_EM * size];
    const places = [{x: width / 2 + 3 * sizes.gap, y: layout.height - 0.6 * height}];
    return {...label, width, height, places, shapes: [textShape(line, {size, tone: 'good'})]};
  }
  const size = sizes.valueType * (geometry === 'phone' ? 1 : 1.09);
  const wordsSize = Math.max(0.94 * size, sizes.labelType);
  const width = Math.max(widthOf(count, 1.25 * size, BOLD), widthOf(words, wordsSize, SEMIBOLD)) + sizes.gap;
  const height = 2.5 * size;
  const shapes = [
    textShape(count, {y: -0.62 * size, size: 1.25 * size, tone: 'good', weight: BOLD}),
    textShape(words, {y: 0.62 * size, size: wordsSize, tone: 'good'}),
  ];
  const last = seats[Object.keys(seats).findLast(id => members.includes(id)) ?? members[0]];
  const places = isLined
    ? around({x: last.x - 2.2 * last.r - width / 2, y: last.y - last.r}, sizes.disc, 6)
    : placesInBand(majority, width, height, layout);
  return {...label, width, height, shapes, places};
}

/** Returns the label for money that a transfer has left in neither account, or in both. It is placed between the accounts.
 * @param {Shot} shot @param {Layout} layout @returns {Label[]} */
function imbalanceLabels({shelves, servers}, {seats, sizes, hub}) {
  if (!shelves.imbalance) return [];
  const {text} = shelves.imbalance;
  const r = coinRadius(sizes);
  const width = 2 * r + 1.5 * sizes.gap + widthOf(text, sizes.valueType, BOLD);
  const shapes = [
    at({x: r - width / 2, y: 0}, coin(r)),
    textShape(text, {x: width / 2, size: sizes.valueType, tone: 'bad', weight: BOLD, anchor: 'end'}),
  ];
  const accounts = servers.filter(({shelf}) => shelf.coins).map(({id}) => seats[id].shelf);
  const middles = accounts.map(({left, right, bottom}) => ({x: (left + right) / 2, y: bottom}));
  const places = around(middles.length ? centroid(middles) : hub, 0.4 * sizes.disc, 24);
  return [{key: 'imbalance', kind: 'imbalance', width, height: 2 * r + sizes.gap, shapes, places}];
}

/** Returns the label for a remark about the whole cluster. It goes at the bottom of the picture, where no message passes, or
 * else at a free position near the middle. @param {Shot} shot @param {Layout} layout @returns {Label[]} */
function clusterLabels({shelves: {remark}}, {sizes, hub, isLined, width: room, height: bottom}) {
  if (!remark) return [];
  const size = Math.min(sizes.roleType, (0.95 * room) / widthOf(remark, 1));
  const [width, height] = [widthOf(remark, size), LINE_EM * size];
  const under = {x: room / 2, y: bottom - height / 2 - 1};
  const places = [under, ...around(isLined ? under : hub, 0.3 * sizes.disc, 30)];
  return [{key: 'remark', kind: 'remark', width, height, places, shapes: [textShape(remark, {size})]}];
}

/** Returns the labels on the dotted lines that show who is waiting for whom.
 * @param {Shot} shot @param {Layout} layout @returns {Label[]} */
function waitLabels({shelves}, layout) {
  const size = layout.sizes.roleType;
  return (shelves.waits ?? []).flatMap(({from, to, words}) => {
    const route = routeOf(layout, from, to);
    if (!words || !route.length) return [];
    const label = {key: `waits ${from}`, kind: 'waiting', width: widthOf(words, size) + size / 2, height: 1.4 * size};
    // Between a phone's rows, the line is so short that its message needs all of it.
    const aside = layout.isLined && layout.geometry === 'phone' ? label.width / 2 + layout.sizes.disc : 0;
    const places = [0.5, 0.4, 0.6, 0.3, 0.7].map(share => along(route, share)).map(({x, y}) => ({x: x + aside, y}));
    return [{...label, places, shapes: [textShape(words, {size})]}];
  });
}

/** Returns the boxes that no label may cover: the servers' discs with their rims and crowns, their cells, and the clients'
 * icons. @param {Shot} shot @param {Layout} layout @returns {Box[]} */
function fixedBoxes({servers}, {seats, clients}) {
  const ofServers = servers.flatMap(({id, shelf}) => {
    const {x, y, r, card} = seats[id];
    const crown = shelf.hasCrown ? [boxAround({x, y: y - 1.5 * r}, r, 0.9 * r)] : [];
    return [grown(card, -0.5), boxAround({x, y}, (shelf.votes ? 2.6 : 2.2) * r), ...crown];
  });
  return [...ofServers, ...Object.values(clients).map(face => boxAround(face, 2 * face.r))];
}

/** Returns the boxes of the fallen crowns that mark crashed leaders. Labels may overlap them, but messages avoid them.
 * @param {Shot} shot @param {Layout} layout @returns {Box[]} */
const fallenCrownBoxes = ({servers}, {seats}) =>
  servers
    .filter(it => it.hasFallenCrown)
    .map(({id}) => seats[id])
    .map(({x, y, r}) => boxAround({x: x - r, y: y - r}, r));

/** The boxes of the crosses on cut links. @param {Shot} shot @param {Layout} layout @returns {Box[]} */
const crossBoxes = (shot, layout) =>
  unwalledCuts(shot)
    .map(([from, to]) => routeOf(layout, from, to))
    .flatMap(route => (route.length ? [boxAround(along(route, 0.5), 0.5 * layout.sizes.disc)] : []));

/** Places all labels. Those that belong to a node or a column may cover a partition's dividing line, and the rest avoid it.
 * @param {Shot} shot @param {Layout} layout */
function findLabels(shot, layout) {
  const {servers, clients, majority} = shot;
  const fixed = fixedBoxes(shot, layout);
  const anchored = placeLabels(
    [
      ...clients.map(client => clientLabel(client, layout)),
      ...servers.flatMap(server => roleLabels(server, layout)),
      ...(layout.isLined ? titleLabels(shot, layout) : []),
      ...servers.flatMap(server => coinLabels(server, layout)),
      ...servers.flatMap(server => remarkLabels(server, shot, layout)),
      ...(layout.isLined ? committedLabels(shot, layout) : []),
    ],
    fixed,
    layout,
  );
  const walls = layout.walls.flatMap(wall => sampled(wall, 12)).map(point => boxAround(point, 4));
  const crosses = crossBoxes(shot, layout);
  const free = placeLabels(
    [
      ...comparisonLabels(shot, layout),
      ...(majority ? [majorityLabel(majority, layout)] : []),
      ...imbalanceLabels(shot, layout),
      ...clusterLabels(shot, layout),
      ...waitLabels(shot, layout),
      ...servers.flatMap(server => footLabels(server, layout)),
    ],
    [...fixed, ...walls, ...crosses, ...anchored.map(({box}) => box)],
    layout,
  );
  const placed = [...anchored, ...free];
  const signs = [...fallenCrownBoxes(shot, layout), ...crosses];
  return {shot, placed, taken: [...fixed, ...signs, ...placed.map(({box}) => box)]};
}

/** Caches the labels for each layout, because they are needed both to draw the picture and to place the messages.
 * @type {WeakMap<Layout, ReturnType<typeof findLabels>>} */
const known = new WeakMap();

/** @param {Shot} shot @param {Layout} layout @returns {{placed: Placed[], taken: Box[]}} `taken` also has discs, shelves and faces */
export function labelsOf(shot, layout) {
  const last = known.get(layout);
  if (last?.shot === shot) return last;
  const found = findLabels(shot, layout);
  known.set(layout, found);
  return found;
}
