/** Side by side begins with a question, or with any two protocols. Later, each side has its own choice. */

import {openDialog} from '../../core/dialog.js';
import {button, h, set} from '../../core/dom.js';
import {PAIRS} from '../../core/showing.js';
import {shortServiceName} from '../../core/words.js';
import {compareAfresh} from '../actions/compare.js';
import {Sheet} from './sheet.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** @param {Ctx} ctx @param {string} chosen @returns {HTMLOptionElement[]} */
const options = (ctx, chosen) =>
  ctx.lenses.names.map(name => h('option', {value: name, selected: name === chosen}, [shortServiceName(ctx, name)]));

export class PairDialog extends Sheet {
  open() {
    const {lenses, i18n} = this.ctx;
    const possible = PAIRS.filter(([, ...pair]) => pair.every(name => lenses.names.includes(name)));
    const questions = [...new Map(possible.map(([key, ...pair]) => [key, pair]))].map(([key, pair]) =>
      button('button large', () => this.choose(pair), [i18n.t(`stage.pairs.${key}`)]),
    );
    this.fill('lead', h('div', {class: 'questions'}, questions), this.anyPair());
    openDialog(this.dialog);
  }

  /** The two choices are never the same: choosing the other's protocol swaps them. */
  anyPair() {
    const {ctx} = this;
    let pair = ctx.showing.usualPair;
    const selects = pair.map((name, side) => {
      const onchange = () => {
        pair = withSide(pair, side, selects[side].value);
        for (const [i, select] of selects.entries()) select.value = pair[i];
      };
      return h('select', {'aria-label': ctx.i18n.t(`stage.pairs.side.${side}`), onchange}, options(ctx, name));
    });
    const compare = button('button', () => this.choose(pair), [ctx.i18n.t('stage.pairs.compare')]);
    return h('p', {class: 'any-pair'}, [selects[0], ctx.i18n.t('stage.pairs.or'), selects[1], compare]);
  }

  /** @param {string[]} pair */
  choose(pair) {
    this.dialog.close();
    compareAfresh(this.ctx, pair);
  }
}

/** @param {string[]} pair @param {number} side 0 or 1 @param {string} name */
const withSide = (pair, side, name) =>
  pair[1 - side] === name ? [pair[1], pair[0]] : pair.map((old, i) => (i === side ? name : old));

/** In the quiet view, the name over each of two stages is where its protocol is chosen. */
export class SideChoices {
  /** @param {HTMLElement} root holds the stages @param {Ctx} ctx */
  constructor(root, ctx) {
    this.root = root;
    this.ctx = ctx;
    this.drawn = '';
    /** @type {HTMLSelectElement[]} */
    this.selects = [0, 1].map(side => h('select', {class: 'side-choice', onchange: () => this.choose(side)}));
    root.append(...this.selects);
  }

  /** @param {number} side */
  choose(side) {
    const {showing} = this.ctx;
    showing.showPair(withSide(showing.names, side, this.selects[side].value));
  }

  draw() {
    const {showing, i18n} = this.ctx;
    const drawn = `${showing.names} ${i18n.lang()}`;
    if (drawn === this.drawn || !showing.pair) return;
    this.drawn = drawn;
    for (const [side, select] of this.selects.entries()) {
      set(select, {'aria-label': i18n.t(`stage.pairs.side.${side}`), 'data-side': side});
      select.replaceChildren(...options(this.ctx, showing.names[side]));
    }
  }
}
