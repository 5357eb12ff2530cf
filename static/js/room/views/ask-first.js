/** *Ask me first*, and a shared link's question. At a story's first beat, a question about its end takes the place of the large
 * buttons. The guess then stands above the picture, and its verdict once the story has shown the answer. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {tryStyles} from '../../core/styles.js';
import {answerIn} from '../../figure/story/motion.js';
import {predictionFor, wordsOf} from '../../figure/story/prediction.js';
import {unconcluded, uncounted} from '../../figure/unconcluded.js';
import {topRow} from './top-row.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Prediction} from '../../lenses/shared/predictions/cluster.js' */
/** The viewer's `choice`, as an index, about a `story`. It is `judged` once that story has come to its answer, and `isExplained`
 * if the story itself says why.
 * @typedef {{prediction: Prediction, choice: number, story: unknown, isJudged: boolean, isExplained: boolean}} Guess */

class AskFirst {
  everyFrame = true;
  /** The question on screen. @type {Prediction|null} */ open = null;
  /** @type {Guess|null} */ guess = null;

  /** @param {HTMLElement} buttons @param {Ctx} ctx */
  constructor(buttons, ctx) {
    this.ctx = ctx;
    this.buttons = buttons;
    this.root = Object.assign(document.createElement('section'), {className: 'ask-first'});
    buttons.append(this.root);
    this.row = topRow().appendChild(Object.assign(document.createElement('div'), {className: 'guess', hidden: true}));
    const {story, lenses, i18n} = ctx;
    if (story) story.predict = origin => (story.asksFirst || story.isPosed ? predictionFor(ctx, origin) : null);
    const usual = lenses.onStage;
    lenses.onStage = lens => {
      if (this.open) return unconcluded(usual(lens));
      return story?.isPosed && ctx.linked?.isQuestionComing ? uncounted(usual(lens)) : usual(lens);
    };
    i18n.subscribe(() => this.render());
  }

  /** What tells the story on stage from others. A room's story is cut again after a lost connection, so its beats cannot. */
  get story() {
    const {player, roomPlayer} = this.ctx.playhead;
    return player && player === roomPlayer ? `${roomPlayer.place} ${player.origin?.after}` : player;
  }

  draw() {
    const {playhead, linked} = this.ctx;
    const asked = linked?.openPrediction ?? playhead.roomPlayer?.openPrediction ?? null;
    const open = playhead.arrangement ? null : asked; // marks would make it another experiment
    if (open !== this.open) this.show(open, open ? null : this.guess);
    if (this.guess && !open) this.followStory(this.guess);
  }

  /** A verdict outlasts its story, until the viewer does something else. @param {Guess} guess */
  followStory(guess) {
    const {player, pending, arrangement} = this.ctx.playhead;
    const isSame = guess.story === this.story;
    if (pending.length || (guess.isJudged && (arrangement || (!isSame && player?.beat)))) return this.show(null, null);
    if (guess.isJudged || !isSame || !player?.beat) return;
    const {beats} = player.state;
    const hasAnswer = Boolean(answerIn(beats.slice(0, player.index + 1)));
    if ((hasAnswer || player.isLast) && player.hasMoved)
      this.show(null, {...guess, isJudged: true, isExplained: hasAnswer});
  }

  /** @param {Prediction} prediction @param {number} choice */
  choose(prediction, choice) {
    this.guess = {prediction, choice, story: this.story, isJudged: false, isExplained: false};
    this.ctx.actions.run('story.go');
  }

  /** Only a question takes the focus, and it hands it to the forward button. @param {Prediction|null} open @param {Guess|null} guess */
  show(open, guess) {
    const hadFocus = [this.root, this.row].some(el => el.contains(document.activeElement));
    Object.assign(this, {open, guess});
    this.buttons.classList.toggle('is-asking', Boolean(open));
    this.row.classList.toggle('has-verdict', Boolean(guess?.isJudged));
    this.row.hidden = !guess;
    this.render();
    const focused = open
      ? this.root.querySelector('button')
      : hadFocus && document.querySelector('.forward-button:not([hidden])');
    if (focused instanceof HTMLElement) focused.focus({preventScroll: true});
    this.ctx.playhead.changed({all: true});
  }

  render() {
    const {open, guess} = this;
    render(open ? this.question(open) : nothing, this.root);
    render(guess ? (guess.isJudged ? this.verdict(guess) : html`<p>${this.youSaid(guess)}</p>`) : nothing, this.row);
  }

  /** @param {Prediction} prediction */
  question(prediction) {
    const {i18n, actions} = this.ctx;
    const {text, choices} = wordsOf(prediction, i18n);
    return html`<p id="asked-first" data-announce><b>${text}</b></p>
      <div role="group" aria-labelledby="asked-first">${choices.map((choice, i) => html`<button type="button" class="button" @click=${() => this.choose(prediction, i)}>${choice}</button>`)}<button type="button" class="quiet" @click=${() => actions.run('story.go')}>${i18n.t('predict.skip')}</button></div>`;
  }

  /** @param {Guess} guess */
  youSaid({prediction, choice}) {
    const {i18n} = this.ctx;
    return i18n.t('predict.yours', {answer: wordsOf(prediction, i18n).choices[choice]});
  }

  /** @param {Guess} guess */
  verdict(guess) {
    const {prediction, choice, isExplained} = guess;
    const {i18n} = this.ctx;
    const {t, gap} = i18n;
    const {choices, reason} = wordsOf(prediction, i18n);
    const truth = prediction.choices.indexOf(prediction.truth);
    const verdict = t(choice === truth ? 'predict.right' : 'predict.wrong', {answer: choices[truth]});
    return html`<p data-announce>${this.youSaid(guess)}${gap}<b>${verdict}</b>${isExplained ? '' : gap + reason}</p>
      <button type="button" class="quiet" aria-label=${t('predict.close')} @click=${() => this.show(null, null)}>✕</button>`;
  }
}

/** @param {HTMLElement} buttons @param {Ctx} ctx */
export async function mountAskFirst(buttons, ctx) {
  await Promise.all([ctx.i18n.more('predictions'), tryStyles('ask-first'), tryStyles('what-if')]);
  return new AskFirst(buttons, ctx);
}
