/** The beginning of a comparison. */

import {buttonOf} from './action-log.js';
import {together} from './both.js';
import {sideOf, toAction} from './invitations.js';

/** @import {ClusterNow, Ctx, Invitation, Lens} from '../../types.js' */
/** A large button, and the lens on whose tab it was pressed. @typedef {{lens: Lens, invitation: Invitation}} Pressed */

/** Shows two protocols, on a fresh cluster if this one would favour either. Where their buttons mean the same to both, the
 * last one is pressed there again. Undo returns to the cluster and its tab. @param {Ctx} ctx @param {string[]} pair */
export async function compareAfresh(ctx, pair) {
  const {actions, showing, store} = ctx;
  const startsOver = hasLeftovers(ctx, pair) && !hasOwnData(ctx) && actions.enabled('branch.startOver') === true;
  const {names, picture} = showing;
  const left = store.branch;
  const recorded = store.actions;
  showing.showPair(pair);
  if (!startsOver) return;
  await actions.run('branch.startOver', {names, picture});
  if (store.branch === left) return;
  await showing.fetchLenses(pair);
  const presses = lastPresses(
    recorded,
    pair.map(name => ctx.lenses.of(name)),
  );
  if (presses.length) actions.notice(ctx.i18n.t('actions.done.start-over.again'));
  try {
    for (const pressed of presses) await pressOnBoth(ctx, pressed);
  } catch (error) {
    actions.notice(actions.explain(error));
  }
}

/** The last button that works on a fresh cluster, so no repair and no retry. A request during a fault comes with the
 * button that has just caused that fault. @param {Ctx['store']['actions']} actions @param {Lens[]} lenses @returns {Pressed[]} */
function lastPresses(actions, lenses) {
  if (!lenses.every(lens => lens.invitations.areInterchangeable)) return [];
  /** @type {Pressed[]} */ let presses = [];
  for (const action of actions.slice(actions.findLastIndex(({left}) => left) + 1)) {
    const lens = lenses.find(({service}) => service === action.tab[0]);
    if (!lens) continue;
    const {calm, ask} = lens.invitations;
    const name = buttonOf(action);
    const invitation = calm.find(one => one.name === name);
    const faults = presses.filter(it => it.invitation !== it.lens.invitations.ask);
    if (invitation) presses = [{lens, invitation}];
    else if (name === 'still') presses = [...faults, {lens, invitation: ask}];
  }
  return presses;
}

/** The press waits for the requests with which the room's script begins. @param {Ctx} ctx @param {Pressed} pressed */
function pressOnBoth(ctx, {lens, invitation}) {
  const others = ctx.showing.names.filter(name => name !== lens.service).map(name => ctx.lenses.of(name));
  const sides = [lens, ...others].map(it => sideOf(ctx, it));
  if (sides.length !== 2) return undefined; // the visitor has turned to another tab meanwhile
  const both = together([invitation, invitation], sides);
  const hasBegun = (/** @type {ClusterNow} */ {client, clients}) =>
    !ctx.store.room.config?.script?.length || clients[client]?.answered > 0;
  const isReady = (/** @type {ClusterNow} */ now) =>
    sides.every(({sees}) => hasBegun(sees(now))) && Boolean(both.isReady?.(now));
  return toAction(lens, {...both, isReady}).run(ctx);
}

/** Whether a comparison would be unfair: something is broken, or one side has had more requests.
 * @param {Ctx} ctx @param {string[]} pair */
function hasLeftovers({store, lenses}, pair) {
  const view = store.viewAt(store.head);
  if (!view) return false;
  const {cut, groups, rules, slow = [], manual} = view.network;
  const nodes = Object.values(view.nodes).filter(node => !node.joined);
  const isBroken = nodes.some(node => node.status !== 'up' || node.trap || node.byzantine);
  const [left, right] = pair.map(name =>
    nodes.reduce((sum, node) => sum + (node.services[lenses.of(name).client]?.state?.serial ?? 0), 0),
  );
  return isBroken || manual || [cut, groups, rules, slow].some(list => list.length) || left !== right;
}

/** Znodes are one's own work, and so is what a client of one's own has written on a private branch, which is deleted
 * when it is left. @param {Ctx} ctx */
function hasOwnData({store, lenses}) {
  const began = store.branches.find(({private: isPrivate}) => isPrivate)?.forkTime ?? 0;
  const nodes = Object.values(store.viewAt(store.head)?.nodes ?? {});
  const writers = lenses.names.includes('zookeeper') ? nodes.map(it => it.services[lenses.of('zookeeper').client]) : [];
  return (
    writers.some(it => it?.state?.connection) || (store.isPrivate && nodes.some(it => it.joined && it.since >= began))
  );
}
