/** The playground's stories are the store's usual ones, with three changes: settings, repairs and late copies get sentences, what
 * only prepares a request is skipped, and a request that has been explained once is told briefly. */

import {bodyOf} from '../../core/events.js';
import {ofNetwork} from '../../lenses/shared/conclusions/network.js';
import {FIRST_VALUE, isPreparation} from '../../lenses/quorum/policies.js';
import {includes, valuesOf} from '../../lenses/quorum/versions.js';
import {cue, flying, nodesOf} from '../../lenses/stories/cues.js';
import {finish} from '../story/director.js';
import {Run} from '../story/run.js';
import {Facts} from './facts.js';

/** @import {Lens} from '../../types.js' */
/** @import {WholeStory} from '../story/director.js' */
/** @import {Stretch} from '../story/run.js' */
/** @import {Cue} from '../story/types.js' */
/**
 * @typedef {object} Reader
 * @property {(kind: string) => boolean} isFamiliar whether a request of this kind has been explained
 * @property {boolean} mayDrag whether to invite the reader to drag the handles
 * @property {(facts: Facts) => string[]} suggestions the buttons to suggest afterwards
 */

/** @param {WholeStory} story as the director has cut it @param {Lens} lens @param {Stretch} stretch
 * @param {Reader} reader @returns {WholeStory} */
export function retold(story, lens, stretch, reader) {
  const run = new Run(lens, stretch);
  const [before, after] = [run.before, run.sceneAt(run.end)].map(scene => new Facts(scene));
  const hitsServer = run.events.some(({kind}) => ['crash', 'restart', 'pause'].includes(kind));
  if (!after.policy || hitsServer || run.before.waiting.some(({s}) => s.policy)) return story;
  const request = after.requests.find(({asked}) => asked >= run.began);
  const next = reader.suggestions(after);
  const copied = copying(run, before, after);
  if (request && !copied.length)
    return ofRequest({...story, next: [...next, ...story.next]}, run, [before, after], request, reader);
  const cues = copied.length ? copied : ofMove(run, before, after);
  if (!cues.length) return story;
  const beats = finish(cues, run);
  return {beats, conclusion: [], next, end: beats[beats.length - 1].to, isComplete: true, isFamiliar: true};
}

/** The sentences of a move that is no request of the visitor's. @param {Run} run @param {Facts} before @param {Facts} after
 * @returns {Cue[]} */
function ofMove(run, before, after) {
  const [prepared] = preparation(run, before, after);
  if (prepared && prepared.key !== 'beat.playground.reads-first') return opening(run, before, after);
  if (hasNewCuts(run)) return [];
  const changes = [...resizing(run, before, after), ...settings(run, before, after)];
  if (!changes.length) changes.push(...arrivals(run, before));
  if (!changes.length) return prepared ? repairing(run, after) : [];
  return prepared ? changes.map(it => ({...it, to: prepared.from})) : changes; // the read has made the new settings hold
}

/** All that a move changes before its own request: the network, the settings, and the key's value.
 * @param {Run} run @param {Facts} before @param {Facts} after @returns {Cue[]} */
function opening(run, before, after) {
  const {key, params} = ofNetwork(run.sceneAt(run.began));
  const network = hasNewCuts(run) ? [{key, params, from: run.began, phase: 'fault'}] : [];
  const prepared = preparation(run, before, after);
  const isFresh = prepared.some(it => it.key !== 'beat.playground.reads-first'); // that sentence names N
  return [...network, ...(isFresh ? [] : resizing(run, before, after)), ...settings(run, before, after), ...prepared];
}

/** @param {WholeStory} story @param {Run} run @param {Facts[]} ends the facts before and after it @param {Facts['all'][0]} request
 * @param {Reader} reader @returns {WholeStory} */
function ofRequest(story, run, [before, facts], {op, outcome, quorum, asked, answered, client}, reader) {
  const scene = run.sceneAt(run.began);
  const first = finish(opening(run, before, facts), run);
  const own = story.beats.filter(({from, phase}) => from >= asked && phase !== 'beat.phase.fault');
  const isUsual = outcome === 'ok' && quorum.every(id => facts.replicas.includes(id)) && facts.newest.length < 2;
  if (!isUsual) return {...story, beats: [...first, ...own]};
  if (!reader.isFamiliar(kindOf(op, facts))) {
    const hint =
      op === 'put' && !scene.cut.size && reader.mayDrag
        ? cue({time: own.at(-1)?.to ?? answered}, 'result', 'playground.drag', {})
        : [];
    return {...story, beats: [...first, ...own, ...finish(hint, run)]};
  }
  const nodes = [...quorum].sort();
  const race = finish(cue({time: asked}, 'request', 'playground.fastest', {nodes}, {client}), run);
  race[0].to = answered; // the picture has the result before its sentence comes
  const rest = own
    .filter(({from, phase}) => from >= answered || phase === 'beat.phase.repair')
    .map(it => (it.from < answered ? {...it, from: answered, to: answered} : it));
  const isBrief = !first.length && rest.length === 1;
  // Without a result, the next press does not go back to show it: the picture has done that.
  return {...story, beats: [...first, ...race, ...rest], isFamiliar: isBrief, result: undefined};
}

/** A read that must overlap the write has another explanation than one that need not. @param {string} op @param {Facts} facts */
function kindOf(op, facts) {
  const {write, settings} = facts;
  if (!write) return 'unwritten';
  if (op === 'put') return op;
  const n = facts.widestN(write);
  if (write.level + settings.r > n) return 'overlapping';
  return n > settings.n ? 'larger-n' : op;
}

