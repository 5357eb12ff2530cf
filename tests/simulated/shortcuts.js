/** Replaces what is slowest in happy-dom, which reads attributes through a proxy and invalidates a cache for each query. */

import {Document, DocumentFragment, Element, Node, PropertySymbol} from 'happy-dom';
import {classesSeen, descendants, firstDescendant, matcher, mayMatch} from './selectors.js';
import {forgetStyles} from './styles.js';

const BY_NAME = Symbol('attributes by name');

function attribute(el, name) {
  const byName = (el[BY_NAME] ??= el[PropertySymbol.attributes][PropertySymbol.itemsByName]);
  return byName.size ? (byName.get(name) ?? byName.get(name.toLowerCase()))?.[0] : undefined;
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

/** Pictures change these in every frame, and no selector asks for them. */
const GEOMETRY = /^(transform|d|points|[cdr]?[xy][12]?|r|width|height|stroke-.*|font-size)$/;

const report = Node.prototype[PropertySymbol.reportMutation];
Node.prototype[PropertySymbol.reportMutation] = function (record) {
  const name = record.attributeName;
  if (name === 'class') for (const it of this.getAttribute(name)?.split(/\s+/) ?? []) classesSeen.add(it);
  if (name === 'style' || name === 'opacity') forgetStyles(this);
  else if (!GEOMETRY.test(name)) forgetStyles();
  report.call(this, record);
};

const within = (scope, selector) => matcher(selector, selector.includes(':scope') ? scope : undefined);

for (const {prototype} of [Element, Document, DocumentFragment])
  Object.assign(prototype, {
    querySelector(selector) {
      return mayMatch(selector) ? firstDescendant(this, within(this, selector)) : null;
    },
    querySelectorAll(selector) {
      const found = mayMatch(selector) ? descendants(this).filter(within(this, selector)) : [];
      return Object.defineProperty(found, PropertySymbol.items, {value: found}); // happy-dom's `labels` reads it
    },
  });
