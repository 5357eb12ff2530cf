/** In a window so short that the page scrolls, as at 400 %, a student's cards are far from where the class's run plays. */

import {pageScrolls} from '../../core/keys.js';

/** @import {Desk} from './desk.js' */

const shownSentence = () =>
  [...document.querySelectorAll('.stage-area .caption-words')].findLast(el =>
    el.checkVisibility({visibilityProperty: true}),
  );

export class RunInView {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** What plays when the page opens has not just begun. */
    this.wasPlaying = true;
    /** Where it last began to play. */
    this.began = {step: '', time: 0};
  }

  /** @param {import('../../types.js').Shown} shown */
  draw({playing, time}) {
    const {follower, model} = this.desk;
    const starts = playing && !this.wasPlaying;
    this.wasPlaying = playing;
    if (!starts || follower?.exploring || model.drives || model.you?.node || model.question?.phase === 'open') return;
    const step = model.place?.step ?? '';
    const isNextBeat = step !== '' && step === this.began.step && time > this.began.time;
    this.began = {step, time};
    requestAnimationFrame(() => this.show(isNextBeat));
  }

  /** The window ends with the sentence, so that its picture is above it. Who types or works in the panel stays.
   * @param {boolean} isNextBeat then so does who has scrolled away */
  show(isNextBeat) {
    if (!pageScrolls() || document.activeElement?.closest('input, textarea, .panel')) return;
    const sentence = shownSentence();
    const {top = 0, bottom = 0} = sentence?.getBoundingClientRect() ?? {};
    if (!isNextBeat || (top > 0 && top < innerHeight && bottom > innerHeight)) sentence?.scrollIntoView({block: 'end'});
  }
}
