/** The picture's three sets of sizes (laptop, desk and phone), and the choice of one for the available width and height. */

/** @import {Box, Layout, Sizes} from './types.js' */

/**
 * A geometry at its natural size, or fitted to a room.
 * @typedef {object} Geometry
 * @property {Layout['geometry']} name
 * @property {number} width
 * @property {number} height
 * @property {{x: number, y: number}} radii of the ring
 * @property {number} hubY the height of the ring's middle
 * @property {Sizes} sizes
 * @property {Record<number, number[]>} angles by the number of servers: of those after the first, down the right side, in degrees
 * @property {Record<number, number>} [drops] by the number of servers: how far the lowest stand below the ring
 */

/** @type {Geometry[]} */
const GEOMETRIES = [
  {
    name: 'laptop',
    width: 1366,
    height: 472,
    radii: {x: 350, y: 166},
    hubY: 250,
    sizes: sizesOf(40, 246, 42, 6, [22, 19, 18], 104),
    angles: {2: [180], 3: [118], 4: [90, 180], 5: [73, 143], 6: [70, 116, 180], 7: [62, 102, 153]},
    drops: {2: -30, 4: -30, 6: -10},
  },
  {
    name: 'desk',
    width: 960,
    height: 472,
    radii: {x: 196, y: 172},
    hubY: 247,
    sizes: sizesOf(34, 216, 40, 5, [20, 17, 16], 84),
    angles: {2: [180], 3: [118], 4: [90, 180], 5: [77, 143], 6: [68, 110, 180], 7: [64, 102, 148]},
    drops: {2: -30, 4: -30, 6: -10},
  },
  {
    name: 'phone',
    width: 390,
    height: 484,
    radii: {x: 120, y: 172},
    hubY: 232,
    sizes: sizesOf(25, 144, 29, 3, [15, 14, 14], 66),
    angles: {2: [180], 3: [116], 4: [84, 180], 5: [72, 139], 6: [64, 104, 180], 7: [62, 99, 139]},
    drops: {2: -36, 4: -36, 5: 0, 6: 4, 7: 46},
  },
];

/** If there is spare space, the picture is stretched by at most this factor in each direction. */
const MOST_STRETCH = 1.3;
/** The font size of a cell is limited to the larger of this size and this fraction of the picture's width, so that it stays
 * smaller than the caption. On a 1080p projector that gives 24 px, even with a question beside the picture. */
const MOST_VALUE_TYPE_PX = 22,
  MOST_VALUE_TYPE_SHARE = 1 / 54;
/** If its labels would have a smaller font than this, the ring is too small to read. */
const LEAST_LABEL_TYPE_PX = 11;
export const LEGIBLE_TYPE_PX = 12;
/** In low rows, a font is raised to the legible size, but not above this fraction of a cell's height. */
const MOST_TYPE_SHARE_OF_ROW = 0.6;

/** @param {number} disc @param {number} shelfWidth @param {number} cellHeight @param {number} gap
 * @param {number[]} type the sizes of values, roles and labels @param {number} columnWidth @returns {Sizes} */
function sizesOf(disc, shelfWidth, cellHeight, gap, [valueType, roleType, labelType], columnWidth) {
  return {disc, shelfWidth, cellHeight, gap, valueType, roleType, labelType, columnWidth, leastType: 0.9 * labelType};
}

/** @param {Sizes} sizes @param {number} scale */
export const scaled = (sizes, scale) =>
  /** @type {Sizes} */ (Object.fromEntries(Object.entries(sizes).map(([name, size]) => [name, size * scale])));

/** Returns the sizes with the fonts of roles and labels raised to at least `LEGIBLE_TYPE_PX`.
 * @param {Sizes} sizes @returns {Sizes} */
const legible = sizes => ({
  ...sizes,
  roleType: Math.max(sizes.roleType, LEGIBLE_TYPE_PX),
  labelType: Math.max(sizes.labelType, LEGIBLE_TYPE_PX),
});

