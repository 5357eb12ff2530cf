/** The *Servers* control, which chooses the cluster's size. A room's size is fixed, so choosing a number opens a new
 * room. Choosing the default number opens the shared live room. */

import {BASE} from '../../core/base.js';
import {button, h, hide, set, text} from '../../core/dom.js';
import {makeRoom} from '../../core/rooms.js';
import {hasAllTabs} from '../views/lens-tabs.js';

/** @import {Ctx} from '../../types.js' */

/** The sizes that app/rooms/sizes.py offers. */
const SIZES = [3, 4, 5, 7];
export const USUAL_SIZE = 5;
const LIVE = 'live';

/** Returns the name that the displayed service has in the live room. Only ZAB differs, because the live room runs it as
 * part of ZooKeeper.
 * @param {Ctx} ctx */
export const liveServiceOf = ({lens}) => (lens.service === 'zab' ? 'zookeeper' : lens.service);

/** Opens a room with this number of servers, at the tabs that are shown now. @param {Ctx} ctx @param {number} servers */
async function openSize(ctx, servers) {
  const {showing, store} = ctx;
  const isLive = servers === USUAL_SIZE && store.room.id !== LIVE;
  const url = new URL(isLive ? `${BASE}/live` : await makeRoom({servers}), document.baseURI);
  const show = showing.pair ? showing.names.join() : liveServiceOf(ctx);
  url.search = `?show=${show}${showing.picture ? `&picture=${showing.picture}` : ''}`;
  location.assign(url);
}

export class Servers {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.label = h('span', {class: 'servers-label', id: 'servers-label'});
    this.buttons = SIZES.map(size => button('size', () => this.choose(size), [String(size)], {'data-servers': size}));
    const attributes = {class: 'servers', role: 'group', 'aria-labelledby': 'servers-label'};
    this.root = h('div', attributes, [this.label, ...this.buttons]);
    addEventListener('pageshow', () => (ctx.page.isMoving = false), {signal: ctx.signal}); // the browser's Back
  }

  /** The room's number of servers, or 0 if the room does not run all the protocols of the live room. */
  get size() {
    return hasAllTabs(this.ctx) ? (this.ctx.store.room.config.nodes?.length ?? 0) : 0;
  }

  /** Until the other page has come, presses are refused, because they would go to the cluster that is being left.
   * @param {number} servers */
  async choose(servers) {
    const {ctx} = this;
    if (servers === this.size) return;
    if (ctx.page.isMoving) return ctx.actions.notice(ctx.i18n.t('actions.why.starting'));
    this.root.closest('details')?.removeAttribute('open');
    if (ctx.takesSize?.(servers)) return;
    ctx.page.isMoving = true;
    await openSize(ctx, servers).catch(error => {
      ctx.page.isMoving = false;
      ctx.actions.notice(ctx.actions.explain(error));
    });
  }

  draw() {
    const {ctx, size} = this;
    const {t} = ctx.i18n;
    hide(this.root, !size || ctx.showing.ofLesson);
    text(this.label, t('invitation.servers'));
    for (const [i, count] of SIZES.entries()) {
      const name = t('invitation.servers.count', {count});
      set(this.buttons[i], {'aria-pressed': count === size, 'aria-label': name, title: name});
    }
  }
}
