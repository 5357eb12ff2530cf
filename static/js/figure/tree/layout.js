/** Computes where a shot's znodes, clients, eyes, servers and messages stand. */

import {natural} from '../../core/i18n.js';
import {boxAround} from '../ring/geometry.js';
import {REGULAR, SEMIBOLD, shortened, widthOf} from '../ring/text.js';
import {nameOf, parentOf} from '../zookeeper-values.js';
import {indentOf} from './geometry.js';
import {benchOf, placeOnBench, placeBeside} from './layout-clients.js';
import {placeServers} from './layout-servers.js';
import {placeWires} from './layout-wires.js';
import {rowNumberOf} from './listing.js';
import {dataText, shortName} from './spelling.js';
import {isServersOwn, shownData} from './znodes.js';

/** @import {Geometry} from './geometry.js' */
/** @import {ListedRow, Listing} from './listing.js' */
/** @import {Layout, PlacedEye, PlacedFace, PlacedRow, Shot, ShotRow} from './types.js' */
/** @typedef {{listing: Listing, scrollTop: number, buttons?: Record<string, number>}} Viewport */

/** In sizes of a row's type: the space around its words, the sign that folds it, and its padlock. */
export const [PADDING_EM, FOLD_EM, PADLOCK_EM] = [0.62, 0.9, 1];
/** The width of an eye, in sizes of a client's words. */
export const EYE_EM = 1.5;
const MOST_NAMED_WATCHERS = 3;
const SOME_NUMBER = '0000000000';

/** A sequential znode that is only asked for has no number yet. @param {ShotRow} row */
function wholeName({path, above, state}) {
  if (path === '/') return '/';
  const name = nameOf(path);
  const isUnnumbered = state === 'coming' && name.endsWith('?');
  const short = isUnnumbered
    ? `${shortName(name.slice(0, -1) + SOME_NUMBER).slice(0, -SOME_NUMBER.length)}?`
    : shortName(name);
  return `${above === parentOf(path) ? '' : '…/'}${short}`;
}

/** What stands in a znode. Recipes write their client's name, which its line says already.
 * @param {ShotRow} row @param {number} type @param {number} room */
function wordsOf(row, type, room) {
  const {path, folded, isOpen, client} = row;
  const signs = 2 * PADDING_EM + (isOpen === undefined ? 0 : FOLD_EM) + (row.protected ? PADLOCK_EM : 0);
  const padding = signs * type + (folded ? widthOf(` +${folded}`, type, REGULAR) : 0);
  const whole = wholeName(row);
  const fits = widthOf(whole, type) <= room - padding;
  const name = shortened(fits ? whole : whole.replace(/0{3,}(?=\d{2,7}$)/, '…'), room - padding, type, SEMIBOLD);
  const data = shownData(row) && !isServersOwn(path) ? dataText(shownData(row)) : '';
  const rest = room - padding - widthOf(`${name} `, type);
  const text = data && data !== `“${client}”` && rest > 2.5 * type ? shortened(data, rest, type, REGULAR) : '';
  return {name, text, width: padding + widthOf(name, type) + (text ? widthOf(` ${text}`, type, REGULAR) : 0)};
}

/** The height of a row's znode, and of the first client beside it. @param {Geometry} geometry @param {number} scrollTop @param {ListedRow} row */
export const middleOf = ({top, em}, scrollTop, row) => top - scrollTop + (row.top + row.firstEm / 2) * em;

/** @param {Shot} shot @param {ShotRow} row @param {Geometry} geometry @param {Viewport} viewport @returns {PlacedRow} */
function placeRow({faces, eyes}, row, geometry, {listing, scrollTop, buttons = {}}) {
  const {em, type, words, face, faceX, right, indent, body} = geometry;
  const [x, button] = [indentOf(geometry, row.depth), buttons[row.path] ?? 0];
  const hasClient = row.owner || faces.some(({home}) => home === row.path);
  const forEyes = row.owner ? 0.9 * em : eyes.some(({path}) => path === row.path) ? (EYE_EM + 0.8) * words : 0.4 * em;
  const end = row.depth ? (hasClient ? faceX - 1.2 * face : right) - forEyes : x + 5 * type;
  const fitted = wordsOf(row, type, Math.max(3 * type, end - x - button));
  const above = middleOf(geometry, scrollTop, listing.rows[rowNumberOf(listing, row.above || '/')]);
  return {
    ...{...row, ...fitted, x, button, width: fitted.width + button},
    y: middleOf(geometry, scrollTop, row),
    parent: {x: indentOf(geometry, row.depth - 1) + 0.45 * indent, y: Math.max(above + body / 2, 0)},
    notes: row.notes.map(note => shortened(note, right - x - 1.4 * em, em, REGULAR)),
  };
}

