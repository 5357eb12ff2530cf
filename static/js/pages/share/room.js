/** *Share* in a room. */

import {packJournal} from '../../core/link.js';
import {addressWithCode} from '../../core/server.js';
import {makeDialog} from './dialog.js';
import {roomSource} from './sources.js';

/** @import {Changed} from '../../types.js' */

const BEFORE_US = 40_000;

/** A room whose link also tells the actions up to its moment. With *Details*, a picture that stands still is shared as it is.
 * @param {import('../../types.js').Ctx} ctx @param {{seq: number, time: number, origin?: unknown}[]} actions */
function experimentSource(ctx, actions) {
  const {seq, time, live, playing} = ctx.playhead.meant;
  const {head, now} = ctx.store;
  // Back, or a link's own telling, can leave the picture before the last action.
  const until = ctx.playhead.directed && (!live || seq < head) && actions.length ? {seq: head, time: now} : {seq, time};
  const source = roomSource(ctx, until);
  const told = actions.filter(it => it.seq < until.seq);
  if (addressWithCode || !told.some(it => it.origin) || !(playing || ctx.layers.isQuiet)) return source;
  return {
    ...source,
    tells: /** @type {const} */ ('experiment'),
    began: (Math.max(ctx.store.oldestTime(), told[0].time - BEFORE_US) / 1e6).toFixed(2),
    link: async () => `${await source.link()}&a=${await packJournal(JSON.stringify(told))}`,
  };
}

/** @param {import('../../types.js').Ctx} ctx @param {() => Parameters<typeof experimentSource>[1]} actions of this tab */
export async function mountShare(ctx, actions) {
  const dialog = await makeDialog(ctx.i18n);
  return {
    dialog: dialog.dialog,
    /** @param {any} _shown @param {Changed} changed */
    draw: (_shown, changed) => changed.lang && dialog.render(),
    open: () => dialog.open(experimentSource(ctx, actions())),
    /** Copies the link as soon as it is there. */
    link: () => dialog.open(experimentSource(ctx, actions())).then(() => dialog.copyLink()),
  };
}
