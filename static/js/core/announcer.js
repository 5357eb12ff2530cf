/**
 * The page's only announcer. It speaks what it is given, and the text of elements marked `data-announce` when they
 * appear or change. The attribute's value is a level; without one it is a result. `off` leaves a part out.
 */

import {guarded, storage} from './keeping.js';

/** What one's own action came to; a turn of the story; any other event. @typedef {'result'|'story'|'event'} Level */

/** @type {Level[]} */
export const LEVELS = ['result', 'story', 'event'];
const DETAIL_KEY = 'quorumscope.announce';
/** What arrives within this time is spoken as one announcement. By then a screen reader has taken in what was drawn with it. */
const BATCH_MS = 400;
/** The same words are not repeated within this time. */
const REPEAT_MS = 3000;
/** An announcement stays in the region this long: a busy screen reader fetches its text seconds after it was added. */
const KEPT_MS = 15_000;
/** Announcements take turns among this many live regions. When Orca is busy, it speaks only the latest of each region. */
const CHANNELS = 8;
const settings = guarded(storage);

/** The most detailed level that the reader wants to hear. @returns {Level} */
export const chosenLevel = () => LEVELS.find(level => level === settings.read(DETAIL_KEY)) ?? 'story';

/** @param {Level} level */
export const chooseLevel = level => settings.write(DETAIL_KEY, level);

/** An element's text as one string: a screen reader drops the links and buttons in a live region's sentence.
 * @param {Node} node @returns {string} */
export function spokenText(node) {
  const words = (/** @type {Node} */ part) => {
    if (!(part instanceof Element)) return part.nodeType === Node.TEXT_NODE ? (part.nodeValue ?? '') : '';
    const {display, visibility} = getComputedStyle(part);
    if (display === 'none' || visibility === 'hidden') return '';
    if (part.matches('[aria-hidden="true"], [data-announce="off"]')) return '';
    /** @type {string} */ const inside = [...part.childNodes].map(words).join('');
    return display === 'inline' || part.matches('button:not(.button)') ? inside : ` ${inside} `;
  };
  return words(node).replace(/\s+/g, ' ').trim();
}

class Announcer {
  constructor() {
    this.region = Object.assign(document.createElement('div'), {id: 'announcer', className: 'hidden'});
    this.channels = Array.from({length: CHANNELS}, () => document.createElement('div'));
    for (const channel of this.channels) channel.setAttribute('aria-live', 'polite');
    this.region.append(...this.channels);
    /** How many announcements have been made. */
    this.count = 0;
    this.lastText = '';
    /** @type {string[]} */ this.waiting = [];
    /** What to do next. It follows all else that is spoken with it. @type {string[]} */ this.hints = [];
    /** The text that each marked element had when it was last looked at. @type {WeakMap<Element, string>} */
    this.seen = new WeakMap();
    this.lang = document.documentElement.lang;
    this.timer = 0;
    this.spokenAt = -Infinity;
    this.isHeld = false;
    document.body.append(this.region);
    this.changedElements();
    const changes = {subtree: true, childList: true, characterData: true, attributeFilter: ['hidden', 'open']};
    new MutationObserver(() => this.schedule()).observe(document.body, changes);
  }

  /** @param {string} text @param {Level} level */
  add(text, level, queue = this.waiting) {
    if (!text || LEVELS.indexOf(level) > LEVELS.indexOf(chosenLevel())) return;
    queue.push(text);
    this.schedule();
  }

  schedule() {
    this.timer ||= setTimeout(() => this.flush(), BATCH_MS);
  }

  flush() {
    if (this.isHeld) return;
    const changed = this.changedElements();
    const translated = this.lang !== document.documentElement.lang;
    this.lang = document.documentElement.lang;
    if (!translated)
      for (const el of changed) this.add(spokenText(el), /** @type {Level} */ (el.dataset.announce || 'result'));
    this.timer = 0;
    // A modal dialog makes the rest of the page inert. A region that has just moved is not heard yet.
    const home = [...document.querySelectorAll('dialog[open]')].findLast(el => el.matches(':modal')) ?? document.body;
    if (this.region.parentElement === home) return this.speak();
    for (const channel of this.channels) channel.replaceChildren();
    this.lastText = '';
    home.append(this.region);
    this.schedule();
  }

  speak() {
    const recent = performance.now() < this.spokenAt + REPEAT_MS && this.lastText;
    const text = [...new Set([...this.waiting.splice(0), ...this.hints.splice(0)])].join(' ');
    if (!text || recent === text) return;
    const line = Object.assign(document.createElement('p'), {textContent: text});
    this.channels[this.count++ % CHANNELS].append(line);
    this.lastText = text;
    setTimeout(() => line.remove(), KEPT_MS);
    this.spokenAt = performance.now();
  }

  /** @returns {HTMLElement[]} the marked elements whose text is new */
  changedElements() {
    const marked = /** @type {HTMLElement[]} */ ([
      ...document.querySelectorAll('[data-announce]:not([data-announce="off"])'),
    ]);
    return marked.filter(el => {
      const text = el.closest('[hidden], dialog:not([open])') ? '' : (el.textContent ?? '');
      const before = this.seen.get(el) ?? '';
      this.seen.set(el, text);
      return text !== '' && text !== before;
    });
  }
}

/** @type {Announcer|undefined} */ let announcer;

/** What the page shows already is not announced. */
export const startAnnouncer = () => (announcer ??= new Announcer());

/** Orca drops an announcement that comes with over 50 other changes, so what can wait does. */
export const isAnnouncing = () =>
  Boolean(announcer?.waiting.length || announcer?.hints.length) ||
  performance.now() < (announcer?.spokenAt ?? -Infinity) + BATCH_MS;

/** While a page changes much, announcements wait, and marked text that is gone again by the end is not spoken.
 * @param {boolean} isHeld */
export function holdAnnouncements(isHeld) {
  const own = startAnnouncer();
  own.isHeld = isHeld;
  if (!isHeld) own.flush();
}

/** What a page has drawn while it loaded is no news either. */
export const skipShown = () => void startAnnouncer().changedElements();

/** @param {string} text @param {Level} [level] */
export const announce = (text, level = 'result') => startAnnouncer().add(text, level);

/** Says what the reader can do next, after the news that comes with it. @param {string} text @param {Level} [level] */
export const announceHint = (text, level = 'result') => startAnnouncer().add(text, level, startAnnouncer().hints);
