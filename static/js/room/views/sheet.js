/** What the dialogs of a room share: a title, a way out, and a first sentence. */

import {addDialog} from '../../core/dialog.js';
import {button, h} from '../../core/dom.js';

export class Sheet {
  /** @param {string} name of its styles and its texts @param {import('../../types.js').Ctx} ctx */
  constructor(name, ctx) {
    this.name = name;
    this.ctx = ctx;
    this.dialog = addDialog(`card sheet ${name}`);
  }

  /** @param {string} lead the last part of that sentence's key @param {...Node} body */
  fill(lead, ...body) {
    const {t} = this.ctx.i18n;
    const close = button('quiet plain', () => this.dialog.close(), ['✕'], {'aria-label': t('stage.close')});
    const header = h('header', {}, [h('h2', {}, [t(`stage.${this.name}.title`)]), close]);
    this.dialog.setAttribute('aria-label', t(`stage.${this.name}.title`));
    this.dialog.replaceChildren(header, h('p', {class: 'lead'}, [t(`stage.${this.name}.${lead}`)]), ...body);
  }
}
