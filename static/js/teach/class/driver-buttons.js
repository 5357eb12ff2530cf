/** The room's large buttons, on the page of a student who drives. Other students' pages never load them. */

import {h} from '../../core/dom.js';
import {mountInvitations} from '../../room/views/invitations.js';
import {showsControls} from './layout.js';

/** @param {import('./desk.js').Desk} desk @param {import('../../types.js').Ctx} ctx of the room that they act on */
export function mountDriverButtons(desk, ctx) {
  if (ctx.signal?.aborted) return;
  const root = h('div', {class: 'invitations', id: 'invitations'});
  const buttons = mountInvitations(root, ctx);
  ctx.signal?.addEventListener('abort', () => root.remove());
  const draw = () => {
    const {model} = desk;
    const isWanted = showsControls(model) && !model.everybody.ended && !desk.showsOwnCluster;
    if (!isWanted) return root.remove();
    if (!root.isConnected) document.getElementById('stage')?.after(root);
    buttons.draw(ctx.playhead.shown);
  };
  ctx.playhead.addView({draw});
  desk.model.subscribe(what => what === 'class' && draw(), ctx.signal);
}
