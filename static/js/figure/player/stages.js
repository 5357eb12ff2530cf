/** The stages of a run on a page: one for each of its services, side by side, each under its name if there are several. */

import {serviceName} from '../../core/words.js';
import {h, text} from '../../core/dom.js';
import {Asking} from '../asking.js';
import {ChosenStage, loadDetailsFor} from '../chosen-stage.js';
import {RingStage} from '../ring/live.js';

/** @import {Changed, Ctx, Shown} from '../../types.js' */

/** @type {import('../chosen-stage.js').Kinds} */
const KINDS = {RingStage};

/** Loads the code of the *Details* picture if any of a recording's services needs it.
 * @param {Ctx} ctx @param {string[]} services */
export const loadStages = (ctx, services) => loadDetailsFor(KINDS, ctx, services, ctx.store.viewAt(ctx.store.head));

/** @param {HTMLElement} holder @param {Ctx} ctx @param {string} service */
export const stageOf = (holder, ctx, service) =>
  new ChosenStage(holder, Object.create(ctx, {lens: {get: () => ctx.lenses.of(service)}}), service, KINDS);

export class PageStages {
  /** @param {HTMLElement} root @param {Ctx} ctx @param {boolean} inert whether it is only looked at */
  constructor(root, ctx, inert) {
    const {names} = ctx.lenses;
    this.ctx = ctx;
    this.everyFrame = true;
    this.boxes = names.map(service => {
      const holder = h('div', {class: 'f-stage stage', inert});
      const name = h('h3', {class: 'f-name'});
      const box = h('section', {class: 'f-box', 'data-service': service}, names.length > 1 ? [name, holder] : [holder]);
      root.append(box);
      return {name, box, part: stageOf(holder, ctx, service)};
    });
    this.parts = this.boxes.map(({part}) => part);
    const words = () => root.parentElement?.querySelector('.f-words')?.textContent ?? '';
    new Asking(root, ctx.i18n, () =>
      this.parts.map(({stage}, i) => ({stage, words: i === this.parts.length - 1 ? words() : ''})),
    );
  }

  /** @param {Shown} shown @param {Changed} changed */
  draw(shown, changed) {
    for (const {name, part} of this.boxes) {
      text(name, serviceName(this.ctx, part.service));
      part.draw(shown, changed);
    }
  }

  remove() {
    for (const {box, part} of this.boxes) {
      part.remove();
      box.remove();
    }
  }
}
