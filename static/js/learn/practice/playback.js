/** Plays a run on the board of its question, frame by frame. Each caption stays until it has been read. */

import {html, nothing} from '../../../vendor/lit-html/lit-html.js';
import {live} from '../../../vendor/lit-html/directives/live.js';
import {readingTime} from '../../core/reading.js';
import {playButton} from '../../figure/player/controls.js';
import {BoardView} from './board.js';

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
    /** @type {any} */ this.timer = 0;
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

  wait() {
    clearTimeout(this.timer);
    if (!this.isGoing) return;
    const isReplaced = this.frames[this.at + 1].words;
    const unread = isReplaced ? readingTime(this.words) - (this.at - this.saidAt) * FRAME_MS : 0;
    this.timer = setTimeout(() => this.go(this.at + 1, true), Math.max(FRAME_MS, unread));
  }

  /** @param {number} at @param {boolean} goesOn */
  go(at, goesOn) {
    this.at = at;
    this.isGoing = goesOn && !this.isOver;
    this.wait();
    this.changed();
  }

  stop() {
    this.isGoing = false;
    this.wait();
  }

  /** @param {any} [heading] stands between the board and the caption */
  template(heading = nothing) {
    const {frames, at, i18n, isGoing, isOver} = this;
    const {board, sent} = frames[at];
    const seek = (/** @type {{target: HTMLInputElement}} */ e) => this.go(e.target.valueAsNumber, false);
    return html`<div class="pq-run">
      <div class="pq-picture">${this.board.template(board, {run: frames.map(it => it.board), sent, moves: at > 0})}</div>
      ${heading}<p class="pq-words" data-announce="story">${this.words}</p>
      <div class="pq-transport">${playButton(isGoing ? 'pause' : isOver ? 'again' : 'play', i18n, 'button', () => this.go(isOver ? 0 : at, !isGoing))}
        <input type="range" min="0" max=${frames.length - 1} .value=${live(String(at))} aria-label=${i18n.t('player.scrub')} @input=${seek}></div></div>`;
  }
}
