/** CSS selectors, with the states that happy-dom's own engine lacks. Pages, styles and locators share them. */

import {compile} from 'css-select';
import {parse} from 'css-what';
import {PropertySymbol} from 'happy-dom';

export const childrenOf = parent => parent[PropertySymbol.elementArray];
export const nodesOf = parent => parent[PropertySymbol.nodeArray];

/** @returns {Element[]} in the document's order */
export function descendants(parent, found = []) {
  for (const el of childrenOf(parent)) {
    found.push(el);
    descendants(el, found);
  }
  return found;
}

export function firstDescendant(parent, matches) {
  for (const el of childrenOf(parent)) {
    const found = matches(el) ? el : firstDescendant(el, matches);
    if (found) return found;
  }
  return null;
}

const adapter = {
  isTag: node => node[PropertySymbol.nodeType] === 1,
  getAttributeValue: (el, name) => el.getAttribute(name) ?? undefined,
  hasAttrib: (el, name) => el.hasAttribute(name),
  getChildren: childrenOf,
  getName: el => el[PropertySymbol.localName].toLowerCase(),
  getParent: node => node[PropertySymbol.parentNode],
  getSiblings: node => (node.parentNode ? childrenOf(node.parentNode) : [node]),
  prevElementSibling: node => node.previousElementSibling,
  getText: node => (node.nodeType === 8 ? '' : node.textContent),
  removeSubsets: nodes => nodes,
  isHovered: el => el.contains(pointer.over),
};

export const pointer = {/** @type {Element|null} */ over: null, /** @type {Element|null} */ focused: null};
/** The dialogs that are modal and the popovers that are open. */
export const topLayer = new WeakSet();

const isFocused = el => el === document.activeElement;
/** A locator's own pseudo-classes are added to these. @type {Record<string, string|((el: any, text?: string) => boolean)>} */
export const pseudos = {
  focus: isFocused,
  'focus-visible': el => isFocused(el) && el !== pointer.focused,
  'focus-within': el => el.contains(document.activeElement),
  checked: ':is-checked', // only an alias can replace an alias
  'is-checked': el => Boolean(el.checked ?? el.selected),
  defined: el => !el.localName.includes('-') || Boolean(customElements.get(el.localName)),
  target: el => Boolean(el.id) && `#${el.id}` === location.hash,
  valid: el => el.validity?.valid === true,
  invalid: el => el.validity?.valid === false,
  'placeholder-shown': el => el.hasAttribute('placeholder') && !el.value,
  open: '[open]',
  modal: el => el.open === true && topLayer.has(el),
  'popover-open': el => el.hasAttribute('popover') && topLayer.has(el),
  empty: el => !childrenOf(el).length && !el.textContent,
  fullscreen: ':not(*)',
  'own-is': (el, selector) => matcher(selector)(el),
  'own-not': (el, selector) => !matcher(selector)(el),
};

const OPTIONS = {adapter, pseudos, cacheResults: false, lowerCaseAttributeNames: false};
const compiled = new Map();
/** In `:has(+ a:not(b))`, css-select would take `b` for a relative selector too. */
const mended = selector => (selector.includes(':has(') ? selector.replace(/:(is|not)\(/g, ':own-$1(') : selector);

/** Every class that an element of this page has had. */
export const classesSeen = new Set();
const neededBy = new Map();

/** @param {import('css-what').Selector[]} parts @returns {string[]} the classes without which nothing matches */
const classesIn = parts =>
  parts.flatMap(({name, action, value, data}) => {
    if (name === 'class' && action === 'element') return [value];
    return ['has', 'is'].includes(name) && data?.length === 1 ? classesIn(data[0]) : [];
  });

/** False for the many selectors that are about other pages. That spares a search through the whole document. */
export const mayMatch = selector =>
  neededBy
    .getOrInsertComputed(selector, () => parse(selector).map(classesIn))
    .some(needed => needed.every(name => classesSeen.has(name)));

/** @param {string} selector @param {Element} [scope] @returns {(el: Element) => boolean} */
export const matcher = (selector, scope) =>
  scope
    ? compile(selector, OPTIONS, scope)
    : compiled.getOrInsertComputed(selector, () => compile(mended(selector), OPTIONS));
