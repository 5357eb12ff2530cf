/** *Ask me first*: at a story's first beat, a question about its end takes the place of the large buttons. */

import {html, nothing, render} from '../../../vendor/lit-html/lit-html.js';
import {tryStyles} from '../../core/styles.js';
import {predictionFor, wordsOf} from '../../figure/story/prediction.js';
import {unconcluded, uncounted} from '../../figure/unconcluded.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Prediction} from '../../lenses/predictions/cluster.js' */

class AskFirst {
  everyFrame = true;
  /** The question on screen. @type {Prediction|null} */ open = null;
  /** The index of the viewer's answer to it, or -1. */ answer = -1;
  /** Where the focus was when the question came. @type {Element|null} */ opener = null;

  /** @param {HTMLElement} buttons @param {Ctx} ctx */
  constructor(buttons, ctx) {
    this.ctx = ctx;
    this.buttons = buttons;
    this.root = Object.assign(document.createElement('section'), {className: 'ask-first'});
    buttons.append(this.root);
    const {story, lenses, i18n} = ctx;
    if (story) story.predict = origin => (story.asksFirst || story.isPosed ? predictionFor(ctx, origin) : null);
    const usual = lenses.onStage;
    lenses.onStage = lens => {
      if (this.open && this.answer < 0) return unconcluded(usual(lens));
      return this.isQuestionComing ? uncounted(usual(lens)) : usual(lens);
    };
    i18n.subscribe(() => this.render());
  }

  /** A shared link asks its question when its marks are played. */
  get isQuestionComing() {
    const {story, linked, playhead} = this.ctx;
    return Boolean(story?.isPosed && (linked?.comingPose || playhead.arrangement?.length));
  }

  draw() {
    const open = this.ctx.playhead.roomPlayer?.openPrediction ?? null;
    if (open === this.open) return;
    const hadFocus = this.root.contains(document.activeElement);
    if (open && !hadFocus) this.opener = document.activeElement;
    Object.assign(this, {open, answer: -1});
    this.update();
    if (!open && hadFocus) /** @type {HTMLElement|null} */ (this.opener)?.focus({preventScroll: true});
  }

  /** @param {number} index */
  choose(index) {
    this.answer = index;
    this.update();
  }

  update() {
    this.buttons.classList.toggle('is-asking', Boolean(this.open));
    this.render();
    this.root.querySelector('button')?.focus({preventScroll: true});
    this.ctx.playhead.changed({all: true});
  }

  render() {
    render(this.open ? this.template(this.open) : nothing, this.root);
  }

  /** @param {Prediction} prediction */
  template(prediction) {
    const {i18n, actions} = this.ctx;
    const {text, choices, reason} = wordsOf(prediction, i18n);
    const goOn = (/** @type {string} */ key, /** @type {string} */ style) =>
      html`<button type="button" class=${style} @click=${() => actions.run('story.go')}>${i18n.t(key)}</button>`;
    if (this.answer < 0)
      return html`<p data-announce><b>${text}</b></p>
        <div>${choices.map((choice, i) => html`<button type="button" class="button" @click=${() => this.choose(i)}>${choice}</button>`)}${goOn('predict.skip', 'quiet')}</div>`;
    const truth = prediction.choices.indexOf(prediction.truth);
    const verdict = i18n.t(this.answer === truth ? 'predict.right' : 'predict.wrong', {answer: choices[truth]});
    const yours = this.answer === truth ? '' : i18n.t('predict.yours', {answer: choices[this.answer]}) + i18n.gap;
    return html`<p data-announce>${yours}<b>${verdict}</b>${i18n.gap}${reason}</p><div>${goOn('predict.watch', 'button primary')}</div>`;
  }
}

/** @param {HTMLElement} buttons @param {Ctx} ctx */
export async function mountAskFirst(buttons, ctx) {
  await Promise.all([ctx.i18n.more('predictions'), tryStyles('ask-first')]);
  return new AskFirst(buttons, ctx);
}
