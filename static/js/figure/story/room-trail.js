/** A story's progress bar (its trail), for rooms that have no row of controls, such as a class's projector or a challenge with
 * its own buttons. It is shown under the caption, with the name of the current phase and the forward button. */

import {h, hide, text} from '../../core/dom.js';
import {Forward, moveByArrows} from './forward.js';
import {ACTIONS, Trail} from './trail.js';

/** @import {Ctx} from '../../types.js' */

/** Whether this tab has a story to step through. After Undo it has one too, because Back then leads to the previous action.
 * @param {Ctx} ctx */
const hasStory = ({playhead, hands}) => Boolean(playhead.player?.isOnThisTab || hands?.actionBehind);

/** Whether the story's progress bar is shown. While the next story is being prepared, the answer stays as it was, so that the
 * keyboard focus is not lost. @param {Ctx} ctx @param {boolean} wasShown */
export function showsTrail(ctx, wasShown) {
  const {player, activity, following} = ctx.playhead;
  const isComing = activity.isWaiting || ctx.store.transport.story?.holds;
  return !player?.beat && following && isComing ? wasShown : hasStory(ctx);
}

export class RoomTrail {
  /** @param {HTMLElement} foot @param {Ctx} ctx */
  constructor(foot, ctx) {
    this.ctx = ctx;
    this.foot = foot;
    this.trail = new Trail(ctx.i18n, ['back', 'marks', 'skip', 'pace'], it => ctx.actions.run(ACTIONS[it]));
    this.phase = h('span', {class: 'trail-phase', 'aria-hidden': 'true'});
    this.root = this.trail.root;
    this.root.append(this.phase);
    this.forward = new Forward(ctx);
    for (const el of [this.root, this.forward.root]) moveByArrows(el, ctx);
    hide(this.root, true);
  }

  /** @returns {boolean} whether there is a story */
  draw() {
    const {ctx, root, forward} = this;
    const {i18n, actions, showing, story, lens, playhead} = ctx;
    if (document.getElementById('controls')) {
      for (const el of [root, forward.root]) el.remove();
      return hasStory(ctx);
    }
    if (!root.parentNode) this.foot.append(root, forward.root);
    const {player} = playhead;
    const isFirstSide = lens.service === (showing.told ?? showing.names)[0];
    hide(root, !isFirstSide || !showsTrail(ctx, !root.hidden));
    forward.draw(!root.hidden, isFirstSide);
    if (!player || !isFirstSide || !hasStory(ctx)) return hasStory(ctx);
    const phase = player.narrationOf(lens.service)?.phase;
    text(this.phase, phase && !showing.pair ? i18n.t(phase) : '');
    this.trail.draw(player, story?.speed ?? 'read', it => actions.enabled(ACTIONS[it]) === true);
    return true;
  }
}
