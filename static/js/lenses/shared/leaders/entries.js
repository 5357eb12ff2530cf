/**
 * What becomes of a write's log entry in Raft, Multi-Paxos and ZAB. An entry is known by its place and by the term, ballot or
 * epoch in which it was made. A client's retry is another entry, so its success says nothing about the first.
 */

import {say} from '../../conclusions/saying.js';
import {isEqual, isSameRequest} from '../../stories/cues.js';
import {commandText} from '../../values.js';
import {compare} from '../ballot-order.js';
import {holdersOf} from '../conclusions/majorities.js';
import {withoutMajority} from '../conclusions/undecided.js';
import {shortPath} from '../znode-requests.js';
import {zxidText} from '../zxids.js';

/** @import {Fields, Sentence} from '../../../types.js' */
/** @import {Run} from '../../../figure/story/run.js' */
/** @import {Scene} from '../scene.js' */
/** `place` is an index, a slot or a zxid, and `era` a term, a ballot or an epoch. @typedef {{place: number, era: any, op: Fields}} Entry */
/** A `lost` entry can no longer be committed. Once no log has it, it is `gone`. @typedef {'open'|'kept'|'lost'|'gone'} Fate */
/**
 * @typedef {object} Log
 * @property {string} appends the rule by which a leader makes an entry
 * @property {boolean} [reproposes] whether a new leader proposes old entries again under its own ballot, as in Multi-Paxos
 * @property {(s: Fields) => Entry[]} entriesOf
 * @property {import('../conclusions/majorities.js').Histories['historyOf']} historyOf
 * @property {(a: Entry, b: Entry) => number} byAge
 * @property {(s: Fields, entry: Entry) => 'open'|'kept'|'lost'|'compacted'} verdictOf what one server knows of an entry
 * @property {(s: Fields, entry: Entry) => boolean} hasReplaced whether a server has another entry in this one's place
 */

/** A story ends with the fate of at most this many entries. */
const MAX_ENTRIES = 2;
/** Only the end of a long log can be at stake. */
const TAIL_ENTRIES = 16;

/** The distinct entries of clients' writes in these scenes, oldest first. @param {Log} log @param {...Scene} scenes */
export function writesIn(log, ...scenes) {
  const entries = scenes.flatMap(scene =>
    scene.members.flatMap(id => log.entriesOf(scene.state(id)).slice(-TAIL_ENTRIES)),
  );
  const writes = entries.filter(({op}) => op?.op === 'put' || op?.body?.path).sort(log.byAge);
  return writes.filter((entry, i) => !i || log.byAge(entry, writes[i - 1]));
}

/** Returns the write that the story is about. That is the latest write, unless an undecided write of another term on other
 * servers competes with it, as in figure 8 of the Raft paper. Then it is that earlier write.
 * @param {Log} log @param {Scene} scene */
export function entryAtStake(log, scene) {
  const writes = writesIn(log, scene);
  const latest = writes.at(-1);
  const holders = latest ? holdersOf(log, scene, latest) : [];
  const isContested = (/** @type {Entry} */ it) =>
    !isEqual(it.era, latest?.era) &&
    fateOf(log, scene, it) === 'open' &&
    !holdersOf(log, scene, it).some(id => holders.includes(id));
  return writes.findLast(isContested) ?? latest;
}

/** Undefined if only a snapshot could tell. @param {Log} log @param {Scene} scene @param {Entry} entry @returns {Fate|undefined} */
export function fateOf(log, scene, entry) {
  const verdicts = scene.members.map(id => log.verdictOf(scene.state(id), entry));
  if (verdicts.includes('kept')) return 'kept';
  if (verdicts.includes('lost')) return lossOf(log, scene, entry);
  return verdicts.includes('compacted') ? undefined : 'open';
}

/** @param {Log} log @param {Scene} scene @param {Entry} entry */
const lossOf = (log, scene, entry) => (holdersOf(log, scene, entry).length ? 'lost' : 'gone');

/** As sentences call it. A new znode has its name, as on its tag. @param {Entry} entry */
export function nameOf({op, place}) {
  if (!op.body) return commandText(op);
  return op.body.txn === 'create' ? shortPath(op.body.path) : `zxid ${zxidText(place)}`;
}

/** The fates of the entries that were at stake in a run. @param {Log} log @param {Run} run @returns {Sentence[]} */
export function entryFates(log, run) {
  const scenes = [...run.all(log.appends).map(({time}) => time), run.end].map(time => run.sceneAt(time));
  const writes = writesIn(log, run.before, ...scenes);
  const isRetry = (/** @type {Entry} */ entry) =>
    writes.some(it => isSameRequest(it.op, entry.op) && log.byAge(it, entry) < 0);
  const atStake = writes.filter(entry => !isRetry(entry));
  const losses = atStake.flatMap(entry => lossSentence(log, run, entry, writes) ?? []);
  if (losses.length) return losses.slice(-MAX_ENTRIES);
  return atStake.flatMap(entry => survivalSentence(log, run, entry) ?? []).slice(-1);
}

