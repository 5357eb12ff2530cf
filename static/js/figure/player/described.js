/** A run's stages are only looked at, so screen readers skip them. This says in words what they show. */

import {h, text} from '../../core/dom.js';

/** @param {Element} stages @returns {string} what a screen reader is told of each server, client and znode */
export function figuresIn(stages) {
  const figures = [...stages.querySelectorAll(':is([data-node], [data-path])[aria-label]:not([data-absent="true"])')];
  return figures.map(el => el.getAttribute('aria-label')).join('; ');
}

export class Described {
  /** @param {Element} stages @param {import('../../types.js').Ctx['i18n']} i18n
   * @param {() => {stage: import('../stage-types.js').LiveStage}[]} parts those whose boards are given as tables */
  constructor(stages, i18n, parts) {
    this.stages = stages;
    this.i18n = i18n;
    this.parts = parts;
    this.figures = h('p');
    /** The narrator's, where a run has no words of its own. */
    this.caption = h('p', {'data-announce': 'off'});
    this.boards = h('div');
    this.root = h('div', {class: 'hidden'}, [this.figures, this.caption, this.boards]);
    this.everyFrame = true;
    this.seq = -1;
  }

  /** @param {import('../../types.js').Shown} shown */
  draw({seq, playing}) {
    text(this.caption, [...this.stages.querySelectorAll('.caption-words')].map(el => el.textContent).join(' '));
    const texts = this.parts().flatMap(({stage}) => stage.board?.textApart() ?? []);
    if (texts.length !== this.boards.childElementCount || texts.some(el => el.parentNode !== this.boards))
      this.boards.replaceChildren(...texts);
    if (playing && seq === this.seq) return;
    this.seq = seq;
    text(this.figures, this.i18n.t('stage.picture', {things: figuresIn(this.stages)}));
  }
}
