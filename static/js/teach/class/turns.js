/** The parts of a question appear one after the other, each when what came before it could be read. A part that waits
 * keeps its place, and screen readers have it at once. */

import {spokenText} from '../../core/announcer.js';
import {readingTime} from '../../core/reading.js';

/** @import {Desk} from './desk.js' */

/** What appears together takes at most this long to read: about twenty words. */
const TURN_MS = 6500;
/** The next turn comes when the last one has been read, but within these times. */
const [SHORTEST_MS, LONGEST_MS] = [3300, 5000];
/** Several parts of the page write sentences under the figure, so no event tells of all changes. */
const LOOK_EVERY_MS = 200;

/** @param {string} text @returns {string[]} each with the space after it */
export const sentencesOf = text => text.match(/.+?(?:[.?!] |[。？！][”）]?|$)/gs) ?? [];

/** A text in pieces of whole sentences, each for one turn. @param {string} text */
export function inTurns(text) {
  /** @type {string[]} */ const pieces = [];
  for (const sentence of sentencesOf(text)) {
    const last = pieces.at(-1);
    if (last && readingTime(last + sentence) <= TURN_MS) pieces[pieces.length - 1] += sentence;
    else pieces.push(sentence);
  }
  return pieces;
}

/** The sentence that can be seen under the figure. */
export const shownSentence = () =>
  [...document.querySelectorAll('.stage-area .caption-words')].findLast(
    el => el.textContent && el.getClientRects().length && getComputedStyle(el).visibility === 'visible',
  );

export class Turns {
  /** @param {Desk} desk @param {Record<string, string>} parts selectors within the question's card by name, in their order
   * @param {(name: string) => boolean} isDue whether that part does not wait */
  constructor(desk, parts, isDue) {
    this.desk = desk;
    this.parts = parts;
    this.isDue = isDue;
    /** The parts of the question on screen that have had their turn. @type {Set<string>} */ this.shown = new Set();
    this.question = '';
    this.sentence = '';
    /** How long the present turn takes to read, and when it ends. */
    this.turnMs = this.endsAt = 0;
    setInterval(() => this.look(), LOOK_EVERY_MS);
  }

  look() {
    this.noticeQuestion();
    const sentence = shownSentence()?.textContent ?? '';
    if (sentence && sentence !== this.sentence) this.add(readingTime(sentence));
    this.sentence = sentence;
    let waits = false;
    for (const [name, selector] of Object.entries(this.parts))
      for (const [index, el] of [...this.desk.root.querySelectorAll(`.k-asked ${selector}`)].entries()) {
        const key = `${name} ${index}`;
        const ms = this.shown.has(key) ? 0 : readingTime(spokenText(el));
        waits ||= !this.shown.has(key) && !this.hasRoom(ms);
        if (!this.shown.has(key) && (!waits || this.isDue(name))) {
          this.shown.add(key);
          this.add(ms);
        }
        el.toggleAttribute('data-waits', !this.shown.has(key));
      }
  }

  /** A new question begins at once. */
  noticeQuestion() {
    const {id = ''} = this.desk.model.question ?? {};
    if (id === this.question) return;
    this.question = id;
    this.shown.clear();
    this.endsAt = 0;
  }

  /** @param {number} ms the reading time of a part */
  hasRoom(ms) {
    return performance.now() >= this.endsAt || this.turnMs + ms <= TURN_MS;
  }

  /** @param {number} ms the reading time of what has just appeared */
  add(ms) {
    const now = performance.now();
    this.turnMs = ms + (now < this.endsAt ? this.turnMs : 0);
    this.endsAt = now + Math.min(LONGEST_MS, Math.max(SHORTEST_MS, this.turnMs));
  }
}
