/** Predictions for the quorum store: will a write be confirmed, and must a read be new? */

import {inFlight, isPlain, trapped} from '../shared/conclusions/plain.js';
import {given, yesOrNo} from '../shared/predictions/cluster.js';
import {focused} from './policies.js';
import {isHeld, prospectOf} from './replicas.js';
import {shownKey} from './requests.js';
import {includes, levelsOf, preference, replaces, slowRule} from './versions.js';

/** @import {Scene} from '../shared/scene.js' */
/** @import {Version} from './versions.js' */
/** @import {Prediction} from '../shared/predictions/cluster.js' */

/** @param {Scene} scene @param {string} key */
const replicasOf = (scene, key) => preference(key, scene.members).slice(0, scene.lens.described.options.n);

/** A standing rule for one of the store's two requests, with its kind, sender and receiver. */
const RULE = /^(?:hold|drop) every (Store|Fetch)Request (\S+) -> (\S+)/;

/** Nothing is asked if the answer depends on what hinders messages, because the picture does not show all of that.
 * @param {string} question @param {Scene} scene @param {string[]} servers that may take the write @param {string} key
 * @param {number} need @returns {Prediction|null} */
function ofWrite(question, scene, servers, key, need) {
  const settings = {n: scene.lens.described.options.n, w: need, r: need};
  const {
    succeeds,
    certain,
    nodes: possible,
  } = prospectOf(scene, settings, preference(key, scene.members), 'Store', servers);
  if (succeeds === undefined) return null;
  const params = {key, need, have: (succeeds ? certain : possible).length, node: servers[0]};
  const prediction = yesOrNo(question, succeeds, params, succeeds ? 'stores.yes' : 'stores.no');
  const nodes = replicasOf(scene, key).sort();
  const slow = nodes.filter(id => isHeld(scene, id));
  const placed = given(prediction, 'replicas', {key, nodes});
  return slow.length ? given(placed, 'held', {nodes: slow}) : placed;
}

/** A coordinator that is a replica counts its own copy first. The other answers come in any order.
 * @param {Scene} scene @param {string} server @param {string} key @param {number} need @returns {Prediction|null} */
function ofRead(scene, server, key, need) {
  const {options} = scene.lens.described;
  const held = (/** @type {string} */ id) => /** @type {Version[]} */ (scene.state(id).store?.[key] ?? []);
  const all = replicasOf(scene, key).flatMap(held);
  const isOnReplicas = scene.members.flatMap(held).every(it => includes(options, all, it));
  const newest = new Set(all.filter(it => !replaces(options, all, it)).map(it => it.value));
  const isChanging = inFlight(scene, 'StoreRequest').some(m => !m.held);
  if (newest.size !== 1 || isChanging || !isOnReplicas) return null;
  const reached = scene.reach(server, replicasOf(scene, key));
  const holders = replicasOf(scene, key).filter(id => held(id).some(it => newest.has(it.value)));
  const old = reached.filter(id => !holders.includes(id));
  const isOwnNew = reached.includes(server) && !old.includes(server);
  const truth = reached.length < need ? 'fails' : old.length >= need && !isOwnNew ? 'may-be-old' : 'new';
  const isOnlyOld = truth === 'may-be-old' && old.length === reached.length;
  const reason = isOnlyOld ? 'only-old' : truth === 'new' && old.length >= need ? 'own-copy' : truth;
  const params = {node: server, need, have: reached.length, count: old.length};
  const prediction = {key: 'read', params, choices: ['new', 'may-be-old', 'fails'], truth, reason};
  return given(prediction, 'newest', {nodes: holders.sort()});
}

/** @param {import('../../figure/story/experiment.js').Experiment} experiment */
export function prediction({scene: whole, asks}) {
  const scene = focused(whole);
  const {options} = scene.lens.described;
  const isStrict = !options.sloppy && !options.writeBack && !options.antiEntropy && options.ask === 'all';
  const known = scene.view.network.rules.filter(text => RULE.test(text));
  if (!isPlain(scene, known, Infinity) || !isStrict || trapped(scene).length) return null;
  if (!asks.length) return ofWrite('writable', scene, scene.up, shownKey(scene), levelsOf(scene.view, options).w);
  const [request, ...more] = inFlight(scene, 'QuorumRequest');
  if (!request || more.length || !scene.up.includes(request.dst) || request.fields.token?.length) return null;
  const {command, level, policy} = request.fields;
  if (policy && (command.op === 'put' || scene.waiting.some(({s}) => s.waiting.length))) return null; // its giver has chosen how it ends
  if (command.op !== 'get') return ofWrite('stores', scene, [request.dst], command.key, level || options.w);
  const slow = scene.members.map(id => `hold ${slowRule(id)}`);
  return isPlain(scene, slow) ? ofRead(scene, request.dst, command.key, level || options.r) : null;
}
