/** A sentence that appears when something was refused, long enough to be read. */

import {announce} from '../../core/announcer.js';
import {h} from '../../core/dom.js';

export class Notice {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.el = h('p', {class: 'notice', 'aria-hidden': 'true'});
    root.append(this.el);
    this.timer = 0;
  }

  /** @param {string} words */
  say(words) {
    const parent = getComputedStyle(this.root).visibility === 'hidden' ? document.body : this.root; // a slide hides the stage
    if (this.el.parentNode !== parent) parent.append(this.el);
    this.el.textContent = words;
    announce(words);
    this.el.classList.add('shown');
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.el.classList.remove('shown'), 2500 + words.length * 55);
  }
}
