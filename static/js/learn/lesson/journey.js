/** One request of a ZooKeeper client, followed on its way: what rooms have in a tab, beside a lesson's stage. */

import {bodyOf, sends} from '../../core/events.js';
import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {WRITES} from '../../lenses/shared/znode-requests.js';

/** The latest write that a client has asked for by then, else its latest read; 0 for none: the event by which it left.
 * @param {import('../../types.js').Ctx['store']} store @param {number} seq */
export function latestCall(store, seq) {
  const calls = store.range(1, seq).filter(e => sends(e, 'Call'));
  return (calls.findLast(e => WRITES.has(bodyOf.send(e).fields.operation.op)) ?? calls.at(-1))?.seq ?? 0;
}

/** @param {import('../../types.js').Ctx} ctx @param {import('../../types.js').Shown} shown */
export function followButton(ctx, shown) {
  const call = latestCall(ctx.store, shown.seq);
  return call
    ? html`<p class="l-follow"><button type="button" class="button small" @click=${() => ctx.journey.follow(call)}>${ctx.i18n.t('lesson.zk.follow')}</button></p>`
    : nothing;
}

/** What the journey's panel and the stage's canvas ask for (as static/js/room/around.js gives it in a room). */
export class Followed {
  /** @param {import('../../types.js').Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.call = 0;
    this.play = false;
    /** @type {Set<number>|null} of the request that is followed */ this.followed = null;
    /** @type {Set<number>|null} of the words that are pointed at: they go before */ this.pointed = null;
    /** Set by the page: which panel is wanted has changed; the picture is moved by hand. */
    this.turned = () => {};
    this.hold = () => {};
  }

  get messages() {
    return this.pointed ?? this.followed;
  }
  set messages(messages) {
    this.followed = messages;
  }

  /** @param {number} call the event by which it left, 0 to follow none */
  follow(call) {
    if (this.call === call) return;
    Object.assign(this, {call, messages: null});
    this.turned();
    this.ctx.playhead.changed({all: true});
  }

  show() {}
}
