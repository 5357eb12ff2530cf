/** The formula as a control: W, R and N, each between its two buttons. The calculator has the same. */

import {button, h, set, text} from '../../core/dom.js';
import {formulaInWords, inNumbers, signOf} from '../../figure/row/formula.js';

/** @import {I18n} from '../../types.js' */
/** @typedef {{n: number, w: number, r: number, sloppy?: boolean}} Setting */

/** With how many servers down a request still succeeds, which says nothing about what becomes of a written value.
 * Each silent replica gets one stand-in. So the worst crashes take the replicas that a request can spare, one more, and all
 * their stand-ins. @param {number} n @param {number} level W or R @param {number} spare servers that may stand in */
const mostDown = (n, level, spare) => n - level + Math.min(spare, n - level + 1);

/** The sentences that say what writes and reads survive. @param {Setting} setting @param {number} servers @param {I18n['t']} t */
export const survivalOf = ({n, w, r, sloppy}, servers, t) =>
  Object.entries({w, r}).map(([name, level]) =>
    t(`playground.${name}.down`, {count: mostDown(n, level, sloppy ? servers - n : 0)}),
  );

class Stepper {
  /** @param {'n'|'w'|'r'} name @param {(by: number) => void} step */
  constructor(name, step) {
    this.name = name;
    /** @type {HTMLElement[]} */
    this.buttons = [-1, 1].map((by, i) => {
      const press = () => this.buttons[i].getAttribute('aria-disabled') === 'true' || step(by);
      return button('button', press, [h('span', {'aria-hidden': 'true'}, [by < 0 ? '−' : '+'])], {'data-by': by});
    });
    this.value = h('b');
    const [less, more] = this.buttons;
    /** @type {HTMLElement} */
    this.el = h('div', {class: `pg-stepper ${name}`, role: 'group'}, [less, this.value, more]);
  }

  /** @param {Setting} setting @param {number} servers @param {I18n['t']} t */
  draw(setting, servers, t) {
    const {name} = this;
    const [letter, value] = [name.toUpperCase(), setting[name]];
    const meaning = t(`playground.${name}`, {count: value});
    text(this.value, `${letter} = ${value}`);
    set(this.el, {'aria-label': `${letter} = ${value}: ${meaning}`, title: meaning});
    const ends = [1, name === 'n' ? servers : setting.n];
    for (const [i, key] of ['less', 'more'].entries())
      set(this.buttons[i], {
        'aria-label': t(`board.quorum.${key}`, {name: letter}),
        'aria-disabled': value === ends[i],
      });
  }
}

export class Formula {
  /** @param {(name: 'n'|'w'|'r', by: number) => void} step */
  constructor(step) {
    this.steppers = /** @type {const} */ (['w', 'r', 'n']).map(name => new Stepper(name, by => step(name, by)));
    const [w, r, n] = this.steppers.map(({el}) => el);
    const plus = h('span', {class: 'pg-sign', 'aria-hidden': 'true'}, ['+']);
    this.sign = h('span', {class: 'pg-sign', 'aria-hidden': 'true'});
    /** @type {HTMLElement} */
    this.el = h('div', {class: 'row-formula', role: 'group'}, [w, plus, r, this.sign, n]);
  }

  /** @param {Setting} setting @param {number} servers @param {I18n['t']} t
   * @param {boolean} [hidesSign] before a vote, whose answer it would give away */
  draw(setting, servers, t, hidesSign = false) {
    for (const stepper of this.steppers) stepper.draw(setting, servers, t);
    const sign = hidesSign ? '?' : signOf(setting);
    text(this.sign, sign);
    set(this.sign, {'data-sign': sign});
    set(this.el, {
      'data-formula': hidesSign ? '' : inNumbers(setting),
      'aria-label': hidesSign ? 'W, R, N' : formulaInWords(setting),
    });
  }
}
