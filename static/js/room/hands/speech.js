/** What a screen reader is told of an experiment: that time stands or goes on, the question of its marks or its link, and its
 * other ending. */

import {announce, announceHint, holdAnnouncements} from '../../core/announcer.js';
import {textOf} from '../../figure/narrator/speech.js';

/** @import {Ctx} from '../../types.js' */

/** The picture of another ending has been drawn by then. Orca drops announcements while over 50 changes wait. */
const REDRAWN_MS = 1200;

export class ExperimentSpeech {
  /** @param {Ctx} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    /** By topic, the words that were true at the last drawing. @type {Record<string, string>} */
    this.said = {};
  }

  /** @param {number} messages how many have a button */
  draw(messages) {
    const {playhead, linked, narrator, hands, i18n} = this.ctx;
    const {arrangement, activity, shown} = playhead;
    this.introduceRepeat(hands?.repeatedQuestion ?? '');
    if (activity.isWaiting) return;
    if (linked?.title && !this.said.link) this.sayIfNew('link', linked.title);
    const question = shown.view && narrator?.readMarks?.(shown.view);
    const hadMarks = Boolean(this.said.marks);
    if (this.said.pause && !arrangement) announce(i18n.t('story.said.playing'));
    this.sayIfNew('pause', arrangement ? i18n.t('hands.stopped') : '');
    this.sayIfNew('marks', question ? textOf(question) : '');
    if (hadMarks && arrangement?.length === 0) announce(i18n.t('hands.cleared'));
    const isAsking = linked?.openPrediction ?? playhead.roomPlayer?.openPrediction;
    const waits = hands?.mode === 'stepping' && !isAsking;
    const rest = waits ? i18n.t(messages ? 'hands.rests.messages' : 'hands.rests') : '';
    this.sayIfNew('rest', rest, words => announceHint(words, 'story'));
    const ending = hands?.otherEnding;
    const offer = ending ? i18n.t('hands.offers', {words: i18n.t(ending.key, ending.params)}) : '';
    this.sayIfNew('ending', offer, announceHint);
  }

  /** @param {string} question of the other ending that is being set up, or '' */
  introduceRepeat(question) {
    if (question) holdAnnouncements(true);
    else if (this.said.repeat) setTimeout(() => holdAnnouncements(false), REDRAWN_MS);
    this.sayIfNew('repeat', question);
  }

  /** @param {string} topic @param {string} words @param {(words: string) => void} [say] */
  sayIfNew(topic, words, say = announce) {
    if (words && words !== this.said[topic]) say(words);
    this.said[topic] = words;
  }
}
