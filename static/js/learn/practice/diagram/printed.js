/** A diagram as an SVG file in black and white, for paper and quiz tools. app/teach/exams/diagrams.py runs it, without a page. */

import {textWidth} from '../../../core/widths.js';
import {Geometry, RADIUS, headOf} from './geometry.js';

/** @import {Diagram, Dot, Text} from '../types.js' */
/** `blanks` has how many numbers are written at each event, and `answer` is a cut.
 * @typedef {{diagram: Diagram, lang: 'en'|'zh', blanks: Record<string, number>, answer: number[]}} Printed */

const WIDTH = 760,
  TYPE = 15;

/** @param {string} text */
const escaped = text => text.replace(/[<>&]/g, it => `&#${it.charCodeAt(0)};`);

/** @param {{x: number, y: number, width: number, height: number}} box @param {string} look */
const rect = ({x, y, width, height}, look) =>
  `<rect x="${x - width / 2}" y="${y - height / 2}" width="${width}" height="${height}" ${look}/>`;

/** @param {{x: number, y: number}} centre @param {string} [text] @param {string} [look] */
const words = ({x, y}, text = '', look = '') =>
  text && `<text x="${x}" y="${y + 5}" fill="#000" stroke="none" ${look}>${escaped(text)}</text>`;

/** On a white ground, which lines do not cross. @param {{x: number, y: number}} centre @param {string} text */
const label = (centre, text) =>
  text &&
  rect({...centre, width: textWidth(text, TYPE), height: TYPE}, 'fill="#fff" stroke="none"') + words(centre, text);

/** @param {Printed} printed */
export function svgOf({diagram, lang, blanks, answer}) {
  const {processes, arrows = [], spans = [], cut} = diagram;
  const say = (/** @type {Text|undefined} */ text) => text?.[lang] ?? '';
  const widthOf = (/** @type {Dot} */ {id, note}) => (blanks[id] ? 20 + 22 * blanks[id] : textWidth(say(note), TYPE));
  const dots = processes.flatMap(it => it.events);
  const notes = new Map(dots.filter(widthOf).map(it => [it.id, widthOf(it) + 4]));
  const head = 16 + Math.max(...processes.flatMap(it => [it.label, it.note].map(text => textWidth(say(text), TYPE))));
  const geometry = new Geometry(diagram, {width: WIDTH, notes, head, isAcross: true});
  const {start, end, width, height} = geometry;

  const lanes = processes.map((it, lane) => {
    const [x, y] = geometry.point(start / 2, lane);
    return `<path d="M${start} ${y}H${end}m-7-5l7 5l-7 5" stroke="#777"/>${words({x, y}, say(it.label), 'font-weight="700"')}${words({x, y: y + 20}, say(it.note))}`;
  });
  const held = spans.map((_, i) => rect(geometry.around(spans, i), 'rx="18" stroke-dasharray="4 3"'));
  const lines = arrows.map(({dashed}, i) => {
    const points = geometry.arrows[i];
    return `<polyline points="${points.join(' ')}" ${dashed ? 'stroke-dasharray="3 5"' : ''}/><path d="M0 0L-9-4V4Z" fill="#000" transform="${headOf(points)}"/>`;
  });
  const cuts = [cut ?? [], answer].map((counts, isAnswer) => {
    const look = isAnswer ? 'stroke-width="3.5"' : 'stroke-width="2" stroke-dasharray="9 5"';
    return counts.length ? `<path d="${geometry.cut(counts, cut).line}" ${look}/>` : '';
  });
  const events = dots.map(({id, label: name, note, square}) => {
    const [[x, y], box, size] = [geometry.dots[id], geometry.notes[id], name ? 2 * RADIUS : 1.4 * RADIUS];
    const beside = blanks[id] ? rect(box, 'fill="#fff" stroke-width="0.8"') : box ? label(box, say(note)) : '';
    return (
      rect({x, y, width: size, height: size}, `rx="${square ? 2 : size / 2}" fill="#fff"`) +
      words({x, y}, name, 'font-weight="700"') +
      beside
    );
  });
  const names = [
    ...spans.map(it => label(geometry.onSpan(it, textWidth(say(it.label), TYPE)), say(it.label))),
    ...arrows.map(({label: name}, i) => (name ? label(geometry.onArrow(i, textWidth(name, TYPE), TYPE), name) : '')),
  ];
  const drawn = [...lanes, ...held, ...lines, ...cuts, ...events, ...names]
    .join('')
    .replace(/(="[^"]*")/g, it => it.replace(/(\.\d)\d+/g, '$1'));
  const [w, h] = [Math.ceil(width), Math.ceil(height)];
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${w} ${h}" width="${w}" height="${h}" font-family="sans-serif" font-size="${TYPE}" text-anchor="middle" fill="none" stroke="#000" stroke-width="1.3" stroke-linejoin="round"><rect width="${w}" height="${h}" fill="#fff" stroke="none"/>${drawn}</svg>`;
}
