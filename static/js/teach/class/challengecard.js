/** A student's card for the challenge at which the class stands: its task, its buttons, and what has come of the attempt. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {inLines} from '../../figure/stage/words.js';
import {announce} from '../../core/announcer.js';
import {pageScrolls} from '../../core/keys.js';
import {plainText} from '../../core/reading.js';
import {bringStoryIntoView} from '../../figure/story/in-view.js';
import {shopAddress} from '../../learn/lesson/address.js';
import {openShell} from '../../learn/lesson/narrowed.js';
import {command} from '../../room/actions/common.js';
import {taskOf, wordElements} from './words.js';

/** @import {Step} from './wire.js' */

export class ChallengeCard {
  /** What the card said of the attempt when it was last drawn. */
  outcome = '';

  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  /** In the shop, or in a branch of one's own with the focus on the first thing that can be pressed. */
  async begin() {
    const {desk} = this;
    const {start, step} = desk.trial;
    if (!step?.challenge) return;
    const {isInShop, lesson} = step.challenge;
    await Promise.all([isInShop || desk.follower?.explore(start), desk.say('try', {step: step.id})]);
    if (isInShop) location.assign(shopAddress(lesson, step.id, desk.id));
    else requestAnimationFrame(() => this.focusFirstMove()); // the stage may be hidden until the page is drawn
  }

  focusFirstMove() {
    const {desk} = this;
    const click = desk.trial.step?.challenge?.click ?? [];
    const first = click.length ? `#stage [data-node="${click[0]}"]` : '.k-moves button';
    /** @type {HTMLElement|null} */ (document.querySelector(first))?.focus();
    if (click.length) announce(desk.ctx.i18n.t('class.challenge.keys'));
  }

  /** A new verdict comes into view, wherever the student has scrolled. */
  showOutcome() {
    const line = this.desk.root.querySelector('.k-challenge [data-announce]');
    const outcome = line?.textContent ?? '';
    if (outcome !== this.outcome) line?.scrollIntoView({block: pageScrolls() ? 'start' : 'nearest'});
    this.outcome = outcome;
  }

  template() {
    const {ctx, follower, model, trial} = this.desk;
    const {step} = trial;
    if (!step || model.question) return nothing;
    const {t} = ctx.i18n;
    const trying = !trial.isSolved && follower?.exploring;
    // What has come of it stands first: a phone shows little more while somebody tries.
    return html`<section class="card k-card k-challenge" aria-labelledby="k-challenge"><h2 id="k-challenge">${t('class.challenge')}</h2>
      ${trial.isSolved ? html`<p class="k-verdict right" data-announce>${t('class.challenge.solved')}</p>` : nothing}
      ${trying ? this.trouble() : nothing}
      <p>${wordElements(taskOf(step, ctx.i18n), ctx)}</p>
      ${trying ? html`${this.moves(step)}<p class="k-note">${t('class.challenge.trying')}</p>` : nothing}</section>`;
  }

  /** The challenge's own buttons. @param {Step} step */
  moves({challenge}) {
    const {ctx, trial} = this.desk;
    const give = async (/** @type {{id: string, do: string[], isConditional?: boolean}} */ move) => {
      const isOffered = !move.isConditional || (await trial.offers(move.id));
      if (!isOffered) return ctx.actions.notice(ctx.i18n.t('class.challenge.not-now'));
      for (const text of move.do) await command(ctx, text);
      return bringStoryIntoView();
    };
    const refused = (/** @type {any} */ error) => ctx.actions.notice(ctx.actions.explain(error));
    const buttons = (challenge?.moves ?? []).map(
      move =>
        html`<button type="button" class="button small" data-move=${move.id} @click=${() => give(move).catch(refused)}><span class="whole-words">${inLines([plainText(move.words[/** @type {'en'|'zh'} */ (ctx.i18n.lang())])], words => words)}</span></button> `,
    );
    const shells = (challenge?.shell ?? []).map(
      name =>
        html`<button type="button" class="button small" data-shell=${name} @click=${() => openShell(ctx, name).catch(refused)}>${name} · ${ctx.i18n.t('actions.shell')}</button> `,
    );
    const passTime = () => ctx.playhead.play().then(bringStoryIntoView, refused);
    const wait = html`<button type="button" class="button small" @click=${passTime}>${ctx.i18n.t('class.challenge.wait')}</button>`;
    const all = [...buttons, ...shells, ...(challenge?.paused ? [wait] : [])];
    return all.length ? html`<p class="k-moves">${all}</p>` : nothing;
  }

  /** Why what was tried comes to nothing, and the way back to where it still can. */
  trouble() {
    const {ctx, trial} = this.desk;
    const {t} = ctx.i18n;
    const why = trial.problem || (trial.way ? t('class.challenge.lost') : '');
    if (!why) return nothing;
    return html`<p class="k-note" data-announce>${why}</p>${trial.way ? html`<button type="button" class="button" @click=${() => trial.returnToSolvable().then(() => this.focusFirstMove())}>${t('class.challenge.back')}</button>` : nothing}`;
  }
}
