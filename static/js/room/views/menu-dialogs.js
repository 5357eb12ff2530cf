/** The menus of what is on the stage, and the forms that open over it: fetched when somebody comes near. */

import {nodeActions} from '../actions/node.js';
import {BranchesDialog} from './branches.js';
import {Menu} from './menu.js';
import {clientMenu, linkMenu, messageMenu, nodeMenu, onlyAllowed, orderMenu} from './menu-contents.js';
import {PairDialog} from './pairs.js';
import {PartitionDialog} from './partition.js';

/** @import {Stages} from '../../figure/stages.js' */
/** @typedef {import('../../types.js').Ctx} Ctx */
/** @typedef {import('./menu.js').Spot} Spot */

/** @param {HTMLElement} stageRoot @param {Ctx} ctx @param {Stages} stage @returns {Record<string, any>} */
export function makeDialogs(stageRoot, ctx, stage) {
  for (const action of nodeActions) ctx.actions.add(action);
  const menu = new Menu(stageRoot, ctx);
  const partition = new PartitionDialog('partition', ctx);
  const pairs = new PairDialog('pairs', ctx);
  const branches = new BranchesDialog(ctx);
  /** @param {string} kind @param {any} id @param {Spot} [spot] */
  const at = (kind, id, spot) => spot ?? stage.placeOf(kind, id);
  /** @param {Spot} spot @param {import('./menu.js').Content} content */
  const open = (spot, content) => menu.open(spot, onlyAllowed(ctx, content));
  const close = () => menu.close();
  return {
    draw: () => menu.draw(),
    node: /** @param {string} id @param {Spot} [spot] @param {number} [position] */ (id, spot, position) =>
      open(
        at('node', id, spot),
        ctx.playhead.shown.view?.nodes[id]?.client ? clientMenu(ctx, {client: id}, close) : nodeMenu(ctx, id, position),
      ),
    message: /** @param {number} id @param {Spot} [spot] */ (id, spot) =>
      open(at('message', id, spot), messageMenu(ctx, id)),
    link: /** @param {{src: string, dst: string}} link @param {Spot} [spot] */ (link, spot) =>
      open(at('node', link.src, spot), linkMenu(link)),
    client: /** @param {string} id @param {Spot} [spot] */ (id, spot) =>
      open(at('node', id, spot), clientMenu(ctx, {client: id}, close)),
    request: (/** @type {{client?: string, at?: string}} */ target) =>
      open(at('node', target.at ?? target.client), clientMenu(ctx, target, close)),
    order: (/** @type {{id: string, order: string}} */ target) =>
      menu.open(at('node', target.id), orderMenu(ctx, target, close)),
    partition: () => partition.open(),
    branches: () => branches.open(),
    pairs: () => pairs.open(),
    close,
  };
}
