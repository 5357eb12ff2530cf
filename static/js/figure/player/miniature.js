/**
 * A small living picture: a recorded run, played over and over by the same store, playhead and stage as in a room.
 * It moves only while it is told to, which is while somebody can see it; where people prefer stillness it shows
 * one telling moment.
 */

import {Lenses} from '../lenses.js';
import {fetchJson} from '../../core/api.js';
import {h} from '../../core/dom.js';
import {playable} from '../recording.js';
import {loadStages, stageOf} from './stages.js';
import {TapePlayer} from './tape-player.js';
import {silentLine} from './tape.js';

/** Virtual per wall. */
const PACE = 0.02;
/** How long the end stands before it begins again. */
const REST_MS = 1500;

export class Miniature {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
  constructor(root, ctx) {
    const {store, playhead} = (this.ctx = ctx);
    const [start, end] = [
      {seq: store.seqAt(0), time: 0},
      {seq: store.head, time: store.now},
    ];
    this.show = Object.assign(new TapePlayer(ctx, true, () => {}), {loopPauseMs: REST_MS});
    this.show.open([{...silentLine(start, PACE), start: 0, segments: [[end.time, PACE]]}], end);
    this.show.send({type: 'end'}); // until it is seen, it shows its end
    playhead.addView(stageOf(root.appendChild(h('span', {class: 'stage'})), ctx, ctx.lens.service));
    root.dataset.ready = '';
  }

  /** @param {boolean} moving */
  move(moving) {
    const {playhead} = this.ctx;
    if (playhead.reduced()) playhead.seek({seq: this.telling()});
    else if (moving !== this.show.isGoing) this.show.toggle();
  }

  /** The last quorum that formed, else the last event that matters most. */
  telling() {
    const {store, lens} = this.ctx;
    let best = {seq: store.head, weight: 0};
    for (const event of store.range(1, store.head)) {
      const reasons = event.why.map(([rule, data]) => lens.weight(rule, data));
      const weight = Math.max(0, ...reasons) + (lens.quorum(event) ? 10 : 0);
      if (weight >= best.weight) best = {seq: event.seq, weight};
    }
    return best.seq;
  }
}

/** @param {HTMLElement} root @param {string} service @param {boolean} own whether the service has a lens of its own @param {import('../../types.js').Ctx['i18n']} i18n */
export async function loadMiniature(root, service, own, i18n) {
  const [run, lenses] = await Promise.all([
    fetchJson(`/api/protocols/${encodeURIComponent(service)}/recording`),
    new Lenses().load(own ? service : ''),
  ]);
  const ctx = playable(service, run, lenses, i18n);
  ctx.lens = lenses.of(service);
  await loadStages(ctx, [service]);
  return new Miniature(root, ctx);
}