/** @param {Geometry} geometry @param {number} width @param {number} height */
function scaleIn(geometry, width, height) {
  const mostType = Math.max(MOST_VALUE_TYPE_PX, width * MOST_VALUE_TYPE_SHARE);
  return Math.min(width / geometry.width, height / geometry.height, mostType / geometry.sizes.valueType);
}

/** One of the three sets of sizes, scaled to the available area. `frame` is the part of that area which the ring uses.
 * @typedef {Pick<Geometry, 'name'|'radii'|'sizes'|'angles'> & {frame: Box, hub: {x: number, y: number}, scale: number,
 *   drops: Record<number, number>}} Fitted */

/** Returns the set of sizes that gives the largest text in this area, or null if a ring would be too small to read.
 * @param {number} width @param {number} height @returns {Fitted|null} */
export function ringGeometry(width, height) {
  const typeIn = (/** @type {Geometry} */ it) => it.sizes.labelType * scaleIn(it, width, height);
  const best = GEOMETRIES.reduce((a, b) => (typeIn(b) > typeIn(a) ? b : a));
  if (typeIn(best) < LEAST_LABEL_TYPE_PX) return null;
  const scale = scaleIn(best, width, height);
  const spareX = Math.min(width, best.width * scale * MOST_STRETCH) - best.width * scale;
  const spareY = Math.min(height, best.height * scale * MOST_STRETCH) - best.height * scale;
  const left = (width - best.width * scale - spareX) / 2;
  const top = (height - best.height * scale - spareY) / 2;
  const sizes = legible(scaled(best.sizes, scale));
  return {
    name: best.name,
    scale,
    sizes: {...sizes, shelfWidth: sizes.shelfWidth + spareX * (best.name === 'phone' ? 0.3 : 0.1)},
    angles: best.angles,
    drops: best.drops ?? {},
    frame: {left, top, right: width - left, bottom: height - top},
    hub: {x: width / 2, y: top + best.hubY * scale + spareY / 2},
    radii: {x: best.radii.x * scale + 0.35 * spareX, y: best.radii.y * scale + 0.4 * spareY},
  };
}

/** Returns the sizes for a thumbnail, which shows the servers as a circle of discs without their cells.
 * @param {number} width @param {number} height
 * @param {number} count of servers @returns {Fitted} */
export function smallGeometry(width, height, count) {
  const [, {name, sizes}] = GEOMETRIES;
  const disc = height / (count > 5 ? 10 : 9);
  const radius = height / 2 - 1.45 * disc;
  return {
    name,
    scale: 1,
    sizes: {...scaled(sizes, disc / sizes.disc), shelfWidth: 0},
    angles: {[count]: Array.from({length: count}, (_, i) => ((i + 1) * 360) / count)},
    drops: {},
    frame: {left: 0, top: 0, right: width, bottom: height},
    hub: {x: width / 2, y: height / 2 + 0.4 * disc},
    radii: {x: 1.3 * radius, y: radius},
  };
}

/** Returns the sizes for drawing the servers in rows. The set of sizes is chosen by the width, and then scaled so that all rows
 * fit the height. Narrow rows have fewer columns rather than an illegible font.
 * @param {number} width @param {number} height @param {number} rows */
export function rowsGeometry(width, height, rows) {
  const best = GEOMETRIES.find(it => width >= 0.85 * it.width) ?? GEOMETRIES[GEOMETRIES.length - 1];
  const fittingHeight = height / ((rows + 1.6) * 1.3 * best.sizes.cellHeight);
  const fittingWidth = Math.max(scaleIn(best, width, Infinity), LEGIBLE_TYPE_PX / best.sizes.labelType);
  const scale = Math.min(fittingWidth, Math.max(1, height / best.height), fittingHeight);
  const sizes = scaled(best.sizes, scale);
  const least = Math.min(LEGIBLE_TYPE_PX, MOST_TYPE_SHARE_OF_ROW * sizes.cellHeight);
  for (const type of /** @type {const} */ (['valueType', 'roleType', 'labelType']))
    sizes[type] = Math.max(sizes[type], least);
  return {name: best.name, sizes};
}
