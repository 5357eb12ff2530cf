/** The learner's moves against the changed and the correct protocol, side by side. It stops where they part. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {announce} from '../../core/announcer.js';
import {codeView} from './code.js';
import {Figure} from './figure.js';
import {Film, range} from './film.js';
import {caption, moveText, violations} from './words.js';

export class ComparisonView {
  /** @param {import('../../types.js').Ctx} ctx @param {import('./types.js').Level} level
   * @param {import('./types.js').Comparison} runs @param {() => void} changed */
  constructor(ctx, level, runs, changed) {
    this.ctx = ctx;
    this.level = level;
    this.runs = runs;
    this.last = Math.max(runs.changed.length, runs.correct.length) - 1;
    this.stop = runs.at ?? this.last;
    this.figures = {changed: new Figure(ctx, level), correct: new Figure(ctx, level)};
    this.film = new Film(changed);
  }

  /** Plays up to where the runs part, or from there to their ends. */
  play() {
    const {film, stop, last} = this;
    const from = film.at === last ? 0 : film.at;
    film.play(range(from, from < stop ? stop : last));
  }

  /** @param {-1|1} by */
  step(by) {
    const {ctx, film, last, runs} = this;
    film.seek(Math.max(0, Math.min(last, film.at + by)));
    const [changed, correct] = /** @type {const} */ (['changed', 'correct']).map(which => {
      const frame = runs[which][Math.min(film.at, runs[which].length - 1)];
      return [caption(ctx, frame, which === 'correct'), ...violations(ctx, frame).map(it => it.law)].join(ctx.i18n.gap);
    });
    const key = changed === correct ? 'levels.said.both' : 'levels.said.sides';
    announce(ctx.i18n.t(key, {number: film.at, of: last, changed, correct}));
  }

  view() {
    const {film, runs, last} = this;
    const {t} = this.ctx.i18n;
    const {move} = runs.changed[Math.min(film.at, runs.changed.length - 1)];
    return html`<section class="lv-compare" id="comparison" tabindex="-1" aria-labelledby="comparison-title">
      <h2 id="comparison-title">${t('levels.compare.title')}</h2>
      <div class="lv-transport">
        <button type="button" class="button" @click=${() => this.step(-1)} aria-label=${t('levels.compare.back')}>‹</button>
        <button type="button" class="button" @click=${() => (film.playing ? film.seek(film.at) : this.play())}>
          ${t(film.playing ? 'levels.compare.pause' : 'levels.compare.play')}</button>
        <button type="button" class="button" @click=${() => this.step(1)} aria-label=${t('levels.compare.forward')}>›</button>
        <span>${film.at} / ${last} · ${move ? moveText(this.ctx, move) : t('levels.compare.start')}</span>
      </div>
      <div class="lv-sides">${this.side('changed')}${this.side('correct')}</div>
      ${film.at >= this.stop ? this.saving() : nothing}
    </section>`;
  }

  saving() {
    const {t} = this.ctx.i18n;
    if (this.runs.at === null)
      return html`<div class="lv-saving" data-announce><p>${t('levels.compare.same')}</p></div>`;
    const key = this.level.verdict === 'harmless' ? 'levels.compare.differs' : 'levels.compare.saves';
    return html`<div class="lv-saving"><p data-announce>${t(key, {step: this.runs.at})}</p>
      ${codeView(this.runs.code)}</div>`;
  }

  /** @param {'changed'|'correct'} which */
  side(which) {
    const {ctx} = this;
    const frames = this.runs[which].slice(0, this.film.at + 1);
    const frame = frames[frames.length - 1];
    const broken = frames.flatMap(earlier => violations(ctx, earlier));
    return html`<div class="lv-side ${which}">
      <h3>${ctx.i18n.t(`levels.compare.${which}`)}</h3>
      ${this.figures[which].show(frames.map(one => ({frame: one, offers: []})))}
      <p>${caption(ctx, frame, which === 'correct')} ${broken.map(({law}) => html`<b class="lv-broken">✕ ${law}</b> `)}</p>
    </div>`;
  }
}
