/** The beginning of a comparison. */

import {together} from './both.js';
import {sideOf, toAction} from './invitations.js';
import {isBroken, lastPresses} from './last-presses.js';

/** @import {ClusterNow, Ctx, Invitation, Lens} from '../../types.js' */
/** @import {Pressed} from './last-presses.js' */

/** Shows two protocols, on a fresh cluster if this one would favour either. Where their buttons mean the same to both, the
 * last experiment is repeated there. Undo returns to the cluster and its tab. @param {Ctx} ctx @param {string[]} pair */
export function compareAfresh(ctx, pair) {
  const {activity} = ctx.playhead;
  return activity.inTurn(() => activity.during(() => compare(ctx, pair)));
}

/** @param {Ctx} ctx @param {string[]} pair */
async function compare(ctx, pair) {
  const {actions, showing, store} = ctx;
  const startsOver = hasLeftovers(ctx, pair) && !hasOwnData(ctx) && actions.enabled('branch.startOver') === true;
  const {names, picture} = showing;
  const left = store.branch;
  showing.showPair(pair);
  if (!startsOver) return;
  await showing.fetchLenses(pair);
  const presses = await lastPresses(
    store,
    pair.map(name => ctx.lenses.of(name)),
  );
  await actions.runNow('branch.startOver', {names, picture});
  if (store.branch === left) return;
  if (presses.length) actions.notice(ctx.i18n.t('actions.done.start-over.again'));
  try {
    for (const pressed of presses) await pressOnBoth(ctx, pressed);
  } catch (error) {
    actions.notice(actions.explain(error));
  }
}

/** @type {Invitation} */ const NO_BUTTON = {name: '', icon: '', run: () => []};

/** The press waits for the requests with which the room's script begins. @param {Ctx} ctx @param {Pressed} pressed */
function pressOnBoth(ctx, pressed) {
  const {lens, invitation = NO_BUTTON} = pressed;
  const others = ctx.showing.names.filter(name => name !== lens.service).map(name => ctx.lenses.of(name));
  const sides = [lens, ...others].map(it => sideOf(ctx, it));
  if (sides.length !== 2) return undefined; // the visitor has turned to another tab meanwhile
  const button = {...together([invitation, invitation], sides), ...invitation.beside?.(sides[1])};
  const both = withFaults(button, pressed, others[0].service);
  const hasBegun = (/** @type {ClusterNow} */ {client, clients}) =>
    !ctx.store.room.config?.script?.length || clients[client]?.answered > 0;
  const isReady = (/** @type {ClusterNow} */ now) =>
    sides.every(({sees}) => hasBegun(sees(now))) && Boolean(both.isReady?.(now));
  return toAction(lens, {...both, isReady}).run(ctx);
}

/** The faults come when both sides have got as far as the visitor's had, or with the button's own timed fault.
 * @param {Invitation} button @param {Pressed} pressed @param {string} beside the other service @returns {Invitation} */
function withFaults(button, {faults, moment}, beside) {
  if (!faults.length) return button;
  return {
    ...button,
    isArranged: faults.length > 1,
    run(now) {
      const commands = button.run(now);
      return typeof commands === 'string' ? commands : [...commands, ...faults];
    },
    after:
      moment &&
      (now => {
        const own = button.after?.(now);
        if (own) return {...own, commands: (own.commands ?? 1) + faults.length};
        return {...moment, message: '*', beside, commands: faults.length};
      }),
  };
}

/** Whether a comparison would be unfair: something is broken, or one side has had more requests.
 * @param {Ctx} ctx @param {string[]} pair */
function hasLeftovers({store, lenses}, pair) {
  const view = store.viewAt(store.head);
  if (!view) return false;
  const nodes = Object.values(view.nodes).filter(node => !node.joined);
  const [left, right] = pair.map(name =>
    nodes.reduce((sum, node) => sum + (node.services[lenses.of(name).client]?.state?.serial ?? 0), 0),
  );
  return isBroken(view) || left !== right;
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
