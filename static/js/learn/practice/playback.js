/** Plays a run on the picture of its question, frame by frame. Each caption stays until it has been read. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {announce} from '../../core/announcer.js';
import {readingTime} from '../../core/reading.js';
import {playButton} from '../../figure/player/controls.js';
import {BoardView} from './board.js';
import {drawPicture, plainPen} from './pictures.js';
import {findingWords, messagesOf, stepWords} from './wording.js';

/** How long a frame stays at least, in ms. */
const FRAME_MS = 1100;

export class Playback {
  /** It begins at once. It needs the texts `player`.
   * @param {import('./types.js').Frame[]} frames @param {import('../../types.js').I18n} i18n @param {() => void} changed */
  constructor(frames, i18n, changed) {
    this.frames = frames;
    this.i18n = i18n;
    this.changed = changed;
    this.board = new BoardView(i18n);
    this.at = 0;
    this.isGoing = true;
    /** @type {ReturnType<typeof setTimeout>|undefined} */ this.timer = undefined;
    /** Every step in words, by language. @type {Record<string, string[]>} */ this.told = {};
    this.wait();
  }

  get isOver() {
    return this.at === this.frames.length - 1;
  }

  /** The frame that has brought the present caption, or -1. */
  get saidAt() {
    return this.frames.findLastIndex((frame, i) => i <= this.at && frame.words);
  }

  get words() {
    return this.frames[this.saidAt]?.words?.[this.i18n.lang()] ?? '';
  }

  get steps() {
    const {frames, i18n} = this;
    return (this.told[i18n.lang()] ??= frames.map((_, at) => stepWords(frames, at, i18n)));
  }

  get stepText() {
    const {at, steps} = this;
    return at ? this.i18n.t('practice.run.step', {number: at, of: steps.length - 1, words: steps[at]}) : steps[0];
  }

  wait() {
    clearTimeout(this.timer);
    if (!this.isGoing) return;
    const isReplaced = this.frames[this.at + 1].words;
    const unread = isReplaced ? readingTime(this.words) - (this.at - this.saidAt) * FRAME_MS : 0;
    this.timer = setTimeout(() => this.advance(), Math.max(FRAME_MS, unread));
  }

  /** While it plays, there is time to speak only the captions. */
  advance() {
    this.go(this.at + 1, true);
    if (this.saidAt === this.at) announce(this.words, 'story');
    announce(findingWords(this.frames[this.at], this.i18n));
  }

  /** @param {number} at @param {boolean} goesOn */
  go(at, goesOn) {
    this.at = at;
    this.isGoing = goesOn && !this.isOver;
    this.wait();
    this.changed();
  }

  /** @param {-1|1} by */
  step(by) {
    this.go(Math.max(0, Math.min(this.frames.length - 1, this.at + by)), false);
    announce(this.stepText);
  }

  stop() {
    this.isGoing = false;
    this.wait();
  }

  /** In a wrong rule's run: whose rule the nodes follow at present. */
  drawSetting() {
    const {frames, at, i18n} = this;
    if (!frames.at(-1)?.finding) return nothing;
    const setting = frames.findLast((frame, i) => i <= at && frame.setting)?.setting?.[i18n.lang()];
    return html`<p class="pq-setting ${setting === i18n.t('practice.run.correct') ? '' : 'changed'}">${setting}</p>`;
  }

  drawPicture() {
    const {frames, at, i18n} = this;
    const {board, pictures = [], sent, finding} = frames[at];
    const diagrams = frames.flatMap(it => it.pictures ?? []).filter(it => it.type === 'diagram');
    const pen = {...plainPen(i18n, finding?.marks), diagrams};
    const how = {run: frames.map(it => it.board), sent, moves: at > 0, flagged: finding?.marks};
    return html`${pictures.length ? html`<div class="pq-told">${pictures.map(picture => drawPicture(picture, pen))}</div>` : nothing}
      ${board ? html`<div class="pq-picture">${this.board.template(board, how)}</div>` : nothing}`;
  }

  /** The words of the arrows, or at the end what the run has shown. */
  drawStrip() {
    const {i18n} = this;
    const frame = this.frames[this.at];
    const {claim, promise, text} = frame.finding ?? {};
    if (text)
      return html`${claim ? html`<span>${i18n.t('practice.run.claim')} <s>${claim[i18n.lang()]}</s></span>` : nothing}
        ${promise ? html`<span class="pq-promise">${promise[i18n.lang()]}</span>` : nothing}
        <b class="pq-finding">${text[i18n.lang()]}</b>`;
    return messagesOf(frame, i18n).map(it => html`<span class="pq-message">${i18n.t('practice.run.sent', it)}</span>`);
  }

  drawTransport() {
    const {at, i18n, isGoing, isOver} = this;
    const seek = (/** @type {{target: HTMLInputElement}} */ e) => this.go(e.target.valueAsNumber, false);
    const stepper = (/** @type {-1|1} */ by, /** @type {string} */ key, /** @type {string} */ sign) =>
      html`<button type="button" class="button" aria-label=${i18n.t(key)} title=${i18n.t(key)} @click=${() => this.step(by)}>${sign}</button>`;
    return html`<div class="pq-transport">${playButton(isGoing ? 'pause' : isOver ? 'again' : 'play', i18n, 'button', () => this.go(isOver ? 0 : at, !isGoing))}
      ${stepper(-1, 'practice.run.previous', '‹')}${stepper(1, 'practice.run.next', '›')}
      <input type="range" min="0" max=${this.frames.length - 1} .value=${live(String(at))} aria-label=${i18n.t('player.scrub')}
        aria-valuetext=${this.stepText} @focus=${() => this.go(this.at, false)} @input=${seek}></div>`;
  }

  /** @param {unknown} [heading] names the whole run, so it stands apart from the caption of a step */
  template(heading = nothing) {
    return html`<div class="pq-run ${this.frames[this.at].finding?.harm ? 'harm' : ''}">${heading}${this.drawSetting()}<div class="pq-scene">${this.drawPicture()}</div><p class="pq-strip">${this.drawStrip()}</p>
      <p class="pq-words">${this.words}</p>${this.drawTransport()}
      <ol class="hidden" aria-label=${this.i18n.t('practice.run.steps')}>${this.steps.slice(1).map(words => html`<li>${words}</li>`)}</ol></div>`;
  }
}
