/** What comes of an experiment in a quorum store. */

import {say, whatWorksAndLags} from '../conclusions/saying.js';
import {focused, policyOf} from './policies.js';
import {failedWriteIn, replicasOf} from './situations.js';
import {replaces, replicasInRow} from './versions.js';

/** @typedef {import('../../figure/story/experiment.js').Experiment} Experiment */
/** How a request has ended, as its client remembers it. @typedef {Record<string, any>} Outcome */

/** @type {Partial<import('../../types.js').Conclusions>} */
export const conclusions = {
  question: ({request}) =>
    request && say(request.op.op === 'put' ? 'ask.write' : 'ask.read', {...request, key: request.op.key}),
  recovered(scene, node) {
    const [[key, versions] = ['', []], ...others] = Object.entries(focused(scene).state(node).store ?? {});
    return versions.length === 1 && !others.length
      ? say('ask.restart.copy', {node, key, value: versions[0].value})
      : null;
  },
  fault: experiment =>
    whatWorksAndLags(
      Object.create(experiment, {
        before: {value: focused(experiment.before)},
        scene: {value: focused(experiment.scene)},
      }),
      scene => behind(scene) ?? caughtUp(experiment),
    ),
  obstacle: () => null, // its client never waits for long
  request(experiment) {
    const {request, scene} = experiment;
    const {answers = []} = experiment.clientIn(scene, request?.client ?? '');
    const outcome = answers.find((/** @type {Outcome} */ a) => a.serial === request?.serial);
    if (!request || !outcome) return null;
    const params = {...request, ...outcome, op: request.op, have: outcome.quorum.length, need: outcome.level};
    if (outcome.outcome === 'time-out') return timedOut(scene, params);
    return outcome.op === 'put' ? written(experiment, outcome, params) : read(experiment, outcome, params);
  },
};

/** The running replicas that lack a key's newest value. @param {Experiment['scene']} scene */
function behind(scene) {
  for (const key of new Set(scene.up.flatMap(id => Object.keys(scene.state(id).store)))) {
    /** @returns {import('./versions.js').Version[]} */
    const versionsAt = (/** @type {string} */ id) => scene.state(id).store[key] ?? [];
    const replicas = replicasOf(scene, key).filter(id => scene.up.includes(id));
    const [newest] = replicas.flatMap(versionsAt).sort((a, b) => b.stamp.at - a.stamp.at);
    const nodes = replicas.filter(id => newest && versionsAt(id).every(({value}) => value !== newest.value));
    if (nodes.length) return say('quorum.behind', {nodes, key, value: newest.value});
  }
  return null;
}

/** A pause loses no message. @param {Experiment} experiment */
function caughtUp(experiment) {
  const {nodes} = experiment.before.view;
  const stored = experiment.all('stored').findLast(({node}) => nodes[node].status === 'paused');
  return stored ? say('quorum.resumed', {...stored.data, node: stored.node}) : null;
}

/** @param {Experiment['scene']} scene @param {string} id @param {Outcome} write */
const keeps = (scene, id, {client, key, serial}) =>
  scene.state(id).store?.[key]?.some((/** @type {any} */ v) => v.client === client && v.serial === serial);

/** The replicas that have a write on disk. @param {Experiment['scene']} scene @param {Outcome} write */
function keepersOf(scene, write) {
  const {n} = policyOf(scene.lens.described.options ?? {}, write);
  const asked = [...replicasInRow({key: write.key, n}, scene.members), ...write.quorum];
  return scene.members.filter(id => keeps(scene, id, write) && asked.includes(id)); // no read asks a mere coordinator
}

/** @param {Experiment['scene']} scene @param {Record<string, any>} params */
function timedOut(scene, params) {
  const nodes = keepersOf(scene, params);
  const mayHaveValue = (/** @type {string} */ id) =>
    scene.state(id).hints?.length ||
    scene.state(id).store?.[params.key]?.some((/** @type {any} */ v) => v.value === params.op.value);
  const isNowhere = params.op.op === 'put' && !scene.members.some(mayHaveValue);
  const key = `quorum.time-out${nodes.length ? '.stored' : isNowhere ? '.unstored' : ''}`;
  return say(key, {...params, nodes}, '', {isInconclusive: true});
}

/** @param {Experiment} experiment @param {Outcome} outcome @param {Record<string, any>} params */
function written({scene}, {outcome}, params) {
  if (outcome === 'ok') return say('quorum.written', params, 'read', {outcome: 'replicas'});
  const nodes = keepersOf(scene, params);
  const failed = say('quorum.write-failed', params);
  return nodes.length ? [failed, say('quorum.kept', {nodes, op: params.op}, 'read')] : failed;
}

/** @param {Experiment} experiment @param {Outcome} outcome @param {Record<string, any>} params */
function read({scene, lens}, outcome, params) {
  if (outcome.outcome !== 'ok') return say('quorum.read-failed', params);
  if (!outcome.versions.length) return say('quorum.empty', params, 'write');
  if (outcome.versions.length > 1) return say('quorum.siblings', params);
  if (lens.isStale?.(scene.view, outcome)) return say('quorum.stale', params);
  const failed = failedWriteIn(scene, outcome);
  const result = failed ? say('quorum.read-failed-write', {...params, ...failed}) : say('quorum.read', params);
  const newer = readBefore(scene, outcome);
  return newer ? [result, say('quorum.inversion', {key: outcome.key, value: newer.value})] : result;
}

/** A newer version that an earlier read has returned. @param {Experiment['scene']} scene @param {Outcome} read */
function readBefore({view, lens, clients}, {key, asked, versions}) {
  return clients
    .flatMap(id => view.nodes[id].services[lens.client].state.answers)
    .filter(it => it.op === 'get' && it.key === key && it.outcome === 'ok' && it.answered <= asked)
    .flatMap(it => it.versions)
    .find(it => it.value !== versions[0].value && replaces(lens.described.options, [it], versions[0]));
}
