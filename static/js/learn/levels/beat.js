/** Configures what a puzzle level shows beside each server: its whole log, term and vote, and what a crash would lose.
 * Majorities are not counted for the learner, because the level's altered protocol may count them differently. */

import {AuthoredBeat} from '../../figure/authored/beat.js';
import {factsOf} from './facts.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Moment} from '../../lenses/shared/boards/moment.js' */
/** @import {Scene} from '../../figure/ring/shot.js' */
/** @import {Cell, Shelf, Shelves} from '../../lenses/shared/shelf-types.js' */

/** The picture reserves space for this many log entries from the start, so that servers do not move as logs grow. */
const LEAST_COLUMNS = 5;
/** The most clients that fit in the picture. If a level has more, the picture prefers those that wait for a reply. */
const MOST_CLIENTS = 2;

export class LevelBeat extends AuthoredBeat {
  /** @param {import('./types.js').Level} level @param {boolean} isAsked whether the verdict is open */
  constructor({start, show}, isAsked) {
    const [{nodes, seq}] = start.frames;
    super({focus: [], since: seq, hide: ['phases'], isAsked}, null);
    this.subject = Object.keys(nodes)
      .filter(id => nodes[id].client)
      .slice(0, MOST_CLIENTS);
    this.fields = show;
  }

  /** waiting.js draws the messages. */
  tripsOf() {
    return {trips: [], worded: 0};
  }

  /** @param {Scene} scene @param {Ctx} ctx @returns {Scene} */
  sceneOf(scene, ctx) {
    const {lens, ...directed} = super.sceneOf(scene, ctx);
    /** @type {typeof lens.shelves} */ const shelves = (moment, plot) => {
      const all = withRoom(/** @type {Shelves} */ (lens.shelves?.(moment, plot)));
      const servers = Object.entries(all.servers).map(([id, it]) => [id, withFacts(it, id, moment, this.fields)]);
      return {...all, servers: Object.fromEntries(servers), committed: undefined}; // its word would displace a term
    };
    return {...directed, lens: {...lens, shelves}};
  }
}

/** @param {Shelves} shelves @returns {Shelves} */
function withRoom(shelves) {
  const {columns} = shelves;
  if (!columns || columns.length >= LEAST_COLUMNS) return shelves;
  const last = Number(Object.values(shelves.servers)[0].log?.at(-1)?.key);
  const keys = Array.from({length: LEAST_COLUMNS - columns.length}, (_, i) => String(last + 1 + i));
  /** @type {Cell[]} */ const empty = keys.map(key => ({key, text: '', look: 'empty'}));
  const servers = Object.entries(shelves.servers).map(([id, it]) => [id, {...it, log: [...(it.log ?? []), ...empty]}]);
  const titles = keys.map(key => (Number(columns.at(-1)) ? key : ''));
  return {...shelves, servers: Object.fromEntries(servers), columns: [...columns, ...titles]};
}

/** Returns a log cell without its notes and highlight, because a note would be drawn where the entry's term is.
 * @param {Cell} cell @returns {Cell} */
const withoutRemarks = ({note, verdict, discarded, decides, ...cell}) => cell;

/** Returns the line of text beside a server: its role, followed by its term and its vote.
 * @param {Shelf} shelf @param {string} id @param {Moment} moment */
function roleOf({role}, id, moment) {
  const {lens, i18n} = moment;
  const era = lens.hasLogShelves ? lens.eraText(moment.state(id), i18n) : '';
  const facts = [era, ...factsOf(moment, id, ['votedFor']).held];
  const missing = facts.filter(text => text && !role.some(part => part.text.includes(text)));
  return [...role, ...missing.flatMap(text => [{text: ' · '}, {text}])].slice(role.length ? 0 : 1);
}

/** Returns a note that lists a server's state that is not on disk yet, and the values of those `fields` that no cell
 * shows. The note begins with the server's name, because it may be drawn between two servers' rows.
 * @param {Shelf} shelf @param {string} id @param {Moment} moment @param {string[]} fields */
function noteOf({cells}, id, moment, fields) {
  const unshown = fields.filter(field => field !== 'votedFor' && !cells.some(({key}) => key === field));
  const facts = [...factsOf(moment, id, fields).lost, ...factsOf(moment, id, unshown).held];
  return facts.length ? `${id}: ${facts.join(' · ')}` : '';
}

/** @param {Shelf} shelf @param {string} id @param {Moment} moment @param {string[]} fields @returns {Shelf} */
function withFacts(shelf, id, moment, fields) {
  const note = noteOf(shelf, id, moment, fields);
  const noted = (/** @type {Cell[]} */ cells, /** @type {number} */ at) =>
    cells.map((cell, i) => (note && i === at ? {...cell, note} : cell));
  const log = shelf.log && noted(shelf.log.map(withoutRemarks), shelf.log.length - 1);
  return {...shelf, role: roleOf(shelf, id, moment), cells: noted(shelf.cells, 0), log};
}
