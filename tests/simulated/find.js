/** Finds the elements of a locator, and reads them. locator.py sends its steps. */

import {computeAccessibleDescription, computeAccessibleName, getRole} from 'dom-accessibility-api';
import {childrenOf, descendants, matcher, mayMatch, nodesOf, pseudos} from './selectors.js';
import {computedStyle, displayOf, forgetStyles, isFoldedIn, isRendered, isUnseen, isVisible} from './styles.js';

const tidy = text => text.replace(/\s+/g, ' ').trim();
const UNREAD = new Set(['script', 'style', 'head', 'noscript', 'template']);
const textOf = el => tidy(el.textContent);

/** @param {{source: string, flags: string}} pattern @returns {(text: string) => boolean} */
const tester = ({source, flags}) => RegExp.prototype.test.bind(new RegExp(source, flags));

const unquoted = text => text.replace(/^(["'])(.*)\1$/, '$2').toLowerCase();
const hasWords = (el, words) => textOf(el).toLowerCase().includes(unquoted(words));
Object.assign(pseudos, {visible: el => isVisible(el), 'has-text': hasWords});

const NAMING = {getComputedStyle: computedStyle, computedStyleSupportsPseudoElements: false};
const nameOf = el => tidy(computeAccessibleName(el, {...NAMING, hidden: !isVisible(el)}));
const isExposed = el => isVisible(el) && !el.closest('[aria-hidden=true]');
function roleOf(el) {
  if (el.localName === 'summary') return el.getAttribute('role');
  return el.localName === 'th' && el.getAttribute('scope') === 'row' ? 'rowheader' : getRole(el);
}

function labelsOf(el) {
  const ids = el.getAttribute('aria-labelledby');
  if (ids) return ids.split(' ').map(id => document.getElementById(id)?.textContent ?? '');
  if (el.hasAttribute('aria-label')) return [el.getAttribute('aria-label')];
  return /^(input|select|textarea|output)$/.test(el.localName) ? [...(el.labels ?? [])].map(it => it.textContent) : [];
}

/** The innermost elements with such words. The announcer, which repeats a page's words, is left out. */
function withText(parent, matches) {
  const inner = childrenOf(parent).filter(el => !UNREAD.has(el.localName) && el.id !== 'announcer');
  const found = inner.flatMap(el => withText(el, matches));
  const isFound =
    !found.length && parent.nodeType === 1 && matches(tidy(inner.length ? wordsIn(parent) : parent.textContent));
  return isFound ? [parent] : found;
}

const wordsIn = node => {
  if (node.nodeType !== 1) return node.nodeType === 3 ? node.data : '';
  return UNREAD.has(node.localName) || node.id === 'announcer' ? '' : nodesOf(node).map(wordsIn).join('');
};

const inside =
  find =>
  (scopes, ...given) => [...new Set(scopes.flatMap(scope => find(scope, ...given)))];
const inOrder = found => descendants(document).filter(el => found.has(el));

const isRelative = selector => /^\s*>|:scope/.test(selector);

const STEPS = {
  css: inside((scope, selector) =>
    mayMatch(selector) ? descendants(scope).filter(matcher(selector, isRelative(selector) ? scope : undefined)) : [],
  ),
  parent: inside(scope => [scope.parentElement]),
  text: inside((scope, pattern) => withText(scope, tester(pattern))),
  label: inside((scope, pattern) => descendants(scope).filter(el => labelsOf(el).map(tidy).some(tester(pattern)))),
  role: inside((scope, role, name, includesHidden) =>
    descendants(scope).filter(
      el => roleOf(el) === role && (includesHidden || isExposed(el)) && (!name || tester(name)(nameOf(el))),
    ),
  ),
  nth: (found, index) => (found.at(index) ? [found.at(index)] : []),
  has: (found, steps, wanted) => found.filter(el => follow(steps, el).length > 0 === wanted),
  has_text: (found, pattern, wanted) => found.filter(el => tester(pattern)(textOf(el)) === wanted),
  visible: (found, wanted) => found.filter(el => isVisible(el) === wanted),
  or: (found, steps) => inOrder(new Set([...found, ...follow(steps)])),
  and: (found, steps) => [...new Set(found).intersection(new Set(follow(steps)))],
};

const follow = (steps, root = document) =>
  steps.reduce((found, [kind, ...given]) => STEPS[kind](found, ...given), [root]);

/** @returns {Element[]} */
export function find(steps) {
  forgetStyles(); // a state such as `:checked` changes no attribute
  return follow(steps);
}

/** What a sighted person can read. */
function visibleText(el) {
  const isRead = isVisible(el) && !isUnseen(el);
  const of = node => {
    if (node.nodeType === 1) return visibleText(node);
    return node.nodeType === 3 && ((isRead && !isFoldedIn(el, node)) || !node.data.trim()) ? node.data : '';
  };
  return nodesOf(el).map(of).join('');
}

/** With a line for each block, as `innerText` has. */
function linesOf(node) {
  if (node.nodeType !== 1) return node.nodeType === 3 ? node.data.replace(/[^\S\u00a0]+/g, ' ') : '';
  if (!isRendered(node)) return '';
  if (node.localName === 'pre') return `\n${node.textContent}\n`;
  const isItem = /flex|grid/.test(displayOf(node.parentElement ?? node));
  const isBlock = isItem || node.localName === 'br' || !/^(inline|contents|table-cell)/.test(displayOf(node));
  const text = nodesOf(node).map(linesOf).join('');
  return isBlock ? `\n${text}\n` : text + (displayOf(node) === 'table-cell' ? '\t' : '');
}

export const isEnabled = el => !el.disabled && !el.closest('fieldset[disabled], [aria-disabled=true]');

const FACTS = {
  markup: el => el.cloneNode(false).outerHTML.slice(0, 200),
  text: el => el.textContent,
  visible_text: el => tidy(visibleText(el)),
  inner_text: el =>
    linesOf(el)
      .replace(/\s*\n\s*/g, '\n')
      .trim(),
  attribute: (el, name) => el.getAttribute(name),
  value: el => el.value,
  name: nameOf,
  description: el => tidy(computeAccessibleDescription(el, NAMING)),
  is_visible: isVisible,
  is_enabled: isEnabled,
  is_checked: el => el.checked ?? el.getAttribute('aria-checked') === 'true',
  is_focused: el => el === document.activeElement,
};

/** @param {keyof FACTS} fact @returns {any[]} that fact of each element */
export const read = (steps, fact, ...given) => find(steps).map(el => FACTS[fact](el, ...given));
