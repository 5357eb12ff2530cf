/** The one forward button of a room: *Next* in a story, *Go on* while time stands, and at a story's end its other ending. */

import {button, hide, set, text} from '../../core/dom.js';

/** @import {Ctx} from '../../types.js' */
/** @typedef {{key: string, params?: Record<string, any>}} Words */
/** @typedef {Words & {action: string, isMain: boolean}} Offer */

/** The other ending replaces the result on screen, so a run of quick presses on *Next* must not reach it. */
const QUICK_PRESS_MS = 900;
const OTHER_ENDING = 'hands.other-ending';

/**
 * @typedef {object} Facts
 * @property {string} resume the action that lets time go on, or '' unless somebody has stopped it
 * @property {boolean} hasStory whether a story's trail is shown
 * @property {boolean} isAtEnd whether its last sentence is on screen, and the picture has stopped moving
 * @property {Words} [otherEnding] while the picture rests on an experiment's answer, which in an older room a retry may follow
 */

/** What the button offers. It never repairs or shares anything. @param {Facts} facts @returns {Offer|undefined} */
export function forwardOf({resume, hasStory, isAtEnd, otherEnding}) {
  if (resume) return {action: resume, key: 'time.go', isMain: true};
  if (!hasStory) return undefined;
  if (otherEnding) return {...otherEnding, action: OTHER_ENDING, isMain: true};
  return {action: 'story.go', key: 'story.next', isMain: !isAtEnd};
}

export class Forward {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.action = '';
    /** The wall time until which a press still belongs to a run of presses on *Next*. */
    this.quickUntil = 0;
    this.root = button('button forward-button', () => this.press(), [], {hidden: true});
  }

  get isTooSoon() {
    return this.action === OTHER_ENDING && this.ctx.playhead.wall() < this.quickUntil;
  }

  press() {
    const {playhead, actions} = this.ctx;
    const {action, isTooSoon} = this;
    if (action === 'story.go' || isTooSoon) {
      this.quickUntil = playhead.wall() + QUICK_PRESS_MS;
      playhead.later(() => playhead.changed({transport: true}), QUICK_PRESS_MS + 20);
    }
    if (!isTooSoon) actions.run(action);
  }

  /** @param {boolean} hasStory whether this caption shows a trail @param {boolean} mayResume whether *Go on* belongs to it */
  draw(hasStory, mayResume) {
    const {playhead, hands, actions, i18n} = this.ctx;
    const {player} = playhead;
    const isAtEnd = !player?.beat || (player.isLast && player.hasMoved);
    const resume = (mayResume && hands?.resumeAction) || '';
    const offer = forwardOf({resume, hasStory, isAtEnd, otherEnding: hands?.otherEnding});
    hide(this.root, !offer);
    if (!offer) return;
    this.action = offer.action;
    const isEnabled = actions.enabled(offer.action) === true && !this.isTooSoon;
    text(this.root, i18n.t(offer.key, offer.params));
    set(this.root, {'data-action': offer.action, 'aria-disabled': !isEnabled});
    this.root.classList.toggle('primary', offer.isMain && isEnabled);
    this.root.classList.toggle('awaited', !isAtEnd && player.state.name === 'waiting' && isEnabled);
  }
}
