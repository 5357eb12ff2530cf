/** What a class can predict when a client leaves a lock's queue: who gets the lock, and who is notified. */

import {isPlain} from '../../lenses/shared/conclusions/plain.js';
import {parentOf} from '../zookeeper-values.js';
import {clientsIn} from './clients.js';
import {isBusy, leaderIn, recipesIn, servingIn} from './ensemble.js';
import {clientIn} from './facts.js';
import {shortPath} from './spelling.js';
import {covers} from './watches.js';
import {numberOf, queueAt, znodesOf} from './znodes.js';

/** @import {Model} from './model.js' */

/** The queue in which a client stands, if all in it are connected and at rest. @param {Model} model @param {string} name */
function queueOf(model, name) {
  const [znodes, clients] = [znodesOf(model.tree), clientsIn(model)];
  const {session} = clientIn(model, name);
  const own = [...znodes.values()].filter(({owner}) => owner && owner === session);
  if (own.length !== 1 || !numberOf(own[0].path)) return [];
  const queue = queueAt(znodes, parentOf(own[0].path)).map(({path, owner}) => ({
    ...{path, name: '', ...clients.find(it => it.session === owner)},
  }));
  const isAtRest = queue.every(
    (it, i) => it.server && it.belief && (it.belief === 'waits') === i > 0 && !isBusy(clientIn(model, it.name)),
  );
  return isAtRest ? queue : [];
}

/** Whether a holder may release by itself before another client's session has expired. @param {Model} model @param {string} name */
const releasesSoon = (model, name) =>
  Object.values(clientIn(model, name).wakes).some(
    at => at < model.view.time + 2 * Math.max(...Object.values(model.sessions)),
  );

/** @param {Model} model before the commands @param {import('../story/experiment.js').Experiment} experiment
 * @returns {import('../../lenses/shared/predictions/cluster.js').Prediction|null} */
export function predictionIn(model, experiment) {
  const {before, asks, faults} = experiment;
  if (!experiment.isRelevant) return null;
  const [{kind, node}, ...rest] = [...faults, ...asks];
  if (rest.some(it => it.node !== node)) return null;
  const [slept, sleeps] = [before, experiment.after].map(
    at => Object.keys(experiment.clientIn(at, node).wakes ?? {}).length,
  );
  const crashed = kind === 'crash' ? node : undefined;
  const woken = kind === 'order' && sleeps < slept ? node : '';
  const client = crashed ?? woken;
  const isWell = isPlain(before) && !before.cut.size && servingIn(model.view).length === before.members.length;
  const queue = client && isWell && leaderIn(model.view) ? queueOf(model, client) : [];
  const place = queue.findIndex(({name}) => name === client);
  if (queue.length < 2 || (place > 0 && (woken || releasesSoon(model, queue[0].name)))) return null;
  if (queue.some(({name}) => recipesIn(clientIn(model, name)).some(it => /^(read|write)-/.test(it.name)))) return null;
  const {path} = queue[place];
  const others = queue.filter(({name}) => name !== client).map(({name}) => name);
  const params = {client, others, next: (queue[place + 1] ?? queue[place - 1]).name, path: shortPath(parentOf(path))};
  const fired = model.watches.filter(
    it =>
      it.client !== client &&
      (it.path === path || covers(it, path) || (it.kind !== 'data' && it.path === parentOf(path))),
  );
  const isHerd = others.length > 1 && others.every(name => fired.some(it => it.client === name && it.kind === 'child'));
  if (crashed && queue[place].belief === 'lock' && !isHerd) {
    const choices = ['tree.at-once', 'tree.after-expiry', 'tree.nobody'];
    return {key: 'tree.lock', params, choices, truth: choices[1], reason: 'tree.lock'};
  }
  const isChain = fired.length <= 1 && fired.every(it => it.client === params.next && it.path === path);
  if (others.length < 2 || !(isHerd || isChain)) return null;
  const choices = ['tree.nobody', 'tree.one', 'tree.all'];
  const truth = choices[isHerd ? 2 : fired.length];
  return {key: isHerd ? 'tree.notified.herd' : 'tree.notified', params, choices, truth, reason: 'tree.notified'};
}
