/** The trail under a room's caption, with the name of the present phase, and the forward button beside it. Its controls are the room's actions. */

import {h, hide, text} from '../../core/dom.js';
import {BEAT_KEYS} from '../../core/keys.js';
import {Forward} from './forward.js';
import {ACTIONS, Trail} from './trail.js';

export class RoomTrail {
  /** @param {HTMLElement} root @param {import('../../types.js').Ctx} ctx */
  constructor(root, ctx) {
    this.ctx = ctx;
    this.trail = new Trail(ctx.i18n, ['back', 'marks', 'skip', 'pace'], it => ctx.actions.run(ACTIONS[it]));
    this.phase = h('span', {class: 'trail-phase', 'aria-hidden': 'true'});
    this.root = this.trail.root;
    this.root.append(this.phase);
    this.forward = new Forward(ctx);
    for (const el of [this.root, this.forward.root])
      el.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => this.key(e));
    hide(this.root, true);
    root.append(this.root, this.forward.root);
  }

  /** On the trail, the arrow keys move by sentences also where they otherwise move by events. @param {KeyboardEvent} e */
  key(e) {
    if (!['ArrowLeft', 'ArrowRight'].includes(e.key) || e.shiftKey || e.altKey || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    e.stopPropagation();
    this.ctx.actions.run(ACTIONS[BEAT_KEYS[e.key]]);
  }

  /** @returns {boolean} whether there is a story */
  draw() {
    const {i18n, actions, showing, story, lens, playhead, hands} = this.ctx;
    if (hands?.isRepeating) return !this.root.hidden; // the button that was pressed keeps its place, and the focus
    const {player, roomPlayer} = playhead;
    const isHere = player?.isOnThisTab || Boolean(hands?.actionBehind); // after Undo, Back leads to the action before
    const isShown = isHere && lens.service === (showing.told ?? showing.names)[0];
    const isComing = roomPlayer?.isPreparing || playhead.telling || roomPlayer?.holder !== 'nobody';
    // Between two stories it stays, and so does the keyboard's focus.
    if (player?.beat || !playhead.following || !isComing) hide(this.root, !isShown);
    this.forward.draw(!this.root.hidden, lens.service === (showing.told ?? showing.names)[0]);
    if (!player || !isShown) return Boolean(isHere);
    const phase = player.narrationOf(lens.service)?.phase;
    text(this.phase, phase && !showing.pair ? i18n.t(phase) : '');
    this.trail.draw(player, story?.speed ?? 'read', it => actions.enabled(ACTIONS[it]) === true);
    return true;
  }
}
