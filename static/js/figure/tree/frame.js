/** Makes one frame of the tree, without a page: first its shot, and then its layout. */

import {clamp} from '../ring/geometry.js';
import {geometryOf} from './geometry.js';
import {layOut} from './layout.js';
import {rowNumberAt, stack} from './listing.js';
import {placesOf, wishesOf} from './places.js';
import {rowsOf} from './rows.js';
import {shotOf} from './shot.js';

/** @import {Geometry, Space} from './geometry.js' */
/** @import {Listing} from './listing.js' */
/** @import {Places} from './places.js' */
/** @import {Layout, Scene, Shot} from './types.js' */
/** @typedef {{shot: Shot, layout: Layout}} Frame */

const MAX_ROWS = 13;
const MOST_BESIDE_ROW = 4;

/** How many clients stand beside one row at most. @param {Geometry} geometry */
export const mostBeside = ({top, bottom, em, seatEm, isLarge}) =>
  isLarge ? MOST_BESIDE_ROW : clamp(Math.floor((bottom - top) / (2.5 * seatEm * em)), 1, MOST_BESIDE_ROW);

/** The frame of the part of a listing that is scrolled into view.
 * @param {Scene} scene @param {Geometry} geometry @param {{listing: Listing, places: Places, scrollTop: number}} viewport
 * @returns {Frame} */
export function scrolledFrame(scene, geometry, {listing, places, scrollTop}) {
  const {top, bottom, em} = geometry;
  const [first, last] = [0, bottom - top].map(y => rowNumberAt(listing, (scrollTop + y) / em));
  const shot = shotOf(scene, listing.rows.slice(first, last + 1), places, geometry.isBare);
  return {shot, layout: layOut(shot, geometry, {listing, scrollTop, buttons: scene.buttons})};
}

/** The frame of a picture that nobody scrolls. It has the most important rows that fit. @param {Scene} scene @param {Space} space */
export function fittedFrame(scene, space) {
  const {model, cast, notesOf} = scene;
  const wishes = wishesOf(model, {...scene, homes: cast.homes});
  const fit = (/** @type {Geometry} */ geometry, /** @type {number} */ most) => {
    const rows = rowsOf(model, most, scene).map(row => ({
      ...row,
      notes: notesOf(row),
      top: 0,
      height: 0,
      firstEm: 0,
      place: 1,
      siblings: 1,
    }));
    const numbers = new Map(rows.map(({path}, i) => [path, i]));
    const places = placesOf(wishes, path => numbers.has(path), mostBeside(geometry));
    const listing = stack({rows, numbers, height: 0}, places, geometry);
    const fits = listing.height * geometry.em <= geometry.bottom - geometry.top + 1;
    return {geometry, listing, places, fits, scrollTop: 0};
  };
  let found = fit(geometryOf(space, cast), MAX_ROWS);
  for (let most = MAX_ROWS; !found.fits && most > 1; most = Math.min(most, found.listing.rows.length) - 1)
    found = fit(geometryOf(space), most);
  return scrolledFrame(scene, found.geometry, found);
}
