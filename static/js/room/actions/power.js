/** Crash or restart: the one action on a machine that needs no menu. The others (node.js) are fetched with the menus. */

import {firstRefusal, command, mayAct, node} from './common.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** True if a machine has one of these statuses, or why not. @param {Ctx} ctx @param {string} id @param {...string} statuses
 * @returns {true|string} */
export function hasStatus(ctx, id, ...statuses) {
  const status = node(ctx, id)?.status;
  if (!status) return 'actions.why.choose-node';
  return statuses.includes(status) ? true : `actions.why.${status}`;
}

/** @param {Ctx} ctx @param {string} id */
export const chosenNode = (ctx, id) => id || ctx.selection.get().node;

/** True if all services of a machine can crash, or why not: some clients' sides can't. @param {Ctx} ctx @param {string} id
 * @returns {true|string} */
export function canCrash(ctx, id) {
  const it = node(ctx, id);
  if (Object.keys(it?.services ?? {}).every(name => ctx.store.services[name]?.crashes)) return true;
  return it?.client ? 'actions.why.client' : 'actions.why.never-crashes';
}

/** A key and a double click have one meaning for a machine that runs, and the opposite for one that has crashed. */
export const crashOrRestart = {
  id: 'node.crashOrRestart',
  label: 'actions.power',
  shortcut: 'C',
  keys: ['c', 'C'],
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ t) =>
    firstRefusal(
      mayAct(ctx),
      hasStatus(ctx, chosenNode(ctx, t), 'up', 'paused', 'crashed'),
      canCrash(ctx, chosenNode(ctx, t)),
    ),
  run(/** @type {Ctx} */ ctx, /** @type {string} */ t) {
    const id = chosenNode(ctx, t);
    return command(ctx, `${node(ctx, id)?.status === 'crashed' ? 'restart' : 'crash'} ${id}`);
  },
};
