/** N, W or R between its two buttons, with what it means and what it costs. The calculator has the same. */

import {button, h, set, text} from '../../core/dom.js';

/** With how many servers down a request still succeeds, which says nothing about what becomes of a written value.
 * Each silent replica gets one stand-in. So the worst crashes take the replicas that a request can spare, one more, and all
 * their stand-ins. @param {number} n @param {number} level W or R @param {number} spare servers that may stand in */
const mostDown = (n, level, spare) => n - level + Math.min(spare, n - level + 1);

/** A longer name of a key would reach into the next stepper. */
const LONGEST_KEY = 10;
/** @param {string} key */
const shortened = key => (key.length > LONGEST_KEY ? `${key.slice(0, LONGEST_KEY - 1)}…` : key);

class Stepper {
  /** @param {'n'|'w'|'r'} name @param {(by: number) => void} step */
  constructor(name, step) {
    this.name = name;
    /** @type {HTMLElement[]} */
    this.buttons = [-1, 1].map((by, i) => {
      const press = () => this.buttons[i].getAttribute('aria-disabled') === 'true' || step(by);
      return button('button', press, [by < 0 ? '−' : '+'], {'data-by': by});
    });
    this.value = h('b');
    this.meaning = h('span', {class: 'pg-meaning'});
    this.price = h('span', {class: 'pg-price'});
    const [less, more] = this.buttons;
    /** @type {HTMLElement} */
    this.el = h('div', {class: `pg-stepper ${name}`, role: 'group'}, [
      less,
      this.value,
      more,
      this.meaning,
      this.price,
    ]);
  }

  /** @param {{n: number, w: number, r: number, sloppy?: boolean, key?: string}} settings @param {number} servers
   * @param {import('../../types.js').I18n['t']} t */
  draw(settings, servers, t) {
    const {name} = this;
    const [letter, value] = [name.toUpperCase(), settings[name]];
    const count = mostDown(settings.n, value, settings.sloppy ? servers - settings.n : 0);
    text(this.value, `${letter}=${value}`);
    text(this.meaning, t(`playground.${name}`, {count: value}));
    const key = settings.key ? t('playground.key', {key: shortened(settings.key)}) : '';
    text(this.price, name === 'n' ? key : t(`playground.${name}.down`, {count}));
    set(this.el, {'aria-label': `${letter} = ${value}`});
    const ends = [1, name === 'n' ? servers : settings.n];
    for (const [i, key] of ['less', 'more'].entries())
      set(this.buttons[i], {
        'aria-label': t(`board.quorum.${key}`, {name: letter}),
        'aria-disabled': value === ends[i],
      });
  }
}

/** One each for N, W and R. @param {(name: 'n'|'w'|'r', by: number) => void} step */
export const steppersOf = step =>
  /** @type {const} */ (['n', 'w', 'r']).map(name => new Stepper(name, by => step(name, by)));
