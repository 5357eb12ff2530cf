/** What a screen reader is told of an experiment: that time stands or goes on, the question of its marks or its link, and its
 * other ending. */

import {announce} from '../../core/announcer.js';
import {textOf} from '../../figure/narrator/floor.js';

/** @import {Ctx} from '../../types.js' */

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
    const {arrangement, telling, shown} = playhead;
    if (hands?.isRepeating) return;
    if (linked?.title && !this.said.link) this.sayIfNew('link', linked.title);
    const question = shown.view && narrator?.readMarks?.(shown.view);
    const hadMarks = Boolean(this.said.marks);
    if (this.said.pause && !arrangement) announce(i18n.t('story.said.playing'));
    this.sayIfNew('pause', arrangement ? i18n.t('hands.stopped') : '');
    this.sayIfNew('marks', question ? textOf(question) : '');
    if (hadMarks && arrangement?.length === 0 && !telling) announce(i18n.t('hands.cleared'));
    const waits = hands?.mode === 'stepping';
    const rest = waits ? i18n.t(messages ? 'hands.rests.messages' : 'hands.rests') : '';
    this.sayIfNew('rest', rest, 'story');
    const ending = hands?.otherEnding;
    this.sayIfNew('ending', ending ? i18n.t('hands.offers', {words: i18n.t(ending.key, ending.params)}) : '');
  }

  /** @param {string} topic @param {string} words @param {import('../../core/announcer.js').Level} [level] */
  sayIfNew(topic, words, level) {
    if (words && words !== this.said[topic]) announce(words, level);
    this.said[topic] = words;
  }
}
