/** What has become of each client's latest write or read in Raft, Multi-Paxos and ZAB. */

import {holdersOf} from '../conclusions/majorities.js';
import {eachFate, hearsNothing, sinceRequest, waitsInVain} from '../fates.js';
import {Scene} from '../scene.js';
import {requestOf} from './stake.js';
import {saysChosen} from './situations.js';
import {hasReadStale} from './stale-reads.js';

/** @import {Event as TraceEvent, Fields} from '../../../types.js' */
/** @import {Moment} from '../boards/moment.js' */
/** @import {Fate, Plot} from '../shelf-types.js' */
/** @import {Entry, Log} from './entries.js' */

/** A write that no log has any more is searched for among this many entries that were appended after its request. */
const MOST_APPENDS = 4;

/** @type {WeakMap<TraceEvent, Entry|undefined>} */
const appended = new WeakMap();

/** @param {Log} log @param {Moment} moment @param {TraceEvent} event in which a leader appends an entry */
function entryOf(log, {trace, lens}, event) {
  const view = appended.has(event) ? null : trace.viewAt?.(event.seq);
  if (view) appended.set(event, log.entriesOf(new Scene(view, lens).state(event.node)).toSorted(log.byAge).at(-1));
  return appended.get(event);
}

/** Whether a command is a client's latest request, and a write. ZooKeeper's clients have sessions.
 * @param {Fields|undefined} op @param {string} id @param {Fields} s the client's state */
const isLatestWrite = (op, id, s) =>
  op?.body
    ? op.body.path && op.session === s.session && op.cxid === s.xid
    : op?.client === id && op.serial === s.serial && op.op !== 'get';

/** Returns the entries of a client's latest write: those in the logs, or else those that have been removed.
 * @param {Log} log @param {Moment} moment @param {string} id @param {Fields} s */
function entriesOfWrite(log, moment, id, s) {
  const stored = moment.members.flatMap(node => (moment.hasStarted(node) ? log.entriesOf(moment.state(node)) : []));
  const isOwn = (/** @type {Entry} */ {op}) => isLatestWrite(op, id, s);
  if (stored.some(isOwn)) return stored.filter(isOwn);
  const appends = sinceRequest(moment, id).filter(({why}) => why.some(([rule]) => rule === log.appends));
  return appends
    .slice(0, MOST_APPENDS)
    .flatMap(event => entryOf(log, moment, event) ?? [])
    .filter(isOwn);
}

/** @param {Log} log @param {Scene} scene @param {Entry} entry */
const verdictsOn = (log, scene, entry) =>
  scene.members.flatMap(id => (scene.hasStarted(id) ? log.verdictOf(scene.state(id), entry) : []));

/** Whether no running server has an entry, and either none has it or one has committed something else in its place.
 * @param {Log} log @param {Moment} moment @param {Entry} entry */
function isGone(log, moment, entry) {
  const [verdicts, holders] = [verdictsOn(log, moment, entry), holdersOf(log, moment, entry)];
  // After a disk has been erased, another command can get the same index and term.
  const isOther = (/** @type {Entry} */ it) =>
    it.place === entry.place && requestOf(it.op ?? {}) !== requestOf(entry.op);
  if (holders.length && holders.every(id => log.entriesOf(moment.state(id)).some(isOther))) return true;
  if (holders.some(id => moment.up.includes(id))) return false;
  return verdicts.includes('lost') || (!holders.length && verdicts.every(it => it === 'open'));
}

/** Whether a client of ZooKeeper has had no answer to its latest request. @param {Moment} moment @param {string} id */
function isLeftOpen(moment, id) {
  const rules = sinceRequest(moment, id).flatMap(({node, why}) => (node === id ? why : []));
  const asked = rules.find(([rule]) => rule === 'client-asks')?.[1].request;
  return Boolean(asked) && !rules.some(([rule, {request}]) => rule === 'answer-to' && request === asked);
}

/** Returns the fate of a write that is neither confirmed nor committed, from the moment at which the shelves show it.
 * @param {Log} log @param {Moment} moment @param {Plot} plot @param {Entry[]} entries @returns {Fate|undefined} */
function lossOf(log, moment, {told, ending}, entries) {
  const holdersIn = (/** @type {Scene} */ scene) => entries.flatMap(it => holdersOf(log, scene, it));
  const isLostIn = (/** @type {Scene} */ scene) => entries.every(it => verdictsOn(log, scene, it).includes('lost'));
  const past = told.flatMap(({before}) => (before ? new Scene(before, moment.lens) : []));
  const holders = holdersIn(moment);
  const isStruckOut = past.flatMap(holdersIn).some(id => !holders.includes(id));
  if (!isLostIn(moment)) return isStruckOut && !holders.some(id => moment.up.includes(id)) ? 'discarded' : undefined;
  if (isStruckOut || !holders.length) return 'lost';
  // While servers still have it, its loss is a forecast. A lesson or a class may ask for that, and a story may yet show it.
  if (moment.start || moment.lens.hidesCounts) return undefined;
  const isNews = past.length > 0 && !(holdersIn(past[0]).length && isLostIn(past[0]));
  if (isNews && ending && holdersIn(new Scene(ending, moment.lens)).length < holders.length) return undefined;
  const hasRun = (/** @type {string} */ id) => [moment, ...past].every(({view}) => view.nodes[id].status !== 'crashed');
  if (!holders.some(hasRun)) return 'lost';
  return !isNews || told.some(({narration}) => narration.phase === 'beat.phase.result') ? 'doomed' : undefined;
}

/** @param {Log} log @param {Moment} moment @param {Plot} plot @param {string} id @param {Fields} s @returns {Fate|undefined} */
function fateOfWrite(log, moment, plot, id, s) {
  const isAnswered = s.session ? !isLeftOpen(moment, id) : !s.pending;
  const isSilent = s.session ? !s.requests.length : hearsNothing(moment, id);
  const entries = isAnswered || isSilent ? entriesOfWrite(log, moment, id, s) : [];
  if (!entries.length) return undefined;
  if (isAnswered) return entries.every(it => isGone(log, moment, it)) ? 'lost' : undefined;
  if (!entries.some(it => verdictsOn(log, moment, it).includes('kept'))) return lossOf(log, moment, plot, entries);
  if (!s.session && !waitsInVain(moment, id)) return undefined;
  return saysChosen(moment.lens) ? 'chosen' : 'committed';
}

/** @param {Log} log @param {Moment} moment @param {Plot} plot */
export const logFates = (log, moment, plot) =>
  eachFate(moment, (id, s) => (hasReadStale(moment, id, s) ? 'stale' : fateOfWrite(log, moment, plot, id, s)));
