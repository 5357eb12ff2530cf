/** A path closes a topic with a run that stops for a question, and then shows the answer. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {attempt} from '../../pages/page.js';
import {linkAfterTopic} from '../lesson/path.js';
import {noteGuess} from '../progress/guesses.js';
import {linkAfterQuestion, placeIn} from '../review/sequence.js';

/** @import {Words} from '../lesson/path.js' */
/** @import {ExcerptPlayer} from './excerpt-player.js' */
/** See app/learn/topics/source.py.
 * @typedef {{topic: string, rule: string, at_ms: number, question: Words, choices: Words[], answer: number}} Asked */

export class Prediction {
  /** @type {number|null} */ guess = null;
  isRevealed = false;

  /** @param {HTMLElement} root @param {Asked} asked @param {ExcerptPlayer} player */
  constructor(root, asked, player) {
    this.root = root;
    this.asked = asked;
    this.player = player;
    this.onward = {href: linkAfterTopic(), key: 'topics.predict.on'};
    /** @type {import('../progress/guesses.js').Prediction} */
    this.id = {kind: 'topic', name: asked.topic, id: 'predict'};
  }

  /** In a review, the link leads on through that, and not along the path. */
  async followReview() {
    const place = placeIn(location.search);
    if (place) [this.onward] = await Promise.all([linkAfterQuestion(this.id, place), this.player.i18n.more('review')]);
  }

  /** The run ends here until the learner has guessed, so that no control can show the answer. */
  get untilUs() {
    return this.guess === null ? 1000 * this.asked.at_ms : Infinity;
  }

  /** The question, while the run waits for a guess. */
  get words() {
    const {show, i18n} = this.player;
    return this.guess === null && show?.isOver ? this.asked.question[i18n.lang()] : '';
  }

  /** @param {number} index */
  choose(index) {
    if (this.guess !== null) return;
    const {untilUs, player} = this;
    this.guess = index;
    noteGuess(this.id, index === this.asked.answer);
    attempt(() => player.playOnFrom(untilUs), player.i18n);
  }

  draw() {
    const {asked, guess, onward, player} = this;
    const {t} = player.i18n;
    this.isRevealed ||= player.showsEnd;
    const choices = this.words || guess !== null ? asked.choices.map((_, i) => this.choice(i)) : nothing;
    const verdict = this.isRevealed ? t(guess === asked.answer ? 'topics.predict.right' : 'topics.predict.wrong') : '';
    render(
      html`<div role="group" aria-label=${t('topics.predict')}>${choices}</div>
        <p data-announce>${choices === nothing ? t('topics.predict.watch') : verdict}</p>
        <a class="button ${this.isRevealed ? 'primary' : ''}" href=${onward.href}>${t(this.isRevealed ? onward.key : 'topics.predict.skip')}</a>`,
      this.root,
    );
  }

  /** @param {number} index */
  choice(index) {
    const {asked, guess, isRevealed} = this;
    const mark = index === asked.answer ? '✓ ' : index === guess ? '✕ ' : '';
    return html`<button type="button" class="button" aria-pressed=${index === guess} @click=${() => this.choose(index)}>${isRevealed ? mark : ''}${asked.choices[index][this.player.i18n.lang()]}</button>`;
  }
}
