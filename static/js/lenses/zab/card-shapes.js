/** The shapes of the marks in cards.js. They stand here, and not in figure/board, so that only ZAB's pages load them. */

import {textWidth} from '../../core/widths.js';

/** @import {Shape} from '../../figure/board/shapes.js' */
/** @import {Margin, Mark, MarginPlace} from '../shared/boards/types.js' */
/** @typedef {{x: number, y: number, width: number, height: number, type: number}} Box `y` is its middle */

/** The usual widths of the three fields. They hold `2 > 1`, `1.3 > 1.2` and `n4 > n1`. */
const FIELDS_EM = {card: [3.4, 5.2, 4.5], way: [4.2, 4.9, 4]};
const PADDING_EM = 0.45,
  TIP_EM = 0.4;

/** @param {number[]} numbers */
const sum = numbers => numbers.reduce((a, b) => a + b, 0);

/** A field grows only for a number that is too long by itself. @param {(Mark|undefined)[]} marks @param {Mark['kind']} kind */
function fieldsEm(marks, kind) {
  const own = marks.flatMap(mark => (mark?.kind === kind ? [mark.texts] : []));
  return FIELDS_EM[kind].map((em, i) => Math.max(em, ...own.map(texts => textWidth(texts[i], 1) + PADDING_EM)));
}

/** The width that these marks need. @param {(Mark|undefined)[]} marks */
export const marginEm = marks => Math.max(sum(fieldsEm(marks, 'card')), sum(fieldsEm(marks, 'way')));

/** @param {Margin} margin @param {MarginPlace} place @returns {Shape[]} */
export function cardShapes({titles, foot}, {x, room, type, top, bottom, rows}) {
  const marks = rows.map(({row}) => row.mark);
  /** @type {(kind: Mark['kind'], y: number, height?: number) => Box[]} */
  const boxesOf = (kind, y, height = 0) => {
    const ems = fieldsEm(marks, kind);
    const scale = room / sum(ems);
    return ems.map((em, i) => ({x: x + scale * sum(ems.slice(0, i)), y, width: scale * em, height, type}));
  };
  const heads = boxesOf(marks.some(mark => mark?.kind === 'card') ? 'card' : 'way', top);
  /** @type {Shape[]} */
  const drawn = rows.flatMap(({row: {id, mark}, y, height}) => {
    if (!mark) return [];
    const boxes = boxesOf(mark.kind, y, Math.min(height - 0.25 * type, 2.2 * type));
    const group = {key: `${id} ${mark.kind}`, class: `zab-${mark.kind}`, 'data-label-of': id};
    return [['g', {...group, color: `var(--${mark.colour ?? 'accent'})`}, ...PAINTERS[mark.kind](mark, boxes)]];
  });
  const words = titles.map((title, i) => label(title, heads[i], 'faint'));
  if (foot) words.push(label(foot, {x, y: bottom, width: room, height: 0, type}, 'faint'));
  return [['g', {key: 'titles'}, ...words], ...drawn];
}

/** @param {string} words @param {Box} box @param {string} look @returns {Shape} */
const label = (words, {x, y, width, type}, look) => [
  'text',
  {x: x + width / 2, y, 'font-size': type, 'text-anchor': 'middle', class: look},
  words,
];

/** @param {Box} box */
const rectOf = ({x, y, width, height, type}) => ({x, y: y - height / 2, width, height, rx: 0.3 * type});

/** @param {Mark} mark @param {Box[]} boxes @returns {Shape[]} */
function card({texts, filled, beaten}, boxes) {
  const [{y, height, type}] = boxes;
  const fields = boxes.map((box, i) => {
    const compared = `${texts[i]} > ${beaten}`;
    const isCompared = i === filled && beaten && textWidth(compared, type) <= box.width - 0.2 * type;
    const words = label(isCompared ? compared : texts[i], box, i === filled || i === 2 ? 'strong' : '');
    const fill = i === filled ? ['', 'veil'].map(look => ['rect', {...rectOf(box), class: look}]) : [null, null];
    return /** @type {Shape} */ (['g', {class: i === filled ? 'field filled' : 'field'}, ...fill, words]);
  });
  const dividers = boxes.slice(1).map(({x}) => `M${x} ${y - height / 2}v${height}`);
  const whole = rectOf({...boxes[0], width: sum(boxes.map(({width}) => width))});
  return [['rect', whole], ['path', {d: dividers.join('')}], ...fields];
}

/** Three arrows, each of which points into the next. @param {Mark} mark @param {Box[]} boxes @returns {Shape[]} */
function way({texts, filled}, boxes) {
  return boxes.map((box, i) => {
    const {x, y, width, height, type} = box;
    const [tip, half] = [TIP_EM * type, height / 2];
    const [left, right] = [i ? x - tip / 2 + 1 : x, x + width - tip / 2 - 1];
    const d = `M${left} ${y - half}H${right}l${tip} ${half}l${-tip} ${half}H${left}l${i ? tip : 0} ${-half}Z`;
    const look = i === filled ? 'filled' : i < filled ? 'done' : 'later';
    const words = label(texts[i], {...box, x: x + (i ? tip / 4 : 0)}, i === filled ? 'strong' : '');
    return ['g', {class: `field ${look}`}, ['path', {d}], words];
  });
}

const PAINTERS = {card, way};
