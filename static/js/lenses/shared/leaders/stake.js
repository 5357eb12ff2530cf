/** The write at stake in Raft, Multi-Paxos and ZAB, and what each server's log has of it. */

import {entryText} from '../boards/logs.js';
import {holdersOf} from '../conclusions/majorities.js';
import {Scene} from '../scene.js';

/** @import {Fields} from '../../../types.js' */
/** @import {Moment} from '../boards/moment.js' */
/** @import {Leads, Named, Stake, Tag} from '../stake-types.js' */
/** @import {Log} from './entries.js' */
/** An entry in the log of the server `id`, and its column on the board. A retry has the same `op` in another place or era.
 * @typedef {{id: string, place: number, era: number, op: Fields, isCommitted: boolean, column: number}} Copy */
/** What a protocol knows better than its log's cell. @typedef {(entry: any, state: Fields) => Partial<Copy>} Reader */

/** Only the end of a long log can come to be at stake. */
const TAIL_ENTRIES = 16;
/** Why an entry is at stake, the best reason first: it was asked for; it was not committed; a running server lacked it. */
const ASKED = 3,
  OPEN = 2,
  LAGGING = 1;

/** What tells a client's request from all others. @param {Fields} op */
export const requestOf = op => `${op.client ?? op.session} ${op.serial ?? op.cxid}`;
/** @param {Fields|null|undefined} op */
export const isWrite = op => Boolean(op?.body ? op.body.path : op?.serial && op.op !== 'get');
/** @param {Copy} a @param {Copy} b */
const byAge = (a, b) => a.era - b.era || a.place - b.place;

/** The logs of all servers at one moment. */
class Logs {
  /** @param {Log} log @param {Scene} scene @param {Reader} read */
  constructor(log, scene, read) {
    this.log = log;
    this.scene = scene;
    this.read = read;
  }

  /** @param {(op: Fields, behind: number) => boolean} isWanted `behind` counts the entries after it @returns {Copy[]} */
  writes(isWanted) {
    const {lens, members} = this.scene;
    return members.flatMap(id => {
      const s = this.scene.state(id);
      return (lens.entries(s) ?? []).flatMap((entry, i, all) => {
        const op = entry.command ?? entry.value;
        if (!isWrite(op) || !isWanted(op, all.length - 1 - i)) return [];
        const {index, era, committed} = lens.cell(entry, i, s);
        return [{id, op, era, place: index, column: index, isCommitted: committed, ...this.read(entry, s)}];
      });
    });
  }

  /** All entries of the same request. @param {Copy} entry */
  tries = ({op}) => this.writes(other => requestOf(other) === requestOf(op));

  /** Returns the copies of an entry, one for each server that has it. @param {Copy} entry */
  copies(entry) {
    const holders = holdersOf(this.log, this.scene, entry);
    return this.tries(entry).filter(it => holders.includes(it.id) && !byAge(it, entry));
  }

  /** The servers whose snapshots reach past it. @param {Copy} entry */
  compacting({place}) {
    const {scene} = this;
    return scene.members.filter(
      id => place <= (scene.lens.compacted?.(scene.state(id)) ?? scene.state(id).snapshot?.zxid),
    );
  }

  /** What clients wait for. One under a steady load has the timer `load`. */
  get clients() {
    const {view, lens} = this.scene;
    return Object.entries(view.nodes).flatMap(([id, {client, services}]) => {
      const own = client && services[lens.client];
      return own ? [{id, pending: own.state.pending, isLoaded: Boolean(own.timers.load)}] : [];
    });
  }
}

/** Why an entry is at stake since the action that has left these logs, or 0. @param {Copy} entry @param {Logs} opening */
function reasonFor(entry, opening) {
  const {scene, clients} = opening;
  const copies = opening.copies(entry);
  const compacting = opening.compacting(entry);
  const isAwaited = clients.some(({pending}) => pending && requestOf(pending) === requestOf(entry.op));
  if (!copies.length && !compacting.length)
    return isAwaited || !clients.some(({id, isLoaded}) => isLoaded && id === entry.op.client) ? ASKED : 0;
  const knowing = [...compacting, ...copies.flatMap(({id, isCommitted}) => (isCommitted ? id : []))];
  const hasRun = (/** @type {Copy} */ {id}) =>
    scene.view.nodes[id].status !== 'crashed' || scene.view.nodes[id].since === scene.view.time;
  if (isAwaited || (!knowing.length && copies.some(hasRun))) return OPEN;
  const lacks = (/** @type {string} */ id) => !compacting.includes(id) && !copies.some(it => it.id === id);
  return knowing.length && scene.up.some(lacks) ? LAGGING : 0;
}

/** Returns the log entry that the story follows, or undefined if that write is not in any log yet.
 * @param {Logs[]} all the logs at the story's moments, from the present back to its beginning @param {Named} named */
function followed(all, {place, op, client, column}) {
  const [now, opening] = [all[0], all[all.length - 1]];
  const entries = all
    .flatMap(logs => logs.writes((_, behind) => behind < TAIL_ENTRIES))
    .sort((a, b) => byAge(b, a))
    .filter((it, i, sorted) => !i || byAge(it, sorted[i - 1]) || requestOf(it.op) !== requestOf(sorted[i - 1].op));
  if (place) return entries.findLast(it => it.place === place);
  if (column) return entries.findLast(it => it.column === column);
  const request = [op, now.clients.find(({id}) => id === client)?.pending].find(isWrite);
  const isOf = (/** @type {Copy} */ it, /** @type {Fields} */ one) => requestOf(it.op) === requestOf(one);
  const ranked = entries
    .filter(it => !request || isOf(it, request))
    .map(entry => ({entry, reason: reasonFor(entry, opening)}))
    .sort((a, b) => b.reason - a.reason);
  const isComing = opening.clients.some(({pending}) => isWrite(pending) && !entries.some(it => isOf(it, pending)));
  const least = request ? 0 : isComing ? OPEN : LAGGING;
  return ranked.find(({reason}) => reason >= least)?.entry;
}

/** @param {Log} log @param {Moment} moment @param {Leads} leads @param {Reader} [read] @returns {Stake|null} */
export function logStake(log, moment, {named, opening, earlier}, read = () => ({})) {
  if (!opening) return null;
  const {lens, i18n, members} = moment;
  const all = [moment.view, ...earlier, opening].map(view => new Logs(log, new Scene(view, lens), read));
  const entry = followed(all, named);
  if (!entry) return null;
  const isRetry = all.some(logs => logs.tries(entry).some(it => byAge(it, entry) < 0));
  const name = entryText(isRetry ? {...entry.op, again: true} : entry.op, i18n);
  const [copies, ...past] = all.map(logs => logs.copies(entry));
  const isCommitted = [copies, ...past].flat().some(it => it.isCommitted);
  const compacting = all[0].compacting(entry);
  /** @param {string} id @returns {Tag['look']|undefined} */
  function lookOf(id) {
    const copy = copies.find(it => it.id === id);
    if (copy) return copy.isCommitted ? 'final' : 'stored';
    return compacting.includes(id) && isCommitted ? 'final' : undefined;
  }
  const tags = members.flatMap(id => {
    const look = lookOf(id);
    return look ? [[id, {look}]] : [];
  });
  return {
    name,
    tags: Object.fromEntries(tags),
    entry: {place: entry.place, era: entry.era, op: entry.op},
  };
}
