/** Draws a server as a disc, with a rim that shows its votes, a crown if it leads, and a halo if it is highlighted. */

import {shares} from './geometry.js';
import {arc, at, CROWN, circle, cross, group, stroke, transform} from './marks.js';
import {fitted, SEMIBOLD, textShape} from './text.js';

/** @import {Shape} from '../board/shapes.js' */
/** @import {Layout, Server, Shot} from './types.js' */

/** Discs are drawn at this radius, and then scaled. */
export const DISC_RADIUS = 40;
export const RIM_RADIUS = 47;
const NAME_TYPE = 29;

/** Returns the rim around a server that counts votes. It has one segment per voter, and `votes` segments are filled.
 * @param {number} votes @param {number} voters @returns {Shape} */
function rim(votes, voters) {
  const segments = Array.from({length: voters}, (_, i) =>
    arc(RIM_RADIUS, i / voters + 0.02, (i + 1) / voters - 0.02, i < votes ? 'good' : 'muted', i < votes ? 6 : 4, {
      opacity: i < votes ? 1 : 0.22,
    }),
  );
  return group({key: 'rim', class: 'rim', 'data-votes': votes}, [circle(RIM_RADIUS + 5, 'plate'), ...segments]);
}

/** Returns the badge on a server's disc: a cross if the server has crashed, or a pause sign if it is paused.
 * @param {Server['status']} status */
function badge(status) {
  const sign = status === 'crashed' ? cross(3.8, 'inverse', 2.2) : stroke('M-3-4.5v9M3-4.5v9', 'inverse', 2.6);
  const shapes = [group({class: 'pops'}, [circle(12, 'status-badge tone-ink'), sign])];
  return group({key: status, transform: transform({x: 29, y: -29})}, shapes);
}

/** @param {Server} server @param {boolean} isLined @returns {Shape|null} */
function crown({shelf, hasFallenCrown, status}, isLined) {
  const scale = isLined ? 0.72 : 0.9;
  if (hasFallenCrown) {
    const fallen = at({x: -33, y: -29}, [['path', {d: CROWN, class: 'outline tone-crashed'}]], 0.8 * scale, -48);
    return group({key: 'fallen', class: 'fallen-crown'}, [fallen]);
  }
  if (!shelf.hasCrown || status === 'crashed') return null;
  const worn = at({x: 0, y: shelf.votes ? -53 : -44}, [['path', {d: CROWN, class: 'gold'}]], scale);
  return group({key: 'crown', class: 'crown'}, [worn]);
}

/** @param {Server} server @param {Pick<Shot, 'servers'>} shot @param {Layout} layout @returns {Shape} */
export function discShape(server, {servers}, {seats, sizes, isLined}) {
  const {id, status, shelf, isSpare} = server;
  const isCrashed = status === 'crashed';
  const size = Math.max(NAME_TYPE, (sizes.labelType * DISC_RADIUS) / seats[id].r);
  const name = fitted(id, 1.75 * DISC_RADIUS, {size, least: 0.7 * size, weight: SEMIBOLD});
  const voters = servers.filter(it => !it.isObserver).length;
  return group({key: 'disc', class: 'slides', transform: transform(seats[id], seats[id].r / DISC_RADIUS)}, [
    circle(RIM_RADIUS + 9, 'focus-ring', {key: 'focus'}),
    shelf.votes && !isCrashed ? rim(shelf.votes, voters) : null,
    group({key: isCrashed ? 'down' : 'up', class: isCrashed ? 'jolts' : ''}, [
      circle(DISC_RADIUS, isSpare ? 'disc body spare' : 'disc body'),
      textShape(name.words, {y: -1, size: name.size, tone: isCrashed ? 'crashed' : isSpare ? 'muted' : 'inverse'}),
    ]),
    status === 'up' ? null : badge(status),
    crown(server, isLined),
  ]);
}

/** Returns a glow around a disc, made of faint circles. An SVG gradient would need an id, which would clash when a page has
 * several pictures.
 * @param {string} key @param {{x: number, y: number, r: number}} disc @param {number} reach in radii of the disc */
export function haloShape(key, disc, reach) {
  const circles = shares(11).map(share => circle(disc.r * (1.08 + share ** 1.3 * (reach - 1.08)), 'halo'));
  return group({key, class: 'appears slides', 'data-halo': key, transform: transform(disc)}, circles);
}
