/** What was under way when a story began, and must not end unseen in any protocol: messages in flight, and open requests. */

import {ENDS} from '../../core/events.js';
import {conclusionsOf} from './own.js';
import {say} from '../../lenses/conclusions/saying.js';
import {isStuck} from '../../lenses/shared/scene.js';
import {cue, isSameRequest} from '../../lenses/stories/cues.js';
import {stragglers} from './stragglers.js';

/** @import {Experiment} from './experiment.js' */
/** @import {Applied, Run} from './run.js' */
/** @import {Cue} from './types.js' */

/** Of longer queues, only the last requests are told: about this many in all, and at least one for each client. */
const MAX_REQUESTS = 3;
/** A request that is going well has its answer within this time. */
const RECENT_US = 300_000;

/** Whether a cue says how a client's request ends. @param {Cue} cue */
export const isAnswer = ({client, phase, params}) =>
  Boolean(params.client) && (phase === 'result' || (phase === 'commit' && client === params.client));

/** The same for one answer, which is known by its client and its arrival.
 * @param {Cue} cue @param {{client: string, time: number}} answer */
export const tells = (cue, {client, time}) =>
  isAnswer(cue) && cue.params.client === client && cue.from <= time && time <= (cue.to ?? cue.from);

/** Adds stragglers, and the end of each open request that has no cue.
 * @param {Cue[]} cues @param {Run} run @param {Experiment} [asked] the request or order that the story is about
 * @param {Cue[]} [earlier] what has been told before this run */
export function withLooseEnds(cues, run, asked, earlier = []) {
  const told = [...earlier, ...cues];
  const endings = run
    .all(...ENDS)
    .filter(end => wasOpen(end, run) && !isSameRequest(end.data.op, asked?.request ?? {}))
    .filter(({node, time}) => !cues.some(it => tells(it, {client: node, time})))
    .flatMap(end => plainEnding(end, run, told));
  if (asked) endings.push(...(conclusionsOf(run.lens).earlier?.(asked, run) ?? []));
  const clients = [...new Set(endings.map(({params}) => params.client))];
  const each = Math.ceil(MAX_REQUESTS / clients.length);
  const latest = clients.flatMap(id => endings.filter(({params}) => params.client === id).slice(-each));
  const own = asked ? ownEnding(asked, run, told) : [];
  return [...stragglers(run, told), ...latest, ...cues, ...own].sort((a, b) => a.from - b.from);
}

/** Whether a request was pending or queued when the run began. @param {Applied} end @param {Run} run */
const wasOpen = ({node, data}, {before}) =>
  before.waiting.some(({client, s}) => client === node && data.op.serial <= s.serial + (s.waiting?.length ?? 0));

/** One sentence with the client, its request and the result. A transfer needs none if its transaction's end is told.
 * @param {Applied} end @param {Run} run @param {Cue[]} told @param {string} [known] its transaction @returns {Cue[]} */
function plainEnding(end, run, told, known) {
  const {node: client, rule, time} = end;
  const {op, result} = end.data;
  const txn = conclusionsOf(run.lens).transactionFor?.(run.sceneAt(time), op) || known;
  const results = [...told.filter(({phase}) => phase.endsWith('result')), ...run.conclusion];
  if (txn && results.some(({params}) => params.txn === txn)) return [];
  const tell = (/** @type {string} */ key, more = {}) => cue(end, 'result', key, {client, op, ...more}, {txn});
  if (rule === 'timed-out') return tell('earlier.unanswered');
  if (rule === 'failed') return tell('earlier.ended', {isDone: false});
  if (op.op === 'transfer')
    return tell(txn ? 'earlier.transfer' : 'earlier.ended', {txn, isDone: result === 'committed'});
  return result && op.op !== 'put' ? tell('earlier.answered', {result}) : tell('earlier.ended', {isDone: true});
}

/** The answer to the story's own request, where something else was its conclusion.
 * @param {Experiment} asked @param {Run} run @param {Cue[]} told @returns {Cue[]} */
function ownEnding(asked, run, told) {
  const {outcome, request} = asked;
  if (!outcome) {
    const end = run.all(...ENDS).find(({data}) => isSameRequest(data.op, request ?? {}));
    const txn = conclusionsOf(run.lens).transactionOf?.(asked);
    return end && txn ? plainEnding(end, run, told, txn) : [];
  }
  const {client, time, sentences} = outcome;
  if (time <= run.began || time > run.end) return [];
  if (run.conclusion.includes(sentences[0]) || told.some(it => tells(it, outcome))) return [];
  return sentences.map(({key, params}) => ({from: time, key, params, phase: 'result', client, board: true}));
}

/** A sentence for each request that is open from the beginning of a run to its end.
 * @param {Run} run @param {number} time at which they are told @param {string} [except] a client */
export function unanswered(run, time, except) {
  if (run.lens.takesLong) return [];
  const {fate, unreported} = conclusionsOf(run.lens);
  const {waiting} = run.sceneAt(run.end);
  return run.before.waiting
    .filter(({client, s}) => waiting.some(it => it.client === client && it.s.serial === s.serial))
    .filter(({client}) => client !== except && isAffected(client, run))
    .map(({client, s: {pending}}) => {
      const op = pending.command ?? pending;
      return (fate ?? unreported)?.(run.sceneAt(time), op) ?? say('waits', {client, op});
    });
}

/** A client that has waited in silence since long before matters only when a repair lets it be served.
 * @param {string} client @param {Run} run */
function isAffected(client, run) {
  const {before, lens, began} = run;
  const [asked = began] = before.view.nodes[client].services[lens.client].timers.retry ?? [];
  if (began - asked <= RECENT_US || run.sent.some(({src}) => src === client)) return true;
  return isStuck(before.view, lens) && !isStuck(run.sceneAt(run.end).view, lens);
}
