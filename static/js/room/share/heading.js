/** The question above a shared experiment. An author's own words are quoted, so that nobody takes them for ours. */

import {button, h, hide, icon, replace, set, text} from '../../core/dom.js';
import {topRow} from '../views/top-row.js';

export class Heading {
  /** @param {import('../../types.js').I18n} i18n @param {() => unknown} again tells the experiment from its start */
  constructor(i18n, again) {
    this.i18n = i18n;
    this.words = h('h2');
    this.again = button('quiet', again, [icon('again'), h('span')]);
    this.root = topRow().appendChild(h('div', {class: 'what-if-question'}, [this.words, this.again]));
  }

  /** @param {string} title @param {boolean} isAuthors */
  draw(title, isAuthors) {
    const {t} = this.i18n;
    hide(this.root, !title);
    const by = t('whatif.author');
    replace(this.words, `${isAuthors && by} ${title}`, () =>
      isAuthors ? [h('small', {}, [by]), h('q', {dir: 'auto'}, [title])] : [title],
    );
    text(this.again.lastChild, t('whatif.again'));
    set(this.again, {'aria-label': t('whatif.again'), title: t('whatif.again')});
  }
}
