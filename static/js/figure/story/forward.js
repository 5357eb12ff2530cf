/** A room's single forward button. It suggests an experiment when nothing is playing, reads *Next* during a story and *Go on*
 * while time is stopped, and offers a follow-up at a story's end. */

import {labelButton} from '../../core/button-label.js';
import {button, hide, set} from '../../core/dom.js';

/** @import {Ctx} from '../../types.js' */
/** @typedef {{key: string, params?: Record<string, any>}} Words */
/** What the button says and does. Its label is `words`, or else the translation of `key`. A press calls `run`, or else runs
 * `action`.
 * @typedef {Partial<Words> & {action: string, isMain: boolean, words?: string, run?: (clicks: number) => unknown}} Offer */
/** What the button offers when it is in the row of controls: `atRest` when there is no story, and `followUp` after a story.
 * @typedef {{atRest?: Offer, followUp?: Offer}} RowOffers */

/** Presses are ignored for this long after the button's action changes, because they were meant for the previous action. */
export const SETTLING_MS = 500;
/** After a press on *Next*, presses are ignored for this long if the button now starts something new. Otherwise quick clicking
 * through a story would replace its result before it is read. */
const QUICK_PRESS_MS = 900;
const NEXT = 'story.go';

/**
 * @typedef {object} Facts
 * @property {string} resume the action that lets time go on, or '' unless somebody has stopped it
 * @property {boolean} hasStory whether a story's trail is shown
 * @property {boolean} isAtEnd whether its last sentence is on screen, and the picture has stopped moving
 * @property {boolean} [isOver] whether *Next* leads nowhere from there. After an earlier action's story, it leads to the next one
 * @property {boolean} [hasNoNext] whether no sentence is left or being prepared. After a reload, only *Back* leads to a story
 * @property {Words} [otherEnding] while the picture rests on an experiment's answer, which in an older room a retry may follow
 * @property {RowOffers} [row] if the button stands in the row of controls
 */

/** What the button offers. @param {Facts} facts @returns {Offer|undefined} */
export function forwardOf({resume, hasStory, isAtEnd, isOver, hasNoNext, otherEnding, row}) {
  const next = {action: NEXT, key: 'story.next', isMain: !isAtEnd || Boolean(row)};
  if (resume) return {action: resume, key: 'time.go', isMain: true};
  if (!hasStory) return row && (row.atRest ?? next);
  if (otherEnding) return {...otherEnding, action: 'hands.other-ending', isMain: true};
  if (row && isOver) return row.followUp ?? {action: 'story.again', key: 'story.again', isMain: true};
  return (hasNoNext && row?.atRest) || next;
}

/** Makes the left and right arrow keys step through the story's sentences while the focus is inside `el`, even on pages where
 * they otherwise step through events. @param {HTMLElement} el @param {Ctx} ctx */
export function moveByArrows(el, ctx) {
  el.addEventListener('keydown', e => {
    const action = {ArrowLeft: 'story.back', ArrowRight: NEXT}[e.key];
    if (!action || e.shiftKey || e.altKey || e.ctrlKey || e.metaKey || !ctx.playhead.player?.beat) return;
    e.preventDefault();
    e.stopPropagation();
    ctx.actions.run(action);
  });
}

export class Forward {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** @type {Offer|undefined} */ this.offer = undefined;
    /** Wall times: the button ignores all presses until `settlesAt`, and presses that would start something new until
     * `quickUntil`. */
    this.settlesAt = this.quickUntil = 0;
    this.root = button('button forward-button', e => this.press(e?.detail), [], {hidden: true});
  }

  get action() {
    return this.offer?.action ?? '';
  }

  get isSettling() {
    return this.ctx.playhead.wall() < this.settlesAt;
  }

  get isTooSoon() {
    const movesOn = this.action === NEXT || this.action === this.ctx.hands?.resumeAction;
    return !movesOn && this.ctx.playhead.wall() < this.quickUntil;
  }

  /** @param {number} ms @returns {number} the wall time at which the button is drawn again */
  drawIn(ms) {
    const {playhead} = this.ctx;
    playhead.later(() => playhead.changed({transport: true}), ms + 20);
    return playhead.wall() + ms;
  }

  press(clicks = 1) {
    const {offer, action, isTooSoon, isSettling} = this;
    if (action === NEXT || isTooSoon) this.quickUntil = this.drawIn(QUICK_PRESS_MS);
    if (isTooSoon || isSettling) return;
    if (offer?.run) offer.run(clicks);
    else this.ctx.actions.run(action);
  }

  /** @param {boolean} hasStory whether a trail is shown @param {boolean} mayResume whether *Go on* belongs to this button
   * @param {RowOffers} [row] */
  draw(hasStory, mayResume, row) {
    const {playhead, hands, actions, i18n, turns} = this.ctx;
    const {player, roomPlayer} = playhead;
    const isAtEnd = !player?.beat || (player.isLast && player.hasMoved && !turns?.next);
    const isComing = playhead.activity.isWaiting;
    const isLatest = player === roomPlayer ? !player?.state.isBack : player?.state.name === 'ended';
    const isOver = Boolean(player?.beat) && isAtEnd && isLatest && !isComing;
    const resume = (mayResume && hands?.resumeAction) || '';
    const otherEnding = turns?.next ? undefined : hands?.otherEnding;
    const hasNoNext = !isComing && actions.enabled(NEXT) === 'story.why.none';
    const offer = forwardOf({resume, hasStory, isAtEnd, isOver, hasNoNext, otherEnding, row});
    hide(this.root, !offer);
    if (this.offer && offer && offer.action !== this.action) this.settlesAt = this.drawIn(SETTLING_MS);
    this.offer = offer;
    if (!offer) return;
    const may = actions.enabled(offer.action);
    const isEnabled = may === true && !this.isTooSoon;
    labelButton(this.root, offer.words ?? i18n.t(offer.key ?? '', offer.params));
    const title = offer.run && may !== true ? i18n.t(may) : '';
    set(this.root, {'data-action': offer.action, 'aria-disabled': !isEnabled, title});
    const {classList} = this.root;
    classList.toggle('invitation', Boolean(offer.run));
    classList.toggle('settling', this.isSettling);
    classList.toggle('primary', offer.isMain && (isEnabled || Boolean(row)));
    classList.toggle('awaited', hasStory && !isAtEnd && player.state.name === 'waiting' && isEnabled);
  }
}
