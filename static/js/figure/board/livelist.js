/** A titled list that changes while it is read: its items keep their elements, so a screen reader keeps its place. */

import {h, hide, text} from '../../core/dom.js';

export class LiveList {
  /** @param {'ol'|'ul'} tag */
  constructor(tag) {
    this.title = h('p');
    this.list = h(tag);
    this.root = h('div', {}, [this.title, this.list]);
  }

  /** @param {string} title @param {string[]} lines */
  update(title, lines) {
    const {list} = this;
    hide(this.root, !lines.length);
    text(this.title, title);
    lines.forEach((line, i) => text(list.children[i] ?? list.appendChild(h('li')), line));
    while (list.children.length > lines.length) list.children[lines.length].remove();
  }
}
