/** The desk's way to the class's live cluster, and what it offers wherever nothing prepared is on the stage. */

import {BASE} from '../../core/base.js';
import {h} from '../../core/dom.js';

/** @import {LeadView} from './lead.js' */

/** Adds or removes the element that the next room fills with its large buttons. @param {import('./desk.js').Desk} desk */
export function placeLargeButtons({model}) {
  document.getElementById('invitations')?.remove();
  if (!model.everybody.plan)
    document.getElementById('stage')?.after(h('div', {class: 'invitations', id: 'invitations'}));
}

/** Makes the header's tabs lead to the live cluster. Once it is on the stage, they are its own. @param {LeadView} view */
export function connectTabs(view) {
  const {ctx, model} = view.desk;
  const isFree = () => !model.everybody.plan && !model.everybody.ended;
  ctx.layers.mayResetClass = isFree;
  ctx.playhead.changed({all: true});
  /** @param {string} service @param {string|null} picture */
  const goLive = (service, picture) => view.press('live', picture ? `${service}/${picture}` : service);
  ctx.takesTab = (service, picture) => {
    const leaves = Boolean(model.everybody.plan) && !model.everybody.ended;
    if (leaves) goLive(service, picture);
    return leaves;
  };
  const onClick = (/** @type {MouseEvent} */ e) => {
    const link = e.target instanceof Element && e.target.closest('#topbar a');
    if (!(link instanceof HTMLAnchorElement) || link.pathname !== `${BASE}/live` || model.everybody.ended) return;
    const query = new URLSearchParams(link.search);
    e.preventDefault();
    link.closest('details')?.removeAttribute('open');
    const [service, picture] = [query.get('show') ?? 'raft', query.get('picture')];
    if (isFree() && ctx.lenses.names.includes(service)) ctx.showing.choose(service, picture ?? '');
    else goLive(service, picture);
  };
  addEventListener('click', onClick, {capture: true, signal: ctx.signal});
}