/** The branches of the last row in sight and of its ancestors, as far as they have siblings further down.
 * @param {PlacedRow[]} rows @param {Geometry} geometry @param {Viewport} viewport */
function trunksOf(rows, geometry, {listing, scrollTop}) {
  const found = [];
  for (let row = listing.rows[rowNumberOf(listing, rows[rows.length - 1].path)]; row.depth;) {
    const parent = listing.rows[rowNumberOf(listing, row.above)];
    const y = Math.max(0, middleOf(geometry, scrollTop, parent) + geometry.body / 2);
    if (row.place < row.siblings) found.push({x: indentOf(geometry, row.depth - 1) + 0.45 * geometry.indent, y});
    row = parent;
  }
  return found;
}

/** A watcher has a line only if it stands beside the znode or the next one, so that no line crosses the picture.
 * @param {Shot} shot @param {PlacedRow[]} rows @param {PlacedFace[]} faces @param {Geometry} geometry @returns {PlacedEye[]} */
const placeEyes = ({eyes}, rows, faces, {words, pill, faceX, face, right}) =>
  rows.flatMap((row, i) => {
    const isNear = (/** @type {PlacedFace} */ {home, slot}) =>
      home === row.path ||
      (home === rows[i + 1]?.path &&
        !slot &&
        rows[i + 1].depth === row.depth &&
        !faces.some(it => it.home === row.path && it.slot));
    const limit =
      row.owner || faces.some(({home}) => home === row.path)
        ? faceX - 1.3 * face
        : row.depth
          ? right
          : row.x + row.width + 5 * words;
    let x = row.x + row.width + (row.owner ? -0.1 : 0.3 + EYE_EM / 2) * words;
    return eyes
      .filter(({path}) => path === row.path)
      .map(eye => {
        const watchers = faces.filter(it => isNear(it) && eye.who.includes(it.name));
        const names = eye.who.toSorted(natural).join(' ');
        const fits = eye.who.length <= MOST_NAMED_WATCHERS && x + EYE_EM * words + widthOf(names, words) < limit;
        const count = eye.who.length > 1 ? `×${eye.who.length}` : '';
        const label = watchers.length === eye.who.length ? '' : fits && !watchers.length ? names : count;
        const placed = {...eye, x, y: row.y + (row.owner ? 0.46 * pill : 0), label, watchers};
        x += (EYE_EM + 0.4) * words + widthOf(label, words);
        return placed;
      });
  });

/** @param {Shot} shot @param {Geometry} geometry @param {Viewport} viewport @returns {Layout} */
export function layOut(shot, geometry, viewport) {
  const {top, bottom, body, pill} = geometry;
  const rows = shot.rows.map(row => placeRow(shot, row, geometry, viewport));
  const bench = benchOf(
    geometry,
    rows[0],
    shot.eyes.some(({path}) => path === '/'),
  );
  const isInSight = (/** @type {PlacedFace} */ {y, r}) => y - 0.6 * r >= top && y + 0.6 * r <= bottom;
  const beside = placeBeside(shot.faces, rows, geometry).filter(isInSight);
  const onBench = placeOnBench(shot, bench, geometry).filter(it => geometry.hasSide || isInSight(it));
  const faces = [...beside, ...onBench];
  const ensemble = placeServers(shot, geometry);
  const drawn = new Set(faces.map(({name}) => name));
  const taken = [
    ...rows.map(({x, y, width, owner}) => boxAround({x: x + width / 2, y}, width, owner ? pill : body)),
    ...faces.flatMap(it => [boxAround(it, 2.2 * it.r), it.words]),
    ...Object.values(ensemble.seats).flatMap(seat => [boxAround(seat, 1.8 * seat.r), seat.card]),
  ];
  const parts = {...geometry, ...ensemble, rows, faces, bench, taken};
  return {
    ...parts,
    trunks: trunksOf(rows, geometry, viewport),
    eyes: placeEyes(shot, rows, beside, geometry),
    wires: placeWires(shot.wires, parts),
    moreClients: [...new Set(shot.everybody)].filter(name => !drawn.has(name)).sort(natural),
  };
}
