/** What people use ZooKeeper for, as buttons. Each press gives a recipe to another client, which runs it until it is told to stop. */

import {cut, duringFaults, invitation, restartAll} from '../../lenses/invitations.js';
import {clientsIn} from './clients.js';
import {claimIn, isBusy, recipesIn} from './ensemble.js';
import {clientIn} from './facts.js';
import {znodesOf} from './znodes.js';

/** @import {ClusterNow, Invitation, Invitations, View} from '../../types.js' */
/** @import {Model} from './model.js' */
/** @typedef {(model: Model, now: ClusterNow) => string[]|string} Commands */

export const LOCK = '/lock';
export const SETTING = '/config';
export const GROUP = '/group';
const MASTER = '/election';
/** As milliseconds, or as a number of changes: more than any visit has. */
const ENDLESS = 999_999_999;
const MAX_RUNNING = 12;
const NOT_NOW = 'tree.why.not-now';

/** The running clients that have this recipe. @param {Model} model @param {string} [name] */
const running = (model, name) =>
  Object.keys(model.view.nodes)
    .filter(id => model.view.nodes[id].status === 'up')
    .flatMap(id => recipesIn(clientIn(model, id)).map(it => ({...it, id})))
    .filter(it => !name || it.name === name);

/** A client whose session has expired may still claim its place, but does not have it. @param {Model} model @param {string} claim */
export const holderIn = (model, claim = 'lock') =>
  running(model).find(
    ({id, line, waits}) =>
      claimIn(line) === claim && !waits?.operation && clientIn(model, id).session in model.sessions,
  )?.id;

/** Those that wait for the lock, and whether each watches the parent. @param {Model} model */
const waitersIn = model =>
  running(model, 'lock-demo')
    .filter(({line}) => !claimIn(line))
    .map(({id, line = '', args}) => ({
      id,
      isHerd: line.includes(' waits for ') ? line.endsWith(LOCK) : args[2] === 'parent',
    }));

/** @param {Model} model */
export const hasHerd = model => waitersIn(model).some(({isHerd}) => isHerd);

/** @param {import('../../types.js').Fields} operation @param {number} price */
const askWithPrice = (operation, price) =>
  `ask '${JSON.stringify({...operation, path: SETTING, data: btoa(`price=${price}`)})}'`;

/** @param {string} data in base64 */
const priceIn = data => Number(/^price=(\d+)$/.exec(atob(data.slice(0, 16)))?.[1] ?? 0);

/** The orders of each large button. @type {Record<string, (model: Model) => string[]>} */
const RECIPES = {
  queue: model => [`run lock-demo ${LOCK} ${ENDLESS}${hasHerd(model) ? ' parent' : ''}`],
  setting(model) {
    const isComing = running(model, 'subscribe').some(({line}) => !line);
    const create = askWithPrice({op: 'create', acl: [{perms: 31, scheme: 'world', id: 'anyone'}], flags: 0}, 400);
    return [...(znodesOf(model.tree).has(SETTING) || isComing ? [] : [create]), `run subscribe ${SETTING} ${ENDLESS}`];
  },
  group: () => [`run member ${GROUP} ${ENDLESS}`],
  master: model => [
    `run election-demo ${running(model).find(({name}) => name.startsWith('election'))?.args[0] ?? MASTER} ${ENDLESS}`,
  ],
};

/** Where lessons keep a holder's name in one znode, by the button whose recipe would not respect that claim.
 * @type {Record<string, string>} */
const CLAIMED_BY_HAND = {queue: LOCK, master: '/master'};

/** A client with a shell is somebody's own, also after `quit`. @param {import('../../types.js').Fields} state */
const isUnused = state => !recipesIn(state).length && !state.shell?.count;

/** Gives orders to a client that has restarted or finished its recipe, or else to a new one. Those that have crashed and expired leave.
 * @param {Model} model @param {ClusterNow} now @param {string[]} orders @param {string[]} departed names that are used up */
