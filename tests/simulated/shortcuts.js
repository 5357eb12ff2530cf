/** Replaces what is slowest in happy-dom, which reads attributes through a proxy and invalidates a cache for each query. */

import {Document, DocumentFragment, Element, PropertySymbol} from 'happy-dom';
import {descendants, firstDescendant, matcher} from './selectors.js';

const BY_NAME = Symbol('attributes by name');

function attribute(el, name) {
  const byName = (el[BY_NAME] ??= el[PropertySymbol.attributes][PropertySymbol.itemsByName]);
  return (byName.get(name) ?? byName.get(name.toLowerCase()))?.[0];
}

Object.assign(Element.prototype, {
  getAttribute(name) {
    return attribute(this, name)?.[PropertySymbol.value] ?? null;
  },
  hasAttribute(name) {
    return Boolean(attribute(this, name));
  },
  matches(selector) {
    return matcher(selector)(this);
  },
  closest(selector) {
    const matches = matcher(selector);
    let el = this;
    while (el && !matches(el)) el = el.parentElement;
    return el;
  },
});

const within = (scope, selector) => matcher(selector, selector.includes(':scope') ? scope : undefined);

for (const {prototype} of [Element, Document, DocumentFragment])
  Object.assign(prototype, {
    querySelector(selector) {
      return firstDescendant(this, within(this, selector));
    },
    querySelectorAll(selector) {
      return descendants(this).filter(within(this, selector));
    },
  });
