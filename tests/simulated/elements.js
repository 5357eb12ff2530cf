/** What pages need of an element, and happy-dom lacks. Nothing is laid out: whatever is rendered is as large as the window. */

import {
  Element,
  HTMLCanvasElement,
  HTMLDialogElement,
  HTMLElement,
  HTMLInputElement,
  HTMLSelectElement,
  MouseEvent,
  OffscreenCanvas,
  PropertySymbol,
  SVGElement,
} from 'happy-dom';
import ValidityState from 'happy-dom/lib/validity-state/ValidityState.js';
import {tabStops} from './input.js';
import {topLayer} from './selectors.js';
import {forgetStyles, isRendered, isVisible} from './styles.js';

export const define = (target, values) => {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(target, name, {value, configurable: true, writable: true});
};
export const nothing = () => {};

const sizeOf = el => (isRendered(el) ? [innerWidth, innerHeight * 0.7] : [0, 0]);

for (const {prototype} of [Element, HTMLElement])
  for (const kind of ['client', 'offset', 'scroll'])
    for (const [axis, name] of ['Width', 'Height'].entries())
      Object.defineProperty(prototype, kind + name, {
        get() {
          return Math.round(sizeOf(this)[axis]);
        },
      });

Object.defineProperty(HTMLElement.prototype, 'offsetParent', {
  get() {
    return isRendered(this) ? document.body : null;
  },
});

for (const name of ['ariaBusy', 'ariaDisabled', 'ariaLabel', 'ariaPressed']) {
  const attribute = name.replace('aria', 'aria-').toLowerCase();
  Object.defineProperty(Element.prototype, name, {
    get() {
      return this.getAttribute(attribute);
    },
    set(value) {
      if (value === null) this.removeAttribute(attribute);
      else this.setAttribute(attribute, value);
    },
  });
}

define(Element.prototype, {
  getBoundingClientRect() {
    return new DOMRect(0, 0, ...sizeOf(this));
  },
  getClientRects() {
    return isRendered(this) ? [this.getBoundingClientRect()] : [];
  },
  checkVisibility() {
    return isVisible(this);
  },
  showPopover() {
    topLayer.add(this);
    forgetStyles();
  },
  hidePopover() {
    topLayer.delete(this);
    forgetStyles();
  },
  animate: () => ({
    cancel: nothing,
    finish: nothing,
    pause: nothing,
    play: nothing,
    addEventListener: nothing,
    finished: Promise.resolve(),
  }),
  getAnimations: () => [],
});

/** Something hidden takes no focus. */
for (const {prototype} of [HTMLElement, SVGElement]) {
  const {focus} = prototype;
  define(prototype, {
    focus() {
      if (isVisible(this)) focus.call(this);
      forgetStyles();
    },
  });
}

/** Of several selected options, the last one stays so. happy-dom would take their count for its place. */
const updateSelectedness = HTMLSelectElement.prototype[PropertySymbol.updateSelectedness];
HTMLSelectElement.prototype[PropertySymbol.updateSelectedness] = function (option) {
  updateSelectedness.call(this, option ?? [...this.querySelectorAll('option')].findLast(it => it.selected));
};

for (const axis of ['x', 'y'])
  Object.defineProperty(MouseEvent.prototype, axis, {
    get() {
      return this[`client${axis.toUpperCase()}`];
    },
  });

define(HTMLInputElement.prototype, {webkitdirectory: false});

/** happy-dom takes a remainder, by which 100 is no multiple of 0.01. */
Object.defineProperty(ValidityState.prototype, 'stepMismatch', {
  get() {
    const {localName, type, value, min, step} = this.element;
    const steps = (Number(value) - Number(min)) / Number(step || 1);
    return localName === 'input' && type === 'number' && value !== '' && Math.abs(steps - Math.round(steps)) > 1e-7;
  },
});

const {close} = HTMLDialogElement.prototype;
const openers = new WeakMap();
define(HTMLDialogElement.prototype, {
  showModal() {
    openers.set(this, document.activeElement);
    topLayer.add(this);
    this.setAttribute('open', '');
    (this.querySelector('[autofocus]') ?? tabStops(this)[0] ?? this).focus();
  },
  close(value = this.returnValue) {
    if (!this.open) return;
    topLayer.delete(this);
    openers.get(this)?.focus();
    close.call(this, value);
  },
});

/** It takes every call, and paints nothing. */
export const brush = () => {
  const own = {
    measureText: text => ({width: 7 * text.length}),
    createLinearGradient: brush,
    createRadialGradient: brush,
  };
  return new Proxy(own, {get: (_, name) => own[name] ?? nothing});
};
for (const {prototype} of [HTMLCanvasElement, OffscreenCanvas]) define(prototype, {getContext: brush});
