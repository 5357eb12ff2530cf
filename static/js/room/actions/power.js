/** Crash or restart: the one action on a machine that needs no menu. The others (node.js) are fetched with the menus. */

import {pendingVerb} from '../../core/pending.js';
import {firstRefusal, mayTry, node, tryCommand} from './common.js';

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

/** Whether it has crashed, or its crash is on its way to the room. @param {Ctx} ctx @param {string} id */
const looksCrashed = (ctx, id) => node(ctx, id)?.status === 'crashed' || pendingVerb(ctx, id) === 'crash';
/** @param {Ctx} ctx @param {string} id */
const powerCommand = (ctx, id) => `${looksCrashed(ctx, id) ? 'restart' : 'crash'} ${id}`;

/** A key has one meaning for a machine that runs, and the opposite for one that has crashed. */
export const crashOrRestart = {
  id: 'node.crashOrRestart',
  label: 'actions.power',
  shortcut: 'C',
  keys: ['c', 'C'],
  group: 'node',
  enabled: (/** @type {Ctx} */ ctx, /** @type {string} */ t) =>
    firstRefusal(
      mayTry(ctx),
      hasStatus(ctx, chosenNode(ctx, t), 'up', 'paused', 'crashed'),
      canCrash(ctx, chosenNode(ctx, t)),
    ),
  run: (/** @type {Ctx} */ ctx, /** @type {string} */ t) => tryCommand(ctx, powerCommand(ctx, chosenNode(ctx, t))),
};

/** @param {Ctx} ctx @param {string} id */
const isPaused = (ctx, id) => node(ctx, id)?.status === 'paused';
/** @param {Ctx} ctx @param {string} id */
const clickCommand = (ctx, id) => (isPaused(ctx, id) ? `resume ${id}` : powerCommand(ctx, id));

/** The same by a click on a server, or on a client of the tree; one that is paused goes on.
 * Where it is not enabled, the click opens the node's menu or answers a question. */
export const clickNode = {
  id: 'node.click',
  label: 'actions.power',
  group: 'node',
  /** @param {Ctx} ctx @param {string} id @returns {true|string} */
  enabled(ctx, id) {
    const may = mayTry(ctx);
    const isTaken =
      may === 'actions.why.viewer' ||
      (node(ctx, id)?.client && !ctx.lens.showsTree) ||
      ctx.asksForNode?.() ||
      ctx.connection.forbids(clickCommand(ctx, id));
    return isTaken ? 'actions.why.unknown' : firstRefusal(may, isPaused(ctx, id) || canCrash(ctx, id));
  },
  /** @param {Ctx} ctx @param {string} id */
  run: (ctx, id) => tryCommand(ctx, clickCommand(ctx, id)),
  foresee: clickCommand,
};
