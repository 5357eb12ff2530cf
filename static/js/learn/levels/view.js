/** A level's page: the question, then the task, both above the figure; at the end, why the verdict is right. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {foldedChange} from './code.js';
import {movesView} from './moves.js';
import {hintText, scoreText} from './telling.js';
import {caption, interference, lossText, searchedText, violations} from './words.js';

/** @typedef {import('./game.js').Game} Game */

const VERDICTS = ['unsafe', 'stalls', 'harmless'];

/** What changes its size stands under the figure, so that nothing moves under the finger. @param {Game} game */
export function pageView(game) {
  const {ctx, level, attempt, isAsked} = game;
  return html`${foldedChange(level.diff, ctx.i18n)}
    <div class="lv-play">${isAsked ? question(game) : task(game)}${table(game)}${movesView(game)}
      ${attempt.position.outcome === 'won' ? result(game) : isAsked ? nothing : help(game)}</div>
    ${game.comparison?.view() ?? nothing}`;
}

/** @param {Game} game */
function question(game) {
  const {t} = game.ctx.i18n;
  const choice = (/** @type {string} */ verdict) =>
    html`<button type="button" class="button large" data-verdict=${verdict} @click=${() => game.decide(verdict)}>
      ${t(`levels.verdict.${verdict}`)} <small>${t(`levels.verdict.${verdict}.text`)}</small></button>`;
  return html`<section class="lv-question"><h2>${t('levels.question')}</h2>${VERDICTS.map(choice)}</section>`;
}

/** @param {Game} game */
function task({level, ctx, verdict}) {
  const {t, gap} = ctx.i18n;
  const judged = verdict && (verdict === level.verdict ? 'right' : 'wrong');
  return html`<section class="lv-task">
    <h2 class="lv-judged ${judged}" id="task" tabindex="-1">${judged && t(`levels.${judged}`, {yours: t(`levels.verdict.${verdict}`)}) + gap}${t(`levels.is.${level.verdict}`)}</h2>
    <p class="lv-goal">${level.task[ctx.i18n.lang()]}</p>
  </section>`;
}

/** @param {Game} game */
function help({ctx, level}) {
  const {t} = ctx.i18n;
  return html`${level.verdict === 'stalls' ? html`<p class="lv-progress">${t(`levels.progress.${level.progress ?? 'own'}`)}</p>` : nothing}
    ${level.instant.length ? html`<p class="lv-instant">${t('levels.how.instant', {types: level.instant})}</p>` : nothing}
    <details class="lv-help"><summary>${t('levels.how')}</summary>
      <p>${t('levels.how.text')}</p><p class="lv-keys">${t('levels.how.keys')}</p></details>`;
}

/** The controls, the figure, and the caption, which stays in view. @param {Game} game */
function table(game) {
  const {attempt, ctx, film, isAsked, suggested} = game;
  const state = film.playing ? '' : attempt.isLost ? 'lost' : attempt.position.outcome;
  return html`<section class="lv-table ${isAsked ? 'asked' : state}" aria-busy=${game.busy} aria-label=${ctx.i18n.t('levels.board')}>
    ${controls(game)}${game.figure.show(attempt.steps(film.at), {isAsked, suggested})}
    <div class="lv-said">${status(game)}</div>
  </section>`;
}

/** Every button keeps its place and size, also while it can do nothing. @param {Game} game */
function controls(game) {
  const {attempt, ctx, level} = game;
  const {t} = ctx.i18n;
  const {offers, outcome} = attempt.position;
  const count = attempt.moves.length;
  const button = (/** @type {string} */ name, /** @type {() => void} */ act, can = true, label = name) =>
    html`<button type="button" class="button" id=${name} aria-disabled=${!can} @click=${() => can && act()}>
      ${t(`levels.${label}`)}</button>`;
  const canRun = offers.includes('run');
  const run = html`<button type="button" class="button primary ${game.suggested === 'run' ? 'suggested' : ''}" data-move="run"
    aria-disabled=${!canRun} @click=${() => canRun && game.play('run')}>${t('levels.move.run')}</button>`;
  return html`<div class="lv-controls">
    <span class="lv-count"><b>${t('levels.moves', {count, most: level.most})}</b> ${t('levels.par', level)}</span>
    ${button('undo', () => game.undo(), count > 0)} ${button('restart', () => game.rewind(0), count > 0)}
    ${button('hint', () => game.hint(), outcome !== 'won', game.hints < game.hintTexts.length ? 'hint' : 'show-move')}
    ${level.start.offers.includes('run') ? run : nothing}
  </div>`;
}

/** @param {Game} game */
function status(game) {
  const {ctx, attempt, frame, film} = game;
  const {t} = ctx.i18n;
  const {outcome, loop, frames} = attempt.position;
  if (game.problem) return html`<p class="lv-broken">${game.problem}</p>`;
  if (game.isAsked) return nothing;
  const repeats = loop !== null && film.at >= loop;
  const done = interference(game, frame.move, attempt.positions.at(-2)?.frames[0]) || caption(ctx, frame);
  const said = html`<p>${done || t(frame.messages.length ? 'levels.first-move' : 'levels.first-move.quiet')}</p>
    ${repeats ? html`<p class="lv-broken">↻ ${t(loop === frames.length - 1 ? 'levels.idle' : 'levels.repeats')}</p>` : nothing}`;
  if (film.playing) return said;
  const broken = attempt.positions.flatMap(position => position.frames).flatMap(earlier => violations(ctx, earlier));
  const hint = outcome !== 'won' && hintText(game);
  const drawLaw = (/** @type {typeof broken[number]} */ {law, text}) =>
    outcome === 'won' ? html`<p><b>${law}</b> ${text}</p>` : html`<p class="lv-broken">✕ <b>${law}</b> ${text}</p>`;
  return html`${said}${broken.slice(-1).map(drawLaw)}
    ${broken.length && attempt.position.offers.length ? html`<p>${t('levels.not-yet')}</p>` : nothing}
    ${attempt.isLost ? html`<p class="lv-outcome">${lossText(ctx, attempt)}</p>` : nothing}
    ${hint ? html`<p class="lv-hint">${hint}</p>` : nothing}
    ${outcome === 'won' ? html`<p class="lv-outcome"><b><span aria-hidden="true">✓</span> ${t('levels.outcome.won')}</b> <a href="#result" @click=${showResult}>${t('levels.to-result')}</a></p>` : nothing}`;
}

/** Leaves the address alone, whose fragment a class's page needs. @param {Event} event */
function showResult(event) {
  event.preventDefault();
  const card = document.getElementById('result');
  card?.focus({preventScroll: true});
  card?.scrollIntoView({block: 'nearest'});
}

/** @param {Game} game */
function result(game) {
  const {level, ctx} = game;
  const {t} = ctx.i18n;
  const following = /** @type {HTMLAnchorElement|null} */ (document.getElementById('following'));
  return html`<section class="lv-result-card" id="result" tabindex="-1" aria-labelledby="score-title">
    <h2 id="score-title">${scoreText(game)}</h2>
    <p>${level.why[ctx.i18n.lang()]}</p>
    ${level.verdict === 'stalls' ? html`<p class="lv-bounds">${t('levels.watched', level)}</p>` : nothing}
    ${level.searched ? html`<p class="lv-bounds">${searchedText(ctx, level.searched)}</p>` : nothing}
    <p class="lv-next">
      <button type="button" class="button primary" id="compare" @click=${() => game.compare()}>${t('levels.compare')}</button>
      ${following ? html`<a class="button" href=${following.href}>${t('levels.next')} →</a>` : nothing}
    </p>
  </section>`;
}
