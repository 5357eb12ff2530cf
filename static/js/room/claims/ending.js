/** The ways on from a claim (a *Show me…* demonstration): the next claim of its tab, and the live cluster at that tab. */

import {BASE} from '../../core/base.js';
import {claimOnStage, followsScript} from '../../core/claims.js';

/** @import {Ctx} from '../../types.js' */
/** What a claim's page knows of them (`ways_on` in app/web/show_me.py). The paths lack the site's prefix.
 * @typedef {{next?: {title: Record<string, string>, path: string}, live: string}} WaysOn */

/** Returns the address of the live cluster at the tab of the claim on stage. Returns '' without a claim, and in a class,
 * whose teacher leads back by the header's tabs. @param {Ctx} ctx */
export function wayBack(ctx) {
  const {store, showing, lens, waysOn} = ctx;
  if (!claimOnStage(store) || store.people.inClass) return '';
  if (waysOn) return BASE + waysOn.live;
  return `${BASE}/live?show=${lens.service}${showing.picture ? `&picture=${showing.picture}` : ''}`;
}

/** Returns what a claim offers after its last sentence, or undefined unless an unchanged claim is on stage outside a class.
 * There is no `next` after a tab's last claim, or in a room that was not opened by the claim's own page.
 * @param {Ctx} ctx @returns {{next?: {title: string, href: string}, live: {href: string}}|undefined} */
export function claimEnd(ctx) {
  const href = wayBack(ctx);
  if (!href || !followsScript(ctx.store)) return undefined;
  const next = ctx.waysOn?.next;
  return {...(next && {next: {title: next.title[ctx.i18n.lang()], href: BASE + next.path}}), live: {href}};
}
