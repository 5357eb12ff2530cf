/** The tree as a visitor has folded it: every znode has a row, or is counted at a folded ancestor. */

import {parentOf} from '../zookeeper-values.js';
import {byAge, byName, comingIn, exceptionsIn, indexOf, shownWatches} from './rows.js';
import {znodeAt, znodesOf} from './znodes.js';

/** @import {Model} from './model.js' */
/** @import {Row, State} from './rows.js' */
/** @import {Znode} from './znodes.js' */
/** `top` and `height` are in em, and `firstEm` is the part of the height around the znode itself. It is child number `place` of `siblings`.
 * @typedef {Row & {notes: string[], top: number, height: number, firstEm: number, place: number, siblings: number}} ListedRow */
/** @typedef {{rows: ListedRow[], numbers: Map<string, number>, height: number}} Listing */

export const NOTE_EM = 1.15;
/** A znode with more children is large. It begins folded if it is that when it is first seen. */
export const FEW_CHILDREN = 20;

/** Which znodes are open. That is decided once for each, so none closes because it has grown. */
export class Folds {
  /** @type {Map<string, boolean>} */ open = new Map([
    ['/', true],
    ['/zookeeper', false],
  ]);
  /** Whether children are sorted by name, and not by age. */ isByName = false;
  changes = 0;

  /** @param {Znode} znode */
  isOpen({path, children}) {
    if (!this.open.has(path)) this.open.set(path, children <= FEW_CHILDREN);
    return Boolean(this.open.get(path));
  }

  /** @param {string} path @param {boolean} isOpen */
  set(path, isOpen) {
    if (this.open.get(path) !== isOpen) this.changes++;
    this.open.set(path, isOpen);
  }

  toggleOrder() {
    this.isByName = !this.isByName;
    this.changes++;
  }

  /** @param {string} path */
  openAbove(path) {
    for (let at = path; at !== '/'; at = parentOf(at)) this.set(parentOf(at), true);
  }
}

/** What differs from the committed tree, and the paths that are only watched, each with its missing ancestors.
 * @param {Model} model @param {string} server */
function additionsTo(model, server) {
  const [znodes, added] = [znodesOf(model.tree), exceptionsIn(model, server)];
  for (const znode of comingIn(model, server)) added.set(znode.path, znode);
  const watched = [...shownWatches(model, server), ...model.recent.flatMap(({notice}) => notice ?? [])];
  /** @type {State} */ const state = model.partialSince ? '' : 'absent';
  for (const path of [...watched.map(it => it.path), ...[...added.keys()].map(parentOf)])
    for (let at = path; at !== '/' && !znodes.has(at) && !added.has(at); at = parentOf(at))
      added.set(at, {...znodeAt(at, {czxid: Number.MAX_VALUE}), state});
  return added;
}

/** The rows, which have no heights until `stack` gives them some.
 * @param {Model} model @param {Folds} folds @param {string} server whose copy is shown, or ''
 * @param {(row: Row) => string[]} notesOf @returns {Listing} */
export function listingOf(model, folds, server, notesOf) {
  const [znodes, added] = [znodesOf(model.tree), additionsTo(model, server)];
  const {children} = indexOf(znodes);
  /** @type {Map<string, string[]>} */ const extra = new Map();
  for (const path of added.keys())
    if (!znodes.has(path)) extra.set(parentOf(path), [...(extra.get(parentOf(path)) ?? []), path]);
  const find = (/** @type {string} */ path) => added.get(path) ?? znodes.get(path) ?? znodeAt(path);
  /** @type {Listing} */ const listing = {rows: [], numbers: new Map(), height: 0};
  const waiting = [{znode: find('/'), above: '', depth: 0, place: 1, siblings: 1}];
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const {znode, ...position} = next;
    const {path} = znode;
    const known = children.get(path) ?? [];
    const isOpen = folds.isOpen(znode);
    const below = isOpen ? [...known, ...(extra.get(path) ?? [])].map(find).sort(folds.isByName ? byName : byAge) : [];
    const folded = Math.max(0, znode.children - below.length);
    /** @type {ListedRow} */
    const row = {state: '', ...znode, ...position, folded, priority: 0, notes: [], top: 0, height: 0, firstEm: 0};
    if (path !== '/' && (known.length || extra.has(path))) row.isOpen = isOpen;
    row.notes = notesOf(row);
    listing.numbers.set(path, listing.rows.length);
    listing.rows.push(row);
    for (let place = below.length; place > 0; place--)
      waiting.push({znode: below[place - 1], above: path, depth: row.depth + 1, place, siblings: below.length});
  }
  return listing;
}

/** Gives each row the height that its clients and notes need. Unless the bench is at the side, it is beside the root.
 * @param {Listing} listing @param {import('./places.js').Places} places
 * @param {{rowEm: number, seatEm: number, hasSide: boolean, scrolls: boolean}} geometry */
export function stack(listing, {beside, bench}, {rowEm, seatEm, hasSide, scrolls}) {
  const hasBench = !hasSide && (scrolls || bench.length > 0);
  listing.height = 0;
  for (const row of listing.rows) {
    const seats = beside.get(row.path)?.length ?? (row.owner || (hasBench && !row.depth) ? 1 : 0);
    row.top = listing.height;
    row.firstEm = seats ? seatEm : rowEm;
    row.height = row.firstEm + Math.max(Math.max(0, seats - 1) * seatEm, NOTE_EM * row.notes.length);
    listing.height += row.height;
  }
  return listing;
}

/** The number of a path's row, or else of its nearest ancestor's. @param {Listing} listing @param {string} path */
export function rowNumberOf({numbers}, path) {
  let at = path;
  while (at !== '/' && !numbers.has(at)) at = parentOf(at);
  return numbers.get(at) ?? 0;
}

/** The number of the row at a distance from the top. @param {Listing} listing @param {number} em */
export function rowNumberAt({rows}, em) {
  let [low, high] = [0, rows.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (rows[middle].top <= em) low = middle;
    else high = middle - 1;
  }
  return low;
}
