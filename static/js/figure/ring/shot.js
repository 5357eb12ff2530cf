/** Computes a shot, the description of all that one frame shows except messages. It is a pure function of the cluster's state
 * and the story's progress, which position.js reads from the page. */

import {serversOf} from '../../core/leaders.js';
import {Moment} from '../../lenses/shared/boards/moment.js';
import {withheld} from '../../lenses/shared/fates.js';
import {sidesOf} from '../board/headed.js';
import {clientsOf} from './shot-clients.js';
import {majorityOf} from './shot-majority.js';
import {serverOf, timeLeft} from './shot-servers.js';

/** @import {I18n, Lens, View} from '../../types.js' */
/** @import {Cell, Plot, Shelves} from '../../lenses/shared/shelf-types.js' */
/** @import {Cells} from '../story/types.js' */
/** @import {Shot} from './types.js' */

/** The progress of a story. `subject` lists the servers and clients that the current sentence is about, the acting one first.
 * `cells` lists the cells that the sentence is about. @typedef {Plot & {subject: string[], cells: Cells}} Position */
/**
 * All that a shot is made from.
 * @typedef {object} Scene
 * @property {Lens} lens
 * @property {I18n} i18n
 * @property {Moment['trace']} trace
 * @property {View} view with the crashes and cuts that are on their way to the room
 * @property {number} time
 * @property {Shot['picture']} picture
 * @property {Position} position
 * @property {import('./cast.js').Cast} cast
 * @property {Record<string, import('../../lenses/shared/asked.js').Asked|null>} requests of each client, since the latest action
 * @property {string[]} timingOut the servers whose timers are marked to fire
 * @property {Record<string, string>} names with which a screen reader begins each server
 * @property {Record<string, string>} players who plays each server, in a class
 * @property {string[]} [absent] the servers that a lesson has not brought in yet
 * @property {boolean} isBroken
 */

/** @param {Shelves} shelves @param {(cell: Cell, id: string) => Cell} change @returns {Shelves} */
function mapCells(shelves, change) {
  const servers = Object.entries(shelves.servers).map(([id, shelf]) => {
    const changed = (/** @type {Cell} */ cell) => change(cell, id);
    return [id, {...shelf, cells: shelf.cells.map(changed), log: shelf.log?.map(changed)}];
  });
  return {...shelves, servers: Object.fromEntries(servers)};
}

/** Marks the cells that the sentence names as `decides`, which outlines them, unless the protocol's lens has already marked a
 * cell. @param {Shelves} shelves @param {Cells} named */
function withDeciding(shelves, named) {
  if (!named.length || Object.values(shelves.servers).some(({cells}) => cells.some(it => it.decides))) return shelves;
  return mapCells(shelves, (cell, id) => {
    const isNamed = cell.look !== 'empty' && named.some(([node, key]) => node === id && key === cell.key);
    return isNamed ? {...cell, decides: true} : cell;
  });
}

/** Removes notes, verdicts and other conclusions, so that the picture does not give away the answer to an open question.
 * @param {Shelves} shelves */
const withoutConclusions = shelves => ({
  ...mapCells(shelves, ({decides, note, verdict, ...cell}) => cell),
  committed: undefined,
  fates: withheld(shelves.fates),
  imbalance: undefined,
  waits: undefined,
  comparison: undefined,
});

/** @param {Scene} scene @returns {Shelves} */
function shelvesOf({lens, i18n, trace, view, time, cast, position: {subject, cells, ...position}}) {
  const plot = {...position, colours: cast.colours, outline: cast.outline};
  const isAsking = lens.isUnconcluded || lens.hidesCounts;
  const moment = new Moment(view, lens, time, i18n, trace);
  const shelves = lens.shelves?.(moment, isAsking ? {...plot, ending: null} : plot) ?? {servers: {}, hasLabels: false};
  return lens.isUnconcluded ? withoutConclusions(shelves) : withDeciding(shelves, cells);
}

/** Returns the cut links that a partition does not explain, because their ends are not on two different sides of it.
 * @param {View['network']['cut']} cut @param {string[][]} sides */
function cutWithin(cut, sides) {
  const sideOf = (/** @type {string} */ id) => sides.findIndex(side => side.includes(id));
  return cut.filter(([from, to]) => sideOf(from) < 0 || sideOf(to) < 0 || sideOf(from) === sideOf(to));
}

/** @param {Scene} scene @returns {Shot} */
export function shotOf(scene) {
  const {lens, view, picture, isBroken} = scene;
  const {servers: held, fates, ...shelves} = shelvesOf(scene);
  const present = serversOf(view, lens).filter(id => !scene.absent?.includes(id));
  const servers = present.map(id => serverOf(scene, id, held[id] ?? {cells: [], role: []}));
  const clients = clientsOf(scene, {fates, imbalance: shelves.imbalance});
  const isDrawn = (/** @type {string} */ id) => [...servers, ...clients].some(it => it.id === id);
  const groups = sidesOf(view, view.network.groups).map(side => side.filter(isDrawn));
  const sides = groups.filter(side => side.length);
  return {
    picture,
    servers,
    clients,
    seating: scene.cast.seating,
    colours: scene.cast.colours,
    shelves,
    majority: lens.isUnconcluded ? null : majorityOf(scene),
    sides: sides.length > 1 ? sides : [],
    cutLinks: cutWithin(view.network.cut, groups).filter(link => link.every(isDrawn)),
    isBroken,
  };
}

/** Returns a copy of a frame's content with the timers advanced to `time`. No event may lie between the frame and `time`.
 * @param {Shot} shot @param {Scene} scene @param {number} time @returns {Shot} */
export const shotAt = (shot, scene, time) => ({
  ...shot,
  servers: shot.servers.map(server => ({...server, timer: timeLeft({...scene, time}, server.id)})),
});