/** Returns the sentence that says that the story's write stays undecided for lack of a majority. Returns null if the
 * write is decided, or if a majority is left.
 * @param {Log} log @param {Run} run */
export function undecidedEntry(log, run) {
  const scene = run.sceneAt(run.end);
  const entry = entryAtStake(log, scene);
  if (!entry || [run.before, scene].some(at => fateOf(log, at, entry) !== 'open')) return null;
  return withoutMajority(run, {...entry, entry: nameOf(entry)}, holdersOf(log, scene, entry));
}

/** The scenes just before a new leader takes over. @param {Run} run */
const beforeWins = run => run.all('become-leader', 'established').map(({time}) => run.sceneAt(time - 1));

/** In Multi-Paxos a retry can get the same slot, and only the rule that assigns it tells it from the original.
 * @param {Log} log @param {Run} run @param {Entry} entry */
export function finalFate(log, run, entry) {
  const scene = run.sceneAt(run.end);
  const fate = fateOf(log, scene, entry);
  const isReassigned =
    log.reproposes &&
    run
      .all(log.appends)
      .some(
        ({node, time, data}) =>
          data.slot === entry.place && compare(run.sceneAt(time).state(node).ballot, entry.era) > 0,
      );
  return fate === 'kept' && isReassigned ? lossOf(log, scene, entry) : fate;
}

/** @param {Log} log @param {Run} run @param {Entry} entry @param {Entry[]} writes */
function lossSentence(log, run, entry, writes) {
  const fate = finalFate(log, run, entry);
  const isLost = fate === 'lost' || fate === 'gone';
  const was = fateOf(log, run.before, entry);
  const isNews = was === 'open' || (was === 'lost' && fate === 'gone');
  if (!isLost || !isNews) return null;
  const scene = run.sceneAt(run.end);
  const left = holdersOf(log, scene, entry).length;
  const isDeleted = !left || [run.before, ...beforeWins(run)].some(at => holdersOf(log, at, entry).length > left);
  const isOverwritten = isDeleted && scene.members.some(id => log.hasReplaced(scene.state(id), entry));
  const isDiscarded = isDeleted && !isOverwritten;
  const params = {...entry, entry: nameOf(entry), isOverwritten};
  const retry = writes.find(it => it !== entry && isSameRequest(it.op, entry.op));
  if (retry?.op.again && retry.place === entry.place) return say('entry.replaced', {...params, other: nameOf(retry)});
  if (!retry || retry.op.again) return say(isDiscarded ? 'entry.discarded' : 'entry.lost', params);
  const [original, again] = [entry, retry].map(it => appending(log, run, it));
  const key = isDiscarded ? 'entry.discarded.resent' : 'entry.resent';
  return say(key, {...params, sender: entry.op.client, original, retry: again});
}

/** When a leader appends an entry, and which; or undefined if that was before the run. @param {Log} log @param {Run} run @param {Entry} entry */
function appending(log, run, entry) {
  const has = (/** @type {string} */ node, /** @type {number} */ time) =>
    log.entriesOf(run.sceneAt(time).state(node)).some(it => !log.byAge(it, entry));
  const found = run
    .all(log.appends)
    .find(({node, time}) => time > run.began && has(node, time) && !has(node, time - 1));
  return found && {time: found.time, node: found.node};
}

/** Whether most running servers do not know the entry's fate.
 * @param {Log} log @param {Scene} scene @param {Entry} entry */
const isInDoubt = (log, scene, entry) =>
  2 * scene.up.filter(id => log.verdictOf(scene.state(id), entry) === 'open').length > scene.up.length;

/** An entry that is not lost is news after a change of leader, or if it is committed without an answer to its client.
 * @param {Log} log @param {Run} run @param {Entry} entry */
function survivalSentence(log, run, entry) {
  const scene = run.sceneAt(run.end);
  const params = {...entry, entry: nameOf(entry)};
  const wasInDoubt = isInDoubt(log, run.before, entry);
  const isInherited = beforeWins(run).some(
    at => holdersOf(log, at, entry).length && (wasInDoubt || fateOf(log, at, entry) !== 'kept'),
  );
  const isAwaited = scene.waiting.some(({s}) => isSameRequest(s.pending, entry.op));
  const fate = finalFate(log, run, entry);
  const isUnreported = isAwaited && fateOf(log, run.before, entry) !== 'kept';
  if (fate === 'kept' && (isInherited || isUnreported)) return say('entry.kept', params);
  const nodes = holdersOf(log, scene, entry);
  return fate === 'open' && isInherited && nodes.length ? say('entry.open', {...params, nodes}) : null;
}
