/** Money under the lanes: two trays that grow from the edges of a row of coins, and the balances under them. */

import {textWidth} from '../../core/widths.js';
import {PADLOCK} from './padlock.js';
import {lineShapes} from './shapes.js';

/** @import {Money} from '../../lenses/shared/boards/types.js' */
/** @import {Grid} from './grid.js' */
/** @import {Shape} from './shapes.js' */

/** What is drawn on a coin of radius 10. @type {Record<string, string>} */
const SIGNS = {
  held: 'M0-6a6 6 0 1 0 0 12a6 6 0 1 0 0-12',
  open: 'M-3.2-2.6a3.2 3.2 0 1 1 4.6 2.9q-1.4.6-1.4 1.9m0 3.4v.1',
  extra: 'M-4.5 0h9M0-4.5v9',
};
/** From a balance to the middle of its padlock, and to the notes. */
const PADLOCK_EM = 0.7,
  MARGIN_EM = 1.5;

/** @param {Money} money @param {Grid} grid @returns {Shape[]} */
export function moneyShapes(money, grid) {
  const {card, type} = grid;
  const span = {left: card.left + 0.6 * type, right: card.right - 0.6 * type};
  return [['g', {key: 'money', class: 'money'}, ...trayShapes(money, grid, span), ...wordShapes(money, grid, span)]];
}

/** @param {Money} money @param {Grid} grid @param {{left: number, right: number}} span @returns {Shape[]} */
function trayShapes({accounts, coins}, {trays: row}, {left, right}) {
  if (!coins || !row) return [];
  const pitch = (right - left) / coins.looks.length;
  const high = Math.min(pitch, row.bottom - row.top);
  const y = row.bottom - high / 2;
  const trays = [coins.left, coins.right].map((count, side) => {
    const width = Math.max(0, count * pitch - 2);
    const box = {x: side ? right - width : left, y: y - high / 2, width, height: high, rx: 0.3 * high};
    return /** @type {Shape} */ ([
      'rect',
      {key: `tray ${side}`, class: `tray${accounts[side].isLocked ? ' locked' : ''}`, ...box},
    ]);
  });
  const coinShapes = coins.looks.map((look, i) => {
    const transform = `translate(${left + (i + 0.5) * pitch} ${y}) scale(${0.038 * high})`;
    const sign = look in SIGNS ? [['path', {d: SIGNS[look]}]] : [];
    return /** @type {Shape} */ ([
      'g',
      {key: `coin ${i}`, class: `coin ${look}`, transform},
      ['circle', {r: 10}],
      ...sign,
    ]);
  });
  return [...trays, ...coinShapes];
}

/** Each balance with its padlock at its edge, and between them as many notes as fit, near the coins that they are about.
 * @param {Money} money @param {Grid} grid @param {{left: number, right: number}} span @returns {Shape[]} */
function wordShapes({accounts, notes, coins}, {foot: y, type}, {left, right}) {
  const labels = accounts.map(({name, balance}) => `${name} ${balance}`);
  const widths = labels.map(text => textWidth(text, type));
  const sides = accounts.flatMap(({isLocked}, side) => {
    const [x, way] = side ? [right, -1] : [left, 1];
    const words = lineShapes({text: labels[side]}, {x, y, type, room: right - left, anchor: side ? 'end' : 'start'});
    const transform = `translate(${x + way * (widths[side] + PADLOCK_EM * type)} ${y}) scale(${type / 36})`;
    /** @type {Shape} */ const padlock = ['path', {key: `padlock ${side}`, class: 'padlock', d: PADLOCK, transform}];
    return isLocked ? [...words, padlock] : words;
  });
  const [from, to] = [left + widths[0] + MARGIN_EM * type, right - widths[1] - MARGIN_EM * type];
  const all = notes.map(({text}) => text).join(' · ');
  const text = textWidth(all, type) <= to - from ? all : (notes[0]?.text ?? '');
  const half = Math.min(textWidth(text, type), to - from) / 2;
  const x = Math.max(from + half, Math.min(to - half, left + shareOfUnsettled(coins) * (right - left)));
  return [
    ...sides,
    [
      'g',
      {key: 'notes', class: 'money-notes'},
      ...lineShapes({text, tone: notes[0]?.tone}, {x, y, type, room: to - from}),
    ],
  ];
}

/** The middle of the coins that are not simply in one tray, as a share of the row. @param {Money['coins']} coins */
function shareOfUnsettled(coins) {
  const looks = coins?.looks ?? [];
  const first = looks.findIndex(look => look !== 'held');
  return first < 0 ? 0.5 : (first + looks.findLastIndex(look => look !== 'held') + 1) / 2 / looks.length;
}
