/** The coins of a transfer under a ring that has no room for its board, as in a window that is zoomed to 200 %. */

import {painters} from '../board/painters.js';

/** @import {Shape} from '../board/shapes.js' */

/** The height of the coins and the words under them. */
export const PURSE_EM = 3.7;
/** At its left stands the button that shows the board. */
const BUTTON_PX = 40;

/** @param {import('../../lenses/shared/boards/types.js').Money|undefined} money
 * @param {import('./layout.js').Layout & {hasPurse?: boolean}} box @returns {Shape[]} */
export function purseShapes(money, {w, h, type, hasPurse}) {
  if (!money || !hasPurse) return [];
  const trays = {top: h + 0.2 * type, bottom: h + 2.2 * type};
  const grid = {card: {left: BUTTON_PX, right: w}, type, trays, foot: h + 3 * type};
  return painters.moneyShapes(money, /** @type {import('../board/grid.js').Grid} */ (grid));
}