/** @param {Run} run */
const hasNewCuts = run => String([...run.sceneAt(run.began).cut]) !== String([...run.before.cut]);

/** Links and stored rooms from release 1.4 copy the value to another key when N changes. The sentence comes with the last copy.
 * @param {Run} run @param {Facts} before @param {Facts} after @returns {Cue[]} */
function copying(run, before, {all, settings: {key, n, sloppy}}) {
  const last = all.at(-1);
  const isOrdered = !run.events.some(({kind}) => kind === 'request'); // the visitor's own writes are requests
  if (key === before.settings.key || !isOrdered || last?.op !== 'put' || last.outcome !== 'ok') return [];
  if (last.asked < run.began || last.value !== before.newest.at(-1)?.value) return [];
  const stores = run.events.filter(e => e.kind === 'deliver' && bodyOf.deliver(e).type === 'StoreRequest');
  const time = Math.max(last.answered, stores.at(-1)?.time ?? 0);
  const params = {client: last.client, key, n, value: last.value};
  return cue({time}, 'prepare', `playground.key.copied${sloppy ? '.sloppy' : ''}`, params, {isSummary: true});
}

/** One sentence for the requests that come first, at the moment when they are over.
 * @param {Run} run @param {Facts} before @param {Facts} after @returns {Cue[]} */
function preparation(run, before, {all, settings: {key, n, sloppy}}) {
  const last = all.findLast(it => it.asked >= run.began && it.outcome && isPreparation(it));
  if (!last || (last.op === 'put' && last.value !== FIRST_VALUE)) return [];
  const old = before.settings.key;
  const fresh = `key${sloppy ? '.sloppy' : ''}`;
  const name = last.op === 'put' ? fresh : old === key ? 'reads-first' : 'key.back';
  const params = {client: last.client, key, n};
  return cue({time: last.answered}, 'prepare', `playground.${name}`, params, {isSummary: true});
}

/** What a change of N does to a key's replicas. @param {Run} run @param {Facts} before @param {Facts} after @returns {Cue[]} */
function resizing(run, before, {settings: {key, n}, replicas}) {
  if (n === before.settings.n || key !== before.settings.key) return [];
  const tell = (/** @type {string} */ name, /** @type {string[]} */ nodes, params = {}) =>
    cue({time: run.began}, 'result', `playground.n.${name}`, {key, n, nodes, ...params}, {subject: nodes});
  const added = replicas.filter(id => !before.replicas.includes(id));
  if (added.length) return tell(added.some(id => before.versionsAt(id).length) ? 'raised.kept' : 'raised', added);
  const removed = before.replicas.filter(id => !replicas.includes(id));
  const left = replicas.flatMap(id => before.versionsAt(id));
  const stranded = before.newest.findLast(it => !includes(before.options, left, it));
  const holders = removed.filter(id => stranded && includes(before.options, before.versionsAt(id), stranded));
  return holders.length ? tell('lowered.stranded', holders, {value: stranded?.value}) : tell('lowered', removed);
}

/** A read of all replicas, and the copies that it makes. @param {Run} run @param {Facts} after @returns {Cue[]} */
function repairing(run, {all, settings: {key}}) {
  const [begun] = run.all('coordinates-read');
  const repairs = run.all('read-repair');
  const filled = [...run.all('repaired'), ...repairs.filter(({node, data}) => node === data.replica)];
  const read = all.at(-1);
  if (!begun || !filled.length || read?.outcome !== 'ok') return [];
  const nodes = nodesOf(filled).sort();
  const to = Math.max(read.answered, ...filled.map(({time}) => time));
  const asks = flying(run.wave(begun, 'FetchRequest'), nodes);
  return [
    ...cue(begun, 'fetch', 'playground.repair.reads', {node: begun.node, key}, asks),
    ...cue(
      repairs[0],
      'repair',
      'playground.repair.fills',
      {key, nodes, value: valuesOf(read.versions)},
      {to, subject: nodes},
    ),
  ];
}

/** A sentence for each switch that has changed, and one for W and R. A move can change several that nobody has pressed.
 * @param {Run} run @param {Facts} before @param {Facts} after @returns {Cue[]} */
function settings(run, {settings: old, policy}, {settings: {n, w, r, sloppy, readRepair}, lastWrite}) {
  const tell = (/** @type {string} */ name, params = {}) =>
    cue({time: run.began}, 'result', `playground.${name}`, params);
  const cues = [];
  if (readRepair !== Boolean(policy?.readRepair)) cues.push(...tell(readRepair ? 'repair.on' : 'repair.off'));
  if (sloppy !== old.sloppy) cues.push(...tell(sloppy ? 'sloppy.on' : 'sloppy.off'));
  if (w !== old.w && r !== old.r) return [...cues, ...tell('levels', {w, r})];
  if (w !== old.w && lastWrite && lastWrite.level !== w)
    return [...cues, ...tell('w.earlier', {w, earlier: lastWrite.level})];
  if (w !== old.w) return [...cues, ...tell('w', {n, w})];
  return r !== old.r ? [...cues, ...tell('r', {n, r})] : cues;
}

/** @param {Run} run @param {Facts} before @returns {Cue[]} */
function arrivals(run, {late}) {
  const copies = late.filter(({type}) => type === 'StoreRequest').map(({id}) => id);
  const events = run.events.filter(e => e.kind === 'deliver' && copies.includes(bodyOf.deliver(e).id));
  const nodes = [...new Set(events.map(({node}) => node))].sort();
  return cue(events[0] && {time: run.began}, 'copy', 'playground.arrives', {nodes}, {to: events.at(-1)?.time});
}
