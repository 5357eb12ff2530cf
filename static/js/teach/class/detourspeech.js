/** A detour's start and end redraw most of a student's page, and a screen reader drops what is announced during a redraw.
 * So the page is silent until it has settled, and then says where the class is and the sentence that stands there. */

import {announce, holdAnnouncements, spokenText} from '../../core/announcer.js';
import {asSentence} from './speech.js';
import {shownSentence} from './turns.js';

/** @import {Desk} from './desk.js' */

/** The page has settled when its new sentence has stood this long. Without one, it waits no longer than the second time. */
const [SETTLED_MS, LONGEST_MS] = [900, 3000];
const LOOK_EVERY_MS = 100;

/** @param {Desk} desk */
export const detourInWords = ({agenda, ctx, model}) => {
  if (model.everybody.isLive) return ctx.i18n.t('class.aside.live');
  return ctx.i18n.t(agenda.teaches ? 'class.aside.lesson' : 'class.aside.plan');
};

/** @param {Desk} desk */
const returnInWords = ({agenda, ctx}) =>
  ctx.i18n.t(agenda.teaches ? 'class.aside.back.lesson' : 'class.aside.back.plan');

function sentenceNow() {
  const sentence = shownSentence();
  return sentence ? spokenText(sentence) : '';
}

export class DetourSpeech {
  isInDetour = false;
  /** Runs while the page settles. */
  timer = 0;

  /** @param {Desk} desk @returns {boolean} whether the class has just returned */
  tell(desk) {
    const {ended, isLive} = desk.model.everybody;
    const detour = isLive || Boolean(desk.model.everybody.detour);
    if (detour === this.isInDetour) return false;
    this.isInDetour = detour;
    if (ended) return false;
    if (this.timer) this.release();
    holdAnnouncements(true);
    announce(asSentence(detour ? detourInWords(desk) : returnInWords(desk)));
    this.awaitSentence(desk);
    return !detour;
  }

  /** A detour's sentences are announced as its story's. The plan's is no news to anything else. @param {Desk} desk */
  awaitSentence(desk) {
    const start = performance.now();
    let [sentence, since] = ['', start];
    this.timer = window.setInterval(() => {
      const [shown, now] = [sentenceNow(), performance.now()];
      if (shown !== sentence) [sentence, since] = [shown, now];
      const isThere = sentence || desk.layout['no-cluster'];
      if (now < Math.min(isThere ? since + SETTLED_MS : Infinity, start + LONGEST_MS)) return;
      if (!this.isInDetour && !desk.showsOwnCluster) announce(sentence, 'story');
      this.release();
    }, LOOK_EVERY_MS);
  }

  release() {
    clearInterval(this.timer);
    this.timer = 0;
    holdAnnouncements(false);
  }
}
