/** What stories ask of a node's log. */

/** @import {Cell} from '../../../types.js' */
/** @import {Cells} from '../../../figure/story/types.js' */
/** @import {Scene} from '../scene.js' */
/** An entry, with the key of its column on the board. @typedef {Cell & {column: string}} Placed */

/** @param {Scene} scene @param {string} id @returns {Placed[]} without holes */
export function logIn(scene, id) {
  const {lens, members} = scene;
  const s = scene.state(id);
  const states = members.map(other => scene.state(other));
  const offset = lens.logOffset?.(s, states) ?? 0;
  const cells = (lens.entries(s) ?? []).map((entry, i) => lens.cell(entry, i, s));
  return cells.filter(({label}) => label).map(cell => ({...cell, column: String(cell.index + offset)}));
}

/** An entry's place and content. Multi-Paxos can propose the same value in several ballots, so its era does not count.
 * @param {Cell} entry */
const identityOf = ({name, index, label}) => `${name ?? index} ${label}`;

/** The entries that another list lacks. @param {Placed[]} entries @param {Placed[]} others */
export function without(entries, others) {
  const known = new Set(others.map(identityOf));
  return entries.filter(entry => !known.has(identityOf(entry)));
}

/** A beat lights at most this many entries of one node: the latest. */
const MOST_LIT = 12;

/** @param {string} id @param {Placed[]} entries of its log @returns {Cells} */
export const cellsOf = (id, entries) => entries.slice(-MOST_LIT).map(({column}) => [id, column]);

/** The last entry of each of these logs, which an election compares. @param {Scene} scene @param {string[]} ids @returns {Cells} */
export const lastCells = (scene, ids) => [...new Set(ids)].flatMap(id => cellsOf(id, logIn(scene, id).slice(-1)));
