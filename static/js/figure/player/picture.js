/**
 * What a frame shows at a moment, as one drawing (SVG) that needs nothing else: the stage's own figures with the page's styles,
 * the messages in flight as shapes, and the words line by line. Pictures that move are made of such drawings.
 */

import {svg} from '../../core/dom.js';
import {FILES} from '../../core/base.js';
import {withoutForbidden} from '../../core/xml-text.js';
import {Stage} from '../stage/stage.js';
import {drawMessages} from '../stage/still-messages.js';

const WORDS = '.e-title, .e-words p, .caption-words, .caption-source, .stage-name';

/** @param {import('./frame.js').Frame} frame @returns {{text: string, width: number, height: number}} */
export function drawingOf({ctx, picture}) {
  const {left, top, width, height} = picture.getBoundingClientRect();
  const {
    lang,
    dataset: {theme},
  } = document.documentElement;
  const root = svg('svg', {
    xmlns: 'http://www.w3.org/2000/svg',
    class: 'stage',
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
    lang,
    'data-theme': theme,
  });
  svg('style', {}, root).textContent = `${styles()}\n.stage text { font-family: var(--stage-font); }`;
  svg('rect', {width, height, fill: 'var(--paper)'}, root);
  for (const {stage} of ctx.stages.parts) {
    const box = stage.root.getBoundingClientRect();
    const g = svg('g', {transform: `translate(${box.left - left} ${box.top - top})`}, root);
    if (stage.root.closest('[data-spot]')) g.dataset.spot = '';
    g.append(copyInMotion(stage.svg));
    if (stage instanceof Stage) drawMessages(stage.messages, g);
  }
  for (const el of picture.querySelectorAll(WORDS)) for (const line of lettering(el)) write(line, left, top, root);
  return {text: withoutForbidden(new XMLSerializer().serializeToString(root)), width, height};
}

/** With what the browser moves where it is now. @param {Element} picture */
function copyInMotion(picture) {
  const copy = /** @type {Element} */ (picture.cloneNode(true));
  /** @type {Element[]|undefined} */ let all;
  for (const {effect} of document.getAnimations()) {
    const {target} = /** @type {KeyframeEffect} */ (effect);
    if (!target || !picture.contains(target)) continue;
    const at = (all ??= [...picture.querySelectorAll('*')]).indexOf(target),
      {transform, opacity, fill, stroke} = getComputedStyle(target);
    Object.assign(/** @type {SVGElement} */ (copy.querySelectorAll('*')[at]).style, {transform, opacity, fill, stroke});
  }
  return copy;
}

/** The rules by which stages are drawn, read again when the page has got another style sheet. @type {string[]} */
const known = [];
function styles() {
  return (known[document.styleSheets.length] ||= [...document.styleSheets]
    .filter(({href}) => /(tokens|board|stage|ring|embed|tree)[^/]*\.css/.test(href ?? ''))
    .flatMap(sheet => [...sheet.cssRules])
    .filter(rule => rule instanceof CSSStyleRule)
    .map(rule => rule.cssText)
    .join('\n'));
}

/** @typedef {{text: string, box: DOMRect, right: number, style: CSSStyleDeclaration}} Line */

/** A text as the browser has broken it into lines; a piece for each colour. @param {Element} el @returns {Line[]} */
function lettering(el) {
  const lines = /** @type {Line[]} */ ([]),
    range = document.createRange();
  const texts = document.createTreeWalker(el, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = /** @type {Text} */ (texts.currentNode),
      style = getComputedStyle(/** @type {Element} */ (node.parentElement));
    /** @type {Line|null} */ let line = null;
    for (const {index, 0: word} of node.data.matchAll(/[\u2e80-\uffff]|[^\s\u2e80-\uffff]+\s*|\s+/g)) {
      range.setStart(node, index);
      range.setEnd(node, index + (word.trimEnd().length || word.length));
      const [box] = range.getClientRects();
      if (!box?.width) continue;
      const right = line && !word.trim() ? line.right : box.right; // a last space is not written, so it has no width
      if (line && Math.abs(line.box.top - box.top) < 2) Object.assign(line, {text: line.text + word, right});
      else lines.push((line = {text: word, box, right: box.right, style}));
    }
  }
  return lines;
}

/** @param {Line} line @param {number} left @param {number} top @param {Element} root */
function write({text, box, right, style}, left, top, root) {
  const pen = (write.pen ??= /** @type {CanvasRenderingContext2D} */ (
    document.createElement('canvas').getContext('2d')
  ));
  pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  const {fontBoundingBoxDescent: under} = pen.measureText(text);
  const width = right - box.left;
  const x = box.left - left,
    y = box.bottom - top;
  if (style.backgroundColor !== 'rgba(0, 0, 0, 0)')
    svg(
      'rect',
      {x: x - 3, y: y - box.height, width: width + 6, height: box.height, rx: 4, fill: style.backgroundColor},
      root,
    );
  const el = svg(
    'text',
    {
      x,
      y: y - under,
      fill: style.color,
      'font-size': style.fontSize,
      'font-weight': style.fontWeight,
      textLength: width, // whoever opens the drawing has other fonts, and the piece would reach the next one
      lengthAdjust: 'spacingAndGlyphs',
      'xml:space': 'preserve',
    },
    root,
  );
  el.textContent = text.trimEnd();
}
/** @type {CanvasRenderingContext2D|undefined} */ write.pen = undefined;

/** @type {Promise<string>|undefined} */ let fontRules;

/** Returns a CSS rule with the font embedded as a data URL, because an exported SVG image cannot fetch a font. */
async function loadFontRules() {
  const font = await fetch(`${FILES}/vendor/stage-sans/stage-sans.woff2`);
  const bytes = btoa(String.fromCharCode(...new Uint8Array(await font.arrayBuffer())));
  return `@font-face{font-family:"Stage Sans";font-weight:400 700;src:url(data:font/woff2;base64,${bytes})}`;
}

/** @param {string} text a drawing @returns {Promise<string>} the same with the product's font in it */
export async function withFont(text) {
  const rules = await (fontRules ??= loadFontRules());
  return text.replace(/<\/svg>$/, `<style>${rules}</style></svg>`);
}

/** Draws it onto a canvas of any size. @param {{text: string, width: number, height: number}} drawing @param {HTMLCanvasElement} canvas */
export async function paint({text}, canvas) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(await withFont(text))}`;
  await image.decode();
  /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d')).drawImage(image, 0, 0, canvas.width, canvas.height);
}
