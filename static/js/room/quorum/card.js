/** One setting in the playground's shapes, in its worst case: the write has gone to those that have crashed since, and to
 * the first of the others, and the last R answer the read. */

import {h, hide, onPress, svg, set, text} from '../../core/dom.js';
import {drawShapes} from '../../figure/board/shapes.js';
import {formulaInWords} from '../../figure/row/formula.js';
import {layOut} from '../../figure/row/layout.js';
import {pictureShapes} from '../../figure/row/picture.js';
import {Formula, survivalOf} from '../playground/formula.js';
import {liveAddress} from '../playground/addresses.js';
import {choose, overlap} from './formulas.js';
import {MOST_NODES} from './settings.js';

/** @import {I18n} from '../../types.js' */
/** @import {Client, Side} from '../../figure/row/model.js' */
/** @import {Server, Shot} from '../../figure/row/shot.js' */
/** @typedef {{n: number, w: number, r: number, down: number[]}} Setting */

const [OLD, NEW] = ['0', '42'];

/** Who has the write, and who answers the read; null where too few are up. @param {Setting} setting */
export function sets({n, w, r, down}) {
  const up = Array.from({length: n}, (_, i) => i + 1).filter(i => !down.includes(i));
  const wrote = up.length >= w ? [...down.filter(i => i <= n), ...up].slice(0, w).sort((a, b) => a - b) : null;
  const asked = up.length >= r ? up.slice(up.length - r) : null;
  return {up, wrote, asked};
}

/** @param {number[]} numbers */
const namesOf = numbers => numbers.map(i => `n${i}`);

/** @param {number} i its number @param {Setting} setting @param {number[]} holders @param {number[]} both @param {I18n['t']} t
 * @returns {Server} */
function serverOf(i, setting, holders, both, t) {
  const [id, isDown, isNew] = [`n${i}`, setting.down.includes(i), holders.includes(i)];
  const [value, version, tone] = isNew ? [NEW, 'v2', 'new'] : [OLD, 'v1', 'old'];
  const look = !isNew ? 'pale' : sets(setting).wrote ? 'solid' : 'dashed';
  const keys = isDown ? ['restart', 'down'] : ['crash', tone];
  return {
    ...{id, value, version, tone, status: isDown ? 'crashed' : 'up', timer: null},
    ...{isSubject: false, hasFallenCrown: false, isObserver: false, isSpare: false},
    shelf: {cells: [{key: 'copy', text: value, look, tone: isNew ? 'stake' : 'ink'}], role: []},
    note: both.includes(i) ? [{text: t('board.quorum.row.both'), tone: 'ink'}] : [],
    said: keys.map(key => t(`quorum.replica.${key}`, {node: id})).join(': '),
  };
}

/** @param {Side} side @param {Setting} setting @param {boolean} isStale @param {I18n['t']} t @returns {Client} */
function clientOf(side, setting, isStale, t) {
  const {up, wrote, asked} = sets(setting);
  const [id, op, first, tone] = side === 'w' ? ['Writer', 'put', wrote, 'new'] : ['Reader', 'get', asked, 'read'];
  const [quorum, need, value] = [first ?? up, setting[side], isStale ? OLD : NEW];
  const missing = setting.down.filter(i => i <= setting.n).slice(0, need - quorum.length);
  const params = {client: t(`role.client.${id}`), value, need, n: setting.n, have: quorum.length};
  const all = [...quorum, ...missing];
  return {
    ...{id, side, value, valueTone: 'new', at: (Math.min(...all) + Math.max(...all)) / 2 - 1},
    title: t(`board.quorum.row.${op}.${!first ? 'failed' : isStale ? 'stale' : 'ok'}`, params),
    sub: t(`board.quorum.row.${!first ? 'few' : side === 'w' ? 'confirmed' : 'first'}`, params),
    tone: !first ? 'failed' : isStale ? 'bad' : tone,
    mood: first && !isStale ? 'glad' : 'sad',
    request: {
      ...{server: '', asked: [], quorum: namesOf(quorum), missing: namesOf(missing), tone},
      state: first ? 'answered' : 'failed',
    },
  };
}

/** @param {Setting} setting @param {I18n['t']} t @returns {Shot} */
export function shotOf(setting, t) {
  const {up, wrote, asked} = sets(setting);
  const all = Array.from({length: setting.n}, (_, i) => i + 1);
  const holders = wrote ?? up;
  const both = asked?.filter(i => holders.includes(i)) ?? [];
  const clients = [clientOf('w', setting, false, t), clientOf('r', setting, !both.length, t)];
  return {
    order: namesOf(all),
    servers: all.map(i => serverOf(i, setting, holders, both, t)),
    clients,
    unreached: clients.flatMap(({side, request}) => request?.missing.map(id => ({id, side})) ?? []),
    overlap: namesOf(both),
    ...{late: [], parked: [], sides: [], cutLinks: [], header: '', isBroken: false},
    shelves: {hasLabels: false},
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
    /** The page gives it its place. */
    this.formula = new Formula((name, by) => change({[name]: this.setting[name] + by}));
    this.picture = svg('svg', {class: 'q-row ring-picture', role: 'group'});
    this.verdict = h('p', {class: 'q-verdict', 'data-announce': true});
    this.survival = h('p', {class: 'q-survival'});
    this.live = h('a', {class: 'button primary q-try'});
    root.prepend(this.picture, this.verdict, this.survival, this.live);
    const toggle = onPress(({target}) => {
      const node = Number(/** @type {Element} */ (target).closest('[data-node]')?.getAttribute('data-node')?.slice(1));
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
    this.formula.draw(setting, MOST_NODES, t);
    this.survival.replaceChildren(...survivalOf(setting, setting.n, t).map(words => h('span', {}, [words])));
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
    const shot = shotOf(setting, t);
    const said = [t('quorum.picture'), ...shot.clients.map(it => it.title), formulaInWords(setting)];
    set(picture, {'aria-label': said.join('; ')});
    drawShapes(picture, pictureShapes(shot, layOut(shot, w, height)), false);
  }
}
