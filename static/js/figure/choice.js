/** Chooses which picture a stage shows: servers in a ring, servers in rows with their logs, or the *Details* view. The choice
 * uses nothing that changes between two sentences, so the picture stays the same throughout a story or a step. */

import {serversOf} from '../core/leaders.js';
import {columnOf, pointersIn} from './pointers.js';

/** @import {Ctx, Lens, View} from '../types.js' */

/** `ring` has the servers in a circle, each with a shelf. `lined` has them in rows, with their logs. `details` has the ring
 * of figure/stage beside the whole board. @typedef {'ring'|'lined'|'details'} Picture */
/**
 * @typedef {object} Occasion
 * @property {boolean} hasShelves whether the protocol's lens can describe shelves
 * @property {boolean} hasLogs whether the shelves show logs, of which only the last entries fit
 * @property {number} servers the number of servers
 * @property {number} [clients] the number of clients. An author's sentences may name any of them
 * @property {string[][]} [pointers] what each of an author's sentences points at. A story has none. For a scenario without
 *   pointers the list is empty, and its sentences may be about anything
 * @property {boolean} wantsDetails whether the switch *Details* is on
 * @property {boolean} [wantsLines] what the button *Line up* has chosen, if it has been pressed
 */

const MOST_SERVERS = 7;
export const MOST_CLIENTS = 4;
const SHELF_CELLS = 3;

/** Whether sentences point at more than a shelf has room for, beside the newest entry.
 * @param {string[][]} pointers of each sentence */
function needsWholeLogs(pointers) {
  const columns = pointers.map(names => names.map(columnOf).filter(Boolean));
  const isWide = columns.some(it => Math.max(...it) - Math.min(...it) >= SHELF_CELLS);
  return isWide || new Set(columns.flat()).size >= SHELF_CELLS || pointers.flat().includes('commit line');
}

/** @param {Occasion} occasion @returns {Picture} */
export function choosePicture({hasShelves, hasLogs, servers, clients = 0, pointers, wantsDetails, wantsLines}) {
  const isCrowded = pointers && clients > MOST_CLIENTS;
  if (wantsDetails || !hasShelves || servers > MOST_SERVERS || isCrowded) return 'details';
  const needsLines = hasLogs && pointers && (!pointers.length || needsWholeLogs(pointers));
  return (wantsLines ?? needsLines) ? 'lined' : 'ring';
}

/** Returns the pointers of this page's lesson step or scenario: for each sentence, the things that it points at. Returns
 * undefined for a generated story, and an empty list if the page needs the lined-up picture. A room keeps its scenario's
 * pointers after the user acts, so that it does not switch to another kind of picture. A live class drops them, because an
 * action there starts a generated story. @param {Ctx} ctx @returns {Occasion['pointers']} */
function pointersOn({direction, store, narrator, showing, layers}) {
  if (layers?.neededPicture === 'lined') return [];
  if (direction?.pointers) return direction.pointers;
  const {scenario, script} = store.room?.config ?? {};
  const isDetour = direction?.isLecture || showing?.ofLesson || narrator?.script?.isSuspended;
  return scenario && !isDetour ? pointersIn(script) : undefined;
}

/** Whether a protocol can be drawn with shelves, the few cells of state beside each server. @param {Lens} lens */
export const hasShelves = lens => Boolean(lens.shelves) && !lens.showsTree;

/** Whether the switch *Details* is on. Pages other than rooms have no such switch. @param {Pick<Ctx, 'layers'>} ctx */
export const wantsDetails = ({layers}) => layers?.isQuiet === false;

/** Returns which of the three pictures a page's stage shows.
 * @param {Ctx} ctx @param {View|null} view @param {Lens} [lens] */
export function pictureIn(ctx, view, lens = ctx.lens) {
  return choosePicture({
    hasShelves: hasShelves(lens),
    hasLogs: Boolean(lens.hasLogShelves),
    servers: serversOf(view, lens).length,
    clients: Object.values(view?.nodes ?? {}).filter(it => it.client && !it.joined).length,
    pointers: pointersOn(ctx),
    wantsDetails: wantsDetails(ctx),
    wantsLines: ctx.showing?.isLinedUp,
  });
}
