/** A sentence that appears when something was refused, long enough to be read, or for as long as the page waits. */

import {announce} from '../../core/announcer.js';
import {h} from '../../core/dom.js';
import {readingTime} from '../../core/reading.js';

/** A notice appears where the reader is not looking, so it stays this much longer than it takes to read. */
const UNEXPECTED_MS = 2000;

export class Notice {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.el = h('p', {class: 'notice', 'aria-hidden': 'true'});
    root.append(this.el);
    this.timer = 0;
    this.standing = '';
  }

  /** @param {string} words */
  say(words) {
    this.show(words);
    announce(words);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.timer = 0;
      this.show(this.standing);
    }, UNEXPECTED_MS + readingTime(words));
  }

  /** Shows words whenever nothing else is said, until they are replaced. @param {string} words '' for none */
  keep(words) {
    if (words === this.standing) return;
    this.standing = words;
    if (words) announce(words);
    if (!this.timer) this.show(words);
  }

  /** @param {string} words */
  show(words) {
    const parent = getComputedStyle(this.root).visibility === 'hidden' ? document.body : this.root; // a slide hides the stage
    if (this.el.parentNode !== parent) parent.append(this.el);
    if (words) this.el.textContent = words;
    this.el.classList.toggle('shown', Boolean(words));
  }
}
