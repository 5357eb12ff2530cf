/** A room's single forward button. It gathers the facts for offer.js, shows the offer, and carries out a press. */

import {labelButton} from '../../core/button-label.js';
import {button, hide, set} from '../../core/dom.js';
import {doubleTapIn} from '../../core/double-tap.js';
import {NEXT, offerOf} from './offer.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Facts} from './offer.js' */

/** @type {Record<string, string>} */
export const STORY_ARROWS = {ArrowLeft: 'story.back', ArrowRight: NEXT.action};

/** Makes the left and right arrow keys step through the story's sentences while the focus is inside `el`, even on pages where
 * they otherwise step through events. @param {HTMLElement} el @param {Ctx} ctx */
export function moveByArrows(el, ctx) {
  el.addEventListener('keydown', e => {
    const {player, activity} = ctx.playhead;
    const action = !(e.shiftKey || e.altKey || e.ctrlKey || e.metaKey) && STORY_ARROWS[e.key];
    if (!action || !(player?.beat || activity.isWaiting)) return;
    e.preventDefault();
    e.stopPropagation();
    ctx.actions.run(action);
  });
}

/** Whether the story's last sentence is on screen, and the picture has stopped moving. @param {Ctx} ctx */
const isAtEnd = ({playhead: {player}}) => !player?.beat || (player.isLast && player.hasMoved);

/** After an earlier action's story, *Next* leads to the following one. After a reload, only *Back* may lead to a story.
 * @param {Ctx} ctx @returns {Facts['story']} */
function storyOf(ctx) {
  const {player, roomPlayer} = ctx.playhead;
  const isLatest = player === roomPlayer ? !player?.state.isBack : player?.state.name === 'ended';
  if (player?.beat && isAtEnd(ctx) && isLatest) return 'over';
  return ctx.actions.enabled(NEXT.action) === 'story.why.none' ? 'none' : 'open';
}

export class Forward {
  /** @param {Ctx} ctx @param {(action: string) => unknown} [run] */
  constructor(ctx, run = action => ctx.actions.run(action)) {
    this.ctx = ctx;
    this.run = run;
    this.guard = doubleTapIn(ctx);
    this.offer = offerOf('waiting', {story: 'none'});
    /** The offer on which the pointer went down. @type {Forward['offer']|undefined} */ this.touched = undefined;
    this.root = button('button forward-button', e => this.press((e?.detail && this.touched) || this.offer), [], {
      hidden: true,
      onpointerdown: () => (this.touched = this.offer),
    });
  }

  /** Does what the button said, even if it has changed since. So a *Next* that finds the story over starts nothing new.
   * @param {Forward['offer']} seen */
  press(seen) {
    const {playhead} = this.ctx;
    this.touched = undefined;
    const counts = this.guard.admits(seen.turn);
    playhead.later(() => playhead.changed({transport: true}), this.guard.remainingMs('') + 20);
    if (counts && seen.href) location.assign(seen.href);
    else if (counts) this.run(seen.action);
  }

  /** @param {boolean} hasStory whether a trail is shown @param {boolean} mayResume whether *Go on* belongs to this button
   * @param {Pick<Facts, 'atRest'|'followUp'|'claim'>} [row] what it offers besides, if it stands in the row of controls */
  draw(hasStory, mayResume, row) {
    const {ctx, root} = this;
    const {playhead, hands, actions, i18n} = ctx;
    const resume = mayResume ? hands?.resumeAction : '';
    const otherEnding = hasStory ? hands?.otherEnding : undefined;
    const offer = offerOf(playhead.activity.name, {
      story: hasStory ? storyOf(ctx) : 'none',
      resume,
      otherEnding,
      ...row,
    });
    const {isWaiting} = playhead.activity;
    const may = isWaiting || Boolean(offer.href) || actions.enabled(offer.action);
    const isEnabled = may === true && !this.guard.remainingMs(offer.turn);
    const isInvitation = offer.action.startsWith('invitation.');
    const isSpent = offer.action === NEXT.action && isAtEnd(ctx);
    this.offer = offer;
    hide(root, !row && !hasStory && !resume);
    labelButton(root, offer.words ?? i18n.t(offer.key ?? '', offer.params));
    const title = isInvitation && may !== true ? i18n.t(may) : '';
    set(root, {'data-action': offer.action, 'aria-disabled': !isEnabled, title});
    root.classList.toggle('invitation', isInvitation);
    root.classList.toggle('primary', Boolean(row) || (isEnabled && !isSpent));
    const awaitsPress = hasStory && !isWaiting && !isAtEnd(ctx) && playhead.player?.state.name === 'waiting';
    root.classList.toggle('awaited', awaitsPress && isEnabled);
  }
}
