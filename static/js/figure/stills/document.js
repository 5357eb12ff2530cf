/**
 * As much of a browser's document as the stage needs to draw itself where there is none: elements with attributes,
 * children and text. Nothing is laid out, moved or listened to. Importing it makes it the global `document`.
 */

/** What a canvas is drawn with; the messages are drawn as shapes instead. @type {any} */
const nothing = new Proxy(() => {}, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => 0 : nothing),
  set: () => true,
  apply: () => nothing,
});

/** @param {string} text */
const escapeMarkup = text => text.replace(/[&<>"]/g, sign => `&#${sign.charCodeAt(0)};`);

class Text {
  /** @param {string} data */
  constructor(data) {
    this.data = String(data);
    /** @type {any} */ this.parentNode = null;
  }

  get textContent() {
    return this.data;
  }
  remove() {
    this.parentNode?.drop(this);
  }
  cloneNode() {
    return new Text(this.data);
  }
  toString() {
    return escapeMarkup(this.data);
  }
}

class Element {
  /** @param {string} tag */
  constructor(tag) {
    this.tag = tag;
    /** @type {Map<string, string>} */ this.attributes = new Map();
    /** @type {any[]} */ this.childNodes = [];
    /** @type {any} */ this.parentNode = null;
    this.style = {fill: '', setProperty() {}};
    this.dataset = new Proxy(
      {},
      {
        get: (_, name) => this.attributes.get(`data-${String(name)}`),
        set: (_, name, value) => {
          this.setAttribute(`data-${String(name)}`, value);
          return true;
        },
      },
    );
    this.classList = {
      /** @param {string} name @param {boolean} [on] */
      toggle: (name, on = !this.classes.has(name)) => {
        const {classes} = this;
        if (on) classes.add(name);
        else classes.delete(name);
        this.className = [...classes].join(' ');
        return on;
      },
      add: (/** @type {string[]} */ ...names) => names.forEach(name => this.classList.toggle(name, true)),
      remove: (/** @type {string[]} */ ...names) => names.forEach(name => this.classList.toggle(name, false)),
      contains: (/** @type {string} */ name) => this.classes.has(name),
    };
  }

  get classes() {
    return new Set(this.className.split(' ').filter(Boolean));
  }
  get className() {
    return this.attributes.get('class') ?? '';
  }
  set className(names) {
    this.setAttribute('class', names);
  }
  get children() {
    return this.childNodes.filter(child => child instanceof Element);
  }
  get firstChild() {
    return this.childNodes[0] ?? null;
  }
  get textContent() {
    return this.childNodes.map(child => child.textContent).join('');
  }
  set textContent(text) {
    this.replaceChildren(...(text ? [String(text)] : []));
  }

  /** @param {string} name @param {any} value */
  setAttribute(name, value) {
    this.attributes.set(name, String(value));
  }
  /** @param {string} name */
  getAttribute(name) {
    return this.attributes.get(name) ?? null;
  }
  /** @param {string} name */
  hasAttribute(name) {
    return this.attributes.has(name);
  }
  /** @param {string} name */
  removeAttribute(name) {
    this.attributes.delete(name);
  }
  /** @param {string} name @param {boolean} [on] */
  toggleAttribute(name, on = !this.hasAttribute(name)) {
    if (on) this.setAttribute(name, '');
    else this.removeAttribute(name);
  }

  /** @param {any[]} children @param {number} at */
  insertAt(children, at) {
    const nodes = children.map(child => (typeof child === 'string' ? new Text(child) : child));
    for (const node of nodes) {
      node.remove();
      node.parentNode = this;
    }
    this.childNodes.splice(at, 0, ...nodes);
  }

  /** @param {any} child */
  drop(child) {
    this.childNodes = this.childNodes.filter(it => it !== child);
    child.parentNode = null;
  }

  /** @param {any[]} children */
  append(...children) {
    this.insertAt(children, this.childNodes.length);
  }
  /** @param {any} child */
  appendChild(child) {
    this.append(child);
    return child;
  }
  /** @param {any} child @param {any} before */
  insertBefore(child, before) {
    child.remove();
    this.insertAt([child], before ? this.childNodes.indexOf(before) : this.childNodes.length);
  }
  /** @param {any[]} children */
  replaceChildren(...children) {
    for (const child of this.childNodes) child.parentNode = null;
    this.childNodes = [];
    this.append(...children);
  }

  /** @param {any[]} nodes */
  after(...nodes) {
    this.parentNode?.insertAt(nodes, this.parentNode.childNodes.indexOf(this) + 1);
  }
  remove() {
    this.parentNode?.drop(this);
  }

  /** @param {boolean} [deep] @returns {any} */
  cloneNode(deep) {
    const copy = new Element(this.tag);
    copy.attributes = new Map(this.attributes);
    copy.style.fill = this.style.fill;
    if (deep) copy.append(...this.childNodes.map(child => child.cloneNode(true)));
    return copy;
  }

  /** Only `[attribute]` is asked for. @param {string} selector @returns {any[]} */
  querySelectorAll(selector) {
    const name = selector.slice(1, -1);
    return this.children.flatMap(child => [
      ...(child.hasAttribute(name) ? [child] : []),
      ...child.querySelectorAll(selector),
    ]);
  }

  addEventListener() {}
  closest() {
    return null;
  }
  getContext() {
    return nothing;
  }
  transferToImageBitmap() {
    return nothing;
  }

  /** A page forbids styles in its markup, so a fill of its own is written as a colour, for stage.css to fill it with. */
  toString() {
    const filled = this.style.fill ? Object.entries({color: this.style.fill, 'data-filled': ''}) : [];
    const attributes = [...this.attributes, ...filled]
      .map(([name, value]) => ` ${name}="${escapeMarkup(value)}"`)
      .join('');
    return `<${this.tag}${attributes}>${this.childNodes.join('')}</${this.tag}>`;
  }
}

/** Sizes that the stage asks its styles for: `app/pictures` says them. @type {Record<string, string>} */
export const sizes = {};

const natural = (/** @type {any} */ a, /** @type {any} */ b) => {
  const [one, other] = [a, b].map(it => String(it).split(/(\d+)/));
  for (let i = 0; i < Math.min(one.length, other.length); i++) {
    if (one[i] === other[i]) continue;
    return (i % 2 ? Number(one[i]) - Number(other[i]) : 0) || (one[i] < other[i] ? -1 : 1);
  }
  return one.length - other.length;
};

Object.assign(globalThis, {
  document: {
    createElement: (/** @type {string} */ tag) => new Element(tag),
    createElementNS: (/** @type {string} */ _, /** @type {string} */ tag) => new Element(tag),
    createTreeWalker: () => ({}), // lit-html makes one when it is loaded
    createTextNode: (/** @type {string} */ text) => new Text(text),
    documentElement: new Element('html'),
    body: new Element('body'),
    addEventListener() {},
  },
  devicePixelRatio: 1,
  performance: {now: () => 0},
  matchMedia: () => ({matches: true, addEventListener() {}}),
  requestAnimationFrame: () => 0,
  addEventListener() {},
  setTimeout: () => 0,
  clearTimeout() {},
  ResizeObserver: class {
    observe() {}
    disconnect() {}
  },
  OffscreenCanvas: class extends Element {
    constructor() {
      super('canvas');
    }
  },
  getComputedStyle: () => ({
    fontFamily: 'sans-serif',
    getPropertyValue: (/** @type {string} */ name) => sizes[name] ?? '',
  }),
  TextEncoder: class {
    encode(/** @type {string} */ text) {
      return Uint8Array.from(unescape(encodeURIComponent(text)), c => c.charCodeAt(0));
    }
  },
  TextDecoder: class {
    decode(/** @type {Uint8Array} */ bytes) {
      return decodeURIComponent(escape(String.fromCharCode(...bytes)));
    }
  },
  Intl: {
    Collator: class {
      compare(/** @type {any} */ a, /** @type {any} */ b) {
        return natural(a, b);
      }
    },
  },
});
