/** Lets the teacher move the whole class to a live cluster, and offers that whenever no prepared screen is shown. */

import {BASE} from '../../core/base.js';
import {isClaim} from '../../core/claims.js';
import {h} from '../../core/dom.js';
import {USUAL_SIZE, liveServiceOf} from '../../room/controls/servers.js';

/** @import {LeadView} from './lead.js' */

/** Adds or removes the element that the next room fills with its large buttons. @param {import('./desk.js').Desk} desk */
export function placeLargeButtons({model}) {
  document.getElementById('invitations')?.remove();
  if (!model.everybody.plan)
    document.getElementById('stage')?.after(h('div', {class: 'invitations', id: 'invitations'}));
}

/** Takes the class to a tab of the live cluster with this number of servers.
 * @param {LeadView} view @param {string} service @param {string|null} picture */
function goLive(view, service, picture, servers = USUAL_SIZE) {
  const url = new URL(location.href); // a class without a plan returns to its own room, which opens at the address's tab
  url.searchParams.set('show', service);
  if (picture) url.searchParams.set('picture', picture);
  else url.searchParams.delete('picture');
  history.replaceState(null, '', url);
  view.press('live', `${service}${picture ? `/${picture}` : ''}${servers === USUAL_SIZE ? '' : `@${servers}`}`);
}

/** Makes the teacher's choice of a tab, a cluster size or a *Show me…* demonstration move the whole class there. Once
 * the class is in a live cluster, the tabs only switch between that cluster's protocols.
 * @param {LeadView} view */
export function connectTabs(view) {
  const {ctx, model} = view.desk;
  const isFree = () => !model.everybody.plan && !model.everybody.ended;
  ctx.layers.mayResetClass = isFree;
  ctx.playhead.changed({all: true});
  ctx.takesTab = (service, picture) => {
    const leaves = Boolean(model.everybody.plan) && !model.everybody.ended;
    if (leaves) goLive(view, service, picture);
    return leaves;
  };
  ctx.takesSize = servers => {
    if (!model.everybody.ended) goLive(view, liveServiceOf(ctx), ctx.showing.picture, servers);
    return !model.everybody.ended;
  };
  ctx.takesClaim = name => {
    if (!model.everybody.ended) view.press('live', `@${name}`);
    return !model.everybody.ended;
  };
  addEventListener('click', e => followLink(view, e), {capture: true, signal: ctx.signal});
}

/** Intercepts the teacher's click on a link to a header tab or to a *Show me…* demonstration, such as a search result.
 * It takes the class there instead of leaving the page.
 * @param {LeadView} view @param {MouseEvent} e */
function followLink(view, e) {
  const {ctx, model} = view.desk;
  const link = e.target instanceof Element && e.target.closest('a');
  if (!(link instanceof HTMLAnchorElement) || link.origin !== location.origin || model.everybody.ended) return;
  const [, page, claim] = link.pathname.slice(BASE.length).split('/');
  if (!(page === 'show' || (page === 'live' && link.closest('#topbar')))) return;
  e.preventDefault();
  e.stopPropagation();
  link.closest('details')?.removeAttribute('open');
  link.closest('dialog')?.close();
  const query = new URLSearchParams(link.search);
  const [service, picture] = [query.get('show') ?? 'raft', query.get('picture')];
  const isOnStage = !model.everybody.plan && !isClaim(ctx.store) && ctx.lenses.names.includes(service);
  if (page === 'show') ctx.takesClaim?.(claim);
  else if (isOnStage) ctx.showing.choose(service, picture ?? '');
  else goLive(view, service, picture);
}
