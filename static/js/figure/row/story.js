/** The playground's stories are the store's usual ones, with three changes: settings and late copies get a sentence, what
 * only prepares a request is skipped, and a request that has been explained once is told briefly. */

import {bodyOf} from '../../core/events.js';
import {ofNetwork} from '../../lenses/shared/conclusions/network.js';
import {FIRST_VALUE} from '../../lenses/quorum/policies.js';
import {cue} from '../../lenses/stories/cues.js';
import {finish} from '../story/director.js';
import {Run} from '../story/run.js';
import {isPreparation} from '../../lenses/quorum/policies.js';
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
  const rest = hasNewCuts(run) ? [] : [...settings(run, before, after), ...arrivals(run, before)];
  const prepared = [...copied, ...preparation(run, before, after)];
  const isOnlyRead = prepared[0]?.key === 'beat.playground.reads-first'; // it has made the new settings hold
  const cues = (
    isOnlyRead ? [...rest.map(it => ({...it, to: prepared[0].from})), ...prepared] : [...prepared, ...rest]
  ).slice(0, 1);
  if (!cues.length) return story;
  const beats = finish(cues, run);
  return {beats, conclusion: [], next, end: beats[0].to, isComplete: true, isFamiliar: true};
}

/** @param {WholeStory} story @param {Run} run @param {Facts[]} ends the facts before and after it @param {Facts['all'][0]} request
 * @param {Reader} reader @returns {WholeStory} */
function ofRequest(story, run, [before, facts], {op, outcome, quorum, asked, answered, client}, reader) {
  const scene = run.sceneAt(run.began);
  const {key, params} = ofNetwork(scene);
  const network = hasNewCuts(run) ? [{key, params, from: run.began, phase: 'fault'}] : [];
  const opening = finish([...network, ...preparation(run, before, facts)], run);
  const own = story.beats.filter(({from, phase}) => from >= asked && phase !== 'beat.phase.fault');
  const isUsual = outcome === 'ok' && quorum.every(id => facts.replicas.includes(id)) && facts.newest.length < 2;
  if (!isUsual) return {...story, beats: [...opening, ...own]};
  if (!reader.isFamiliar(kindOf(op, facts))) {
    const hint =
      op === 'put' && !scene.cut.size && reader.mayDrag
        ? cue({time: own.at(-1)?.to ?? answered}, 'result', 'playground.drag', {})
        : [];
    return {...story, beats: [...opening, ...own, ...finish(hint, run)]};
  }
  const nodes = [...quorum].sort();
  const race = finish(cue({time: asked}, 'request', 'playground.fastest', {nodes}, {client}), run);
  race[0].to = answered; // the picture has the result before its sentence comes
  const rest = own
    .filter(({from, phase}) => from >= answered || phase === 'beat.phase.repair')
    .map(it => (it.from < answered ? {...it, from: answered, to: answered} : it));
  const isBrief = !opening.length && rest.length === 1;
  // Without a result, the next press does not go back to show it: the picture has done that.
  return {...story, beats: [...opening, ...race, ...rest], isFamiliar: isBrief, result: undefined};
}

/** A read that must overlap the write has another explanation than one that need not. @param {string} op @param {Facts} facts */
function kindOf(op, {write, settings: {n, r}}) {
  if (!write) return 'unwritten';
  return op === 'get' && write.level + r > n ? 'overlapping' : op;
}

/** @param {Run} run */
const hasNewCuts = run => String([...run.sceneAt(run.began).cut]) !== String([...run.before.cut]);

/** The sentence of a move that takes the value shown to another key, at the moment when the last copy is stored.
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

/** @param {Run} run @param {Facts} before @param {Facts} after @returns {Cue[]} */
function settings(run, {settings: old, policy}, {settings: {n, w, r, readRepair}, lastWrite}) {
  const tell = (/** @type {string} */ name, params = {}) =>
    cue({time: run.began}, 'result', `playground.${name}`, params);
  if (w !== old.w && lastWrite && lastWrite.level !== w) return tell('w.earlier', {w, earlier: lastWrite.level});
  if (w !== old.w) return tell('w', {n, w});
  if (r !== old.r) return tell('r', {n, r});
  return readRepair === Boolean(policy?.readRepair) ? [] : tell(readRepair ? 'repair.on' : 'repair.off');
}

/** @param {Run} run @param {Facts} before @returns {Cue[]} */
function arrivals(run, {late}) {
  const copies = late.filter(({type}) => type === 'StoreRequest').map(({id}) => id);
  const events = run.events.filter(e => e.kind === 'deliver' && copies.includes(bodyOf.deliver(e).id));
  const nodes = [...new Set(events.map(({node}) => node))].sort();
  return cue(events[0] && {time: run.began}, 'copy', 'playground.arrives', {nodes}, {to: events.at(-1)?.time});
}
