/** One setting in the playground's shapes, in its worst case: the write has gone to those that have crashed since, and to
 * the first of the others, and the last R answer the read. */

import {h, hide, onPress, svg, set, text} from '../../core/dom.js';
import {drawShapes} from '../../figure/board/shapes.js';
import {RowLayout} from '../../figure/row/layout.js';
import {formulaText, shapesOver, shapesUnder} from '../../figure/row/shapes.js';
import {steppersOf} from '../playground/stepper.js';
import {liveAddress} from '../playground/addresses.js';
import {choose, overlap} from './formulas.js';
import {MOST_NODES} from './settings.js';

/** @import {I18n} from '../../types.js' */
/** @import {Client, Model} from '../../figure/row/model.js' */
/** @typedef {{n: number, w: number, r: number, down: number[]}} Setting */

const [OLD, NEW] = ['0', '42'];

/** Who has the write, and who answers the read; null where too few are up. @param {Setting} setting */
export function sets({n, w, r, down}) {
  const up = Array.from({length: n}, (_, i) => i + 1).filter(i => !down.includes(i));
  const wrote = up.length >= w ? [...down, ...up].slice(0, w).sort((a, b) => a - b) : null;
  const asked = up.length >= r ? up.slice(up.length - r) : null;
  return {up, wrote, asked};
}

/** @param {number[]} numbers */
const namesOf = numbers => numbers.map(i => `n${i}`);

/** @param {Setting} setting @param {I18n['t']} t @returns {Model} */
function modelOf(setting, t) {
  const {n, w, r, down} = setting;
  const {up, wrote, asked} = sets(setting);
  const all = Array.from({length: n}, (_, i) => i + 1);
  const holders = wrote ?? up;
  const both = asked?.filter(i => holders.includes(i)) ?? [];
  /** @type {(side: 'w'|'r', first: number[]|null, title: string, value: string) => Client} */
  const client = (side, first, title, value) => {
    const [id, tone] = side === 'w' ? ['Writer', 'new'] : ['Reader', 'read'];
    const quorum = first ?? up;
    const server = quorum[quorum.length >> 1] ?? 1;
    const params = {client: t(`role.client.${id}`), value, need: setting[side], have: up.length};
    return {
      ...{id, side, at: server - 1, title: t(`board.quorum.row.${title}`, params)},
      sub: t(`board.quorum.row.${first ? 'first' : 'few'}`, params),
      tone: !first ? 'failed' : side === 'r' && !both.length ? 'bad' : tone,
      request: {server: `n${server}`, asked: up.length ? namesOf(all) : [], quorum: namesOf(quorum), tone},
    };
  };
  return {
    servers: all.map(i => ({
      ...{id: `n${i}`, isDown: down.includes(i)},
      ...(holders.includes(i) ? {value: NEW, version: 'v2', tone: 'new'} : {value: OLD, version: 'v1', tone: 'old'}),
      ...(down.includes(i) && {value: '×'}),
    })),
    clients: [
      client('w', wrote, wrote ? 'put.ok' : 'put.failed', NEW),
      client('r', asked, !asked ? 'get.failed' : both.length ? 'get.ok' : 'get.stale', both.length ? NEW : OLD),
    ],
    overlap: namesOf(both),
    late: [],
    formula: {n, w, r, note: ''},
  };
}

/** @param {Setting} setting @param {I18n['t']} t */
function verdictOf(setting, t) {
  const {n, w, r} = setting;
  const {up, wrote, asked} = sets(setting);
  if (!wrote || !asked)
    return t(`quorum.outcome.${wrote ? 'no-read' : asked ? 'no-write' : 'none'}`, {up: up.length, n, w, r});
  const over = overlap(n, w, r);
  if (over <= 0 && up.length < n) return t('quorum.fails.down');
  return t(over > 0 ? 'quorum.holds' : 'quorum.fails', {over, stale: choose(n - w, r), of: choose(n, r)});
}

export class Card {
  /** @param {HTMLElement} root @param {I18n['t']} t @param {(change: Partial<Setting>) => void} change */
  constructor(root, t, change) {
    this.t = t;
    /** @type {Setting} */ this.setting = {n: 1, w: 1, r: 1, down: []};
    this.steppers = steppersOf((name, by) => change({[name]: this.setting[name] + by}));
    this.picture = svg('svg', {class: 'q-row', role: 'group', 'data-row': ''});
    this.verdict = h('p', {class: 'q-verdict', 'data-announce': true});
    this.live = h('a', {class: 'button primary q-try'});
    const steppers = this.steppers.map(({el}) => el);
    root.prepend(h('div', {class: 'pg-steppers'}, steppers), this.picture, this.verdict, this.live);
    const toggle = onPress(({target}) => {
      const node = Number(/** @type {SVGElement} */ (target).dataset.node);
      const {down} = this.setting;
      if (node) change({down: down.includes(node) ? down.filter(it => it !== node) : [...down, node].sort()});
    });
    for (const kind of ['click', 'keydown']) this.picture.addEventListener(kind, toggle);
    new ResizeObserver(() => this.drawPicture()).observe(root);
  }

  /** @param {Setting} setting @param {string} room in which it can be tried, or '' */
  draw(setting, room) {
    const {t} = this;
    const address = liveAddress(setting, room);
    this.setting = setting;
    for (const stepper of this.steppers) stepper.draw(setting, MOST_NODES, t);
    this.drawPicture();
    text(this.verdict, verdictOf(setting, t));
    text(this.live, t(address ? 'quorum.try' : 'quorum.try.too-many'));
    hide(this.live, !room);
    set(this.live, {'aria-disabled': !address});
    if (address) this.live.href = address;
    else this.live.removeAttribute('href');
  }

  drawPicture() {
    const {picture, setting, t} = this;
    const {width: w, height} = picture.getBoundingClientRect();
    if (!w) return;
    const model = modelOf(setting, t);
    const layout = new RowLayout(
      model,
      {left: 0, top: 0, w, h: height},
      parseFloat(getComputedStyle(picture).fontSize),
    );
    const discs = model.servers.map(({id, tone, isDown}, i) => [
      'circle',
      {
        ...{class: `q-node ${isDown ? 'down' : tone}`, cx: layout.xOf(id), cy: layout.cy, r: layout.r},
        ...{role: 'button', tabindex: 0, 'data-node': i + 1, 'data-tone': tone},
        'aria-label': [isDown ? 'restart' : 'crash', isDown ? 'down' : tone]
          .map(key => t(`quorum.replica.${key}`, {node: id}))
          .join(': '),
      },
    ]);
    const layer = {class: 'row', 'aria-hidden': true};
    set(picture, {
      'aria-label': [t('quorum.picture'), ...model.clients.map(it => it.title), formulaText(model.formula)].join('; '),
    });
    drawShapes(
      picture,
      [
        ['g', layer, ...shapesUnder(model, layout)],
        ['g', {}, ...discs],
        ['g', layer, ...shapesOver(model, layout)],
      ],
      false,
    );
  }
}
