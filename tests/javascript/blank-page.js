/** A page that shows nothing, for code that stores or sends something between its drawings. Its requests go to `server.answer`. */

import './document.js';
import './storages.js';

export const elementOf = more => ({
  dataset: {},
  style: {setProperty() {}},
  classList: {toggle() {}, contains() {}},
  addEventListener(type, listener) {
    this[type] = listener;
  },
  querySelector: () => elementOf(),
  ...Object.fromEntries(
    ['append', 'focus', 'matches', 'remove', 'removeAttribute', 'replaceChildren', 'setAttribute'].map(name => [
      name,
      () => {},
    ]),
  ),
  ...more,
});

const byId = new Map();
Object.assign(document, {
  body: elementOf(),
  documentElement: elementOf({lang: 'en'}),
  createElement: () => elementOf(),
  createElementNS: () => elementOf(),
  getElementById: id => byId.getOrInsertComputed(id, () => elementOf()),
  querySelectorAll: () => [],
});

/** `answer` gets the address and the request's body, and returns JSON or a Response. */
export const server = {answer: () => new Promise(() => {})};

Object.assign(globalThis, {
  location: {pathname: '/page', search: '', hash: ''},
  history: {replaceState: (state, _, address) => Object.assign(history, {state, address})},
  addEventListener() {},
  matchMedia: () => ({matches: true, addEventListener() {}}),
  MutationObserver: class {
    observe() {}
  },
  async fetch(address, {body = 'null'} = {}) {
    const answer = await server.answer(address, JSON.parse(body));
    return answer instanceof Response ? answer : Response.json(answer);
  },
});
