/** What the conclusions of all protocols share. */

import {answeredKey} from '../shared/leaders/situations.js';
import {limitsOf} from '../shared/scene.js';
import {absent} from '../situations/telling.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** @typedef {import('../../types.js').Sentence} Sentence */

/** @param {string} key `conclusion.KEY` in later/conclusions.json @param {Record<string, any>} [params]
 * @param {string} [next] the invitation that is the natural next question @param {Partial<Sentence>} [flags]
 * @returns {Sentence} */
export const say = (key, params = {}, next = '', flags = {}) => ({key: `conclusion.${key}`, params, next, ...flags});

/** Those of these sentences that there are. @param {...(Sentence|null|undefined)} sentences */
export const present = (...sentences) => sentences.filter(it => it !== null && it !== undefined);

/** @param {Record<string, any>} request */
export const noAnswer = request => say('no-answer', request, '', {needsRepair: true, isUnfinished: true});

export const nothingRuns = () => say('none', {}, '', {needsRepair: true});

/** That a standing rule, such as a lesson's, is in the way of some messages; or null. @param {Experiment['scene']} scene */
export function standingRules(scene) {
  const nodes = [...scene.members, ...scene.clients];
  return nodes.some(src => nodes.some(dst => scene.isRuled(src, dst)))
    ? say('rules', {}, 'heal', {isStatus: true})
    : null;
}

/** Whether a sentence says that nothing more can be done without a repair. @param {Sentence & {isStuck?: boolean}} sentence */
export const saysStuck = ({needsRepair, isStuck}) => Boolean(needsRepair || isStuck);

/** @param {{byzantine?: string}} machine */
const conductOf = ({byzantine}) => (!byzantine ? 'honest' : byzantine === 'silent' ? 'is-silent' : 'lies');

/** What the service can no longer do, or that nothing is missing. @param {Experiment} experiment @returns {Sentence} */
export function whatWorks({scene, faults}) {
  const [lie] = faults.filter(({kind}) => kind === 'byzantine');
  if (lie) return say(conductOf(scene.view.nodes[lie.node]), {node: lie.node});
  if (!scene.up.length) return nothingRuns();
  const limits = limitsOf(scene);
  if (limits) return limits;
  const nodes = absent(scene),
    of = scene.members.length;
  if (nodes.length) return say('absent', {nodes, have: of - nodes.length, of}, '', {isStatus: true});
  return standingRules(scene) ?? say('whole', {of}, '', {isStatus: true, isAllWell: true});
}

/** The same, and after a repair also who is still behind. @param {Experiment} experiment
 * @param {(scene: Experiment['scene']) => Sentence|null} lagging */
export function whatWorksAndLags(experiment, lagging) {
  const works = whatWorks(experiment);
  if (saysStuck(works)) return works;
  const lag = stillHeld(experiment) ?? (experiment.isRepair && lagging(experiment.scene));
  return lag ? [works, {...lag, isStatus: true}] : works;
}

/** Healing ends the rules that hold messages, but delivers none. @param {Experiment} experiment */
function stillHeld({scene, isHealing}) {
  const held = isHealing && scene.flying.findLast(m => m.held);
  return held ? say('still-held', {src: held.src, dst: held.dst}) : null;
}

/** That the client gets no answer, and why, if the service can do nothing for it. @param {Experiment} experiment */
export function stuck({scene, request, asks}) {
  const client = request?.client ?? asks[0]?.node;
  const limits = scene.up.length ? limitsOf(scene) : {...nothingRuns(), isStuck: true, unserved: scene.clients};
  if (!limits || !(limits.isStuck || limits.unserved?.includes(client))) return null;
  if (request) return [noAnswer(request), limits];
  return limits.isStuck ? limits : [say('no-service', {client}, '', {needsRepair: true}), limits];
}

/** The answer as the client has it. @param {Experiment} experiment */
export function plainAnswer({request, answer}) {
  return answer
    ? say(answeredKey(answer.data), {
        ...request,
        key: request?.op.key,
        server: answer.data.server,
        result: answer.data.result,
      })
    : null;
}

/** The length of the story of an order that has no conclusion of its own, in virtual µs. */
const ORDER_US = 100_000;

/** @param {Experiment} experiment */
export function afterOrder(experiment) {
  const {asks, elapsed, isTimeout} = experiment;
  if (elapsed < ORDER_US) return null;
  return isTimeout ? experiment.conclusions.fault(experiment) : say('carried-out', {nodes: asks.map(e => e.node)});
}
