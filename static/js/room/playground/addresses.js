/** The links that carry N, W and R between a room's NWR tab and the calculator. */

import {BASE} from '../../core/base.js';

/** @typedef {{n: number, w: number, r: number}} Setting */

/** The live cluster has this many servers. */
const MOST_LIVE = 5;

/** The calculator with a setting. It leads back to the room. @param {Setting} setting @param {string} room */
export const calculatorAddress = ({n, w, r}, room) =>
  `${BASE}/quorum?n=${n}&w=${w}&r=${r}&room=${encodeURIComponent(room)}`;

/** The NWR tab of a room. @param {string} room */
export const tabAddress = room =>
  `${BASE}/${room === 'live' ? 'live' : `rooms/${encodeURIComponent(room)}`}?show=quorum`;

/** That tab with a setting, or '' if there is none. @param {Setting} setting @param {string} room */
export const liveAddress = ({n, w, r}, room) =>
  room && n <= MOST_LIVE ? `${tabAddress(room)}&nwr=${n},${w},${r}` : '';
