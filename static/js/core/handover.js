/** What a page leaves for the room that it is about to open in this tab: the touch that has begun a lesson's detour, as an
 * action and its target, or the link to a shared experiment. */

import {inTab} from './keeping.js';

/** A link, with the path and the fragment under which it opens again.
 * @typedef {import('./experiment-link.js').Link & {pathname: string, hash: string}} OpenedLink */
/** @typedef {{touch?: [action: string, target?: unknown], experiment?: OpenedLink|null}} Handover */

/** pages/theme.js reads it too, before the first paint. */
const KEY = 'quorumscope.handover';
const ROOM_OF_LINK = 'quorumscope.room-of-link';
const LINK_OF_ROOM = 'quorumscope.link-of-room';

/** @param {string} address of the room @param {Handover} handover */
export const handOver = (address, handover) =>
  inTab.write(KEY, {...handover, query: [...new URL(address, location.href).searchParams]});

/** It counts once, and not in a room that was opened in another way. @returns {Handover} */
export function takeHandover() {
  const found = inTab.readJson(KEY);
  if (!found) return {};
  inTab.write(KEY, null);
  const query = new URLSearchParams(location.search);
  return found.query.some((/** @type {string[]} */ [name, value]) => query.get(name) === value) ? found : {};
}

/** @param {OpenedLink} link @param {string} address of the room that this tab has made for it, or '' once that has changed */
export const keepRoomOfLink = ({hash}, address) => inTab.write(ROOM_OF_LINK, {hash, address});

/** @param {OpenedLink} link @returns {string} */
export function roomOfLink({hash}) {
  const kept = inTab.readJson(ROOM_OF_LINK);
  return kept?.hash === hash ? kept.address : '';
}

/** @param {string} room its id @param {OpenedLink} link that has made it */
export const keepLinkOfRoom = (room, link) => inTab.write(LINK_OF_ROOM, {room, link});

/** @param {string} room @returns {OpenedLink|null} */
export function linkOfRoom(room) {
  const kept = inTab.readJson(LINK_OF_ROOM);
  return kept?.room === room ? kept.link : null;
}

const POSITION = 'quorumscope.link-position';

/** A beat of a link's story, and how far that has come. @typedef {{index: number, elapsedMs: number}} Position */

/** @param {OpenedLink} link @param {Position} [position] at which its story is left */
export const keepPosition = ({hash}, position) => inTab.write(POSITION, {hash, position});

/** @param {OpenedLink} link @returns {Position|undefined} */
export function takePosition({hash}) {
  const kept = inTab.readJson(POSITION);
  inTab.write(POSITION, null);
  return kept?.hash === hash ? kept.position : undefined;
}
