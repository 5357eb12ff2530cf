/** Kafka's story: its situations, and what comes of a producer's retry or error. Its lens brings this along. */

import {isErrorCode, partitionOf} from './partition.js';
import {situationOf} from '../shared/scene.js';
import {cue, isSameRequest} from '../stories/cues.js';

/** @import {Fields} from '../../types.js' */
/** @import {Cue} from '../../figure/story/types.js' */
/** @import {Applied, Run} from '../../figure/story/run.js' */

/** @param {Run} run @param {{plain: (run: Run) => Cue[]}} shipped @returns {Cue[]} */
export function story(run, {plain}) {
  const [then, now] = [run.before, run.sceneAt(run.end)].map(partitionOf);
  const situations = plain(run);
  const topics = situations.map(({from}) => situationOf(run.sceneAt(from).view, run.lens)?.topic ?? '');
  const retries = run.all('append', 'duplicate').flatMap(taken => retry(run, taken));
  const hasLost = now.lost.length > then.lost.length;
  const elected = retries.length || hasLost ? election(run) : [];
  /** By topic, whether another sentence has said it. @type {Record<string, boolean>} */
  const isRepeated = {
    isr: run.isConcluded,
    copies: topics.includes('stall') || retries.length > 0,
    election:
      now.decided?.epoch === then.decided?.epoch || elected.length > 0 || run.conclusion.some(it => it.isElection),
    minimum: !now.isBelowMinimum && !run.before.waiting.length,
    loss: !hasLost,
  };
  const fates = run.before.clients.flatMap(client => afterError(run, client));
  return [...elected, ...situations.filter((_, i) => !isRepeated[topics[i]]), ...retries.slice(-1), ...fates];
}

/** The last clean election, as its winner takes over, and so before its consequences. @param {Run} run */
function election(run) {
  const chosen = run.all('elect', 'elect-eligible', 'elect-last', 'elect-wanted').at(-1);
  if (!chosen) return [];
  const node = chosen.data.broker;
  const leads = [...run.moments()].find(
    ({time}) => time > chosen.time && partitionOf(run.sceneAt(time)).leader === node,
  );
  return cue(leads, 'leader', 'conclusion.kafka.elected', {node});
}

/** What becomes of the last record for which a producer has got an error. @param {Run} run @param {string} client */
function afterError(run, client) {
  /** @type {Fields[]} */ const answers = run.before.view.nodes[client].services[run.lens.client].state.answers;
  const isOpen = (/** @type {Fields} */ {serial}) => fateOf(run.before, {client, serial}) === 'open';
  const {serial, value} = answers.findLast(it => isErrorCode(it.result) && isOpen(it)) ?? {};
  for (const moment of serial ? run.moments() : []) {
    const fate = fateOf(run.sceneAt(moment.time), {client, serial});
    if (fate !== 'open') return cue(moment, 'story', `kafka.error.${fate}`, {client, value}, {board: true});
  }
  return [];
}

/** @param {Run['before']} scene @param {Fields} request */
function fateOf(scene, request) {
  const isIn = (/** @type {Fields[]} */ log) => log.some(record => isSameRequest(record, request));
  const states = partitionOf(scene).brokers.map(id => scene.state(id));
  if (states.some(s => isIn(s.log.slice(0, s.highWatermark)))) return 'committed';
  return states.some(s => isIn(s.log)) ? 'open' : 'gone';
}

/** A leader takes a record that has been sent before. Being redirected to the leader is no retry.
 * @param {Run} run @param {Applied} taken @returns {Cue[]} */
function retry(run, taken) {
  const {node, rule, time} = taken,
    {client, value, offset} = taken.data;
  const {serial} = run.sceneAt(time).state(node).log[offset];
  const before = run.sceneAt(time - 1);
  const isIt = (/** @type {Fields} */ it) => isSameRequest(it, {client, serial});
  const holders = before.members.filter(id => before.state(id).log?.some(isIt));
  const since = run.by(client, 'issue', 0, time).at(-1)?.time;
  const hasWaited = ['retry', 'new-leader'].some(name => run.by(client, name, since, time).length);
  if (!holders.length && !hasWaited) return [];
  const kind = rule === 'duplicate' ? 'known' : holders.includes(node) ? 'twice' : 'missing';
  return cue(taken, 'request', `kafka.retry.${kind}`, {client, node, value}, {client, board: true});
}
