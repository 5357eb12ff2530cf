/** Draws the servers with the ring's discs, cells, halos and band. */

import {bandShape} from '../ring/band.js';
import {discShape, haloShape} from '../ring/disc.js';
import {boxAround, centroid, clamp, grown, overlaps, pathBehind, sampled} from '../ring/geometry.js';
import {circle, group, rectangle, stroke} from '../ring/marks.js';
import {around} from '../ring/placing.js';
import {shelfShapes} from '../ring/shelf.js';
import {BOLD, REGULAR, SEMIBOLD, fitted, textShape, widthOf} from '../ring/text.js';
import {leastOf} from './geometry.js';
import {named} from './signs.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout as RingLayout, Majority, Shot as RingShot} from '../ring/types.js' */
/** @import {Layout, Shot} from './types.js' */

/** The ring's parts read only the servers, their seats and the sizes. @param {Shot} shot @param {Layout} layout
 * @returns {[RingShot, RingLayout]} */
const asRing = ({servers}, {seats, sizes}) =>
  /** @type {any} */ ([
    {servers, shelves: {}},
    {seats, sizes, isLined: false},
  ]);

/** In a row, each server of the majority has a patch of the band. @param {string[]} members @param {Layout} layout */
const patches = (members, {seats, sizes: {gap}}) =>
  group(
    {key: `${members}`, class: 'band', 'data-members': members.join(' ')},
    members.map(id => rectangle(grown({...seats[id].shelf, top: seats[id].y - 1.6 * seats[id].r}, gap), 3 * gap, '')),
  );

/** The band, the halos and the walls. @param {Shot} shot @param {Layout} layout @returns {(Shape|null)[]} */
export function groundOfServers(shot, layout) {
  const {majority, servers} = shot;
  const {seats, walls, taken, isRing} = layout;
  return [
    majority && (isRing ? bandShape(majority.members, asRing(shot, layout)[1]) : patches(majority.members, layout)),
    ...servers.filter(({isSubject}) => isSubject).map(({id}) => haloShape(id, seats[id], 1.75)),
    ...walls.map((wall, i) =>
      stroke(pathBehind(wall, isRing ? taken : []), 'bad', 2.6, {key: `wall ${i}`, class: 'zt-cut'}),
    ),
  ];
}

/** @param {Shot} shot @param {Layout} layout @param {import('./picture.js').Use} use @returns {Shape[]} */
export const serverShapes = (shot, layout, {hasSwitches}) =>
  shot.servers.map(server => {
    const {id, status, standing, said} = server;
    const {x, y, r} = layout.seats[id];
    const ring = asRing(shot, layout);
    const disc = {...named(id, said, hasSwitches), class: 'node zt-server', 'data-node': id, 'data-status': standing};
    return group({key: id, class: 'server', 'data-server': id, 'data-status': status}, [
      group({class: 'zt-mute', 'aria-hidden': 'true'}, shelfShapes(server, ...ring)),
      group({...disc, 'data-marked': server.isMarked}, [
        circle(r + 3, 'zt-halo', {cx: x, cy: y}),
        discShape(server, ...ring),
      ]),
    ]);
  });

/** @param {Majority} majority @param {Layout} layout @returns {Shape[]} */
function majorityWords({members, count, words}, {seats, isRing, em, taken, wires, hub, sizes, width}) {
  const middle = centroid(members.map(id => seats[id]));
  const arrows = wires.flatMap(({isTold, route}) => (isTold ? sampled(route, em) : [])).map(it => boxAround(it, 4));
  if (!isRing) {
    const line = `${count} ${words}`;
    const half = widthOf(line, em, BOLD) / 2 + 2;
    const y = seats[members[0]].role.y + 0.15 * em;
    const xs = [middle.x, ...members.map(id => seats[id].x)].map(x => clamp(x, half, width - half));
    const x = xs.find(x => ![...taken, ...arrows].some(box => overlaps(box, boxAround({x, y}, 2 * half, 0.9 * em))));
    return x && sizes.cellHeight ? [textShape(line, {x, y, size: em, tone: 'good', weight: BOLD})] : [];
  }
  const w = Math.max(widthOf(count, 1.4 * em, BOLD), widthOf(words, 1.1 * em));
  const isFree = (/** @type {typeof hub} */ it) =>
    ![...taken, ...arrows].some(box => overlaps(box, boxAround(it, w + 4, 2.6 * em)));
  const {x, y} = [...around(centroid([middle, hub]), 0.5 * em, 12)].find(isFree) ?? hub;
  return [
    textShape(count, {x, y: y - 0.6 * em, size: 1.4 * em, tone: 'good', weight: BOLD}),
    textShape(words, {x, y: y + 0.7 * em, size: 1.1 * em, tone: 'good'}),
  ];
}

/** What the cells show is said once, beside the first. @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
function cellsLegend({legend}, {seats, isRing, width, em}) {
  const all = Object.values(seats);
  const {shelf} = all[isRing ? 0 : all.length - 1];
  const room = width - shelf.right - em;
  if (room < 4 * em) return [];
  const {words, size} = fitted(legend.cells, room, {size: em, least: leastOf(em), weight: REGULAR});
  const at = {x: shelf.right + 0.6 * em, y: (shelf.top + shelf.bottom) / 2};
  return [textShape(words, {...at, size, tone: 'muted', weight: REGULAR, anchor: 'start'})];
}

/** @param {Shot} shot @param {Layout} layout @returns {Shape[]} */
export function wordsOfServers(shot, layout) {
  const {seats, sizes, width, em} = layout;
  if (!shot.servers.length || !sizes.cellHeight) return [];
  const notes = shot.servers
    .filter(it => it.note)
    .map(({id, note, standing}) => {
      const {x, y, room} = seats[id].role;
      const isQuiet = standing === 'looks';
      const weight = isQuiet ? REGULAR : SEMIBOLD;
      const text = fitted(note, isQuiet ? room + 0.6 * em : width, {size: em, least: leastOf(em), weight});
      const at = {x: clamp(x, text.width / 2 + 3, width - text.width / 2 - 3), y};
      return textShape(text.words, {...at, size: text.size, tone: isQuiet ? 'muted' : 'ink', weight});
    });
  return [
    group({key: 'notes'}, notes),
    group({key: 'legend'}, cellsLegend(shot, layout)),
    group({key: 'majority'}, shot.majority ? majorityWords(shot.majority, layout) : []),
  ];
}
