/** Chooses among the three pictures. The choice depends on nothing that changes between two sentences of a story or a step. */

import {serversOf} from '../core/leaders.js';
import {columnOf, pointersIn} from './pointers.js';

/** @import {Ctx, Lens, View} from '../types.js' */

/** Discs with shelves; the same in rows, with whole logs; the ring of figure/stage beside its whole board.
 * @typedef {'ring'|'lined'|'details'} Picture */
/**
 * @typedef {object} Occasion
 * @property {boolean} hasShelves whether the protocol's lens has them
 * @property {boolean} hasLogs whether a shelf shows only the end of what its server holds
 * @property {number} servers how many there are
 * @property {string[][]} [pointers] what each of an author's sentences points at. A story has none. For a scenario without
 *   pointers the list is empty, and its sentences may be about anything
 * @property {boolean} wantsDetails the switch *Details*
 * @property {boolean} [wantsLines] what the button *Line up* has chosen, if it has been pressed
 */

const MOST_SERVERS = 7;
const SHELF_CELLS = 3;

/** @param {string[]} names that one sentence points at @returns {boolean} whether they are more than a shelf has room for */
function needsWholeLogs(names) {
  const columns = names.map(columnOf).filter(Boolean);
  return names.includes('commit line') || Math.max(...columns) - Math.min(...columns) >= SHELF_CELLS;
}

/** @param {Occasion} occasion @returns {Picture} */
export function choosePicture({hasShelves, hasLogs, servers, pointers, wantsDetails, wantsLines}) {
  if (wantsDetails || !hasShelves || servers > MOST_SERVERS) return 'details';
  const needsLines = hasLogs && pointers && (!pointers.length || pointers.some(needsWholeLogs));
  return (wantsLines ?? needsLines) ? 'lined' : 'ring';
}

/** A room keeps its scenario's picture when somebody interferes. A class that does so has left the scenario for a story.
 * @param {Ctx} ctx @returns {Occasion['pointers']} */
function pointersOn({direction, store, narrator, showing}) {
  if (direction?.pointers) return direction.pointers;
  const {scenario, script} = store.room?.config ?? {};
  const isDetour = direction?.isLecture || showing?.ofLesson || narrator?.script?.isSuspended;
  return scenario && !isDetour ? pointersIn(script) : undefined;
}

/** Whether a lens can have the ring or the rows. @param {Lens} lens */
export const hasShelves = lens => Boolean(lens.shelves) && !lens.mountPicture;

/** Only a room has the switch *Details*. @param {Pick<Ctx, 'layers'>} ctx */
export const wantsDetails = ({layers}) => layers?.isQuiet === false;

/** The picture of a page's stage. @param {Ctx} ctx @param {View|null} view @param {Lens} [lens] */
export function pictureIn(ctx, view, lens = ctx.lens) {
  return choosePicture({
    hasShelves: hasShelves(lens),
    hasLogs: Boolean(lens.hasLogShelves),
    servers: serversOf(view, lens).length,
    pointers: pointersOn(ctx),
    wantsDetails: wantsDetails(ctx),
    wantsLines: ctx.showing?.isLinedUp,
  });
}
