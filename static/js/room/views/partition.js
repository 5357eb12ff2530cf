/** The partition dialog: ready-made splits, any split by hand, and single links, for whoever does not drag. */

import {clients, members} from '../actions/common.js';
import {openDialog} from '../../core/dialog.js';
import {button, h} from '../../core/dom.js';
import {leaders} from '../../core/leaders.js';
import {Sheet} from './sheet.js';

const LETTERS = ['A', 'B', 'C'];
/** On no side: who hears everybody. */
const NONE = -1;

/** Ready-made splits of these names. @param {string[]} ids @param {string} leader @returns {string[][][]} */
export function presets(ids, leader) {
  const n = ids.length;
  if (n < 2) return [];
  const minority = Math.floor((n - 1) / 2) || 1;
  const out = [[ids.slice(0, minority), ids.slice(minority)]];
  if (leader) out.push([[leader], ids.filter(id => id !== leader)]);
  if (leader && n >= 5) {
    const others = ids.filter(id => id !== leader);
    out.push([[leader, ...others.slice(0, minority - 1)], others.slice(minority - 1)]);
  }
  if (n % 3 === 0 && n >= 6) out.push([0, 1, 2].map(k => ids.slice((k * n) / 3, ((k + 1) * n) / 3)));
  const keys = out.map(groups => JSON.stringify(groups.map(group => [...group].sort()).sort()));
  return out.filter((_, i) => keys.indexOf(keys[i]) === i);
}

export class PartitionDialog extends Sheet {
  /** @type {string[]} */ ids = [];
  /** @type {string[]} */ clients = [];
  /** @type {Map<string, number>} */ groups = new Map();

  open() {
    const {ctx} = this;
    this.ids = members(ctx);
    this.clients = clients(ctx);
    this.groups = new Map(this.ids.map((id, i) => [id, i < Math.floor((this.ids.length - 1) / 2) ? 0 : 1]));
    for (const id of this.clients) this.groups.set(id, NONE);
    this.fill('lead', this.readyMade(), this.byHand(), this.links());
    openDialog(this.dialog);
  }

  /** @param {any} groups */
  apply(groups) {
    this.dialog.close();
    this.ctx.actions.run('network.partition', groups);
  }

  readyMade() {
    const {playhead, lens} = this.ctx;
    const [leader = ''] = leaders(playhead.shown.view, lens);
    const buttons = presets(this.ids, leader).map(groups =>
      h('button', {type: 'button', class: 'button preset', 'data-focus': true, onclick: () => this.apply(groups)}, [
        h('b', {}, [groups.map(g => g.length).join(' | ')]),
        h('span', {}, [groups.map(g => g.join(' ')).join(' | ')]),
      ]),
    );
    return h('div', {class: 'presets'}, buttons);
  }

  byHand() {
    const {t} = this.ctx.i18n;
    const everybody = [...this.ids, ...this.clients];
    const split = () =>
      this.apply(LETTERS.map((_, k) => everybody.filter(id => this.groups.get(id) === k)).filter(g => g.length));
    const rows = [this.ids, this.clients].filter(ids => ids.length).map(ids => ids.map(id => this.sides(id)));
    return h('section', {}, [
      h('h3', {}, [t('stage.partition.hand')]),
      ...rows.map(row => h('div', {class: 'sides-row'}, row)),
      button('button primary', split, [t('stage.partition.split')]),
    ]);
  }

  /** On which side somebody is; a client may be on none. @param {string} id */
  sides(id) {
    const side = (/** @type {string} */ word, /** @type {number} */ k) =>
      h('label', {}, [
        h('input', {
          type: 'radio',
          name: `side-${id}`,
          value: k,
          checked: this.groups.get(id) === k,
          onchange: () => this.groups.set(id, k),
        }),
        h('span', {}, [word]),
      ]);
    const free = this.clients.includes(id) ? [side(this.ctx.i18n.t('stage.partition.all'), NONE)] : [];
    return h('fieldset', {class: 'sides'}, [h('legend', {}, [id]), ...free, ...LETTERS.map(side)]);
  }

  links() {
    const {ctx} = this;
    const {t} = ctx.i18n;
    const choose = (/** @type {number} */ at, /** @type {string} */ key) =>
      h(
        'select',
        {'aria-label': t(key)},
        [...this.ids, ...this.clients].map((id, i) => h('option', {selected: i === at}, [id])),
      );
    const from = choose(0, 'stage.partition.from');
    const to = choose(1, 'stage.partition.to');
    const act = (/** @type {string} */ id) => () => {
      this.dialog.close();
      ctx.actions.run(id, {src: from.value, dst: to.value});
    };
    const more = () => {
      this.dialog.close();
      ctx.dialogs.link({src: from.value, dst: to.value});
    };
    return h('section', {}, [
      h('h3', {}, [t('stage.partition.link')]),
      h('div', {class: 'link-row'}, [
        from,
        h('span', {'aria-hidden': 'true'}, ['→']),
        to,
        button('button small', act('link.cut'), [t('stage.partition.oneway')]),
        button('button small', act('link.cutBoth'), [t('actions.link.cutBoth')]),
        button('button small', act('link.mend'), [t('actions.link.mend')]),
        button('button small', more, [t('stage.partition.more')]),
      ]),
    ]);
  }
}
