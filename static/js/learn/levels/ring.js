/** Draws a puzzle level as a ring of servers with shelves (the cells of state beside each server). */

import {boxAround, grown} from '../../figure/ring/geometry.js';
import {RingStage} from '../../figure/ring/live.js';
import {routeOf} from '../../figure/ring/routes.js';
import {LINE_EM} from '../../figure/ring/text.js';
import {NodePointing} from './pointing.js';

/** @import {Box, Layout, Seat} from '../../figure/ring/types.js' */

/** No role is wider. */
const ROLE_EM = 19;
/** The height of the line that a layout in rows reserves at the bottom for a majority's label. Levels show no such
 * label, so messages may use that space. */
const LAST_LINE_PX = 24;

/** Returns the boxes that a server's drawing may cover at any step: its crown, its role, its shelf with the notes
 * below, and, if the servers are in rows, the arrows to its left.
 * @param {Seat} seat @param {Layout} layout @returns {Box[]} */
function boxesOf({x, y, r, card, role}, {sizes, isLined}) {
  const width = Math.min(role.room, ROLE_EM * sizes.roleType);
  const middle = {x: role.x + {start: width / 2, middle: 0, end: -width / 2}[role.anchor], y: role.y};
  const line = LINE_EM * sizes.roleType;
  const shelf = {...card, top: card.top - (isLined ? line : 0), bottom: card.bottom + 1.3 * line};
  const arrows = isLined ? [boxAround({x: x - r, y}, 2.4 * sizes.disc, 3 * r)] : [];
  return [boxAround({x, y: y - 1.4 * r}, r), grown(boxAround(middle, width, line), 2), shelf, ...arrows];
}

export class LevelRing extends RingStage {
  makePointing() {
    return new NodePointing(this);
  }

  /** The space in which waiting messages may be placed, or null before the first drawing. If the parent element is
   * taller than the picture, the messages go below the picture.
   * @returns {import('./places.js').Ground|null} */
  get ground() {
    if (!this.drawn) return null;
    const {layout} = this.drawn;
    const {seats, clients, width, height, isLined} = layout;
    const holder = /** @type {HTMLElement} */ (this.root.parentElement);
    const isTray = holder.clientHeight > height + 1;
    const ofServers = Object.values(seats).flatMap(seat => boxesOf(seat, layout));
    return {
      area: {left: 0, top: isTray ? height - LAST_LINE_PX : 0, right: width, bottom: holder.clientHeight},
      isTray,
      type: Number.parseFloat(getComputedStyle(holder).getPropertyValue('--stage-type')),
      discs: Object.fromEntries(Object.entries({...seats, ...clients}).map(([id, {x, y, r}]) => [id, {x, y, r}])),
      taken: isTray ? [] : [...ofServers, ...Object.values(clients).map(({words}) => words)],
      ...(isLined && {routeOf: (src, dst) => routeOf(layout, src, dst)}),
    };
  }
}