function withClient(model, {on}, orders, departed) {
  const {nodes} = model.view;
  if (running(model).length >= MAX_RUNNING) return 'tree.why.crowded';
  const numberOf = (/** @type {string} */ id) => Number(/^c(\d+)$/.exec(id)?.[1] ?? 0);
  const added = clientsIn(model).filter(({machine}) => numberOf(machine) && nodes[machine].joined);
  const restarted = clientsIn(model).filter(
    ({machine, session}) => numberOf(machine) && nodes[machine].since && !session,
  );
  const free = [...restarted, ...added].find(({name, status}) => status === 'up' && isUnused(clientIn(model, name)));
  const name = free?.name ?? `c${1 + Math.max(...[...Object.keys(nodes), ...departed].map(numberOf))}`;
  return [
    ...(free ? [] : [`join ${name} on zookeeper`]),
    ...added.filter(it => it.status === 'crashed' && !it.session).map(it => `leave ${it.name}`),
    ...orders.map(order => `tell ${name} ${order}${on}`),
  ];
}

/** The small buttons, which stand at their objects while they are possible. @type {Record<string, Commands>} */
const FOLLOW_UPS = {
  release: (model, {on}) => (holderIn(model) ? [`tell ${holderIn(model)} wake${on}`] : NOT_NOW),
  'crash-holder': model => (holderIn(model) ? [`crash ${holderIn(model)}`] : NOT_NOW),
  'crash-master': model => (holderIn(model, 'master') ? [`crash ${holderIn(model, 'master')}`] : NOT_NOW),
  herd(model, {on}) {
    const others = waitersIn(model).filter(({isHerd}) => isHerd === hasHerd(model));
    return others.length && running(model, 'lock-demo').length > 1
      ? others.map(({id}) => `tell ${id} wake${on}`)
      : NOT_NOW;
  },
  change(model, {client, on}) {
    const znode = znodesOf(model.tree).get(SETTING);
    if (!znode || !running(model, 'subscribe').length) return NOT_NOW;
    const {requests = [], unsent = []} = clientIn(model, client);
    const written = [znode, ...[...requests, ...unsent].map(it => it.operation)].filter(it => it.path === SETTING);
    const price = 50 + Math.max(400, ...written.map(({data}) => priceIn(data ?? '')));
    return [`tell ${client} ${askWithPrice({op: 'setData', version: -1}, price)}${on}`];
  },
  observe(model, {client, on}) {
    const isDue = running(model, 'member').length && !running(model, 'observe-group').length;
    return isDue ? [`tell ${client} run observe-group ${GROUP} ${ENDLESS}${on}`] : NOT_NOW;
  },
};

/** @param {Invitations} usual those of the ring @param {(view: View) => Model} modelAt @param {() => string[]} departed
 * @returns {Invitations} */
export function invitationsOf(usual, modelAt, departed) {
  /** @param {string} name @param {Commands} commands @param {Partial<Invitation>} [more] */
  const offer = (name, commands, more) =>
    duringFaults(
      invitation(`tree-${name}`, 'heal', now => (now.view ? commands(modelAt(now.view), now) : NOT_NOW), more),
    );
  const recipes = Object.keys(RECIPES);
  const calm = recipes.map(name =>
    offer(name, (model, now) => withClient(model, now, RECIPES[name](model), departed())),
  );
  const inLesson = recipes.map((name, i) =>
    offer(name, (model, now) =>
      znodesOf(model.tree).get(CLAIMED_BY_HAND[name])?.data ? 'detour.why.by-hand' : calm[i].run(now),
    ),
  );
  const isReady = (/** @type {ClusterNow} */ {view}) =>
    !view || !waitersIn(modelAt(view)).some(({id}) => isBusy(clientIn(modelAt(view), id)));
  const small = [
    ...Object.entries(FOLLOW_UPS).map(([name, commands]) => offer(name, commands, name === 'herd' ? {isReady} : {})),
    offer('restart', (_, now) => restartAll.run(now)),
    offer('heal', (_, now) => usual.cut[0].run(now)),
    offer('cut', (_, now) => (now.isCut ? NOT_NOW : cut.run(now))),
  ];
  return {calm, inLesson, small, ask: calm[0], crashed: [], cut: [], paused: [], lying: []};
}
